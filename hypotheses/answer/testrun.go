package answer

import (
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

// NoteInjected returns the note for the incidents that the report on a test leaves out.
func NoteInjected(count int) model.Note {
	summary := phrase.CountOf(count, "incident") + " that the test may have injected " + phrase.Plural(count, "is", "are") + " omitted"
	return model.Note{Name: "injected-faults", Summary: summary, Evidence: []model.Quote{}}
}
