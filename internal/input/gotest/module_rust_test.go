package gotest

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

func TestQuoteRustFindsTheEnclosingFunction(t *testing.T) {
	const source = `impl Node {
    pub(crate) async fn run(
        &mut self,
    ) {
        fn inner() {
            a();
        }
        loop {
            b();
        }
    }
}
const C: u8 = 1;`
	m := Module{Root: t.TempDir()}
	if err := os.WriteFile(filepath.Join(m.Root, "node.rs"), []byte(source), 0o666); err != nil {
		t.Fatal(err)
	}
	for line, want := range map[int]string{6: "inner a();", 9: "run b();", 13: " ", 99: " "} {
		if l := m.QuoteRust(&model.Location{File: "node.rs", Line: line}, time.Time{}); l.Function+" "+l.Source != want {
			t.Errorf("line %d: %+v, want %q", line, l, want)
		}
	}
}
