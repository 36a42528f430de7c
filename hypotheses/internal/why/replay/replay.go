package replay

import (
	"cmp"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/rules"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

const (
	slack       = 50 * time.Millisecond  // how late a hand-placed trace call may be
	minTimeout  = 150 * time.Millisecond // the shortest election timeout that the paper suggests
	minPatience = time.Second

	mostNodes = 64      // a larger cluster is not replayed
	mostIndex = 1 << 60 // a greater index is a negative number, logged as unsigned
)

// A line is an event of the trace. The zero value is none.
type line struct {
	timeline.Proof
	step int // its number in the order of the replay, from 1
}

// A replay is the state of a cluster after some events of its trace.
type replay struct {
	*trace
	options         check.Options
	nodes           []*node
	hasSeparateLogs bool
	hasConfig       bool // some line lists the voters
	rounds          int  // how many exchanges with a peer may make no progress

	line    line // the current event
	start   model.Stamp
	now     time.Duration // since start
	timeout time.Duration // until the first campaign: an estimate of the election timeout

	leaderships  []*leadership // in the order of their start
	elections    window[election]
	commits      []commitRun
	entries      window[entryFacts]
	newestCommit entry // see Ending
	lastApply    application
	progressedAt time.Duration // when a node last applied a new entry

	lastSites      map[rules.Part]*model.Location // where each part has acted, for a tracer that does not declare it
	appliesSingly  bool                           // each applied line covers one entry, not a batch
	isIncomplete   bool                           // a line is known to be missing
	isStateUnknown bool                           // so is one that the model depends on, so only lines that are present prove anything
	findings
}

func newReplay(t *trace, o check.Options) *replay {
	r := &replay{trace: t, options: o, lastSites: map[rules.Part]*model.Location{},
		hasSeparateLogs: areSeparate(t.lanes), rounds: cmp.Or(o.Patience, timeline.DefaultPatience.Rounds) + 1}
	for _, l := range t.lanes {
		n := r.node(l.Node)
		n.lanes = append(n.lanes, l)
		n.isTraced = true
		r.hasConfig = r.hasConfig || len(l.Configs()) > 0
		n.open()
	}
	return r
}

// patience is how long an obligation may stay open.
func (r *replay) patience() time.Duration { return max(minPatience, r.timeout) }

// run replays all events. observe, which may be nil, is called after each.
func (r *replay) run(observe func(*node)) {
	for n := r.nextNode(); n != nil; n = r.nextNode() {
		r.tick(n)
		r.line = line{n.lanes[0].Proof(n.pos), r.line.step + 1}
		r.step(n, &n.head)
		if observe != nil {
			observe(n)
		}
		n.advance()
		// The missing lines may come right now, before those of other nodes.
		r.isStateUnknown = r.isStateUnknown || n.seq > 0 && n.head.Trace.Seq > n.seq+1
	}

	for _, n := range r.nodes {
		switch {
		case !n.isUp:
		case r.isCutOff: // as if the test had stopped the node, whose handlers may still finish
			r.stop(n)
			n.stoppedAt = r.now
		default:
			r.checkResultingLog(n, rules.AppendPart, nil) // the process died inside the handler
			r.abandonObligations(n)
		}
	}
}

func (r *replay) step(n *node, e *model.Event) {
	r.isIncomplete = r.isIncomplete || e.Trace.Seq > n.seq+1
	n.seq = cmp.Or(e.Trace.Seq, n.seq)
	switch {
	case max(e.Last, e.Snapshot, e.Index, index(e.Entries)) > mostIndex && !r.showsUnderflow(e):
		r.isIncomplete = true
	case e.Kind == model.Booted:
		r.boot(n, e)
	case e.Kind == model.Injected:
		n.inject(e.Text)
	case r.isUnreadable(e):
		if n.isUp && e.Kind == model.Sent { // a vote message of either kind shows that the election timer runs
			r.settle(n, rules.NoVoteRequest, r.node(e.To))
			r.resetTimer(n, nil)
		}
	case n.isUp: // goroutines may outlive their node
		r.act(n, e)
		if n.commit > r.newestCommit.index && n.term != unknownTerm {
			r.newestCommit = entry{n.commit, n.term}
		}
		if e.Trace.Site != nil && r.tracer.Sites == nil {
			r.lastSites[actingPart(n, e)] = e.Trace.Site
		}
	}
}

func (r *replay) act(n *node, e *model.Event) {
	switch e.Kind {
	case model.Sent:
		r.send(n, e)
	case model.Received:
		r.receive(n, e)
	case model.StepFailed:
		r.abandonRequest(n, e)
	case model.State:
		r.setTermAndVote(n, e)
	case model.HardStateSaved:
		r.saveTermAndVote(n, e)
	case model.LogRow:
		n.assignedTip = &entry{e.Last, termIf(e, model.HasLogTerm, e.LogTerm)}
		r.observeLog(n, *n.assignedTip)
	case model.Appended:
		r.saveLog(n, e)
	case model.RoleChanged:
		n.assignedRole = e.Role
		r.changeRole(n, e)
	case model.ProgressRow:
		r.setProgress(n, r.node(e.Peer), e)
	case model.Proposed:
		r.propose(n, e)
	case model.ProposalDropped:
		r.refuseCommand(n, e)
	case model.EntryCommitted:
		r.setCommit(n, entry{e.Index, cmp.Or(e.Term, unknownTerm)})
	case model.Committed:
		if !r.shows(model.EntryCommitted) { // otherwise the same commit follows with its term
			r.setCommit(n, entry{max(e.Last, e.Commit), unknownTerm})
		}
	case model.Applied, model.SnapshotInstalled:
		r.apply(n, e)
	case model.ConfigChanged:
		n.reconfigure(e.Config)
	case model.Stopped, model.Panicked:
		r.stop(n)
		n.stoppedAt = r.now
	}
}

// actingPart returns the part that logs an event, or nothing.
func actingPart(n *node, e *model.Event) rules.Part {
	switch {
	case e.Kind == model.Applied:
		return rules.ApplyPart
	case e.Kind == model.EntryCommitted:
		return partIf(n.leads != nil, rules.CommitPart)
	case e.Kind == model.Sent:
		return cmp.Or(partIf(e.Type == model.MsgApp, rules.SendPart), partIf(e.Type == model.MsgVote, rules.CampaignPart))
	case e.Kind == model.Received:
		return cmp.Or(partIf(e.Type == model.MsgAppResp, rules.ProgressPart), handlerOf(e.Type))
	}
	return ""
}

// termIf returns t if the event has its field.
func termIf(e *model.Event, field model.Field, t term) term {
	if e.Has(field) {
		return t
	}
	return unknownTerm
}

// mostRecent is how many terms or indexes a window remembers.
const mostRecent = 1 << 14

// A window maps the most recent terms or indexes to values.
type window[V any] struct {
	keys   []uint64
	values []V
}

// at returns the value of a key, which is zero if it is new or was forgotten. It is valid until the next call.
func (w *window[V]) at(key uint64) *V {
	i := int(key % mostRecent)
	if more := i + 1 - len(w.keys); more > 0 {
		w.keys = append(w.keys, make([]uint64, more)...)
		w.values = append(w.values, make([]V, more)...)
	}
	if w.keys[i] != key {
		var zero V
		w.keys[i] = key
		w.values[i] = zero
	}
	return &w.values[i]
}

// appendRecent appends to a list, and drops its older half if it has reached the limit.
func appendRecent[T any](list []T, x T, limit int) []T {
	if len(list) >= limit {
		list = append(list[:0], list[limit/2:]...)
	}
	return append(list, x)
}
