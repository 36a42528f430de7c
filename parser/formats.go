package parser

import (
	"slices"

	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/rules"
)

// A Format is something that Read understands: an envelope (when, who and
// where a line was written) or a dialect (what its words mean). Any dialect
// may occur in any envelope.
type Format = dialect.Format

// Formats lists the built-in formats: first the dialects, including those of packs, then the envelopes.
func Formats() []Format {
	var dialects, envelopes []Format
	for _, f := range dialect.CodedFormats() {
		if f.Class == "dialect" {
			dialects = append(dialects, f)
		} else {
			envelopes = append(envelopes, f)
		}
	}

	for _, d := range rules.BuiltinPacks().Dialects() {
		x := Format{Name: d.Name, Class: "dialect", Doc: d.Doc}
		for _, s := range d.Samples {
			x.Samples = append(x.Samples, s.Line)
		}
		dialects = append(dialects, x)
	}

	for name, doc := range envelope.Descriptions {
		if !slices.ContainsFunc(envelopes, func(f Format) bool { return f.Name == name }) {
			envelopes = append(envelopes, Format{Name: name, Class: "envelope", Doc: doc})
		}
	}
	return append(dialects, envelopes...)
}
