package diagnose_test

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/internal/base/limit"
	"github.com/raftdiag/raftdiag/internal/dev/sweep"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report"
)

// manyGroups returns the logs of three nodes with n groups. Each commits an entry, except the last, whose appends are lost.
func manyGroups(n int) string {
	var b strings.Builder
	second := 0
	say := func(node int, group, fact string) {
		fmt.Fprintf(&b, `{"time":"2025-10-20T12:%02d:%02dZ","node":"%d","group":"%s",%s}`+"\n", second/60, second%60, node, group, fact)
	}
	for i := range n {
		g := fmt.Sprintf("g-%05d", i)
		second = 0
		for node := 1; node <= 3; node++ {
			say(node, g, `"kind":"boot","term":1,"vote":"1","commit":5,"applied":5,"first":1,"last":5,"config":{"voters":["1","2","3"]}`)
		}
		say(1, g, `"kind":"role","role":"Leader","term":1`)
		say(1, g, `"kind":"appended","term":1,"index":6`)
		for to := 2; to <= 3; to++ {
			say(1, g, fmt.Sprintf(`"kind":"sent","type":"MsgApp","from":"1","to":"%d","term":1,"log_term":1,"index":5,"entries":1,"commit":5`, to))
		}
		if i == n-1 {
			for second = 1; second < 60; second++ {
				say(1, g, `"kind":"state","role":"Leader","term":1,"commit":5,"applied":5`)
				for to := 2; to <= 3; to++ {
					say(1, g, fmt.Sprintf(`"kind":"sent","type":"MsgHeartbeat","from":"1","to":"%d","term":1,"commit":5`, to))
				}
			}
			break
		}
		for node := 2; node <= 3; node++ {
			say(node, g, fmt.Sprintf(`"kind":"received","type":"MsgApp","from":"1","to":"%d","term":1,"log_term":1,"index":5,"entries":1,"commit":5`, node))
			say(node, g, fmt.Sprintf(`"kind":"sent","type":"MsgAppResp","from":"%d","to":"1","term":1,"index":6`, node))
			say(1, g, fmt.Sprintf(`"kind":"received","type":"MsgAppResp","from":"%d","to":"1","term":1,"index":6`, node))
		}
		say(1, g, `"kind":"committed","index":6`)
	}
	return b.String()
}

// Up to 1,000 groups are reported in full. Above that, JSON has short rows for the healthy ones, and still round-trips.
func TestVeryManyGroups(t *testing.T) {
	sweep.OnlyFull(t)
	for _, c := range []struct{ groups, whole, short int }{{1000, 1000, 0}, {1002, 2, 1000}} {
		r, err := diagnose.Read(t.Context(), []string{"-"}, diagnose.Options{Stdin: strings.NewReader(manyGroups(c.groups))})
		if err != nil {
			t.Fatal(err)
		}
		if len(r.Groups) != c.groups || r.Verdict == nil || *r.Verdict == model.Healthy {
			t.Fatalf("%d groups, verdict %v", len(r.Groups), r.Summary)
		}
		var b, again bytes.Buffer
		if err := report.JSON(&b, r); err != nil {
			t.Fatal(err)
		}
		var back model.Report
		if err := json.Unmarshal(b.Bytes(), &back); err != nil {
			t.Fatal(err)
		}
		if len(back.Groups) != c.whole || len(back.HealthyGroups) != c.short {
			t.Errorf("%d groups: %d whole, %d short", c.groups, len(back.Groups), len(back.HealthyGroups))
		}
		last := back.Groups[len(back.Groups)-1]
		if last.Verdict != *r.Verdict || len(last.Episodes)+len(last.Hypotheses) == 0 {
			t.Errorf("the group that is not healthy is not told in full: %+v", last)
		}
		if c.short > 0 && (back.HealthyGroups[0].Group != "g-00001" || back.HealthyGroups[0].Summary == "") {
			t.Errorf("the first short row is %+v", back.HealthyGroups[0])
		}
		if err := report.JSON(&again, &back); err != nil || !bytes.Equal(again.Bytes(), b.Bytes()) {
			t.Errorf("the report changed on its way through JSON, %v", err)
		}
	}
}

func TestTooManyServers(t *testing.T) {
	var logs strings.Builder
	for i := range 5001 {
		fmt.Fprintf(&logs, "consul%d | 2026-01-05T09:00:05.000Z [WARN]  agent.server.raft: Election timeout reached, restarting election\n", i)
	}

	r, err := diagnose.Read(t.Context(), []string{"-"}, diagnose.Options{Stdin: strings.NewReader(logs.String())})
	if refusal, ok := errors.AsType[*limit.Error](err); !ok || refusal.What != "servers" || r != nil {
		t.Errorf("got the error %v", err)
	}
}

// A numberedLog has a line for each number up to a million.
type numberedLog struct {
	format string
	lines  atomic.Int64
	rest   bytes.Buffer
}

func (l *numberedLog) Read(b []byte) (int, error) {
	for l.rest.Len() < len(b) && l.lines.Load() < 1e6 {
		fmt.Fprintf(&l.rest, l.format+"\n", l.lines.Add(1))
	}
	return l.rest.Read(b)
}

func TestLimitsStopTheReading(t *testing.T) {
	sweep.OnlyFull(t)
	for _, c := range []struct{ what, format string }{
		{"Raft groups", `{"msg":"sending","node":1,"type":"MsgApp","to":2,"term":2,"group":%d}`},
		{"servers", "consul%d | 2026-01-05T09:00:05.000Z [WARN]  agent.server.raft: Election timeout reached, restarting election"},
		{"node names", `{"kind":"state","node":%d,"role":"Follower","term":2}`},
		{"node names", `{"msg":"sending","node":"n%dx","type":"MsgApp","to":"p%[1]dx","term":2}`},
		{"node names", "2026/01/05 09:00:05 INFO: %x became follower at term 2"},
	} {
		log := &numberedLog{format: c.format}
		l, err := diagnose.Open(t.Context(), []string{"-"}, diagnose.Options{Stdin: log, MaxGroups: 1000})
		if err == nil {
			l.Close()
		}
		if refusal, ok := errors.AsType[*limit.Error](err); !ok || refusal.What != c.what || log.lines.Load() > 100_000 {
			t.Errorf("%s: after %d lines, got the error %v", c.format, log.lines.Load(), err)
		}
	}
}

func TestWithinLimits(t *testing.T) {
	const groups = 21_000
	var replicas, clients strings.Builder
	for i := range groups {
		fmt.Fprintf(&replicas, `{"kind":"state","node":%d,"group":"g%[1]d","role":"Follower","term":2}`+"\n", i+1)
	}

	clients.WriteString("consul | 2026-01-05T09:00:05.000Z [WARN]  agent.server.raft: Election timeout reached, restarting election\n")
	for i := range 5001 {
		fmt.Fprintf(&clients, "web%d | 2026-01-05T09:00:05.000Z [INFO]  listening for requests\n", i)
	}

	for name, log := range map[string]string{"an ID for each replica": replicas.String(), "other programs": clients.String()} {
		l, err := diagnose.Open(t.Context(), []string{"-"}, diagnose.Options{Stdin: strings.NewReader(log), MaxGroups: groups})
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		l.Close()
	}
}
