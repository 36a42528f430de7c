package contract

import (
	"fmt"

	"github.com/raftdiag/raftdiag"
)

// A Rule is one requirement of a Raft library. Its texts have placeholders for the library's names.
type Rule struct {
	Name     string
	Part     string // of the program: loop, timer, persist, send, apply, membership, snapshot or panic
	Title    string // the requirement, as an imperative
	IsMust   bool   // it protects safety; any other rule is needed for progress
	IsUnsafe bool   // a proven deviation makes the run unsafe

	call   string // that is missing or misused; empty for the call at which the deviation shows
	says   string // a format for the sentence, after its subject
	step   string // how to meet it, without a full stop
	source string // the item or section of the library's documentation
	cause  string // the matching cause in the catalogue; may be empty

	hasOwnStep bool                 // its step holds for every library
	subject    raftdiag.MessageType // of a deviation that is about one type

	isNear    bool // the mistake may be in code that is not traced
	mayStall  bool // a hint or a latent deviation can be why writes stop
	isBrief   bool // it is too young to be worth a hint, unless a write is stuck at its node
	isDirect  bool // one Ready proves it, so the trace need not have its beginning
	isOfPeers bool // it compares instances, so it rests on their being one cluster
}

// NextStep returns the step as a sentence that cites the documentation of a known library.
func (r *Rule) NextStep(library raftdiag.System) string {
	step, source := r.step, r.source
	if own, ok := etcdSteps[r.Name]; ok && library == raftdiag.EtcdRaft && !r.hasOwnStep {
		step, source = own[0], own[1]
	} else if r.IsUnsafe && library == raftdiag.HashicorpRaft {
		step, source = "Check that only one configuration is bootstrapped, and that a restarted node keeps its stores", "BootstrapCluster"
	}
	return libraries[library].Replace(fmt.Sprintf("%s (%s docs: %s).", step, library, source))
}

// advising returns r with another step.
func (r Rule) advising(step string) *Rule {
	r.step = step
	r.hasOwnStep = true
	return &r
}

// variant returns another way to break r.
func (r Rule) variant(call, says string) *Rule {
	r.call, r.says = call, says
	return &r
}

// stalling returns r for a deviation that can be why writes stop.
func (r Rule) stalling() *Rule {
	r.mayStall = true
	return &r
}

// causing returns r with a cause of the catalogue.
func (r Rule) causing(cause string) *Rule {
	r.cause = cause
	return &r
}

// inPast returns r for a deviation that has ended, and so cannot be why writes stop.
func (r Rule) inPast() *Rule {
	r.mayStall = false
	return &r
}
