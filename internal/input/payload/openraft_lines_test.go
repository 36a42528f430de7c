package payload

import (
	"strings"
	"testing"
)

func TestLineEraser(t *testing.T) {
	const (
		open   = "DEBUG openraft::engine: entries: [T1-N1.1:blank,T1-N1.2:normal:Dear customer,\n"
		closed = "DEBUG openraft::engine: entries: [T1-N1.2:normal:put k]\n"
		crash  = "thread 'main' panicked at src/main.rs:9:5\n"
	)

	for text, want := range map[string]string{
		open + "error 17\nwas ours]\n" + crash: open + "\n\n" + crash,
		open + closed + crash:                  open + closed + crash, // the first line was cut
		closed + crash:                         closed + crash,
	} {
		var whole, byLine LineEraser
		var inParts []byte
		for line := range strings.Lines(text) {
			inParts = append(inParts, byLine.Erase([]byte(line))...)
		}
		if got := whole.Erase([]byte(text)); string(got) != want || string(inParts) != want {
			t.Errorf("got %q, and %q line by line, want %q", got, inParts, want)
		}
	}
}
