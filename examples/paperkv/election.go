package main

// RequestVoteArgs is a candidate's request for a vote.
type RequestVoteArgs struct {
	Term         int
	CandidateID  int
	LastLogIndex int
	LastLogTerm  int
}

// RequestVoteReply is the response to it.
type RequestVoteReply struct {
	Term        int
	VoteGranted bool
}

func (r *Raft) startElection() {
	r.currentTerm++
	r.votedFor = r.id
	r.persist()
	r.setRole(candidate)
	r.resetElectionTimer()

	args := RequestVoteArgs{Term: r.currentTerm, CandidateID: r.id, LastLogIndex: r.lastIndex(), LastLogTerm: r.entry(r.lastIndex()).Term}
	votes := 1
	for peer, conn := range r.peers {
		r.logSending(peer, args)
		go func() {
			reply, err := call[RequestVoteReply](conn, "Raft.RequestVote", args, rpcTimeout)
			if err != nil {
				r.logger.Warn("send failed", "peer", peer, "type", "RequestVote", "error", err)
				return
			}
			r.logReceived(peer, reply)

			r.mu.Lock()
			defer r.mu.Unlock()
			r.observeTerm(reply.Term)
			if r.role != candidate || r.currentTerm != args.Term || !reply.VoteGranted {
				return
			}
			votes++
			if votes >= r.majority() {
				r.becomeLeader()
			}
		}()
	}
}

func (r *Raft) becomeLeader() {
	r.setRole(leader)

	r.nextIndex = map[int]int{}
	r.matchIndex = map[int]int{}
	for peer := range r.peers {
		r.nextIndex[peer] = r.lastIndex() + 1
	}
	r.sendHeartbeats()
}

// RequestVote grants one vote in each term, to a candidate whose log is at least as up to date.
func (r *Raft) RequestVote(args RequestVoteArgs, reply *RequestVoteReply) error {
	r.logReceived(args.CandidateID, args)
	r.mu.Lock()
	defer r.mu.Unlock()

	r.observeTerm(args.Term)
	lastTerm := r.entry(r.lastIndex()).Term
	isUpToDate := args.LastLogTerm > lastTerm || args.LastLogTerm == lastTerm && args.LastLogIndex >= r.lastIndex()
	isUpToDate = isUpToDate || r.fault == uncheckedVote
	canVote := r.votedFor == 0 || r.votedFor == args.CandidateID

	*reply = RequestVoteReply{Term: r.currentTerm, VoteGranted: args.Term == r.currentTerm && canVote && isUpToDate}
	if reply.VoteGranted {
		r.votedFor = args.CandidateID
		r.persist()
		r.resetElectionTimer()
	}

	r.logSending(args.CandidateID, reply)
	return nil
}
