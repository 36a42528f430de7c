package latency

import (
	"maps"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// slowAbove returns the time from which a write or a step is slow beside the median write.
func slowAbove(l *model.Latency) time.Duration {
	return max(slowFactor*l.Median, l.Median+max(leastRise, slowFactor*l.Resolution))
}

// explainSlow returns where the slow writes of a sample spend their time, or nil if none is slow. It adds up their times, so one stall of
// a second outweighs many delays of 20 ms.
func explainSlow(namer model.Namer, sample []*timeline.Write, l *model.Latency, g *model.Group) *model.SlowWrites {
	slow := slices.DeleteFunc(slices.Clone(sample), func(w *timeline.Write) bool { return w.Latency < slowAbove(l) })
	if len(slow) == 0 {
		return nil
	}

	var total time.Duration
	byStep, byNode := map[model.LatencyStep]time.Duration{}, map[rowKey]time.Duration{}
	nodes, delays := map[model.NodeID]bool{}, listDelays(g)
	for _, w := range slow {
		total += w.Latency
		for _, s := range reconcile(w, delays).Steps {
			isLocated := !s.Step.Includes(model.ReplicationStep)
			if isLocated && !s.Step.Includes(model.ApplyStep) {
				byStep[s.Step] += s.Took
				byNode[rowKey{s.Step, s.Node}] += s.Took
				nodes[s.Node] = true
			}
		}
	}

	x := &model.SlowWrites{Count: len(slow), Median: percentile(collect(slow, commitLatency), 50)}
	for step, took := range byStep {
		if 2*took > total {
			x.Step, x.Percent = step, int(100*took.Seconds()/total.Seconds())
		}
	}

	// A node with less than a hundredth of that time merely took part in a write that was slow elsewhere.
	for _, n := range slices.Sorted(maps.Keys(nodes)) {
		if byNode[rowKey{x.Step, n}] > byStep[x.Step]/100 {
			x.Nodes = append(x.Nodes, namer.NodeName(n))
		}
	}
	return x
}

// fewestSlowResponses tells a slow follower from one that a garbage collection or a snapshot has held up once or twice.
const fewestSlowResponses = 3

// listSlowFollowers returns the followers that keep taking much longer to respond than the same writes take to commit. Their figures cover
// only those responses.
func listSlowFollowers(namer model.Namer, sample []*timeline.Write, l *model.Latency) []model.StepLatency {
	t, isCounted := table{}, map[timeline.Proof]bool{}
	for _, w := range sample {
		for _, link := range w.Links {
			response := link.Lines[timeline.Answered]
			for _, s := range link.Steps {
				if s.Step == model.FollowerStep && s.Took >= max(slowAbove(l), slowFactor*w.Latency) && !isCounted[response] {
					r := t.at(s.Step, s.Node)
					r.times, isCounted[response] = append(r.times, s.Took), true
				}
			}
		}
	}

	maps.DeleteFunc(t, func(_ rowKey, r *row) bool { return len(r.times) < fewestSlowResponses })
	return t.listRows(namer)
}
