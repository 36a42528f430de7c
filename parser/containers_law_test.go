package parser

import (
	"bytes"
	"cmp"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/internal/dev/sweep"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/intake"
)

// TestContainers states the law of containers: the events of a log in any container, in either order of time, are those of the
// plain log.
func TestContainers(t *testing.T) {
	logs := map[string][]shippedLine{
		"slog JSON":     shipLines("kv", slogLines(`{"time":%q,"level":"INFO","msg":%q,"node":%d%s}`, `,%q:%s`)),
		"lists":         shipLines("kv", withEntryLists(slogLines(`{"timestamp":%q,"level":"info","event":%q,"node":%d%s}`, `,%q:%s`))),
		"zerolog":       shipLines("kv", withoutSomeMessages(slogLines(`{"time":%q,"level":"info","msg":%q,"node":%d%s}`, `,%q:%s`))),
		"large indexes": shipLines("kv", withLargeIndexes(slogLines(`{"time":%q,"level":"INFO","msg":%q,"node":%d%s}`, `,%q:%s`))),
		"slog text":     shipLines("kv", slogLines(`time=%s level=INFO msg=%q node=%d%s`, ` %s=%s`)),
		"go-kit":        shipLines("kv", slogLines(`level=info ts=%s msg=%q node=%d%s`, ` %s=%s`)),
		"raft's own":    shipLines("kv", libraryLines()),
		"unlisted keys": shipLines("kv", unlistedKeyLines()),
		"prose":         shipLines("kv", proseLines()),
	}
	for _, logger := range []string{"events", "logback-json", "logback-logstash", "pino-json", "structlog-json", "structlog-console",
		"structlog-keyvalue", "tracing-json", "tracing-console"} {
		logs[logger] = shipFixture(t, "loggers/"+logger+"/answers-lost/*.zst")
	}
	for _, dir := range []string{"answers-lost-text", "real/etcd-leader-killed", "real/consul-leader-killed", "real/vault-leader-killed",
		"real/nats-two-killed"} {
		logs[filepath.Base(dir)] = shipFixture(t, dir+"/node*")
	}

	for _, name := range sweep.Every(len(logs), slices.Sorted(maps.Keys(logs))) {
		lines := logs[name][:sweep.Size(min(300, len(logs[name])), len(logs[name]))]
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			want := eventsIn(t, containers[0], lines)
			if len(want) < 20 {
				t.Fatalf("the plain log has only %d events", len(want))
			}

			isJSON := !slices.ContainsFunc(lines, func(l shippedLine) bool { return l.fields() == nil })
			hasObjectLists := slices.ContainsFunc(lines, func(l shippedLine) bool { return strings.Contains(l.text, `":[{`) })
			for _, c := range containers {
				if c.parsesFields && !isJSON || c.flattens && hasObjectLists {
					continue
				}

				lines, want := lines, want
				if c.flattens {
					lines = withoutListsOfOne(lines)
					want = eventsIn(t, containers[0], lines)
				}

				reversed := slices.Clone(lines)
				slices.Reverse(reversed)
				for order, lines := range map[string][]shippedLine{"oldest first": lines, "newest first": reversed} {
					if c.write(lines) == "" {
						continue
					}
					if problem := firstDifference(eventsIn(t, c, lines), want); problem != "" {
						t.Errorf("%s, %s: %s", c.name, order, problem)
					}
				}
			}
		})
	}
}

