package conditions

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/systems"
)

// In a stop loop, a supervisor stops a process soon after each start. The process's own log shows only clean shutdowns, and
// often only the last run. These durations are absolute, since supervisors know nothing of election timeouts.
const (
	shortRun   = model.Stamp(10 * time.Minute) // the longest run that counts as part of a loop
	loopWindow = model.Stamp(20 * time.Minute) // covers several stops, even at the kubelet's longest back-off
	beforeStop = model.Stamp(5 * time.Second)  // a supervisor logs its reason up to this long before the signal,
	afterStop  = model.Stamp(45 * time.Second) // or within the grace period after it
	oneStop    = model.Stamp(4 * time.Second)  // lines this close belong to the same stop
)

// unexplainedStops is the condition by which a pack says that its members run under a supervisor, and where to look.
const unexplainedStops = "unexplained-stops"

// findOwnRow returns the condition of that name in the pack of the logs' system, or nil.
func (j *Judge) findOwnRow(name string) *systems.NodeCondition {
	return j.packs.Condition(string(j.Options.System) + "/" + name)
}

// A run is a start, and the first line of the clean shutdown that ends it.
type run struct{ start, stop *history.Fact }

// listShortRuns returns the consecutive short runs at the end of a member's log, excluding one that is still running.
func (v *view) listShortRuns(m *history.Member) (short []run) {
	runs := v.Runs[m.Index]
	for i, start := range runs {
		end := history.Forever
		if i+1 < len(runs) {
			end = runs[i+1].At - 1
		}
		facts := history.Between(v.FactsBy[m.Index], start.At, end)
		k := slices.IndexFunc(facts, func(f *history.Fact) bool { return f.HasSign(model.ShuttingDown, model.Died) })
		switch {
		case k >= 0 && facts[k].Sign == model.ShuttingDown && facts[k].At-start.At <= shortRun:
			short = append(short, run{start, facts[k]})
		case k >= 0 || i+1 < len(runs):
			short = nil
		}
	}
	return short
}

// addStopLoops adds a condition for each member that is in a stop loop where the logs end.
func (v *view) addStopLoops() {
	if !v.HasStamps {
		return
	}

	for _, m := range v.Members {
		var c *condition
		if v.HasOnlySupervision && m.HasLog() {
			c = v.judgeSupervision(m)
		} else if m.HasLog() && (len(v.Supervision) > 0 || v.findOwnRow(unexplainedStops) != nil) {
			c = v.findStopLoop(m)
		}
		if c != nil {
			v.addOpen(c)
		}
	}
}

func (v *view) findStopLoop(m *history.Member) *condition {
	lines := generic.Filter(v.Supervision, func(f *history.Fact) bool { return isNamed(m, f.Symptom.Peer[0]) })
	short := v.listShortRuns(m)
	if len(short) == 0 {
		return v.findReplacements(m, lines)
	}

	last := short[len(short)-1]
	isStopped := last.start == v.Table.LastStart(m)
	if !isStopped && v.End-v.Table.LastStart(m).At > 2*(last.stop.At-last.start.At) {
		return nil // this run has outlasted the one before
	}

	stops := len(generic.Filter(short, func(r run) bool { return last.stop.At-r.stop.At <= loopWindow }))
	isBackingOff := slices.ContainsFunc(lines, func(f *history.Fact) bool {
		return v.rowOf(f).IsLike("restart-delayed") && f.End >= last.stop.At-beforeStop
	})
	c := v.findReason(m, lines, last.stop.At)
	isExplainedLoop := false
	if c != nil {
		isRepeated := c.events >= c.Needs && isStopped || max(c.events, stops) >= history.Repeated
		isExplainedLoop = isRepeated || isBackingOff && c.Needs <= 2
	}

	isLoop := stops >= history.Repeated && isStopped || isBackingOff
	switch {
	case isExplainedLoop:
	case isLoop && v.findOwnRow(unexplainedStops) != nil:
		c = v.derive(string(v.Options.System)+"/"+unexplainedStops, m, last.stop)
	default:
		return nil
	}

	// A probe also fails where the member has no leader, and then that is the fault.
	hadLeader := slices.ContainsFunc(history.Between(v.FactsBy[m.Index], last.start.At, last.stop.At), (*history.Fact).ShowsLeader)
	lostLeader := v.find(m, func(o *condition) bool { return o.is("no-leader") && o.counts() }) != nil
	mayBeProbe := c.is("probe-fails") || c.best == last.stop
	if mayBeProbe && (!hadLeader || lostLeader) {
		return nil
	}

	c.first, c.last, c.isProven = short[len(short)-stops].stop, last.stop, true
	if isStopped {
		row := *c.NodeCondition
		row.Effect, c.NodeCondition = stopped, &row
	}
	return c
}

