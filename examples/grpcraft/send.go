package grpcraft

import (
	"context"

	"grpcraft/pb"
)

func (n *Node) campaign() {
	n.currentTerm++
	n.role, n.votedFor = candidate, n.id
	n.resetDeadline()

	req := &pb.VoteRequest{Term: n.currentTerm, CandidateId: n.id, LastLogIndex: n.lastIndex(), LastLogTerm: n.log[n.lastIndex()].Term}
	voters := map[string]bool{n.id: true}
	for peer := range n.peers {
		go n.askForVote(peer, req, voters)
	}
}

func (n *Node) askForVote(peer string, req *pb.VoteRequest, voters map[string]bool) {
	resp, err := n.peers[peer].RequestVote(context.Background(), req, pb.Timeout(rpcTimeout))
	if err != nil {
		return
	}

	n.mu.Lock()
	defer n.mu.Unlock()
	if !n.observe(resp.Term) || req.Term != n.currentTerm || !resp.VoteGranted {
		return
	}

	voters[peer] = true
	if n.role == candidate && n.isMajority(len(voters)) {
		n.becomeLeader()
	}
}

func (n *Node) becomeLeader() {
	n.role = leader
	n.nextIndex, n.matchIndex = map[string]uint64{}, map[string]uint64{}
	for peer := range n.peers {
		n.nextIndex[peer] = n.lastIndex() + 1
	}
	n.broadcast()
}

func (n *Node) broadcast() {
	for peer := range n.peers {
		prev := n.nextIndex[peer] - 1
		go n.replicate(peer, &pb.AppendRequest{
			Term:         n.currentTerm,
			LeaderId:     n.id,
			PrevLogIndex: prev,
			PrevLogTerm:  n.log[prev].Term,
			Entries:      append([]*pb.Entry(nil), n.log[prev+1:]...),
			LeaderCommit: n.commitIndex,
		})
	}
}

func (n *Node) replicate(peer string, req *pb.AppendRequest) {
	resp, err := n.peers[peer].AppendEntries(context.Background(), req, pb.Timeout(rpcTimeout))
	if err != nil {
		return
	}

	n.mu.Lock()
	defer n.mu.Unlock()
	if !n.observe(resp.Term) || req.Term != n.currentTerm {
		return
	}

	// Replies may arrive out of order, and an old one must not undo what a newer one has shown.
	match := req.PrevLogIndex + uint64(len(req.Entries))
	switch {
	case resp.Success && match > n.matchIndex[peer]:
		n.matchIndex[peer] = match
		n.nextIndex[peer] = match + 1
		n.advanceCommit()
	case !resp.Success && req.PrevLogIndex > n.matchIndex[peer]:
		n.nextIndex[peer] = req.PrevLogIndex
	}
}

func (n *Node) advanceCommit() {
	for index := n.lastIndex(); index > n.commitIndex && n.log[index].Term == n.currentTerm; index-- {
		copies := 1
		for _, match := range n.matchIndex {
			if match >= index {
				copies++
			}
		}
		if n.isMajority(copies) {
			n.commit(index)
		}
	}
}
