package fromlogs

import (
	"slices"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/model"
)

// These are runs of examples/paperkv with one of two bugs: a commit needs all voters, or a connection is never used again after a
// timeout. The first fails during the cut, and the second after the heal.
func TestCutIsNeverTheCause(t *testing.T) {
	for recording, want := range map[string]struct {
		symptom string
		cutOff  []string
	}{
		"needs-all":                 {"H5 no commit advance", []string{"2"}},
		"follower-never-reconnects": {"H3 no delivery", nil},
		"leader-never-reconnects":   {"Node 2 campaigned", nil},
	} {
		r, err := diagnose.Files(t.Context(), "testdata/cuts/"+recording)
		if err != nil {
			t.Fatal(err)
		}

		var cutOff []string
		for _, m := range r.Groups[0].Members {
			if m.Status == model.MemberUnreachable {
				cutOff = append(cutOff, m.Name)
			}
		}
		a := r.Answer
		isFound := slices.ContainsFunc(a.Findings, func(f model.Finding) bool {
			return strings.HasPrefix(f.Summary, want.symptom) && f.Basis != model.InferredBasis && f.Lines[0].Text != ""
		})
		if a.Headline != r.Groups[0].Stress.Summary || !isFound || a.Cause != nil || !slices.Equal(cutOff, want.cutOff) {
			t.Errorf("%s: got the findings %+v, and the unreachable nodes %v", recording, a.Findings, cutOff)
		}
	}
}
