package timeline

import (
	"bytes"
	"encoding/json"
	"fmt"
	"math/rand"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/raftdiag/raftdiag/internal/dev/draws"
	sampling "github.com/raftdiag/raftdiag/internal/dev/sweep" // this package has a sweep of its own
	"github.com/raftdiag/raftdiag/model"
)

// A wire is a simulated history of three nodes whose messages are delayed or lost. Timestamps are true times.
type wire struct {
	events []model.Event
	// truth maps each receive to its send.
	truth map[model.Position]model.Position
}

// drawWire generates n rounds of appends, responses and heartbeats, with node 1 as leader.
func drawWire(t *rapid.T, n int) *wire {
	r := rand.New(rand.NewSource(rapid.Int64().Draw(t, "seed")))
	loss := rapid.SampledFrom([]float64{0, 0.05, 0.3}).Draw(t, "loss")
	return makeWire(r, n, loss)
}

func makeWire(r *rand.Rand, n int, loss float64) *wire {
	type item struct {
		at     int64
		event  model.Event
		number int // of the message, 0 for none
		sent   bool
	}
	var items []item
	w := &wire{truth: map[model.Position]model.Position{}}
	number := 0
	now := base.UnixNano()
	const us = 1000
	state := func(node model.NodeID, role model.Role, commit model.Index) {
		items = append(items, item{at: now, event: model.Event{Kind: model.State, Node: node, Role: role,
			Message: model.Message{Term: 1, Commit: commit}, Set: model.HasRole | model.HasTerm | model.HasCommit}})
	}
	// post sends a message and returns when it arrived, or 0.
	post := func(at int64, m model.Message, set model.Field) int64 {
		number++
		set |= model.HasType | model.HasFrom | model.HasTo | model.HasTerm
		items = append(items, item{at, model.Event{Kind: model.Sent, Node: m.From, Message: m, Set: set}, number, true})
		if r.Float64() < loss {
			return 0
		}
		arrival := at + 100*us + r.Int63n(900)*us
		items = append(items, item{arrival, model.Event{Kind: model.Received, Node: m.To, Message: m, Set: set}, number, false})
		return arrival
	}
	for _, to := range []model.NodeID{2, 3} {
		if at := post(now+us*int64(to), model.Message{Type: model.MsgVote, From: 1, To: to, Term: 1}, model.HasIndex|model.HasLogTerm); at > 0 {
			post(at+50*us, model.Message{Type: model.MsgVoteResp, From: to, To: 1, Term: 1}, model.HasReject)
		}
	}
	for i := range n {
		now += 2000*us + r.Int63n(50)*us
		state(1, model.Leader, model.Index(i))
		for _, to := range []model.NodeID{2, 3} {
			if i%5 == 4 {
				post(now+us*int64(to), model.Message{Type: model.MsgHeartbeat, From: 1, To: to, Term: 1, Commit: model.Index(i / 7)}, model.HasCommit)
				continue
			}
			m := model.Message{Type: model.MsgApp, From: 1, To: to, Term: 1, Index: model.Index(i), Entries: 1}
			if at := post(now+us*int64(to), m, model.HasIndex|model.HasEntries); at > 0 {
				post(at+50*us, model.Message{Type: model.MsgAppResp, From: to, To: 1, Term: 1, Index: model.Index(i + 1)}, model.HasIndex|model.HasReject)
			}
		}
	}
	slices.SortStableFunc(items, func(a, b item) int { return int(a.at - b.at) })
	sends := map[int]model.Position{}
	lines := map[model.NodeID]int64{}
	for k, it := range items {
		e := it.event
		lines[e.Node]++
		e.Pos = model.Position{Source: fmt.Sprintf("n%d.log", e.Node), Line: lines[e.Node]}
		e.Time = model.Stamp(it.at + int64(k%2)) // finer than a microsecond, as our own events are
		w.events = append(w.events, e)
		switch {
		case it.number == 0:
		case it.sent:
			sends[it.number] = e.Pos
		default:
			w.truth[e.Pos] = sends[it.number]
		}
	}
	return w
}

