package main

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/tidwall/gjson"
)

// A restartScene is a cluster whose leader, node 1, sends no entry after its tenth. Times are in rounds of 250 ms.
type restartScene struct {
	restartOf3 int // with an empty log
	deathOf2   int
}

func (c restartScene) log() string {
	var b strings.Builder
	now := time.Date(2026, 3, 4, 0, 0, 0, 0, time.UTC)
	say := func(node int, message, fields string, args ...any) {
		now = now.Add(time.Millisecond)
		fmt.Fprintf(&b, "time=%s level=INFO msg=%q node=%d %s\n", now.Format(time.RFC3339Nano), message, node, fmt.Sprintf(fields, args...))
	}
	exchange := func(peer, previous, entries, commit int) {
		const request = "peer=%d type=AppendEntries term=1 prev_log_index=%d entries=%d commit=%d"
		const reply = "peer=%d type=AppendEntriesReply term=1 success=true"
		say(1, "sending message", request, peer, previous, entries, commit)
		say(peer, "received message", request, 1, previous, entries, commit)
		say(peer, "sending message", reply, 1)
		say(1, "received message", reply, peer)
	}

	for node := 1; node <= 3; node++ {
		say(node, "starting node", "term=0 last_index=0 voters=1,2,3")
	}
	for index := 1; index <= 10; index++ {
		say(1, "proposed", "index=%d term=1", index)
		exchange(2, index-1, 1, index-1)
		exchange(3, index-1, 1, index-1)
		say(1, "committed", "commit=%d", index)
	}

	const idleRounds = 10
	for round := 1; round <= 60; round++ {
		now = now.Add(250 * time.Millisecond)
		if round == c.restartOf3 {
			say(3, "starting node", "term=1 last_index=0 voters=1,2,3")
		}
		if round > idleRounds {
			say(1, "proposed", "index=%d term=1", 10+round-idleRounds)
		}
		if round < c.deathOf2 {
			exchange(2, 0, 0, 10)
		}
		exchange(3, 0, 0, 10)
	}
	return b.String()
}

func TestLostLogDoesNotExplainEarlierOutage(t *testing.T) {
	const never = 1000
	for name, c := range map[string]struct {
		restartScene
		isCause bool
	}{
		"restart during the outage":    {restartScene{30, never}, false},
		"restart before the outage":    {restartScene{5, never}, true},
		"no majority without the node": {restartScene{30, 25}, true},
	} {
		var stdout, stderr strings.Builder
		run(t.Context(), []string{"analyze", "-o", "json"}, strings.NewReader(c.log()), &stdout, &stderr)

		a := gjson.Get(stdout.String(), "answer")
		loss := a.Get(`deviations.#(rule=="log-lost")`)
		if a.Get("state").Str != "down" || !loss.Exists() || loss.Get("explains").Bool() != c.isCause {
			t.Errorf("%s: %s %s", name, a.Get("[state,cause,headline,because,also]"), &stderr)
		}
	}
}
