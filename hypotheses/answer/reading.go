package answer

import (
	"slices"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

// A Reading is what the reader of the inputs knows beyond their events. Its zero value adds nothing to an answer.
type Reading struct {
	// Guess is set if the meaning of the lines was guessed. If it has a problem, the findings were withdrawn, and an answer has only
	// Stopped and AskForMapping.
	Guess         *model.Guess
	Stopped       []model.Quote // the last crash, and the last lines of the regular kinds that stop
	AskForMapping model.AnswerStep

	MissingFields string // the step that names the fields which the program's records lack; may be empty

	// FindUnread returns the kinds of line that were not read, and may be stages of a write. It reads the logs again, so it is called only
	// for an answer that lacks a stage. It may be nil, or return nil.
	FindUnread func() *UnreadStages

	// Annotate returns the footnotes of the answer that a report shows. It may be nil.
	Annotate func(*model.Answer, *model.Group) *Footnotes
}

// UnreadStages are lines without a meaning, in logs that do not show every stage of a write.
type UnreadStages struct {
	Lines   []model.Quote
	Missing []string // the stages as which no kind of line was read
	Step    model.AnswerStep

	// IsVerified says that the rest of the reading has passed its checks, so that the step of the findings may be the right one too.
	IsVerified bool
}

// A context is what a reading adds to one answer.
type context struct {
	lines  []model.Quote // all that the answer quotes
	detail string

	first        []model.AnswerStep // they precede the steps of the findings
	isOnlyAdvice bool               // those steps rest on misread lines
	isEitherOr   bool               // the first step of all may not apply, so the next is on the first screen too
}

// relate returns what the reading adds to some findings. It is nothing unless they are undecided, and the reading may be why.
func (r Reading) relate(g *model.Group, found *model.Findings, at Location) context {
	if deref(r.Guess).Problem != "" {
		return context{lines: r.Stopped, first: []model.AnswerStep{r.AskForMapping}, isOnlyAdvice: true}
	}

	c := context{lines: found.Lines()}
	isUnlocated := found.State() == model.Open || found.State() == model.Down && at.Point == ""
	isOnlyCutOff := g.Verdict == model.Healthy && g.TestRun.IsCutOff()
	hasOwnReason := found.Symptom.IsUnsafe || isOnlyCutOff || deref(found.Symptom.UnknownError).IsOngoing
	if !isUnlocated || hasOwnReason {
		return c
	}

	// With open points, the ledger names the one statement that would decide.
	if r.MissingFields != "" && at.Open == nil {
		c.first = []model.AnswerStep{{Says: r.MissingFields}}
	}

	if r.FindUnread == nil || !mayLackStage(found, at) {
		return c
	}
	if unread := r.FindUnread(); unread != nil {
		c.lines, c.first = slices.Concat(unread.Lines, c.lines), slices.Insert(c.first, 0, unread.Step)
		c.isEitherOr = unread.IsVerified
		if len(unread.Missing) > 0 {
			c.detail = "No kind of line was read as " + phrase.Or(unread.Missing) + "."
		}
	}
	return c
}

// mayLackStage reports whether unlocated findings are so for lack of lines about the stages of a write.
func mayLackStage(found *model.Findings, at Location) bool {
	// These are about a finding, whose lines are the better evidence.
	hasProvenOutage := found.State() == model.Down && found.IsProven()
	hasSuspect := found.State() == model.Open && found.Certainty() != model.Proven
	if hasProvenOutage || hasSuspect {
		return false
	}
	return len(at.Rows) == 0 || slices.ContainsFunc(at.Rows, func(h model.HypothesisRow) bool { return h.Mark != model.MarkShown })
}

// arrange returns the steps of an answer, given those of its findings.
func (c context) arrange(steps []model.AnswerStep) []model.AnswerStep {
	if c.isOnlyAdvice {
		return c.first
	}

	all := slices.Concat(c.first, steps)
	if c.isEitherOr && len(all) > 1 && len(all[1].Run) == 0 && all[1].Heading == nil {
		all[0].Says += " Otherwise, " + Uncapitalize(all[1].Says, nil)
		return slices.Delete(all, 1, 2)
	}
	return all
}
