package hypotheses

import (
	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/contract"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/follow"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/replay"
	"github.com/raftdiag/raftdiag/internal/testrun/testfail"
)

// A Rule is a requirement of the Raft paper, or of a Raft library, that traces are checked against.
type Rule struct {
	Name     string // as in a deviation
	Part     string // the handler or loop that implements it, such as vote or commit
	Title    string // the requirement, as an imperative
	NextStep string // how to meet it, with its place in the paper
	IsMust   bool   // it protects safety; any other rule is needed for progress
	IsUnsafe bool   // a proven deviation makes the run unsafe
}

// ContractRules lists the rules of the Ready contract, in the words of raft-rs.
func ContractRules() (rules []Rule) {
	for _, r := range contract.Rules {
		rules = append(rules, Rule{r.Name, r.Part, r.Title, r.NextStep(raftdiag.RaftRs), r.IsMust, r.IsUnsafe})
	}
	return rules
}

// EtcdRules lists the rules of the Ready contract that apply to etcd's raft, in its words.
func EtcdRules() (rules []Rule) {
	for _, r := range contract.Rules {
		if r.AppliesToEtcd() {
			rules = append(rules, Rule{r.Name, r.Part, r.Title, r.NextStep(raftdiag.EtcdRaft), r.IsMust, r.IsUnsafe})
		}
	}
	return rules
}

// ProbeRules lists the rules that the probes of run --trace check in a Go program's own code.
func ProbeRules() (rules []Rule) {
	for _, r := range follow.Rules {
		rules = append(rules, Rule{Name: r.Name, Part: r.Part, Title: r.Title, NextStep: r.NextStep})
	}
	return rules
}

// HashicorpRules lists the rules for a program on hashicorp/raft.
func HashicorpRules() (rules []Rule) {
	for _, r := range contract.HashicorpRules {
		rules = append(rules, Rule{r.Name, r.Part, r.Title, r.NextStep(raftdiag.HashicorpRaft), r.IsMust, r.IsUnsafe})
	}
	return rules
}

// Rules lists the rules for a hand-written Raft, by part.
func Rules() (rules []Rule) {
	for _, r := range replay.Rules {
		rules = append(rules, Rule{r.Name, string(r.Part), r.Title, r.NextStep(), r.IsMust, r.IsUnsafe})
		if r.Part == testfail.Part {
			for _, s := range testfail.Rules {
				rules = append(rules, Rule{Name: s.Name, Part: testfail.Part, Title: s.Title, NextStep: s.NextStep})
			}
		}
	}
	return rules
}
