package history

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/model"
)

// The index agrees with a linear scan, however the spans overlap.
func TestSpanIndex(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for n := range 60 {
		spans := make([]*Span, n)
		for i := range spans {
			from := model.Stamp(random.IntN(200))
			spans[i] = &Span{From: from, To: from + model.Stamp(random.IntN(20))}
			if random.IntN(10) == 0 {
				spans[i].To = Forever
			}
		}
		index := indexSpans(spans)
		for range 50 {
			from := model.Stamp(random.IntN(240))
			to := from + model.Stamp(random.IntN(10))
			want := generic.Filter(spans, func(s *Span) bool { return s.From <= to && s.To >= from })
			if got := index.Touching(from, to); !slices.Equal(got, want) {
				t.Fatalf("of %d spans, %d touch %d to %d; want %d", n, len(got), from, to, len(want))
			}
		}
	}
}
