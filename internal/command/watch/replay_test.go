package watch

import (
	"bytes"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/internal/dev/sweep"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report/screen"
)

// clock matches a time of day, or the nanoseconds since 1970 of dqlite's tracing.
var clock = regexp.MustCompile(`\d\d:\d\d:\d\d(?:\.\d+)?|LIB(?:RAFT|DQLITE) +(\d{19})`)

// findTimeOfDay returns the first time in text, without its date.
func findTimeOfDay(text []byte) (at time.Time, ok bool) {
	const layout = "15:04:05.999999999"
	m := clock.FindSubmatch(text)
	if m == nil {
		return at, false
	}

	printed := string(m[0])
	if nanos, err := strconv.ParseInt(string(m[1]), 10, 64); err == nil {
		printed = time.Unix(0, nanos).UTC().Format(layout)
	}
	at, err := time.Parse(layout, printed)
	return at, err == nil
}

// replay writes recorded logs in their original order, and watches them on a simulated clock until some time after their end.
// It returns the updates.
func replay(t *testing.T, logs map[string][]byte, after time.Duration) (updates []Update) {
	t.Helper()
	type line struct {
		at   time.Time
		file string
		text []byte
	}
	var all []line
	for file, data := range logs {
		// A banner without a time comes with the first line that has one. The zero time would be a year after all others.
		at, _ := findTimeOfDay(data)
		for text := range bytes.Lines(data) {
			// A line with whole seconds stays behind the finer ones that precede it.
			if now, ok := findTimeOfDay(text); ok && !now.Equal(at.Truncate(time.Second)) {
				at = now
			}
			all = append(all, line{at, file, text})
		}
	}
	slices.SortStableFunc(all, func(a, b line) int { return a.at.Compare(b.at) })
	dir := t.TempDir()
	w := newWatcher(Options{Inputs: []string{dir}})
	defer w.files.close()
	now, end := all[0].at, all[len(all)-1].at.Add(after)
	step := time.Second
	if len(all) > 10000 { // Kafka prints its settings on every start, and each step reads them again
		step *= 5
	}

	for len(all) > 0 || now.Before(end) {
		now = now.Add(step)
		texts := map[string][]byte{}
		for len(all) > 0 && !all[0].at.After(now) {
			texts[all[0].file] = append(texts[all[0].file], all[0].text...)
			all = all[1:]
		}
		for file, text := range texts {
			write(t, filepath.Join(dir, file), text)
		}

		w.dirty = len(texts) > 0
		if w.dirty {
			w.files.scan(t.Context())
			w.files.readAll(t.Context())
			w.silence.noteArrival(now, w.healthySince)
		}
		if w.needsDiagnosis(now) {
			updates = append(updates, w.updateAfter(w.runDiagnosis(t.Context(), w.files.snapshot(), w.quietAt(now)), now))
		}
		if u, isDue := w.dueUpdate(now); isDue {
			updates = append(updates, u)
		}
	}

	if after == 0 { // the input ends
		updates = append(updates, w.currentUpdate(w.incidents.takeChanges(now, true), now, true))
	}
	return updates
}

// changesOf returns the changes up to the end of recorded logs.
func changesOf(t *testing.T, dir string) (news []Change) {
	t.Helper()
	for _, u := range replay(t, logsIn(t, dir), 0) {
		news = append(news, u.News...)
		checkShowsAnswer(t, u)
	}
	return news
}

// checkShowsAnswer checks that the live view and the lines of an update with news have the label and the headline of its answer.
func checkShowsAnswer(t *testing.T, u Update) {
	t.Helper()
	if len(u.News) == 0 || !u.diagnosis.hasVerdict() {
		return
	}

	a := u.Report.Answer
	label := string(screen.LabelOf(a))
	view := strings.Join(renderScreen(u, nil, u.Newest, 200, 50, false), "\n")
	if !strings.Contains(strings.Join(strings.Fields(view), " "), label+" "+strings.TrimSuffix(a.Headline, ".")) {
		t.Errorf("the view lacks %s %s:\n%s", label, a.Headline, view)
	}

	for _, n := range u.News {
		isOfAnswer := n.Open && n.News != Withdrawn && n.What == screen.Summary(a)
		if isOfAnswer && !strings.Contains(n.String(), "  "+label+"  ") {
			t.Errorf("the line lacks %s: %s", label, n)
		}
	}
}

