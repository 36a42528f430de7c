package lab

import (
	"strings"
	"testing"
)

// Each hand-written style logs both sends and receives, and the nodes of one process share a clock.
func TestOwnStyles(t *testing.T) {
	r := run(t, "drop-responses", 1)
	for name, want := range map[string][]string{
		"own-counter": {" S2 -> S0 RequestVote term=", " S0 <- S2 AppendEntries term=",
			" S0 -> S2 AppendEntriesReply term=2 success=true matchIndex="},
		"own-record": {"Sending AppendEntries[term=", "Sending AppendEntriesReply[term=2, success=true, matchIndex="},
		"own-debug":  {"send to 1: AppendEntries {\n    term: ", "    leader_commit: "},
	} {
		d, ok := DamageByName(name)
		if !ok {
			t.Fatalf("no damage is called %s", name)
		}
		var all strings.Builder
		for _, f := range r.Logs(d) {
			all.Write(f.Data)
		}
		for _, w := range want {
			if !strings.Contains(all.String(), w) {
				t.Errorf("%s: %q is missing", name, w)
			}
		}
	}
	d, _ := DamageByName("own-counter")
	before := ""
	for _, l := range r.Logs(d)[0].Lines {
		stamp, _, _ := strings.Cut(l.Text, " ")
		if len(stamp) >= 6 && len(stamp) == len(before) && stamp < before {
			t.Fatalf("%s comes after %s", stamp, before)
		}
		before = stamp
	}
}
