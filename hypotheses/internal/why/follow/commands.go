package follow

import (
	"cmp"
	"maps"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/internal/trace/calltrace"
	"github.com/raftdiag/raftdiag/model"
)

const (
	mostNotable  = 1024 // commands with an error
	lastCommands = 3    // before the failure, whose errors are quoted
)

// A command is the errors that the nodes got from one committed entry. The probes can lose sight of an entry, so a command without a
// record shows nothing.
type command struct {
	index     index
	outcomes  map[*node]*outcome
	isNotable bool
}

// An outcome is what one node has done with a command.
type outcome struct {
	record *record
	err    *calltrace.OwnError // may be nil
	isDone bool                // its data was used
}

type commandState struct {
	commands        calltrace.Recent[index, *command]
	notable         []*command
	committedHashes calltrace.Recent[uint64, bool] // the hashes of committed commands
	newest          [lastCommands]index
	lastCommit      moment
	lastGivenTo     map[nodeID]index // the last command that any instance has got
}

func newCommandState() commandState {
	return commandState{
		lastGivenTo:     map[nodeID]index{},
		committedHashes: calltrace.Recent[uint64, bool]{Size: mostNotable},
	}
}

func isCommand(e calltrace.Entry) bool { return e.Type == model.EntryNormal && e.Data != 0 }

func (r *Result) isCommitted(data uint64) bool { return r.committedHashes.Get(data) }

// give notes that a node has got a command.
func (r *Result) give(n *node, i index) *outcome {
	c := r.commands.Get(i)
	if c == nil {
		c = &command{index: i, outcomes: map[*node]*outcome{}}
		r.commands.Put(i, c)
	}
	if i > r.newest[0] {
		r.newest = [lastCommands]index{i, r.newest[0], r.newest[1]}
		r.lastCommit = n.last
	}

	if c.outcomes[n] == nil {
		c.outcomes[n] = &outcome{}
	}
	return c.outcomes[n]
}

// noteCommitted leaves out what a node may have applied before a restart, since its errors are not new.
func (r *Result) noteCommitted(n *node) {
	for _, e := range n.lastReady.Committed {
		if isCommand(e) && e.Index > max(n.Boot.Last, r.lastGivenTo[n.ID]) {
			r.give(n, e.Index)
			n.awaitUse(e.Index)
			r.lastGivenTo[n.ID] = e.Index
			r.committedHashes.Put(e.Data, true)
		}
	}
}

func (r *Result) markNotable(c *command) {
	if c.isNotable {
		return
	}

	// The first show where it began, and the last whether it goes on.
	if len(r.notable) == mostNotable {
		r.notable = slices.Delete(r.notable, mostNotable/4, 3*mostNotable/4)
	}
	c.isNotable = true
	r.notable = append(r.notable, c)
}

// addCommandErrors takes the record of some commands. Older traces have their whole paths, of which only the use and the errors count.
func (r *Result) addCommandErrors(n *node, rec *record) {
	p := newPath(rec, nil)
	isUsed := slices.ContainsFunc(p.sites, is(calltrace.SiteUse))
	if isUsed {
		r.noteUse(rec)
	}

	for _, i := range rec.Commands {
		c := r.commands.Get(i)
		if c == nil || c.outcomes[n] == nil {
			continue
		}

		o := c.outcomes[n]
		o.record, o.err, o.isDone = rec, p.findDroppedError(), isUsed
		if o.err != nil {
			r.markNotable(c)
		}
	}
}

// findDroppedError returns an error that is discarded, or after which the program turns to the next entry.
func (p path) findDroppedError() *calltrace.OwnError {
	for i, e := range p.errors {
		isItsExit := func(s *site) bool { return isExit(s) && s.IsInScopeOf(e.Site) && s.Guard == e.Site.Guard }
		if e.Site.Kind == calltrace.SiteIgnore || slices.ContainsFunc(p.sites, isItsExit) {
			return &p.errors[i]
		}
	}
	return nil
}

func (r *Result) sortedNotable() []*command {
	return slices.SortedStableFunc(slices.Values(r.notable), func(a, b *command) int { return cmp.Compare(a.index, b.index) })
}

func sortedNodes(c *command) []*node {
	byIDAndStart := func(a, b *node) int { return cmp.Or(cmp.Compare(a.ID, b.ID), cmp.Compare(a.Start, b.Start)) }
	return slices.SortedFunc(maps.Keys(c.outcomes), byIDAndStart)
}

func (r *Result) addHashicorpCall(n *node, c *call) {
	switch {
	case c.Method != calltrace.FSMApply || c.IsInTeardown():
	case c.Op == calltrace.Enter:
		n.last = moment{call: c}
		n.applying = c.Committed
		for _, e := range c.Committed {
			r.give(n, e.Index)
		}
	case c.Op == calltrace.Return:
		for _, e := range n.applying {
			r.give(n, e.Index).isDone = true
		}
	}
}

func (r *Result) addApplyError(n *node, rec *record) {
	c := r.commands.Get(rec.Index)
	if c == nil || c.outcomes[n] == nil || len(rec.Errors) == 0 {
		return
	}

	o := c.outcomes[n]
	o.record = rec
	o.err = &rec.Errors[0]
	r.markNotable(c)
}

// findApplyErrors returns the first error that not all nodes got, or else the last one if it is recent. An error such as
// "key not found" is a normal result, so it explains nothing by itself.
func (r *Result) findApplyErrors(o check.Options) []model.Deviation {
	var found []model.Deviation
	for _, c := range r.sortedNotable() {
		var failed, others []nodeID
		var first *outcome
		for _, n := range sortedNodes(c) {
			switch one := c.outcomes[n]; {
			case one.err != nil:
				failed = append(failed, n.ID)
				first = cmp.Or(first, one)
			case one.isDone:
				others = append(others, n.ID)
			}
		}
		others = slices.DeleteFunc(others, func(id nodeID) bool { return slices.Contains(failed, id) })
		if first == nil {
			continue
		}

		differs := len(others) > 0 && !first.record.IsShared
		isRecent := o.Test == model.TestFailed && slices.Contains(r.newest[:], c.index)
		if !differs && !isRecent {
			continue
		}

		at := first.record.Site
		if first.err.Site != nil {
			at = &first.err.Site.Location
		}

		w := say.Wording{Template: "{Node} applied entry {index} " + withError, Nodes: say.NodeNames(o.Names, failed...), Values: say.Values{
			"index": say.Recorded(first.record.Call, c.index), "error": say.RecordedText(first.record.Call, first.err.Text),
			"others": say.Named(say.NodeNames(o.Names, others...))}}
		if first.err.Site != nil && first.err.Site.Kind == calltrace.SiteIgnore {
			w.Template += ", which this line drops"
		}
		if differs {
			w.Template += "; {others} had none"
		}

		d := newDeviation(o.Names, applyError, model.ObservedBasis, failed, at, w)
		addProof(&d, o, first.record.Of.ID, first.record.Call)
		d.IsSuspect = differs && o.Test == model.TestFailed
		found = []model.Deviation{d}
		if differs {
			break
		}
	}
	return found
}
