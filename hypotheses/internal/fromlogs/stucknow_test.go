package fromlogs

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/internal/dev/sweep"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser"
)

var (
	table   = flag.Bool("stucknow", false, "print the verdicts on every recording that TestStuckNow judges (with -v)")
	windows = flag.Int("windows", 4, "how many parts of each recording TestStuckNow judges")
)

// A recording is the logs of a real cluster and the injected fault; see fixtures/real/README.md.
type recording struct {
	name  string
	truth struct {
		Start, End *time.Time
		Nodes      []string
		Impact     string
		Healthy    bool
	}
	logs []*log
}

// A log is one node's lines, each with the time at which it was written.
type log struct {
	node  string
	lines []string
	at    []model.Stamp
}

// loaded keeps the recordings for all tests, since parsing their times takes seconds.
var loaded struct {
	sync.Mutex
	list []*recording
}

// recordings returns the recordings whose faults kept clients from writing. The caller must not change them.
func recordings(t *testing.T) []*recording {
	loaded.Lock()
	defer loaded.Unlock()

	if loaded.list == nil {
		loaded.list = readRecordings(t)
	}
	return loaded.list
}

// hasBlockedWrites excludes a clean restart of the leader, which may also block writes.
func (r *recording) hasBlockedWrites() bool { return r.truth.Impact == "blocked" && !r.truth.Healthy }

func readRecordings(t *testing.T) (list []*recording) {
	t.Helper()
	paths, err := filepath.Glob("../../../fixtures/real/*/truth.json")
	if err != nil || len(paths) == 0 {
		t.Fatalf("no recordings: %v", err)
	}
	for _, path := range sweep.Every(5, paths) {
		dir := filepath.Dir(path)
		r := &recording{name: filepath.Base(dir)}
		data, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		if err := json.Unmarshal(data, &r.truth); err != nil {
			t.Fatalf("read %s: %v", path, err)
		}
		if !r.hasBlockedWrites() {
			continue
		}

		logs, err := filepath.Glob(filepath.Join(dir, "*.log.gz"))
		if err != nil || len(logs) == 0 {
			t.Fatalf("no logs in %s: %v", dir, err)
		}
		for _, path := range logs {
			r.logs = append(r.logs, readLog(t, path))
		}
		list = append(list, r)
	}
	return list
}

func readLog(t *testing.T, path string) *log {
	t.Helper()
	packed, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	z, err := gzip.NewReader(bytes.NewReader(packed))
	if err != nil {
		t.Fatalf("read %s: %v", path, err)
	}
	data, err := io.ReadAll(z)
	if err != nil {
		t.Fatalf("read %s: %v", path, err)
	}
	l := &log{node: strings.TrimSuffix(filepath.Base(path), ".log.gz"), lines: strings.SplitAfter(string(data), "\n")}
	l.at = parser.Times(l.lines, nil)
	now := model.Stamp(0)
	for i, at := range l.at {
		if at != model.NoStamp {
			now = at
		}
		l.at[i] = now
	}
	return l
}

func (r *recording) start() model.Stamp { return model.Stamp(r.truth.Start.UnixNano()) }

// end returns when the fault was removed, or else when the logs end.
func (r *recording) end() model.Stamp {
	if r.truth.End != nil {
		return model.Stamp(r.truth.End.UnixNano())
	}
	end := model.Stamp(0)
	for _, l := range r.logs {
		end = max(end, l.at[len(l.at)-1])
	}
	return end + 1
}

// survivors are the logs of the nodes that the fault did not hit; none if it hit
// all.
func (r *recording) survivors() []*log {
	return slices.DeleteFunc(slices.Clone(r.logs), func(l *log) bool { return slices.Contains(r.truth.Nodes, l.node) })
}

// judge returns the verdict for a time window of the logs, and whether it has errors after a given time.
func judge(t *testing.T, logs []*log, from, to, since model.Stamp) (r *model.Report, hasErrors bool) {
	t.Helper()
	dir := t.TempDir()
	var paths []string
	for _, l := range logs {
		var b strings.Builder
		for i, line := range l.lines {
			if from <= l.at[i] && l.at[i] < to {
				b.WriteString(line)
			}
		}
		if b.Len() == 0 {
			continue
		}
		path := filepath.Join(dir, l.node+".log")
		if err := os.WriteFile(path, []byte(b.String()), 0o600); err != nil {
			t.Fatal(err)
		}
		paths = append(paths, path)
	}
	if len(paths) == 0 {
		return &model.Report{}, false
	}
	return diagnosed(t, paths, since)
}

// diagnosed returns the verdict for logs, and whether they have errors after a given time.
func diagnosed(t *testing.T, paths []string, since model.Stamp) (r *model.Report, hasErrors bool) {
	t.Helper()
	seen := map[string]*errorTracker{}
	o := diagnose.Options{Workers: 1, Tap: func(source string, _ int, next func(*model.Event)) func(*model.Event) {
		s := &errorTracker{lost: map[string]int{}}
		seen[source] = s
		return func(e *model.Event) {
			s.add(e, since)
			next(e)
		}
	}}
	r, err := diagnose.Read(t.Context(), paths, o)
	if r == nil {
		t.Fatal(err)
	}
	for _, s := range seen {
		hasErrors = hasErrors || s.hasErrors || s.electing || s.closed || s.starting && s.early
	}
	return r, hasErrors
}

