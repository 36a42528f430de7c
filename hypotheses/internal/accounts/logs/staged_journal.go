package logs

import (
	"maps"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/where"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/internal/input/journal"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// statusInJournal returns what the journal says of a node's process at the end. It is unknown without a journal.
func (in *input) statusInJournal(n model.NodeID) model.MemberStatus {
	j, l := in.options.Journal, in.life.timeline.Lane(n)
	switch {
	case j == nil:
		return model.MemberUnknown
	case l == nil:
		return j.StatusOf("")
	}

	// Of several processes that exit together, the journal names the first.
	if exit, ok := l.Exit(); ok && exit.Event().Kind == model.Panicked {
		return model.MemberDown
	}
	return j.StatusOf(l.End().Position().Source)
}

// isStopped reports whether a stress run has killed, paused or isolated a node, or has not started it yet.
func (in *input) isStopped(n model.NodeID) bool {
	return in.statusInJournal(n) == model.MemberUnreachable
}

// lacksQuorumWithStopped reports whether the nodes that are down and those that a stress run has stopped leave no quorum.
func (in *input) lacksQuorumWithStopped() bool {
	absent := map[model.NodeID]timeline.Proof{}
	for _, n := range generic.Filter(in.timeline.Nodes, in.isStopped) {
		absent[n] = timeline.Proof{} // only the journal shows it
	}
	maps.Copy(absent, in.findDownNodes())

	voters := in.allVoters()
	return lacksQuorum(absent, &voters)
}

func (in *input) isCutOff(n model.NodeID) bool {
	l := in.life.timeline.Lane(n)
	return l != nil && journal.LogBeside(l.End().Position().Source) == in.options.Journal.CutOff
}

func (in *input) isRunning(n model.NodeID) bool {
	return in.statusInJournal(n) == model.MemberRunning
}

// markRunning keeps a node that has only just started from being taken for down, as it still refuses connections.
func (in *input) markRunning() {
	if in.timeline.Life == in.timeline.Lives-1 {
		in.timeline.MarkRunning(generic.Filter(in.timeline.Nodes, in.isRunning))
	}
}

// excuseStopped enters in the ledger of a stuck entry that the stopped voters are down. Messages to them are not lost in transit.
func (c *stalledEntry) excuseStopped() {
	for i := range c.Places {
		if p, l := &c.Places[i], c.Stall.Tenure.Lane; l != nil && !p.Leader && !p.Down.OK() && c.in.isStopped(p.Node) {
			p.Down, p.DownWhy = l.Proof(c.Stall.From), "the stress run has stopped it"
			if c.in.isCutOff(p.Node) {
				p.DownWhy = "the stress run has cut it off"
			}
			p.Ledger.Stopped = p.Down
		}
	}
}

// leastZoneOffset is the least difference between two time zones.
const leastZoneOffset = 15 * time.Minute

// cutAtRecord returns the moment of a time in the journal. All nodes have run on its machine, but may log local time without a zone, or
// no date. The result is nil in that case, and for the empty string.
func (in *input) cutAtRecord(at string) timeline.Cut {
	cut, newest := timeline.Cut{}, model.NoStamp
	for _, l := range in.timeline.Lanes {
		cut[l.Node], _ = l.PlaceAt(phrase.DecodeStamp(&at))
		newest = max(newest, l.StampNear(l.End().I))
	}

	if at == "" || phrase.ParseTime(&in.options.Journal.End).Sub(newest.Time()).Abs() > leastZoneOffset/2 {
		return nil
	}
	return cut
}

// canFailStep reports whether a span can be why the last step of a stress run failed.
func (in *input) canFailStep(s *span) bool {
	j := in.options.Journal
	isOfStopped := len(s.Nodes) > 0 && len(generic.Filter(s.Nodes, in.isStopped)) == len(s.Nodes)

	// A span about nodes that are down holds only for those that still are.
	isOfDown := causes.Has(s.fault(), causes.EndsProcess|causes.NodeIsDown)
	isBack := isOfDown && slices.ContainsFunc(in.listNodes(s.Causes[0]), in.isRunning) ||
		len(s.entries) > 0 && slices.ContainsFunc(where.NodesOf(s.entries[0].DownVoters()), in.isRunning)

	// Clients write through every node, and the leader's result does not wait until a follower commits or applies the entry.
	what := generic.Deref(s.Overdue).What
	isAfterCommit := what == model.OwedApply || what == model.OwedFollowerCommit || s.MemberPoint == causes.ApplyStalled
	isOfBystander := isAfterCommit && len(s.Nodes) > 0 && in.life.areFollowers(s.Nodes)

	switch {
	case !j.EndsInStall(), !s.IsOngoing(), s.isDoubt(), isBack:
		return false
	case j.Outcome == model.StressNoWrites && isOfBystander:
		return false
	case j.Outcome == model.StressExited:
		// The run ends at once, perhaps during a staged outage.
		return (isOfDown || s.isOwnFault) && !isOfStopped
	case s.Stall != nil:
		return !in.isStopped(s.Stall.Tenure.Leader) && !in.isServedInJournal(s)
	case len(s.absences) > 0 && in.isStopped(s.absences[0].Tenure.Leader): // nobody can respond to a leader that is cut off
		return false
	}
	return !isOfStopped && !in.isServedInJournal(s)
}

// isServedInJournal reports whether a write has begun and succeeded after an outage opened, which closes that. A success that
// no read confirms may have come without a commit.
func (in *input) isServedInJournal(s *span) bool {
	success := in.options.Journal.LastSuccess
	if in.options.Journal.Outcome == model.StressUnreadable && in.options.Journal.ReadBack == 0 {
		return false
	}
	return s.State == check.Down && in.cutAtRecord(success) != nil && phrase.ParseTime(s.From.Time).Before(phrase.ParseTime(&success))
}

// restatesJournal reports whether a cause only says what a stress run has staged, or contradicts it.
func (in *input) restatesJournal(c model.Cause) bool {
	nodes := in.listNodes(c)
	stopped := len(generic.Filter(nodes, in.isStopped))

	switch {
	case stopped > 0 && stopped == len(nodes):
		return true
	case causes.Has(c.Name, causes.EndsProcess|causes.NodeIsDown):
		return slices.ContainsFunc(nodes, in.isRunning)
	case causes.Has(c.Name, causes.BlamesNetwork) && in.options.Journal.OwnsNetwork():
		return !causes.Has(c.Name, causes.IsObservation) // the program may lose messages itself
	}
	return stopped > 0 && causes.Has(c.Name, causes.IsInjectable)
}

func (in *input) listNodes(c model.Cause) []model.NodeID {
	return generic.Filter(in.timeline.Nodes, func(n model.NodeID) bool { return slices.Contains(c.Nodes, in.NodeName(n)) })
}
