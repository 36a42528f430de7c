package chart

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
	*writeBuilder
	link     *Link
	first    stage // at which it is sent; the next is its receipt
	from, to string
	counts   [numStages]int // of the link
	count    int            // that the label shows
}

// newArrows returns the two arrows between a leader and a follower. counts are nil unless the entry waited.
func (b *writeBuilder) newArrows(link *Link, leader string, counts *[numStages]int) (request, response arrow) {
	leader, follower := b.names.Replace(leader), b.names.Replace(link.Node)
	request = arrow{writeBuilder: b, link: link, first: sent, from: leader, to: follower}
	response = arrow{writeBuilder: b, link: link, first: responded, from: follower, to: leader}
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
func (a *arrow) byLines() model.SceneStep {
	lines := &a.link.Lines
	hasArrived := lines[a.first+1] != nil || a.first == sent && cmp.Or(lines[responded], lines[responseReceived]) != nil
	switch {
	case a.line() == nil:
		return a.absent(model.StepNotLogged, "not logged")
	case hasArrived:
		return a.draw(model.StepDone, a.latency())
	}
	return a.draw(model.StepNotLogged, "receipt not logged")
}

// draw returns the step of a message that exists. remark is its latency, or what became of it.
func (a *arrow) draw(state model.StepState, remark string) model.SceneStep {
	// The link's own lines may belong to a retry that got through after the incident.
	if state == model.StepLost || state == model.StepBlocked || state == model.StepUnavailable {
		link := *a.link
		link.Lines[a.first], link.Lines[a.first+1] = link.Ends[a.first], nil
		a.link = &link
	}

	s := a.absent(state, "")
	repeats := ""
	if a.count > 1 {
		repeats, a.hasRepeats = "×"+phrase.Count(a.count), true
	}
	s.Text = join(a.index(), repeats)
	if s.Text != "" && remark != "" && unicode.IsDigit(rune(remark[0])) {
		s.Text += "," // two numbers would run together
	}
	s.Text = join(s.Text, remark)

	for g := a.first; g <= a.first+1; g++ {
		if e := a.link.Lines[g]; e != nil {
			s.Lines = append(s.Lines, a.quote(e, gates[g]))
		}
	}
	return s
}

// absent returns the step of a message that no line shows.
func (a *arrow) absent(state model.StepState, remark string) model.SceneStep {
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
	return model.SceneStep{From: a.from, To: a.to, Label: answer.NameLine(a.Group, kind, isOfSnapshot), Text: remark, State: state}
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
