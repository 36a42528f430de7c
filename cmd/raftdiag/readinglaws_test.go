package main_test

import (
	"bytes"
	"cmp"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/rogpeppe/go-internal/txtar"

	program "github.com/raftdiag/raftdiag/cmd/raftdiag"
	"github.com/raftdiag/raftdiag/internal/dev/sweep"
	"github.com/raftdiag/raftdiag/model"
)

// A readingLaw changes logs in a way whose effect on the answer is known, so it needs no answer key.
type readingLaw struct {
	name   string
	change func(logs []txtar.File) []txtar.File
	holds  func(before, after *model.Report) bool
}

var readingLaws = []readingLaw{
	{"pieces", cutInto("upload-zq", "upload-Ak", "upload-m7"), hasSameAnswer},
	{"runs", cutInto("previous.log", "current.log"), hasSameAnswer},
	{"bystander", addBystanders, hasSameAnswer},
	{"stray", addStrayLines, func(before, after *model.Report) bool {
		return hasSameAnswer(before, after) && slices.EqualFunc(before.Inputs, after.Inputs, hasSameTimeRange)
	}},
	{"fatal", appendPanic, func(_, after *model.Report) bool {
		return after.Answer.State != model.Fine && after.Answer.State != model.Recovered
	}},
}

func TestReadingLaws(t *testing.T) {
	recordings := []string{"consul-all-partitioned", "consul-follower-paused", "hraft-leader-killed", "nats-leader-paused",
		"ovsdb-crash-loop", "rabbitmq-two-killed", "swarm-follower-killed", "swarm-two-stopped", "swarm-healthy-plain",
		"etcd-all-partitioned"}
	for _, name := range sweep.Every(5, recordings) {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			for law, change := range findBrokenLaws(t, name) {
				t.Errorf("%s: %s", law, change)
			}
		})
	}
}

// Each law holds for at least 97 % of the recordings, and a panic is never missed.
func TestReadingLawsOnAllRecordings(t *testing.T) {
	program.OnlyLong(t)
	paths, err := filepath.Glob(filepath.Join(recordings, "*", "truth.json"))
	if len(paths) < 200 {
		t.Fatalf("found %d recordings: %v", len(paths), err)
	}
	var mu sync.Mutex
	broken := map[string][]string{}
	t.Run("recordings", func(t *testing.T) {
		for _, path := range paths {
			name := filepath.Base(filepath.Dir(path))
			t.Run(name, func(t *testing.T) {
				t.Parallel()
				found := findBrokenLaws(t, name)
				mu.Lock()
				defer mu.Unlock()
				for law, change := range found {
					broken[law] = append(broken[law], name+": "+change)
				}
			})
		}
	})
	for law, list := range broken {
		report := t.Logf
		if law == "fatal" || len(list)*100 > 3*len(paths) {
			report = t.Errorf
		}
		report("%s is broken in %d of %d recordings:\n%s", law, len(list), len(paths), strings.Join(list, "\n"))
	}
}

// findBrokenLaws returns, by the name of each law that a recording breaks, how its answer changed.
func findBrokenLaws(t *testing.T, recording string) map[string]string {
	logs, _ := readRecording(t, recording)
	logs = slices.DeleteFunc(logs, func(f txtar.File) bool { return !wholeSeconds.Match(f.Data) })
	if len(logs) == 0 {
		return nil
	}
	read := func(logs []txtar.File) *model.Report {
		d := analyze(t, caseFile{files: logs}.write(t), nil, ".")
		if d.report == nil || d.report.Answer == nil {
			t.Fatalf("no answer: %s", d.stderr)
		}
		return d.report
	}
	before, broken := read(logs), map[string]string{}
	for _, law := range readingLaws {
		if after := read(law.change(slices.Clone(logs))); !law.holds(before, after) {
			broken[law.name] = summarizeAnswer(before) + " became " + summarizeAnswer(after)
		}
	}
	return broken
}

func summarizeAnswer(r *model.Report) string {
	return fmt.Sprintf("%s/%s with %d members", r.Answer.State, *cmp.Or(r.Answer.Cause, new("none")), len(r.Answer.Members))
}

func hasSameAnswer(a, b *model.Report) bool { return summarizeAnswer(a) == summarizeAnswer(b) }

