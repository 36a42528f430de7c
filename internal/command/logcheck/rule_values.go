package logcheck

import (
	"cmp"
	"fmt"
	"math/bits"
	"slices"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/model"
)

// endsDisagree finds a key that has another value at the receiver than at the sender:
//
//	sending message  node=1 peer=2 type=AppendEntries prev_log_index=4 entries=1
//	received message node=2 peer=1 type=AppendEntries prev_log_index=4 entries=0
var endsDisagree = &rule{name: "ends-disagree", readsMessages: true, find: inFirstGroup(findDisagreement),
	after: []*rule{wrongWriter, impossibleValue, swappedEnds, peerIsSelf, foreignMessage, twoSpellings, offByOne}}

// All groups and all messages of a type pass the same statements, so the first of them suffice.
const sampledLanes, sampledLines = 64, 512

// comparedFields has the fields of a message, each with its keys in the types that have it.
var comparedFields = [...]struct {
	bit  model.Field
	keys []stage.Key
}{
	{model.HasTerm, []stage.Key{stage.Term}},
	{model.HasEntries, []stage.Key{stage.Entries}},
	{model.HasReject, []stage.Key{stage.Success, stage.Granted}},
	{model.HasLogTerm, []stage.Key{stage.PrevLogTerm, stage.LastLogTerm, stage.LastIncludedTerm}},
	{model.HasCommit, []stage.Key{stage.Commit}},
	{model.HasIndex, []stage.Key{stage.PrevLogIndex, stage.Match, stage.LastLogIndex}},
}

// A sample has the first lines of a channel, by their values.
type sample struct {
	tally
	variants    []variant
	isFromStart bool // its log has a start or an election before it, so no earlier line is missing
}

// A variant counts lines with equal values.
type variant struct {
	tally
	set    model.Field
	values [len(comparedFields)]uint64
}

func (s *sample) add(e *model.Event) {
	if s.lines == sampledLines {
		return
	}

	var reject uint64
	if e.Reject {
		reject = 1
	}
	v := variant{set: stage.LoggedFields(e),
		values: [...]uint64{uint64(e.Term), e.Entries, reject, uint64(e.LogTerm), uint64(e.Commit), uint64(e.Index)}}

	i := slices.IndexFunc(s.variants, func(o variant) bool { return o.set == v.set && o.values == v.values })
	if i < 0 {
		i, s.variants = len(s.variants), append(s.variants, v)
	}
	s.variants[i].add(e)
	s.tally.add(e)
}

// differences returns the fields that both variants log, with different values.
func (v *variant) differences(other *variant) (set model.Field) {
	for i, f := range comparedFields {
		if v.values[i] != other.values[i] {
			set |= f.bit
		}
	}
	return set & v.set & other.set
}

// isOfSameMessages reports whether the samples of a sender and a receiver agree in their size and their period, but for a fifth.
// A log that is cut or lacks some lines has other values too.
func (s *sample) isOfSameMessages(other *sample) bool {
	// Without the starts of both logs, the receipts may be of other sends. Few lines can be as many by chance.
	const manyLines = 50
	if hasStarts := s.isFromStart && other.isFromStart; !hasStarts && (s.lines != other.lines || s.lines < manyLines) {
		return false
	}

	if s.first == model.NoStamp || other.first == model.NoStamp {
		return s.lines == other.lines && s.lines < sampledLines
	}

	overlap := min(s.last, other.last) - max(s.first, other.first)
	union := max(s.last, other.last) - min(s.first, other.first)
	return 5*overlap >= 4*union && 5*min(s.lines, other.lines) >= 4*max(s.lines, other.lines)
}

func findDisagreement(in *logs, g *group) *Finding {
	type end struct {
		node model.NodeID
		channelKey
	}

	first := map[end]*channel{}
	for _, l := range slices.Backward(g.lanes) {
		for _, c := range l.channels() {
			first[end{l.node, c.channelKey}] = c
		}
	}

	for _, l := range g.lanes {
		for _, sent := range l.channels() {
			received := first[end{sent.peer, channelKey{l.node, sent.message, sent.step.otherEnd()}}]
			if !sent.step.isSend() || received == nil || !sent.sample.isOfSameMessages(&received.sample) {
				continue
			}
			if f := in.compareEnds(sent, received); f != nil {
				return f
			}
		}
	}
	return nil
}

// compareEnds reports receipts whose values no send has, if they are more than the ends of the samples can explain.
func (in *logs) compareEnds(sent, received *channel) *Finding {
	var lines int64
	var send, receipt *variant
	for _, r := range received.sample.listCovered(&sent.sample) {
		distance := func(s variant) int { return bits.OnesCount64(uint64(r.differences(&s))) }
		nearest := slices.MinFunc(sent.sample.variants, func(a, b variant) int {
			return cmp.Or(distance(a)-distance(b), cmp.Compare(a.timeTo(r.first), b.timeTo(r.first)))
		})
		if distance(nearest) == 0 || r.first > sent.sample.last {
			continue
		}

		lines += r.lines
		if receipt == nil {
			send, receipt = &nearest, &r
		}
	}

	const leastLines = 5 // fewer may follow the end of the sender's log
	if lines < leastLines || 3*lines < received.sample.lines {
		return nil
	}

	t := typeOf(sent.message)
	return &Finding{
		Text: fmt.Sprintf("The two ends of %s disagree on %s: %d of %d receipts on %s have values that %s does not log as sent.", t.Name,
			nameFields(t, receipt.differences(send)), lines, received.sample.lines, in.nodes(sent.peer), in.nodes(received.peer)),
		Remedy:    "At both ends, log the value that the message carries, and not the node's own.",
		Otherwise: "the transport or its encoding changes the message",
		Evidence:  in.quote(send.at, receipt.at),
	}
}

// listCovered returns the variants of some receipts, without those before the sender's first values and after its last. Two clocks may
// differ by seconds, so equal periods do not show that the sender's log covers them.
func (s *sample) listCovered(sent *sample) []variant {
	list := s.variants
	find := func(send *variant) int {
		return slices.IndexFunc(list, func(r variant) bool { return r.differences(send) == 0 })
	}
	if i := find(&sent.variants[len(sent.variants)-1]); i >= 0 {
		list = list[:i+1]
	}
	return list[max(find(&sent.variants[0]), 0):]
}

// timeTo returns how far a time is outside the period of the lines.
func (t tally) timeTo(at model.Stamp) model.Stamp { return max(t.first-at, at-t.last, 0) }

// nameFields lists the keys of some fields in a type of message.
func nameFields(t *stage.Type, set model.Field) string {
	var names []string
	for _, f := range comparedFields {
		if set.Has(f.bit) {
			i := slices.IndexFunc(f.keys, func(k stage.Key) bool { return slices.Contains(t.Keys, k) })
			names = append(names, f.keys[max(i, 0)].String())
		}
	}
	return phrase.List(names)
}
