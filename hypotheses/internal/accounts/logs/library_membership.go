package logs

import (
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/members"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/internal/catalog/errclass"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

func membersOf(config timeline.Proof) []model.NodeID {
	c := config.Event().Config
	return slices.Concat(c.Voters, c.VotersOutgoing, c.Learners)
}

// findConfigWith returns the lane's first configuration that has n, or no proof.
func findConfigWith(l *timeline.Lane, n model.NodeID) timeline.Proof {
	for _, p := range l.Configs() {
		if slices.Contains(membersOf(p), n) {
			return p
		}
	}
	return timeline.Proof{}
}

// findBootstrap returns the configuration that a new node gave itself, before it led or received entries, or no proof.
func findBootstrap(l *timeline.Lane) (config timeline.Proof) {
	lo, end := l.Bounds()
	boot, ok := l.First(model.Booted, lo, end)
	if !ok || !l.BeginsWithBoot() || boot.Event().Term > 1 {
		return config
	}
	if boot.Event().First > 2 {
		return config // it joins from a snapshot of the cluster; one that only bootstraps has index 1
	}
	if l.Shows(model.Received) == 0 && l.Shows(model.Sent) > 0 && l.Tracer() == "" {
		return config // it may have received its configuration without a line
	}
	if p := boot.Next(model.Received, func(e model.Event) bool { return e.Entries > 0 || isSnapshot(e) }); p.OK() {
		end = p.I
	}

	if tenures := l.Tenures(); len(tenures) > 0 {
		end = min(end, tenures[0].Begin)
	}

	for _, p := range l.Configs() {
		if p.I < end && slices.Contains(membersOf(p), l.Node) {
			config = p
		}
	}
	return config
}

// findSecondBootstrap returns the configurations around a restart at which a member of a cluster became a new cluster of one.
func findSecondBootstrap(l *timeline.Lane) (before, again timeline.Proof) {
	boot, ok := l.Last(model.Booted, l.End().I+1)
	if !ok || boot.Event().Set&model.HasTerm == 0 || boot.Event().Term > 1 {
		return before, again
	}

	for _, p := range l.Configs() {
		if p.I < boot.I {
			before = p
		} else if len(membersOf(p)) > 0 {
			again = p
		}
	}

	if !before.OK() || !again.OK() || len(membersOf(before)) < 2 {
		return before, timeline.Proof{}
	}
	if !slices.Equal(membersOf(again), []model.NodeID{l.Node}) {
		return before, timeline.Proof{}
	}
	return before, again
}

// isWaitingToJoin reports whether a member has added l's node, which has not been reached yet. It has no voters until then.
func (in *input) isWaitingToJoin(l *timeline.Lane) bool {
	return l.Shows(model.Received) == 0 && slices.ContainsFunc(in.timeline.Lanes, func(o *timeline.Lane) bool {
		added := findConfigWith(o, l.Node)
		return added.OK() && len(o.Failures(l.Node, added.I, o.End().I+1)) > 0
	})
}

// areSeparateClusters reports whether nodes that each lead alone were meant to: their test passed, or each stopped before
// the next one started.
func (in *input) areSeparateClusters(nodes []model.NodeID) bool {
	precedes := func(a, b model.NodeID) bool {
		stop, ok := in.timeline.Lane(a).FinalStop()
		lo, _ := in.timeline.Lane(b).Bounds()
		return ok && isEarlierInLog(stop, in.timeline.Lane(b).Proof(lo))
	}
	return in.test == model.TestPassed || !slices.ContainsFunc(nodes, func(a model.NodeID) bool {
		return slices.ContainsFunc(nodes, func(b model.NodeID) bool { return a != b && !precedes(a, b) && !precedes(b, a) })
	})
}

// findUnnamedGroups prevents a healthy verdict for a test in which every node starts again before it has done anything. These
// are several groups with the same IDs, of which an adapter traces only the last.
func (in *input) findUnnamedGroups() []*span {
	if in.test == model.NoTest || len(in.timeline.Lanes) < 2 {
		return nil
	}

	var boots []timeline.Proof
	for _, l := range in.timeline.Lanes {
		lo, hi := l.Bounds()
		boots = l.All(model.Booted, lo, hi)
		if len(boots) < 2 || l.Tracer() != "hashicorptrace" && l.Tracer() != "etcdtrace" {
			return nil
		}
		if l.Count(model.Stopped, lo, boots[1].I)+l.Count(model.Sent, lo, boots[1].I) > 0 {
			return nil
		}
	}

	r := in.newMistake("groups-unnamed", "", nil, boots[1], nil,
		"each node ID starts several times without a stop, and only its last instance was traced")
	step := r.Remedy
	r.SuspectAny(catalogue.Points, append(in.cite(boots[0], ""), in.cite(boots[1], "the same ID")...), "name the groups")
	r.State = check.Open
	r.Causes = nil
	r.Remedy = step
	return one(r)
}

// findExtraBootstraps looks for nodes that bootstrap although another node adds them to its cluster.
func (in *input) findExtraBootstraps() []*span {
	if !in.isLibraryTrace() {
		return nil
	}

	for _, l := range in.timeline.Lanes {
		if before, again := findSecondBootstrap(l); again.OK() {
			return one(in.newMistake("restart-bootstraps", causes.OneNodeGroups, []model.NodeID{l.Node}, again,
				append(in.quote(before, "its members before the restart"), in.quote(again, "its members afterwards")...),
				say.Format("node {} restarted without its state and bootstrapped a cluster of its own", say.ID(in, l.Node))))
		}
	}

	for _, bootstrapper := range generic.Filter(in.timeline.Lanes, (*timeline.Lane).Reconfigured) {
		bootstrap := findBootstrap(bootstrapper)
		if !bootstrap.OK() {
			continue
		}

		var who []model.NodeID
		var at timeline.Proof
		var proof []model.Quote
		for _, l := range in.timeline.Lanes {
			if own := findBootstrap(l); own.OK() && findConfigWith(bootstrapper, l.Node).I > bootstrap.I {
				who = append(who, l.Node)
				at = own
				proof = append(proof, in.quote(own, "node {} bootstraps", say.ID(in, l.Node))...)
			}
		}

		if len(who) == 0 {
			continue
		}

		proof = append(proof[:1], in.quote(bootstrap, "node {} bootstrapped without it", say.ID(in, bootstrapper.Node))...)
		if len(who) == len(in.timeline.Lanes)-1 && len(membersOf(at)) == 1 {
			return one(in.newMistake("all-bootstrap", causes.OneNodeGroups, who, at, proof, "every node bootstrapped a cluster of its own"))
		}

		return one(in.newMistake("joiner-bootstraps", causes.MembershipMismatch, who, at, proof,
			say.Format("{} bootstrapped a new log instead of joining with an empty one", say.Nodes(in, who))))
	}
	return nil
}

// findMisaddedMembers looks for running nodes that were added without a vote, or under an ID or an address that is not theirs.
func (in *input) findMisaddedMembers() (spans []*span) {
	ten := in.lastTenure()
	if ten == nil || len(ten.Lane.Configs()) == 0 {
		return nil
	}

	configs := ten.Lane.Configs()
	config := configs[len(configs)-1]
	unknown := generic.Filter(membersOf(config), func(n model.NodeID) bool { return in.timeline.Lane(n) == nil })
	var unlisted, learners []model.NodeID
	for _, l := range in.timeline.Lanes {
		switch added := findConfigWith(ten.Lane, l.Node); {
		case !added.OK() && len(unknown) > 0 && isReplicatedUnaddressed(ten, l):
			unlisted = append(unlisted, l.Node)
		case added.I > ten.Begin && l.Shows(model.Received) == 0:
			spans = append(spans, in.findWrongAddress(added, l)...)
		case slices.Contains(config.Event().Config.Learners, l.Node):
			learners = append(learners, l.Node)
		}
	}

	proof := in.quote(config, "the configuration of leader {}", say.ID(in, ten.Leader))
	if len(unlisted) > 0 {
		r := in.newMistake("wrong-member-id", causes.MembershipMismatch, unlisted, config, proof,
			say.Format("{} {}, and cannot campaign", say.Nodes(in, unlisted),
				say.Plural(len(unlisted), "was added under an ID that is not its own", "were added under IDs that are not their own")))
		in.confirmLeaderless(r, unlisted)
		spans = append(spans, r)
	}

	if len(learners) > 0 && len(unknown) == 0 {
		r := in.newMistake("added-as-non-voter", causes.NotAVoter, learners, config, proof, say.Format("{} {}, and cannot replace leader {}",
			say.Nodes(in, learners), say.Plural(len(learners), "was added as a non-voter", "were added as non-voters"), say.ID(in, ten.Leader)))
		if len(config.Event().Config.Voters) == 1 && in.confirmLeaderless(r, learners) {
			spans = append(spans, r)
		}
	}
	return spans
}

// isReplicatedUnaddressed reports whether a node receives appends in a tenure whose leader sends none to its ID.
func isReplicatedUnaddressed(ten *timeline.Tenure, l *timeline.Lane) bool {
	lo, _ := l.Bounds()
	received := l.Proof(lo).Next(model.Received, func(e model.Event) bool { return e.Type == model.MsgApp && e.Term == ten.Term })
	isAddressed := slices.ContainsFunc(ten.Lane.Channels(timeline.Out), func(c timeline.Channel) bool { return c.To == l.Node })
	return received.OK() && received.Time() < ten.Lane.End().Time() && !isAddressed && !findConfigWith(l, l.Node).OK()
}

// findWrongAddress looks for a new member that has started, and to which every send fails.
func (in *input) findWrongAddress(added timeline.Proof, l *timeline.Lane) []*span {
	lo, _ := l.Bounds()
	leader := added.Lane
	since, _ := leader.PlaceAt(l.StampNear(lo))
	failures := leader.Failures(l.Node, max(since, added.I), leader.End().I+1)
	if len(failures) < in.patience.Rounds || !l.BeginsWithBoot() || l.Shows(model.Panicked) > 0 {
		return nil
	}

	last := failures[len(failures)-1]
	_, hasResponded := in.lastTenure().FirstResponse(l.Node)
	if hasResponded || l.Prints(timeline.Out, model.MsgAppResp) > 0 || !leader.Passed(in.patience, manyRounds, failures[0].I, last.I) {
		return nil
	}
	if errclass.Of(last.Event().Text).InTransport == causes.TLSFailure { // something listens there, and the error states the cause
		return nil
	}

	r := in.newMistake("wrong-member-address", causes.WrongPeerAddress, []model.NodeID{l.Node}, failures[0],
		append(in.cite(last, last.Event().Text), in.quote(l.Proof(lo), "node {} starts", say.ID(in, l.Node))...),
		say.Format("node {} has started, but leader {} has never reached it at the address under which it was added",
			say.ID(in, l.Node), say.ID(in, leader.Node)))
	r.Assumes = "the node is listening, and that no firewall blocks it"
	r.stopMember(timeline.Received, leader.Node)
	return one(r)
}

// confirmLeaderless makes r an outage if one of its nodes still waits for a leader well after the last one has fallen silent.
func (in *input) confirmLeaderless(r *span, nodes []model.NodeID) bool {
	ten := in.lastTenure()
	for _, n := range nodes {
		l := in.timeline.Lane(n)
		heard, ok := l.Last(model.Received, l.End().I+1)
		if !ok {
			continue
		}

		silent := max(heard.Time(), ten.Lane.StampNear(ten.End-1))
		isLate := func(e model.Event) bool { return time.Duration(e.Time-silent) > time.Second }
		if waiting := heard.Next(model.State, isLate); waiting.OK() {
			r.State = check.Down
			r.From = momentAt(heard)
			r.Says = "no leader: " + r.Says
			r.Causes[0].Evidence = append(r.Causes[0].Evidence, in.quote(waiting, "node {} no longer hears from a leader", say.ID(in, n))...)
			in.life.silentLeader = members.Silence{Node: in.lastTenure().Leader, Shown: in.inLife(waiting)}
			in.confirm(r, catalogue.NoLeader)
			return true
		}
	}
	return false
}
