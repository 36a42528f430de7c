package simapp

import (
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/internal/dev/paperraft"
	"github.com/raftdiag/raftdiag/internal/lab/simlog"
)

// SimulatePaper runs the hand-written Raft, and returns the run and its statements. The run's Logging is set to what those
// show, so that its truth applies to them.
func SimulatePaper(c paperraft.Config, set Placements) (*paperraft.Run, Logs) {
	c.Logging.Roles = true
	c.Logging.CallErrors = true
	c.Logging.ProposalIndex = true
	c.Logging.Commits = !set.Has(NoCommits)
	c.Logging.Matches = paperraft.OnReply
	if set.Has(NoProgress) {
		c.Logging.Matches = paperraft.Never
	}

	run := paperraft.Simulate(c)
	return run, OfPaper(run, set)
}

// OfPaper returns the statements of a run of the hand-written Raft.
func OfPaper(run *paperraft.Run, set Placements) Logs {
	w := newPaperWriter(run, set)
	for _, r := range w.run.Records {
		w.expireWaits(r.At)
		w.write(r)
	}
	return set.place(sortLogs(w.lines))
}

// A paperWriter turns records into statements. It adds the clients and the state machines, unless the run has its own.
type paperWriter struct {
	run     *paperraft.Run
	set     Placements
	lines   map[simlog.NodeID][]*Line
	nodes   []*paperNode
	entries map[paperraft.Index]paperraft.Record // the append at each index in the highest term
}

func newPaperWriter(run *paperraft.Run, set Placements) *paperWriter {
	w := &paperWriter{run: run, set: set, lines: map[simlog.NodeID][]*Line{}, entries: map[paperraft.Index]paperraft.Record{}}
	for i := range run.Nodes {
		w.nodes = append(w.nodes, &paperNode{id: paperraft.NodeID(i + 1)})
	}
	return w
}

type paperNode struct {
	id          paperraft.NodeID
	isUp        bool
	leads       bool
	applied     paperraft.Index
	isSuspended bool
	resumed     time.Duration      // the end of its last suspension
	waiting     []paperraft.Record // the proposals whose clients wait, the oldest first
}

func (w *paperWriter) log(node paperraft.NodeID, at time.Duration, s *stage.Stage, f simlog.Fields) *Line {
	l := NewLine(w.run.Clock(node, at), s, f)
	w.lines[simlog.NodeID(node)] = append(w.lines[simlog.NodeID(node)], l)
	return l
}

func (w *paperWriter) index(i paperraft.Index) int64 { return int64(w.run.Logging.Printed(i)) }

func (w *paperWriter) write(r paperraft.Record) {
	if r.Kind == paperraft.Requested {
		w.request(r.At)
		return
	}

	n, m := w.nodes[r.Node-1], r.Message
	log := func(s *stage.Stage, f simlog.Fields) *Line { return w.log(r.Node, r.At, s, f) }
	switch r.Kind {
	case paperraft.Started:
		n.isUp = true
		f := listPaperMembers(r.Members)
		f[stage.Term], f[stage.LastIndex] = int64(r.Term), w.index(r.Last)
		log(stage.Starting, f)
	case paperraft.Reconfigured:
		log(stage.MembershipChanged, listPaperMembers(r.Members))
	case paperraft.Suspended:
		n.isSuspended = true
	case paperraft.Resumed:
		n.isSuspended, n.resumed = false, r.At
	case paperraft.Stopped:
		*n = paperNode{id: n.id}
		log(stage.Stopping, nil)
	case paperraft.Crashed:
		*n = paperNode{id: n.id}
	case paperraft.RoleChanged:
		w.changeRole(n, r)
	case paperraft.Sent:
		log(stage.Sending, w.listFields(m, m.To))
	case paperraft.Received:
		// All but a tenth of the least latency counts as time in the receiver's queue.
		log(stage.Received, w.listFields(m, m.From)).queued = r.At - m.Made - w.run.Latency/10
	case paperraft.CallTimedOut:
		log(stage.SendFailed, simlog.Fields{
			stage.Peer: simlog.NodeID(m.To), stage.MessageType: m.Type.String(), stage.Error: "context deadline exceeded",
		})
	case paperraft.SendFailed:
		log(stage.SendFailed, simlog.Fields{stage.Peer: simlog.NodeID(m.To), stage.MessageType: m.Type.String(), stage.Error: r.Error})
	case paperraft.Panicked:
		w.lines[simlog.NodeID(r.Node)] = append(w.lines[simlog.NodeID(r.Node)], Panic(w.run.Clock(r.Node, r.At), r.Function, r.Error)...)
	case paperraft.WriteArrived, paperraft.Applied, paperraft.Answered, paperraft.Forwarded, paperraft.Relayed:
		w.writeService(r)
	case paperraft.Proposed:
		w.addEntry(r)
		w.propose(n, r)
	case paperraft.NoOpAdded:
		w.addEntry(r)
	case paperraft.Progressed:
		log(stage.Progress, simlog.Fields{stage.Peer: simlog.NodeID(r.Peer), stage.Match: w.index(r.Match), stage.Next: w.index(r.Next)})
	case paperraft.Committed:
		w.commit(n, r)
	}
}

func listPaperMembers(m *paperraft.Members) simlog.Fields {
	return simlog.Fields{stage.Voters: convertIDs(m.Voters), stage.Learners: convertIDs(m.Learners)}
}