func hasSameTimeRange(a, b model.Input) bool {
	return a.First == nil || b.First != nil && *a.First == *b.First && max(*a.Last, a.LastLine) == max(*b.Last, b.LastLine)
}

// cutInto stores each log under these names in a directory of its own, as a log shipper does.
func cutInto(names ...string) func([]txtar.File) []txtar.File {
	return func(logs []txtar.File) (pieces []txtar.File) {
		for _, f := range logs {
			lines := slices.Collect(bytes.Lines(f.Data))
			for i, name := range names {
				part := lines[i*len(lines)/len(names) : (i+1)*len(lines)/len(names)]
				pieces = append(pieces, txtar.File{Name: strings.TrimSuffix(f.Name, ".log") + "/" + name, Data: bytes.Join(part, nil)})
			}
		}
		return pieces
	}
}

// addBystanders adds a kernel log and the log of an unrelated application, which end with the other logs.
func addBystanders(logs []txtar.File) []txtar.File {
	var end time.Time
	for _, f := range logs {
		stamps := wholeSeconds.FindAll(f.Data, -1)
		if last := parseWholeSeconds(stamps[len(stamps)-1]); last.After(end) {
			end = last
		}
	}
	kernel, application := txtar.File{Name: "dmesg.log"}, txtar.File{Name: "shop.log"}
	for at := end.Add(-20 * time.Second); !at.After(end); at = at.Add(5 * time.Second) {
		kernel.Data = fmt.Appendf(kernel.Data, "kern: warning: [%s]: watchdog: timer heartbeat is late\n", at.Format(time.RFC3339))
		application.Data = fmt.Appendf(application.Data, "W%s grpc: addrConn.createTransport failed to connect to {10.8.8.8:5432}. "+
			"Err: connection refused\n", at.Format("060102 15:04:05.000000"))
	}
	return append(logs, kernel, application)
}

// addStrayLines adds dates of 1970 at the start and in the middle, a line in another time zone, and a later date at the end.
func addStrayLines(logs []txtar.File) []txtar.File {
	const epoch = "1970-01-01 00:00:01 clock helper started\n"
	for i, f := range logs {
		stamps := wholeSeconds.FindAllIndex(f.Data, -1)
		at := stamps[len(stamps)/2]
		now, middle := parseWholeSeconds(f.Data[at[0]:at[1]]), bytes.LastIndexByte(f.Data[:at[0]], '\n')+1
		zoned := now.In(time.FixedZone("", 2*3600)).Format(time.RFC3339) + " backup finished\n"
		later := now.AddDate(0, 0, 40).Format(time.RFC3339) + " next backup\n"
		logs[i].Data = slices.Concat([]byte(epoch), f.Data[:middle], []byte(epoch+zoned), f.Data[middle:], []byte(later))
	}
	return logs
}

// appendPanic ends the first log with a Go panic.
func appendPanic(logs []txtar.File) []txtar.File {
	const text = "panic: runtime error: index out of range [4] with length 2\n\ngoroutine 57 [running]:\n"
	logs[0].Data = slices.Concat(logs[0].Data, []byte(text))
	return logs
}

// parseWholeSeconds parses a match of wholeSeconds.
func parseWholeSeconds(s []byte) time.Time {
	at, _ := time.Parse("2006"+string(s[4])+"01"+string(s[7])+"02"+string(s[10])+time.TimeOnly, string(s))
	return at
}

// A pager cuts off "connection refused". Killed nodes must not look paused for the lack of it.
func TestCutErrorsShowNoPause(t *testing.T) {
	sweep.OnlyFull(t)
	const width = 168

	logs, _ := readRecording(t, "etcd-two-killed")
	for i, f := range logs {
		logs[i].Data = nil
		for line := range bytes.Lines(f.Data) {
			if len(line) > width {
				line = slices.Concat(line[:width-1], []byte(">\n"))
			}
			logs[i].Data = append(logs[i].Data, line...)
		}
	}

	r := analyze(t, caseFile{files: logs}.write(t), nil, ".").report
	if got := pointsAndCauses(r); r.Answer.State != model.Down || strings.Contains(got, "process-paused") {
		t.Errorf("got %s: %s", summarizeAnswer(r), got)
	}
}
