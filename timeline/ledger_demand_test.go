package timeline

import "testing"

// The first entry of a log waits from its first append, and not from the proposal of the next.
func TestFirstEntryWaitsFromItsAppend(t *testing.T) {
	for entryTerm, want := range map[string]int{"2": 1, "1": 2} {
		tl := buildScript(t, `1 0 role role=Leader term=2; 1 .001 sent 1->2 MsgApp term=2 entries=1 entry_term=`+entryTerm+`
			1 5 proposing; 1 60 proposing`)

		ten := tl.Tenures()[0]
		u := Unsent{Tenure: ten, Proposals: 2, First: Proof{ten.Lane, ten.Begin + 2}, end: ten.End}
		if got := u.toStall().From - ten.Begin; got != want {
			t.Errorf("an entry of term %s: the wait begins at line %d, want %d", entryTerm, got, want)
		}
	}
}
