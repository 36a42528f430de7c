//go:build unix

package stress

import (
	"context"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/internal/dev/sweep"
	"github.com/raftdiag/raftdiag/model"
)

func TestLinearizable(t *testing.T) {
	sweep.OnlyFull(t)
	const (
		put        = `echo $V >$K.$N && mv $K.$N $K`
		isRegister = `[ "${K#r}" != $K ]`
		wrong      = model.StressNonlinearizable
	)
	checked := func(o *Options) { o.HasKeys, o.IsLinearizable = true, true }

	checkOutcomes(t, map[string]mockCase{
		"healthy": {write: put, read: "cat $K", edit: checked, outcome: passed, says: `"partitions and disk faults"`},
		"failed puts land late": {write: `[ $I != 2 ] || { sleep 0.5; ` + put + `; exit 1; }; ` + put, read: "cat $K", edit: checked,
			outcome: passed},
		"failed gets look like misses": {write: put, read: isRegister + ` && [ $(($$ % 3)) = 0 ] && exit 1; cat $K 2>&-`, edit: checked,
			outcome: passed},

		"a cache": {write: put, read: `[ $I = 3 ] || exec cat $K; ln $K old$K 2>&-; cat old$K`, steps: "steady:3", edit: checked,
			outcome: wrong, says: "^Stale read through c: it returned"},
		"a key vanishes": {write: put, read: `[ $I = 3 ] && [ "${K#r1}" != $K ] && exit 1; cat $K 2>&-`, steps: "concurrent:20", edit: checked,
			timeout: ample, outcome: wrong, says: "^Stale read through c: it found no value"},
		"no get shows a value": {write: put, read: isRegister + ` || cat $K`, edit: checked, timeout: short,
			outcome: model.StressUnreadable, says: "was not checked"},
	})
}

// The calls begin after 0, 1, 3 and 7 s. Load can only make them fewer.
func TestSlowCallsDoNotPileUp(t *testing.T) {
	sweep.OnlyFull(t)
	t.Parallel()
	ctx, cancel := context.WithTimeout(t.Context(), 6*time.Second)
	defer cancel()

	g, n := &registers{clients: &clients{ctx: ctx, pace: newPace(0, false), fastest: time.Nanosecond}}, &node{}
	n.isUp.Store(true)

	var calls atomic.Int32
	hang := func(int) bool {
		calls.Add(1)
		<-ctx.Done()
		return false
	}
	g.repeat(n, hang, func() bool { return true })
	if g.running.Wait(); calls.Load() > 3 {
		t.Errorf("got %d calls", calls.Load())
	}
}

func TestFindValues(t *testing.T) {
	w, earlier := newWorkload(time.Now()), newWorkload(time.Now())
	n := w.first
	cut := w.value(n + 2)

	output := `{"a":"` + w.value(n+1) + `"}` + w.value(n) + w.value(n) + earlier.value(n+3) + cut[:len(cut)-1]
	if got := w.findValues([]byte(output)); !slices.Equal(got, []int{n, n + 1}) {
		t.Errorf("got %v in %s", got, output)
	}
}
