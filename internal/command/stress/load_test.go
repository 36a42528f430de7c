//go:build unix

package stress

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/internal/dev/sweep"
	"github.com/raftdiag/raftdiag/internal/input/journal/linear"
	"github.com/raftdiag/raftdiag/model"
)

func TestWritersBackOff(t *testing.T) {
	w := &writer{clients: &clients{pace: newPace(0, true), nodes: make([]*node, 3)}}
	var allowed []int
	for _, end := range []struct {
		ok   bool
		took time.Duration
	}{{true, 0}, {true, time.Second}, {true, time.Second}, {true, 0}, {false, 0}, {false, 0}, {false, 0}, {true, 0}} {
		w.backOff(end.ok, end.took)
		allowed = append(allowed, w.pace.countAllowed())
	}

	if want := []int{16, 8, 4, 5, 5, 5, 1, 2}; !slices.Equal(allowed, want) {
		t.Errorf("got %v, want %v", allowed, want)
	}
}

// Load can only make the writes fewer.
func TestRateCapsWrites(t *testing.T) {
	sweep.OnlyFull(t)
	t.Parallel()

	const rate = 20
	began := time.Now()
	j, err := mockCase{steps: "concurrent", edit: new(mockStore).serve(t, func(o *Options) { o.Rate = rate })}.run(t.Context(), t, t.TempDir())

	const unpaced = 10 // the first burst, and the probes of each node
	if most := rate*time.Since(began).Seconds() + unpaced; err != nil || float64(j.Run.Acknowledged) > most || j.Run.Rate == 0 {
		t.Errorf("got %d writes, of at most %.0f, at a rate of %v: %v", j.Run.Acknowledged, most, j.Run.Rate, err)
	}
}

func TestFaultLimitsLoad(t *testing.T) {
	p := newPace(0, true)
	for missed := range 3 {
		p.noteFault(3) // only the first counts
		if !p.isFull() {
			t.Errorf("the load is light after %d writes", missed)
		}
		p.countSuccess()
	}

	if p.isFull() || p.countAllowed() != 1 {
		t.Errorf("%d writers go on", p.countAllowed())
	}
	if p.restoreLoad(); !p.isFull() {
		t.Error("the load stays light")
	}
}

func TestSampleIsBounded(t *testing.T) {
	c, n := &clients{pace: newPace(0, true)}, &node{hasFound: map[int]bool{}}
	acknowledge := func(count int) {
		for range count {
			c.writes = append(c.writes, write{n: len(c.writes), node: n, began: time.Now()})
			c.endWrite(len(c.writes)-1, result{ok: true})
		}
	}
	choose := func(stride int) []int {
		return numbersOf(c.selectWrites(n, time.Now().Add(time.Hour), stride, 1).writes)
	}

	for step := range 3 {
		acknowledge(5000)
		c.noteFault()
		fault := len(c.writes)
		acknowledge(5000)

		chosen := choose(0)
		if len(chosen) > 2*nearWrites+sampledNew+sampledOld+1 {
			t.Errorf("step %d reads %d writes", step, len(chosen))
		}
		for i := fault - nearWrites; i < fault+nearWrites; i++ {
			if !slices.Contains(chosen, i) {
				t.Fatalf("step %d skips write %d, with a fault at %d", step, i, fault)
			}
		}

		// One write stays missing.
		const missing = 4999
		if !slices.Contains(chosen, missing) {
			t.Errorf("step %d has given up on a write", step)
		}
		for _, i := range chosen {
			n.hasFound[i] = i != missing
		}
	}

	if all := choose(1); len(all) != len(c.writes) {
		t.Errorf("the end reads %d of %d writes", len(all), len(c.writes))
	}
}

func TestPartOfHistoryHasItsPuts(t *testing.T) {
	g := &registers{puts: map[int]place{1: {0, 0}, 2: {0, 1}, 3: {0, 2}}}
	for i, value := range []int{1, 2, 3, 1} {
		at := time.Duration(10 * i)
		g.history[0] = append(g.history[0], operation{linear.Operation{IsWrite: i < 3, Value: value, Began: at, Ended: at + 1}, nil, at + 1})
	}

	var part []linear.Operation
	for _, o := range g.listPart(0, 15) {
		part = append(part, o.Operation)
	}
	if v := linear.Check(part); len(part) != 3 || v == nil || v.Kind != linear.Stale {
		t.Errorf("got %+v in %+v", v, part)
	}
}

// The logs grow beyond mostReadWhole in the first step, so that later ones read windows.
func TestWindowsMissNoBreach(t *testing.T) {
	sweep.OnlyFull(t)
	t.Parallel()
	const (
		noise = `for i in 1 2 3 4 5 6; do yes "some line of a request that has nothing to do with consensus" | head -n 700; sleep 0.1; done; `
		start = `log() { echo "$(date -u +%FT%TZ) $1 node=$I $2"; }; `
		first = `log "starting node" "term=0 last_index=0 voters=[1,2,3]"; `
	)
	votesFor := func(peer int) string {
		return fmt.Sprintf(`[ $I != 1 ] || { log "received message" "peer=%d type=RequestVote term=1 last_log_index=0 last_log_term=0"; `+
			`log "sending message" "peer=%[1]d type=RequestVoteReply term=1 granted=true"; }; `, peer)
	}
	afterRestart := func(lines string) string {
		return start + `if mkdir "$DATA/seen" 2>&-; then ` + first + votesFor(2) + noise + `: >ready$I; else ` +
			strings.Replace(first, "term=0", "term=1", 1) + lines + "fi; " + mockNode
	}
	const write = "[ -e ready1 ] && [ -e ready2 ] && [ -e ready3 ]"

	checkOutcomes(t, map[string]mockCase{
		"healthy": {node: afterRestart(votesFor(2)), write: write, steps: "steady,all-restart", timeout: ample / 2, outcome: passed},
		"across windows": {node: afterRestart(votesFor(3)), write: write, steps: "steady,all-restart", timeout: ample / 2,
			outcome: model.StressBreach},
	})
}
