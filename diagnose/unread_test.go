package diagnose_test

import (
	"archive/tar"
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/model"
)

// Events that cannot be read may be the fault: the run does not pass for healthy.
func TestUnreadEvents(t *testing.T) {
	for _, listUnread := range []int{0, 10, 200} {
		var b strings.Builder
		for i := range 200 {
			commit := fmt.Sprint(i)
			if i < listUnread {
				commit = `"none"`
			}
			fmt.Fprintf(&b, `{"time":"2026-03-04T05:06:07.%03dZ","node":"1","group":"stock","kind":"state","role":"Leader","term":4,"commit":%s}`+"\n", i, commit)
		}
		name := filepath.Join(t.TempDir(), "events.jsonl")
		if err := os.WriteFile(name, []byte(b.String()), 0o600); err != nil {
			t.Fatal(err)
		}
		r, err := diagnose.Files(t.Context(), name)
		if err != nil && !errors.Is(err, diagnose.ErrNothingRead) {
			t.Fatal(err)
		}
		healthy := r.Verdict != nil && *r.Verdict == model.Healthy
		if healthy != (listUnread == 0) || r.Inputs[0].Garbled != int64(listUnread) {
			t.Errorf("with %d unread events: %s, %d garbled", listUnread, r.Headline, r.Inputs[0].Garbled)
		}
	}
}

// A log or an archive that ends early may have lost the lines of the fault.
func TestIncompleteInput(t *testing.T) {
	logs := os.DirFS("../fixtures/real/etcd-healthy-plain")
	log, err := fs.ReadFile(logs, "node1.log.gz")
	var archive bytes.Buffer
	w := tar.NewWriter(&archive)
	if err := errors.Join(err, w.AddFS(logs), w.Close()); err != nil {
		t.Fatal(err)
	}
	for name, whole := range map[string][]byte{"node1.log.gz": log, "logs.tar": archive.Bytes()} {
		for want, content := range map[model.RunVerdict][]byte{model.Healthy: whole, model.Undecided: whole[:len(whole)*3/4]} {
			path := filepath.Join(t.TempDir(), name)
			if err := os.WriteFile(path, content, 0o600); err != nil {
				t.Fatal(err)
			}
			r, err := diagnose.Files(t.Context(), path)
			if err != nil {
				t.Fatal(err)
			}
			if *r.Verdict != want {
				t.Errorf("%d of %d bytes of %s: %s, want %s", len(content), len(whole), name, *r.Verdict, want)
			}
		}
	}
}
