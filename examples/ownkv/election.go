package main

type VoteArgs struct{ From, Term, LastIndex, LastTerm uint64 }

func (r *Raft) campaign() {
	r.Term, r.VotedFor = r.Term+1, r.id
	r.persist()
	r.resetElectionTimer()
	args := VoteArgs{r.id, r.Term, r.last().Index, r.last().Term}
	votes := 0
	count := func() {
		if votes++; votes == r.quorum() {
			r.becomeLeader()
		}
	}
	count()
	for id := range r.members {
		if id != r.id {
			r.call(id, "Raft.RequestVote", args, func(reply Reply) {
				if reply.OK {
					count()
				}
			})
		}
	}
}

func (r *Raft) becomeLeader() {
	r.leading, r.next, r.match = true, map[uint64]uint64{}, map[uint64]uint64{}
	r.appendEntry(Entry{})
}

func (r *Raft) RequestVote(args VoteArgs, reply *Reply) error {
	return r.handle(args, reply, func() bool {
		last := r.last()
		upToDate := args.LastTerm > last.Term || args.LastTerm == last.Term && args.LastIndex >= last.Index
		if !upToDate || r.VotedFor != 0 && r.VotedFor != args.From {
			return false
		}
		r.VotedFor = args.From
		r.persist()
		r.resetElectionTimer()
		return true
	})
}
