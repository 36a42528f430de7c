package diff

import (
	"cmp"
	"iter"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// A Run is the summary of one run of a cluster. It does not retain the logs.
type Run struct {
	report *model.Report
	stats  map[string]*groupStats // by group
	commit Times                  // latency from proposal to commit, across all groups
}

// Survey summarises a run. It iterates once over each group's entries, in order. entries yields nothing for a group whose
// logs show none.
func Survey(r *model.Report, entries func(group string) iter.Seq[model.ProposalPath]) *Run {
	run := &Run{report: r, stats: map[string]*groupStats{}}
	var commits sample
	for _, g := range r.Groups {
		run.stats[g.Group] = walk(entries(g.Group), &commits)
	}
	run.commit = commits.sum()
	return run
}

// groupStats summarises the entries of one group.
type groupStats struct {
	entries    int
	terms      []span
	took       map[stage]Times
	resolution time.Duration // of the timestamps
}

// A span is the entries of one term.
type span struct {
	term            uint64
	last, committed model.Index // the highest, and the highest that committed; 0 if none did
}

// walk summarises the entries of a group, and adds their commit latencies to commits.
func walk(entries iter.Seq[model.ProposalPath], commits *sample) *groupStats {
	w := &groupStats{took: map[stage]Times{}, resolution: time.Second}
	took := map[stage]*sample{}
	for p := range entries {
		w.entries++
		if p.Term != nil {
			if n := len(w.terms); n == 0 || w.terms[n-1].term != *p.Term {
				w.terms = append(w.terms, span{term: *p.Term})
			}
			s := &w.terms[len(w.terms)-1]
			s.last = max(s.last, p.Index)
			if p.Fate == "committed" {
				s.committed = max(s.committed, p.Index)
			}
		}

		times(&p, func(s stage, d time.Duration) {
			if took[s] == nil {
				took[s] = &sample{}
			}
			took[s].add(d)
			if s == proposedToCommitted {
				commits.add(d)
			}
		})
	}

	for s, list := range took {
		w.took[s] = list.sum()
		w.resolution = min(w.resolution, resolution(list.times))
	}
	return w
}

// times yields how long an entry took from gate to gate.
func times(p *model.ProposalPath, yield func(stage, time.Duration)) {
	between := func(s stage, from, to model.Stamp) {
		if from != model.NoStamp && to != model.NoStamp && to >= from {
			yield(s, time.Duration(to-from))
		}
	}

	proposed, committed, applied := at(p.Steps, "proposed"), at(p.Steps, "committed"), at(p.Steps, "applied")
	var sent, heard []model.Stamp
	for _, peer := range p.Peers {
		s, h := at(peer.Steps, "sent"), at(peer.Steps, "heard")
		between(sentToHeard, s, h)
		between(receivedToAnswered, at(peer.Steps, "received"), at(peer.Steps, "answered"))
		if s != model.NoStamp {
			sent = append(sent, s)
		}
		if h != model.NoStamp {
			heard = append(heard, h)
		}
	}

	between(proposedToCommitted, proposed, committed)
	if len(sent) > 0 {
		between(proposedToSent, proposed, slices.Min(sent))
	}

	// The leader itself counts towards the majority.
	if needed := (len(p.Peers) + 1) / 2; needed > 0 && len(heard) >= needed {
		slices.SortFunc(heard, cmp.Compare[model.Stamp])
		between(heardToCommitted, heard[needed-1], committed)
	}

	between(committedToApplied, committed, applied)
	between(appliedToReplied, applied, at(p.Steps, "replied"))
}

func at(steps []model.Step, gate string) model.Stamp {
	for _, s := range steps {
		if s.Gate == gate {
			return s.At.Time
		}
	}
	return model.NoStamp
}
