package statuses

import (
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

// listedFields are the numbers of a row, in order.
var listedFields = []struct {
	field model.Field
	says  say.Phrase
}{{model.HasTerm, "term {}"}, {model.HasCommit, "commit {}"}, {model.HasLast, "last index {}"}, {model.HasApplied, "applied {}"}}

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
		if e.Has(model.HasRole) {
			words = append(words, "is "+strings.ToLower(e.Role.String()))
		}
		for _, f := range listedFields {
			if text := say.Format(f.says, say.Listed(e, f.field)); text != "" {
				words = append(words, text)
			}
		}

		if y.NoLeader {
			words, mood = append(words, "has no leader"), model.Ailing
		}

		for _, t := range y.Troubles {
			words, mood = append(words, catalogue.Title(t)), model.Ailing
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
