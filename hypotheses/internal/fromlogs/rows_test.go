package fromlogs

import (
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/hypotheses"
	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/dev/corpus"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report"
)

const storedTraces = "../../../internal/dev/calls/testdata/traces/"

func judgeFailed(t *testing.T, path string) *model.Report {
	t.Helper()

	r, err := diagnose.Read(t.Context(), []string{path}, diagnose.Options{Test: model.TestRun{Outcome: model.TestFailed}})
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// The followers create responses that the leader never steps. The calls do not show whether they are sent.
func TestUnseenSendLeavesTwoHypothesesOpen(t *testing.T) {
	r := judgeFailed(t, storedTraces+"etcd/never-stepped/trace.log.gz")
	a, g := r.Answer, &r.Groups[0]
	open := []string{"no-response", "no-delivery"}

	if a.FailurePoint != nil || !slices.Equal(a.OpenPoints, open) || !strings.HasPrefix(a.Headline, "H2 or H3: ") {
		t.Errorf("got the point %v, the open points %v and the headline %q", a.FailurePoint, a.OpenPoints, a.Headline)
	}
	if a.State != model.Down || g.Verdict != model.Fault || g.Rank() != model.Fault {
		t.Errorf("the stall is proven, but the state is %s and the verdict %s", a.State, g.Verdict)
	}
	for _, f := range slices.Concat(g.Hypotheses, g.Episodes[*a.Episode].Hypotheses) {
		if isOpen := slices.Contains(open, f.Name); f.Verdict == model.Confirmed || isOpen != (f.Verdict == model.Unknown) {
			t.Errorf("%s is %s", f.Name, f.Verdict)
		}
	}

	// The answer is the same when it is kept, and when it is derived again from the published episode.
	for _, isKept := range []bool{true, false} {
		if !isKept {
			g.Answer = nil
		}
		hypotheses.Decide(r)
		if b := r.Answer; b.Headline != a.Headline || b.State != a.State || !reflect.DeepEqual(b.Hypotheses, a.Hypotheses) {
			t.Errorf("kept %t: the answer became %+v", isKept, b)
		}
	}
}

// An episode that confirms H3 without the send does not pass the verifier.
func TestVerifierRequiresThePath(t *testing.T) {
	r := judgeFailed(t, storedTraces+"etcd/never-stepped/trace.log.gz")
	g := &r.Groups[0]
	e := &g.Episodes[*r.Answer.Episode]
	e.FailurePoint, e.OpenPoints, g.Answer = new("no-delivery"), nil, nil

	hypotheses.Decide(r)
	a := r.Answer
	if len(a.Withdrawn) != 1 || a.Withdrawn[0].Kind != model.ClaimPath {
		t.Errorf("withdrawn: %+v", a.Withdrawn)
	}
	if a.FailurePoint != nil || a.State != model.Down || !strings.HasPrefix(a.Headline, "H2 or H3: ") {
		t.Errorf("got %+v", a)
	}
}

// Every trace with appends has the five hypotheses on its first screen, even a short one, and only the failure point is broken.
// A broken contract that is no stall has no marks, which would be those of a healthy write.
func TestRowsAreAlwaysShown(t *testing.T) {
	marked := regexp.MustCompile(`[✓✗?-] H[1-5]\b`)
	for _, path := range corpus.Glob(t, storedTraces+"[ehr]*/*/trace.log.gz") {
		t.Run(strings.TrimPrefix(filepath.Dir(path), storedTraces), func(t *testing.T) {
			t.Parallel()

			r := judgeFailed(t, path)
			a, g := answer.OfReport(r)
			if !slices.ContainsFunc(g.Ledgers.Pairs, func(p model.PairRow) bool { return p.Type == "MsgApp" }) {
				return
			}

			for _, rows := range []int{0, 14} {
				var screen strings.Builder
				if err := report.Brief(&screen, r, report.Options{Width: 80, Rows: rows}); err != nil {
					t.Fatal(err)
				}

				marks := marked.FindAllString(screen.String(), -1)
				switch {
				case a.IsNoStall() && (len(marks) > 0 || strings.Contains(screen.String(), "H1, H2")):
					t.Errorf("want neither marks nor a line about them in:\n%s", &screen)
				case !a.IsNoStall() && len(marks) != 5:
					t.Errorf("want five marks in:\n%s", &screen)
				}
			}

			if filepath.Base(filepath.Dir(path)) == "hardstate-not-stored" && !a.IsNoStall() {
				t.Errorf("%q has the rows %+v", a.Headline, a.Hypotheses)
			}

			for _, breach := range corpus.CheckRows(a, g) {
				t.Errorf("%s, below %q", breach, a.Headline)
			}
			if len(a.Steps) > 0 && strings.Contains(a.Steps[0].Says, "explain logging") {
				t.Errorf("a trace is asked for more logging: %s", a.Steps[0].Says)
			}
		})
	}
}

func TestWritesCommitNeedsACommit(t *testing.T) {
	const boot = `{"node":"1","kind":"boot","term":1,"last":4,"commit":4,"applied":4,"config":{"voters":["1","2"]}}
{"node":"2","kind":"boot","term":1,"last":4,"commit":4,"applied":4,"config":{"voters":["1","2"]}}
`
	const leader = boot + `{"node":"1","kind":"state","role":"leader","term":2,"lead":"1","commit":4}
`
	const commit = leader + `{"node":"1","kind":"state","role":"leader","term":2,"lead":"1","commit":5}
`
	for name, test := range map[string]struct {
		log     string
		state   model.AnswerState
		commits bool
	}{
		"boot":   {boot, model.Open, false},
		"leader": {leader, model.Fine, false},
		"commit": {commit, model.Fine, true},
	} {
		path := filepath.Join(t.TempDir(), "nodes.log")
		if err := os.WriteFile(path, []byte(test.log), 0o600); err != nil {
			t.Fatal(err)
		}
		r, err := diagnose.Files(t.Context(), path)
		if err != nil {
			t.Fatal(err)
		}

		if a := r.Answer; a.State != test.state || strings.HasPrefix(a.Headline, "Writes commit") != test.commits {
			t.Errorf("%s: got %s: %s", name, a.State, a.Headline)
		}
	}
}
