package parser

import (
	"slices"
	"strings"
	"testing"
)

var hashicorpLines = []string{
	`2026-03-02T10:00:01.000Z [WARN]  raft: heartbeat timeout reached, starting election: last-leader-addr=10.0.0.11:8300 last-leader-id=alpha`,
	`2026-03-02T10:00:02.000Z [INFO]  raft: entering candidate state: node="Node at 10.0.0.12:8300 [Candidate]" term=3 and nothing else`,
	`2026-03-02T10:00:03.000Z [ERROR] raft: failed to heartbeat to: peer=10.0.0.113:8300 error="dial tcp 10.0.0.113:8300: connection refused"`,
	`2026-03-02T10:00:04.000Z [WARN]  raft: Election timeout reached, restarting election before the candidate heard from any voter`,
	`2026-03-02T10:00:05.000Z [WARN]  raft: failed to contact quorum of nodes, stepping down while entering the follower state`,
}

func damagedLog(cut func(string) string) []byte {
	var text []byte
	for _, line := range hashicorpLines {
		text = append(text, cut(line)+"\n"...)
	}
	return text
}

func TestFindDamage(t *testing.T) {
	for name, c := range map[string]struct {
		cut  func(string) string
		want Damage
	}{
		"whole":                    {func(s string) string { return s }, NoDamage},
		"logged without a prefix":  {func(s string) string { return s[39:] }, NoDamage},
		"a pager's marker":         {func(s string) string { return s[:79] + ">" }, CutEnds},
		"within the year":          {func(s string) string { return s[2:] }, CutStarts},
		"within the time":          {func(s string) string { return s[16:] }, CutStarts},
		"within the level":         {func(s string) string { return s[28:] }, CutStarts},
		"within the message":       {func(s string) string { return s[41:] }, CutStarts},
		"at both ends of a window": {func(s string) string { return s[16:100] }, CutStarts},
	} {
		if got, _ := findDamage(damagedLog(c.cut)); got != c.want {
			t.Errorf("%s: damage %d, want %d", name, got, c.want)
		}
	}
}

func TestCutBetweenFields(t *testing.T) {
	if got, _ := findDamage(slices.Repeat(damagedLog(func(s string) string { return s[38:] }), 4)); got != CutStarts {
		t.Errorf("damage %d, want %d", got, CutStarts)
	}
}

// A truncated address is not taken for a node.
func TestCutAddress(t *testing.T) {
	for _, marker := range []string{"", ">", "…"} {
		_, events := collect(t, []string{write(t, "n1.log", damagedLog(func(s string) string { return s[:77] + marker }))}, Options{})
		for _, e := range events {
			if y := e.Symptom; y != nil && slices.ContainsFunc(y.Peer, func(w string) bool { return strings.HasPrefix(w, "10.0.0.1") }) {
				t.Errorf("marker %q: line %d names the peer %v", marker, e.Pos.Line, y.Peer)
			}
		}
	}
}

// Whole lines of key=value are often equally wide.
func TestSameLastKeyIsNoCut(t *testing.T) {
	var text []byte
	for _, pod := range []string{"alpha", "bravo", "delta"} {
		text = append(text, "[pod/"+pod+"] 2026-03-02T10:00:01.000Z sending message node=1 peer=2 type=AppendEntries commit=7\n"...)
	}
	if got, width := findDamage(text); got != NoDamage || width != 0 {
		t.Errorf("damage %d at column %d, want none", got, width)
	}
}
