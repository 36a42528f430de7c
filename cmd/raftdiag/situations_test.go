package main

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"go.etcd.io/raft/v3"

	"github.com/raftdiag/raftdiag/cluster"
	"github.com/raftdiag/raftdiag/internal/dev/sweep"
	"github.com/raftdiag/raftdiag/internal/lab"
	"github.com/raftdiag/raftdiag/internal/lab/simlog"
	"github.com/raftdiag/raftdiag/model"
)

// A situation is a line of testdata/situations.txt: several faults of the lab at
// once, on a cluster of a given shape.
//
// Its setup has faults in their text form, and:
//
//	nodes=5 learners=2 rate=60 latency=25ms for=7s
//	calls         the sender gets an error when a message does not arrive
//	reordered     messages overtake one another
//	frozen=1s-3s  the logged commit index does not advance during this period
//	pair, beside  TestSituationPairs runs one of each in two groups
//
// The expectation is "nothing" or a list of acceptable failure points, and:
//
//	gate=heard cause=no-address  of the episode with that point
//	must=log-lost may=log-lost   required and allowed violations
//	also=no-leader,no-quorum     true consequences that may be confirmed
//	open                         the lines may leave it undecided
//	healed                       no episode that costs a write lasts to the end
type situation struct {
	name        string
	setup, want []string
}

func readSituations(t *testing.T) (list []situation) {
	data, err := os.ReadFile("testdata/situations.txt")
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(data)) {
		line = strings.TrimSpace(line)
		if line == "" || line[0] == '#' {
			continue
		}
		parts := strings.Split(line, "|")
		if len(parts) != 3 {
			t.Fatalf("%q does not have three parts", line)
		}
		list = append(list, situation{strings.TrimSpace(parts[0]), strings.Fields(parts[1]), strings.Fields(parts[2])})
	}
	return list
}

// drawGates stops each follower at a random gate, so that the quorum is lost at one.
func drawGates(seed uint64) situation {
	gates := []struct{ fault, point, gate string }{
		{"follower-cut-off:on=", "no-delivery", "received"}, {"messages-lost:type=MsgAppResp,from=", "no-response", "answered"},
		{"drop-responses:from=", "no-delivery", "heard"}, {"rejected:on=", "no-quorum", "matched"},
	}
	rng, nodes := rand.New(rand.NewPCG(seed, 0)), 3+int(seed%3)
	for {
		s := situation{name: "random-gates", setup: []string{fmt.Sprint("nodes=", nodes)}}
		stopped := make([]int, len(gates))
		for id := 2; id <= nodes; id++ {
			if g := rng.IntN(len(gates) + 2); g < len(gates) {
				s.setup = append(s.setup, fmt.Sprint(gates[g].fault, id))
				stopped[g]++
			}
		}
		left := nodes
		for i, g := range gates {
			left -= stopped[i]
			if left <= nodes/2 {
				s.want = []string{g.point, "gate=" + g.gate, "may=log-lost"}
				return s
			}
		}
	}
}

// listWanted returns the expected values for a key.
func (s situation) listWanted(key string) (values []string) {
	for _, word := range s.want {
		if value, ok := strings.CutPrefix(word, key+"="); ok {
			values = append(values, strings.Split(value, ",")...)
		}
	}
	return values
}

func (s situation) listPoints() []string {
	return slices.DeleteFunc(slices.Clone(s.want), func(w string) bool { return strings.Contains(w, "=") || w == "open" || w == "healed" })
}

