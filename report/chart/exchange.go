package chart

import (
	"cmp"
	"fmt"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

// OfExchange draws a request and its response, with their lines on both nodes. quote returns the line at a position.
func OfExchange(in Input, x *model.Exchange, quote func(model.Position) model.Quote) *model.Scene {
	var quotes []model.Quote
	var notes []string
	for _, p := range []*model.Passage{x.Request, x.Response} {
		if p == nil {
			continue
		}
		for _, e := range []*model.Event{p.Sent, p.Received} {
			if e != nil {
				quotes = append(quotes, quote(e.Pos))
			}
		}

		if p.Why != "" {
			notes = append(notes, answer.Capitalize(p.Why, nil)+".")
		} else if p.Ambiguous {
			notes = append(notes, "Equal messages on this link may be mistaken for it.")
		}
	}

	b := newBuilder(in)
	b.addInOrder(quotes)
	return b.finish(&model.Scene{Title: b.describeExchange(x), Notes: append(notes, b.explainExchange(x)...)})
}

func (b *builder) describeExchange(x *model.Exchange) string {
	first := cmp.Or(x.Request, x.Response)
	e := cmp.Or(first.Sent, first.Received)
	message := answer.NameLine(b.Group, e.Type, e.OfSnapshot)
	text := fmt.Sprintf("%s from %s to %s: %s.", message, b.nameEnd(e.From), b.nameEnd(e.To), NameFate(first.Fate))

	isRequest := !e.Type.IsResponse() && e.Type.IsNetwork()
	switch {
	case x.Request == nil:
		return text + " No line shows its request."
	case x.Response != nil && cmp.Or(x.Response.Sent, x.Response.Received).Reject:
		return text + " Its response, a rejection: " + NameFate(x.Response.Fate) + "."
	case x.Response != nil:
		return text + " Its response: " + NameFate(x.Response.Fate) + "."
	case isRequest && x.Request.Received != nil:
		return text + " No line shows a response of its own."
	}
	return text
}

func (b *builder) nameEnd(id model.NodeID) string {
	if id == 0 {
		return "an unnamed node"
	}
	return phrase.NodeID(b, id)
}

// fateNames has the fates whose names in JSON do not read well.
var fateNames = map[model.Fate]string{
	model.NotSent: "not sent", model.InFlight: "in flight", model.Unsent: "send not logged", model.CannotTell: "delivery unknown",
}

// NameFate returns the words for what became of a message.
func NameFate(f model.Fate) string { return cmp.Or(fateNames[f], string(f)) }

func (b *builder) explainExchange(x *model.Exchange) (notes []string) {
	if x.IsUncertain {
		notes = append(notes, "Only their order ties this response to this request, and others were unanswered at the time.")
	}
	if x.Request == nil {
		return notes
	}

	e := cmp.Or(x.Request.Sent, x.Request.Received)
	if text := splitRoundTrip(x, b.nameEnd(e.To), b.Lives[0].Resolution()); text != "" {
		notes = append(notes, text)
	}
	if e.Type == model.MsgApp && e.Has(model.HasIndex) && e.Entries > 0 {
		notes = append(notes, fmt.Sprintf("To follow the entry, select index %d.", e.Unshift(e.Index+1)))
	}
	return notes
}

// splitRoundTrip says where the time of an exchange went, or returns "" if the lines do not show it.
func splitRoundTrip(x *model.Exchange, responder string, resolution time.Duration) string {
	span := func(d time.Duration) string { return phrase.Span(d, resolution) }
	switch {
	case resolution >= time.Second, x.RoundTrip == nil && x.Handling == nil:
		return ""
	case x.RoundTrip == nil:
		return fmt.Sprintf("The response took %s on %s.", span(*x.Handling), responder)
	case x.Handling == nil || *x.Handling > *x.RoundTrip:
		return fmt.Sprintf("The round trip took %s.", span(*x.RoundTrip))
	}
	return fmt.Sprintf("The round trip took %s: %s on %s, and %s in the network.",
		span(*x.RoundTrip), span(*x.Handling), responder, span(*x.RoundTrip-*x.Handling))
}
