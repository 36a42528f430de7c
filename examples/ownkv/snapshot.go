package main

type SnapshotArgs struct {
	From, Term uint64
	Last       Entry // the index, term and members of the snapshot
	Values     map[string]string
}

// maybeSnapshot replaces the applied entries with a copy of the store.
func (r *Raft) maybeSnapshot() {
	if r.applied < r.Log[0].Index+r.snapshotEvery {
		return
	}
	last := Entry{Index: r.applied, Term: r.entry(r.applied).Term, Members: r.membersAt(r.applied)}
	r.Snapshot, r.Log = r.store.Snapshot(), append([]Entry{last}, r.Log[r.applied-r.Log[0].Index+1:]...)
	r.persist()
}

func (r *Raft) sendSnapshot(id uint64) {
	args := SnapshotArgs{r.id, r.Term, r.Log[0], r.Snapshot}
	r.call(id, "Raft.InstallSnapshot", args, func(reply Reply) {
		if reply.OK {
			r.matched(id, args.Last.Index)
		}
	})
}

func (r *Raft) InstallSnapshot(args SnapshotArgs, reply *Reply) error {
	return r.handle(args, reply, func() bool {
		r.resetElectionTimer()
		index := args.Last.Index
		if index <= r.commit || index <= r.last().Index && r.entry(index).Term == args.Last.Term {
			r.commitTo(index) // the log has all that the snapshot has
			return true
		}
		r.Snapshot, r.Log = args.Values, []Entry{args.Last}
		r.saveLog()
		r.store.Restore(args.Values)
		r.commit, r.applied = index, index
		r.trace.Applied(int(index)) // raftdiag
		return true
	})
}
