package steps_test

import (
	"bytes"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/internal/command/steps"
	"github.com/raftdiag/raftdiag/parser"
)

// scanText scans a file with the given text, and removes the file.
func scanText(t *testing.T, path, text string, o steps.ScanOptions) fs.FS {
	t.Helper()
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	defer os.Remove(path)

	scan := t.TempDir()
	if err := steps.Scan(t.Context(), []string{path}, steps.Dir(scan), o); err != nil {
		t.Fatal(err)
	}
	return os.DirFS(scan)
}

// A status output has several lines, and the report may quote any of them after the file is gone.
func TestKeepsLinesOfStatus(t *testing.T) {
	const metrics = "etcd_server_proposals_committed_total 60\netcd_server_has_leader 0\netcd_server_is_leader 0\n"
	scans := []fs.FS{scanText(t, filepath.Join(t.TempDir(), "m1.txt"), metrics, steps.ScanOptions{Parts: 1, KeepLines: true})}

	var b bytes.Buffer
	if err := steps.Judge(t.Context(), scans, 0, &b, steps.JudgeOptions{}); err != nil {
		t.Fatal(err)
	}
	partial, err := steps.ReadPartial(&b, "partial")
	if err != nil {
		t.Fatal(err)
	}
	m, err := steps.Merge(t.Context(), scans, []*steps.Partial{partial}, steps.MergeOptions{})
	if err != nil {
		t.Fatal(err)
	}
	defer m.Close()

	if got := inJSON(t, m.Report); !strings.Contains(got, "etcd_server_has_leader 0") {
		t.Errorf("the report does not quote the line about the leader:\n%s", got)
	}
}

// A rotated file belongs in the scan of its log.
func TestSplitLogIsRefused(t *testing.T) {
	const line = "2024-05-06T10:11:11Z sending 1->2 MsgApp Term:1 Log:1/1\n"
	dir, o := t.TempDir(), steps.ScanOptions{Parts: 3}

	current := scanText(t, filepath.Join(dir, "n1.log"), line, o)
	rotated := scanText(t, filepath.Join(dir, "n1.log.1"), line, o)
	err := steps.Judge(t.Context(), []fs.FS{current, rotated}, 0, &bytes.Buffer{}, steps.JudgeOptions{})
	if split := new(parser.SplitError); !errors.As(err, &split) || !strings.Contains(err.Error(), "scanned separately") {
		t.Errorf("got %v, want an error about the split log", err)
	}
}
