package hypotheses

import (
	"slices"
	"sync"

	"github.com/raftdiag/raftdiag/hypotheses/internal/accounts/traced"
	"github.com/raftdiag/raftdiag/hypotheses/internal/audit"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/contract"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/follow"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/rules"
	"github.com/raftdiag/raftdiag/internal/catalog/rule"
	"github.com/raftdiag/raftdiag/internal/input/testfail"
	"github.com/raftdiag/raftdiag/model"
)

// A Rule is a requirement of the Raft paper, or of a Raft library, that traces and logs are checked against.
type Rule struct {
	Name     string // as in a deviation
	Part     string // the handler or loop that implements it, such as vote or commit
	Title    string // the requirement, as an imperative
	NextStep string // how to meet it, with its place in the paper
	IsMust   bool   // it protects safety; any other rule is needed for progress
	IsUnsafe bool   // a proven deviation makes the run unsafe
}

// ContractRules lists the rules of the Ready contract, in the words of raft-rs.
func ContractRules() []Rule { return describeRules(contract.Rules(model.RaftRs), model.RaftRs) }

// EtcdRules lists the rules of the Ready contract that apply to etcd's raft, in its words.
func EtcdRules() []Rule { return describeRules(contract.Rules(model.EtcdRaft), model.EtcdRaft) }

// HashicorpRules lists the rules for a program on hashicorp/raft.
func HashicorpRules() []Rule {
	return describeRules(contract.Rules(model.HashicorpRaft), model.HashicorpRaft)
}

// ProbeRules lists the rules that the probes of run --trace check in a Go program's own code.
func ProbeRules() []Rule { return describeRules(follow.Rules, model.UnknownSystem) }

// Rules lists the rules for a hand-written Raft, by part.
func Rules() []Rule {
	var all []*rule.Rule
	add := func(r *rule.Rule) {
		if !slices.ContainsFunc(all, func(o *rule.Rule) bool { return o.Name == r.Name }) {
			all = append(all, r)
		}
	}

	for _, v := range audit.All {
		add(v.Rule)
	}
	for _, r := range testfail.Rules {
		add(r)
	}
	for _, r := range rules.InOrderOfCause {
		if !r.Check.IsOfWiring {
			add(r.ForAuthors())
		}
	}

	slices.SortStableFunc(all, func(a, b *rule.Rule) int { return rules.CompareParts(a.Part, b.Part) })
	return describeRules(all, model.UnknownSystem)
}

// allRules lists the rules for every kind of program. One that applies to several libraries is listed for each.
var allRules = sync.OnceValue(func() []Rule {
	return slices.Concat(Rules(), ContractRules(), EtcdRules(), HashicorpRules(), ProbeRules())
})

// titleOfRule returns the title of the rule with a name, or "".
func titleOfRule(name string) string {
	if i := slices.IndexFunc(allRules(), func(r Rule) bool { return r.Name == name }); i >= 0 {
		return allRules()[i].Title
	}
	return ""
}

// AllowableNames lists the rules and the impossible states that [Options.Allowed] can name. A hang or a data race is none:
// it fails its test in any case.
func AllowableNames() (names []string) {
	for _, r := range allRules() {
		if !slices.ContainsFunc(testfail.Rules, func(ofTest *rule.Rule) bool { return ofTest.Name == r.Name }) {
			names = append(names, r.Name)
		}
	}

	for _, v := range audit.All {
		names = append(names, v.Rule.Name)
	}
	for _, d := range Catalogue() {
		if d.Class == "violation" {
			names = append(names, d.Name)
		}
	}

	slices.Sort(names)
	return slices.Compact(names)
}

// A LogRule says when a program's logs are checked against a rule. That happens only to explain a symptom.
type LogRule struct {
	Name  string
	Part  string
	Needs []string // the statements and keys that the logs must have

	IsOfLibrary bool // a program on a library can break it, and not only a hand-written Raft
}

// LogRules lists the rules that logs can show, in the order in which they are tested.
func LogRules() (list []LogRule) {
	for _, r := range rules.InOrderOfCause {
		test := r.Check
		list = append(list, LogRule{Name: r.Name, Part: string(r.ForAuthors().Part), Needs: test.Needs.List(),
			IsOfLibrary: test.OnLibrary != ""})
	}
	return list
}

// UntestedInvariants lists the invariants that the audit cannot test in logs with some statements and keys, which are worded as in
// [LogRule.Needs]. For none, it lists each invariant with all that it needs.
func UntestedInvariants(logged []string) (list []model.UntestedInvariant) {
	for _, v := range audit.Untested(0) {
		v.Needs = slices.DeleteFunc(v.Needs, func(need string) bool { return slices.Contains(logged, need) })
		if len(v.Needs) > 0 {
			list = append(list, v)
		}
	}
	return list
}

// IsTracedRule reports whether the trace of a hand-written Raft, or its test's output, is checked against a rule of [Rules].
func IsTracedRule(name string) bool {
	return traced.HasRule(name) || slices.ContainsFunc(testfail.Rules, func(r *rule.Rule) bool { return r.Name == name })
}

func describeRules(list []*rule.Rule, library model.System) (described []Rule) {
	for _, r := range list {
		described = append(described, Rule{r.Name, string(r.Part), r.Title, r.NextStep(library), r.IsMust, r.IsUnsafe})
	}
	return described
}
