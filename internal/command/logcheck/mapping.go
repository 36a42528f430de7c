package logcheck

import (
	"fmt"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/base/text/termtext"
	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/parser"
)

// A Mapping says what each rule of the user's mapping has read.
type Mapping struct {
	File  string        `json:"file"`
	Rules []MappingRule `json:"rules"`
}

// A MappingRule is one of them.
type MappingRule struct {
	Number int    `json:"number"` // from 1
	Is     string `json:"is"`
	Lines  int64  `json:"lines"`
	Sample *Quote `json:"sample"` // nil without lines
	Read   string `json:"read"`   // the holes of the sample
}

func (in *logs) summariseMapping(o *parser.MappingOutcome) *Mapping {
	m := &Mapping{File: o.File}
	for _, r := range o.Rules {
		row := MappingRule{Number: r.Number, Is: r.Is, Lines: r.Lines, Read: r.Read}
		if quotes := in.quoteFlat(r.Sample); len(quotes) > 0 {
			row.Sample = &quotes[0]
		}
		m.Rules = append(m.Rules, row)
	}
	return m
}

// quoteFlat returns some lines as the patterns see them.
func (in *logs) quoteFlat(lines ...parser.MappedLine) (quotes []Quote) {
	const longest = 600 // runes; the rest of a longer line is payload
	for _, l := range lines {
		text := l.Text
		if !in.showsPayloads {
			text = in.read.MaskFlat(l.At, text)
		}
		if runes := []rune(text); len(runes) > longest {
			text = string(runes[:longest]) + "…"
		}
		if !l.At.IsZero() {
			quotes = append(quotes, Quote{Source: l.At.Source, Line: l.At.Line, Text: text, isFlat: true,
				isListed: in.read.Masker().IsListed(l.Text)})
		}
	}
	return quotes
}

func nameRule(r parser.RuleOutcome) string { return fmt.Sprintf("Rule %d (%s)", r.Number, r.Is) }

// isMapped reports whether a mapping has read the logs.
func (in *logs) isMapped() bool { return in.mapping != nil && in.mapping.Files > 0 }

// inWordsOfMapping replaces the names of statements and keys in a text by those of a mapping.
var inWordsOfMapping = func() *strings.Replacer {
	pairs := []string{`no "sending message" for it`, "no line for sending it", `no "received message" for it`, "no line for its arrival"}
	for _, m := range slices.Backward(stage.Meanings) { // the name of a reply begins with that of its request, and must come first
		if m.Stage != nil {
			pairs = append(pairs, describe(m.Stage, m.Type), m.Name)
		}
	}

	pairs = append(pairs, describe(stage.Sending, nil), "a sent message", describe(stage.Received, nil), "a received message",
		describe(stage.Proposing, nil), stage.Proposal.Name)
	for _, k := range []stage.Key{stage.PrevLogIndex, stage.PrevLogTerm, stage.Success} {
		pairs = append(pairs, k.String(), k.Hole().String())
	}
	return strings.NewReplacer(pairs...)
}()

// mappedRemedies replace the remedies that ask for other log statements, if the lines were read by a mapping.
var mappedRemedies = map[*rule]string{
	swappedEnds:       "Check _sent and _received in each rule. {node} is the writer of the line, and {peer} the other end.",
	peerIsSelf:        "Capture the other end as {peer}.",
	twoSpellings:      "Capture {peer} in the spelling of {node}, or join the two with {alias} or names.",
	votersWithoutSelf: "Capture a list as {voters} only if it has the node itself.",
	loggedTwice:       "Map only one of the lines that the node logs for a message: the fullest that every message gets.",
	offByOne:          "Shift the index, as in {match-1} or {prev+1}, or write first_index: 0.",
	endsDisagree:      "Capture the same value of the message in both rules.",
	missingLog:        "Pass the logs of all nodes, and capture {peer} in the spelling of {node}.",
	oneEnd:            "Add a rule if the program logs it.",
	missingKeys:       "Capture what the line shows, or set what it implies.",
	unequalCounts:     "Map each message once at each end, also heartbeats and rejections.",
	coarseTimes:       "Capture {time} under every, with its fraction.",
}

// rewordForMapping makes a finding about statements one about the rules that stand for them.
func rewordForMapping(u *rule, f *Finding) {
	if remedy, ok := mappedRemedies[u]; ok {
		f.Text, f.Remedy = inWordsOfMapping.Replace(f.Text), remedy
	}
}

// write writes a row for each rule, and with isFull its line.
func (m *Mapping) write(p *page, isFull bool) {
	// A longer name than this moves the text of its own row only.
	const widestName = len("vote_response_received")

	rows, nameWidth := [][]string{{"RULE", "LINES"}}, len("IS")
	for _, r := range m.Rules {
		rows = append(rows, []string{fmt.Sprint(r.Number), phrase.Count(r.Lines)})
		nameWidth = max(nameWidth, min(len(r.Is), widestName))
	}

	lines, numberWidth := termtext.Table(rows, 0, 1), termtext.Measure(rows)[0]
	p.line(faint, lines[0]+"  "+termtext.Pad("IS", nameWidth)+"  ONE LINE, AS READ")

	for i, r := range m.Rules {
		head, limit := lines[i+1]+"  "+termtext.Pad(r.Is, nameWidth)+"  ", 2
		if isFull {
			limit = 0
		}
		p.wrap(plain, head, r.Read, min(len(head), p.width/2), limit)
		if isFull && r.Sample != nil {
			p.wrap(place, fmt.Sprintf("%*s%s:%d  ", numberWidth+4, "", r.Sample.Source, r.Sample.Line), r.Sample.Text, numberWidth+6, 0)
		}
	}
}
