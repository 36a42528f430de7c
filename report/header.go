package report

import (
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/model"
)

// describeHeader formats the fields of a message that its line prints: "1->2 MsgApp term=2 prev_index=4 prev_term=2 entries=1".
// g gives the name of its type, and may be nil.
func describeHeader(e *model.Event, g *model.Group, names model.Namer) string {
	node := func(has model.Field, id model.NodeID) string {
		if !e.Has(has) {
			return "?"
		}
		return names.NodeName(id)
	}
	words := []string{node(model.HasFrom, e.From) + "->" + node(model.HasTo, e.To), answer.NameLine(g, e.Type, e.OfSnapshot)}

	add := func(key string, f model.Field, isShown bool) {
		if value := e.Listed(f); value != "" && isShown {
			words = append(words, key+"="+value)
		}
	}
	add("term", model.HasTerm, e.Term > 0) // a forwarded proposal has none

	// The two fields identify the entry before an append, or the last entry of a candidate. Other types leave them at 0.
	index, term, isPosition := "index", "log_term", true
	switch e.Type {
	case model.MsgApp:
		index, term = "prev_index", "prev_term"
	case model.MsgVote, model.MsgPreVote:
		index, term = "last_index", "last_term"
	default:
		isPosition = false
	}
	add(index, model.HasIndex, isPosition || e.Index > 0 || e.Type == model.MsgAppResp)
	add(term, model.HasLogTerm, isPosition || e.LogTerm > 0)

	if e.Reject {
		words = append(words, "rejected")
		add("hint", model.HasHint, true)
	}
	add("entries", model.HasEntries, e.Entries > 0)
	add("commit", model.HasCommit, e.Commit > 0)
	add("snapshot", model.HasSnapshot, e.Snapshot > 0)

	if keys := e.Set.Inferred(); keys != nil {
		words = append(words, "(inferred: "+strings.Join(keys, ", ")+")")
	}
	return strings.Join(words, " ")
}
