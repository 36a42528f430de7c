package main

import (
	"maps"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/mistakes"
	"github.com/raftdiag/raftdiag/internal/catalog/rule"
	"github.com/raftdiag/raftdiag/internal/command/logcheck"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/systems"
)

func ruleSection(subject string, rules []hypotheses.Rule) section {
	s := section{title: "Rules for " + subject}
	for _, r := range rules {
		s.topics = append(s.topics, topic{r.Name, r.Title, func(p *page) {
			p.rule(r, subject)
			p.block("Next step", r.NextStep)
		}})
	}
	return s
}

// contractSection gives each step in the names of both libraries, unless --system selects one.
func contractSection() section {
	const subject = "a program on raft-rs or etcd's raft"
	s, etcd := section{title: "Rules for " + subject}, map[string]string{}
	for _, r := range hypotheses.EtcdRules() {
		etcd[r.Name] = r.NextStep
	}

	for _, r := range hypotheses.ContractRules() {
		s.topics = append(s.topics, topic{r.Name, r.Title, func(p *page) {
			if etcd[r.Name] == "" {
				p.rule(r, "a program on raft-rs")
				p.block("Next step", r.NextStep)
				return
			}
			p.rule(r, subject)
			if p.system != model.EtcdRaft {
				p.block("Next step with raft-rs", r.NextStep)
			}
			if p.system != model.RaftRs {
				p.block("Next step with etcd's raft", etcd[r.Name])
			}
		}})
	}
	return s
}

func (p *page) rule(r hypotheses.Rule, subject string) {
	effect := "Raft needs it to make progress. A deviation can explain a failed test, and is a hint in a passing one."
	switch {
	case r.IsUnsafe:
		effect = "It protects safety. A proven deviation makes the run UNSAFE, even if its test passes."
	case r.IsMust:
		effect = "It protects safety. A deviation can explain a failed test, and does not fail a passing one."
	}
	p.text("", r.Name+": "+r.Title)
	if subject != handWritten || hypotheses.IsTracedRule(r.Name) {
		p.block("Rule", "Traces of "+subject+" are checked against this rule (category: "+r.Part+"). "+effect)
	}
	p.ruleInLogs(r.Name)
	p.alias(r.Name)
}

// handWritten is the subject of [hypotheses.Rules].
const handWritten = "a hand-written Raft"

// ruleInLogs says what logs must have to be checked against a rule, if any are.
func (p *page) ruleInLogs(name string) {
	for _, v := range hypotheses.UntestedInvariants(nil) {
		if v.Rule == name {
			p.block("In logs", "The audit checks the whole of each run against this invariant. That needs "+phrase.List(v.Needs)+".")
			return
		}
	}

	for _, r := range hypotheses.LogRules() {
		if r.Name != name {
			continue
		}

		text := "Statements and mapped lines are checked against this rule when writes stop at its step (category: " + r.Part + ")."
		if len(r.Needs) > 0 {
			text += " That needs " + phrase.List(r.Needs) + "."
		}
		p.block("In logs", text)
	}
}

// alias names the other rule or mistake under which the same bug is reported, if there is one.
func (p *page) alias(name string) {
	for _, m := range mistakes.Rules {
		switch {
		case m.Alias == name:
			p.block("Other name", "From logs, the same bug is reported as "+m.Name+".")
		case m.Alias != "" && m.Name == name:
			p.block("Other name", "From a trace of calls, the same bug is reported as "+m.Alias+".")
		}
	}
}

func mistakeSection() section {
	s := section{title: "Mistakes of a program on a Raft library"}
	byName := func(a, b *rule.Rule) int { return strings.Compare(a.Name, b.Name) }
	for _, m := range slices.SortedFunc(slices.Values(mistakes.Rules), byName) {
		s.topics = append(s.topics, topic{m.Name, m.Title, func(p *page) { p.mistake(m) }})
	}
	return s
}

// mistake adds the steps for single libraries, unless --system selects one.
func (p *page) mistake(m *rule.Rule) {
	p.hanging(m.Name+" (mistake): ", "  ", m.Title)
	p.alias(m.Name)

	step := m.NextStep(p.system)
	p.block("Next step", step)
	for _, library := range []model.System{model.EtcdRaft, model.HashicorpRaft} {
		if own := m.NextStep(library); own != step && p.system == model.UnknownSystem {
			p.block("With "+string(library), own)
		}
	}
}

// openraftSection lists the conditions of openraft's pack, which a report names in the field mistake.
func openraftSection() section {
	s := section{title: "Faults of a program on openraft"}
	conditions, _ := systems.Set(nil).Find("openraft").Conditions()             // the tests validate built-in packs
	fill := phrase.Values{Nodes: []string{"A", "B"}, Who: "nodes A and B"}.Fill // some faults need two nodes
	for _, name := range slices.Sorted(maps.Keys(conditions)) {
		if c := conditions[name]; name != c.Cause { // a cause has its own page, for all systems
			s.topics = append(s.topics, topic{name, fill(c.Says), func(p *page) {
				p.hanging(name+" (openraft): ", "  ", fill(c.Says))
				p.block("Reported with the cause", c.Cause)
				p.block("Next step", fill(c.Step.Says))
			}})
		}
	}
	return s
}

// checkSection lists what raftdiag check can find in a program's logging.
func checkSection() section {
	s := section{title: "Findings of raftdiag check"}
	for _, d := range logcheck.Catalogue() {
		class := "logging mistake"
		if d.IsHint {
			class = "logging hint"
		}

		s.topics = append(s.topics, topic{d.Name, d.Title, func(p *page) {
			p.hanging(d.Name+" ("+class+"): ", "  ", d.Title)
			p.block("What the logs show", d.Shows)
			p.block("Next step", d.Step)
		}})
	}
	return s
}