// dump renders the lanes, messages and ledgers of all timelines.
func dump(t interface{ Fatal(...any) }, tls *Timelines) string {
	var b strings.Builder
	for _, g := range tls.Groups() {
		for _, tl := range tls.Build(g) {
			for _, l := range tl.Lanes {
				showLane(&b, l)
			}
			for _, m := range tl.sequenceMessages(Filter{}).messages {
				showMessage(&b, tl, &m)
			}
			raw, err := json.Marshal(tl.Summary())
			if err != nil {
				t.Fatal(err)
			}
			b.Write(raw)
		}
	}
	return b.String()
}

// split moves the second half of each node's lines to another file.
func split(events []model.Event) []model.Event {
	total := map[string]int64{}
	for _, e := range events {
		total[e.Pos.Source] = max(total[e.Pos.Source], e.Pos.Line)
	}
	out := slices.Clone(events)
	for i := range out {
		if e := &out[i]; e.Pos.Line > total[e.Pos.Source]/2 {
			e.Pos.Line -= total[e.Pos.Source] / 2
			e.Pos.Source = "later-" + e.Pos.Source
		}
	}
	return out
}

func sources(events []model.Event) []string {
	var out []string
	for _, e := range events {
		if !slices.Contains(out, e.Pos.Source) {
			out = append(out, e.Pos.Source)
		}
	}
	return out
}

// The order of the inputs does not matter, nor that of anything in memory.
func TestOrder(t *testing.T) {
	draws.Sample(t)
	rapid.Check(t, func(t *rapid.T) {
		events := split(drawWire(t, 40).events)
		names := sources(events)
		want := dump(t, load(events, names...))
		if got := dump(t, load(events, rapid.Permutation(names).Draw(t, "order")...)); got != want {
			t.Fatalf("another order of the inputs gives another answer:\n%s\n%s", want, got)
		}
	})
}

// Duplicating all or part of a file changes nothing, at any timestamp resolution.
func TestRepetition(t *testing.T) {
	sampling.OnlyFull(t)
	rapid.Check(t, func(t *rapid.T) {
		events := drawWire(t, 40).events
		tick := rapid.SampledFrom([]int64{0, 1, 1e3, 1e6, 1e9}).Draw(t, "tick")
		for i := range events {
			if tick == 0 {
				events[i].Time = model.NoStamp
			} else {
				events[i].Time -= events[i].Time % model.Stamp(tick)
			}
		}
		want := dump(t, load(events))
		name := rapid.SampledFrom(sources(events)).Draw(t, "file")
		var copied []model.Event
		for _, e := range events {
			if e.Pos.Source == name {
				copied = append(copied, e)
			}
		}
		lo := rapid.IntRange(0, len(copied)/2).Draw(t, "from")
		hi := rapid.IntRange(lo, len(copied)).Draw(t, "to")
		if tick == 0 {
			hi = len(copied) // without timestamps, only a duplicated head or tail is recognized
		}
		both := slices.Clone(events)
		for _, e := range copied[lo:hi] {
			e.Pos.Source = "zcopy.log" // sorts last, so that the original's lines are kept
			both = append(both, e)
		}
		if got := positionless(dump(t, load(both))); got != positionless(want) {
			t.Fatalf("a copy of lines %d to %d of %s changes the answer:\n%s\n%s", lo, hi, name, want, got)
		}
	})
}

