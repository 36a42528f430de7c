package parser

import (
	"math/rand"
	"testing"

	"github.com/raftdiag/raftdiag/internal/dev/sweep"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/internal/packtest"
)

// TestMutated checks that truncated, spliced and corrupted sample lines cause no panic.
func TestMutated(t *testing.T) {
	lines := packtest.SampleLines(t)
	for _, s := range packtest.LoggerSamples(t) {
		lines = append(lines, s.Line)
	}
	r := rand.New(rand.NewSource(1))
	for range sweep.Size(2_000, 30_000) {
		b := []byte(lines[r.Intn(len(lines))])
		for range 1 + r.Intn(4) {
			i := r.Intn(len(b) + 1)
			switch r.Intn(5) {
			case 0:
				b = b[:i]
			case 1:
				b = b[i:]
			case 2:
				if i < len(b) {
					b[i] = "[]{}\"= :,.<>0aZ\\\x1b|"[r.Intn(18)]
				}
			case 3:
				b = append(b[:i:i], b[min(len(b), i+r.Intn(12)):]...)
			case 4:
				other := lines[r.Intn(len(lines))]
				b = append(b[:i:i], other[r.Intn(len(other)):]...)
			}
		}
		p, it := newReader(), item.Item{}
		p.IsCut = r.Intn(2) == 0
		p.readLine(b, &it)
	}
}
