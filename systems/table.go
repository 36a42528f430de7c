package systems

import (
	_ "embed"
	"errors"
	"slices"

	"github.com/raftdiag/raftdiag/model"
)

//go:generate go run ../internal/dev/packgen/generate

// Detection is how a log shows that a system wrote it.
type Detection struct {
	Detect     List[string] `yaml:"detect" doc:"Texts by which a log shows this system. One that begins with a colon is a port, and counts only in the text of hclog or Go's log."`
	Envelope   string       `yaml:"envelope" doc:"A log that is mostly in this envelope is of this system."`
	Writes     List[string] `yaml:"writes" doc:"The families of lines in the system's logs, if they are not those of its own lines.yaml or of the system that it runs."`
	AssumedFor List[string] `yaml:"assumed_for" doc:"A log of one of these families is of this system if nothing else tells."`
}

// An Entry is the part of a pack that is needed to read a log.
type Entry struct {
	Name, Runs model.System
	Detection
	Dialects []Dialect
	Harmless []HarmlessLine
}

// IsDetectable reports whether a report can name the system. Other packs have only lines.
func (e *Entry) IsDetectable() bool {
	return len(e.Detect)+len(e.AssumedFor) > 0 || e.Envelope != "" || slices.ContainsFunc(e.Dialects, func(d Dialect) bool { return d.Family == "" })
}

// Lines reads the pack's lines.yaml. It is empty if the pack has none.
func (p *Pack) Lines() (*FormatFile, error) {
	lines := &FormatFile{}
	_, err := p.Decode(LinesFile, lines)
	return lines, err
}

// Entry joins the pack's system.yaml with its lines.
func (p *Pack) Entry(lines *FormatFile) Entry {
	return Entry{p.Name, p.Runs, p.Detection, lines.Dialects, lines.Harmless}
}

// An Order is the content of order.yaml, which documents each list.
type Order struct {
	Systems   []model.System `yaml:"systems"`
	Dialects  []string       `yaml:"dialects"`
	Detection []string       `yaml:"detection"`
}

//go:embed order.yaml
var orderFile []byte

// A Table is what go generate compiles into package parser, so that no YAML is parsed at start-up.
type Table struct {
	Order   Order
	Entries []Entry
}

// maxListed is how many sample lines of a dialect a Table keeps, for raftdiag explain.
const maxListed = 16

// BuiltinTable reads all built-in packs. Of the samples it keeps a few lines for each dialect.
func BuiltinTable() (*Table, error) {
	t := &Table{}
	problems := []error{Decode("systems/order.yaml", orderFile, &t.Order)}
	for _, name := range Names() {
		p := Builtin(name)
		lines, err := p.Lines()
		problems = append(problems, err)
		for _, e := range lines.Envelopes {
			problems = append(problems, e.At.Errorf("the envelopes of built-in systems are written in Go, in package parser"))
		}
		for i := range lines.Dialects {
			dropSamples(&lines.Dialects[i])
		}
		t.Entries = append(t.Entries, p.Entry(lines))
	}
	return t, errors.Join(problems...)
}

func dropSamples(d *Dialect) {
	d.Samples = nil
	for i := range d.Rules {
		r := &d.Rules[i]
		if len(r.Samples) > 0 && r.Sign != model.NoiseLine.String() && len(d.Samples) < maxListed {
			d.Samples = append(d.Samples, Sample{Line: r.Samples[0].Line})
		}
		r.Samples, r.Unverified, r.Source = nil, false, ""
	}

	if d.Otherwise != nil {
		d.Otherwise.Samples, d.Otherwise.Unverified = nil, false
	}
}
