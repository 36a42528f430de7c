package stacks

import (
	"fmt"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/input/godump"
	"github.com/raftdiag/raftdiag/internal/input/testfail"
	"github.com/raftdiag/raftdiag/model"
)

// explainHiddenPanic finds a panic that was never printed, because the runtime first runs the deferred calls and one of them blocks.
func explainHiddenPanic(all []*godump.Goroutine, isOfHang bool) *model.Deviation {
	for _, g := range all {
		// A deferred call may recover, and then log or pause before it returns.
		isMoving := g.IsRunning() || slices.Contains([]string{"sleep", "syscall", "IO wait"}, g.State)
		if len(g.Deferred) == 0 || len(g.Own()) == 0 || isMoving {
			continue
		}

		// It may also start the function again, and then waits for work as usual.
		if slices.ContainsFunc(g.Deferred, func(f godump.Frame) bool { return g.Calls(f.Name) }) {
			continue
		}

		blocked := g.Deferred[0].Location()
		d := newDeviation(testfail.BlocksPanic, g, "panicked",
			fmt.Sprintf("A panic in %s was never printed, because a deferred call is blocked in %s.", top(g).Function, blocked.Function))
		relate(d, "the deferred call waits at", blocked)

		d.Explains = isOfHang && g.IsTest()
		if !d.Explains {
			d.Certainty = model.Likely
		}
		return d
	}
	return nil
}

// explainDeadlock locates a deadlock that the runtime has proved, in the process or in a bubble of testing/synctest.
func explainDeadlock(message string, all []*godump.Goroutine) *model.Deviation {
	isOfBubble := strings.HasPrefix(message, "panic: deadlock: ")
	if !isOfBubble && !strings.HasPrefix(message, "fatal error: all goroutines are asleep") {
		return nil
	}

	var blocked []*godump.Goroutine
	for _, g := range all {
		if g.IsInBubble == isOfBubble && len(g.Own()) > 0 {
			blocked = append(blocked, g)
		}
	}
	if len(blocked) == 0 {
		return nil
	}

	i := slices.IndexFunc(blocked, (*godump.Goroutine).IsTest)
	switch {
	case i >= 0:
		return describeDeadlock(blocked[i], slices.Delete(slices.Clone(blocked), i, i+1))
	case strings.Contains(message, "has exited"):
		return describeLeftover(blocked)
	}
	return nil
}

func describeDeadlock(test *godump.Goroutine, others []*godump.Goroutine) *model.Deviation {
	wait := (&goroutine{Goroutine: test}).describeWait()
	d := newDeviation(testfail.BlocksTest, test, "the test",
		fmt.Sprintf("Deadlock: the test %s in %s, and no other goroutine can run.", wait, top(test).Function))
	d.NextStep = "Check that the goroutine at the other end of this wait was started, and where it is blocked."

	// A blocked send is the least ordinary of the other waits.
	if i := slices.IndexFunc(others, func(g *godump.Goroutine) bool { return strings.HasPrefix(g.State, "chan send") }); i >= 0 {
		relate(d, "a goroutine sends at", top(others[i]))
	}
	for _, g := range others {
		addStack(d, g, "also blocked")
	}
	return d
}

// describeLeftover claims no more than a possible cause, because such goroutines say nothing about the health of the cluster.
func describeLeftover(blocked []*godump.Goroutine) *model.Deviation {
	const label = "outlives the test"

	d := newDeviation(testfail.OutlivesBubble, blocked[0], label,
		fmt.Sprintf("A goroutine is still blocked in %s when the test's synctest bubble ends.", top(blocked[0]).Function))
	for _, g := range blocked[1:] {
		addStack(d, g, label)
	}
	d.Certainty = model.Possible
	return d
}
