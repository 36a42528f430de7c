package parser

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/flat"
	"github.com/raftdiag/raftdiag/parser/internal/guess"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/internal/kinds"
	"github.com/raftdiag/raftdiag/parser/internal/mapped"
)

// The table of the kinds of line, and its parts.
type (
	KindTable  = kinds.Table
	LineKind   = kinds.Kind
	LineSample = kinds.Sample
	KindStop   = kinds.Stop
)

// Inspect reads logs for their kinds of line and their coverage, and not for their events. The caller must close the result.
func Inspect(ctx context.Context, inputs []string, o Options) (*Result, error) {
	o.Open, o.Continue, o.Intercept, o.listsAll = nil, nil, nil, true
	return Read(ctx, inputs, o)
}

// Flatten returns a line as the patterns of a mapping see it.
func Flatten(line string) string { return mapped.Flatten([]byte(line)) }

// Continues reports whether a line may belong to the one above it, as the fields of a struct do.
func Continues(line []byte) bool { return flat.Continues(line) }

// WordsOf returns the words that decide the kind of a flat line, sorted.
func WordsOf(line string) []string { return kinds.Words(line) }

// Kinds reads the logs again, and returns the kinds of all their lines. They have no labels.
func (r *Result) Kinds(ctx context.Context) *KindTable {
	return r.collectKinds(ctx, func(*reader, []byte) (string, bool) { return "", true })
}

// UnknownKinds is Kinds for the lines that no built-in rule reads. In a server's log, they must also seem to be about Raft.
// The label of a kind says how it is read, and is empty if it is not. details has the fields and the problem of some labels.
func (r *Result) UnknownKinds(ctx context.Context) (t *KindTable, details map[string][]string) {
	l := &labeller{statements: r.Statements(), labels: map[*item.Statement]string{}, details: map[string][]string{}}
	return r.collectKinds(ctx, l.label), l.details
}

// collectKinds counts the records for which label returns true.
func (r *Result) collectKinds(ctx context.Context, label func(p *reader, record []byte) (string, bool)) *KindTable {
	var c kinds.Collector
	var logs []string
	r.eachLog(ctx, func(p *reader, st *stream) func(model.Position, []byte) {
		line := kinds.Line{Log: len(logs)}
		logs = append(logs, st.sources[len(st.sources)-1].name)

		return func(at model.Position, record []byte) {
			var isCounted bool
			if line.Label, isCounted = label(p, record); !isCounted {
				return
			}
			if found, ok := p.Clock.Find(record, 0); ok {
				line.Time = found.Time
			}
			line.At = at
			c.Add(line, p.withoutRuntimeEnvelope(record))
		}
	})
	return c.Table(logs)
}

// eachLog reads the logs again. open gets a reader for each, and returns the function that takes its records.
func (r *Result) eachLog(ctx context.Context, open func(*reader, *stream) func(at model.Position, record []byte)) {
	for _, st := range r.rewind() {
		res := r.streams[st.sources[0]]
		if st.sources = slices.DeleteFunc(st.sources, (*source).isBinary); len(st.sources) == 0 || res == nil {
			continue
		}

		p := r.formats.reader()
		p.follow(res)
		p.hasRuleLines = st.sources[0].hasRuleLines.Load()
		each := open(p, st)

		var src *source
		var before int64
		eachBlock(ctx, r, st, func(b *block) {
			if b.src != src {
				src, before = b.src, 0
			}
			b.log = res.order()
			before += p.eachRecord(b, func(line int64, record []byte) {
				each(model.Position{Source: src.name, Line: src.originalLine(before + line + 1)}, record)
			})
		})
	}
}

// A labeller says how records are read.
type labeller struct {
	statements []Statement
	labels     map[*item.Statement]string
	details    map[string][]string
}

func (l *labeller) label(p *reader, record []byte) (label string, isListed bool) {
	it, got := p.readRecordAlone(record)
	shape := cmp.Or(it.Shape, p.unread.Shape)
	switch {
	case p.mapper != nil && p.mapper.rule != nil:
		return fmt.Sprintf("rule %d reads it as %s", p.mapper.rule.Number, p.mapper.rule.Names()), true
	case got == item.Raft && it.Shape == nil && it.Dialect != dialect.Freeform && !item.IsUnrecognised(it):
		return "", false
	case shape != nil && (shape.Meaning != "" || shape.Problem != "" || shape.IsRepeat):
		return l.labelStatement(shape.Statement), true
	}

	// Without a built-in format, nothing is known about which lines are Raft's.
	rec := p.openRecord(ascii.CloneWithSpareCapacity(record))
	p.envelopes.Waiting = p.envelopes.Waiting[:0]
	return "", p.use.IsOfProgram() || !p.hasRuleLines || guess.IsAboutRaft(rec) && !guess.IsAboutLease(rec)
}

func (l *labeller) labelStatement(st *item.Statement) string {
	if label, ok := l.labels[st]; ok {
		return label
	}

	i := slices.IndexFunc(l.statements, func(x Statement) bool {
		return x.Text == st.Text && x.Label == st.Label && x.Kind == st.Meaning && x.Type == st.Message
	})
	if i < 0 || len(l.labels) > 16*maxStatements {
		return ""
	}

	x := l.statements[i]
	x.Sample = ""
	l.labels[st], l.details[x.Describe()] = x.Describe(), x.Details(0)
	return l.labels[st]
}

// readRecordAlone parses a record of eachRecord. The built-in readers take a struct on several lines as one line.
func (p *reader) readRecordAlone(record []byte) (*item.Item, item.Outcome) {
	it := &item.Item{}
	p.hit, p.unread.Shape, p.Extra = nil, nil, p.Extra[:0]
	if p.mapper != nil && p.readMapped(record, it) {
		return it, item.Raft
	}

	line, rest, _ := bytes.Cut(record, []byte("\n"))
	line, _, _ = p.joinPrintedFields(line, rest)
	return it, p.readAnyLine(p.trimLine(ascii.CloneWithSpareCapacity(line)), it)
}

// StoppedKinds returns the last line of each kind that was regular, and stops well before the logs end. The last to stop is first.
// It reads the logs again, and returns nil for long ones, which would take several times as long as their diagnosis.
func (r *Result) StoppedKinds(ctx context.Context) []KindStop {
	const mostLines = 1 << 19
	var lines int64
	for _, s := range r.all {
		lines += s.lines
	}
	if lines > mostLines {
		return nil
	}
	return r.Kinds(ctx).Stops()
}
