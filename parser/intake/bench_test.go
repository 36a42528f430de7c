package intake

import (
	"strings"
	"testing"
)

// BenchmarkShape measures format detection on a plain log.
func BenchmarkShape(b *testing.B) {
	for name, line := range map[string]string{
		"stamped":   first,
		"unstamped": `ready() HAS_READY for g-0: raft_state=Leader, term=1, commit=0, leader=2`,
		"quotes":    `node1.log:entry "one" said, "and " more; "`,
		"JSON":      `{"level":"info","ts":"2025-03-04T05:06:07.1Z","msg":"a, b","peers":["a","b"]}`,
	} {
		head := []byte(strings.Repeat(line+"\n", headSize/len(line)))
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				if detectFormat(head, true).needsConversion() {
					b.Fatal("converted")
				}
			}
		})
	}
}
