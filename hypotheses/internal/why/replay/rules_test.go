package replay

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/rules"
	"github.com/raftdiag/raftdiag/internal/catalog/rule"
	"github.com/raftdiag/raftdiag/model"
)

var alternatives = regexp.MustCompile(`\{([^|]*)\|([^}]*)\}`)

// TestRules runs each script twice. With the left side of each {broken|legal} it must break its rule, and with the right side it must not.
func TestRules(t *testing.T) {
	tested := map[*rules.Rule]bool{rules.Panic: true} // see TestPanic
	datadriven.RunTest(t, "testdata/rules", func(t *testing.T, d *datadriven.TestData) string {
		rule := rules.Traced[slices.IndexFunc(rules.Traced, func(r *rules.Rule) bool { return r.Name == d.Cmd })]
		find := func(side string) string {
			lives := buildScript(t, alternatives.ReplaceAllString(d.Input, side))
			r := newReplay(splitRuns(lives, model.TestFailed)[0], check.Options{})
			r.run(nil)
			for _, x := range r.listDeviations() {
				if x.rule == rule && !x.isCutOff {
					return textIf(r.isUnsafe(x), "UNSAFE ") + r.word(x, x.node.name).Sentence()
				}
			}
			return ""
		}
		broken, legal := find("$1"), find("$2")
		tested[rule] = true
		if broken == "" || legal != "" {
			t.Errorf("%s: the broken script gives %q, and the legal one %q", d.Pos, broken, legal)
		}
		return broken
	})
	for _, rule := range rules.Traced {
		if !tested[rule] {
			t.Errorf("%s has no script", rule.Name)
		}
		for _, name := range []string{rule.Cause, rule.Violation} {
			if _, ok := catalogue.Lookup(name); name != "" && !ok {
				t.Errorf("%s: the catalogue has no %s", rule.Name, name)
			}
		}
	}
}

func TestSentencesHaveTheirValues(t *testing.T) {
	values := (&replay{trace: &trace{}}).listValues(&deviation{request: &request{}}, nil)
	for _, r := range rules.Traced {
		for _, name := range rule.ValueNames(r.Says) {
			if _, isListed := values[name]; !isListed {
				t.Errorf("%s: listValues has no %s", r.Name, name)
			}
		}
	}
}

// TestRanking lists what a report has for a script. The command is the outcome of the test.
func TestRanking(t *testing.T) {
	datadriven.RunTest(t, "testdata/ranking", func(t *testing.T, d *datadriven.TestData) string {
		lives, o := buildScript(t, d.Input), check.Options{Test: model.TestOutcome(d.Cmd)}
		if !ProfileOf(lives, o).IsReplayable() {
			return "not replayed"
		}
		result := Judge(lives, o, nil)
		var b strings.Builder
		for _, x := range result.Deviations {
			fmt.Fprintf(&b, "%s %v on %v%s%s", x.Rule, x.Parts, x.Nodes, textIf(x.Explains, " explains"), textIf(x.Unsafe, " UNSAFE"))
			if x.Location != nil {
				fmt.Fprint(&b, " at ", x.Location)
			}
			b.WriteString("\n")
		}
		if f := result.Stall; f != nil && f.Point() != nil {
			fmt.Fprintln(&b, "failure point:", f.Point().Name)
		}
		return b.String() + textIf(b.Len() == 0, "nothing")
	})
}

func TestPanic(t *testing.T) {
	lives := buildScript(t, "running; propose 1 2/1; commit 1 2/1")
	for isPanic, want := range map[bool]*rules.Rule{true: rules.Panic, false: rules.CommitWithoutMajority} {
		failure := &model.TestFailure{Message: "panic: nil map", IsPanic: isPanic, Location: &model.Location{File: "raft.go", Line: 7}}
		result := Judge(lives, check.Options{Test: model.TestFailed, Failure: failure}, nil)
		if first := result.Deviations[0]; first.Rule != want.Name || (first.Location != nil) != isPanic || len(result.Violations) != 1 {
			t.Errorf("with IsPanic %v: got %+v, want %s first and one violation", isPanic, result, want.Name)
		}
	}
}
