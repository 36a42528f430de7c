package parser

import (
	"fmt"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

// The compiler's diagnostics and the test results yield no events, whatever their colours and the size of the reads. Other lines are not affected.
func TestRustcDiagnostics(t *testing.T) {
	const plain = "warning: unused import: `error`\n" +
		"   --> src/raft.rs:674:5\n" +
		"    |\n" +
		"674 | use raft::error;\n" +
		"    |     ^^^^^^^^^^^\n" +
		"...\n" +
		"680 | error!(\"raft: failed to send to the leader\");\n" +
		"    = note: `#[warn(unused_imports)]` on by default\n" +
		"help: remove it\n" +
		"674 - use raft::error;\n" +
		"\n" +
		`1 | {"node":"1","kind":"boot","term":0}` + "\n" +
		"warning: no color\n" +
		`2 | {"node":"2","kind":"boot","term":0}` + "\n" +
		"test raft::starts ... FAILED\n"
	colored := strings.NewReplacer("warning: unused", "\x1b[1m\x1b[33mwarning\x1b[0m\x1b[1m: unused",
		"-->", "\x1b[1m\x1b[94m-->\x1b[0m", "674 |", "\x1b[1m\x1b[94m674\x1b[0m \x1b[1m\x1b[94m|\x1b[0m").Replace(plain)

	for _, log := range []string{plain, colored} {
		for _, size := range []int{1, 100, 1 << 16} {
			var got []string
			visit := func(e *model.Event) { got = append(got, fmt.Sprint(e.Pos.Line, ":", e.Kind)) }
			options := Options{block: size, Open: func(string, int) func(*model.Event) { return visit }}
			res, err := Read(t.Context(), []string{write(t, "output.log", []byte(log))}, options)
			if err != nil {
				t.Fatal(err)
			}
			res.Close()

			if fmt.Sprint(got) != "[12:boot 14:boot]" {
				t.Errorf("reads of %d bytes of %.20q: %v", size, log, got)
			}
		}
	}
}
