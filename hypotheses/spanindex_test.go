package hypotheses

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/raftdiag/raftdiag"
)

// The index finds the spans that reading all of them finds, however they overlap.
func TestSpanIndex(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for n := range 60 {
		spans := make([]*span, n)
		for i := range spans {
			from := raftdiag.Stamp(random.IntN(200))
			spans[i] = &span{from: from, to: from + raftdiag.Stamp(random.IntN(20))}
			if random.IntN(10) == 0 {
				spans[i].to = forever
			}
		}
		index := indexSpans(spans)
		for range 50 {
			from := raftdiag.Stamp(random.IntN(240))
			to := from + raftdiag.Stamp(random.IntN(10))
			want := filter(spans, func(s *span) bool { return s.from <= to && s.to >= from })
			if got := index.touching(from, to); !slices.Equal(got, want) {
				t.Fatalf("of %d spans, %d touch %d to %d; want %d", n, len(got), from, to, len(want))
			}
		}
	}
}