// A group's results depend only on its own lines and on lines without a group.
func TestPartition(t *testing.T) {
	draws.Sample(t)
	rapid.Check(t, func(t *rapid.T) {
		events := drawWire(t, 40).events
		names := rapid.SliceOfN(rapid.SampledFrom([]string{"a", "b", ""}), 16, 16).Draw(t, "groups")
		events[0].Group = "a"
		for i := range events[1:] {
			events[i+1].Group = names[i%len(names)]
		}
		for k := range 30 {
			events = append(events, model.Event{Kind: model.Slow, Set: model.HasText, Node: model.NodeID(k%3 + 1), Time: events[k].Time,
				Pos: model.Position{Source: "host.log", Line: int64(k + 1)}, Message: model.Message{}, Text: "slow"})
		}
		all := load(events)
		alone := load(slices.DeleteFunc(slices.Clone(events), func(e model.Event) bool { return e.Group == "b" }), sources(events)...)
		show := func(tls *Timelines) string {
			var b strings.Builder
			for _, tl := range tls.Build("a") {
				for _, l := range tl.Lanes {
					showLane(&b, l)
				}
				for _, m := range tl.sequenceMessages(Filter{}).messages {
					showMessage(&b, tl, &m)
				}
			}
			return b.String()
		}
		if want, got := show(alone), show(all); got != want {
			t.Fatalf("the lines of group b change what is found for group a:\n%s\n%s", want, got)
		}
	})
}

// positionless leaves out which of two equal lines was kept.
func positionless(s string) string {
	var out []string
	for _, w := range strings.FieldsFunc(s, func(r rune) bool { return r == ' ' || r == '\n' || r == '{' || r == ',' }) {
		if !strings.Contains(w, ".log") && !strings.Contains(w, `"line"`) {
			out = append(out, w)
		}
	}
	return strings.Join(out, " ")
}

// A strictly increasing change of one node's clock changes no pairing and no
// order of any lane.
func TestClockChange(t *testing.T) {
	draws.Sample(t)
	rapid.Check(t, func(t *rapid.T) {
		events := split(drawWire(t, 40).events)
		shape := func(events []model.Event) string {
			var b strings.Builder
			for _, tl := range load(events).Build("") {
				for _, l := range tl.Lanes {
					showLane(&b, l)
				}
				for _, w := range tl.nodePairs() {
					for _, p := range tl.pairLink(w.from, w.to).pairings {
						fmt.Fprintln(&b, p.Channel, p.ReceiveOf, p.SendOf, p.Twice, p.Overtaken)
					}
				}
			}
			return b.String()
		}
		want := shape(events)
		node := model.NodeID(rapid.IntRange(1, 3).Draw(t, "node"))
		shift := rapid.Int64Range(-1e12, 1e12).Draw(t, "shift")
		factor := rapid.Int64Range(1, 5).Draw(t, "factor")
		changed := slices.Clone(events)
		for i := range changed {
			if e := &changed[i]; e.Node == node {
				e.Time = model.Stamp(base.UnixNano() + shift + factor*(int64(e.Time)-base.UnixNano()))
			}
		}
		if got := shape(changed); got != want {
			t.Fatalf("a change of node %d's clock changes the pairing:\n%s\n%s", node, want, got)
		}
	})
}

// Every unambiguous pairing of messages with distinct headers is correct.
func TestPairsAreTrue(t *testing.T) {
	draws.Sample(t)
	rapid.Check(t, func(t *rapid.T) {
		w := drawWire(t, 60)
		for _, tl := range load(w.events).Build("") {
			for _, m := range tl.sequenceMessages(Filter{}).messages {
				if m.sent < 0 || m.received < 0 || m.verdict.ambiguous || m.channel.Type == model.MsgHeartbeat {
					continue
				}
				sent, received := m.sender.Event(int(m.sent)).Pos, m.receiver.Event(int(m.received)).Pos
				if w.truth[received] != sent {
					t.Fatalf("%s is paired with %s, it was sent at %s", received, sent, w.truth[received])
				}
			}
		}
	})
}

// Truncating the receiver's log never makes a delivered message count as lost.
func TestTruncatedLog(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		w := drawWire(t, 60)
		arrived := map[model.Position]bool{}
		for _, sent := range w.truth {
			arrived[sent] = true
		}
		node := model.NodeID(rapid.IntRange(1, 3).Draw(t, "node"))
		head := rapid.Int64Range(0, 100).Draw(t, "head")
		tail := rapid.Int64Range(50, 300).Draw(t, "tail")
		events := slices.DeleteFunc(slices.Clone(w.events), func(e model.Event) bool {
			return e.Node == node && (e.Pos.Line <= head || e.Pos.Line > tail)
		})
		for _, tl := range load(events).Build("") {
			for _, m := range tl.sequenceMessages(Filter{}).messages {
				if m.verdict.fate != lost || m.verdict.ambiguous {
					continue
				}
				if e := m.sender.Event(int(m.sent)); arrived[e.Pos] {
					t.Fatalf("node %d's log cut to lines %d to %d: %s at %s is said to be lost (%s), it arrived", node, head, tail, e.String(),
						e.Pos, m.verdict.explain(tl, m.channel, m.sender))
				}
			}
		}
	})
}

