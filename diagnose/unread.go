package diagnose

import (
	"maps"
	"slices"
	"strings"
	"unicode"

	"github.com/raftdiag/raftdiag/hypotheses"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser"
)

// hasUnreadMember reports whether an input without events is named like one that has some, apart from its digits.
func (l *Logs) hasUnreadMember() bool {
	pattern := func(in model.Input) string {
		return strings.Join(strings.FieldsFunc(in.Source, unicode.IsDigit), "#")
	}

	isRead := map[string]bool{}
	for _, in := range l.Inputs {
		if in.Events > 0 {
			isRead[pattern(in)] = true
		}
	}

	// An empty log is no unread one: its node may never have started.
	return slices.ContainsFunc(l.Inputs, func(in model.Input) bool {
		return in.Events == 0 && in.Lines > 0 && isRead[pattern(in)] && !l.IsPieceOfReadLog(in.Source)
	})
}

// listNodeless returns the groups that lines without a node show to be failing at the end of a source.
func listNodeless(r *parser.Result, source string) (out []hypotheses.Unread) {
	// One election takes a few states of each node, and a single timeout may be that of a lost forward.
	const statesOfElection, fewTimeouts = 10, 2

	failures := r.Nodeless(source)
	for _, group := range slices.Sorted(maps.Keys(failures)) {
		u := hypotheses.Unread{Source: source, Group: group}
		switch n := failures[group]; {
		case n.Leaderless > statesOfElection:
			u.Lines = n.Leaderless
			u.Nodeless = "a node without a leader"
		case n.Timeouts > fewTimeouts:
			u.Lines = n.Timeouts
			u.Nodeless = "a proposal that timed out"
		default:
			continue
		}
		out = append(out, u)
	}
	return out
}
