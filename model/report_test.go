package model

import "testing"

func TestRank(t *testing.T) {
	harmless := Episode{Impact: NoImpact}
	open := Episode{Impact: SlowedBy}
	over := Episode{Impact: Blocked, FailurePoint: new("no-quorum"), EndAt: &Where{}}
	slow := Episode{Impact: SlowedBy, FailurePoint: new("no-quorum")}
	blocked := Episode{Impact: Blocked, FailurePoint: new("no-quorum")}
	for _, c := range []struct {
		name  string
		group Group
		want  RunVerdict
		worst int // index of the worst episode; -1 for none
	}{
		{"nothing", Group{Verdict: Fault}, Healthy, -1},
		{"no write held up", Group{Episodes: []Episode{harmless, harmless}}, Degraded, 0},
		{"no failure point", Group{Episodes: []Episode{harmless, open}}, Undecided, 1},
		{"a failure point that is over", Group{Episodes: []Episode{open, over}}, Fault, 1},
		{"one that lasts", Group{Episodes: []Episode{over, slow}}, Fault, 1},
		{"one that blocks", Group{Episodes: []Episode{slow, blocked}}, Fault, 1},
		{"an impossible state", Group{Episodes: []Episode{open}, Violations: []Violation{{}}}, Fault, 0},
		{"an unsafe one", Group{Episodes: []Episode{blocked}, Violations: []Violation{{Unsafe: true}, {}}}, Unsafe, 0},
	} {
		if got := c.group.Rank(); got != c.want {
			t.Errorf("%s: %s, want %s", c.name, got, c.want)
		}
		var want *Episode
		if c.worst >= 0 {
			want = &c.group.Episodes[c.worst]
		}
		if got := c.group.WorstEpisode(); got != want {
			t.Errorf("%s: the worst episode is %+v, want number %d", c.name, got, c.worst)
		}
	}
}
