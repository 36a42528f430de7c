package follow

import (
	"cmp"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/model"
)

// OK is a claim too. What the probes record proves no fault, but it can take away the evidence of health.

// The names of the notes.
const (
	ApplyUnconfirmed    = "apply-unconfirmed"
	DeliveryUnconfirmed = "delivery-unconfirmed"
)

const (
	manyUnused   = 2               // the probes may miss a single command
	longestPause = 5 * time.Second // of a state machine, as for a snapshot or a slow disk
)

// useState is what the probes have shown of a node's state machine. A program that applies entries in another goroutine advances each
// Ready at once, so its calls look the same whether or not that goroutine works.
type useState struct {
	lastUse *record   // in which it read the data of a command; nil if the probes have never seen that
	unused  []awaited // the commands that it has got since, oldest first
}

// An awaited is a committed command, with the Ready that had it.
type awaited struct {
	index index
	ready *call
}

func (n *node) awaitUse(i index) {
	if len(n.unused) < mostNotable {
		n.unused = append(n.unused, awaited{i, n.lastReady})
	}
}

// noteUse takes the record of some commands whose data was read. Any use is progress, also that of a node that is far behind.
func (r *Result) noteUse(rec *record) {
	newest := slices.Max(rec.Commands)
	for _, n := range r.nodes {
		if n.Instance != rec.Of && !(rec.IsShared && n.IsInProcessOf(rec.Of)) {
			continue
		}

		n.lastUse = rec
		for len(n.unused) > 0 && n.unused[0].index <= newest {
			n.unused = n.unused[1:]
		}
	}
}

// hasUnconfirmedApplies reports whether the probes used to see n read its commands, and have seen none of its newest for long.
func (r *Result) hasUnconfirmedApplies(n *node) bool {
	if !r.isRunning(n) || n.lastUse == nil || len(n.unused) < manyUnused {
		return false
	}
	return time.Duration(n.last.Time-max(n.unused[manyUnused-1].ready.Time, n.lastUse.Time)) >= longestPause
}

// doubtApplies returns a note on the nodes whose newest commands no use confirms, or nil.
func (r *Result) doubtApplies(o check.Options) *model.Note {
	ids := generic.Filter(generic.SortedKeys(r.nodes), func(id nodeID) bool { return r.hasUnconfirmedApplies(r.nodes[id]) })
	if len(ids) == 0 {
		return nil
	}

	oldestOf := func(id nodeID) awaited { return r.nodes[id].unused[0] }
	waitOf := func(id nodeID) model.Stamp { return r.nodes[id].last.Time - oldestOf(id).ready.Time }

	// The highest index and the shortest wait are true of all of them.
	id := slices.MaxFunc(ids, func(a, b nodeID) int {
		return cmp.Or(cmp.Compare(oldestOf(a).index, oldestOf(b).index), cmp.Compare(waitOf(b), waitOf(a)))
	})
	first := oldestOf(id)

	w := say.Wording{Template: "No line shows that {node} applied entry {index} or a later one in the {took} since it was committed",
		Nodes:  say.NodeNames(o.Names, ids...),
		Values: say.Values{"index": say.Recorded(first.ready, first.index), "took": say.SinceCall(first.ready, r.nodes[id].last.Time)}}
	return &model.Note{Name: ApplyUnconfirmed, Summary: w.Clause(), Evidence: []model.Quote{say.QuoteCall(o.Names, first.ready, id, o.Text)}}
}

// doubtDelivery returns a note on the first loss that no cut link and no test explains, or nil. No entry waits for a read, or for a
// proposal that the leader never got, so only its client would notice.
func doubtDelivery(losses []Loss) *model.Note {
	i := slices.IndexFunc(losses, func(l Loss) bool { return l.IsSelective && l.IsExact && !l.IsInTest })
	if i < 0 {
		return nil
	}
	return &model.Note{Name: DeliveryUnconfirmed, Summary: losses[i].whereabouts.Clause(), Evidence: losses[i].Deviation.Proof}
}