// findReplacements finds the loop of a running member whose earlier runs left no log, as when a pod is replaced.
func (v *view) findReplacements(m *history.Member, lines []*history.Fact) *condition {
	if !v.hasStart(m) || v.FindDeath(m) != nil {
		return nil
	}
	start := v.Table.LastStart(m).At
	c := v.findReason(m, lines, start-oneStop)
	if c == nil || c.events < history.Repeated || v.End-start > 2*c.longestGap || c.is("probe-fails") {
		return nil
	}
	c.isProven = true
	return c
}

// judgeSupervision derives a condition from a supervisor's log when no member's log is present.
func (v *view) judgeSupervision(m *history.Member) *condition {
	last := v.Supervision[len(v.Supervision)-1]
	if v.End-last.End <= shortRun {
		lines := generic.Filter(v.Supervision, func(f *history.Fact) bool { return f.Symptom.Peer[0] == last.Symptom.Peer[0] })
		i := generic.LastIndex(lines, func(f *history.Fact) bool { return v.rowOf(f).IsLike("stop-loop") })
		if i >= 0 && last.End-lines[i].End <= shortRun {
			if c := v.findReason(m, lines, lines[i].End); c.events >= history.Repeated {
				c.isProven = true
				return c
			}
		}
		if v.rowOf(last).IsLike("restart-delayed") {
			return v.derive(last.Symptom.Condition, m, withWriter(last, m))
		}
	}
	return v.derive("supervisor-only", m, withWriter(last, m))
}

// findReason returns the best reason that a supervisor gives for a stop, or nil. Reasons that occurred often enough come
// first, then the higher rank. The result's events are the recent stops for that reason.
func (v *view) findReason(m *history.Member, lines []*history.Fact, stop model.Stamp) *condition {
	near := generic.Filter(lines, func(f *history.Fact) bool {
		return v.rowOf(f).IsLike("stop-loop") && f.End >= stop-beforeStop && f.At <= stop+afterStop
	})
	if len(near) == 0 {
		return nil
	}

	var best *condition
	for _, f := range near {
		c := v.derive(f.Symptom.Condition, m, withWriter(f, m))
		c.events, c.longestGap = countStops(generic.Filter(lines, func(o *history.Fact) bool {
			return o.Symptom.Condition == c.name && o.End >= stop-loopWindow && o.At <= stop+afterStop
		}))
		if best == nil || cmp.Or(cmp.Compare(min(c.events/c.Needs, 1), min(best.events/best.Needs, 1)), cmp.Compare(c.Rank, best.Rank)) >= 0 {
			best = c
		}
	}
	return best
}

// countStops returns how many stops the lines report, and the longest gap between two. Several logs may report the same
// stop, so it takes the highest count and not the sum.
func countStops(lines []*history.Fact) (most int, longestGap model.Stamp) {
	type key struct {
		source string
		text   string // of the rule, without its values
	}

	stops, last := map[key]int{}, map[key]model.Stamp{}
	for _, f := range lines {
		k := key{source: f.Pos.Source}
		k.text, _, _ = strings.Cut(f.Text, " ")
		if before, ok := last[k]; !ok || f.At-before > oneStop {
			stops[k]++
			if ok {
				longestGap = max(longestGap, f.At-before)
			}
		}
		if repeats := min(f.Times-1, int((f.End-f.At)/oneStop)); repeats > 0 {
			stops[k], longestGap = stops[k]+repeats, max(longestGap, (f.End-f.At)/model.Stamp(repeats))
		}
		last[k], most = f.End, max(most, stops[k], int(f.Count))
	}
	return most, longestGap
}

// rowOf returns the condition that a supervisor's line names. Stored events may name a pack that is not given.
func (v *view) rowOf(f *history.Fact) *systems.NodeCondition {
	return cmp.Or(v.packs.Condition(f.Symptom.Condition), &systems.NodeCondition{})
}

// isNamed reports whether a supervisor's name for a process is an alias of m, or a suffix of its pod name.
func isNamed(m *history.Member, name string) bool {
	return slices.Contains(m.Aliases, name) || m.Name == name || strings.HasSuffix(m.Name, "-"+name)
}

// withWriter returns a supervisor's line as one that can be quoted for a member.
func withWriter(f *history.Fact, m *history.Member) *history.Fact {
	own := *f
	own.By = m
	return &own
}

// askWhoStopped returns the system's step for a stop loop, if the last run of a member that has shut down cleanly was short.
func (v *view) askWhoStopped(m *history.Member) []model.AnswerStep {
	row := v.findOwnRow(unexplainedStops)
	if row == nil || row.Step.Says == "" || !v.HasStamps || len(v.listShortRuns(m)) == 0 {
		return nil
	}

	x := values{nodes: v.nameNodes([]*history.Member{m})}
	return []model.AnswerStep{{Says: x.fill(v.States["stopped-early"] + " " + row.Step.Says), Run: x.fillCommands(row.Step.Run)}}
}
