package sequence

import (
	"cmp"
	"fmt"
	"unicode"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

// An arrow is the request or the response of a link, before its state is known.
type arrow struct {
	*builder
	link     *Link
	first    stage // at which it is sent; the next is its receipt
	from, to int
	counts   [numStages]int // of the link
	count    int            // that the label shows
}

// newArrows returns the two arrows of the follower at an index of Write.Nodes. counts are nil unless the entry waited.
func (b *builder) newArrows(link *Link, node int, counts *[numStages]int) (request, response arrow) {
	request = arrow{builder: b, link: link, first: sent, to: node}
	response = arrow{builder: b, link: link, first: responded, from: node}
	if counts != nil {
		request.counts, response.counts = *counts, *counts
		request.count = cmp.Or(counts[sent], counts[received])
		response.count = cmp.Or(counts[responded], counts[responseReceived])
	}
	return request, response
}

// line returns the message as it was sent, or else as it was received, or nil.
func (a *arrow) line() *model.Event {
	return cmp.Or(a.link.Lines[a.first], a.link.Lines[a.first+1])
}

// byLines draws the arrow as far as its lines prove it. A response proves that its request arrived.
func (a *arrow) byLines() Step {
	lines := &a.link.Lines
	hasArrived := lines[a.first+1] != nil || a.first == sent && cmp.Or(lines[responded], lines[responseReceived]) != nil
	switch {
	case a.line() == nil:
		return a.absent(NotLogged, "not logged")
	case hasArrived:
		return a.draw(Done, a.latency())
	}
	return a.draw(NotLogged, "receipt not logged")
}

// draw returns the step of a message that exists. remark is its latency, or what became of it.
func (a *arrow) draw(state State, remark string) Step {
	// The link's own lines may belong to a retry that got through after the incident.
	if state == Lost || state == Blocked || state == Unavailable {
		link := *a.link
		link.Lines[a.first], link.Lines[a.first+1] = link.Ends[a.first], nil
		a.link = &link
	}

	s := a.absent(state, "")
	repeats := ""
	if a.count > 1 {
		repeats, a.hasRepeats = "×"+phrase.Count(a.count), true
	}
	s.Detail = join(a.index(), repeats)
	if s.Detail != "" && remark != "" && unicode.IsDigit(rune(remark[0])) {
		s.Detail += "," // two numbers would run together
	}
	s.Detail = join(s.Detail, remark)

	for g := a.first; g <= a.first+1; g++ {
		if e := a.link.Lines[g]; e != nil {
			s.Lines = append(s.Lines, a.quote(e, gates[g]))
		}
	}
	return s
}

// absent returns the step of a message that no line shows.
func (a *arrow) absent(state State, remark string) Step {
	kind := model.MsgAppResp
	if a.first == sent {
		kind = model.MsgApp
		if e := a.line(); e != nil {
			kind = e.Type
		}
	}

	// A program with the paper's names has a reply of its own for a snapshot.
	request := cmp.Or(a.link.Lines[sent], a.link.Lines[received])
	isOfSnapshot := kind == model.MsgAppResp && request != nil && request.Type == model.MsgSnap && answer.UsesPaperNames(a.Group)
	return Step{From: a.from, To: a.to, Name: answer.NameLine(a.Group, kind, isOfSnapshot), Detail: remark, State: state}
}

// index formats the entries that the message is about, if its lines state them. A response without an index has those of its request.
func (a *arrow) index() string {
	if e := a.line(); a.first == responded && e != nil && e.Has(model.HasIndex) && !a.link.IsRejected {
		return fmt.Sprintf("#%d", e.Unshift(e.Index))
	}

	e := cmp.Or(a.link.Lines[sent], a.link.Lines[received])
	switch {
	case e == nil:
		return ""
	case e.Type == model.MsgSnap && e.Has(model.HasSnapshot):
		return fmt.Sprintf("#%d", e.Unshift(e.Snapshot))
	case e.Type == model.MsgSnap, !e.Has(model.HasIndex):
		return ""
	case e.Entries == 0:
		return fmt.Sprintf("after #%d", e.Unshift(e.Index))
	case e.Entries == 1:
		return fmt.Sprintf("#%d", e.Unshift(e.Index+1))
	}
	return fmt.Sprintf("#%d-%d", e.Unshift(e.Index+1), e.Unshift(e.LastIndex()))
}