func (w *paperWriter) listFields(m *paperraft.Message, peer paperraft.NodeID) simlog.Fields {
	f := simlog.Fields{stage.Peer: simlog.NodeID(peer), stage.MessageType: m.Type.String(), stage.Term: int64(m.Term)}
	switch m.Type {
	case paperraft.Append:
		f[stage.PrevLogIndex] = w.index(m.Index)
		f[stage.PrevLogTerm] = int64(m.LogTerm)
		f[stage.Entries] = int64(len(m.Entries))
		f[stage.Commit] = w.index(m.Commit)
	case paperraft.AppendReply:
		f[stage.Success] = m.Success
		if w.run.Dialect.Reply == paperraft.MatchIndex {
			f[stage.Match] = w.index(m.Index)
		}
	case paperraft.Vote:
		f[stage.LastLogIndex] = w.index(m.Index)
		f[stage.LastLogTerm] = int64(m.LogTerm)
	case paperraft.VoteReply:
		f[stage.Granted] = m.Success
	case paperraft.Snapshot:
		f[stage.LastIncludedIndex] = w.index(m.Index)
		f[stage.LastIncludedTerm] = int64(m.LogTerm)
	}
	return f
}

func (w *paperWriter) changeRole(n *paperNode, r paperraft.Record) {
	n.leads = r.Role == paperraft.Leader
	w.log(n.id, r.At, stage.RoleChanged, simlog.Fields{stage.Role: r.Role.String(), stage.Term: int64(r.Term)})

	// Only a leader has clients that wait.
	for _, p := range n.waiting {
		w.log(n.id, r.At, stage.ProposalFailed, simlog.Fields{stage.Index: w.index(p.Last), stage.Error: paperraft.LeadershipLost})
	}
	n.waiting = nil
}

func (w *paperWriter) addEntry(r paperraft.Record) {
	if r.Term >= w.entries[r.Last].Term {
		w.entries[r.Last] = r
	}
}

// findFollower returns a running node that does not lead, or nil. Successive values of turn rotate among them.
func (w *paperWriter) findFollower(turn int) *paperNode {
	followers := slices.DeleteFunc(slices.Clone(w.nodes), func(n *paperNode) bool { return !n.isUp || n.isSuspended || n.leads })
	if len(followers) == 0 {
		return nil
	}
	return followers[turn%len(followers)]
}

// request logs a write that finds no leader. The client's later attempt is logged with its entry.
func (w *paperWriter) request(at time.Duration) {
	hasLeader := slices.ContainsFunc(w.nodes, func(n *paperNode) bool { return n.leads && !n.isSuspended })
	if n := w.findFollower(0); n != nil && !hasLeader {
		w.refuse(n, at)
	}
}

func (w *paperWriter) refuse(n *paperNode, at time.Duration) {
	w.log(n.id, at, stage.Proposing, nil)
	w.log(n.id, at, stage.ProposalFailed, simlog.Fields{stage.Error: paperraft.NotLeader})
}

// arrive logs the write for an index on the leader. Under the placements, two in three have been on a follower first.
func (w *paperWriter) arrive(leader paperraft.NodeID, at time.Duration, index paperraft.Index) {
	switch first := w.findFollower(int(index) / 3); {
	case first == nil:
	case index%3 == 1 && w.set.Has(ForwardedWrites):
		w.log(first.id, at, stage.Proposing, nil)
	case index%3 == 2 && w.set.Has(RefusedWrites):
		w.refuse(first, at)
	}
	w.log(leader, at, stage.Proposing, nil)
}

func (w *paperWriter) propose(n *paperNode, r paperraft.Record) {
	if !w.run.HasService {
		w.arrive(n.id, r.At, r.Last)
		n.waiting = append(n.waiting, r)
	}
	w.log(n.id, r.At, stage.Proposed, simlog.Fields{stage.Index: w.index(r.Index), stage.Term: int64(r.Term)})
}

func (w *paperWriter) commit(n *paperNode, r paperraft.Record) {
	w.log(n.id, r.At, stage.Committed, simlog.Fields{stage.Commit: w.index(r.Commit)})
	if w.run.HasService {
		return
	}

	for n.applied < r.Commit {
		n.applied++
		l := w.log(n.id, r.At, stage.Applied, simlog.Fields{stage.Index: w.index(n.applied)})
		l.isNoOp = w.entries[n.applied].Kind == paperraft.NoOpAdded

		if len(n.waiting) > 0 && n.waiting[0].Last == n.applied {
			w.log(n.id, r.At, stage.ProposalDone, simlog.Fields{stage.Index: w.index(n.applied)})
			n.waiting = n.waiting[1:]
		}
	}
}

// expireWaits logs the clients that have given up by now. Each waits for the longest election timeout.
func (w *paperWriter) expireWaits(now time.Duration) {
	timeout := w.run.LongestElection()
	for _, n := range w.nodes {
		for !n.isSuspended && len(n.waiting) > 0 && n.waiting[0].At+timeout <= now {
			p := n.waiting[0]
			at := max(p.At+timeout, n.resumed)
			f := simlog.Fields{stage.Index: w.index(p.Last), stage.Error: paperraft.TimedOut}
			w.log(n.id, at, stage.ProposalFailed, f).isTimeout = true
			n.waiting = n.waiting[1:]
		}
	}
}
