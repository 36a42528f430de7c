package main

import "maps"

// snapshotEntries is how many entries are applied between two snapshots, at least. Only -snapshot changes it.
var snapshotEntries = 50

// keysPerEntry makes snapshots rarer as they grow, so that their cost for each write stays the same.
const keysPerEntry = 8

// A Snapshot replaces the log up to Index. Its values are never changed.
type Snapshot struct {
	Index  int
	Term   int
	Values map[string]string
}

// InstallSnapshotArgs has a whole snapshot, for a follower that needs entries which the leader has discarded.
type InstallSnapshotArgs struct {
	Term     int
	LeaderID int
	Snapshot Snapshot
}

// InstallSnapshotReply is the response to it.
type InstallSnapshotReply struct {
	Term int
}

// compact takes a snapshot if one is due. A node that stores nothing keeps its whole log.
func (r *Raft) compact() {
	if r.dir == "" || r.lastApplied < r.snapshot.Index+max(snapshotEntries, len(r.values)/keysPerEntry) {
		return
	}

	snapshot := Snapshot{Index: r.lastApplied, Term: r.entry(r.lastApplied).Term, Values: maps.Clone(r.values)}
	r.replaceLog(snapshot, r.entries(snapshot.Index+1, r.lastIndex()))
	r.rewrite()
}

// replaceLog makes the log a snapshot and the entries that follow it.
func (r *Raft) replaceLog(snapshot Snapshot, following []Entry) {
	r.snapshot = snapshot
	r.log = append([]Entry{{Term: snapshot.Term}}, following...)
}

// restore is replaceLog for a snapshot that is ahead of the values. No key is ever deleted, so it has each of theirs.
func (r *Raft) restore(snapshot Snapshot, following []Entry) {
	r.replaceLog(snapshot, following)
	maps.Copy(r.values, snapshot.Values)
	r.commitIndex, r.lastApplied = snapshot.Index, snapshot.Index
}

// sendSnapshot sends one at a time, since it may be large.
func (r *Raft) sendSnapshot(peer int) {
	if r.isSendingSnapshot[peer] {
		return
	}
	r.isSendingSnapshot[peer] = true

	args := InstallSnapshotArgs{Term: r.currentTerm, LeaderID: r.id, Snapshot: r.snapshot}
	r.logSending(peer, args)

	go func() {
		reply, err := call[InstallSnapshotReply](r.peers[peer], "Raft.InstallSnapshot", args, rpcTimeout)

		r.mu.Lock()
		defer r.mu.Unlock()
		r.isSendingSnapshot[peer] = false
		if err != nil {
			r.logger.Warn("send failed", "peer", peer, "type", "InstallSnapshot", "error", err)
			return
		}
		r.logReceived(peer, reply)

		r.observeTerm(reply.Term)
		if r.role != leader || r.currentTerm != args.Term {
			return
		}

		r.matchIndex[peer] = max(r.matchIndex[peer], args.Snapshot.Index)
		r.nextIndex[peer] = r.matchIndex[peer] + 1
		r.logger.Debug("progress", "peer", peer, "match", r.matchIndex[peer], "next", r.nextIndex[peer])
	}()
}

// InstallSnapshot is the follower's side of Figure 13.
func (r *Raft) InstallSnapshot(args InstallSnapshotArgs, reply *InstallSnapshotReply) error {
	r.logReceived(args.LeaderID, args)
	r.mu.Lock()
	defer r.mu.Unlock()

	r.observeTerm(args.Term)
	if args.Term == r.currentTerm {
		r.setRole(follower)
		r.resetElectionTimer()
		r.install(args.Snapshot)
	}
	reply.Term = r.currentTerm

	r.logSending(args.LeaderID, reply)
	return nil
}

func (r *Raft) install(snapshot Snapshot) {
	if snapshot.Index <= r.commitIndex { // it was delayed, or sent again
		return
	}

	// The node may have acknowledged entries after the snapshot, so it keeps them if its log matches.
	var following []Entry
	if snapshot.Index <= r.lastIndex() && r.entry(snapshot.Index).Term == snapshot.Term {
		following = r.entries(snapshot.Index+1, r.lastIndex())
	}
	if r.fault == unloadedSnapshot {
		snapshot.Values = maps.Clone(r.values)
	}

	r.restore(snapshot, following)
	r.rewrite()
	r.logger.Info("committed", "commit", snapshot.Index)
	r.logger.Debug("applied", "index", snapshot.Index, "entry_term", snapshot.Term)
}
