package logs_test

import (
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/hypotheses/internal/accounts/logs"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/internal/dev/corpus"
	"github.com/raftdiag/raftdiag/timeline"
)

// Each count is what its sentence calls it.
func TestCountsOfSentences(t *testing.T) {
	const start = "1 config voters=1,2,3\n1 state role=Leader term=2 commit=2 lead=1\n"
	for name, test := range map[string]struct{ script, want string }{
		"a frozen leader is deposed without a line": {`
			1 sent type=MsgApp from=1 to=2 term=2 index=2 commit=2 entries=0
			1 sent type=MsgHeartbeat from=1 to=2 term=2 commit=2
			1 proposing
			1 received type=MsgVote from=2 to=1 term=3
			repeat 20
			sleep 1s
			1 proposing
			1 received type=MsgVote from=2 to=1 term=4
			end`,
			"leader 1 of term 2 receives a proposal, and its Raft loop sends nothing after that"},

		"the last response comes after 4 more requests": {`
			repeat 5
			1 sent type=MsgHeartbeat from=1 to=3 term=2 commit=2
			end
			1 received type=MsgHeartbeatResp from=3 to=1 term=2
			repeat 60
			1 sent type=MsgHeartbeat from=1 to=2 term=2 commit=2
			1 received type=MsgHeartbeatResp from=2 to=1 term=2
			1 sent type=MsgHeartbeat from=1 to=3 term=2 commit=2
			sleep 100ms
			end`,
			"node 3 has not responded to the last 60 requests from leader 1"},
	} {
		lines := corpus.RunScript(t, start+strings.ReplaceAll(strings.TrimSpace(test.script), "\t", ""))
		lines.Visit(lines.Groups()[0], func(lives []*timeline.Timeline) {
			if found := logs.Judge(lives, check.Options{}).Episodes; len(found) == 0 || found[0].Summary != test.want {
				t.Errorf("%s: got %+v, want %q", name, found, test.want)
			}
		})
	}
}
