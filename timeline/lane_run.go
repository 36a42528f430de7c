package timeline

import "github.com/raftdiag/raftdiag/model"

// One file may hold several runs of a cluster without a start line between them, as go test writes them without -v:
//
//	committed        node=1 commit=47
//	sending message  node=1 type=RequestVote term=1                             a term in which entries have committed
//	sending message  node=1 type=AppendEntries term=1 prev_log_index=0 commit=0  below entries that have committed
//
// A late message can look like either line, and the backlog after a pause or a partition has both. But a backlog begins where the log
// was when the node was cut off. So a run begins only where both lines follow each other at an empty log, on most nodes.

// mostBootstrapEntries allows for a library that begins its log with an entry for each member. The next run may have more members.
const mostBootstrapEntries = 9

// A runFinder finds the positions at which the messages of a lane start again from an empty log.
type runFinder struct {
	l      *Lane
	starts []int

	commit    model.Index // the highest in this run
	term      model.Term  // of the append that carries it
	last      model.Index // the highest that an append of this run carries
	oldCommit model.Index // that of the run before
	emptyLog  model.Index // the highest at which a log without writes may end; 0 before the first append

	logsStarts bool // the node has logged a start, so it would log that of a new run too
	hasStarted bool // since commit last rose

	lastAppend   int  // the position of the newest append
	staleVote    int  // that of the first vote since then in a term up to term, or 0
	hasZeroBeats bool // heartbeats have no position, so they say nothing about the log
}

func (f *runFinder) visitStart() { f.logsStarts, f.hasStarted = true, true }

// visit notes the message at position i.
func (f *runFinder) visit(i int, r *record) {
	switch r.mtype {
	case model.MsgVote, model.MsgVoteResp:
		if f.staleVote == 0 && f.commit > 0 && r.has(model.HasTerm) && r.term() <= f.term {
			f.staleVote = i
		}
		if r.mtype == model.MsgVote && r.has(model.HasIndex|model.HasTerm) && r.term() > f.term && r.index() >= f.commit {
			f.staleVote = 0 // a candidate still has the old log
		}
	case model.MsgApp:
		if r.has(model.HasTerm | model.HasIndex | model.HasCommit) {
			f.visitAppend(i, r)
		}
	}
}

func (f *runFinder) visitAppend(i int, r *record) {
	commit := model.Index(r.c)
	if isZero := commit == 0 && r.index() == 0 && r.isEmptyAppend(); isZero && f.commit > 0 {
		f.hasZeroBeats = f.hasZeroBeats || f.staleVote == 0
		if f.hasZeroBeats {
			return
		}
	}

	// A new log grows step by step. If it jumps to where the old one was, the earlier lines were only late.
	if f.last < f.oldCommit && r.index() >= f.oldCommit {
		f.starts, f.oldCommit = f.starts[:len(f.starts)-1], 0
	}

	if f.emptyLog == 0 {
		f.emptyLog = boundEmptyLog(r.index())
	}

	isBelowCommit := commit < f.commit && lastIndexCarried(r) < f.commit
	mayBeNewProcess := f.hasStarted || !f.logsStarts
	if f.staleVote > 0 && isBelowCommit && r.index() <= f.emptyLog && mayBeNewProcess {
		f.starts = append(f.starts, f.findStart())
		f.oldCommit, f.commit, f.last = f.commit, 0, 0
	}

	f.last = max(f.last, lastIndexCarried(r))
	f.lastAppend, f.staleVote = i, 0
	if commit > f.commit {
		f.hasStarted = false
	}
	if commit >= f.commit {
		f.commit, f.term = commit, r.term()
	}
}

// boundEmptyLog returns the highest index at which a program's log may end before any write, given the previous index of its first append.
func boundEmptyLog(first model.Index) model.Index {
	if first <= 1 {
		return 1 // a placeholder, a configuration, or the leader's empty entry
	}
	return max(first, mostBootstrapEntries)
}

// findStart returns the first line of the run that the stale vote belongs to: its start, or the first line of its election.
func (f *runFinder) findStart() int {
	start := f.staleVote
	for i := f.staleVote - 1; i > f.lastAppend; i-- {
		switch r := f.l.rec(i); {
		case r.kind == model.Booted:
			return i
		case r.kind == model.Stopped, r.kind == model.Committed, r.isMessage() && replicationTypes.has(r.mtype):
			return start
		}
		start = i
	}
	return start
}
