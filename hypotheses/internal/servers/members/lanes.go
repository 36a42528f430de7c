package members

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/internal/catalog/errclass"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// Lanes is the evidence for the member table of a group whose logs show Raft messages or states.
type Lanes struct {
	Timeline *timeline.Timeline
	Patience timeline.Patience
	Voters   timeline.Voters
	Nodes    []model.NodeState // one for each of Timeline.Nodes; they give the last indexes

	Silence  Silence
	Episodes []model.Episode // as far as they are known
	Journal  *check.Journal  // nil unless stress ran the nodes
}

// A Silence is a line of a peer which shows that Node no longer reaches it. The zero value shows nothing.
type Silence struct {
	Node  model.NodeID
	Shown timeline.Proof
}

// Table returns the member table.
func (in Lanes) Table() model.Members {
	table := make(model.Members, len(in.Timeline.Nodes))
	for i, n := range in.Timeline.Nodes {
		row := model.MemberState{Name: in.Timeline.NodeName(n), Voter: in.Voters.Has(n), LastIndex: in.Nodes[i].Last}
		isOld := slices.Contains(in.Voters.Outgoing, n)
		if len(in.Voters.Outgoing) > 0 && isOld != slices.Contains(in.Voters.Incoming, n) {
			row.Joint = map[bool]string{true: "old", false: "new"}[isOld]
		}

		if l := in.Timeline.Lane(n); l != nil {
			row.LastLine = locateProof(lastRow(l))
			row.IsInFinalShutdown = in.Timeline.IsInFinalShutdown(l)
		}
		if row.Status, row.Evidence = in.findStatus(n, row); row.Status == model.MemberRunning {
			row.Role = in.findRole(n)
		}
		table[i] = row
	}
	return table
}

// findStatus returns the status of a member, and the line that shows it. row has all else that the table says of it.
func (in Lanes) findStatus(n model.NodeID, row model.MemberState) (model.MemberStatus, *model.LineTime) {
	status, shown := readStatus(in.Timeline, n, in.Patience)
	evidence := locateProof(shown)
	if p := in.Silence.Shown; p.OK() && in.Silence.Node == n && !status.IsAbsent() {
		status, evidence = model.MemberUnreachable, Locate(p.Position(), p.Time())
	}

	// The runner knows of a stop before any peer has noticed it.
	if row.Status = status; in.Journal != nil {
		status = in.Journal.CorrectStatus(row)
	}

	// No error shows the silence of a follower to which the leader has stopped sending.
	if row.Status = status; isAwaitedInVain(row, in.Episodes) {
		return model.MemberUnreachable, cmp.Or(row.LastLine, evidence)
	}
	return status, evidence
}

// isAwaitedInVain reports whether an entry still waits for a silent follower that is not known to be absent.
func isAwaitedInVain(m model.MemberState, episodes []model.Episode) bool {
	isSilent := func(f model.Place) bool { return f.Node == m.Name && f.IsSilent }
	waits := func(e model.Episode) bool { return e.IsOngoing() && slices.ContainsFunc(e.Followers, isSilent) }
	return !m.Status.IsAbsent() && slices.ContainsFunc(episodes, waits)
}

// findRole returns the role of a running node, or nil if it is unknown.
func (in Lanes) findRole(n model.NodeID) *string {
	l := in.Timeline.Lane(n)
	if l == nil {
		return nil
	}

	r, ok := l.RoleAt(lastRow(l).I + 1)
	isLater := func(c timeline.Claim) bool { return r.Term > 0 && c.Term > r.Term }
	if !ok || r.Role == model.Leader && slices.ContainsFunc(in.Timeline.Leaders(), isLater) {
		return nil // a leader was replaced, whether or not it logged that
	}
	return NameRole(r.Role)
}

// recentRows is how many events at the end of a lane are searched for transport errors.
const recentRows = 4096

