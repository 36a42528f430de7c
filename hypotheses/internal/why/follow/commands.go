package follow

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/trace/calltrace"
	"github.com/raftdiag/raftdiag/model"
)

const (
	mostNotable  = 1024 // commands with a skip or an error
	lastCommands = 3    // before the failure, whose errors are quoted
)

// A command is what the nodes have done with one committed entry.
type command struct {
	index     index
	outcomes  map[*node]*outcome
	isNotable bool
}

// An outcome is what one node has done with a command.
type outcome struct {
	ready  moment // its Ready
	record *record
	exit   *site               // where it was skipped; may be nil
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
	usedExits       map[*site]bool   // a command has reached it and was used all the same

	usesCommands bool // some node has read the data of one
}

func newCommandState() commandState {
	return commandState{
		lastGivenTo:     map[nodeID]index{},
		usedExits:       map[*site]bool{},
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
		c.outcomes[n] = &outcome{ready: n.last}
	}
	return c.outcomes[n]
}

// noteCommitted leaves out what a node may have applied before a restart, since it must skip that.
func (r *Result) noteCommitted(n *node) {
	for _, e := range n.lastReady.Committed {
		if isCommand(e) && e.Index > max(n.Boot.Last, r.lastGivenTo[n.ID]) {
			r.give(n, e.Index)
			n.noteGiven(r.commands.Get(e.Index))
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

func (r *Result) addCommandPaths(n *node, rec *record) {
	p := newPath(rec, nil)
	isUsed := slices.ContainsFunc(p.sites, is(calltrace.SiteUse))
	isPassedOn := slices.ContainsFunc(p.sites, is(calltrace.SiteQueue, calltrace.SiteForward))

	var exit *site
	if isUsed {
		r.usesCommands = true
		n.noteUsed(rec)
		for _, s := range p.sites[:lastIndex(p.sites, is(calltrace.SiteUse))] {
			r.usedExits[s] = true
		}
	} else {
		exit = p.findSkip()
	}

	for _, i := range rec.Commands {
		c := r.commands.Get(i)
		if c == nil || c.outcomes[n] == nil {
			continue
		}

		o := c.outcomes[n]
		o.record = rec
		o.exit = exit
		o.err = p.findDroppedError()
		o.isDone = isUsed
		if exit == nil && (isUsed || isPassedOn) && (n.firstUsed == 0 || i < n.firstUsed) {
			n.firstUsed = i
		}
		if o.exit != nil || o.err != nil {
			r.markNotable(c)
		}
	}
}

// findSkip returns the statement that leaves a command behind. It returns nil if the command may be used where no probe is.
func (p path) findSkip() *site {
	i := p.findExit(func(*site) bool { return false })
	if i < 0 {
		return nil
	}

	for j, s := range p.sites[:i] {
		isStored := s.Kind == calltrace.SiteKeep && p.sites[i].Kind != calltrace.SiteFull
		isWaiting := s.Kind == calltrace.SiteQueue && !slices.ContainsFunc(p.sites[j:], is(calltrace.SiteTake))
		isUnseen := s.Kind == calltrace.SiteCall && !isBinding(p.sites[j+1])
		if isStored || isWaiting || isUnseen || s.Kind == calltrace.SiteForward {
			return nil
		}
	}
	return p.sites[i]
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

// A skip is one command that one node has skipped.
type skip struct {
	*outcome
	node  *node
	index index
}

// listSkips returns the skips that are final, by statement and in the order of the log.
func (r *Result) listSkips() (sites []*site, bySite map[*site][]skip) {
	bySite = map[*site][]skip{}
	for _, c := range r.sortedNotable() {
		for _, n := range sortedNodes(c) {
			o := c.outcomes[n]
			if o.exit == nil || r.usedExits[o.exit] || r.nodes[n.ID] != n {
				continue
			}

			// A node that is being stopped leaves its work, and a state machine with a disk of its own skips the start of the log.
			hasGoneOn := n.lastAdvance.call != nil && n.lastAdvance.Time > o.ready.Time && n.hasWaited(o.ready, repeatTicks)
			mayBeLegal := n.Creation == nil && n.lastUse == nil // without a checkpoint, nothing shows how it applies a command
			if !hasGoneOn || c.index < n.firstUsed || mayBeLegal {
				continue
			}

			if bySite[o.exit] == nil {
				sites = append(sites, o.exit)
			}
			bySite[o.exit] = append(bySite[o.exit], skip{o, n, c.index})
		}
	}
	return sites, bySite
}

func (r *Result) sortedNotable() []*command {
	return slices.SortedStableFunc(slices.Values(r.notable), func(a, b *command) int { return cmp.Compare(a.index, b.index) })
}

func sortedNodes(c *command) []*node {
	byIDAndStart := func(a, b *node) int { return cmp.Or(cmp.Compare(a.ID, b.ID), cmp.Compare(a.Start, b.Start)) }
	return slices.SortedFunc(maps.Keys(c.outcomes), byIDAndStart)
}

func (r *Result) findSkips(o check.Options) (found []model.Deviation) {
	// A state machine may ignore the payload, as a counter does.
	if slices.Contains(r.unread, calltrace.EntryData) {
		return nil
	}

	sites, bySite := r.listSkips()
	for _, s := range sites {
		// Without a command that was used, a branch that leaves one unread may be how this program applies it.
		if s.Kind == calltrace.SiteSkip && !r.usesCommands {
			continue
		}

		var nodes []nodeID
		isSelective, isShared := false, false
		for _, one := range bySite[s] {
			nodes = append(nodes, one.node.ID)
			isSelective = isSelective || one.node.firstUsed != 0
			isShared = isShared || one.record.IsShared
		}
		isEverywhere := len(names(nodes)) == len(r.nodes)

		// The summary is about the first node.
		own := slices.DeleteFunc(slices.Clone(bySite[s]), func(one skip) bool { return one.node.ID != slices.Min(nodes) })
		first := own[0]

		subject := phrase.Subject(names(nodes)[:1])
		if isShared && !isEverywhere {
			subject, nodes = "A node", nil
		}
		what := fmt.Sprintf("the committed command at index %d", first.index)
		if len(own) > 1 {
			what = fmt.Sprintf("committed commands from index %d on", first.index)
		}

		d := newDeviation(CommandSkipped, nodes, &s.Location, len(bySite[s]), fmt.Sprintf("%s skipped %s at this line.", subject, what))
		addCondition(&d, s)
		addProof(&d, o, first.node.ID, first.ready.call, first.record.Call)

		// A witness skips all commands, and so may a test that is only about elections or members.
		if isSelective || isEverywhere && !strings.HasSuffix(s.File, "_test.go") {
			d.Explains = true
			d.Level = model.FaultLevel
			d.Certainty = model.Likely
			d.StopsWrites = isEverywhere && !isSelective
		} else {
			d.IsSuspect = true
		}
		found = append(found, d)
	}
	return found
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
		summary := fmt.Sprintf("%s applied entry %d %s", phrase.Subject(names(failed)), c.index, withError(first.err.Text))
		if first.err.Site != nil && first.err.Site.Kind == calltrace.SiteIgnore {
			summary += ", which this line drops"
		}
		if differs {
			summary += "; " + phrase.Nodes(names(others)) + " had none"
		}

		d := newDeviation(applyError, failed, at, 1, summary+".")
		addProof(&d, o, first.record.Of.ID, first.record.Call)
		d.IsSuspect = differs && o.Test == model.TestFailed
		found = []model.Deviation{d}
		if differs {
			break
		}
	}
	return found
}
