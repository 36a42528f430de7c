package lab

import (
	"bytes"
	"regexp"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/cluster"
)

// The transport voice has a line for each message that left or arrived, none for
// one that was dropped before the transport, and none of the Ready loop.
func TestTransportVoice(t *testing.T) {
	r := run(t, "dropped-before-send", 2)
	var sent, received, withheld int
	for _, m := range r.Truth.Messages {
		received += len(m.Arrivals)
		if m.Fate == cluster.Withheld {
			withheld++
		} else {
			sent++
		}
	}
	text := joinLogs(r, "transport")
	count := func(verb string) int {
		return len(regexp.MustCompile(verb+` \w+-(>|\\u003e)\w+ Msg`).FindAllString(text, -1))
	}
	if withheld == 0 || count("send") != sent || count("recv") != received {
		t.Errorf("%d sends and %d receives are printed; %d left, %d arrived, %d were withheld", count("send"), count("recv"), sent, received, withheld)
	}
	if word := regexp.MustCompile(`ready\(\)|matched|became|newRaft`).FindString(text); word != "" {
		t.Errorf("the transport prints %q", word)
	}
}

// The mixed voice has the Ready loop and the start line of either library.
func TestMixedVoice(t *testing.T) {
	for seed, start := range map[uint64]string{2: "newRaft, raft_id: ", 6: " [peers: ["} {
		text := joinLogs(run(t, "healthy", seed), "mixed")
		for _, want := range []string{start, "became leader at term 2", "Created Raft replica", "HAS_READY", "Outgoing messages"} {
			if !strings.Contains(text, want) {
				t.Errorf("seed %d: no line contains %q", seed, want)
			}
		}
	}
}

// Only a confirmed point counts, and only where the voice can show it.
func TestScoreVoice(t *testing.T) {
	tally := Tally{Marks: []*Scorecard{
		{Case: "drop-requests", Expect: "no-delivery", Grade: Near, Points: []string{"no-delivery"}},
		{Case: "drop-requests", Expect: "no-delivery", Grade: Near},
		{Case: "drop-requests", Expect: "no-delivery", Grade: Wrong, Points: []string{"no-delivery", "no-leader"}},
		{Case: "slow-apply", Expect: "apply-stalled", Grade: Unknown},
		{Case: "healthy", ExpectHealthy: true, Grade: Wrong},
		{Case: "healthy", ExpectHealthy: true, Verdict: "undecided"},
	}}
	for _, m := range tally.Marks {
		m.Tool, m.Damage = "raftdiag", "transport"
	}
	want := VoiceScore{Shown: 3, Right: 1, Others: 1, Wrong: 1, Healthy: 2, FalseAlarms: 1, Undecided: 1}
	if got := tally.ScoreVoice(cluster.Transport); got != want {
		t.Errorf("got %+v, want %+v", got, want)
	}
}

func joinLogs(r *Run, damage string) string {
	d, _ := DamageByName(damage)
	var all bytes.Buffer
	for _, f := range r.Logs(d) {
		all.Write(f.Data)
	}
	return all.String()
}
