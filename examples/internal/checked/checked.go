// Package checked tests the logging of an example with raftdiag check.
package checked

import (
	"encoding/json"
	"io"
	"os/exec"
	"testing"
)

// Log pipes the log of a healthy run into the check of the program raftdiag. It fails the test unless the check exits with 0,
// and has nothing to correct or to add.
func Log(t *testing.T, raftdiag string, log io.Reader) {
	t.Helper()
	check := exec.CommandContext(t.Context(), raftdiag, "check", "-o", "json", "-")
	check.Stdin = log
	check.Stderr = t.Output()
	output, err := check.Output()
	if err != nil {
		t.Fatalf("raftdiag check: %v\n%s", err, output)
	}

	var result struct {
		Mistakes, Hints []any
		Missing         any
		Hypotheses      []struct{ Decidable bool }
	}
	if err := json.Unmarshal(output, &result); err != nil {
		t.Fatalf("%v in %s", err, output)
	}

	decidesAll := len(result.Hypotheses) == 5
	for _, h := range result.Hypotheses {
		decidesAll = decidesAll && h.Decidable
	}
	if len(result.Mistakes)+len(result.Hints) > 0 || result.Missing != nil || !decidesAll {
		t.Errorf("want H1 to H5 decidable, without a mistake, a hint or a missing statement, got:\n%s", output)
	}
}
