package paperraft

import (
	"errors"
	"regexp"
	"runtime"
	"runtime/debug"
	"time"
)

// These bound the run of a mutant. Each is several times what a correct program needs.
const (
	mostWork    = 50_000 // calls and iterations in one step
	mostSteps   = 100_000
	mostRecords = 50_000
)

var errEndlessLoop = errors.New("endless loop")

// A Mutation turns on one mechanical change of the program. It has an effect only in the build of internal/dev/mutants, in which
// each function of a node begins by asking [node.ActiveMutant] which of its versions to run.
type Mutation struct {
	Number int           // 0 for none
	Node   NodeID        // the only one that has it; 0 for all
	From   time.Duration // a later start stands for a bug that needs a rare input
}

// ActiveMutant returns the number of the mutant that the node runs now, or 0. Each loop calls it too, which ends an endless one.
func (n *node) ActiveMutant() int {
	s, m := n.sim, n.sim.Mutation
	s.work++
	if m.Number > 0 && s.work > mostWork {
		panic(errEndlessLoop)
	}

	isSpared := m.Node != 0 && m.Node != n.id
	if isSpared || s.now < m.From {
		return 0
	}
	return m.Number
}

// runBounded runs a mutant to the end, or until it turns out to be a runaway.
func (s *simulation) runBounded() {
	defer func() {
		if cause := recover(); cause == errEndlessLoop {
			s.IsRunaway = true
		} else if cause != nil {
			panic(cause)
		}
	}()

	for steps := 0; !s.IsRunaway && s.step(); steps++ {
		s.work = 0
		s.IsRunaway = steps > mostSteps || len(s.Records) > mostRecords
	}
}

// panickedIn finds the innermost method of a node below the panic in a stack.
var panickedIn = regexp.MustCompile(`(?s)\npanic\(.*?\(\*node\)\.(\w+)`)

// do does a piece of the node's work. A mutant's run-time error crashes the node, and any other is a bug of the simulator.
func (n *node) do(work func()) {
	if n.sim.Mutation.Number > 0 {
		defer n.crashOnPanic()
	}
	work()
}

func (n *node) crashOnPanic() {
	switch cause := recover().(type) {
	case nil:
	case runtime.Error:
		n.crash(string(panickedIn.FindSubmatch(debug.Stack())[1]), cause.Error())
	default:
		panic(cause)
	}
}
