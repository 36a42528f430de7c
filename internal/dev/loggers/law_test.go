package loggers

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/internal/dev/paperraft"
	"github.com/raftdiag/raftdiag/internal/lab"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

var (
	firstSeed = flag.Uint64("first", 1, "the first seed of TestStyles")
	seeds     = flag.Uint64("seeds", 20, "how many runs TestStyles draws")
)

// rareSeeds are always run. Each needs a condition that the first seeds do not.
var rareSeeds = []uint64{
	45,  // the first of several stuck leaders has no log
	50,  // a merged log in which a clock's jump leaves the messages of one node on their own
	57,  // the leader has no log, and a few proposals time out on each follower
	105, // receipts name only their recipient, by a second name
	114, // a new leader shows its commits only by what it applies
	116, // the appends that show a repeated entry are unread
	120, // a merged log in which two clocks are nearly a time zone apart
	138, // a past stall, and voters that stop later
	155, // sampling loses the first append
	181, // appends have no index, and one voter is down
	208, // the only append has no index, and precedes the proposals
	214, // Progress has no match index
}

// TestStyles renders runs of both simulated Rafts in random styles and wordings. Pass -artifacts to keep the logs.
func TestStyles(t *testing.T) {
	t.Run("etcd", testEtcdStyles)
	t.Run("paper", testPaperStyles)
}

// rarePaperSeeds are likewise always run.
var rarePaperSeeds = []uint64{
	25,  // a flag with an invented key, beside a match index
	28,  // the leader's appends are unread, and its other lines are proposals
	35,  // likewise, with a new leader in every term
	53,  // likewise, and the followers reject the appends after a lost one
	55,  // the term has an invented key; the campaigns are unread
	68,  // neither the proposals nor the leader's appends are read
	69,  // the last leader gets the stuck entry acknowledged, and its commit is unread
	84,  // the leader's appends name their receivers by address, and only its proposals are read
	110, // a log term has the values of nodes
	115, // the votes have their statements, and the responses that the leader receives are unread
}

func testPaperStyles(t *testing.T) {
	for _, seed := range listSeeds(rarePaperSeeds) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			run := paperraft.Simulate(paperraft.Draw(seed))
			checkWordings(t, seed, paperStatements(t, run), judge(t, "plain", plainLogs(run)), run.Truth().IsServing)
		})
	}
}

func listSeeds(rare []uint64) []uint64 {
	list := slices.Clone(rare)
	for i := range *seeds {
		list = append(list, *firstSeed+i)
	}
	slices.Sort(list)
	return slices.Compact(list)
}

// A complete rendering of the reference cluster gives the answer of its event lines. With less, the answer may weaken, but names no
// other hypothesis.
func testEtcdStyles(t *testing.T) {
	for _, seed := range listSeeds(rareSeeds) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			rng := rand.New(rand.NewPCG(seed, 0))
			s := drawStyle(rng)
			events := loggedEvents(t, seed)

			want := judge(t, "events", renderEvents(t, events))
			check := func(name string, got outcome, isWrong bool) {
				if isWrong {
					t.Errorf("%s: got %v (%s), but the event lines give %v; style: %v", name, got, got.headline, want, s)
				}
			}

			checkWordings(t, seed, etcdStatements(events), want, want.isCalm() || want.state == "impaired")
			complete := judge(t, "complete", s.render(events))
			check("complete", complete, complete.String() != want.String())

			node := pick(rng, events...).Node
			kind := pick(rng, model.Sent, model.Received)
			kept := pick(rng, 0.1, 0.5, 0.9)
			without := func(isLost func(*model.Event) bool) []*model.Event {
				return slices.DeleteFunc(slices.Clone(events), isLost)
			}

			thin := s
			thin.Without = pick(rng, "term", "log_term", "index", "commit", "entries", "reject", "match")
			if thin.isWhole() {
				thin.Nesting = "flat"
			}

			for name, part := range map[string]struct {
				style
				events []*model.Event
			}{
				"no-" + thin.Without:         {thin, events},
				"no-node-" + node.String():   {s, without(func(e *model.Event) bool { return e.Node == node })},
				"no-" + kind.String():        {s, without(func(e *model.Event) bool { return e.Kind == kind })},
				fmt.Sprint("sampled-", kept): {s, without(func(*model.Event) bool { return rng.Float64() > kept })},
			} {
				got := judge(t, name, part.render(part.events))
				hidesStall := got.isCalm() && want.state == "down" && showsWaitingWrites(part.events)
				inventsOutage := part.Without != "" && got.state == "down" && (want.isCalm() || want.state == "impaired")
				check(name, got, got.contradicts(want) || hidesStall || inventsOutage)
			}
		})
	}
}

// TestRecordedLoggers checks the same on the loggers of other languages, which were recorded once.
func TestRecordedLoggers(t *testing.T) {
	const recordings = "../../../fixtures/loggers"
	dirs, err := filepath.Glob(recordings + "/*/*")
	if err != nil || len(dirs) == 0 {
		t.Fatal("no recordings", err)
	}

	for _, dir := range dirs {
		got, want := judgeDir(t, dir), judgeDir(t, filepath.Join(recordings, "events", filepath.Base(dir)))
		if got.String() != want.String() {
			t.Errorf("%s: got %v, want %v: %s", dir, got, want, got.headline)
		}
	}
}

