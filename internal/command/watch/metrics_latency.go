package watch

import (
	"slices"
	"strconv"
	"time"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report/redact"
)

// addLatencies adds the latencies of the lines that are held, for as many groups as a report has tables.
func (m *metrics) addLatencies(r *model.Report) {
	var groups []*model.Group
	for i := range r.Groups {
		if r.Groups[i].Latency == nil || len(groups) == model.MostTables {
			continue
		}

		g := &model.Group{Group: r.Groups[i].Group, Latency: r.Groups[i].Latency}
		if !r.ShowsPayloads {
			g = redact.Mask(g)
		}

		// Two names may differ only in a credential, and Prometheus rejects a series that occurs twice.
		if !slices.ContainsFunc(groups, func(other *model.Group) bool { return other.Group == g.Group }) {
			groups = append(groups, g)
		}
	}
	if len(groups) == 0 {
		return
	}

	m.beginMetric("raftdiag_commit_latency_seconds", "gauge", "Time from a proposal to its commit, over the buffered lines.")
	for _, g := range groups {
		m.addStatistics(g.Latency.Median, g.Latency.P99, "group", g.Group)
	}

	m.beginMetric("raftdiag_write_step_seconds", "gauge", "Time of one step of a write on one node, over the buffered lines.")
	for _, g := range groups {
		for _, s := range g.Latency.Nodes {
			m.addStatistics(s.Median, s.P99, "group", g.Group, "step", string(s.Step), "node", s.Node)
		}
	}

	m.beginMetric("raftdiag_slowdown", "gauge", "1 if the latency has risen severalfold within the buffered lines, and stayed high.")
	for _, g := range groups {
		value := int64(0)
		if g.Latency.Slowdown != nil {
			value = 1
		}
		m.addSample(value, "group", g.Group)
	}
}

// addStatistics adds a sample for each statistic. Prometheus reserves the label quantile for summaries, which need counters.
func (m *metrics) addStatistics(median, p99 time.Duration, labels ...string) {
	seconds := func(d time.Duration) string { return strconv.FormatFloat(d.Seconds(), 'g', -1, 64) }
	m.writeSample(seconds(median), append(labels, "stat", "median"))
	m.writeSample(seconds(p99), append(labels, "stat", "p99"))
}