// slogLines returns the log of two nodes in one process, with the lines of etcd's raft among the program's own.
func slogLines(recordFormat, fieldFormat string) (lines []string) {
	now := time.Date(2026, 1, 1, 10, 0, 0, 0, time.UTC)
	log := func(node int, message, fields string) {
		var pairs string
		for pair := range strings.FieldsSeq(fields) {
			key, value, _ := strings.Cut(pair, "=")
			pairs += fmt.Sprintf(fieldFormat, key, value)
		}
		now = now.Add(7654321 * time.Nanosecond)
		lines = append(lines, fmt.Sprintf(recordFormat, now.Format(time.RFC3339Nano), message, node, pairs))
	}
	pass := func(kind string, from, index, entries, commit int) {
		fields := fmt.Sprintf(`type=%q from=%d to=%d term=2 index=%d entries=%d commit=%d`, kind, from, 3-from, index, entries, commit)
		log(from, "sending message", fields)
		log(3-from, "received message", fields)
	}

	for node := 1; node <= 2; node++ {
		log(node, "starting node", "voters=[1,2]")
		log(node, fmt.Sprintf("INFO: %d switched to configuration voters=(1 2)", node), "")
		log(node, fmt.Sprintf("INFO: %d became follower at term 1", node), "")
	}
	log(1, "INFO: 1 became leader at term 2", "")
	for i := range 8 {
		pass("MsgApp", 1, i, 1, i)
		pass("MsgAppResp", 2, i+1, 0, 0)
		log(1, "raft status", fmt.Sprintf(`state="StateLeader" term=2 commit=%d`, i+1))
	}
	return lines
}

// withEntryLists has the entries of each message in place of their number.
func withEntryLists(lines []string) []string {
	lists := strings.NewReplacer(`"entries":0`, `"entries":[]`, `"entries":1`, `"entries":[{"term":2}]`)
	for i := range lines {
		lines[i] = lists.Replace(lines[i])
	}
	return lines
}

var listOfOne = regexp.MustCompile(`":\[("[^"]*")\]`)

// withoutListsOfOne has a text in place of each list of one text.
func withoutListsOfOne(lines []shippedLine) []shippedLine {
	lines = slices.Clone(lines)
	for i := range lines {
		lines[i].text = listOfOne.ReplaceAllString(lines[i].text, `":$1`)
	}
	return lines
}

// withLargeIndexes has numbers whose digits a table may group.
func withLargeIndexes(lines []string) []string {
	indexes := strings.NewReplacer(`"index":`, `"index":123400`, `"commit":`, `"commit":123400`)
	for i := range lines {
		lines[i] = indexes.Replace(lines[i])
	}
	return lines
}

// withoutSomeMessages leaves only the fields of each start and each status.
func withoutSomeMessages(lines []string) []string {
	messages := strings.NewReplacer(`"msg":"starting node",`, "", `"msg":"raft status",`, "")
	for i := range lines {
		lines[i] = messages.Replace(lines[i])
	}
	return lines
}

// libraryLines returns the starts of a node, as the default logger of etcd's raft prints them.
func libraryLines() (lines []string) {
	for second := range 20 {
		lines = append(lines, fmt.Sprintf("raft2026/01/01 10:00:%02d INFO: newRaft 1 "+
			"[peers: [1], term: 1, commit: 1, applied: 1, lastindex: 1, lastterm: 1]", second))
	}
	return lines
}

// unlistedKeyLines returns records in which only the values show which key is the peer.
func unlistedKeyLines() (lines []string) {
	now := time.Date(2026, 1, 1, 10, 0, 0, 0, time.UTC)
	log := func(node, peer int, message, fields string) {
		now = now.Add(7654321 * time.Nanosecond)
		lines = append(lines, fmt.Sprintf(`{"time":%q,"level":"info","msg":%q,"node":"10.0.0.%d:70","far":"10.0.0.%d:70","term":2,%s}`,
			now.Format(time.RFC3339Nano), message, node, peer, fields))
	}

	for i := range 8 {
		for peer := 2; peer <= 3; peer++ {
			request := fmt.Sprintf(`"prevLogIndex":%d,"entries":1,"leaderCommit":%[1]d`, i)
			log(1, peer, "sending AppendEntries", request)
			log(peer, 1, "received AppendEntries", request)
			log(peer, 1, "sending AppendEntries reply", `"success":true`)
			log(1, peer, "received AppendEntries reply", `"success":true`)
		}
	}
	return lines
}

// proseLines returns the debug prints of a hand-written Raft.
func proseLines() (lines []string) {
	now := time.Date(2026, 1, 1, 10, 0, 0, 0, time.UTC)
	log := func(format string, values ...any) {
		now = now.Add(7654321 * time.Nanosecond)
		lines = append(lines, now.Format("2006/01/02 15:04:05.000000 ")+fmt.Sprintf(format, values...))
	}

	log("S1 became leader in term 2")
	for i := range 8 {
		for peer := 2; peer <= 3; peer++ {
			log("S1 sends AppendEntries to S%d term=2 prevLogIndex=%d entries=1", peer, i)
			log("S%d received AppendEntries from S1 term=2 prevLogIndex=%d entries=1", peer, i)
			log("S1 received AppendEntries reply from S%d term=2 success=true", peer)
		}
		log("S1 commitIndex advanced to %d", i+1)
	}
	return lines
}

