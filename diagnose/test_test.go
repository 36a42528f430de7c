package diagnose_test

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/model"
)

// Logs that record several tests have the worst of their outcomes.
func TestOutcomeOfSeveralTests(t *testing.T) {
	const passed, unfinished, failed = model.TestPassed, model.TestUnfinished, model.TestFailed

	for want, outcomes := range map[model.TestOutcome][]model.TestOutcome{
		passed:     {passed, passed},
		unfinished: {passed, unfinished},
		failed:     {unfinished, failed, passed},
	} {
		text := "sending 1->2 MsgApp Term:1 Log:1/1\n"
		for i, outcome := range outcomes {
			text += fmt.Sprintf(`{"raftdiag_test":{"outcome":%q,"package":"kv","name":"Test%d"}}`+"\n", outcome, i)
		}
		path := filepath.Join(t.TempDir(), "trace.log")
		if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}

		logs, err := diagnose.Open(t.Context(), []string{path}, diagnose.Options{Workers: 1})
		if err != nil {
			t.Fatal(err)
		}
		defer logs.Close()

		if got := logs.Test(model.TestRun{}); got != (model.TestRun{Outcome: want}) {
			t.Errorf("%v: got %+v, want %s", outcomes, got, want)
		}
	}
}