// The transcript preserves the order of every lane and causality, regardless of the clocks.
func TestTranscriptOrder(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		w := drawWire(t, 40)
		events := skewed(w, map[model.NodeID]skew{1: drawSkew(t, "1"), 2: drawSkew(t, "2"), 3: drawSkew(t, "3")})
		if rapid.Bool().Draw(t, "no stamps on node 2") {
			for i := range events {
				if events[i].Node == 2 {
					events[i].Time = model.NoStamp
				}
			}
		}
		for _, tl := range load(events).Build("") {
			s := tl.sequenceMessages(Filter{})
			if s.cycles != 0 {
				t.Fatalf("%d contradictions in a history that happened", s.cycles)
			}
			type position struct {
				lane *Lane
				at   int32
			}
			listed := map[position]int{}
			sends := map[position]bool{}
			for k, m := range s.messages {
				if m.sent >= 0 && m.verdict.fate != duplicated {
					listed[position{m.sender, m.sent}] = k
					sends[position{m.sender, m.sent}] = true
				}
				if m.received >= 0 {
					listed[position{m.receiver, m.received}] = k
				}
			}
			for _, l := range tl.Lanes {
				newest := -1
				for i := range l.Len() {
					p := position{l, int32(i)}
					k, ok := listed[p]
					if sends[p] && k < newest {
						t.Fatalf("node %d's message at place %d stands before one that it had sent or received earlier", l.Node, i)
					}
					if ok {
						newest = max(newest, k)
					}
				}
			}
		}
	})
}

// A receiver's log that starts a thousand lines late is still paired correctly.
func TestPairLateStart(t *testing.T) {
	w := makeWire(rand.New(rand.NewSource(2)), 2000, 0.05)
	events := slices.DeleteFunc(slices.Clone(w.events), func(e model.Event) bool { return e.Node == 2 && e.Pos.Line < 1200 })
	p := load(events).Build("")[0].Pair(Channel{1, 2, model.MsgApp})
	for j, k := range p.SendOf {
		if k < 0 || p.Twice[j] {
			t.Fatalf("receive %d has no send", j)
		}
		got, want := p.From.Event(int(p.Sends[k])).Pos, w.truth[p.To.Event(int(p.Receives[j])).Pos]
		if got != want {
			t.Fatalf("receive %d was sent at %s, not %s", j, want, got)
		}
	}
}

// Sources can be added, and groups built, concurrently.
func TestConcurrentUse(t *testing.T) {
	w := makeWire(rand.New(rand.NewSource(3)), 300, 0.05)
	var events []model.Event
	for _, e := range w.events {
		for _, g := range []string{"a", "b", "c"} {
			e.Group = g
			events = append(events, e)
		}
		if e.Pos.Line%50 == 0 {
			e.Group, e.Kind = "", model.Slow
			e.Set = 0
			events = append(events, e)
		}
	}
	s := New()
	var wg sync.WaitGroup
	for n, name := range sources(events) {
		add := s.Open(name, n)
		wg.Go(func() {
			for _, e := range events {
				if e.Pos.Source == name {
					add(&e)
				}
			}
		})
	}
	wg.Wait()
	all := s.Finish(nil)
	built := make([]int, len(all.Groups()))
	for n, g := range all.Groups() {
		wg.Go(func() {
			for _, tl := range all.Build(g) {
				tl.Summary()
				built[n] += len(tl.Transcript(Filter{}).Passages)
			}
		})
	}
	wg.Wait()
	if built[0] == 0 || built[0] != built[1] || built[1] != built[2] {
		t.Fatalf("groups with the same lines have %d messages", built)
	}
	if got, want := dump(t, all), dump(t, load(events)); got != want {
		t.Fatal("fed side by side, the store says something else")
	}
}

