package paperraft

import (
	"slices"
	"testing"
	"time"
)

func serviceConfig() Config {
	return Config{
		Seed: 1, Nodes: 3, HasService: true, Heartbeat: 100 * time.Millisecond, Election: 400 * time.Millisecond,
		Latency: time.Millisecond, WriteEvery: 200 * time.Millisecond, Duration: 10 * time.Second,
	}
}

func TestMutantsAreBounded(t *testing.T) {
	simulate := func(work func(*node)) *Run {
		c := serviceConfig()
		c.Mutation.Number = 1
		s := newSimulation(c)
		s.node(2).after(time.Second, func() { work(s.node(2)) })
		s.runBounded()
		return s.Run
	}

	loop := func(n *node) {
		for n.ActiveMutant() == 1 {
		}
	}
	var reschedule func(*node)
	reschedule = func(n *node) { n.after(0, func() { reschedule(n) }) }
	if !simulate(loop).IsRunaway || !simulate(reschedule).IsRunaway {
		t.Error("an endless loop or timer is no runaway")
	}

	run := simulate(func(n *node) { n.termAt(-1) })
	isLocated := slices.ContainsFunc(run.Records, func(r Record) bool { return r.Function == "termAt" })
	if crashed := run.Outcome().Crashed; run.IsRunaway || !isLocated || !slices.Equal(crashed, []NodeID{2}) {
		t.Errorf("a panic on node 2: crashed %v, runaway %t, located %t", crashed, run.IsRunaway, isLocated)
	}
}

// If all nodes restart without their logs, the earlier writes are lost, and their indexes are used again.
func TestOutcome(t *testing.T) {
	c := serviceConfig()
	c.Scenario, c.ScenarioAt = AllRestart, 3*time.Second
	if o := Simulate(c).Outcome(); o.Lost != nil || o.Diverged != nil || o.HasFailingShare(0, c.Duration) {
		t.Errorf("a correct program: %+v", o)
	}

	c.Bug = logLost
	o := Simulate(c).Outcome()
	var earlier []WriteID
	for _, w := range o.Writes {
		if w.At < c.ScenarioAt && w.Result == Succeeded {
			earlier = append(earlier, w.ID)
		}
	}
	if earlier == nil || !slices.Equal(o.Lost, earlier) || len(o.Diverged) != len(earlier) {
		t.Errorf("lost %v and diverged %v, want %v", o.Lost, o.Diverged, earlier)
	}

	c.Bug = clientNotTold
	if !Simulate(c).Outcome().HasFailingShare(0, c.Duration) {
		t.Error("writes that time out do not fail")
	}
}