// loggedEvents runs a cluster with random faults, and returns the events that an ordinary program logs.
func loggedEvents(t *testing.T, seed uint64) (events []*model.Event) {
	run, err := lab.Generate(t.Context(), seed)
	if err != nil {
		t.Fatal(err)
	}

	plain := style{IDs: "%d"}
	for i := range run.Events {
		e := &run.Events[i].Event
		e.Group = ""
		e.Time -= e.Time % model.Stamp(time.Millisecond) // some loggers print no more
		if text, _ := plain.record(e); text != "" {
			events = append(events, e)
		}
	}
	return events
}

// logs are the contents of files by name.
type logs map[string][]byte

func renderEvents(t *testing.T, events []*model.Event) logs {
	files := logs{}
	for _, e := range events {
		line, err := json.Marshal(e)
		if err != nil {
			t.Fatal(err)
		}
		name := fmt.Sprintf("node%d.log", e.Node)
		files[name] = append(append(files[name], line...), '\n')
	}
	return files
}

func (s *style) render(events []*model.Event) logs {
	var line bytes.Buffer
	log, files := openLogger(s.Logger, &line), logs{}
	for _, e := range events {
		line.Reset()
		if strings.Contains(s.Prefix, "%d") {
			fmt.Fprintf(&line, s.Prefix, e.Node)
		}
		text, fields := s.record(e)
		log(e.Time.Time(), text, append(s.pairs("node", e.Node), fields...))

		name := "all.log"
		if s.Prefix == "" {
			name = fmt.Sprintf("node%d.log", e.Node)
		}
		files[name] = append(files[name], line.Bytes()...)
	}
	return files
}

// An outcome is the part of an answer that does not depend on the names of the nodes.
type outcome struct {
	state      string
	hypotheses []string // the one that is confirmed, or those that are open
	ever       []string // those of any episode
	headline   string
	cause      string

	nodes        int
	saysNoDemand bool // that a stall would look like an idle cluster
}

func (o outcome) String() string { return fmt.Sprint(o.state, o.hypotheses) }

func (o outcome) isCalm() bool { return o.state == "fine" || o.state == "recovered" }

// contradicts reports whether o, from a part of the logs, is not merely weaker than the answer from all.
func (o outcome) contradicts(all outcome) bool {
	isNamed := func(h string) bool { return slices.Contains(all.hypotheses, h) }
	namesOther := len(o.hypotheses) > 0 && !slices.ContainsFunc(o.hypotheses, isNamed)
	switch {
	case o.state == "unsafe":
		return all.state != "unsafe"
	case o.isCalm():
		return len(o.hypotheses) > 0 && !slices.ContainsFunc(o.hypotheses, func(h string) bool { return slices.Contains(all.ever, h) })
	case all.state == "down":
		return namesOther && len(all.hypotheses) > 0
	}
	return o.state == "down" && namesOther && len(o.hypotheses) == 1
}

// showsWaitingWrites reports whether a node's log has several proposals after the last commit. Logs without them, such as those
// of followers that stopped before the stall, are the logs of a healthy cluster too.
func showsWaitingWrites(events []*model.Event) bool {
	var commit model.Index
	proposals := map[model.NodeID]int{}
	for _, e := range events {
		if e.Commit > commit {
			commit = e.Commit
			clear(proposals)
		}
		if e.Kind == model.Proposing || e.Kind == model.ProposalTimedOut {
			proposals[e.Node]++
		}
	}
	return slices.ContainsFunc(slices.Collect(maps.Values(proposals)), func(n int) bool { return n > timeline.DefaultPatience.Rounds })
}

func judge(t *testing.T, name string, files logs) outcome {
	dir := filepath.Join(t.ArtifactDir(), name)
	err := os.Mkdir(dir, 0o700)
	for name, data := range files {
		err = errors.Join(err, os.WriteFile(filepath.Join(dir, name), data, 0o600))
	}
	if err != nil {
		t.Fatal(err)
	}
	return judgeDir(t, dir)
}

func judgeDir(t *testing.T, dir string) outcome {
	r, err := diagnose.Files(t.Context(), dir)
	if errors.Is(err, diagnose.ErrNothingRead) {
		return outcome{state: "unread"}
	}
	if err != nil {
		t.Fatal(err)
	}

	a := r.Answer
	o := outcome{state: string(a.State), headline: a.Headline, cause: *cmp.Or(a.Cause, new(""))}
	o.saysNoDemand = strings.Contains(fmt.Sprint(a.Detail, a.Unknown), "log each proposal")
	for _, g := range r.Groups {
		o.nodes = max(o.nodes, len(g.Nodes))
		for _, e := range g.Episodes {
			o.ever = append(append(o.ever, e.OpenPoints...), e.MemberPoint, *cmp.Or(e.FailurePoint, new("")))
		}
	}
	if a.Unsafe {
		o.state = "unsafe"
	}
	for _, h := range []string{"no-broadcast", "no-response", "no-delivery", "no-quorum", "no-commit-advance"} {
		if a.FailurePoint != nil && *a.FailurePoint == h || slices.Contains(a.OpenPoints, h) {
			o.hypotheses = append(o.hypotheses, h)
		}
	}
	return o
}
