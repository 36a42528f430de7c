package messages

import (
	"slices"
	"time"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/generic"
	"github.com/raftdiag/raftdiag/internal/phrase"
	"github.com/raftdiag/raftdiag/timeline"
)

func membersOf(config timeline.Proof) []raftdiag.NodeID {
	c := config.Event().Config
	return slices.Concat(c.Voters, c.VotersOutgoing, c.Learners)
}

// findConfigWith returns the lane's first configuration that has n, or no proof.
func findConfigWith(l *timeline.Lane, n raftdiag.NodeID) timeline.Proof {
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
	boot, ok := l.First(raftdiag.Booted, lo, end)
	if !ok || !l.BeginsWithBoot() || boot.Event().Term > 1 {
		return config
	}
	if l.Shows(raftdiag.Received) == 0 && l.Shows(raftdiag.Sent) > 0 && l.Tracer() == "" {
		return config // it may have received its configuration without a line
	}
	if p := boot.Next(raftdiag.Received, func(e raftdiag.Event) bool { return e.Entries > 0 || isSnapshot(e) }); p.OK() {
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

// findExtraBootstraps looks for nodes that bootstrap although another node adds them to its cluster.
func (in *input) findExtraBootstraps() []*result {
	for _, bootstrapper := range generic.Filter(in.t.Lanes, (*timeline.Lane).Reconfigured) {
		bootstrap := findBootstrap(bootstrapper)
		if !bootstrap.OK() {
			continue
		}
		var who []raftdiag.NodeID
		var at timeline.Proof
		var proof []raftdiag.Quote
		for _, l := range in.t.Lanes {
			if own := findBootstrap(l); own.OK() && findConfigWith(bootstrapper, l.Node).I > bootstrap.I {
				who, at, proof = append(who, l.Node), own, append(proof, in.quote(own, "node %s bootstraps", l.Node)...)
			}
		}
		if len(who) == 0 {
			continue
		}
		proof = append(proof[:1], in.quote(bootstrap, "node %s bootstrapped without it", bootstrapper.Node)...)
		if len(who) == len(in.t.Lanes)-1 && len(membersOf(at)) == 1 {
			return one(in.newMistake("all-bootstrap", "one-node-groups", who, at, proof, "every node bootstrapped a cluster of its own"))
		}
		return one(in.newMistake("joiner-bootstraps", "membership-mismatch", who, at, proof,
			"%s bootstrapped a new log instead of joining with an empty one", phrase.NodeIDs(who)))
	}
	return nil
}

// findMisaddedMembers looks for running nodes that were added without a vote, or under an ID or an address that is not theirs.
func (in *input) findMisaddedMembers() (results []*result) {
	ten := in.lastTenure()
	if ten == nil || len(ten.Lane.Configs()) == 0 {
		return nil
	}
	configs := ten.Lane.Configs()
	config := configs[len(configs)-1]
	unknown := generic.Filter(membersOf(config), func(n raftdiag.NodeID) bool { return in.t.Lane(n) == nil })
	var unlisted, learners []raftdiag.NodeID
	for _, l := range in.t.Lanes {
		switch added := findConfigWith(ten.Lane, l.Node); {
		case !added.OK() && len(unknown) > 0 && isReplicatedUnaddressed(ten, l):
			unlisted = append(unlisted, l.Node)
		case added.I > ten.Begin && l.Shows(raftdiag.Received) == 0:
			results = append(results, in.findWrongAddress(added, l)...)
		case slices.Contains(config.Event().Config.Learners, l.Node):
			learners = append(learners, l.Node)
		}
	}
	proof := in.quote(config, "the configuration of leader %s", ten.Leader)
	if len(unlisted) > 0 {
		r := in.newMistake("wrong-member-id", "membership-mismatch", unlisted, config, proof,
			"%s %s, and cannot campaign", phrase.NodeIDs(unlisted),
			phrase.Plural(len(unlisted), "was added under an ID that is not its own", "were added under IDs that are not their own"))
		in.confirmLeaderless(r, unlisted)
		results = append(results, r)
	}
	if len(learners) > 0 && len(unknown) == 0 {
		r := in.newMistake("added-as-non-voter", "not-a-voter", learners, config, proof, "%s %s, and cannot replace leader %s",
			phrase.NodeIDs(learners), phrase.Plural(len(learners), "was added as a non-voter", "were added as non-voters"), ten.Leader)
		if len(config.Event().Config.Voters) == 1 && in.confirmLeaderless(r, learners) {
			results = append(results, r)
		}
	}
	return results
}

// isReplicatedUnaddressed reports whether a node receives appends in a tenure whose leader sends none to its ID.
func isReplicatedUnaddressed(ten *timeline.Tenure, l *timeline.Lane) bool {
	lo, _ := l.Bounds()
	received := l.Proof(lo).Next(raftdiag.Received, func(e raftdiag.Event) bool { return e.Type == raftdiag.MsgApp && e.Term == ten.Term })
	isAddressed := slices.ContainsFunc(ten.Lane.Channels(timeline.Out), func(c timeline.Channel) bool { return c.To == l.Node })
	isInTenure := received.OK() && received.Time() < ten.Lane.End().Time()
	return isInTenure && !isAddressed && !findConfigWith(l, l.Node).OK()
}

// findWrongAddress looks for a new member that has started, and to which every send fails.
func (in *input) findWrongAddress(added timeline.Proof, l *timeline.Lane) []*result {
	lo, _ := l.Bounds()
	leader := added.Lane
	since, _ := leader.PlaceAt(l.StampNear(lo))
	failures := leader.Failures(l.Node, max(since, added.I), leader.End().I+1)
	if len(failures) < in.pat.Rounds || !l.BeginsWithBoot() || l.Shows(raftdiag.Panicked) > 0 {
		return nil
	}
	last := failures[len(failures)-1]
	if _, hasResponded := in.lastTenure().FirstResponse(l.Node); hasResponded || !leader.Passed(in.pat, manyRounds, failures[0].I, last.I) {
		return nil
	}
	r := in.newMistake("wrong-member-address", "wrong-peer-address", []raftdiag.NodeID{l.Node}, failures[0],
		append(in.cite(last, last.Event().Text), in.quote(l.Proof(lo), "node %s starts", l.Node)...),
		"node %s has started, but leader %s has never reached it at the address under which it was added", l.Node, leader.Node)
	r.Assumes = "the node is listening, and that no firewall blocks it"
	r.stopMember(timeline.Received, leader.Node)
	return one(r)
}

// confirmLeaderless makes r an outage if one of its nodes still waits for a leader well after the last one has fallen silent.
func (in *input) confirmLeaderless(r *result, nodes []raftdiag.NodeID) bool {
	ten := in.lastTenure()
	for _, n := range nodes {
		l := in.t.Lane(n)
		heard, ok := l.Last(raftdiag.Received, l.End().I+1)
		if !ok {
			continue
		}
		silent := max(heard.Time(), ten.Lane.StampNear(ten.End-1))
		isLate := func(e raftdiag.Event) bool { return time.Duration(e.Time-silent) > time.Second }
		if waiting := heard.Next(raftdiag.State, isLate); waiting.OK() {
			r.State, r.From, r.Says = check.Down, momentAt(heard), "no leader: "+r.Says
			r.Causes[0].Evidence = append(r.Causes[0].Evidence, in.quote(waiting, "node %s no longer hears from a leader", n)...)
			in.leaderMissed = waiting
			in.confirm(r, catalogue.NoLeader)
			return true
		}
	}
	return false
}
