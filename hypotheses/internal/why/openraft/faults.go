package openraft

import (
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/systems"
	"github.com/raftdiag/raftdiag/timeline"
)

// A fault is a condition of systems/openraft/conditions.yaml on one node.
type fault struct {
	*systems.NodeCondition
	name, node string
	caller     string // who fails to reach the node
	isOfVotes  bool   // the calls that fail are vote requests
	since      model.Stamp
	took       say.Value // from the lines of its proof
	proof      []model.Position
}

func (c *cluster) newFault(name, node string, first *model.Event) fault {
	condition := c.Packs.Condition("openraft/" + name)
	if condition == nil { // a user's pack may replace the built-in one
		condition = systems.Set(nil).Condition("openraft/" + name)
	}
	return fault{NodeCondition: condition, name: name, node: node, since: first.Time, proof: []model.Position{first.Pos}}
}

func (f fault) stopsRaft() bool { return f.name == "fatal" || f.IsLike("fatal") }

// workerAssertion is where 0.10 asserts, without a message, that apply has read its last entry.
var workerAssertion = regexp.MustCompile(`openraft-0\.10\S*sm.worker\.rs`)

// findStated returns the faults that a node's lines state.
func (c *cluster) findStated(n node) (faults []fault) {
	for _, name := range generic.SortedKeys(n.Faults) {
		lines := n.Faults[name]
		f := c.newFault(strings.TrimPrefix(name, "openraft/"), n.ID, &lines.First)
		if f.NodeCondition == nil || lines.Times < f.Needs || c.isOver(n, f, lines.Last.Time) {
			continue
		}

		// The panic says more than the error that follows it.
		if at := n.log.Panic; !at.IsZero() && (f.name == "panicked" || f.name == "worker-gone") {
			f.proof = []model.Position{at}
			if c.Text != nil && workerAssertion.MatchString(c.Text(at)) {
				f.name = "entries-unapplied"
				f.NodeCondition = c.newFault(f.name, n.ID, &lines.First).NodeCondition
			}
		}

		if lines.First.Symptom.Level == model.UnknownLevel { // a panic has only the time of the line before it
			f.since = model.NoStamp
		}
		if f.stopsRaft() {
			c.setStatus(n.ID, model.MemberDown, &lines.First)
		}
		faults = append(faults, f)
	}
	return faults
}

// isOver reports whether a stated fault, whose last line is at the time last, may say nothing about the end of the logs.
func (c *cluster) isOver(n node, f fault, last model.Stamp) bool {
	hasLapsed := f.Every > 0 && c.endOf(n)-last > model.Stamp(repeats*f.Every)*patience

	// A runtime that shuts down may drop the state machine's task before RaftCore.
	isTeardown := f.name == "worker-gone" && n.log.Panic.IsZero() && n.log.End-f.since < patience

	// A line that names no node may be of any that has restarted since.
	mayHaveRestarted := n.ID == "" && slices.ContainsFunc(n.log.Nodes, func(o *timeline.OpenraftNode) bool {
		return o.Starts > 1 && o.Start.Last.Time > last
	})
	return hasLapsed || isTeardown || mayHaveRestarted
}

// isUnsafe reports whether f proves a violation of safety. That needs a restart, since a test may fill a new node's storage
// with entries and no vote.
func (c *cluster) isUnsafe(f fault) bool {
	starts := 0
	for _, n := range c.runs {
		if n.ID == f.node {
			starts += n.Starts
		}
	}
	return starts > 1 && f.Certainty == model.Proven && causes.Has(f.Cause, causes.BreaksSafety)
}

// findWaits returns what a running node has been waiting for.
func (c *cluster) findWaits(n node) (faults []fault) {
	add := func(name string, wait *timeline.Streak) {
		if c.isWaiting(n, wait) {
			f := c.newFault(name, n.ID, &wait.First)
			f.took = say.BetweenEvents(&wait.First, &wait.Last)
			f.proof = append(f.proof, wait.Last.Pos)
			faults = append(faults, f)
		}
	}

	add("append-waits", &n.Flush)
	add("apply-waits", &n.Apply)
	isCalled := slices.ContainsFunc(c.nodes, func(o node) bool { return o.Links[n.ID] != nil && o.Links[n.ID].Errors.Times >= repeats })
	hasEnded := n.Stop.Times > 0 && n.Stop.First.Time < n.Blocked.Last.Time || !n.log.Panic.IsZero()

	// A shutdown can release a blocked RaftCore. One that resumes within a few seconds was only slow.
	wasSlow := n.Metrics.Time > n.Blocked.Last.Time && n.Blocked.Length() <= stagger
	switch last := n.Blocked.First.Symptom; {
	case last == nil, hasEnded, wasSlow:
	case last.What != "openraft metrics" && n.wasApplyingBefore() && c.isWaiting(n, &n.Blocked):
		faults = append(faults, c.blameApply(n))
	case last.What == "openraft storing":
		add("append-waits", &n.Blocked)
	case !n.HasTicks && !isCalled: // the backlog may be another node's
	case last.What == "openraft metrics":
		add("metrics-borrowed", &n.Blocked)
	default:
		add("core-blocked", &n.Blocked)
	}
	return faults
}

// isWaiting reports whether a wait lasts to the end. Its longest gap does not count, since the process may have been paused.
func (c *cluster) isWaiting(n node, wait *timeline.Streak) bool {
	return wait.Times >= repeats && wait.Length()-wait.LongestGap > patience && wait.Lasts(c.endOf(n))
}

