// Package wire has messages that cannot get a tag, and the term and vote of a package that holds no node.
package wire

type Entry struct {
	Term    int64
	Command string
}

type VoteRequest struct {
	Term                      int64
	CandidateID               string
	LastLogIndex, LastLogTerm int64
}

type VoteReply struct {
	Term        int64
	VoteGranted bool
}

type AppendRequest struct {
	Term                                    int64
	LeaderID                                string
	PrevLogIndex, PrevLogTerm, LeaderCommit int64
	Entries                                 []Entry
}

type AppendReply struct {
	Term    int64
	Success bool
}

type Status struct {
	ID, VotedFor string
	Term         int64
}
