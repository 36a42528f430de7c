package follow

import (
	"fmt"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/base/majority"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/trace/calltrace"
	"github.com/raftdiag/raftdiag/model"
)

// A program that applies entries in another goroutine advances each Ready at once, so its calls do not show a blocked state machine.
// The paths of its commands do: they used to reach a statement that reads their data, and now stop on the way there.
const (
	manyUnused  = 2               // the probes may lose a single command
	longestWait = 5 * time.Second // a state machine may pause for a snapshot or a slow disk
)

func (n *node) noteGiven(c *command) {
	if len(n.unused) < mostNotable {
		n.unused = append(n.unused, c)
	}
}

// noteUsed takes any use as progress, also that of a node that is far behind.
func (n *node) noteUsed(rec *record) {
	n.lastUse = rec
	newest := slices.Max(rec.Commands)
	for len(n.unused) > 0 && n.unused[0].index <= newest {
		n.unused = n.unused[1:]
	}
}

// findWaiting returns the outcome of the oldest command that n has left waiting, or nil.
func (n *node) findWaiting() *outcome {
	if n.lastUse == nil || len(n.unused) < manyUnused {
		return nil
	}

	isOffPath := func(s *site) bool { return !slices.Contains(n.lastUse.Sites, s) && !is(calltrace.SiteReach)(s) }
	for _, c := range n.unused[:manyUnused] {
		o := c.outcomes[n]
		if o.record == nil || o.record.IsShared || o.exit != nil || slices.ContainsFunc(o.record.Sites, isOffPath) {
			return nil
		}
	}

	oldest := n.unused[0].outcomes[n]
	if time.Duration(n.last.Time-max(oldest.ready.Time, n.lastUse.Time)) < longestWait {
		return nil
	}
	return oldest
}

// findUnapplied returns one deviation for all the running nodes whose commands wait.
func (r *Result) findUnapplied(o check.Options) []model.Deviation {
	running := generic.Filter(generic.SortedKeys(r.nodes), func(id nodeID) bool { return r.isRunning(r.nodes[id]) })
	ids := generic.Filter(running, func(id nodeID) bool { return r.nodes[id].findWaiting() != nil })
	if len(ids) == 0 {
		return nil
	}

	n := r.nodes[ids[0]]
	oldest := n.findWaiting()
	end := newPath(oldest.record, nil).findEnd(func(s *site) bool { return r.usedExits[s] })
	if end.site == nil {
		return nil
	}

	summary := fmt.Sprintf("%s has not applied committed entry %d for %s. It was last seen at this line.",
		phrase.Subject(names(ids[:1])), n.unused[0].index, phrase.Duration(time.Duration(n.last.Time-oldest.ready.Time)))
	d := newDeviation(commandWaits, ids, &end.site.Location, len(ids), summary)
	addProof(&d, o, n.ID, oldest.ready.call, oldest.record.Call)

	d.Cause = new(commandWaits.Cause)
	d.IsNear = true
	d.Explains = true
	d.Level = model.FaultLevel
	d.Certainty = model.Likely
	d.StopsWrites = len(ids) == len(running) && majority.Reached(len(ids), len(n.Conf.Voters))
	return []model.Deviation{d}
}
