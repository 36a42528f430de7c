package report

import (
	"cmp"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report/screen"
)

// An ExchangePath is a request and its response, with their lines on both nodes. Its nodes have their names.
type ExchangePath struct {
	Title      string
	Messages   []ExchangeMessage // the request first
	Notes      []string          // whole sentences
	Resolution time.Duration     // of the timestamps; 0 if they have nanoseconds
}

// An ExchangeMessage is one message of an exchange.
type ExchangeMessage struct {
	Header string
	Fate   model.Fate
	Why    string // may be empty
	Lines  []ExchangeLine
}

// An ExchangeLine is the send or the receipt of a message.
type ExchangeLine struct {
	Says       string // such as "sent by node 1"
	Time       model.Stamp
	Quote      screen.Evidence
	IsSelected bool
}

// An ExchangeInput is what an [ExchangePath] is made from.
type ExchangeInput struct {
	Exchange   *model.Exchange
	Selected   model.Position
	Group      *model.Group
	Names      model.NodeNames
	Quote      func(model.Position) model.Quote
	Resolution time.Duration
}

// NewExchangePath describes an exchange.
func NewExchangePath(in ExchangeInput) *ExchangePath {
	x := in.Exchange
	path := &ExchangePath{Title: in.describeOutcome(), Resolution: in.Resolution}
	for _, p := range []*model.Passage{x.Request, x.Response} {
		if p != nil {
			path.Messages = append(path.Messages, in.describeMessage(p))
		}
	}

	path.Notes = in.listNotes()
	return path
}

func (in *ExchangeInput) describeOutcome() string {
	x := in.Exchange
	first := cmp.Or(x.Request, x.Response)
	e := sendOrReceive(first)
	message := answer.NameLine(in.Group, e.Type, e.OfSnapshot)
	text := fmt.Sprintf("%s from %s to %s: %s.", message, in.nameEnd(e.From), in.nameEnd(e.To), nameFate(first))

	isRequest := !e.Type.IsResponse() && e.Type.IsNetwork()
	switch {
	case x.Request == nil:
		return text + " No line shows its request."
	case x.Response != nil && sendOrReceive(x.Response).Reject:
		return text + " Its response, a rejection: " + nameFate(x.Response) + "."
	case x.Response != nil:
		return text + " Its response: " + nameFate(x.Response) + "."
	case isRequest && x.Request.Received != nil:
		return text + " No line shows a response of its own."
	}
	return text
}

func (in *ExchangeInput) nameEnd(id model.NodeID) string {
	if id == 0 {
		return "an unnamed node"
	}
	return phrase.NodeID(in.Names, id)
}

func nameFate(p *model.Passage) string {
	if p.Fate == model.CannotTell {
		return "delivery unknown"
	}
	word, _, _ := describeFate(p.Fate)
	return strings.ToLower(word)
}

func (in *ExchangeInput) describeMessage(p *model.Passage) ExchangeMessage {
	e := sendOrReceive(p)
	why := p.Why
	if p.Ambiguous && why == "" {
		why = "equal messages on this link may be mistaken for it"
	}
	m := ExchangeMessage{Header: describeHeader(e, in.Group, in.Names), Fate: p.Fate, Why: why}

	add := func(verb string, e *model.Event) {
		if e != nil {
			m.Lines = append(m.Lines, ExchangeLine{Says: verb + " by " + phrase.NodeID(in.Names, e.Node), Time: e.Time,
				Quote: screen.QuoteIn(in.Group, in.Quote(e.Pos), ""), IsSelected: e.Pos == in.Selected})
		}
	}
	add("sent", p.Sent)
	add("received", p.Received)
	return m
}

func (in *ExchangeInput) listNotes() (notes []string) {
	x := in.Exchange
	if x.IsUncertain {
		notes = append(notes, "Only their order ties this response to this request, and others were unanswered at the time.")
	}
	if x.Request == nil {
		return notes
	}

	e := sendOrReceive(x.Request)
	if text := in.describeTimes(in.nameEnd(e.To)); text != "" {
		notes = append(notes, text)
	}
	if e.Type == model.MsgApp && e.Has(model.HasIndex) && e.Entries > 0 {
		notes = append(notes, fmt.Sprintf("To follow the entry, select index %d.", e.Unshift(e.Index+1)))
	}
	return notes
}

// describeTimes splits the round trip, or returns "" if the lines do not show it.
func (in *ExchangeInput) describeTimes(responder string) string {
	x := in.Exchange
	span := func(d time.Duration) string { return phrase.Span(d, in.Resolution) }
	switch {
	case in.Resolution >= time.Second, x.RoundTrip == nil && x.Handling == nil:
		return ""
	case x.RoundTrip == nil:
		return fmt.Sprintf("The response took %s on %s.", span(*x.Handling), responder)
	case x.Handling == nil || *x.Handling > *x.RoundTrip:
		return fmt.Sprintf("The round trip took %s.", span(*x.RoundTrip))
	}
	return fmt.Sprintf("The round trip took %s: %s on %s, and %s in the network.",
		span(*x.RoundTrip), span(*x.Handling), responder, span(*x.RoundTrip-*x.Handling))
}

// Exchange writes the fate of each message of an exchange, with its lines and their times.
func Exchange(w io.Writer, x *ExchangePath, o Options) error {
	x = maskInput(x, o)
	p := newPage(o)
	p.resolution = x.Resolution
	p.wrap(nil, styled(strong, x.Title))

	for _, m := range x.Messages {
		word, glyph, t := describeFate(m.Fate)
		p.blank()
		p.wrap([]span{styled(normal, "  "), styled(t, glyph), styled(normal, " ")},
			styled(strong, m.Header), withLeadingSpaces(2, keepTogether(t, word)), withLeadingSpaces(2, styled(faint, m.Why)))
		for _, line := range m.Lines {
			p.writeExchangeLine(&line)
		}
	}

	if len(x.Notes) > 0 {
		p.blank()
		p.wrap(nil, styled(normal, strings.Join(x.Notes, " ")))
	}
	_, err := io.WriteString(w, p.b.String())
	return err
}

func (p *page) writeExchangeLine(line *ExchangeLine) {
	const quotedRows = 3

	says := line.Says
	if line.Time != model.NoStamp {
		says += " at " + formatClock(line.Time, p.resolution)
	}
	spans := []span{styled(normal, says), withLeadingSpaces(2, positionSpan(line.Quote.Source, line.Quote.Line))}
	if line.IsSelected {
		spans = append(spans, withLeadingSpaces(2, keepTogether(strong, "← this line")))
	}

	p.wrap([]span{styled(normal, "    ")}, spans...)
	if line.Quote.Text != "" {
		p.wrapToWidth([]span{styled(normal, "      ")}, p.width, quotedRows, styled(faint, capText(line.Quote.Text)))
	}
}
