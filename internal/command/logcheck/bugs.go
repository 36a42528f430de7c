package logcheck

import (
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses"
	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/stage"
)

// A BugClass says whether the statements suffice to name the bugs in one step of Raft.
type BugClass struct {
	Class    string   `json:"class"`
	Rules    int      `json:"rules"`    // that logs can show
	Testable int      `json:"testable"` // those for which these logs have all that is needed
	Needs    []string `json:"needs"`    // the statements and keys that the others lack
}

// classes has the parts of each class, in the order of a write.
var classes = []struct {
	name  string
	parts []string
}{
	{"elections", []string{"vote", "campaign", "step-down", "timer"}},
	{"proposing", []string{"propose"}},
	{"sending", []string{"send"}},
	{"transport", []string{"transport"}},
	{"appending", []string{"append"}},
	{"counting", []string{"progress"}},
	{"committing", []string{"commit"}},
	{"applying", []string{"apply"}},
	{"clients", []string{"client"}},
	{"snapshots", []string{"snapshot"}},
	{"membership", []string{"membership"}},
	{"restarts", []string{"persist"}},
	{"hangs", []string{"lock", "hang", "panic"}},
}

// listFacts returns the statements and keys that the rules can read. There are none if the messages are guessed.
func (in *logs) listFacts() []string {
	if in.guessed[stage.Sending] || in.guessed[stage.Received] || in.lines[stage.Sending]+in.lines[stage.Received] == 0 {
		return nil
	}

	var facts stage.Facts
	for _, f := range in.feeds {
		facts |= f.facts
	}
	return facts.List()
}

// listBugClasses returns the classes that the program's own code can have.
func (in *logs) listBugClasses() []BugClass {
	list := []BugClass{}
	shown, rules := in.listFacts(), hypotheses.LogRules()
	if shown == nil {
		return list
	}
	isOnLibrary := len(in.implied) > 0

	for _, class := range classes {
		c := BugClass{Class: class.name, Needs: []string{}}
		for _, r := range rules {
			isOwn := !isOnLibrary || r.IsOfLibrary
			if isOwn && slices.Contains(class.parts, r.Part) {
				c.add(r, shown)
			}
		}
		if c.Rules > 0 {
			list = append(list, c)
		}
	}
	return list
}

func (c *BugClass) add(r hypotheses.LogRule, shown []string) {
	lacking := slices.DeleteFunc(slices.Clone(r.Needs), func(need string) bool { return slices.Contains(shown, need) })
	c.Rules++
	if len(lacking) == 0 {
		c.Testable++
	}

	for _, need := range lacking {
		if !slices.Contains(c.Needs, need) {
			c.Needs = append(c.Needs, need)
		}
	}
}

// screenUntested leaves room on the first screen for the two optional fields of "applied".
const screenUntested = 2

// writeBugClasses writes the classes that the logs can show. In full, it adds what each of the others lacks.
func (r *Result) writeBugClasses(p *page, isFull bool) {
	var whole, partial []string
	for _, c := range r.Bugs {
		if c.Testable == c.Rules {
			whole = append(whole, c.Class)
		} else if c.Testable > 0 {
			partial = append(partial, c.Class)
		}
	}

	var can []string
	if len(whole) > 0 {
		can = append(can, "bugs in "+phrase.List(whole))
	}
	if len(partial) > 0 {
		can = append(can, "some bugs in "+phrase.List(partial))
	}
	if len(can) > 0 {
		p.wrap(good, "  ✓ ", "Can name "+strings.Join(can, "; ")+".", 4, 0)
	}

	for _, c := range r.Bugs {
		if isFull && len(c.Needs) > 0 {
			p.wrap(warn, "  ? ", "For all bugs in "+c.Class+", also log "+phrase.List(c.Needs)+".", 4, 0)
		}
	}

	untested := answer.SayUntestedInvariants(r.Untested)
	if !isFull && len(untested) > screenUntested {
		untested = []string{"The audit cannot test " + phrase.CountOf(len(r.Untested), "invariant") + "; --full lists what they need."}
	}
	for _, text := range untested {
		p.wrap(warn, "  ? ", text, 4, 0)
	}
}
