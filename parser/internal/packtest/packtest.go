// Package packtest gives the tests of the parser's packages the sample lines of the built-in packs and envelopes.
package packtest

import (
	"slices"
	"sync"
	"testing"

	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/systems"
)

// samplesByDialect has the lines of each dialect of each pack.
var samplesByDialect = sync.OnceValues(func() (dialects [][]string, err error) {
	for _, name := range systems.Names() {
		file, err := systems.Builtin(name).Lines()
		if err != nil {
			return nil, err
		}

		for _, d := range file.Dialects {
			samples := d.Samples
			for _, r := range d.Rules {
				samples = slices.Concat(samples, r.Samples)
			}
			if d.Otherwise != nil {
				samples = slices.Concat(samples, d.Otherwise.Samples)
			}

			var lines []string
			for _, s := range samples {
				lines = append(lines, s.Line)
			}
			dialects = append(dialects, lines)
		}
	}
	return dialects, nil
})

// SampleLines returns every third sample line, for tests that vary each line in many ways.
func SampleLines(t testing.TB) []string { return everyLine(t, 3) }

// AllLines returns the sample lines of the packs and of the formats that are parsed by Go code.
func AllLines(t testing.TB) []string {
	lines := everyLine(t, 1)
	for _, f := range dialect.CodedFormats() {
		lines = append(lines, f.Samples...)
	}
	return lines
}

func everyLine(t testing.TB, n int) (sample []string) {
	dialects, err := samplesByDialect()
	if err != nil {
		t.Fatal(err)
	}

	for _, lines := range dialects {
		for i := 0; i < len(lines); i += n {
			sample = append(sample, lines[i])
		}
	}
	return sample
}