// readStatus returns the status that the messages and errors give a node, and the event that shows it.
func readStatus(t *timeline.Timeline, n model.NodeID, p timeline.Patience) (model.MemberStatus, timeline.Proof) {
	own := t.Lane(n)
	if own != nil {
		if stop, ok := own.FinalStop(); ok {
			return model.MemberStopped, stop
		}
		if crash, ok := own.Exit(); ok {
			return model.MemberDown, crash
		}
	}

	if refusal, _ := t.DownProof(n, p); refusal.OK() {
		return model.MemberDown, refusal
	}
	if own != nil && !isOutlived(t, own, p) {
		return model.MemberRunning, lastRow(own)
	}

	var heard, missed timeline.Proof
	for _, l := range t.Lanes {
		if l == own {
			continue
		}
		lo, hi := l.Bounds()
		received, sent := findLastMessage(l, timeline.In, n), findLastMessage(l, timeline.Out, n)
		if failures := l.Failures(n, max(lo, received, hi-recentRows), hi); len(failures) > 0 {
			missed = failures[len(failures)-1]
			if errclass.IsErrorReply(missed.Event().Text) {
				heard = missed
			}
		} else if sent > received && (t.GoesOn(l.Node, n, p) || campaignsWithout(t, l, n, p)) && l.ShowsIn() {
			missed = l.Proof(sent)
		} else if received >= 0 && !t.GoesOn(l.Node, n, p) && !isOutlived(t, l, p) {
			heard = l.Proof(received)
		}
	}

	switch {
	case heard.OK():
		return model.MemberRunning, heard
	case missed.OK() && !isRefuted(missed, own):
		return model.MemberUnreachable, missed
	}
	return model.MemberUnknown, timeline.Proof{}
}

// isRefuted reports whether the trace of a node, which may be nil, shows it receiving messages after a peer has missed it.
// Followers exchange none that would end an error between them.
func isRefuted(missed timeline.Proof, own *timeline.Lane) bool {
	if own == nil || !own.IsOfCalls() {
		return false
	}
	received, ok := own.Last(model.Received, own.End().I+1)
	return ok && received.Time() > missed.Time()
}

// outlivedFactor turns the patience into an election timeout or two, for a merged log in which only the order of lines shows time.
const outlivedFactor = 6

// isOutlived reports whether a peer's log continues for more than an election timeout after the end of own.
func isOutlived(t *timeline.Timeline, own *timeline.Lane, p timeline.Patience) bool {
	return slices.ContainsFunc(t.Lanes, func(l *timeline.Lane) bool {
		if l != own && own.End().Time() == model.NoStamp {
			after := l.PlaceAfterLine(own.End().Position())
			return l.Passed(p, outlivedFactor, after, l.End().I) || missesSince(t, l, own.Node, after, p)
		}

		at, ok := l.PlaceAt(own.End().Time())
		if l == own || !ok {
			return false
		}
		if campaignsWithout(t, l, own.Node, p) {
			return true
		}

		// Its clock may only be ahead, which the messages between the two show.
		return goesOnLong(l, at, p) && goesOnLong(l, t.CutAt(own.End(), 0)[l.Node], p)
	})
}

// missesSince reports whether l is the newest leader, and ends with an absence of n that begins at or after a position.
func missesSince(t *timeline.Timeline, l *timeline.Lane, n model.NodeID, at int, p timeline.Patience) bool {
	tenures := t.Tenures()
	if len(tenures) == 0 || tenures[len(tenures)-1].Lane != l {
		return false
	}
	isOpen := func(a timeline.Absence) bool { return !a.Back.OK() && a.First.I >= at }
	return slices.ContainsFunc(tenures[len(tenures)-1].Absences(n, p), isOpen)
}

// goesOnLong reports whether a lane continues for more than an election timeout after a position.
func goesOnLong(l *timeline.Lane, at int, p timeline.Patience) bool {
	_, hi := l.Bounds()
	return at < hi && l.Passed(p, 1, at, hi) && (l.Outlasts(at, p.Clock) || l.Overdue(p, at, hi-1) || l.Elections(at, hi) >= p.Rounds)
}

// campaignsWithout reports whether l ends with several campaigns that follow the end of n's log.
func campaignsWithout(t *timeline.Timeline, l *timeline.Lane, n model.NodeID, p timeline.Patience) bool {
	v := l.Vacancies()
	return len(v) > 0 && v[len(v)-1].Open && t.EndsBefore(n, v[len(v)-1], p)
}

// findLastMessage returns the position of the last message that l received from, or sent to, a peer, or -1.
func findLastMessage(l *timeline.Lane, d timeline.Direction, peer model.NodeID) int {
	last := -1
	for _, positions := range l.MessagesWith(d, peer) {
		if len(positions) > 0 {
			last = max(last, int(positions[len(positions)-1]))
		}
	}
	return last
}

func lastRow(l *timeline.Lane) timeline.Proof {
	_, hi := l.Bounds()
	return l.Proof(hi - 1)
}

func locateProof(p timeline.Proof) *model.LineTime {
	if !p.OK() {
		return nil
	}
	return Locate(p.Position(), p.Lane.StampNear(p.I))
}
