package diagnose_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/diagnose"
)

// Other lines resolve an ambiguous date such as 05/06/2026, also in an export. If none does, a note states the assumption.
func TestSlashedDates(t *testing.T) {
	const event = `"{""node"":""1"",""group"":""stock"",""kind"":""state"",""role"":""Leader"",""term"":4,""commit"":9}"`
	for last, want := range map[string]string{"05/06/2026": "2026-05-06", "06/06/2026": "2026-06-05", "14/06/2026": "2026-06-05", "05/07/2026": "2026-05-06"} {
		name := filepath.Join(t.TempDir(), "export.csv")
		text := "timestamp,pod,message\n05/06/2026 23:59:58,stock-0," + event + "\n05/06/2026 23:59:59,stock-0," + event + "\n" + last + " 23:59:59,stock-0," + event + "\n"
		if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		r, err := diagnose.Files(t.Context(), name)
		if err != nil || r.Inputs[0].First == nil {
			t.Fatalf("%s: no time, %v", last, err)
		}
		noted := strings.Contains(strings.Join(r.Notes, "\n"), "month first was assumed")
		if first := *r.Inputs[0].First; !strings.HasPrefix(first, want) || noted != (last == "05/06/2026") {
			t.Errorf("up to %s: from %s, and not %s; noted: %t", last, first, want, noted)
		}
	}
}
