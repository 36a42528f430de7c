package intake

import (
	"bufio"
	"strings"
	"testing"
)

const brokenBetweenWords = `2025-03-04T10:00:01.000Z [INFO] agent.server.raft: entering follower state:
follower="Node at 10.0.0.1:8300 [Follower]" leader-address= leader-id=
2025-03-04T10:00:07.000Z [WARN] agent.server.raft: heartbeat timeout
reached, starting election: last-leader-addr= last-leader-id=
2025-03-04T10:00:08.000Z [INFO] agent.server.raft: entering candidate state:
node="Node at 10.0.0.1:8300 [Candidate]" term=3
2025-03-04T10:00:09.000Z [ERROR] agent.server.raft: failed to save current
term and vote for the election: error="write /opt/consul/raft/raft.db: no
space left on device"
`

func TestWordWrap(t *testing.T) {
	w := wrapOf([]byte(brokenBetweenWords))
	if w == nil {
		t.Fatal("the broken lines were not noticed")
	}
	var lines []string
	err := w.eachUnwrappedLine(bufio.NewReader(strings.NewReader(brokenBetweenWords)), func(line []byte, _ int64) error {
		lines = append(lines, string(line))
		return nil
	})
	if err != nil || len(lines) != 4 || strings.Join(lines, " ") != strings.Join(strings.Fields(brokenBetweenWords), " ") {
		t.Errorf("%v: %q", err, lines)
	}
	stack := strings.Repeat("2025-03-04 10:00:00 ERROR the request to the other server failed\njava.io.IOException: closed\n\tat a.B.c(B.java:1)\n", 4)
	if wrapOf([]byte(stack)) != nil {
		t.Error("exceptions were taken for the rest of their lines")
	}
}

// Commands of one length, each above its output in JSON, are not a text that was broken at that length.
func TestOutputsAreNotWrapped(t *testing.T) {
	var text strings.Builder
	for n := range 6 {
		text.WriteString("$ curl --silent --max-time 2 http://node1:8222/raftz\n{\"state\":\"" + strings.Repeat("x", 70+n) + "\"}\n")
	}
	if w := wrapOf([]byte(text.String())); w != nil {
		t.Errorf("taken to be broken at %d columns", w.columns)
	}
}
