// Package packtest gives the tests of the parser's packages the sample lines of the built-in packs.
package packtest

import (
	"slices"
	"sync"
	"testing"

	"github.com/raftdiag/raftdiag/systems"
)

var sampleLines = sync.OnceValues(func() (lines []string, err error) {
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
			for i := 0; i < len(samples); i += 3 {
				lines = append(lines, samples[i].Line)
			}
		}
	}
	return lines, nil
})

// SampleLines returns every third sample line, for tests that vary each line in many ways.
func SampleLines(t testing.TB) []string {
	t.Helper()
	lines, err := sampleLines()
	if err != nil {
		t.Fatal(err)
	}
	return slices.Clone(lines)
}