// stageSituations runs each situation in a group of its own, on the same nodes.
func stageSituations(t *testing.T, seed uint64, list ...situation) *lab.Run {
	check := func(err error) {
		if err != nil {
			t.Fatal(err)
		}
	}
	healthy, _ := cluster.Lookup("healthy")
	plan, err := lab.Plain(healthy, seed)
	check(err)
	drawn, err := lab.Draw(healthy, seed)
	check(err)
	plan.Style = drawn.Style
	plan.Style.File = "node%d.log"
	c := &plan.Config
	c.Faults, c.IDs, c.Names, c.Groups, c.Virtual.Streams = nil, nil, nil, len(list), true
	c.Rate *= float64(len(list))
	var from, until time.Duration
	for i, s := range list {
		c.Names = append(c.Names, fmt.Sprint("orders-", i))
		for _, word := range s.setup {
			switch key, value, _ := strings.Cut(word, "="); key {
			case "pair", "beside":
			case "nodes":
				c.Nodes, err = strconv.Atoi(value)
			case "learners":
				c.Learners, err = strconv.Atoi(value)
			case "rate":
				c.Rate, err = strconv.ParseFloat(value, 64)
			case "latency":
				c.Latency, err = time.ParseDuration(value)
				c.Timeout += 10 * c.Latency
			case "for":
				c.Duration, err = time.ParseDuration(value)
			case "calls":
				c.Virtual.Streams = false
			case "reordered":
				c.Virtual.Stray = 4 * c.Latency
			case "frozen":
				a, b, _ := strings.Cut(value, "-")
				from, err = time.ParseDuration(a)
				check(err)
				until, err = time.ParseDuration(b)
			default:
				name, params, _ := strings.Cut(word, ":")
				if len(list) > 1 {
					word = strings.TrimSuffix(name+":group="+c.Names[i]+","+params, ",")
				}
				var f cluster.Fault
				f, err = cluster.ParseFault(word)
				c.Faults = append(c.Faults, f)
			}
			check(err)
		}
	}
	for id := range c.Nodes {
		c.IDs = append(c.IDs, uint64(id+1))
	}
	// Take the first seed with which node 1 wins the first election.
	for c.Virtual.Seed = 1000 * seed; ; c.Virtual.Seed++ {
		start := *c
		start.Duration = 1400 * time.Millisecond
		start.Faults = slices.DeleteFunc(slices.Clone(c.Faults), func(f cluster.Fault) bool { return f.At > 0 })
		o, err := cluster.Run(t.Context(), start)
		check(err)
		if o.Replica(1, c.Names[0]).Role == raft.StateLeader {
			break
		}
	}
	run, err := plan.Do(t.Context())
	check(err)
	if until > 0 {
		freezeCommit(run, run.Truth.Start.Add(from), run.Truth.Start.Add(until))
	}
	return run
}

// freezeCommit rewrites the first group's events as a Raft with a broken commit
// rule would print them. The real library cannot be made to behave so.
func freezeCommit(r *lab.Run, from, until time.Time) {
	limit := model.Index(1)
	var kept []simlog.NodeEvent
	for _, w := range r.Events {
		switch at := w.Time.Time(); {
		case w.Group != r.Config.Names[0] || at.After(until):
		case at.Before(from):
			limit = max(limit, w.Commit)
		case w.Kind == model.Committed && w.Last > limit,
			slices.Contains([]model.Kind{model.EntryCommitted, model.Applied, model.Replied}, w.Kind) && w.Index > limit:
			continue
		default:
			w.Commit, w.Applied = min(w.Commit, limit), min(w.Applied, limit)
			if w.Kind == model.Ready {
				w.Count = 0
			}
		}
		kept = append(kept, w)
	}
	r.Events = kept
}

// diagnoseRun returns the report on the run's logs under a damage.
// RAFTDIAG_KEEP=dir keeps the logs.
func diagnoseRun(t *testing.T, r *lab.Run, damage string) *model.Report {
	d, ok := lab.DamageByName(damage)
	if !ok {
		t.Fatalf("no damage is called %s", damage)
	}
	files := r.Logs(d)
	if dir := os.Getenv("RAFTDIAG_KEEP"); dir != "" {
		if err := store(filepath.Join(dir, t.Name(), damage), files, r); err != nil {
			t.Fatal(err)
		}
	}
	got, err := diagnoseFiles(t.Context(), files, false, false)
	if err != nil || got.Crash != "" {
		t.Fatalf("%s: %v %s", damage, err, got.Crash)
	}
	return got.Report
}

// findFalse returns a false finding that the group's report confirms, or "".
func (s situation) findFalse(g *model.Group) string {
	points := s.listPoints()
	allowed := slices.Concat(points, s.listWanted("also"))
	for _, v := range g.Violations {
		if !slices.Contains(slices.Concat(s.listWanted("must"), s.listWanted("may")), v.Name) {
			return "violation " + v.Name
		}
	}
	for _, h := range g.Hypotheses {
		if h.Verdict == model.Confirmed && !slices.Contains(allowed, h.Name) {
			return "confirmed " + h.Name
		}
	}
	var gates []string
	for _, e := range g.Episodes {
		switch {
		case e.FailurePoint == nil:
		case !slices.Contains(allowed, *e.FailurePoint):
			return "failure point " + *e.FailurePoint
		case slices.Contains(points, *e.FailurePoint) && e.Gate != nil:
			gates = append(gates, *e.Gate)
		}
	}
	if want := s.listWanted("gate"); len(want) > 0 && len(gates) > 0 && !slices.Contains(gates, want[0]) {
		return fmt.Sprint("gates ", gates)
	}
	if g.Verdict == model.Unsafe && s.listWanted("must") == nil || g.Verdict == model.Fault && len(s.want) == 0 {
		return "verdict " + string(g.Verdict)
	}
	return ""
}

