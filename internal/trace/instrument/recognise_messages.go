package instrument

import (
	"fmt"
	"go/types"
	"slices"

	"github.com/raftdiag/raftdiag/internal/trace/instrument/probe"
)

// recogniseRPC finds the fields of a request and of its reply. It returns false if the request is none of Raft's.
func (p *program) recogniseRPC(method string, args, result types.Type) bool {
	q := &requestFinder{request: &request{}, fields: p.fieldsOf(args)}
	q.takeCommonFields()

	name := method + typeName(args)
	hasEntries := q.header[probe.HeaderEntries] != nil
	switch {
	case q.header[probe.HeaderTerm] == nil && !matches(`vote|append`, name):
		return false
	case matches(`snap`, name), q.hasBytes && !hasEntries && !matches(`append`, name):
		q.takeSnapshotFields()
	case hasEntries, q.hasOpaqueEntries, matches(`append`, name):
		q.takeAppendFields()
	case matches(`vote`, name), p.fieldsOf(result).take("voteGranted", isBool, `vote|grant`) != nil:
		q.takeVoteFields()
	default:
		return false
	}

	// An unfinished program lacks some fields. Only one that may be there under another name is missed.
	mayBeField := func(t types.Type) bool { return isInteger(t) || isList(t) || is[*types.Map](t) }
	if q.fields.take("other", mayBeField, ``) != nil {
		for slot, label := range q.required {
			if label != "" && q.header[slot] == nil {
				p.miss(args, label)
			}
		}
	}

	p.requests[args] = q.request
	p.recogniseReply(result, q.kind)
	return true
}

// A requestFinder fills in a request from the fields of its struct.
type requestFinder struct {
	*request
	fields   *fieldSet
	required [probe.HeaderSlots]string // the labels of the slots that this kind of request has in the paper

	hasOpaqueEntries bool // a field is named as the entries, but is no list
	hasBytes         bool // besides that
}

func (q *requestFinder) require(slot int, label string, patterns ...string) {
	q.header[slot] = q.fields.take(label, isInteger, patterns...)
	q.required[slot] = label
}

// takeCommonFields takes the fields that any request has, and those that tell its kind.
func (q *requestFinder) takeCommonFields() {
	h, set := &q.header, q.fields
	q.require(probe.HeaderTerm, "term", `^term$`, `\b(cur\w*|leaders?|candidates?|my|req\w*|sender)?term(id|num)?$`)
	h[probe.HeaderFrom] = set.take("from", isID, `\b(leader|candidate|from|sender|server|peer)(id|idx|index)?$`, `^(id|me)$`)

	h[probe.HeaderEntries] = set.take("entries", isEntries, ``)
	if h[probe.HeaderEntries] == nil {
		h[probe.HeaderEntries] = set.take("entries", isList, `entr|logs?$`) // each may be encoded
	}

	isOpaque := func(t types.Type) bool { return isBytes(t) || isString(t) || is[*types.Map](t) || types.IsInterface(t) }
	q.hasOpaqueEntries = h[probe.HeaderEntries] == nil && set.take("entries", isOpaque, `entr(y|ies)$|logs$`) != nil
	q.hasBytes = set.take("data", isBytes, ``) != nil
}

func (q *requestFinder) takeSnapshotFields() {
	q.kind = probe.TypeSnapshot
	q.header[probe.HeaderEntries] = nil
	q.require(probe.HeaderIndex, "lastIncludedIndex", `(includ|last|snap).*log(index|idx)`, `(includ|last|snap).*(index|idx)`, `index|idx`)
}

func (q *requestFinder) takeAppendFields() {
	q.kind = probe.TypeAppend
	q.isEncoded = q.header[probe.HeaderEntries] == nil && (q.hasBytes || q.hasOpaqueEntries)
	if !q.isEncoded {
		q.required[probe.HeaderEntries] = "entries"
	}

	q.require(probe.HeaderCommit, "leaderCommit", `commit(t?ed)?(index|idx)?$`, `commit`)
	q.require(probe.HeaderLogTerm, "prevLogTerm", `pre.*term`, `term`)
	q.require(probe.HeaderIndex, "prevLogIndex", `pre.*(index|idx|id)`, `(last|before).*(index|idx)|indexbefore`)
}

func (q *requestFinder) takeVoteFields() {
	h, set := &q.header, q.fields
	q.kind = probe.TypeVote
	h[probe.HeaderIsPreVote] = set.take("preVote", isBool, `pre`)
	q.require(probe.HeaderLogTerm, "lastLogTerm", `last.*term`, `term`)
	q.require(probe.HeaderIndex, "lastLogIndex", `last.*(index|idx|id)`, `index|idx`)

	// Any other flag or enumeration may tell a pre-vote from a vote; see findPreVotes.
	h[probe.HeaderVariant] = set.take("variant", isID, `type|kind|phase|mode|stage|pre`)
	if h[probe.HeaderVariant] == nil {
		isEnum := func(t types.Type) bool { return isBool(t) || isID(t) && typeName(t) != "" }
		h[probe.HeaderVariant] = set.take("variant", isEnum, ``)
	}
}

func (p *program) recogniseReply(t types.Type, kind int) {
	label, otherLabel := "success", "voteGranted"
	if kind == probe.TypeVote {
		label, otherLabel = otherLabel, label
	}

	r := &reply{}
	set := p.fieldsOf(t)
	r.response[probe.ResponseTerm] = set.take("term", isInteger, `^term$`, `\b(cur\w*|re[sp]\w*|follower|my|peer|voter?)?term(id|num)?$`)
	r.response[probe.ResponseHint] = set.take("conflictIndex", isInteger, `\b(x|\w*conflict\w*|next\w*)(index|idx)$`)
	r.response[probe.ResponseOK], r.success = p.takeVerdict(set, label, otherLabel)

	if r.response[probe.ResponseOK] == nil && kind != probe.TypeSnapshot {
		p.miss(t, label)
	}
	if r.response[probe.ResponseTerm] == nil {
		p.miss(t, "term")
	}

	// A reply that a snapshot shares with another RPC is read as that one's.
	if p.replies[t] == nil || kind != probe.TypeSnapshot {
		p.replies[t] = r
	}
}

// takeVerdict returns the field that says whether a reply accepts, or nil, and the rest of that comparison: see reply.success.
// A reply that RPCs share has only one of the two labels.
func (p *program) takeVerdict(set *fieldSet, label, otherLabel string) (f field, comparison string) {
	f = set.take(label, isBool, `suc|grant`, `\b(is)?(ok|accept|vote|agree|result|match|approve|support)`)
	if f == nil {
		f = set.take(otherLabel, isBool)
	}
	if f == nil {
		f, comparison = set.take("reject", isBool, `reject|refuse`), " == false"
	}

	// A status has a constant for success, or is 1.
	for _, status := range set.fields {
		value := p.constantOf(status, `^(err|status|vote_?|append_?)?(success|ok|matched|granted|accepted)$`)
		if f == nil && value != "" {
			f, comparison = status, " == "+value
		}
	}
	number := set.take(label, isInteger, `(success|granted)$`)
	if f == nil && number != nil && p.constantOf(number, `^1$`) != "" {
		f, comparison = number, " == 1"
	}
	return f, comparison
}

// miss notes a field that a message must have, for the hint on how to label it.
func (p *program) miss(t types.Type, label string) {
	hint := fmt.Sprintf("%s of %s with //raftdiag:%s", labelTargets[label], typeName(t), label)
	if !slices.Contains(p.missedLabels, hint) { // RPCs may share a reply
		p.missedLabels = append(p.missedLabels, hint)
	}
}