// shipLines keeps the lines that have a time, since any other takes the container's. Each is collected a little later.
func shipLines(pod string, texts []string) (lines []shippedLine) {
	var latest time.Time
	p := newReader()
	for _, text := range texts {
		rec := p.openRecord([]byte(text))
		if rec.Time == model.NoStamp && !p.envelopes.FindRecordStamp(rec) {
			continue
		}
		if collected := rec.Time.Time().Add(3 * time.Millisecond); collected.After(latest) {
			latest = collected
		}
		lines = append(lines, shippedLine{strings.TrimSpace(text), pod, latest})
	}
	return lines
}

// shipFixture returns the first lines of some fixtures, in the order in which they were collected.
func shipFixture(t *testing.T, pattern string) (lines []shippedLine) {
	const mostLines = 150
	files, _ := filepath.Glob("../fixtures/" + pattern)
	for i, file := range files {
		data, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		if packing := intake.PackingOf(data); packing != intake.Unpacked {
			text, err := intake.Unpack(bytes.NewReader(data), packing)
			if err != nil {
				t.Fatal(err)
			}
			if data, err = io.ReadAll(text); err != nil {
				t.Fatal(err)
			}
		}

		all := shipLines("kv-"+string(rune('a'+i)), strings.Split(string(data), "\n"))
		lines = append(lines, all[:min(len(all), mostLines)]...)
	}
	slices.SortStableFunc(lines, func(a, b shippedLine) int { return a.time.Compare(b.time) })
	return lines
}

// eventsIn returns the events of lines in a container, pod by pod, without their positions and writers.
func eventsIn(t *testing.T, c container, lines []shippedLine) (events []string) {
	dir := t.TempDir()
	files := map[string][]shippedLine{}
	for _, l := range lines {
		name := l.pod
		if c.hasPods {
			name = "export"
		}
		files[filepath.Join(dir, name)] = append(files[filepath.Join(dir, name)], l)
	}
	for name, lines := range files {
		if err := os.WriteFile(name, []byte(c.write(lines)), 0o600); err != nil {
			t.Fatal(err)
		}
	}

	var mu sync.Mutex
	var all []model.Event
	res, err := Read(t.Context(), slices.Sorted(maps.Keys(files)), Options{Workers: 1, Open: func(string, int) func(*model.Event) {
		return func(e *model.Event) {
			mu.Lock()
			defer mu.Unlock()
			var kept model.Event
			if e.Kind != model.SymptomSeen || e.Symptom.Sign != model.OtherLine {
				_ = kept.UnmarshalJSON(e.AppendJSON(nil)) // a deep copy
				kept.Pos, kept.Writer = e.Pos, e.Writer
				all = append(all, kept)
			}
		}
	}})
	if err != nil {
		t.Fatal(err)
	}
	defer res.Close()

	podOf := func(e model.Event) string {
		if c.hasPods {
			return e.Writer
		}
		return filepath.Base(e.Pos.Source)
	}
	slices.SortStableFunc(all, func(a, b model.Event) int { return cmp.Compare(podOf(a), podOf(b)) })
	for _, e := range all {
		e.Node = cmp.Or(e.Node, res.Node(e.Pos.Source, e.Writer, e.Group))
		e.Pos, e.Writer = model.Position{}, ""
		if e.Symptom != nil {
			slices.Sort(e.Symptom.Self) // the names follow the order of the keys
		}
		events = append(events, string(e.AppendJSON(nil)))
	}
	return events
}

func firstDifference(got, want []string) string {
	for i := range min(len(got), len(want)) {
		if got[i] != want[i] {
			return fmt.Sprintf("event %d is\n\t%s, want\n\t%s", i+1, got[i], want[i])
		}
	}
	if len(got) != len(want) {
		return fmt.Sprintf("%d events, want %d", len(got), len(want))
	}
	return ""
}
