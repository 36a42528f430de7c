package verify

import (
	"slices"

	"github.com/raftdiag/raftdiag/model"
)

// Events are the lines of one cluster's logs without Raft messages.
type Events struct {
	Lines     []Line      // in the order of time
	Timeout   model.Stamp // the election timeout, and no less than the resolution of the timestamps
	IsOrdered bool        // lines of different members can be compared by their times

	Group string // what the lines call the group of the answer

	byNode map[string][]*Line // the lines of the group by or about each node; nil until they are needed
}

// A Line is an event, or a run of equal ones, with the members that it concerns.
type Line struct {
	*model.Event
	Sign      model.Sign
	From, To  model.Stamp // of the first and the last of the run
	Times     int
	By, About string // who logged it, and which peer it names; About may be empty
}

// last returns the line of the group that ends last among those that match, or nil.
func (e *Events) last(matches func(*Line) bool) (found *Line) {
	e.each(matches, func(l *Line) {
		if found == nil || l.To >= found.To {
			found = l
		}
	})
	return found
}

// lastOf is like last for the lines by or about a node.
func (e *Events) lastOf(node string, matches func(*Line) bool) (found *Line) {
	for _, l := range e.listLines(node) {
		if matches(l) && (found == nil || l.To >= found.To) {
			found = l
		}
	}
	return found
}

// listLines returns the lines of the group by or about a node.
func (e *Events) listLines(node string) []*Line {
	if e.byNode == nil {
		e.byNode = map[string][]*Line{}
		e.each(func(*Line) bool { return true }, func(l *Line) {
			e.byNode[l.By] = append(e.byNode[l.By], l)
			if l.About != "" {
				e.byNode[l.About] = append(e.byNode[l.About], l)
			}
		})
	}
	return e.byNode[node]
}

// count returns how many lines of the group match, and the time from the first to the last of them.
func (e *Events) count(matches func(*Line) bool) (n int, span model.Stamp) {
	var first model.Stamp
	e.each(matches, func(l *Line) {
		if n == 0 {
			first = l.From
		}
		n, span = n+l.Times, max(span, l.To-first)
	})
	return n, span
}

func (e *Events) each(matches func(*Line) bool, visit func(*Line)) {
	for i := range e.Lines {
		l := &e.Lines[i]
		if (l.Group == "" || e.Group == "" || l.Group == e.Group) && matches(l) {
			visit(l)
		}
	}
}

// findQuoted returns the lines that quotes point to. A quote of a status output has none.
func (e *Events) findQuoted(quotes []model.Quote) (lines []*Line) {
	for i := range e.Lines {
		if l := &e.Lines[i]; slices.ContainsFunc(quotes, func(q model.Quote) bool { return q.Position() == l.Pos }) {
			lines = append(lines, l)
		}
	}
	return lines
}

// follows reports whether line l certainly begins after the end of another. Clocks may differ by an election timeout.
func (e *Events) follows(l, other *Line) bool {
	if l.By == other.By {
		isLaterInFile := other.Times == 1 && l.Pos.Source == other.Pos.Source && l.Pos.Line > other.Pos.Line
		return l.From > other.To || l.From == other.To && isLaterInFile
	}
	return e.IsOrdered && l.From > other.To+e.Timeout
}

func (l *Line) is(signs ...model.Sign) bool { return slices.Contains(signs, l.Sign) }

func (l *Line) symptom() *model.Symptom {
	if l.Symptom == nil {
		return &model.Symptom{}
	}
	return l.Symptom
}

func (l *Line) namesLeader() bool {
	isElected := l.Sign == model.RoleTaken && l.Role == model.Leader
	follows := l.Sign == model.RoleTaken && l.Role == model.Follower && l.About != l.By
	namesPeerAsLeader := l.About != "" && (follows || l.Sign == model.LeaderKnown)
	return isElected || namesPeerAsLeader
}

func (l *Line) lacksLeader() bool {
	campaigns := l.Sign == model.RoleTaken && (l.Role == model.Candidate || l.Role == model.PreCandidate)
	return campaigns || l.is(model.LeaderLost, model.QuorumLost, model.NoLeaderKnown, model.CampaignBegun, model.VoteAsked,
		model.CampaignBarred)
}

// showsSuccess reports whether a line shows a leader, a commit or a working link. A rule that names a signal says so too.
func (l *Line) showsSuccess() bool {
	isSignal := l.Sign == model.NoiseLine && l.symptom().Condition != "" || l.symptom().Condition == "peer-removed"
	return isSignal || l.namesLeader() || l.is(model.LinkUp, model.Serving, model.SnapshotApplied, model.SnapshotMade,
		model.QuotaCleared, model.MemberRemoved, model.Maintenance)
}

func (l *Line) isAboutElection() bool { return l.namesLeader() || l.lacksLeader() }

// hasFoundLeader reports whether a node names a leader after it last started, failed or missed one.
func (e *Events) hasFoundLeader(node string) bool {
	missed := e.lastOf(node, func(l *Line) bool {
		if l.By != node {
			return false
		}
		return l.lacksLeader() || l.is(model.RequestFailed, model.StartedUp, model.ShuttingDown) || l.mayBeFatal()
	})
	led := e.lastOf(node, func(l *Line) bool { return l.By == node && l.namesLeader() })
	return missed != nil && led != nil && e.follows(led, missed)
}

// findRejoin returns the last start of a node if the node has found a leader since, or nil.
func (e *Events) findRejoin(node string) *Line {
	start := e.lastOf(node, func(l *Line) bool { return l.By == node && l.Sign == model.StartedUp })
	led := e.lastOf(node, func(l *Line) bool { return l.By == node && l.namesLeader() })
	if start == nil || led == nil || !e.follows(led, start) {
		return nil
	}
	return start
}

func (l *Line) isFailedContact() bool {
	return l.is(model.LinkDown, model.ContactLost, model.SendDropped)
}

// mayBeFatal reports whether a line ends its process, or may by the condition that it names.
func (l *Line) mayBeFatal() bool {
	return l.Sign == model.Died || l.symptom().Condition != "" && !l.is(model.StartedUp, model.NoiseLine)
}
