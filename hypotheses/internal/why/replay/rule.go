package replay

import (
	"fmt"

	"github.com/raftdiag/raftdiag/hypotheses/internal/why/rules"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/rule"
	"github.com/raftdiag/raftdiag/model"
)

func partIf(applies bool, p rules.Part) rules.Part {
	if applies {
		return p
	}
	return ""
}

// describe returns the sentence of a deviation. subjects are the nodes of which it is true.
func (r *replay) describe(d *deviation, subjects ...string) string {
	return d.rule.Describe(rule.Facts{Nodes: subjects, Values: r.listValues(d, subjects)})
}

// listValues returns everything that the sentence of a rule can mention.
func (r *replay) listValues(d *deviation, subjects []string) rule.Values {
	values := rule.Values{
		"Node":   phrase.Subject(subjects), // all of them, however many
		"Leader": phrase.Plural(len(subjects), "Leader ", "Leaders ") + phrase.List(subjects),
		"peer":   d.peer.phrase(),

		"rival":         d.rival.phrase(),
		"rival.subject": d.rival.phrase(),
		"outstanding":   textIf(d.rival != nil, " after a call to "+d.rival.phrase()+" got no response"),

		"term":       formatTerm(d.term),
		"got.index":  int64(d.got.index), // which shows an underflow as a negative number
		"got.term":   formatTerm(d.got.term),
		"got.ends":   describeEnd(d.got),
		"want.index": d.want.index,
		"want.term":  formatTerm(d.want.term),
		"want.ends":  describeEnd(d.want),

		"count":  phrase.Count(d.count),
		"total":  phrase.Count(d.total),
		"copies": phrase.Plural(d.count, "before any follower had it", fmt.Sprintf("with %d of %d copies", d.count, d.total)),

		"delay":   fmt.Sprintf("%d ms", d.elapsed.Milliseconds()),
		"elapsed": textIf(r.covers(rules.CoversClock), " for "+phrase.Duration(d.elapsed)),
	}

	if d.rival == d.node {
		values["rival"] = phrase.Plural(len(subjects), "itself", "themselves")
		values["rival.subject"] = phrase.Plural(len(subjects), "it", "they")
	}

	if q := d.request; q != nil {
		values["request"] = rpcName(q.kind)
		values["request.term"] = formatTerm(q.term)
		values["request.prev"] = int64(q.prev.index)
		values["entries"] = fmt.Sprint(q.entries(), phrase.Plural(q.entries(), " entry", " entries"))
		values["sender"] = q.from.phrase()
		values["response"] = describeResponse(q)
	}
	return values
}

func textIf(applies bool, text string) string {
	if applies {
		return text
	}
	return ""
}

func (n *node) name() string { return n.id.String() }

func (n *node) phrase() string {
	if n == nil {
		return ""
	}
	return phrase.Node(n.name())
}

func formatTerm(t term) string {
	if t == unknownTerm {
		return "?"
	}
	return fmt.Sprint(t)
}

func describeEnd(tip entry) string {
	if tip.index == 0 {
		return "is empty"
	}
	return fmt.Sprint("ends at index ", tip.index, textIf(tip.term != unknownTerm, " with term "+formatTerm(tip.term)))
}

func describeResponse(q *request) string {
	switch {
	case q.kind == model.MsgVote:
		return "voting for"
	case q.isRefused:
		return "rejecting " + rpcName(q.kind) + " of the current term from"
	}
	return "accepting " + rpcName(q.kind) + " from"
}

// rpcName returns the paper's name for a request.
func rpcName(kind model.MessageType) string {
	switch kind {
	case model.MsgVote:
		return "RequestVote"
	case model.MsgPreVote:
		return "PreVote"
	case model.MsgApp:
		return "AppendEntries"
	case model.MsgSnap:
		return "InstallSnapshot"
	}
	return kind.String()
}
