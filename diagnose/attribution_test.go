package diagnose_test

import (
	"compress/gzip"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/model"
)

// A hand-written Raft may print one of a library's routine lines. It is not judged by that library's behaviour.
func TestRoutineLineIdentifiesNoLibrary(t *testing.T) {
	log := strings.Repeat("2026-01-01T10:00:00.000001Z  INFO raftnode: accepted connection from 10.0.0.2:40000\n", 9) + newPaperLog().String()
	r, err := diagnose.Read(t.Context(), []string{"-"}, diagnose.Options{Stdin: strings.NewReader(log)})
	if err != nil {
		t.Fatal(err)
	}
	if in := r.Inputs[0]; in.System != model.UnknownSystem || strings.Contains(in.Format, "hashicorp") {
		t.Errorf("the log is attributed to %q, with the format %q", in.System, in.Format)
	}
}

// Another program's line starts a survey of the lines that the pack lacks. A rare one of those is no unread message.
func TestStrayLineInServerLog(t *testing.T) {
	dir := t.TempDir()
	for n := 1; n <= 3; n++ {
		name := fmt.Sprintf("node%d.log", n)
		text := readGzip(t, "../fixtures/real/dqlite-healthy-plain/"+name+".gz")
		text = strings.Replace(text, "\n2026/", "\n1970-01-01 00:00:01 clock helper started\n2026/", 1)
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}

	r, err := diagnose.Files(t.Context(), dir)
	if err != nil {
		t.Fatal(err)
	}
	if r.Verdict == nil || *r.Verdict != model.Healthy {
		t.Errorf("want a healthy cluster, got %q", r.Headline)
	}
}

func readGzip(t *testing.T, name string) string {
	f, err := os.Open(name)
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()

	z, err := gzip.NewReader(f)
	if err != nil {
		t.Fatal(err)
	}
	text, err := io.ReadAll(z)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}
