package where_test

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"

	"github.com/raftdiag/raftdiag/hypotheses"
	"github.com/raftdiag/raftdiag/hypotheses/internal/where"
	"github.com/raftdiag/raftdiag/internal/dev/corpus"
	"github.com/raftdiag/raftdiag/internal/dev/sweep"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// marksByEnd are the marks of H1 to H5 if the quorum depends on followers with one end.
var marksByEnd = map[string]string{
	"unsent":          "✗----",
	"unsent-echo":     "✗----",
	"unanswered":      "✓✗✓--",
	"unanswered-echo": "✓✗✓--",
	"lost":            "✓-✗--",
	"lost-echo":       "✓-✗--",
	"unheard":         "✓✓✗--",
	"rejected":        "✓✓✓✗-",
	"uncounted":       "✓✓✓✗-",
	"never-retried":   "✓✓✓✗-",
	"counted":         "✓✓✓✓✗",
	"silent":          "✓-??-",
}

// configurations are clusters whose quorum depends on the followers X.
var configurations = map[string]struct{ config, followers string }{
	"three":   {"voters=1,2,3", "X X"},
	"five":    {"voters=1,2,3,4,5", "counted X X X"},
	"joint":   {"voters=1,2,3 voters_outgoing=1,4,5", "counted counted X X"},
	"learner": {"voters=1,2,3 learners=4", "X X counted"},
}

func marksOf(a *model.Answer) (marks string) {
	symbols := map[model.Mark]string{model.MarkShown: "✓", model.MarkBroken: "✗", model.MarkUndecided: "?", model.MarkNotReached: "-"}
	for _, r := range a.Hypotheses {
		marks += symbols[r.Mark]
	}
	return marks
}

func TestMarks(t *testing.T) {
	for name, c := range configurations {
		for end, want := range marksByEnd {
			a := judge(t, stage(c.config, strings.Fields(strings.ReplaceAll(c.followers, "X", end))...), hypotheses.Options{})
			if marksOf(a) != want || a.State != model.Down {
				t.Errorf("%s, %s: want %s, got %s", name, end, want, corpus.DescribeAnswer(a))
			}
		}
	}
}

// TestPaths checks the rows and their counts. A case is a configuration, the ends of the followers, and edits of that script:
// "PATTERN" removes its matches, and "PATTERN => TEXT" replaces them, with ";" for a new line. The command "last" takes
// the script for a trace.
func TestPaths(t *testing.T) {
	datadriven.RunTest(t, "testdata/paths", func(t *testing.T, d *datadriven.TestData) string {
		lines := strings.Split(d.Input, "\n")
		script := stage(lines[0], strings.Fields(lines[1])...)
		for _, edit := range lines[2:] {
			pattern, text, _ := strings.Cut(edit, " => ")
			script = regexp.MustCompile("(?m)"+pattern).ReplaceAllString(script, strings.ReplaceAll(text, ";", "\n"))
		}
		if d.Cmd == "last" {
			return describeLastWrite(t, script, d.HasArg("hides-commits"))
		}
		return corpus.DescribeAnswer(judge(t, script, hypotheses.Options{Complete: d.HasArg("complete")}))
	})
}

func describeLastWrite(t *testing.T, script string, hidesCommits bool) (text string) {
	lines := corpus.RunScript(t, script)
	g := &hypotheses.Judge(lines, hypotheses.Options{}).Groups[0]
	end := where.End{Group: g, Timeline: lines.Build(g.Group)[0], Patience: timeline.DefaultPatience, HidesCommits: hidesCommits}
	for _, r := range end.Path().Decide().Rows {
		if r.Counts != "not reached" {
			text += fmt.Sprintf("%s %s: %s\n", r.ID, r.Mark, r.Counts)
		}
	}
	return text
}

