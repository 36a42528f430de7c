package statuses

import (
	"fmt"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

// Chronology returns a chronology row for each status output. If groups is not empty, outputs that name another group are
// omitted.
func Chronology(outputs []*model.Event, groups []string) []model.Saying {
	var out []model.Saying
	s := Read(outputs, nil, check.Options{})
	for _, e := range outputs {
		if e.Group != "" && len(groups) > 0 && !slices.Contains(groups, e.Group) {
			continue
		}

		y := e.Status
		var words []string
		mood := model.Routine
		say := func(format string, args ...any) { words = append(words, fmt.Sprintf(format, args...)) }
		if e.Has(model.HasRole) {
			say("is %s", strings.ToLower(e.Role.String()))
		}
		if e.Has(model.HasTerm) {
			say("term %d", e.Term)
		}
		if e.Has(model.HasCommit) {
			say("commit %d", e.Commit)
		}

		if e.Has(model.HasLast) {
			say("last index %d", e.Last)
		}
		if e.Has(model.HasApplied) {
			say("applied %d", e.Applied)
		}
		if y.NoLeader {
			say("has no leader")
			mood = model.Ailing
		}

		for _, t := range y.Troubles {
			say("%s", catalogue.Title(t))
			mood = model.Ailing
		}

		if y.Failed != "" {
			words, mood = []string{"does not respond: " + phrase.Shorten(y.Failed)}, model.Ailing
		}
		if len(words) == 0 {
			continue
		}

		out = append(out, model.Saying{Node: s.NameOf(e), Says: "status: " + strings.Join(words, ", "),
			Mood: mood, Times: 1, Until: e.Time, Event: e})
	}
	return out
}