// drawEvent draws an event of any kind, with the fields that the kind may set.
func drawEvent(t *rapid.T) model.Event {
	info := rapid.SampledFrom(slices.DeleteFunc(model.Kinds(), func(k model.KindInfo) bool { return k.Kind == model.SymptomSeen || k.Kind == model.StatusSeen })).Draw(t, "kind")
	number := rapid.OneOf(rapid.Uint64Range(0, 9), rapid.Uint64Range(0, 1<<31), rapid.Uint64())
	m := map[string]any{"kind": info.Name, "time": base.Add(time.Duration(rapid.Int64Range(1, 1e9).Draw(t, "time")))}
	for _, f := range model.FieldList() {
		if info.Fields&f.Bit == 0 || rapid.Bool().Draw(t, "leave out "+f.Key) {
			continue
		}
		switch {
		case f.Type == "boolean":
			m[f.Key] = rapid.Bool().Draw(t, f.Key)
		case f.Type == "id":
			m[f.Key] = fmt.Sprint(rapid.OneOf(rapid.Uint64Range(0, 5), rapid.Uint64()).Draw(t, f.Key))
		case f.Type == "config":
			m[f.Key] = map[string]any{"voters": []string{"1", "2"}}
		case f.Key == "duration_ns":
			m[f.Key] = rapid.Int64().Draw(t, f.Key)
		case f.Key == "type":
			m[f.Key] = rapid.SampledFrom([]string{"MsgApp", "MsgSnap", "MsgForgetLeader", "200"}).Draw(t, f.Key)
		case f.Key == "role" || f.Key == "old_role":
			m[f.Key] = rapid.SampledFrom([]string{"Follower", "Leader", "PreCandidate"}).Draw(t, f.Key)
		case f.Key == "state":
			m[f.Key] = rapid.SampledFrom([]string{"Probe", "Replicate", "Snapshot"}).Draw(t, f.Key)
		case f.Key == "entry_type":
			m[f.Key] = rapid.SampledFrom([]string{"EntryNormal", "EntryConfChangeV2"}).Draw(t, f.Key)
		case f.Type == "string":
			m[f.Key] = rapid.SampledFrom([]string{"", "disk full", "i/o timeout"}).Draw(t, f.Key)
		default:
			m[f.Key] = number.Draw(t, f.Key)
		}
	}
	if rapid.Bool().Draw(t, "traced") {
		m["seq"], m["request"], m["hash"] = number.Draw(t, "seq"), number.Draw(t, "request"), fmt.Sprintf("%x", number.Draw(t, "hash"))
		m["at"], m["func"], m["tracer"] = rapid.SampledFrom([]string{"", "raft.go:7"}).Draw(t, "at"), "vote", "overlay"
	}
	raw, err := json.Marshal(m)
	if err != nil {
		t.Fatal(err)
	}
	var e model.Event
	if err := json.Unmarshal(raw, &e); err != nil {
		t.Fatal(err)
	}
	e.Pos = model.Position{Source: "n1.log", Line: rapid.OneOf(rapid.Int64Range(1, 100), rapid.Int64Range(1, 1<<31)).Draw(t, "line")}
	return e
}

// normalize applies the normalizations of pack to e.
func normalize(e model.Event) model.Event {
	switch e.Kind {
	case model.Sent, model.Received, model.HandedOver, model.SendFailed, model.StepFailed:
	default:
		return e
	}
	drop := func(f model.Field) { e.Set &^= f }
	if e.Has(model.HasPeer) && e.From != 0 && (e.To == 0 || e.To == e.Peer) {
		e.To, e.Peer = e.Peer, 0
		drop(model.HasPeer)
		e.Set |= model.HasTo
	}
	values := []struct {
		f model.Field
		v uint64
	}{{model.HasEntries, e.Entries}, {model.HasHint, uint64(e.Hint)}, {model.HasSnapshot, uint64(e.Snapshot)}, {model.HasCount, e.Count}}
	for _, one := range values {
		if one.v == 0 {
			continue
		}
		for _, other := range values[1:] {
			if other.f != one.f {
				drop(other.f)
			}
		}
	}
	return e
}

