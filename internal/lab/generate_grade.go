package lab

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"go.etcd.io/raft/v3/raftpb"

	"github.com/raftdiag/raftdiag/cluster"
	"github.com/raftdiag/raftdiag/model"
)

// A Comparison is how the answer on a generated run compares with its truth.
type Comparison struct {
	Want    []string // the hypotheses that are right; empty unless an entry is stuck or a majority is down
	IsRight bool     // the answer is DOWN, and names one of them
	False   []string // its false statements

	// IsHidden is set for H5 under a stated assumption, where the leader steps no response and logs no match index.
	// That is H4, and no line differs.
	IsHidden bool
}

// stuckElections is how many election timeouts without a commit make a run stuck. Fewer may just be a change of leader.
const stuckElections = 6

// Compare compares the state, the hypothesis, the rows and their counts with what the simulator recorded.
func (g *Generated) Compare(ctx context.Context, r *model.Report) (c Comparison, err error) {
	a := r.Answer
	named := slices.Clone(a.OpenPoints)
	if a.FailurePoint != nil && slices.Contains([]string{h1, h2, h3, h4, h5}, *a.FailurePoint) {
		named = append(named, *a.FailurePoint)
	}
	namesAny := func(points []string) bool {
		return slices.ContainsFunc(named, func(p string) bool { return slices.Contains(points, p) })
	}

	idle := g.Truth.End.Sub(lastCommit(g.Truth).At)
	isStuck := idle > stuckElections*g.election() && g.showsWrites()
	isCalm := a.State == model.Fine || a.State == model.Recovered
	switch {
	case a.Unsafe:
		c.False = append(c.False, "state: unsafe")
	case slices.ContainsFunc(a.Deviations, func(d model.Deviation) bool { return d.IsInvariant }):
		c.False = append(c.False, "state: a broken invariant")
	case isStuck && isCalm, idle < g.election()/2 && a.State == model.Down && named != nil:
		c.False = append(c.False, fmt.Sprintf("state: %s, %v after the last commit", a.State, idle))
	}

	assumesStep := slices.Equal(named, []string{h5}) && r.Groups[0].Episodes[*a.Episode].Assumes != ""
	if assumesStep && g.ignoresHeartbeatResponses() {
		return Comparison{IsHidden: true}, nil
	}

	if isStuck {
		c.Want = truePoints(g.Truth)
	}
	if c.Want == nil {
		if touched := touchedPoints(g.Truth); named != nil && !namesAny(touched) {
			c.False = append(c.False, fmt.Sprintf("hypothesis: %v, but messages end only at %v", named, touched))
		}
		return c, nil
	}

	// The rows of the other sufficient fault are about other messages than those that the truth follows.
	isOtherFault := named != nil && !namesAny(c.Want)
	if isOtherFault {
		alone, err := g.pointsAlone(ctx)
		if err != nil {
			return c, err
		}
		c.Want = append(c.Want, alone...)
	}
	if named != nil && !namesAny(c.Want) {
		c.False = append(c.False, fmt.Sprintf("hypothesis: %v", named))
	}

	c.IsRight = a.State == model.Down && len(named) == 1 && namesAny(c.Want)
	if a.Episode != nil && !isOtherFault {
		c.False = append(c.False, g.compareRows(a, &r.Groups[0].Episodes[*a.Episode])...)
	}
	return c, nil
}

// showsWrites reports whether the logs show any attempt to write or to elect after the last commit. A transport does not log what
// never reaches it, so its log may be that of an idle cluster.
func (g *Generated) showsWrites() bool {
	if !slices.ContainsFunc(g.Truth.Nodes, func(n cluster.NodeState) bool { return n.Alive }) {
		return false // all logs end together
	}

	since := lastCommit(g.Truth).At.Add(g.election())
	return g.Voice != cluster.Transport.String() || slices.ContainsFunc(g.Truth.Messages, func(m cluster.Message) bool {
		isHeartbeat := m.Type == raftpb.MsgHeartbeat || m.Type == raftpb.MsgHeartbeatResp
		return !isHeartbeat && m.Fate != cluster.Withheld && m.Made.After(since)
	})
}

// ignoresHeartbeatResponses reports whether the leader misses the responses that would make it resend, in logs without
// its match indexes.
func (g *Generated) ignoresHeartbeatResponses() bool {
	return g.HidesProgress && slices.ContainsFunc(g.Truth.Messages, func(m cluster.Message) bool {
		return m.Type == raftpb.MsgHeartbeatResp && m.IsUnstepped
	})
}

