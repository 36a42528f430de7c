package logs

import (
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// A needlessElection is a campaign of a follower whose leader's heartbeats were arriving on time.
type needlessElection struct {
	heartbeat, campaign timeline.Proof
	after, interval     time.Duration // from the heartbeat to the campaign, and between heartbeats
}

// findNeedlessElections looks for followers that campaign just after a valid heartbeat. It is a hint: the
// election timeout is not logged, and a test may start an election on purpose. It also returns the terms of the deposed leaders.
func (in *input) findNeedlessElections() (hint []model.Cause, terms []model.Term) {
	if in.isTrace() {
		return nil, nil
	}

	var all []needlessElection
	var nodes []model.NodeID
	for _, l := range in.timeline.Lanes {
		seen := map[model.Term]bool{}
		for _, p := range listSent(l, model.MsgVote, model.MsgPreVote) {
			term, _ := p.Term()
			if seen[term] {
				continue
			}
			seen[term] = true
			if e, ok := findHeartbeatBefore(p, term-1); ok && !in.timeline.Transferred(term) {
				all, nodes = append(all, e), append(nodes, l.Node)
			}
		}
	}

	if len(all) == 0 {
		return nil, nil
	}

	first := slices.MinFunc(all, func(a, b needlessElection) int { return int(a.after - b.after) })
	summary := say.Format("node {} campaigned {} after a valid heartbeat, while the leader reached it every {}",
		say.ID(in, first.campaign.Lane.Node), say.Elapsed(first.heartbeat, first.campaign, first.after),
		say.Median(first.heartbeat, first.interval))
	if len(all) > 1 {
		summary += say.Format(" ({} such elections)", say.Count(len(all)))
	}

	lines := check.AddQuotes(in.quote(first.heartbeat, "it responds to its leader"), in.quote(first.campaign, "it campaigns")...)
	for _, e := range all {
		term, _ := e.heartbeat.Term()
		terms = append(terms, term)
	}
	return mergeCauses(in, []cause{{causes.NeedlessElection, slices.Compact(nodes), summary, lines}}), terms
}

func (in *input) noteNeedlessElections() (notes []model.Note) {
	// A timer that has expired during a pause fires just after the heartbeats that have queued up.
	if j := in.options.Journal; j != nil && j.HasPaused() {
		return nil
	}

	hints, _ := in.findNeedlessElections()
	for _, hint := range hints {
		notes = append(notes, model.Note{Name: hint.Name, Summary: hint.Summary, Evidence: hint.Evidence})
	}
	return notes
}

// explainByTimers blames needless elections, if they have deposed a third of an incident's leaders. One may be chance.
func explainByTimers(x symptom) explanation {
	if x.point != catalogue.NoLeader || len(x.LeaderTerms) < 2 {
		return explanation{}
	}

	hint, terms := x.in.findNeedlessElections()
	deposed := generic.Filter(x.LeaderTerms, func(t model.Term) bool { return slices.Contains(terms, t) })
	if len(deposed) < 2 || 3*len(deposed) < len(x.LeaderTerms) {
		return explanation{}
	}
	return explanation{causes: hint}
}

// findHeartbeatBefore checks whether a node campaigns within one heartbeat interval of responding to the leader of a term.
// It goes by the responses, since a heartbeat that is logged as received may still wait for a lock. The interval is
// the median of the last few, which neither a burst of appends nor a lost heartbeat changes much.
func findHeartbeatBefore(campaign timeline.Proof, term model.Term) (needlessElection, bool) {
	const (
		fewest, most = 3, 7                 // intervals to measure
		burst        = 5 * time.Millisecond // responses this close belong to one round
	)

	isResponse := func(c timeline.Channel) bool {
		return c.Type == model.MsgAppResp || c.Type == model.MsgHeartbeatResp
	}
	previous := func(p timeline.Proof) (timeline.Proof, time.Duration, bool) {
		before := findLastBefore(p, timeline.Out, isResponse, func(e *model.Event) bool { return !e.Reject })
		if !before.OK() {
			return before, 0, false
		}
		a := before.Event()
		b := p.Event()
		return before, time.Duration(b.Time - a.Time), a.Term == term && a.Time != model.NoStamp && b.Time >= a.Time
	}

	heartbeat, after, ok := previous(campaign)
	if !ok {
		return needlessElection{}, false
	}

	var intervals []time.Duration
	for p := heartbeat; len(intervals) < most; {
		var gap time.Duration
		if p, gap, ok = previous(p); !ok {
			break
		} else if gap > burst {
			intervals = append(intervals, gap)
		}
	}

	if len(intervals) < fewest {
		return needlessElection{}, false
	}

	latest := intervals[0]
	slices.Sort(intervals)
	interval := intervals[len(intervals)/2]

	// With whole seconds, the interval is only the step of the clock.
	if interval%time.Second == 0 {
		return needlessElection{}, false
	}

	// After a long gap the timer may have fired just before the heartbeat was handled.
	return needlessElection{heartbeat, campaign, after, interval}, after <= interval && latest < 2*interval
}
