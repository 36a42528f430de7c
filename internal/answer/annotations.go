package answer

import (
	"fmt"
	"path"
	"strings"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/phrase"
)

func isUnknownError(a *raftdiag.Answer, q raftdiag.Quote) bool {
	return a.UnknownError != nil && a.UnknownError.Last.Position() == q.Position()
}

// describeUnknownError quotes the error. It says how old it is, since a long log may have one from days ago.
func (s *Source) describeUnknownError(e *raftdiag.ErrorLine) string {
	text := "The error"
	if e.Lines > 1 {
		text = "The last of " + phrase.Count(e.Lines) + " error lines"
	}
	text += " at " + describePlace(e.Last)
	if at := phrase.ParseTime(&e.Last.Time); !at.IsZero() && s.to.Sub(at).Minutes() >= 1 {
		text += ", " + phrase.Duration(s.to.Sub(at)) + " before the end,"
	}
	return strings.TrimSpace(text + ` is not judged: "` + e.Message + `". ` + e.Reason)
}

func describeBug(b raftdiag.KnownBug) string {
	text := fmt.Sprintf("%s %s has a bug that prints the line at %s. %s", b.Product, b.Version, describePlace(b.Shown), b.Says)
	return text + " It is fixed in " + b.Fixed + ": " + b.Source
}

func describePlace(q raftdiag.Quote) string { return fmt.Sprintf("%s:%d", path.Base(q.Source), q.Line) }
