package where

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// A fact is the text of a row, with the figures in it.
type fact struct {
	text         string
	count, total *int64
	isReason     bool // the text says why the row is undecided

	ifUndecided string // takes the place of a text that would decide the row; may be empty
}

// newFact returns a fact without figures. It is the zero fact if the template lacks a value.
func newFact(template say.Phrase, values ...say.Value) fact {
	return fact{text: say.Format(template, values...)}
}

func newReason(template say.Phrase, values ...say.Value) fact {
	return fact{text: say.Format(template, values...), isReason: true}
}

// countSent returns the fact that n messages were sent, or the zero fact for none.
func countSent(n int64, messageType say.Value) fact {
	if n == 0 {
		return fact{}
	}
	return newFact("{} {} sent", say.Total(n), messageType).counting(int(n))
}

// counting sets the figure that decides the row.
func (f fact) counting(n int) fact {
	f.count = new(int64(n))
	return f
}

// outOf sets what the figure is out of.
func (f fact) outOf(n int) fact {
	f.total = new(int64(n))
	return f
}

func (f fact) after(prefix string) fact {
	f.text = prefix + f.text
	return f
}

func (f fact) before(suffix string) fact {
	f.text += suffix
	return f
}

// followers are the places of one entry.
type followers []model.Place

func (list followers) where(keep func(*model.Place) bool) followers {
	kept := list[:0:0]
	for i := range list { // the address of a copy would move each Place to the heap
		switch {
		case !keep(&list[i]):
		case len(kept) == i: // all so far, which need no copy
			kept = list[: i+1 : i+1]
		default:
			kept = append(kept, list[i])
		}
	}
	return kept
}

// with returns those that have one of some statuses.
func (list followers) with(statuses ...string) followers {
	return list.where(func(f *model.Place) bool { return slices.Contains(statuses, f.Status) })
}

func (list followers) silent() followers {
	return list.where(func(f *model.Place) bool { return f.IsSilent })
}

// at returns those for which the entry has got to a gate, and no further.
func (list followers) at(g timeline.Gate) followers {
	return list.where(func(f *model.Place) bool { return f.Status != "passed" && f.Gate == g.String() })
}

func (list followers) thatPassed(g timeline.Gate) followers {
	return list.where(func(f *model.Place) bool { return f.Status == "passed" || slices.Contains(f.Passed, g.String()) })
}

func (list followers) names() say.Value { return list.say("{node}") }

func (list followers) say(template say.Phrase) say.Value {
	var names []string
	for _, f := range list {
		names = append(names, f.Node)
	}
	return say.Part(say.ForNodes(template, names))
}

// A count sums one figure over some followers. It is zero unless it is known for all of them.
type count struct {
	isKnown             bool
	nodes, total, least int
}

func (list followers) count(figure func(*model.Traffic) *int) (c count) {
	for i, f := range list {
		if f.Traffic == nil || figure(f.Traffic) == nil {
			return count{}
		}
		n := *figure(f.Traffic)
		if i == 0 || n < c.least {
			c.least = n
		}
		c.isKnown = true
		c.nodes++
		c.total += n
	}
	return c
}

// of returns the count as "46 MsgApp each" or "91 MsgApp".
func (c count) of(messageType say.Value) say.Value {
	if c.nodes > 1 && c.total == c.nodes*c.least {
		return say.Clause("{} {} each", say.Total(c.least), messageType)
	}
	return say.Clause("{} {}", say.Total(c.total), messageType)
}

// outOf returns the count as "leader 1 received 0 of 92 MsgAppResp". action is its subject and verb.
func (c count) outOf(all count, action, messageType say.Value) fact {
	if all.total == 0 || all.total < c.total {
		return newFact("{} {} {}", action, say.Total(c.total), messageType).counting(c.total)
	}
	return newFact("{} {} of {} {}", action, say.Total(c.total), say.Total(all.total), messageType).counting(c.total).outOf(all.total)
}

// Where heartbeats are appends, the rows count only those with entries.

func appendsSent(t *model.Traffic) *int {
	if t.WithEntries != nil {
		return t.WithEntries.Sent
	}
	return without(t.AppendsSent, t.AppendsHeld)
}

func appendsReceived(t *model.Traffic) *int {
	if t.WithEntries != nil {
		return t.WithEntries.Received
	}
	return t.AppendsReceived
}

func responsesSent(t *model.Traffic) *int {
	if t.WithEntries != nil {
		return t.WithEntries.Answered
	}
	return without(t.ResponsesSent, t.ResponsesHeld)
}

func responsesReceived(t *model.Traffic) *int {
	if t.WithEntries != nil {
		return t.WithEntries.Heard
	}
	return t.ResponsesReceived
}

func appendsCreated(t *model.Traffic) *int {
	if t.AppendsHeld == 0 {
		return appendsSent(t)
	}
	return t.AppendsSent
}

func responsesCreated(t *model.Traffic) *int {
	if t.ResponsesHeld == 0 {
		return responsesSent(t)
	}
	return t.ResponsesSent
}

func appendsHeld(t *model.Traffic) *int        { return &t.AppendsHeld }
func responsesHeld(t *model.Traffic) *int      { return &t.ResponsesHeld }
func snapshotsSent(t *model.Traffic) *int      { return &t.SnapshotsSent }
func rejections(t *model.Traffic) *int         { return &t.Rejections }
func heartbeatResponses(t *model.Traffic) *int { return &t.HeartbeatResponses }

func without(all *int, held int) *int {
	if all == nil {
		return nil
	}
	return new(*all - held)
}

func sumPairs(g *model.Group, t model.MessageType) (sum model.PairRow) {
	for _, p := range g.Ledgers.Pairs {
		if p.Type == t.String() {
			sum.Sent += p.Sent
			sum.Delivered += p.Delivered
			sum.Lost += p.Lost
		}
	}
	return sum
}
