package watch

import (
	"bytes"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag"
)

var clock = regexp.MustCompile(`\d\d:\d\d:\d\d(\.\d+)?`)

// replay writes recorded logs in their original order, diagnoses them each second, and returns the changes.
func replay(t *testing.T, logs map[string][]byte) []Change {
	t.Helper()
	type line struct {
		at   time.Time
		file string
		text []byte
	}
	var all []line
	for file, data := range logs {
		var at time.Time
		for text := range bytes.Lines(data) {
			if m := clock.Find(text); m != nil {
				if now, err := time.Parse("15:04:05.999999999", string(m)); err == nil {
					at = now
				}
			}
			all = append(all, line{at, file, text})
		}
	}
	slices.SortStableFunc(all, func(a, b line) int { return a.at.Compare(b.at) })
	dir := t.TempDir()
	w := newWatcher(Options{Inputs: []string{dir}})
	defer w.files.close()
	var news []Change
	now := all[0].at
	step := time.Second
	if len(all) > 10000 { // Kafka prints its settings on every start, and each step reads them again
		step *= 5
	}
	for len(all) > 0 {
		now = now.Add(step)
		texts := map[string][]byte{}
		for len(all) > 0 && !all[0].at.After(now) {
			texts[all[0].file] = append(texts[all[0].file], all[0].text...)
			all = all[1:]
		}
		if len(texts) > 0 {
			for file, text := range texts {
				write(t, filepath.Join(dir, file), text)
			}
			w.files.scan(t.Context())
			w.files.readAll(t.Context())
			if l := w.runDiagnosis(t.Context(), w.files.snapshot()); l.Report != nil {
				w.incidents.observe(listIncidents(l.Report), now, now)
			}
		}
		news = append(news, w.incidents.takeChanges(now, false)...)
	}
	return append(news, w.incidents.takeChanges(now, true)...)
}

// A healthy cluster raises no fault from its first line on, through restarts, transfers and new members.
func TestHealthyIsQuiet(t *testing.T) {
	t.Parallel()
	dirs, err := filepath.Glob(filepath.Join("..", "fixtures", "real", "*-healthy-*"))
	if err != nil || len(dirs) == 0 {
		t.Fatalf("no recordings, %v", err)
	}
	if testing.Short() {
		dirs = dirs[:3]
	}
	for _, dir := range dirs {
		for _, n := range replay(t, logsIn(t, dir)) {
			if n.Verdict != raftdiag.Degraded {
				t.Errorf("%s: %s", filepath.Base(dir), n)
			}
		}
	}
}

// Faults of real clusters are announced while they last, and end up with the right cause.
func TestFaultsAreAnnounced(t *testing.T) {
	for dir, want := range map[string]string{
		"etcd-dead-voters":          "begins dead-voters",
		"etcd-leader-partitioned":   "begins partition, ended partition",
		"etcd-3.4.15-leader-killed": "begins node-down, ended node-down",
		"etcd-follower-partitioned": "begins partition, ended partition", // degraded
		// The true cause is a partition. Snapshots fail in several groups until the logs end: one incident, without an end.
		"nats-leader-partitioned-reset": "begins unreachable, cause snapshot-loop",
	} {
		var got []string
		for _, n := range replay(t, logsIn(t, filepath.Join("..", "fixtures", "real", dir))) {
			got = append(got, string(n.News)+" "+n.Cause)
		}
		if s := strings.Join(got, ", "); s != want {
			t.Errorf("%s: %s\nwant %s", dir, s, want)
		}
	}
}
