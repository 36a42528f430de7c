package loggers

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/internal/dev/paperraft"
)

var (
	onlyAppends = []paperraft.Type{paperraft.Append}
	onlyReplies = []paperraft.Type{paperraft.AppendReply}

	// habitFaults has one fault for each hypothesis, and none.
	habitFaults = map[string][]paperraft.Fault{
		"healthy": nil,
		"h1":      {{Effect: paperraft.DropBeforeSend, Types: onlyAppends, OnlyFull: true}},
		"h2":      {{Effect: paperraft.DropBeforeSend, Types: onlyReplies}},
		"h3":      {{Effect: paperraft.DropOnWire, Types: onlyReplies}},
		"h4":      {{Effect: paperraft.IgnoreAcks}},
		"h5":      {{Effect: paperraft.FreezeCommit}},
	}
)

// simulateFaults runs three nodes that log everything, with faults that begin after some healthy writes.
func simulateFaults(faults []paperraft.Fault, change func(*paperraft.Config)) *paperraft.Run {
	c := paperraft.Config{Seed: 1, Nodes: 3, Heartbeat: 100 * time.Millisecond, Election: 500 * time.Millisecond, Latency: time.Millisecond,
		Jitter: time.Millisecond, WriteEvery: 200 * time.Millisecond, Duration: 10 * time.Second,
		Dialect: paperraft.Dialect{RPC: true, CallTimeout: 200 * time.Millisecond, SendsAtOnce: true},
		Logging: paperraft.Logging{Matches: paperraft.OnReply, Commits: true, Roles: true}}
	for _, f := range faults {
		f.At = 3 * time.Second
		c.Faults = append(c.Faults, f)
	}
	if change != nil {
		change(&c)
	}
	return paperraft.Simulate(c)
}

func (h habit) render(list []statement) logs {
	files := logs{}
	for _, s := range list {
		name := fmt.Sprintf("node%d.log", s.node)
		for _, line := range h(s) {
			files[name] = append(append(files[name], line...), '\n')
		}
	}
	return files
}

func plainLogs(run *paperraft.Run) logs {
	files := logs{}
	for _, f := range run.Logs() {
		files[f.Name] = f.Data
	}
	return files
}

// A habit of printing changes neither the answer nor the members.
func TestHabits(t *testing.T) {
	for fault, faults := range habitFaults {
		t.Run(fault, func(t *testing.T) {
			t.Parallel()
			run := simulateFaults(faults, nil)
			list, want := paperStatements(t, run), judge(t, "plain", plainLogs(run))
			if want.isCalm() != (faults == nil) || len(want.hypotheses) != len(faults) {
				t.Fatalf("the plain lines give %v", want)
			}

			for name, h := range habits {
				if got := judge(t, strings.ReplaceAll(name, " ", "-"), h.render(list)); got.String() != want.String() || got.nodes != run.Nodes {
					t.Errorf("%s: got %v with %d nodes (%s), want %v", name, got, got.nodes, got.headline, want)
				}
			}

			// Without timestamps the stage may stay open, but not the state.
			if got := judge(t, "untimed", habit(printWithoutTime).render(list)); got.state != want.state || got.contradicts(want) {
				t.Errorf("no timestamps: got %v (%s), want %v", got, got.headline, want)
			}
		})
	}
}

// A habit that hides some lines adds no member, and calls no outage healthy or merely impaired.
func TestLossyHabits(t *testing.T) {
	killed := []paperraft.Fault{{Effect: paperraft.Kill, On: paperraft.TheLeader}, {Effect: paperraft.Kill, On: paperraft.OneFollower}}
	list := paperStatements(t, simulateFaults(killed, nil))
	for name, h := range map[string]habit{"unread-votes": printVotesUnreadably, "unjoined": printUnjoinedNames, "untimed": printWithoutTime} {
		if got := judge(t, name, h.render(list)); got.isCalm() || got.state == "impaired" || got.nodes > 3 {
			t.Errorf("%s: got %v with %d nodes: %s", name, got, got.nodes, got.headline)
		}
	}
}

// The cause of lost messages says what else arrives on their link.
func TestLossCauses(t *testing.T) {
	for name, c := range map[string]struct {
		fault        paperraft.Fault
		othersArrive bool
	}{
		"entries": {paperraft.Fault{Effect: paperraft.DropOnWire, Types: onlyAppends, OnlyFull: true}, true},
		"replies": {paperraft.Fault{Effect: paperraft.DropOnWire, Types: onlyReplies}, false},
	} {
		got := judge(t, name, plainLogs(simulateFaults([]paperraft.Fault{c.fault}, nil)))
		if (got.cause == "packet-loss") != c.othersArrive || got.cause == "flapping-link" {
			t.Errorf("%s: the cause is %q", name, got.cause)
		}
	}
}
