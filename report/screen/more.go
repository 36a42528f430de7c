package screen

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// addMore adds the one or two commands with which a screen ends.
func (b *builder) addMore(s *Screen, o Options) {
	const full = "analyze --full"

	further := ""
	switch {
	case b.lacksCause():
		further = b.chooseNarrow(s, o)
	case b.deviation != nil && s.IsOfLogs:
		further = "timeline"
	case b.followsEntry(s) && b.Groups <= 1:
		further = b.chooseNarrow(s, o)
	}

	complete := func(command string) string { return cmp.Or(o.Program, "raftdiag") + " " + command + " " + o.Arguments }
	commands := []string{full}
	switch {
	case further == "":
	case s.Rerun != "" || b.repeatCommand() != "": // that is the second command
		if o.Arguments != "" {
			s.Further = complete(further)
		}
	case b.lacksCause():
		s.Narrow, commands = further, []string{full, further}
	default:
		commands = []string{further, full}
	}

	if o.Arguments == "" {
		return
	}
	for _, command := range commands {
		s.More = append(s.More, complete(command))
	}
}

// lacksCause reports whether the answer has a problem or is open, and names no cause or only possible ones.
func (b *builder) lacksCause() bool {
	a := b.answer
	isNamed := a.Cause != nil && a.Certainty != model.Possible && len(a.PossibleCauses) == 0
	return a.State != model.Fine && !isNamed && b.deviation == nil
}

func (b *builder) followsEntry(s *Screen) bool { return s.IsOfRows && deref(b.episode).Index != nil }

// chooseNarrow returns the command that shows the most about the step at which the answer ends.
func (b *builder) chooseNarrow(s *Screen, o Options) string {
	hasMessages := len(b.group.Ledgers.Pairs) > 0
	term := findLastFailedElection(b.group)
	mayBeLeaderless := b.answer.State == model.Open || b.answer.State == model.Down && deref(b.answer.FailurePoint) == causes.NoLeader

	switch {
	case b.followsEntry(s) && *b.episode.Index > 0: // the flag cannot select entry 0, which is then the default
		return fmt.Sprint("timeline --index ", *b.episode.Index)
	case hasMessages && mayBeLeaderless && term > 0:
		return fmt.Sprint("timeline --term ", term)
	case b.answer.State != model.Open || o.HasFlags:
		return "timeline"
	case !hasMessages:
		return "digest"
	case b.group.Accounts != nil && !b.group.IsOfTest(): // a program's own statements may be incomplete
		return "check"
	}
	return "timeline"
}

// findLastFailedElection returns the newest term that has a candidate and follows the last leader, or 0. The end of the logs may have cut
// the very last one short, so the one before it is preferred.
func findLastFailedElection(g *model.Group) (term uint64) {
	found := 0
	for _, row := range slices.Backward(g.Ledgers.Leadership) {
		if row.Leader != nil || found == 2 {
			break
		}
		if len(row.Candidates) > 0 {
			term = row.Term
			found++
		}
	}
	return term
}
