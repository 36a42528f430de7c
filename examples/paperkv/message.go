package main

// A message is a request or a reply.
type message interface {
	// fields returns its type and its header as keys and values. Commands are not logged.
	fields() []any
}

func (a AppendEntriesArgs) fields() []any {
	return []any{"type", "AppendEntries", "term", a.Term, "prev_log_index", a.PrevLogIndex, "prev_log_term", a.PrevLogTerm,
		"entries", len(a.Entries), "commit", a.LeaderCommit}
}

func (r AppendEntriesReply) fields() []any {
	return []any{"type", "AppendEntriesReply", "term", r.Term, "success", r.Success}
}

func (a InstallSnapshotArgs) fields() []any {
	return []any{"type", "InstallSnapshot", "term", a.Term, "last_included_index", a.Snapshot.Index, "last_included_term", a.Snapshot.Term}
}

func (r InstallSnapshotReply) fields() []any {
	return []any{"type", "InstallSnapshotReply", "term", r.Term}
}

func (a RequestVoteArgs) fields() []any {
	return []any{"type", "RequestVote", "term", a.Term, "last_log_index", a.LastLogIndex, "last_log_term", a.LastLogTerm}
}

func (r RequestVoteReply) fields() []any {
	return []any{"type", "RequestVoteReply", "term", r.Term, "granted", r.VoteGranted}
}

func (r *Raft) logSending(peer int, m message) {
	r.logger.With("peer", peer).Debug("sending message", m.fields()...)
}

func (r *Raft) logReceived(peer int, m message) {
	r.logger.With("peer", peer).Debug("received message", m.fields()...)
}
