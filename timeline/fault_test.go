package timeline

import (
	"strings"
	"testing"
)

// buildScript returns the timeline of events that are separated by semicolons.
func buildScript(t *testing.T, script string) *Timeline {
	return load(readEvents(t, strings.ReplaceAll(script, ";", "\n"))).Build("")[0]
}

// A client is owed a reply only for its own entry. If the proposal states no term, the append that carries it does.
func TestUntoldTakesTermFromAppend(t *testing.T) {
	for committedTerm, want := range map[string]bool{"1": true, "2": false} {
		lane := buildScript(t, `1 0 proposed index=5; 1 .001 sent 1->2 MsgApp term=1 index=4 entries=1
			1 .002 role role=Follower term=2; 1 .003 entry index=5 term=`+committedTerm+`
			1 .004 applied index=5; 1 60 proposal_timeout index=5`).Lane(1)

		if _, _, got := lane.Untold(shortPatience); got != want {
			t.Errorf("entry 5 commits in term %s: untold is %t, want %t", committedTerm, got, want)
		}
	}
}

var shortPatience = Patience{Rounds: 3}

// Files without timestamps may be in any order, so a rejection in one does not take back an accept in another.
func TestTakenBackNeedsOrder(t *testing.T) {
	for file, want := range map[string]bool{"a.log": true, "b.log": false} {
		lane := buildScript(t, `2@a.log - sent 2->1 MsgAppResp term=1 index=9 reject=false
			2@a.log - sent 2->1 MsgHeartbeatResp term=1
			2@`+file+` - sent 2->1 MsgAppResp term=1 index=7 reject=true
			2@c.log - sent 2->1 MsgHeartbeatResp term=1`).Lane(2)

		if _, _, got := lane.TakenBack(); got != want {
			t.Errorf("the rejection is in %s: taken back is %t, want %t", file, got, want)
		}
	}
}

func TestLostAfterRestart(t *testing.T) {
	for lastIndex, want := range map[string]bool{"5": false, "3": true} {
		life := buildCase(t, "1 1 > 4+1; 2 51.001 > 4+1; 2 51.002 < index=5 reject=false; 1 1.003 < index=5 reject=false; "+
			"2 60 boot term=1 last="+lastIndex)

		r, got := life.findRestart(life.Lane(2), (*Restart).LosesLog)
		if got != want || got && (r.Acknowledged != 5 || r.Last != 3) {
			t.Errorf("restart at %s: lost is %t, from %d to %d", lastIndex, got, r.Acknowledged, r.Last)
		}
	}
}

func TestUnansweredFollowsLastCommit(t *testing.T) {
	life := buildCase(t, "1 1 proposing; 1 1.1 committed commit=5; 1 2 proposing; 1 3 proposing")

	if first, count, _ := life.Unanswered(life.Lane(1), shortPatience); count != 2 || first.Event().Pos.Line != 6 {
		t.Errorf("%d proposals from row %d, want the last 2", count, first.I)
	}
}
