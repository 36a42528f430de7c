package picture

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/input/journal"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report/screen"
)

// MostLines is how many events an [Input] should have, and how many operations of a journal the page keeps. Each is read again and masked.
const MostLines = 20_000

// A Line is a line of a log or of a journal, which the page can show and search.
type Line struct {
	Source int    `json:"s"` // an index into Model.Sources
	Line   int64  `json:"l"`
	Text   string `json:"x"`
	At     *int64 `json:"t"` // nil if it is unknown
	Node   int    `json:"n"`

	Term    *int64  `json:"term,omitempty"`
	Entries []int64 `json:"index,omitzero"` // the first and the last index that it is about
	Key     string  `json:"key,omitempty"`  // of a client's operation
}

func (b *builder) relative(source string) string { return strings.TrimPrefix(source, b.dir) }

// indexOf returns the index of a source in the model, and adds it if it is new.
func (b *builder) indexOf(source string) int {
	if _, isKnown := b.sources[source]; !isKnown {
		b.sources[source] = len(b.m.Sources)
		b.m.Sources = append(b.m.Sources, b.relative(source))
	}
	return b.sources[source]
}

// quoteLine returns a line as the page shows it. It rereads the text if q has none.
func (b *builder) quoteLine(q model.Quote) model.Quote {
	if q.Text == "" && b.Text != nil {
		q.Text = b.Text(q.Position())
	}
	if b.Mask != nil {
		q.Masked = b.Mask(q.Text)
	}
	q.ShowsPayload = b.Report.ShowsPayloads
	return model.Quote{Source: b.relative(q.Source), Line: q.Line, Text: screen.ShownText(q), Says: q.Says}
}

// lines adds the lines behind the marks, and those that the page searches.
func (b *builder) lines() {
	byPosition := map[model.Position]Line{}
	for _, e := range slices.Concat(b.wanted, b.Events) {
		byPosition[e.Pos] = b.newLine(&e, e.Node.String())
	}

	sayings := b.Sayings[max(len(b.Sayings)-MostLines/4, 0):]
	for _, s := range sayings {
		byPosition[s.Event.Pos] = b.newLine(s.Event, s.Node)
	}
	b.m.LeftLines = b.LeftEvents + len(b.Sayings) - len(sayings)
	records := b.addRecords(byPosition)

	// A compressed log is read fastest in its order.
	positions := slices.SortedFunc(maps.Keys(byPosition), func(x, y model.Position) int {
		return cmp.Or(cmp.Compare(x.Source, y.Source), cmp.Compare(x.Line, y.Line))
	})
	for _, at := range positions {
		if line := byPosition[at]; at.Line > 0 {
			line.Source, line.Line = b.indexOf(at.Source), at.Line
			line.Text = b.quoteLine(model.Quote{Source: at.Source, Line: at.Line, Text: records[at]}).Text
			b.m.Lines = append(b.m.Lines, line)
		}
	}

	timeOf := func(l Line) int64 { return *cmp.Or(l.At, new(int64(0))) }
	slices.SortStableFunc(b.m.Lines, func(x, y Line) int { return cmp.Compare(timeOf(x), timeOf(y)) })
}

// newLine returns the line of an event, without its position and its text.
func (b *builder) newLine(e *model.Event, node string) Line {
	line := Line{Node: b.laneOf(node)}
	if e.Time != model.NoStamp {
		line.At = new(b.at(e.Time))
	}
	if term, isLogged := e.Logged(model.HasTerm); isLogged {
		line.Term = &term
	}

	// An append names the entry before those that it carries.
	if index, isLogged := e.Logged(model.HasIndex); isLogged && e.Type == model.MsgApp {
		if e.Entries > 0 {
			line.Entries = []int64{index + 1, index + int64(e.Entries)}
		}
		return line
	}
	for _, field := range []model.Field{model.HasIndex, model.HasMatch, model.HasLast, model.HasCommit} {
		if index, isLogged := e.Logged(field); isLogged && line.Entries == nil && e.Type != model.MsgApp {
			line.Entries = []int64{index, index}
		}
	}
	return line
}

// addRecords adds the faults and the operations of a stress run, and returns their text.
func (b *builder) addRecords(byPosition map[model.Position]Line) map[model.Position]string {
	if b.ReadJournal == nil {
		return nil
	}

	isWanted, source := map[int64]bool{}, ""
	add := func(at model.Position, time model.Stamp, process, key string) {
		line := Line{Node: b.laneOfProcess(process), Key: key}
		if b.hasClockOfRun() {
			line.At = new(b.at(time))
		}
		byPosition[at], isWanted[at.Line], source = line, true, at.Source
	}

	for _, f := range b.Faults {
		add(f.Event.Pos, f.Event.Time, f.Node, "")
	}
	newest := b.Operations[max(len(b.Operations)-MostLines, 0):]
	for _, o := range slices.Concat(newest, journal.ListMarked(b.Operations)) {
		add(o.At, o.Ended, o.Node, o.Key)
	}
	b.m.LeftLines += len(b.Operations) - len(newest)

	texts := map[model.Position]string{}
	for line, text := range b.ReadJournal(isWanted) {
		texts[model.Position{Source: source, Line: line}] = text
	}
	return texts
}
