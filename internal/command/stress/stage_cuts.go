package stress

import (
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/internal/command/stress/network"
	"github.com/raftdiag/raftdiag/internal/input/journal"
	"github.com/raftdiag/raftdiag/model"
)

// Clients and the processes that are no members reach each node through any cut.

// isolate returns the only kind of cut during which a correct cluster must commit.
func isolate(choose func(roles) *node) func(*run, roles) error {
	return func(r *run, x roles) error {
		n := choose(x)
		if err := r.cut(model.StressIsolated, []*node{n}, r.listOtherNodes(n)); err != nil {
			return err
		}
		since := time.Now()

		n.isCutOff.Store(true)
		if err := r.timeElection(n); err != nil {
			return err
		}
		if r.IsLinearizable {
			if err := r.readAfterOverwrite(n, since); err != nil {
				return err
			}
		}
		return r.heal(since)
	}
}

func (r *run) stageOneWay(x roles) error {
	leader, others := []*node{x.leader}, r.listOtherNodes(x.leader)
	if err := r.cutAndHeal(model.StressOneWay, others, leader); err != nil {
		return err
	}
	return r.cutAndHeal(model.StressOneWay, leader, others)
}

// stageBridge leaves the first follower connected to both sides. With it, each side of an odd number of voters is a majority.
func (r *run) stageBridge(x roles) error {
	rest := x.followers[1:]
	near, far := rest[:len(rest)/2], rest[len(rest)/2:]
	return r.cutAndHeal(model.StressSplit, slices.Concat([]*node{x.leader}, near), far)
}

func (r *run) stageSlowLink(x roles) error {
	return r.cutAndHeal(model.StressDelayed, []*node{x.leader}, r.listOtherNodes(x.leader))
}

func (r *run) listOtherNodes(n *node) []*node {
	return filter(r.nodes, func(other *node) bool { return other != n })
}

func (r *run) cutAndHeal(kind model.StressFaultKind, nodes, peers []*node) error {
	if err := r.cut(kind, nodes, peers); err != nil {
		return err
	}
	return r.heal(time.Now())
}

// cut impairs the links between two sides. The journal's period lies within the true one.
func (r *run) cut(kind model.StressFaultKind, nodes, peers []*node) error {
	state := network.Impairment{IsCut: true, PassesEmpty: kind == model.StressOneWay}
	if kind == model.StressDelayed {
		state = network.Impairment{Delay: r.leastPause() / 4} // a round trip then takes about an election timeout
	}

	var links []network.Link
	for _, n := range nodes {
		for _, peer := range peers {
			links = append(links, network.Link{From: n.position, To: peer.position})
			if kind != model.StressOneWay {
				links = append(links, network.Link{From: peer.position, To: n.position})
			}
		}
	}

	if err := r.loadCluster(); err != nil {
		return err
	}
	if err := r.network.Impair(links, state); err != nil {
		return err
	}
	r.hasPartialCut = kind != model.StressIsolated
	r.recordFault(journal.Record{Kind: journal.Cut, Links: kind, Nodes: namesOf(nodes), Peers: namesOf(peers)})
	return nil
}

// heal ends a cut once that has lasted as long as a pause.
func (r *run) heal(since time.Time) error {
	done := r.announce(r.leastPause(), "keeping the links impaired")
	err := r.linger(r.leastPause() - time.Since(since))
	done()
	if err != nil {
		return err
	}

	r.hasPartialCut = false
	r.recordFault(journal.Record{Kind: journal.Healed})
	for _, n := range r.nodes {
		n.isCutOff.Store(false)
	}
	return r.network.Heal()
}
