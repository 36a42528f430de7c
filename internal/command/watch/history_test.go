package watch

import (
	"bytes"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/charmbracelet/x/ansi"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/dev/paperraft"
	"github.com/raftdiag/raftdiag/internal/dev/sweep"
)

var lostAppends = paperraft.Fault{Effect: paperraft.DropOnWire, Types: []paperraft.Type{paperraft.Append}, OnlyFull: true}

// during returns a fault that lasts from one second to another, or to the end if that is 0.
func during(f paperraft.Fault, from, to int) paperraft.Fault {
	f.At, f.For = time.Duration(from)*time.Second, time.Duration(max(to-from, 0))*time.Second
	return f
}

// simulate returns the logs of three nodes that take a write every 400 ms.
func simulate(seconds int, faults ...paperraft.Fault) map[string][]byte {
	run := paperraft.Simulate(paperraft.Config{Seed: 1, Nodes: 3, Faults: faults, Duration: time.Duration(seconds) * time.Second,
		Heartbeat: 200 * time.Millisecond, Election: time.Second, Latency: time.Millisecond, WriteEvery: 400 * time.Millisecond,
		Dialect: paperraft.Dialect{OwnHeartbeats: true, SendsAtOnce: true, NoOp: true, Reply: paperraft.MatchIndex},
		Logging: paperraft.Logging{Matches: paperraft.OnChange, Commits: true, Roles: true, ProposalIndex: true}})

	logs := map[string][]byte{}
	for _, f := range run.Logs() {
		logs[f.Name] = f.Data
	}
	return logs
}

// Each incident and each recovery gets one short line, in order, and a member that is down keeps the cluster from being healthy.
func TestEachIncidentIsAnnounced(t *testing.T) {
	sweep.OnlyFull(t)
	t.Parallel()
	killed := paperraft.Fault{Effect: paperraft.Kill, On: paperraft.Majority}
	dead := paperraft.Fault{Effect: paperraft.Kill, On: paperraft.OneFollower}
	updates := replay(t, simulate(70, during(lostAppends, 8, 18), during(killed, 24, 36), during(dead, 52, 0)), 0)

	var got []string
	for _, u := range updates {
		for _, n := range u.News {
			if n.News != Explained {
				got = append(got, fmt.Sprint(strings.Fields(n.String())[3], " ", n.News))
			}
			if line := n.String(); ansi.StringWidth(line) > lineWidth {
				t.Errorf("too long: %s", line)
			}
		}
	}

	const want = "DOWN begins, RECOVERED ended, DOWN begins, RECOVERED ended, IMPAIRED begins"
	if s := strings.Join(got, ", "); s != want {
		t.Errorf("got  %s\nwant %s", s, want)
	}
	if last := updates[len(updates)-1]; last.Healthy() || last.Calm {
		t.Error("it is healthy with a dead member")
	}
}

// watchInSteps diagnoses one merged log after every few seconds of it, and keeps only the given number of bytes.
func watchInSteps(t *testing.T, logs map[string][]byte, hold int64, seconds int) (last Update, news []Change) {
	w := newWatcher(Options{Inputs: []string{"-"}, Hold: hold})
	pipe := &logFile{name: "-", log: "-", pipe: true}
	w.files.parts = []*logFile{pipe}

	const step = 3 * time.Second
	start := time.Date(2025, time.March, 4, 10, 0, 0, 0, time.UTC)
	for now := start.Add(step); now.Sub(start) <= time.Duration(seconds)*time.Second; now = now.Add(step) {
		stamp := []byte(`{"time":"` + now.Format("2006-01-02T15:04:05"))
		for name, text := range logs {
			n := 0
			for line := range bytes.Lines(text) {
				if bytes.Compare(line, stamp) < 0 {
					n += len(line)
				}
			}
			w.files.addChunk(pipeChunk{part: pipe, data: text[:n]})
			logs[name] = text[n:]
		}

		last = w.updateAfter(w.runDiagnosis(t.Context(), w.files.snapshot(), 0), now)
		news = append(news, last.News...)
	}
	return last, news
}

// When its lines are dropped, an incident that is over stays as a summary, and one that lasts keeps its start.
func TestDroppedLines(t *testing.T) {
	sweep.OnlyFull(t)
	t.Parallel()
	frozen := paperraft.Fault{Effect: paperraft.FreezeCommit}
	u, news := watchInSteps(t, simulate(90, during(lostAppends, 8, 18), during(frozen, 36, 0)), 2*pieceSize, 90)
	if first := oldestLineTime(u.Report); first.Second() < 40 && first.Minute() == 0 {
		t.Fatalf("the lines are kept from %v", first)
	}

	for _, n := range news {
		if n.News == Withdrawn {
			t.Errorf("withdrawn: %s", n)
		}
	}
	if list := u.incidents; len(list) != 2 || list[0].Open || list[0].Start.Second() != 8 || !list[1].Open || list[1].Start.Second() != 36 {
		t.Fatalf("got %+v", list)
	}
	if since := phrase.ParseTime(u.Report.Answer.Since); !since.Equal(u.incidents[1].Start) {
		t.Errorf("the answer begins at %v", since)
	}

	view := strings.Join(renderScreen(u, nil, time.Time{}, 120, 50, false), "\n")
	if !strings.Contains(view, "It began at 2025-03-04 10:00:36") || !strings.Contains(view, "10:00:08  DOWN") {
		t.Error(view)
	}
}

// An outage that messages have shown did happen, even if it is too brief to be in the report once it is over.
func TestBriefOutageIsNotWithdrawn(t *testing.T) {
	var l incidentTracker
	var got []changeKind
	start := time.Unix(1000, 0)
	for second := range 20 {
		now := start.Add(time.Duration(second) * time.Second)
		var found []incident
		if second < 4 {
			found = []incident{{Groups: []string{""}, Verdict: "fault", Start: start, Open: true, label: "DOWN", isListed: true}}
		}

		l.isAllClear = found == nil
		l.observe(found, now, now)
		for _, n := range l.takeChanges(now, false) {
			got = append(got, n.News)
		}
	}

	if fmt.Sprint(got) != "[begins ended]" {
		t.Errorf("got %v", got)
	}
}

// Once steady logs stop, the live view no longer says that writes commit. It has one table, without a column that no line fills.
func TestViewOfStoppedLogs(t *testing.T) {
	u, _ := watchInSteps(t, simulate(9), DefaultHold, 9)
	u.Newest = time.Unix(1000, 0)

	for quiet, want := range map[time.Duration]string{time.Second: "writes committed", 5 * time.Second: "No new line for 5 s"} {
		view := strings.Join(renderScreen(u, nil, u.Newest.Add(quiet), 120, 50, false), "\n")
		isOutdated := !strings.Contains(view, "writes committed")
		if !strings.Contains(view, want) || isOutdated != (quiet > time.Second) || strings.Count(view, "ROLE") != 1 ||
			strings.Contains(view, "APPLIED") {
			t.Errorf("after %v:\n%s", quiet, view)
		}
	}
}