// A healthy cluster raises no fault from its first line on, through restarts, transfers and new members.
func TestHealthyIsQuiet(t *testing.T) {
	t.Parallel()
	dirs, err := filepath.Glob(filepath.Join("../../../fixtures", "real", "*-healthy-*"))
	if err != nil || len(dirs) == 0 {
		t.Fatalf("no recordings, %v", err)
	}

	for i, dir := range dirs[:sweep.Size(1, len(dirs))] {
		// Each second of a recording is a new diagnosis, so all of them take a minute. .ci/nightly sets the variable.
		if i%5 != 0 && os.Getenv("RAFTDIAG_ALL") == "" {
			continue
		}
		for _, n := range changesOf(t, dir) {
			if n.Verdict != model.Degraded {
				t.Errorf("%s: %s", filepath.Base(dir), n)
			}
		}
	}
}

// Faults of real clusters are announced while they last, and end up with the right cause.
func TestFaultsAreAnnounced(t *testing.T) {
	sweep.OnlyFull(t)
	for dir, want := range map[string]string{
		"etcd-dead-voters":          "begins dead-voters",
		"etcd-leader-partitioned":   "begins partition, ended partition",
		"etcd-3.4.15-leader-killed": "begins node-down, ended node-down",
		"etcd-follower-partitioned": "begins partition, ended partition", // degraded
		// The true cause is a partition. Snapshots fail in several groups until the logs end: one incident, without an end.
		"nats-leader-partitioned-reset": "begins unreachable, cause flapping-link, ended flapping-link",
	} {
		var got []string
		for _, n := range changesOf(t, filepath.Join("../../../fixtures", "real", dir)) {
			got = append(got, string(n.News)+" "+n.Cause)
		}
		if s := strings.Join(got, ", "); s != want {
			t.Errorf("%s: %s\nwant %s", dir, s, want)
		}
	}
}

// An idle etcd logs nothing after a recovery. In this recording two members are killed twice, and then one, for 30 s each.
func TestIdleCluster(t *testing.T) {
	sweep.OnlyFull(t)
	t.Parallel()
	var lines, alerts []string
	for _, u := range replay(t, logsIn(t, filepath.Join("testdata", "idle-etcd")), 20*time.Minute) {
		for _, n := range u.News {
			_, line, _ := strings.Cut(n.String(), " UTC ")
			lines = append(lines, strings.Fields(line)[0]+" "+string(n.News))
			t.Log(n)
		}
		if u.Alert != nil {
			alerts = append(alerts, string(u.Alert.State))
		}
	}

	if got := strings.Join(lines, ", "); got != "DOWN begins, RECOVERED ended, DOWN begins, RECOVERED ended, IMPAIRED begins, RECOVERED ended" {
		t.Errorf("the lines are %s", got)
	}
	if got := strings.Join(alerts, " "); got != "fine down recovered down recovered impaired recovered" {
		t.Errorf("the alerts are %s", got)
	}
}

// Logs that stop during a fault do not end it, however long they stay quiet. In most of these, some nodes log a leader
// or a new connection at the very end.
func TestQuietIsNoRecovery(t *testing.T) {
	for _, dir := range []string{"etcd-dead-voters", "etcd-snapshot-loop", "nats-cluster-id-mismatch", "nats-tls-expired", "vault-packet-loss"} {
		w := newWatcher(Options{Inputs: []string{filepath.Join("../../../fixtures", "real", dir, "*.log*")}})
		defer w.files.close()
		w.files.scan(t.Context())
		w.files.readAll(t.Context())

		if l := w.runDiagnosis(t.Context(), w.files.snapshot(), time.Hour); !l.hasVerdict() {
			t.Errorf("%s: %v", dir, l.Err)
		} else if isAllClear(l.Report) {
			t.Errorf("%s: %s", dir, l.Report.Answer.Headline)
		}
	}
}
