package parser

import (
	"fmt"
	"testing"

	"github.com/raftdiag/raftdiag"
)

func readByRule(t *testing.T, rule, log string) []raftdiag.Event {
	formats, err := ParseFormats("my.yaml", []byte("mapping: {every: ['^{time}', 'me={node}'], rules: ["+rule+"]}"))
	if err != nil {
		t.Fatal(err)
	}
	_, events := collect(t, []string{write(t, "kv.log", []byte(log))}, Options{Formats: formats})
	return events
}

func TestMappedTimeBehindCollector(t *testing.T) {
	for _, times := range []string{"2026-04-01T11:00:00.1Z 2026-04-01T10:00:04.5Z", "2026-04-01T11:00:00.1Z [2026-04-01 10:00:04,500]",
		"2026-04-01T10:00:04.5Z 1775037600"} {
		got := readByRule(t, "{is: commit, text: 'upto={commit}'}", times+" me=1 upto=3\n")
		if got[0].Time.String() != "2026-04-01T10:00:04.5Z" {
			t.Errorf("%s: got %s", times, got[0].Time)
		}
	}
}

func TestMappedListInBrackets(t *testing.T) {
	got := readByRule(t, "{is: start, text: 'all=[{voters}] more=[{learners}]'}", "2026-04-01T10:00:04Z me=1 all=[1, 2, 3] more=[]\n")
	if len(got) != 1 || got[0].Config.String() != "voters=(1 2 3)" {
		t.Errorf("got %v", got)
	}
}

func TestBroadcastIsBounded(t *testing.T) {
	const lines = 200
	log := ""
	for n := range lines {
		log += fmt.Sprintf("2026-04-01T10:00:04Z me=%d ping\n", n+1)
	}
	if got := readByRule(t, "{is: append_sent, text: ping, set: {peer: all}}", log); len(got) > lines {
		t.Errorf("got %d events from %d lines", len(got), lines)
	}
}
