package stress

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"
)

func TestOutputIsSearchedInAnyParts(t *testing.T) {
	c := &clients{Options: &Options{OKText: new(strings.Repeat("stored ", 40))}, workload: newWorkload(time.Now())}
	random, first := rand.New(rand.NewPCG(1, 2)), c.workload.first

	for trial := range 200 {
		text, want := "", []int{}
		for n := first; n < first+20; n++ {
			text += strings.Repeat(".", random.IntN(300))
			if value := c.workload.value(n); random.IntN(2) == 0 {
				text, want = text+value, append(want, n)
			} else {
				text += value[:len(value)-1]
			}
		}
		hasText := trial%2 == 0
		if hasText {
			text += *c.OKText
		}

		o := c.newOutput()
		for part := range slices.Chunk([]byte(text), 1+random.IntN(500)) {
			o.Write(part)
		}
		if !slices.Equal(o.listValues(), want) || o.hasSought != hasText || string(o.head) != text[:mostQuoted] {
			t.Fatalf("trial %d: got %v and %v, want %v and %v", trial, o.listValues(), o.hasSought, want, hasText)
		}
	}
}