// An errorTracker decides whether a log shows errors. It ignores a start that ends with a leader, a single successful
// election, and a connection that was re-established.
type errorTracker struct {
	hasErrors bool
	electing  bool
	closed    bool
	led       bool           // a leader was known
	starting  bool           // its process started and knows no leader yet
	early     bool           // it logged errors while starting
	stopped   bool           // it shut down cleanly, and has had no leader since
	lost      map[string]int // elections by group
}

func (s *errorTracker) add(e *model.Event, since model.Stamp) {
	const instant = 10 * time.Millisecond // a step of the loop that took less is not slow
	if e.Symptom == nil {
		return
	}
	switch sign := e.Symptom.Sign; {
	case sign == model.LeaderKnown, sign == model.RoleTaken && e.Role == model.Leader:
		s.hasErrors = s.hasErrors && !s.stopped
		s.led, s.electing, s.starting, s.early, s.stopped = true, false, false, false, false
	case sign == model.LinkUp:
		s.closed = false
	case sign == model.ShuttingDown:
		s.stopped = true
	case sign == model.StartedUp && e.Group == "", sign == model.Serving && !s.led:
		s.starting = true
	case e.Time < since || !isError(e) || sign == model.LoopSlow && e.Has(model.HasDuration) && e.Duration < instant:
	case sign == model.NoLeaderKnown:
		s.electing = true
	case sign == model.CampaignBegun, sign == model.LeaderLost:
		if !s.electing {
			s.lost[e.Group]++
			s.hasErrors = s.hasErrors || s.lost[e.Group] > 1
		}
		s.electing = true
	case s.starting:
		s.early = true
	case sign == model.LinkDown && e.Symptom.Trouble == model.Closed:
		s.closed = true
	default:
		s.hasErrors = true
	}
}

// verdict is a report's verdict and the names behind it.
func verdict(r *model.Report) string {
	if r.Verdict == nil {
		return "nothing read"
	}
	s := string(*r.Verdict)
	for _, g := range r.Groups {
		for _, e := range g.Episodes {
			if e.FailurePoint != nil {
				s += " " + *e.FailurePoint
			}
			for _, c := range e.Causes[:min(2, len(e.Causes))] {
				s += " " + c.Name
			}
			s += ";"
		}
	}
	return strings.TrimSuffix(s, ";")
}

func is(r *model.Report, v model.RunVerdict) bool { return r.Verdict != nil && *r.Verdict == v }

// An ongoing incident is never reported as healthy: with all logs, with those of the unaffected nodes, or with any window
// that has one of its errors.
func TestStuckNow(t *testing.T) {
	sweep.OnlyFull(t)
	type row struct{ all, left, windows string }
	var faults, shown [2]int
	for _, r := range recordings(t) {
		var row row
		for i, logs := range [][]*log{r.logs, r.survivors()} {
			rep, hasErrors := judge(t, logs, 0, r.end(), r.start())
			v := verdict(rep)
			if !hasErrors {
				v = "(" + v + ")"
			} else {
				shown[i]++
				if is(rep, model.Fault) || is(rep, model.Unsafe) {
					faults[i]++
				}
				if is(rep, model.Healthy) {
					t.Errorf("%s, cut before it was mended: %s", r.name, v)
				}
			}
			if i == 0 {
				row.all = v
			} else {
				row.left = v
			}
		}
		random := rand.New(rand.NewPCG(1, uint64(len(r.name))))
		for range *windows {
			length := int64(r.end() - r.start())
			to := r.start() + model.Stamp(random.Int64N(length))
			from := r.start() - model.Stamp(random.Int64N(length))
			if random.IntN(2) == 0 {
				from = r.start() + model.Stamp(random.Int64N(int64(to-r.start())+1))
			}
			logs := r.logs
			if random.IntN(2) == 0 {
				logs = logs[random.IntN(len(logs)):][:1]
			}
			rep, hasErrors := judge(t, logs, from, to, r.start())
			if hasErrors && is(rep, model.Healthy) {
				span := fmt.Sprintf("%d logs from %+.1fs to %+.1fs", len(logs), time.Duration(from-r.start()).Seconds(), time.Duration(to-r.start()).Seconds())
				row.windows += " " + span
				t.Errorf("%s, %s (%s): healthy", r.name, span, logs[0].node)
			}
		}
		if *table {
			fmt.Printf("%-32s %-70s %-70s %s\n", r.name, row.all, row.left, row.windows)
		}
	}
	for i, what := range []string{"all logs", "the logs of the nodes that the fault spared"} {
		least := []int{90, 70}[i]
		if *table {
			fmt.Printf("%d of %d are faults with %s\n", faults[i], shown[i], what)
		}
		if 100*faults[i] < least*shown[i] {
			t.Errorf("%d of %d are faults with %s, want %d %%", faults[i], shown[i], what, least)
		}
	}
}

// Clients give up their publishes at all three nodes, while the only cause that is found concerns two of
// them for seconds. That is not a degraded cluster that has recovered.
func TestWritesGivenUpAtMajority(t *testing.T) {
	paths, err := filepath.Glob("../../../fixtures/real/rabbitmq-packet-loss/*.log.gz")
	if err != nil {
		t.Fatal(err)
	}
	if rep, _ := diagnosed(t, paths, 0); !is(rep, model.Undecided) && !is(rep, model.Fault) {
		t.Errorf("%s, want undecided or a fault", verdict(rep))
	}
}

// isError reports whether an event is an error other than those of every start, shutdown or leadership transfer.
func isError(e *model.Event) bool {
	return history.IsError[history.SignOf(e)] && (e.Symptom == nil || e.Symptom.Trouble != model.Cancelled)
}