// With a field, a direction or a log removed, the answer may weaken, but it names no other hypothesis.
func TestLessEvidenceNamesNoOtherHypothesis(t *testing.T) {
	removals := []string{` index=\d+`, ` entries=\d+`, ` term=\d+`, ` log_term=\d+`, ` commit=\d+`, `^. sent.*`, `^. received.*`,
		`^1 .*`, `^2 .*`, `^[23] .*`, `.*Heartbeat.*`, `^$`}

	for end := range marksByEnd {
		whole := stage("voters=1,2,3", end, end)
		want := *cmp.Or(judge(t, whole, hypotheses.Options{}).FailurePoint, new("no-quorum"))
		if end == "never-retried" { // two steps fail, so less evidence may show the other
			continue
		}

		for _, others := range sweep.Every(3, []string{`^$`, `^1 progress.*`, `^1 (progress|state|proposed|config).*`}) {
			for _, removed := range removals {
				a := judge(t, without(without(whole, others), removed), hypotheses.Options{})
				named := a.OpenPoints
				if a.FailurePoint != nil {
					named = []string{*a.FailurePoint}
				}
				if named != nil && !slices.Contains(named, want) {
					t.Errorf("%s without %s and %s: %s", end, others, removed, a.Headline)
				}
			}
		}
	}
}

// A log may end at any line, and its last Progress rows may be older than the acknowledgements.
func TestEarlyEndNamesNoOtherHypothesis(t *testing.T) {
	sweep.OnlyFull(t)
	const rounds = 6 // twice the patience
	oldRows := "1 progress peer=2 match=3 next=4\n1 progress peer=3 match=3 next=4\n"

	for end, want := range map[string]string{"uncounted": "no-quorum", "counted": "no-commit-advance"} {
		for _, rows := range []string{"", oldRows} {
			script := without(stage("voters=1,2,3", end, end), `^1 progress.*\n`)
			head, round, _ := strings.Cut(strings.TrimSuffix(script, "end"), "repeat 20\n")
			head = strings.Replace(head, "1 proposed", rows+"1 proposed", 1)

			var named string
			for line := range strings.Lines(strings.Repeat(round, rounds)) {
				head += line
				a := judge(t, head, hypotheses.Options{})
				if a.FailurePoint == nil && named == "" {
					continue
				}
				if named = *cmp.Or(a.FailurePoint, new("none")); named != want {
					t.Fatalf("%s: got %s, want %s, on:\n%s", end, named, want, head)
				}
			}
			if named != want {
				t.Errorf("%s, with the rows %q: no hypothesis is named, want %s", end, rows, want)
			}
		}
	}
}

// If words alone decide the reading, a step without counts may be in lines that were not recognised.
func TestUnrecognisedStep(t *testing.T) {
	script := without(stage("voters=1,2,3", "unheard", "unheard"), `^. sent.*`)
	r := hypotheses.Judge(corpus.RunScript(t, script), hypotheses.Options{})
	r.Inputs = []model.Input{{Events: 1, IsHeuristic: true}}
	hypotheses.Decide(r)

	if got := r.Answer.Hypotheses[1].Counts; got != "not recognised" {
		t.Errorf("H2 says %q", got)
	}
}

// The responses of a whole log include those to snapshots, which the Raft paper names differently.
func TestResponsesToSnapshotsAreNoAppendReplies(t *testing.T) {
	pairs := []model.PairRow{{Type: "MsgApp", Sent: 8}, {Type: "MsgAppResp", Sent: 9}, {Type: "MsgSnap", Sent: 1}}
	for types, want := range map[int]string{2: "9 AppendReply sent", 3: "9 replies sent"} {
		g := &model.Group{MessageNames: map[string]string{"MsgAppResp": "AppendReply"}, Ledgers: model.Ledgers{Pairs: pairs[:types]}}
		if got := where.OfEpisode(g, nil, "").Decide().Rows[1].Counts; !strings.HasSuffix(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

// Voters whose acknowledgements no line shows may have acknowledged the entry all the same.
func TestUndecidedQuorumHasNoCount(t *testing.T) {
	follower := func(node string) model.Place {
		return model.Place{Node: node, Voter: true, Logged: true, Status: "unknown", Gate: "matched",
			Traffic: &model.Traffic{Match: new(uint64(9))}}
	}
	leader := model.Place{Node: "1", Leader: true, Voter: true, Status: "passed"}
	e := &model.Episode{Index: new(uint64(10)), Followers: []model.Place{leader, follower("2"), follower("3")}}

	if row := where.OfEpisode(&model.Group{}, e, "").Decide().Rows[3]; row.Mark != model.MarkUndecided || row.Count != nil {
		t.Errorf("H4 is %s: %s", row.Mark, row.Counts)
	}
}
