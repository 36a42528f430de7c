package where

import (
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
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

// say returns a fact without figures.
func say(format string, args ...any) fact { return fact{text: fmt.Sprintf(format, args...)} }

func reason(format string, args ...any) fact {
	return fact{text: fmt.Sprintf(format, args...), isReason: true}
}

// saySent returns the fact that n messages were sent, or the zero fact for none.
func saySent(n int64, messageType string) fact {
	if n == 0 {
		return fact{}
	}
	return say("%s %s sent", phrase.Count(n), messageType).counting(int(n))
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

func (list followers) names() string { return list.say("{node}") }

func (list followers) say(template string) string {
	var v phrase.Values
	for _, f := range list {
		v.Nodes = append(v.Nodes, f.Node)
	}
	return v.Fill(template)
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

// of formats the count as "46 MsgApp each" or "91 MsgApp".
func (c count) of(messageType string) string {
	if c.nodes > 1 && c.total == c.nodes*c.least {
		return phrase.Count(c.least) + " " + messageType + " each"
	}
	return phrase.Count(c.total) + " " + messageType
}

// outOf formats the count as "0 of 92 MsgAppResp".
func (c count) outOf(all count, messageType string) fact {
	if all.total == 0 || all.total < c.total {
		return say("%s %s", phrase.Count(c.total), messageType).counting(c.total)
	}
	return say("%s of %s %s", phrase.Count(c.total), phrase.Count(all.total), messageType).counting(c.total).outOf(all.total)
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
