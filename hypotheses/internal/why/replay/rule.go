package replay

import (
	"cmp"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/rules"
	"github.com/raftdiag/raftdiag/internal/catalog/msgname"
	"github.com/raftdiag/raftdiag/model"
)

func partIf(applies bool, p rules.Part) rules.Part {
	if applies {
		return p
	}
	return ""
}

// word returns the wording of a deviation. subjects are the nodes of which it is true.
func (r *replay) word(d *deviation, subjects ...string) say.Wording {
	return say.Wording{Template: d.rule.Says, Fallback: "{Node} broke the rule to " + d.rule.Title, Nodes: subjects,
		Values: r.listValues(d, subjects)}
}

// listValues returns everything that the sentence of a rule can mention. What the node did comes from the offending line, and what it
// should have done from the further line of proof, if there is one.
func (r *replay) listValues(d *deviation, subjects []string) say.Values {
	did, knew := d.at, cmp.Or(d.because, d.at)
	elapsed := say.Elapsed(cmp.Or(d.listLines()...).Proof, d.lastLine.Proof, d.elapsed)

	values := say.Values{
		"Node":   say.Clause(byNumber(len(subjects), "Node {}", "Nodes {}"), say.BareNames(subjects)), // all of them, however many
		"node":   say.Named(subjects),
		"Leader": say.Clause(byNumber(len(subjects), "Leader {}", "Leaders {}"), say.BareNames(subjects)),
		"leader": say.Clause(byNumber(len(subjects), "leader {}", "leaders {}"), say.BareNames(subjects)),
		"peer":   d.peer.say(),

		"rival":         d.rival.say(),
		"rival.subject": d.rival.say(),
		"outstanding":   clauseIf(d.rival != nil, " after a call to {} got no response", d.rival.say()),

		"term":       did.sayTerm(d.term),
		"got.index":  did.sayIndex(d.got.index),
		"got.term":   did.sayTerm(d.got.term),
		"got.ends":   did.sayEnd(d.got),
		"want.index": knew.sayIndex(d.want.index),
		"want.term":  knew.sayTerm(d.want.term),
		"want.ends":  knew.sayEnd(d.want),

		"count":  say.Count(d.count),
		"total":  say.Count(d.total),
		"copies": say.Clause(byNumber(d.count, "before any follower had it", "with {} of {} copies"), say.Count(d.count), say.Count(d.total)),

		"delay":   elapsed,
		"elapsed": clauseIf(r.covers(rules.CoversClock), " for {}", elapsed),
	}

	if d.rival == d.node {
		values["rival"] = say.Words(byNumber(len(subjects), "itself", "themselves"))
		values["rival.subject"] = say.Words(byNumber(len(subjects), "it", "they"))
	}

	if q := d.request; q != nil {
		at, entries := cmp.Or(q.at, d.at), int(q.entries())
		values["request"] = sayRPC(q.kind)
		values["request.term"] = at.sayTerm(q.term)
		values["request.prev"] = at.sayIndex(q.prev.index)
		values["entries"] = say.Clause(byNumber(entries, "{} entry", "{} entries"), say.Count(entries))
		values["sender"] = q.from.say()
		values["response"] = sayResponse(q)
	}
	return values
}

func byNumber(n int, one, several say.Phrase) say.Phrase {
	if n == 1 {
		return one
	}
	return several
}

// clauseIf returns a part of a sentence that is empty unless it applies.
func clauseIf(applies bool, template say.Phrase, value say.Value) say.Value {
	if applies {
		return say.Clause(template, value)
	}
	return say.Words("")
}

func textIf(applies bool, text string) string {
	if applies {
		return text
	}
	return ""
}

// say returns a missing value if n is nil.
func (n *node) say() say.Value {
	if n == nil {
		return say.Value{}
	}
	return say.Named([]string{n.name})
}

func (l line) sayTerm(t term) say.Value {
	if t == unknownTerm {
		return say.Value{}
	}
	return say.Term(l.Proof, int64(t))
}

// sayIndex shows an underflow as a negative number.
func (l line) sayIndex(i index) say.Value {
	if i > mostIndex && l.OK() && l.Event().Index == i {
		return say.Field(l.Proof, model.HasIndex)
	}
	return say.Index(l.Proof, int64(i))
}

// sayEnd returns the predicate for a log with that last entry.
func (l line) sayEnd(tip entry) say.Value {
	switch {
	case tip.index == 0:
		return say.Words("is empty")
	case tip.term == unknownTerm:
		return say.Clause("ends at index {}", l.sayIndex(tip.index))
	}
	return say.Clause("ends at index {} with term {}", l.sayIndex(tip.index), l.sayTerm(tip.term))
}

func sayResponse(q *request) say.Value {
	switch {
	case q.kind == model.MsgVote:
		return say.Words("voting for")
	case q.isRefused:
		return say.Clause("rejecting {} of the current term from", sayRPC(q.kind))
	}
	return say.Clause("accepting {} from", sayRPC(q.kind))
}

// sayRPC returns the paper's name for a request.
func sayRPC(kind model.MessageType) say.Value {
	return say.Message(msgname.Names{IsHandWritten: true}, kind)
}