// findBootstrapFaults compares the calls of Raft::initialize.
func (c *cluster) findBootstrapFaults() (faults []fault) {
	founders := generic.Filter(c.runs, func(n node) bool { return len(n.Initialized) > 0 })
	for i, n := range founders {
		if len(n.Initialized) > 1 || i > 0 && founders[i-1].ID == n.ID {
			return nil // several tests or groups use the same IDs
		}
	}

	for _, n := range founders {
		if slices.ContainsFunc(founders, n.foundsOtherClusterThan) {
			faults = append(faults, c.newFault("own-clusters", n.ID, &n.Initialized[0]))
		}
		faults = append(faults, c.findSharedAddresses(n)...)
	}

	for _, n := range c.nodes {
		if c.voters == nil && c.leader == "" && n.Metrics.Symptom != nil && n.Seen.Length() > stagger {
			f := c.newFault("uninitialized", n.ID, &n.Metrics)
			f.since = n.Seen.First.Time
			faults = append(faults, f)
		}
	}
	return faults
}

// foundsOtherClusterThan reports whether two founders that may be meant as one cluster began with different members, and still
// have different voters.
func (n node) foundsOtherClusterThan(o node) bool {
	own := listIDs(n.Initialized[0].Symptom.Members)
	others := listIDs(o.Initialized[0].Symptom.Members)
	mayBeOneCluster := len(own) == 1 || len(others) == 1 || slices.Contains(own, o.ID) || slices.Contains(others, n.ID)
	return mayBeOneCluster && !slices.Equal(own, others) && !slices.Equal(listIDs(n.Voters), listIDs(o.Voters))
}

// findSharedAddresses returns the members to which a founder gave one address, if one of them is never reached.
func (c *cluster) findSharedAddresses(founder node) (faults []fault) {
	call := &founder.Initialized[0]
	members := call.Symptom.Members
	isUnreached := func(id string) bool { return c.find(id).Vote.Symptom == nil && slices.Contains(c.voters, id) }

	for _, m := range members {
		// The words of a member are its ID and its address.
		sharers := listIDs(generic.Filter(members, func(o model.Member) bool {
			return len(m.Words) > 1 && len(o.Words) > 1 && o.Words[1] == m.Words[1]
		}))

		// A transport that routes by ID needs no addresses, and reaches every member.
		isPlaceholder := len(sharers) == len(members) && len(founder.log.Nodes) > 1
		if len(sharers) > 1 && !isPlaceholder && slices.ContainsFunc(sharers, isUnreached) {
			faults = append(faults, c.newFault("same-address", m.Words[0], call))
		}
	}
	return faults
}

// findLinkFaults returns the peers that the leader cannot reach. If there are none, it returns those of the candidate
// that misses the most.
func (c *cluster) findLinkFaults() (faults []fault) {
	var caller node
	for _, n := range c.nodes {
		own := c.judgeLinks(n)
		if n.ID == c.leader && len(own) > 0 {
			faults, caller = own, n
			break
		}
		if len(own) > len(faults) {
			faults, caller = own, n
		}
	}

	for _, f := range faults {
		last := &caller.Links[f.node].Errors.Last
		if f.name == "peer-down" {
			c.setStatus(f.node, model.MemberDown, last)
		} else if c.table.StatusOf(f.node) == model.MemberUnknown {
			c.setStatus(f.node, model.MemberUnreachable, last)
		}
	}
	return faults
}

// judgeLinks returns a fault for each peer that n cannot reach.
func (c *cluster) judgeLinks(n node) (faults []fault) {
	for _, peer := range generic.SortedKeys(n.Links) {
		if f, ok := c.judgeLink(n, peer); ok {
			faults = append(faults, f)
		}
	}

	if len(faults) > 1 && faults[0].node == "" { // 0.10 names the peer only for heartbeats
		return faults[1:]
	}
	return faults
}

func (c *cluster) judgeLink(n node, id string) (fault, bool) {
	link := n.Links[id]
	peer := c.find(id)
	first := &link.Errors.First
	last := &link.Errors.Last
	since := max(first.Time, peer.Start.Last.Time)
	if link.Errors.Times < repeats || !link.Errors.Lasts(c.endOf(n)) || last.Time-since <= patience {
		return fault{}, false
	}

	isRunning := max(peer.Seen.Last.Time, link.Responded) > first.Time+patience/2 || peer.Start.Last.Time > first.Time
	if peer.Stop.Times > 0 && peer.Stop.First.Time-since > patience {
		last = first // the fault is older than the shutdown, which changes the error
	}

	hasRestarted := peer.Starts > 1 && since > first.Time // a stale connection fails with any batch
	name := "rpc-fails"
	class, isOfVotes := last.Symptom.Trouble, last.Symptom.What == "openraft vote"
	switch {
	case peer.Stop.Times > 0 && last != first:
		name = "peer-stopped"
		if last.Time-since <= stagger {
			return fault{}, false
		}
	case class == model.Refused && !isRunning:
		name = "peer-down"
	case class == model.TimedOut && (isOfVotes || peer.HasTicks && !isRunning):
		name = "peer-silent" // a vote waits for a whole election timeout, and a slow peer would still log its ticks
	case last.Duration > 0, strings.HasPrefix(last.Text, "Err(Elapsed"):
		name = "rpc-times-out"
	case class == model.TooLarge, link.Batch > 1 && isRunning && !hasRestarted && class == model.UnclearTrouble:
		name = "batch-fails"
	case isOfVotes && isRunning:
		name = "vote-rpc-fails"
	}

	f := c.newFault(name, id, last)
	f.caller, f.isOfVotes = n.ID, isOfVotes
	f.since = first.Time
	f.took = say.StatedDuration(last)
	return f, true
}
