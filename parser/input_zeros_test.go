package parser

import (
	"archive/tar"
	"bytes"
	"runtime"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/internal/dev/sweep"
)

const lostStream = `{"level":"warn","ts":1715000000.5,"msg":"lost TCP streaming connection with remote peer","remote-peer-id":"a1","error":"EOF"}`

// inEveryForm calls test with text as a file, a compressed file, a pipe and the member of an archive.
func inEveryForm(t *testing.T, text string, test func(form, input string, o Options)) {
	var archive bytes.Buffer
	w := tar.NewWriter(&archive)
	if err := w.WriteHeader(&tar.Header{Name: "n1.log", Size: int64(len(text))}); err != nil {
		t.Fatal(err)
	}
	w.Write([]byte(text))
	w.Close()
	test("file", write(t, "n1.log", []byte(text)), Options{})
	test("gzip", write(t, "n1.log.gz", packed(t, text)), Options{})
	test("pipe", "-", Options{Stdin: strings.NewReader(text)})
	test("tar", write(t, "logs.tar", archive.Bytes()), Options{})
}

// An input without line ends is skipped, and is never held in memory.
func TestNoLineEnds(t *testing.T) {
	sweep.OnlyFull(t)
	const size = 16 << 20
	for fill, note := range map[string]string{"\x00": "only zero bytes", "a": "a single line of more than 256 KiB"} {
		inEveryForm(t, strings.Repeat(fill, size), func(form, input string, o Options) {
			var before, after runtime.MemStats
			runtime.ReadMemStats(&before)
			r, _ := collect(t, []string{input}, o)
			longest := 0
			_ = r.Raw(input, func(_ int64, raw []byte) bool { longest = max(longest, len(raw)); return true })
			runtime.ReadMemStats(&after)
			want, limit := note, uint64(2*size)
			switch form {
			case "tar":
				want = "no line of the 1 file"
			case "pipe":
				limit += size // each read has a buffer of its own
			}
			wantError(t, r.Inputs[0], want)
			if n := after.TotalAlloc - before.TotalAlloc; n > limit || longest > maxLine {
				t.Errorf("%s of %q: %d bytes allocated, and a line of %d bytes", form, fill, n, longest)
			}
		})
	}
}

// Rotation by copytruncate leaves zeros before the first line.
func TestZerosBeforeLines(t *testing.T) {
	for _, n := range []int{100, 3 * maxLine} {
		zeros := strings.Repeat("\x00", n)
		inEveryForm(t, zeros+lostStream+"\n"+zeros+strings.Replace(lostStream, "a1", "a2", 1)+"\n", func(form, input string, o Options) {
			r, events := collect(t, []string{input}, o)
			if len(events) != 2 {
				t.Fatalf("%s with %d zeros: %d events, want 2", form, n, len(events))
			}
			for i, e := range events {
				if text := r.Text(e.Pos); e.Pos.Line != int64(i+1) || !strings.HasPrefix(text, `{"level"`) {
					t.Errorf("%s with %d zeros: event %d is at line %d: %q", form, n, i+1, e.Pos.Line, text)
				}
			}
		})
	}
}