// pointsAlone returns the hypotheses that each of two lasting faults leads to without the other.
func (g *Generated) pointsAlone(ctx context.Context) (points []string, err error) {
	for i, d := range g.Config.Disruptions {
		conf := g.Config
		conf.Disruptions = slices.Delete(slices.Clone(conf.Disruptions), i, i+1)
		if d.For > 0 || len(conf.Disruptions) == 0 {
			continue
		}

		o, err := runCluster(ctx, conf, nil)
		if err != nil {
			return nil, err
		}
		if o.End.Sub(lastCommit(o).At) > stuckElections*g.election() {
			points = append(points, truePoints(o)...)
		}
	}
	return points, nil
}

// passedAt is, by row, the first end at which an entry has passed that step.
var passedAt = map[string]end{h1: appendLost, h3: unanswered, h2: responseLost, h4: counted}

// compareRows returns the false marks and counts among the rows that follow the entry of an episode.
func (g *Generated) compareRows(a *model.Answer, episode *model.Episode) (wrong []string) {
	entries := listStuckEntries(g.Truth)
	i := slices.IndexFunc(entries, func(e *stuckEntry) bool {
		return episode.Index != nil && *episode.Index == e.index && *episode.Term == e.term
	})
	if i < 0 || len(episode.Followers) == 0 {
		return nil
	}
	e := entries[i]

	for _, row := range a.Hypotheses {
		// A voter may have passed any step before it went down.
		passed := e.count(func(at end) bool { return at >= passedAt[row.Point] || at == voterDown })
		if row.Mark == model.MarkShown && (passed == 0 || row.Point == h5) {
			wrong = append(wrong, fmt.Sprintf("mark: %s is shown, but the entry ends at %v", row.ID, e.ends))
		}
		if row.Count != nil && !g.isTrueCount(e, row) {
			wrong = append(wrong, fmt.Sprintf("count: %s %s", row.ID, row.Counts))
		}
	}
	return wrong
}

// isTrueCount reports whether the figure of a row is that of the truth.
func (g *Generated) isTrueCount(e *stuckEntry, row model.HypothesisRow) bool {
	n := int(*row.Count)
	isSent := func(m cluster.Message) bool { return m.Fate != cluster.Withheld }
	hasArrived := func(m cluster.Message) bool { return m.Fate == cluster.Arrived }

	// If a program's heartbeats are appends too, a row counts only the exchanges with entries, and says so.
	onlyFull := strings.Contains(row.Counts, "excluding heartbeats")
	isSum := func(t raftpb.MessageType, counts func(cluster.Message) bool) bool {
		return g.isSum(n, e, t, onlyFull, counts)
	}

	switch {
	case row.Point == h5:
		return uint64(n) < e.index
	case row.Point == h4 && row.Mark == model.MarkUndecided: // it leaves open which acknowledgements the leader counts
		return n > e.count(func(at end) bool { return at == counted }) && n <= 1+e.count(func(at end) bool { return at >= uncounted })
	case row.Point == h4:
		return n == 1+e.count(func(at end) bool { return at == counted })
	case row.Point == h3:
		return isSum(raftpb.MsgApp, hasArrived) || isSum(raftpb.MsgAppResp, hasArrived)
	case row.Mark == model.MarkBroken: // it counts the messages that carry or acknowledge the entry
		return n == 0
	case row.Point == h1:
		return isSum(raftpb.MsgApp, isSent)
	}
	return isSum(raftpb.MsgAppResp, isSent)
}

// isSum reports whether n counts the chosen messages of some of the followers while the entry waited. Messages that were in
// flight at either end of that time may be counted or not.
func (g *Generated) isSum(n int, e *stuckEntry, t raftpb.MessageType, onlyFull bool, counts func(cluster.Message) bool) bool {
	v := g.Config.Virtual
	flight := 2*(g.Config.Latency+v.Jitter+v.Stray+v.Disk) + time.Millisecond

	type bounds struct{ least, most int }
	var sums []bounds // of each subset of the followers
	for follower := range e.ends {
		messages := e.messages(g.Truth, follower, t)
		if onlyFull {
			messages = e.fullMessages(g.Truth, follower, t)
		}

		var own bounds
		for _, m := range messages {
			if !counts(m) || m.Made.Before(e.owedSince[follower].Add(-flight)) {
				continue
			}
			own.most++
			if m.Made.After(e.from.Add(flight)) && m.Made.Before(e.to.Add(-flight)) {
				own.least++
			}
		}

		for _, s := range sums {
			sums = append(sums, bounds{s.least + own.least, s.most + own.most})
		}
		sums = append(sums, own)
	}
	return slices.ContainsFunc(sums, func(s bounds) bool { return s.least <= n && n <= s.most })
}
