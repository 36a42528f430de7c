package agree

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

// Steps that worked before a trace reached its size limit say nothing of the failure after it.
func TestCutTraceTicksNoStep(t *testing.T) {
	trace, err := readFile(root + "/internal/dev/calls/testdata/traces/etcd/restart-lost/trace.log.gz")
	if err != nil {
		t.Fatal(err)
	}

	lines := slices.Collect(strings.Lines(string(trace)))
	const kept = 40 // a write is acknowledged, and no node has restarted
	cut := regexp.MustCompile(`"instance".*`).ReplaceAllString(lines[kept], `"op":"cut"}}`)
	path := filepath.Join(t.TempDir(), "trace.log")
	if err := os.WriteFile(path, []byte(strings.Join(lines[:kept], "")+cut), 0o666); err != nil {
		t.Fatal(err)
	}

	s, err := open(t.Context(), model.TestFailed, path)
	if err != nil {
		t.Fatal(err)
	}
	defer s.logs.Close()

	rows := s.report.Answer.Hypotheses
	if len(rows) == 0 || !strings.HasPrefix(rows[0].Counts, "before the cut: ") || strings.Contains(s.screen, "✓") {
		t.Errorf("the rows are %+v:\n%s", rows, s.screen)
	}
}
