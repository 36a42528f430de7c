package lab_test

import (
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/internal/dev/ordinary"
	"github.com/raftdiag/raftdiag/internal/dev/simapp"
	"github.com/raftdiag/raftdiag/internal/lab/simlog"
)

type nodeID = simlog.NodeID

type members struct{ voters, learners []nodeID }

func (m members) all() []nodeID { return slices.Concat(m.voters, m.learners) }

// An observation is what the logs of the last run in the files plainly show. Times count from the start of each log.
type observation struct {
	runs, lines    int
	length         time.Duration // of the longest log
	lacksStatement bool          // one that every run with a write would have

	first, last members
	changes     int // from first to last

	leaders      map[nodeID]bool
	hidesMatches bool     // one of them has no "progress"
	survivors    []nodeID // their logs are about as long as the longest
	paused       []nodeID // their logs have a gap of several heartbeats, which no start ends

	commit              int64           // the highest
	commitAt, timeoutAt time.Duration   // of that index, and of the last write that timed out
	commitTimes         []time.Duration // from "proposed" to "committed"
	writeGaps           []time.Duration

	mostInFlight     int // appends to one peer, when a reply of it arrives
	hasUnsentReceipt bool
}

func observe(run *ordinary.Run) *observation {
	runs := run.Logs()
	logs := runs[len(runs)-1]
	o := &observation{runs: len(runs), leaders: map[nodeID]bool{}}

	for _, log := range logs {
		o.lines += len(log.Lines)
		o.length = max(o.length, lengthOf(log))
		o.readMembers(log)
		o.readRoles(log)
		o.readPauses(log, run.Heartbeat)
	}

	for _, log := range logs {
		// The log of a node that joins starts late.
		hasJoined := !slices.Contains(o.first.all(), log.Node)
		if hasJoined || o.length-lengthOf(log) < time.Duration(run.Beats)*run.Heartbeat {
			o.survivors = append(o.survivors, log.Node)
		}
		if !hasJoined {
			o.readCommits(log)
			o.readWrites(log)
		}
	}

	o.readMessages(logs)
	o.lacksStatement = slices.ContainsFunc(commonStatements, func(s *stage.Stage) bool {
		return !slices.ContainsFunc(logs, func(log simapp.Log) bool { return shows(log, s) })
	})
	return o
}

var commonStatements = []*stage.Stage{
	stage.Sending, stage.Received, stage.Progress, stage.Committed,
	stage.Proposing, stage.Proposed, stage.ProposalDone, stage.Applied, stage.RoleChanged,
}

func shows(log simapp.Log, s *stage.Stage) bool {
	return slices.ContainsFunc(log.Lines, func(l *simapp.Line) bool { return l.Stage == s })
}

func lengthOf(log simapp.Log) time.Duration {
	return log.Lines[len(log.Lines)-1].Time.Sub(log.Lines[0].Time)
}

func (o *observation) readMembers(log simapp.Log) {
	var changes int
	for _, l := range log.Lines {
		voters, ok := l.Fields[stage.Voters].([]nodeID)
		if !ok {
			continue
		}

		m := members{voters, l.Fields[stage.Learners].([]nodeID)}
		if o.first.voters == nil {
			o.first, o.last = m, m
		}
		if l.Stage == stage.MembershipChanged {
			changes++
		}
		if changes > o.changes {
			o.changes, o.last = changes, m
		}
	}
}

func (o *observation) readRoles(log simapp.Log) {
	if slices.ContainsFunc(log.Lines, func(l *simapp.Line) bool { return l.Fields[stage.Role] == "leader" }) {
		o.leaders[log.Node] = true
		o.hidesMatches = o.hidesMatches || !shows(log, stage.Progress)
	}
}

// readPauses skips the wait for the first leader.
func (o *observation) readPauses(log simapp.Log, heartbeat time.Duration) {
	var hasCommitted bool
	for i, l := range log.Lines {
		if hasCommitted && l.Stage != stage.Starting && l.Time.Sub(log.Lines[i-1].Time) > 3*heartbeat {
			o.paused = append(o.paused, log.Node)
		}
		hasCommitted = hasCommitted || l.Stage == stage.Committed
	}
}

func (o *observation) readCommits(log simapp.Log) {
	var waiting []*simapp.Line
	for _, l := range log.Lines {
		switch l.Stage {
		case stage.Proposed:
			waiting = append(waiting, l)
		case stage.RoleChanged:
			waiting = nil
		case stage.Committed:
			commit, at := l.Fields[stage.Commit].(int64), l.Time.Sub(log.Lines[0].Time)
			if commit > o.commit || commit == o.commit && at < o.commitAt {
				o.commit, o.commitAt = commit, at
			}

			for len(waiting) > 0 && waiting[0].Fields[stage.Index].(int64) <= commit {
				o.commitTimes = append(o.commitTimes, l.Time.Sub(waiting[0].Time))
				waiting = waiting[1:]
			}
		}
	}
}

func (o *observation) readWrites(log simapp.Log) {
	var previous *simapp.Line
	for _, l := range log.Lines {
		if l.Stage == stage.ProposalFailed && l.Fields[stage.Error] == "timed out" {
			o.timeoutAt = max(o.timeoutAt, l.Time.Sub(log.Lines[0].Time))
		}
		if l.Stage != stage.Proposing {
			continue
		}

		if previous != nil {
			o.writeGaps = append(o.writeGaps, l.Time.Sub(previous.Time))
		}
		previous = l
	}
}

func (o *observation) readMessages(logs simapp.Logs) {
	type kind struct{ from, to, name any }
	unreceived := map[kind]int{}

	for _, log := range logs {
		for _, l := range log.Lines {
			peer, name := l.Fields[stage.Peer], l.Fields[stage.MessageType]
			if l.Stage == stage.Sending {
				unreceived[kind{log.Node, peer, name}]++
			}
			if l.Stage == stage.Received {
				unreceived[kind{peer, log.Node, name}]--
			}
		}
		o.countInFlight(log)
	}

	for _, n := range unreceived {
		o.hasUnsentReceipt = o.hasUnsentReceipt || n < 0
	}
}

func (o *observation) countInFlight(log simapp.Log) {
	inFlight := map[any]int{}
	for _, l := range log.Lines {
		switch peer, name := l.Fields[stage.Peer], l.Fields[stage.MessageType]; {
		case l.Stage == stage.Sending && name == "AppendEntries":
			inFlight[peer]++
		case l.Stage == stage.Received && name == "AppendEntriesReply":
			o.mostInFlight = max(o.mostInFlight, inFlight[peer])
			inFlight[peer]--
		}
	}
}
