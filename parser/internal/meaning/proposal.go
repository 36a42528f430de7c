package meaning

import (
	"slices"
	"strconv"
	"strings"

	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/record"
	v "github.com/raftdiag/raftdiag/parser/internal/vocabulary"
)

// A Proposal is the guess about a line in the words of a mapping, for its draft.
type Proposal struct {
	Meaning *stage.Meaning
	Values  []ProposedValue // in the order of the line
	Set     [][2]string     // holes, and the values that the words of the line imply
}

// A ProposedValue is a value of the line, and its hole.
type ProposedValue struct {
	Hole   stage.Hole
	Shift  int64
	Key    string // the last part of its key, or the words before it
	Value  string
	IsList bool
}

// Propose returns the proposal for the current line, from which the event e was made. It is nil if no rule could say the same, as
// when only the IDs in a line give its direction.
func (p *Reader) Propose(e *model.Event) *Proposal {
	meaning := findMeaning(e)
	if meaning == nil || p.shape == nil || len(p.shape.plans) == 0 || p.shape.plans[0].IsFailure && e.Kind != model.SendFailed {
		return nil
	}

	x, known := &Proposal{Meaning: meaning}, e.Set
	for i, field := range p.shape.used {
		slot := &p.record.Slots[i]
		if numbered, ok := findNumbered(slot.Key.Name); ok && field == v.Entries {
			field, known = numbered, known&^model.HasEntries
		}

		value := ProposedValue{Key: slot.Key.Name, Value: string(slot.Value), IsList: slot.Class == record.List}
		if p.placeValue(&value, field, e) && x.wants(value.Hole) {
			x.Values = append(x.Values, value)
		}
	}

	imply := func(h stage.Hole, bit model.Field, value string) {
		if known.Has(bit) && x.wants(h) {
			x.Set = append(x.Set, [2]string{h.String(), value})
		}
	}
	imply(stage.OKHole, model.HasReject, strconv.FormatBool(!e.Reject))
	imply(stage.EntriesHole, model.HasEntries, strconv.FormatUint(e.Entries, 10))
	imply(stage.RoleHole, model.HasRole, string(v.AppendSpelling(nil, []byte(e.Role.String()))))
	return x
}

// wants reports whether the meaning has a hole that no value fills yet.
func (x *Proposal) wants(h stage.Hole) bool {
	same := func(other stage.Hole) bool {
		return other == h || isOutcome(other) && isOutcome(h)
	}
	isFilled := slices.ContainsFunc(x.Values, func(value ProposedValue) bool { return same(value.Hole) })
	return !isFilled && slices.ContainsFunc(x.Meaning.Keys(), func(k stage.Key) bool { return same(k.Hole()) })
}

func isOutcome(h stage.Hole) bool { return h == stage.OKHole || h == stage.RejectHole }

// findNumbered returns the field of a key such as prev_log_term_number, whose last word the guesser takes for a count of entries.
func findNumbered(key string) (v.Field, bool) {
	words := v.Split([]byte(key))
	n := len(words) - 1
	if n < 1 || !slices.Contains([]string{"term", "index", "idx"}, words[n-1]) {
		return v.None, false
	}
	return v.Keys[strings.Join(words[:n], "")].Field, true
}

// findMeaning returns the meaning whose statement gives an event like e, or nil.
func findMeaning(e *model.Event) *stage.Meaning {
	kind := e.Kind
	switch {
	case kind == model.Proposing:
		return stage.Proposal
	case kind == model.ProposalTimedOut:
		kind = model.ProposalDropped
	case kind == model.EntryCommitted:
		kind = model.Committed
	case kind == model.State && e.Has(model.HasRole):
		kind = model.RoleChanged
	}

	for _, m := range stage.Meanings {
		if m.Stage != nil && m.Stage.Kind == kind && (m.Type == nil || m.Type.Message == e.Type) {
			return m
		}
	}
	return nil
}

var holeOfField = map[v.Field]stage.Hole{
	v.Self: stage.NodeHole, v.Group: stage.GroupHole, v.Term: stage.TermHole, v.OwnTerm: stage.TermHole,
	v.PrevIndex: stage.PrevHole, v.PrevTerm: stage.PrevTermHole, v.LastIndex: stage.LastIndexHole, v.LastTerm: stage.LastTermHole,
	v.Entries: stage.EntriesHole, v.Commit: stage.CommitHole, v.Match: stage.MatchHole, v.Applied: stage.IndexHole,
	v.Success: stage.OKHole, v.Granted: stage.OKHole, v.Reject: stage.RejectHole, v.Role: stage.RoleHole, v.Voters: stage.VotersHole,
}

// placeValue gives a value the hole for its field in an event, and reports whether there is one.
func (p *Reader) placeValue(value *ProposedValue, field v.Field, e *model.Event) (ok bool) {
	isAppend := e.Type == model.MsgApp
	switch {
	case field.IsNode() && field != v.Self:
		peer := map[model.Kind]model.NodeID{model.Sent: e.To, model.Received: e.From}[e.Kind] | e.Peer
		value.Hole = stage.PeerHole
		return peer != 0 && p.parseNode([]byte(value.Value), asEnd, &model.Event{}) == peer
	case field == v.Next && isAppend:
		value.Hole, value.Shift = stage.PrevHole, -1
	case field == v.Next:
		value.Hole = stage.NextHole
	case field == v.LogTerm && isAppend:
		value.Hole = stage.PrevTermHole
	case field == v.Index && isAppend:
		value.Hole = stage.PrevHole
	case field == v.Index && e.Type == model.MsgAppResp:
		value.Hole = stage.MatchHole
	case field == v.Index && (e.Kind == model.Committed || e.Kind == model.EntryCommitted):
		value.Hole = stage.CommitHole
	case field == v.Index:
		value.Hole = stage.IndexHole
	default:
		value.Hole, ok = holeOfField[field]
		return ok
	}
	return true
}
