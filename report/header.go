package report

import (
	"fmt"
	"strings"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/answer"
)

// describeHeader formats the fields of a message that its line prints: "1->2 MsgApp term=2 prev_index=4 prev_term=2 entries=1".
// g gives the name of its type, and may be nil.
func describeHeader(e *raftdiag.Event, g *raftdiag.Group) string {
	node := func(has raftdiag.Field, id raftdiag.NodeID) string {
		if !e.Has(has) {
			return "?"
		}
		return id.String()
	}
	words := []string{node(raftdiag.HasFrom, e.From) + "->" + node(raftdiag.HasTo, e.To), answer.NameLine(g, e.Type, e.OfSnapshot)}

	add := func(key string, value uint64, isShown bool) {
		if isShown {
			words = append(words, fmt.Sprintf("%s=%d", key, value))
		}
	}
	add("term", uint64(e.Term), e.Has(raftdiag.HasTerm) && e.Term > 0) // a forwarded proposal has none

	// The two fields identify the entry before an append, or the last entry of a candidate. Other types leave them at 0.
	index, term, isPosition := "index", "log_term", true
	switch e.Type {
	case raftdiag.MsgApp:
		index, term = "prev_index", "prev_term"
	case raftdiag.MsgVote, raftdiag.MsgPreVote:
		index, term = "last_index", "last_term"
	default:
		isPosition = false
	}
	add(index, uint64(e.Index), e.Has(raftdiag.HasIndex) && (isPosition || e.Index > 0 || e.Type == raftdiag.MsgAppResp))
	add(term, uint64(e.LogTerm), e.Has(raftdiag.HasLogTerm) && (isPosition || e.LogTerm > 0))

	if e.Reject {
		words = append(words, "rejected")
		add("hint", uint64(e.Hint), e.Has(raftdiag.HasHint))
	}
	add("entries", e.Entries, e.Has(raftdiag.HasEntries) && e.Entries > 0)
	add("commit", uint64(e.Commit), e.Has(raftdiag.HasCommit) && e.Commit > 0)
	add("snapshot", uint64(e.Snapshot), e.Has(raftdiag.HasSnapshot) && e.Snapshot > 0)

	if keys := e.Set.Inferred(); keys != nil {
		words = append(words, "(inferred: "+strings.Join(keys, ", ")+")")
	}
	return strings.Join(words, " ")
}
