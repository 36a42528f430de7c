package stress

import (
	"errors"
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/base/process/exit"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/input/journal"
)

// A Procfile may also have a proxy, a user interface or a command that runs once. Such a process is started, and then left alone.
// Without --nodes, each process counts as a member until the logs of the first step show otherwise.

// mayHaveOthers reports whether some of r.nodes may yet turn out to be no members.
func (r *run) mayHaveOthers() bool { return !r.areMembersSettled && len(r.nodes) > leastVoters }

// startOthers starts the processes that --nodes leaves out.
func (r *run) startOthers() error {
	if len(r.Members) == 0 {
		return nil
	}
	r.areMembersSettled = true

	others := filter(r.nodes, func(n *node) bool { return !slices.Contains(r.Members, n.name) })
	r.leaveAlone(others, "--nodes omits")
	for _, n := range others {
		if err := r.launch(n); err != nil {
			return err
		}
	}
	return nil
}

// awaitAllVoters reports whether the logs show, before any write succeeds, that each voter is among the processes that were started.
func (r *run) awaitAllVoters() (bool, error) {
	if !r.mayHaveOthers() {
		return false, nil
	}

	// Any voter's first lines declare the others, or soon mention them.
	_, err := r.poll(r.Timeout/3, probeInterval, func() (bool, error) {
		err := r.observe()
		return r.seen.hasAllVoters && r.seen.leader != nil || r.clients.countAcknowledged() > 0, err
	})
	return r.seen.hasAllVoters && r.clients.countAcknowledged() == 0, err
}

// settleMembers leaves alone each process without a Raft line, if the last observation accounts for all voters without it.
func (r *run) settleMembers() error {
	if !r.mayHaveOthers() {
		return nil
	}
	r.areMembersSettled = true

	if r.seen.hasAllVoters {
		r.leaveAlone(filter(r.nodes, func(n *node) bool { return !r.seen.hasRaftLine[n] }), "the logs show no Raft line of")
	}
	return r.checkProcesses()
}

// settleMembersAfter returns the error with which a step ends. If the members are not settled by then, an early exit of one of them
// outranks the failure that it has caused.
func (r *run) settleMembersAfter(err error) error {
	if _, hasFailed := errors.AsType[*failure](err); !hasFailed {
		return err
	}
	if settleErr := r.settleMembers(); settleErr != nil {
		return settleErr
	}
	return err
}

func (r *run) leaveAlone(others []*node, reason string) {
	if len(others) == 0 {
		return
	}

	for _, n := range others {
		n.isOther.Store(true)
	}
	r.nodes = filter(r.nodes, func(n *node) bool { return !n.isOther.Load() })

	r.journal.Add(journal.Record{Kind: journal.NoMembers, Nodes: namesOf(others)})
	fmt.Fprintf(r.Progress, "No member: %s %s, so %s started and left alone.\n", reason, phrase.List(namesOf(others)),
		phrase.Plural(len(others), "it is", "they are"))
}

// listVoters returns the nodes that the logs do not show to be learners, and whether those are all voters of the cluster.
func (r *run) listVoters() (voters []*node, isComplete bool) {
	voters = filter(r.nodes, func(n *node) bool { return !slices.Contains(r.seen.nonVoters, n) })
	lacksVoter := r.seen.showsMembers && r.seen.voters > len(voters)
	return voters, len(voters) >= leastVoters && !lacksVoter
}

// leavesMajority is [answer.LeavesMajority] for the last observation, which must be of the whole logs.
func (r *run) leavesMajority(stopped []*node) (leaves, isKnown bool) {
	if r.seen.group == nil {
		return false, false
	}
	return answer.LeavesMajority(r.seen.group, namesOf(r.processes), namesOf(stopped))
}

// checkMajorityRuns returns an error if a step that was meant to stop a minority has left the voters in the logs without a majority.
func (r *run) checkMajorityRuns() error {
	stopped := filter(r.nodes, func(n *node) bool { return !n.isUp.Load() || n.isApart() })
	if len(stopped) == 0 {
		return nil
	}
	if err := r.observeAll(); err != nil {
		return err
	}

	hadMajority, _ := r.leavesMajority(nil)
	if leaves, isKnown := r.leavesMajority(stopped); leaves || !isKnown || !hadMajority {
		return nil
	}
	return exit.Usagef("the logs show %s, and the Procfile runs no majority of them without %s, so no write can succeed in this step "+
		"(hint: start each voter in the Procfile)", phrase.CountOf(r.seen.group.Members.CountVoters(), "voter"), phrase.List(namesOf(stopped)))
}

// assignRoles returns the roles for each turn of a step. If the logs show no leader, each voter takes that role once.
func (r *run) assignRoles() (turns []roles, err error) {
	// A window does not show that a learner has become a voter.
	if len(r.seen.nonVoters) > 0 && r.hasReadWindow {
		if err := r.observeAll(); err != nil {
			return nil, err
		}
	}

	voters, isComplete := r.listVoters()
	if !isComplete {
		return nil, exit.Usagef("the logs show %s, of which the Procfile starts %d; the next step needs all of them, and at least %d "+
			"(hint: add the nodes with --setup, or run raftdiag check on the logs)",
			phrase.CountOf(r.seen.voters, "voter"), len(voters), leastVoters)
	}

	for i, n := range voters {
		if n == r.seen.leader || !slices.Contains(voters, r.seen.leader) {
			turns = append(turns, roles{leader: n, followers: slices.Concat(voters[i+1:], voters[:i])})
		}
	}
	return turns, nil
}