// Packing and unpacking preserves every event.
func TestPackIsReversible(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		e := drawEvent(t)
		e.Node = 1
		tls := load([]model.Event{e})
		lanes := tls.Build("")[0].Lanes
		got := lanes[0].Event(0)
		if lanes[0].rec(0).isWide() {
			got.Node = 1
		} else {
			e = normalize(e)
		}
		if want, got := e.AppendJSON(nil), got.AppendJSON(nil); !bytes.Equal(want, got) {
			t.Fatalf("in  %s\nout %s", want, got)
		}
	})
}

// Encoding and decoding preserves arbitrary rows.
func TestStrip(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		number := rapid.OneOf(rapid.Just(uint64(0)), rapid.Uint64Range(0, 300), rapid.Uint64Range(0, 1<<33), rapid.Uint64())
		few := rapid.Bool().Draw(t, "few shapes")
		draw := func() record {
			r := record{time: int64(number.Draw(t, "time")), line: uint32(number.Draw(t, "line")),
				a: number.Draw(t, "a"), b: number.Draw(t, "b"), c: number.Draw(t, "c"), d: number.Draw(t, "d")}
			r.set, r.kind = rapid.Uint64Range(0, 3).Draw(t, "set"), model.Sent
			r.text = uint32(rapid.OneOf(rapid.Just(uint64(0)), number).Draw(t, "text"))
			if !few {
				r.setHeader(rapid.Uint64().Draw(t, "shape"))
				r.set = rapid.Uint64Range(0, 1<<48-1).Draw(t, "set")
			}
			return r
		}
		s := &strip{from: &allocator{limit: rapid.SampledFrom([]int{0, 1000}).Draw(t, "limit")}}
		shapes := &shapeTable{}
		if !few && rapid.Bool().Draw(t, "full") {
			shapes.list = make([]rowShape, maxShapes)
		}
		var want []record
		for range rapid.IntRange(0, 300).Draw(t, "rows") {
			r := draw()
			s.add(&r, shapeOf(&r, r.kind, r.mtype), shapes)
			r.set |= 7 << srcShift
			want = append(want, r)
		}
		got := make([]record, len(want))
		s.decodeRows(got, shapes.list, 7)
		if s.n != len(want) || !slices.Equal(got, want) {
			t.Fatalf("got %v, want %v", got, want)
		}
	})
}

// Two columns merge by line number, however their rows interleave.
func TestMergeLines(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		draw := func(name string) (*column, []uint32) {
			c := &column{}
			var lines []uint32
			line := uint32(0)
			for range rapid.IntRange(0, 4).Draw(t, name+" runs") {
				line += uint32(rapid.IntRange(0, 300).Draw(t, name+" gap"))
				for range rapid.IntRange(0, 150).Draw(t, name+" rows") {
					line++
					*c.appendRow() = record{line: line, a: uint64(len(name))}
					lines = append(lines, line)
				}
			}
			return c, lines
		}
		c, a := draw("c")
		o, b := draw("other")
		c.mergeLines(o)
		if c.n != len(a)+len(b) {
			t.Fatalf("%d rows, want %d", c.n, len(a)+len(b))
		}
		for i := range c.n {
			want, from := uint32(0), uint64(len("c"))
			if len(b) == 0 || len(a) > 0 && a[0] <= b[0] {
				want, a = a[0], a[1:]
			} else {
				want, from, b = b[0], uint64(len("other")), b[1:]
			}
			if got := c.at(i); got.line != want || got.a != from {
				t.Fatalf("row %d is line %d of %d, want %d of %d", i, got.line, got.a, want, from)
			}
		}
	})
}
