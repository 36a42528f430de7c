package parser

import (
	"bytes"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/internal/stamp"
	"github.com/raftdiag/raftdiag/parser/internal/template"
)

// A list of envelopes never ends: editors, shells, wrappers and web pages put
// something of their own before a line. Where no known envelope is left and no
// rule fits, the words of the rules are looked for within the text, by their
// anchors. Before them a known
// head is sought, from the inside out: an object of JSON, then the last stamp. What
// is before that head is the prefix; its stamp, level and writer are taken by
// what they look like, and the rest is dropped.

// endsAtMessage are the envelopes whose message begins where they end: nothing else is
// before it.
var endsAtMessage = [envelope.Count]bool{envelope.JSON: true, envelope.ZapConsole: true, envelope.Capnslog: true, envelope.Hclog: true, envelope.Logfmt: true, envelope.NATS: true, envelope.OVS: true}

// readAfterPrefix reads a record in whose message the words of a dialect, or another
// record, begin after something unknown.
func (p *reader) readAfterPrefix(outer *envelope.Record, it *item.Item) item.Outcome {
	s := outer.Msg
	if len(s) < 12 || outer.IsNested || outer.Level != raftdiag.UnknownLevel && endsAtMessage[outer.Envelope] {
		return item.NotRaft
	}
	p.found = p.packs.rules().index().Find(s[:min(len(s), mostSearched)], p.found[:0])
	places, n := p.packs.rules().within(s, p.found)
	if n == 0 {
		return item.NotRaft
	}
	if !p.isRepairing && p.repair(s) != nil {
		return item.NotRaft // it will come again without its damage
	}
	at := places[0]
	line, object := it.Line, bytes.Index(s[:at], []byte(`{"`))
	before := s[:at]
	if object >= 0 {
		before = s[:object]
	}
	around := p.envelopes.ParsePrefix(before)
	try := func(from int, rec envelope.Record) bool {
		inner := &p.deeper
		fields := inner.Fields[:0]
		*inner = rec
		inner.Fields, inner.IsCut, inner.IsNested = fields, outer.IsCut, true
		inner.Msg = s[from:]
		if inner.IsHeadless {
			inner.Msg, inner.Fields = envelope.SplitFields(inner.Msg, inner.IsCut, inner.Fields)
		} else {
			p.envelopes.Open(inner)
		}
		if inner.Time == raftdiag.NoStamp {
			inner.Time, inner.Guess = around.Time, around.Guess
			if inner.Time == raftdiag.NoStamp {
				inner.Time, inner.Guess = outer.Time, outer.Guess
			}
		}
		if inner.Level == raftdiag.UnknownLevel {
			if inner.Level = around.Level; inner.Level == raftdiag.UnknownLevel {
				inner.Level = outer.Level
			}
		}
		if outer.Writer != "" {
			inner.Writer = outer.Writer
		}
		if inner.Writer == "" && around.WriterAt < from {
			inner.Writer = around.Writer
		}
		if inner.Envelope == envelope.Bare {
			inner.Envelope = outer.Envelope
		}
		if outer.Guess != stamp.Exact && inner.Guess == stamp.Exact {
			inner.Zone = stamp.ZoneBetween(outer.Time, inner.Time)
		}
		if p.recorded(inner, it) == item.Raft && it.Dialect != dialect.None {
			it.Guess, it.Zone = inner.Guess, inner.Zone
			return true
		}
		*it = item.Item{Line: line, Row: -1}
		return false
	}
	if object >= 0 {
		if object > 0 && try(object, envelope.Record{}) {
			return item.Raft
		}
		return item.NotRaft
	}
	if stamp := around.Stamp; stamp.To > 0 {
		if from := envelope.HeadStart(s, stamp.From); from > 0 && try(from, envelope.Record{}) {
			return item.Raft
		}
		if try(stamp.To, envelope.Record{Time: stamp.Time, Guess: stamp.Guess}) {
			return item.Raft
		}
	}
	if bracket := bytes.LastIndexByte(s[:at], '['); bracket > 0 && try(bracket, envelope.Record{Time: around.Time, Guess: around.Guess}) {
		return item.Raft
	}
	for _, at := range places[:n] {
		if at > 0 && envelope.CanStartMessage(s[:at], around) && try(at, envelope.Record{Time: around.Time, Guess: around.Guess, IsHeadless: true, Logger: envelope.LoggerBefore(s[:at])}) {
			return item.Raft
		}
	}
	return item.NotRaft
}

// maxPlaces is how many places of a line may be tried as the start of its message.
const maxPlaces = 4

// within finds where the words of these rules begin in a text: the first places, in
// order, and their number.
func (x *ruleIndex) within(s []byte, found []int32) (places [maxPlaces]int, n int) {
	for _, k := range found {
		t := x.rules[k].t
		if t.Weight < minWeightWithin {
			continue
		}
		at := findTemplate(t, s)
		i := 0
		for i < n && places[i] < at {
			i++
		}
		if at < 0 || i == maxPlaces || i < n && places[i] == at {
			continue
		}
		n = min(n+1, maxPlaces)
		copy(places[i+1:n], places[i:])
		places[i] = at
	}
	return places, n
}

// minWeightWithin is how much text a rule must have to be looked for within a line.
const minWeightWithin = 9

// findTemplate is where the template fits within a text, or -1.
func findTemplate(t *template.Template, s []byte) int {
	first := t.Parts[0]
	if first.Text == "" {
		if len(t.Parts) < 2 || t.Parts[1].Text == "" {
			return -1
		}
		i := bytes.Index(s, []byte(t.Parts[1].Text))
		if i < 1 {
			return -1
		}
		at := i
		if first.Sort == template.Any || first.Sort == template.Word {
			for at > 0 && s[at-1] > ' ' && s[at-1] != '"' {
				at--
			}
		} else {
			for at > 0 && first.Sort.Takes(s[at-1]) {
				at--
			}
		}
		if _, ok := t.Fit(s[at:], nil); !ok || at == i {
			return -1
		}
		return at
	}
	for from, tries := 0, 0; tries < 4; tries++ {
		i := bytes.Index(s[from:], []byte(first.Text))
		if i < 0 {
			return -1
		}
		from += i
		if from == 0 || !ascii.InIdentifier[s[from-1]] || !ascii.InIdentifier[first.Text[0]] {
			if _, ok := t.Fit(s[from:], nil); ok {
				return from
			}
		}
		from++
	}
	return -1
}
