package hypotheses

import (
	"slices"
	"strconv"

	"github.com/raftdiag/raftdiag/hypotheses/answer/latency"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// The latency of a group is a measurement, and no judge reads it. This file only keeps it with its group.

// listLatencies returns the latencies of the groups by their names.
func listLatencies(groups []model.Group) map[string]*model.Latency {
	latencies := map[string]*model.Latency{}
	for i := range groups {
		if g := &groups[i]; g.Latency != nil {
			latencies[g.Group] = g.Latency
		}
	}
	return latencies
}

// restoreLatency gives a group that was made from its servers' logs the latency that its messages show, under the servers' names.
func restoreLatency(g *model.Group, l *model.Latency) {
	if g.Latency != nil || l == nil {
		return
	}

	g.Latency = l
	for _, rows := range [][]model.StepLatency{l.Nodes, l.SlowFollowers} {
		for i := range rows {
			rows[i].Node = findName(g, rows[i].Node)
		}
	}

	rename := func(ids []string) {
		for i, id := range ids {
			ids[i] = findName(g, id)
		}
	}
	if l.Slow != nil {
		rename(l.Slow.Nodes)
	}
	if l.Slowdown != nil {
		for _, s := range l.Slowdown.Steps {
			rename(s.Nodes)
		}
	}
}

// LimitLatency measures the latency of g again, if it has one, for the writes that begin in a time range. logged is its name in all.
func LimitLatency(g *model.Group, logged string, all *timeline.Timelines, since, until model.Stamp) {
	if g.Latency == nil || since == model.NoStamp && until == model.NoStamp {
		return
	}

	g.Latency = nil
	all.Visit(logged, func(lives []*timeline.Timeline) {
		restoreLatency(g, latency.Measure(lives[len(lives)-1], g, timeline.Filter{Since: since, Until: until}))
	})
}

// findName returns the name of the node with an ID, which its own log may print in hexadecimal. Without one, it returns the ID.
func findName(g *model.Group, id string) string {
	number, err := strconv.ParseUint(id, 10, 64)
	for _, n := range g.Nodes {
		if slices.Contains(n.Also, id) || err == nil && slices.Contains(n.Also, strconv.FormatUint(number, 16)) {
			return n.Node
		}
	}
	return id
}

// dropLaterSlowdown removes a slowdown that begins after until, which may be NoStamp.
func dropLaterSlowdown(g *model.Group, until model.Stamp) {
	l := g.Latency
	if l == nil || l.Slowdown == nil || until == model.NoStamp {
		return
	}
	if phrase.DecodeStamp(&l.Slowdown.Since) > until {
		l.Slowdown = nil
	}
}
