package screen

import (
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// moveAsides leaves to the full report the notes that would distract from a fault. Without a fault, any of them may be the lead.
func (b *builder) moveAsides(s *Screen) {
	if !s.Label.isFault() {
		return
	}

	kept, moved := []Note{}, []Note{}
	for _, n := range s.Notes {
		if b.isAside(s, n) {
			moved = append(moved, n)
		} else {
			kept = append(kept, n)
		}
	}
	s.Notes, s.Details = kept, append(moved, s.Details...)
}

// isAside reports whether a note is neither about another fault, nor limits the answer.
func (b *builder) isAside(s *Screen, n Note) bool {
	switch n.Kind {
	case SlowdownNote: // while writes succeed, it is an ongoing incident
		return s.Label == Down || s.Label == Unsafe
	case AlsoNote, HintNote:
		return b.isRemark(n.Text) || b.isHarmlessDeviation(n.Text) || s.says(n.Text)
	case CaveatNote:
		return b.isRemark(n.Text) || s.NoStall != "" && n.Text == b.sayMissingLogs()
	}
	return false
}

// isRemark reports whether a text restates one of the group's notes on legal behaviour.
func (b *builder) isRemark(text string) bool {
	return slices.ContainsFunc(b.group.Notes, func(n model.Note) bool {
		return slices.Contains(remarks, n.Name) && strings.Contains(strings.ToLower(text), strings.ToLower(n.Summary))
	})
}

var remarks = []string{causes.NeedlessElection, answer.SeveralRuns}

// isHarmlessDeviation reports whether a text is about a deviation that neither risks safety nor may have caused a failure.
func (b *builder) isHarmlessDeviation(text string) bool {
	return slices.ContainsFunc(b.answer.Deviations, func(d model.Deviation) bool {
		isBreach := d.Must || d.IsInvariant || d.Unsafe
		mayBeFault := d.Explains || d.IsSuspect || len(d.Stacks) > 0
		return !isBreach && !mayBeFault && text == answer.SayDeviation(&d)
	})
}

// says reports whether the head of the screen has a sentence, also as in "Node 2 crashed: out of memory."
func (s *Screen) says(sentence string) bool {
	head := s.Headline + " " + strings.Join(s.Lines, " ")
	return strings.Contains(head, sentence) || strings.Contains(head, strings.TrimSuffix(sentence, ".")+":")
}

// sayMissingLogs returns the caveat on the nodes without a log. A breach or a crash rests on lines that are present, and needs none.
func (b *builder) sayMissingLogs() string {
	return answer.Say("logs-missing", answer.About(b.group, answer.NodesWithoutLog(b.group)))
}

// isRoutineReading reports whether a note on the inputs says how they were read, with no line of a log lost or guessed.
// A report has these notes only as text. An unknown one may limit the answer.
var isRoutineReading = regexp.MustCompile(`\d other files? skipped$|was read only once$|it was read in reverse$`).MatchString

var isAboutYear = regexp.MustCompile(`has no year in its timestamps; \d+ was assumed$`).MatchString
