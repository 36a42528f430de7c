package testfail

import (
	"slices"

	"github.com/raftdiag/raftdiag/internal/catalog/rule"
	"github.com/raftdiag/raftdiag/model"
)

// Part is the part of a Raft that these rules belong to.
const Part = "lock"

// The requirements on concurrent code that stacks can show to be broken.
var (
	LocksTwice = &rule.Rule{
		Name: "locks-twice", Part: Part,
		Title: "do not lock a mutex that is already held",
		Says:  "A goroutine that {holds} locks it again in {function}",
		Step:  "Unlock first, or remove the second lock: Go's mutexes are not reentrant",
	}

	NotReleased = &rule.Rule{
		Name: "lock-not-released", Part: Part,
		Title: "unlock on every path",
		Step:  "Unlock before every return, or defer the unlock",
	}

	LockOrder = &rule.Rule{
		Name: "lock-order", Part: Part,
		Title: "lock mutexes in one order",
		Says:  "Mutexes are locked in conflicting orders: a goroutine that {holds} waits for another in {function}",
		Step:  "Lock these mutexes in the same order everywhere, or unlock one before locking the next",
	}

	SendsLocked = &rule.Rule{
		Name: "sends-while-locked", Part: Part,
		Title: "do not send on a channel while locked",
		Says:  "A goroutine that {holds} {waits} in {function}",
		Step:  "Unlock before the send. To keep messages in order, send them from one goroutine",
	}

	WaitsLocked = &rule.Rule{
		Name: "waits-while-locked", Part: Part,
		Title: "do not wait while locked",
		Says:  "A goroutine that {holds} {waits} in {function}",
		Step:  "Unlock before an RPC, a sleep, a receive or a long loop, and check the state again after locking",
	}

	BlocksTest = &rule.Rule{
		Name: "blocks-the-test", Part: Part,
		Title: "return to the caller without blocking",
		Step:  "Move the blocking operation to a goroutine, or check that its other end is running",
	}

	BlocksTimer = &rule.Rule{
		Name: "blocks-the-timer", Part: Part,
		Title: "do not block the goroutine of the election timer",
		Step:  "Check what should end this wait, and that it is running. Move the wait to another goroutine if it can be long",
	}

	BlocksPanic = &rule.Rule{
		Name: "blocks-in-panic", Part: Part,
		Title: "do not block in a deferred call during a panic",
		Step:  "Fix the panic at this line. To see its message, remove the deferred call or let it return",
	}

	OutlivesBubble = &rule.Rule{
		Name: "outlives-the-bubble", Part: Part,
		Title: "stop all goroutines before a synctest bubble ends",
		Step:  "Stop every node, and let each of its goroutines return, before the function of synctest.Test returns",
	}

	DataRace = &rule.Rule{
		Name: "data-race", Part: Part,
		Title: "synchronize access to shared memory",
		Step:  "Hold the same mutex at both accesses, or copy the data while it is held",
	}
)

// Rules lists them.
var Rules = []*rule.Rule{
	LocksTwice, NotReleased, LockOrder, SendsLocked, WaitsLocked,
	BlocksTest, BlocksTimer, BlocksPanic, OutlivesBubble, DataRace,
}

// IsFromStacks reports whether d is a hang, a data race or a panic that the stacks in a test's output show.
func IsFromStacks(d model.Deviation) bool {
	return len(d.Stacks) > 0 && d.Level == ""
}

// Deviations returns a copy of what the stacks of a failure show. f may be nil.
func Deviations(f *model.TestFailure) []model.Deviation {
	if f == nil || f.Context == nil {
		return nil
	}
	return slices.Clone(f.Context.Deviations)
}

// BlockedLabel marks those of [Goroutines] whose wait is not an ordinary one.
const BlockedLabel = "blocked when the test failed"

// Goroutines returns the stacks of all goroutines of a test when it failed, or nil if they were not taken. f may be nil.
func Goroutines(f *model.TestFailure) []model.Stack {
	if f == nil || f.Context == nil {
		return nil
	}
	return f.Context.Goroutines
}

// Merge orders the deviations from stacks and from a trace. It may change both lists.
//
// A suspect, such as a held mutex that the test itself does not wait for, yields to the trace's explanation,
// unless that is a symptom: something that a blocked node would fail to do.
func Merge(stacks, traced []model.Deviation, isSymptom bool) []model.Deviation {
	if len(stacks) == 0 {
		return traced
	}

	d, isExplained := &stacks[0], len(traced) > 0 && traced[0].Explains
	if d.IsSuspect && d.Certainty != model.Possible && (isSymptom || !isExplained) {
		d.Explains, d.IsSuspect = true, false
	}

	isUnsafe := slices.ContainsFunc(traced, func(o model.Deviation) bool { return o.Unsafe })
	if !d.Explains && (isExplained || isUnsafe) {
		return slices.Concat(traced[:1], stacks, traced[1:])
	}

	for i := range traced {
		traced[i].Explains = false
	}
	return slices.Concat(stacks, traced)
}
