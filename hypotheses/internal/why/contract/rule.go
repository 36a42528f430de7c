package contract

import (
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/internal/catalog/rule"
	"github.com/raftdiag/raftdiag/model"
)

// A libraryRule is a rule of a Raft library, with what the checks must know to locate and rank a deviation.
type libraryRule struct {
	rule.Rule

	call        string            // that is missing or misused, as a template; empty for the call at which the deviation shows
	messageType model.MessageType // of a deviation that is about one type

	isNear     bool // the mistake may be in code that is not traced
	mayStall   bool // a hint or a latent deviation can be why writes stop
	isBrief    bool // it is too young to be worth a hint, unless a write is stuck at its node
	isDirect   bool // one Ready proves it, so the trace need not have its beginning
	needsStart bool // it rests on what a node did before a checkpoint
	isOfPeers  bool // it compares instances, so it rests on their being one cluster
}

// values fill in the sentence of a rule. TestSentencesHaveTheirValues compares each literal with that sentence.
type values = say.Values

// Rules returns the rules for a program on a library, causes before their effects. It returns nil if the contract is not known.
func Rules(library model.System) (all []*rule.Rule) {
	var list []*libraryRule
	switch library {
	case model.RaftRs:
		list = readyRules
	case model.EtcdRaft:
		// These rules are about calls that only raft-rs has or forbids.
		list = generic.Filter(readyRules, func(r *libraryRule) bool { return r != callInsideReady && r != notTaken && r != forcedLeader })
	case model.HashicorpRaft:
		list = hashicorpRules
	}

	for _, r := range list {
		all = append(all, &r.Rule)
	}
	return all
}

// onEtcd returns the advice of a rule that has a step of its own for etcd's raft.
func onEtcd(docs, step string) map[model.System]rule.Advice {
	return map[model.System]rule.Advice{model.EtcdRaft: {Step: step, Docs: docs}}
}

// unsafeOnHashicorp is the advice for any safety violation in a program on hashicorp/raft, which has no Ready loop to check.
var unsafeOnHashicorp = map[model.System]rule.Advice{model.HashicorpRaft: {
	Step: "Check that only one configuration is bootstrapped, and that a restarted node keeps its stores",
	Docs: "BootstrapCluster",
}}

// advising returns r with another step, which holds for every library.
func (r libraryRule) advising(step string) *libraryRule {
	r.Step = step
	r.ByLibrary = nil
	return &r
}

// variant returns another way to break r.
func (r libraryRule) variant(call, says string) *libraryRule {
	r.call = call
	r.Says = says
	return &r
}

// naming returns r for a deviation that is about another call.
func (r libraryRule) naming(call string) *libraryRule {
	r.call = call
	return &r
}

// brief returns r for a deviation that is younger than a slow disk could make it.
func (r libraryRule) brief() *libraryRule {
	r.isBrief = true
	return &r
}

// about returns r for the messages of one type, which are weighed apart from the others.
func (r libraryRule) about(t model.MessageType) *libraryRule {
	r.messageType = t
	return &r
}

// stalling returns r for a deviation that can be why writes stop.
func (r libraryRule) stalling() *libraryRule {
	r.mayStall = true
	return &r
}

// causing returns r with a cause of the catalogue.
func (r libraryRule) causing(cause string) *libraryRule {
	r.Cause = cause
	return &r
}

// inPast returns r for a deviation that has ended, and so cannot be why writes stop.
func (r libraryRule) inPast() *libraryRule {
	r.mayStall = false
	return &r
}
