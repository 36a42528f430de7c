package timeline

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

// A search of a sequence finds what a scan finds, and looks at no more than shortList items once the memo is filled.
func TestSequenceSearch(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for _, n := range []int{0, 1, shortList, shortList + 1, 1000} {
		values := make([]int, n)
		for k := range values {
			values[k] = k + random.IntN(200)
		}

		looks := 0
		isSkipped := func(v int) bool { return v%3 == 0 }
		s := sequence[int]{&memo{}, memoKey{}, n, func(k int) (int, bool) {
			looks++
			return values[k], !isSkipped(values[k])
		}}

		for bound := -1; bound < n+201; bound++ {
			wantFirst, wantLast := n, -1
			for k, v := range values {
				if !isSkipped(v) && v >= bound {
					wantFirst = min(wantFirst, k)
				}
				if !isSkipped(v) && v < bound {
					wantLast = k
				}
			}

			looks = 0
			first, last := s.first(func(v int) bool { return v >= bound }), s.last(func(v int) bool { return v < bound })
			if first != wantFirst || last != wantLast {
				t.Fatalf("%d items, bound %d: got %d and %d, want %d and %d", n, bound, first, last, wantFirst, wantLast)
			}
			if bound >= 0 && looks > 2*shortList {
				t.Fatalf("%d items, bound %d: two searches look at %d", n, bound, looks)
			}
		}
	}
}

// The shared pairing of a voter's later responses gives each stall what pairing the rest of the lane would.
func TestLaterAnswersChangeNoPairing(t *testing.T) {
	shortened := 0
	for seed := range uint64(40) {
		random := rand.New(rand.NewPCG(seed, 3))
		tl := drawLink(random)
		v := tl.newLinkView(&Stall{Tenure: &Tenure{Lane: tl.Lane(1), Leader: 1, Term: 1}}, 2, DefaultPatience)
		receipts := v.appendsIn(v.f, In, v.f.lo, v.f.hi)

		for range 30 {
			start := random.IntN(len(receipts))
			needed, from := start+random.IntN(50), int(receipts[start])
			got, gotUnpaired := v.pairReceipts(receipts, start, needed, from)
			paired, wantUnpaired := v.pairBetween(receipts, start, len(receipts), from, false)
			if len(got) < len(paired) {
				shortened++
			}

			var want []answeredReceipt
			for k, answer := range paired {
				want = append(want, answeredReceipt{receipts[start+k], answer})
			}
			isOptional := func(r answeredReceipt) bool {
				return needed < len(receipts) && r.at >= receipts[needed] && v.sendOf(r.at) != absent
			}
			got, want = slices.DeleteFunc(got, isOptional), slices.DeleteFunc(want, isOptional)
			if !slices.Equal(got, want) || !slices.Equal(gotUnpaired, wantUnpaired) {
				t.Fatalf("seed %d: the pairing from receipt %d differs", seed, start)
			}
		}
	}

	if shortened < 300 {
		t.Errorf("only %d of 1,200 pairings use the shared one", shortened)
	}
}

// drawLink returns the appends from node 1 to node 2 and their responses. Some are late or rejections, and some lines are missing.
func drawLink(random *rand.Rand) *Timeline {
	store, line := New(), int64(0)
	add := store.Open("trace.log", 0)
	log := func(node model.NodeID, kind model.Kind, m model.Message, set model.Field) {
		line++
		if random.IntN(30) > 0 {
			add(&model.Event{Kind: kind, Node: node, Time: model.Stamp(1e18 + line*2e6), Pos: model.Position{Line: line},
				Set: model.HasType | model.HasFrom | model.HasTo | model.HasTerm | set, Message: m})
		}
	}

	responseFields := []model.Field{model.HasReject, model.HasReject | model.HasIndex, model.HasIndex}[random.IntN(3)]
	var owed []model.Message
	var index model.Index
	for range 400 {
		m := model.Message{Type: model.MsgApp, From: 1, To: 2, Term: 1, Index: index}
		if random.IntN(3) > 0 {
			m.Entries = 1
			index++
		}
		log(1, model.Sent, m, model.HasIndex|model.HasEntries)
		log(2, model.Received, m, model.HasIndex|model.HasEntries)

		isReject := random.IntN(20) == 0
		owed = append(owed, model.Message{Type: model.MsgAppResp, From: 2, To: 1, Term: 1, Index: index, Reject: isReject})
		for ; len(owed) > 0 && random.IntN(4) > 0; owed = owed[1:] {
			log(2, model.Sent, owed[0], responseFields)
		}
	}
	return store.Finish(nil).Build("")[0]
}
