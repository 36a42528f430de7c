package mcpserver

import (
	"regexp"
	"testing"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report/redact"
)

func TestTimeline(t *testing.T) {
	c := connect(t, Options{Folders: []string{fixtures + "answers-lost"}})
	c.want("timeline", arguments{}, `^Entry 5 .*is stuck`, `H3 no delivery`)
	c.want("timeline", arguments{"slowest": true}, `^The slowest of \d+ timed writes?:`, `Entry \d+ took .* ms`)

	text := c.want("timeline", arguments{"index": 4}, `^Entry 4 .*is committed`, `network to \d and back`)
	place := regexp.MustCompile(`MsgAppResp .*?(node\d\.log\S*:\d+)`).FindStringSubmatch(text)[1]
	c.want("timeline", arguments{"line": place}, `Its response: delivered`, `this line\n.*`+regexp.QuoteMeta(place))
	c.want("timeline", arguments{"line": place}, `ROLE +TERM +COMMIT +APPLIED`, `\d +leader +\d`)
	c.want("timeline", arguments{"term": 2}, `led term 2`, `CANDIDATE +LAST ENTRY`, `granted=true`)

	c.wantError("timeline", arguments{"term": 99}, "no line shows a candidate or a leader of term 99")
	c.wantError("timeline", arguments{"line": "node9.log:1"}, "0 logs are named")
	c.wantError("timeline", arguments{"line": place, "slowest": true}, "exclude each other")
}

func TestTimelineIsRedacted(t *testing.T) {
	c := connect(t, Options{Folders: []string{fixtures + "answers-lost"}, Redactor: redact.New("key")})
	text := c.want("timeline", arguments{"index": 4}, `!answers-lost`, `!orders-0`)
	place := regexp.MustCompile(`MsgAppResp .*? (\S+:\d+)`).FindStringSubmatch(text)[1]
	c.want("timeline", arguments{"line": place}, `this line`, `!answers-lost`, `!orders-0`)
	c.want("timeline", arguments{"term": 2}, `granted=true`, `!answers-lost`, `!orders-0`)
}

func TestObservationIsNoProvenCause(t *testing.T) {
	a := &model.Answer{State: model.Down, Scope: model.ClusterScope, Cause: new("packet-loss"), Certainty: model.Proven,
		PossibleCauses: []string{"a filter by type", "a size limit"}}
	if got, want := describeFields(a, ""), "state=down scope=cluster cause=packet-loss certainty=possible"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