// findMissing returns an expected finding that the group's report lacks, or "".
func (s situation) findMissing(g *model.Group) string {
	for _, name := range s.listWanted("must") {
		if !slices.ContainsFunc(g.Violations, func(v model.Violation) bool { return v.Name == name }) {
			return "no violation " + name
		}
	}
	points := s.listPoints()
	if g.Verdict == model.Undecided && !slices.Contains(s.want, "open") {
		return "undecided"
	}
	if len(points) == 0 || slices.Contains(s.want, "open") {
		return ""
	}
	if slices.Contains(s.want, "healed") && slices.ContainsFunc(g.Episodes, func(e model.Episode) bool { return e.Impact != model.NoImpact && e.EndAt == nil }) {
		return "an episode is open that ended"
	}
	i := slices.IndexFunc(g.Episodes, func(e model.Episode) bool {
		return e.FailurePoint != nil && slices.Contains(points, *e.FailurePoint)
	})
	if i < 0 {
		return "no failure point, verdict " + string(g.Verdict)
	}
	if causes, want := g.Episodes[i].Causes, s.listWanted("cause"); len(want) > 0 && (len(causes) == 0 || !slices.Contains(want, causes[0].Name)) {
		return "another cause than " + want[0]
	}
	return ""
}

// listSeeds returns the seeds of a test: one, or three if IsWide.
func listSeeds() []uint64 {
	if IsWide {
		return []uint64{1, 2, 3}
	}
	return []uint64{1}
}

// Nothing false is confirmed in any situation, on whole logs, on thin ones or on
// a part of them, and nine of ten are diagnosed in full. With lines missing in the
// middle, at most one diagnosis in a hundred confirms something false.
func TestSituations(t *testing.T) {
	OnlyLong(t)
	t.Parallel()
	parts := []string{"thin", "one-log", "no-follower-log", "no-leader-log", "head", "tail"}
	var runs, incomplete, gapped, gappedFalse int
	for _, round := range listSeeds() {
		for i, s := range append(readSituations(t), drawGates(round), drawGates(round+3), drawGates(round+7)) {
			seed := 100*round + uint64(i)
			t.Run(fmt.Sprint(s.name, "-", seed), func(t *testing.T) {
				run := stageSituations(t, seed, s)
				findFalse := func(r *model.Report) (why string) {
					for i := 0; r != nil && i < len(r.Groups); i++ {
						why = cmp.Or(why, s.findFalse(&r.Groups[i]))
					}
					return why
				}
				whole := diagnoseRun(t, run, "none")
				if len(whole.Groups) != 1 {
					t.Fatalf("%d groups", len(whole.Groups))
				}
				if why := findFalse(whole); why != "" {
					t.Error(why)
				}
				runs++
				if why := s.findMissing(&whole.Groups[0]); why != "" {
					incomplete++
					t.Log(why)
				}
				for k, damage := range parts {
					if !IsWide && k%3 != i%3 {
						continue
					}
					if why := findFalse(diagnoseRun(t, run, damage)); why != "" {
						t.Errorf("%s: %s", damage, why)
					}
				}
				if !IsWide {
					return
				}
				for _, damage := range []string{"kind", []string{"drop5", "drop10", "drop20"}[seed%3]} {
					gapped++
					if why := findFalse(diagnoseRun(t, run, damage)); why != "" {
						gappedFalse++
						t.Logf("%s: %s", damage, why)
					}
				}
			})
		}
	}
	t.Logf("%d of %d diagnoses are incomplete; with lines missing, %d of %d are false", incomplete, runs, gappedFalse, gapped)
	if runs >= 50 && incomplete*10 > runs || gapped >= 500 && gappedFalse*100 > gapped { // -run may leave too few for a share
		t.Error("too many diagnoses are incomplete or false")
	}
}

// Two groups share their nodes and logs: a fault in one, something harmless in
// the other. Each is diagnosed as if it were alone.
func TestSituationPairs(t *testing.T) {
	t.Parallel()
	marked := func(word string) []situation {
		return slices.DeleteFunc(readSituations(t), func(s situation) bool { return !slices.Contains(s.setup, word) })
	}
	harmlessCases := marked("beside")
	for _, round := range listSeeds() {
		for i, s := range sweep.Every(10, marked("pair")) {
			pair := []situation{s, harmlessCases[(int(round)+i)%len(harmlessCases)]}
			t.Run(fmt.Sprint(s.name, "-", pair[1].name, "-", round), func(t *testing.T) {
				run := stageSituations(t, 100*round+uint64(i), pair...)
				report := diagnoseRun(t, run, "none")
				if len(report.Groups) != 2 {
					t.Fatalf("%d groups", len(report.Groups))
				}
				for _, g := range report.Groups {
					s := pair[slices.Index(run.Config.Names, g.Group)]
					if why := s.findFalse(&g); why != "" {
						t.Errorf("%s: %s", s.name, why)
					}
				}
			})
		}
	}
}
