package traced

import (
	"fmt"
	"strings"
	"testing"
)

func TestFailureSelectsCause(t *testing.T) {
	const (
		noAgreement, notLinear = "cannot reach agreement", "it is not linearizable"
		beat                   = "heartbeat 1 2 1 1/1 1; heartbeat 1 3 1 1/1 1"
		early                  = "running; propose 1 2/1; commit 1 2/1"
		stuck                  = "running; propose 1 2/1; replicate 1 2 1 1/1 2; replicate 1 3 1 1/1 2\n" +
			"25 times: wait 100ms; heartbeat 1 2 1 2/1 1; heartbeat 1 3 1 2/1 1"
		rejected = "ahead; apply 1 3; snapshot 1 3 1 3; accept 3 1 1 3; apply 3 3; log 1 4/1; 1 proposed index=4 term=1 hash=aa; " +
			"replicate 1 2 1 3/1 4; commit 1 4/1; 1 applied index=4 hash=aa; heartbeat 1 2 1 4/1 4; commit 2 4/1; apply 2 4\n" +
			"20 times: wait 100ms; snapshot 1 3 1 3; accept 3 1 1 3; append 1 3 1 3/1 1 4; reject 3 1 1 3; heartbeat 1 2 1 4/1 4"
	)
	hashed := strings.NewReplacer("apply 1 1", "1 applied index=1 hash=aa", "apply 2 1", "2 applied index=1 hash=aa",
		"apply 3 1", "3 applied index=1 hash=aa").Replace(macros["running"])
	acrossTerms := "running; log 1 2/1; 1 proposed index=2 term=1 hash=aa; replicate 1 2 1 1/1 2; commit 1 2/1; 1 applied index=2 hash=aa; " +
		"heartbeat 1 2 1 2/1 2; commit 2 2/1; apply 2 2"
	for term := 2; term < 14; term++ {
		acrossTerms += fmt.Sprintf("; wait 50ms; elect 1 2 %d 2/1; heartbeat 1 2 %[1]d 2/1 2; save 3 %[1]d 0; heartbeat 1 3 %[1]d 1/1 1", term)
	}
	for _, c := range []struct{ name, script, message, want string }{
		{"fits", early, "1 committed but no quorum", "commit-without-majority UNSAFE"},
		{"unknown failure", early, "oops", "commit-without-majority likely UNSAFE"},
		{"does not fit", early, "want a leader, got none", "UNSAFE"},
		{"named node", "running; apply 2 1", "server 2 apply out of turn", "apply-again"},
		{"other node", "running; apply 2 1", "server 3 apply out of turn", ""},
		{"quiet rule", "running; apply 2 1", noAgreement, ""},
		{"stall", stuck, noAgreement, "no-commit likely no-commit-advance"},
		{"a stuck write keeps its hypothesis", stuck, notLinear, "no-commit-advance"},
		{"a short silence is no broken rule", "running; wait 250ms; 1 stop", noAgreement, ""},
		{"usual pause", "running; wait 300ms; " + beat + "; wait 250ms; 1 stop", noAgreement, ""},
		{"harm that points to a handler", "running; apply 3 9; wait 200ms; propose 1 2/1; elect 2 3 2 1/1; propose 2 2/2; propose 2 3/2; " +
			"append 2 1 2 1/1 2 1; save 1 2 0; log 1 3/2; accept 1 2 2 3; commit 2 3/2; 2 applied index=2 hash=aa; 1 applied index=2 hash=bb",
			"commit index=2 a != b", "commands-differ UNSAFE"},
		{"exclusive commit index", "1 boot term=0 vote=0 last=0 voters=1,2 tracer=overlay covers=term,vote,log,commit,messages; commit 1 1/0; " +
			"boot 2 0 0 0/0; elect 1 2 1 0/0; 1 log last=1 log_term=1; propose 1 1/1; " +
			"append 1 2 1 0/0 1 0; 2 log last=1 log_term=1; accept 2 1 1 1\n" +
			"25 times: wait 100ms; heartbeat 1 2 1 1/1 0", noAgreement, "no-commit likely no-commit-advance"},
		{"one acknowledgement across terms", acrossTerms, noAgreement, "entries-withheld likely"},
		{"rejected entries are not withheld", rejected, noAgreement, "snapshot-not-installed likely"},
		{"service", hashed, notLinear, "service"},
		{"commands unknown", "running", notLinear, ""},
		{"applied twice", hashed + "; 2 applied index=1 hash=aa", notLinear, ""},
		{"commands differ", strings.TrimSuffix(hashed, "aa") + "bb", notLinear, "commands-differ likely UNSAFE"},
	} {
		result := judgeFailed(t, c.script, c.message)
		got := textIf(result.Agreed > 0, "service ")
		if result.IsExplained() {
			got += result.Deviations[0].Rule + " " + string(result.Deviations[0].Certainty)
		}
		got += textIf(len(result.Violations) > 0, " UNSAFE")
		if result.Stall != nil && result.Stall.Point() != nil {
			got += " " + result.Stall.Point().Name
		}
		got = strings.Join(strings.Fields(got), " ")
		if got != c.want {
			t.Errorf("%s: %q, want %q", c.name, got, c.want)
		}
	}
}
