package history

import (
	"cmp"
	"slices"
	"sort"
	"strings"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/timeline"
)

// A Fact is a line of a log, or a run of equal lines, with the members that it concerns.
type Fact struct {
	*timeline.Sighting
	Seq         int            // its position in Evidence.Facts
	At, End     raftdiag.Stamp // its first and its last line, on the clock that all logs have in common
	highestTerm raftdiag.Term  // the highest term that its log has printed so far
	Sign        raftdiag.Sign
	Trouble     raftdiag.Trouble
	By, About   *Member // who says it, and of whom; About may be nil
	View        View
	BeginsRun   bool // a run of its process begins here
}

// A View is what a line says of the leader that its node knows.
type View uint8

const (
	NoView      View = iota
	Leads            // it leads
	KnowsLeader      // it knows a leader
	Yields           // it leads no more, or campaigns no more
	Leaderless       // it knows no leader
)

// SignOf returns the sign of an event, whether it came as a symptom or as a kind of
// its own.
func SignOf(e *raftdiag.Event) raftdiag.Sign {
	switch {
	case e.Symptom != nil:
		return e.Symptom.Sign
	case e.Kind == raftdiag.Panicked:
		return raftdiag.Died
	case e.Kind == raftdiag.Stopped:
		return raftdiag.ShuttingDown
	case e.Kind == raftdiag.Booted:
		return raftdiag.StartedUp
	case e.Kind == raftdiag.ConfigChanged:
		return raftdiag.Membership
	}
	return raftdiag.NoSign
}

// What is the link, file or step of which the line speaks.
func (f *Fact) What() string {
	if f.Symptom == nil {
		return ""
	}
	return f.Symptom.What
}

// DataDir returns the data directory with which the line's node starts, or "" if the line has none.
func (f *Fact) DataDir() string {
	if dir := strings.TrimLeft(f.What(), `["`); f.HasSign(raftdiag.StartedUp, raftdiag.TellsSettings) && strings.HasPrefix(dir, "/") {
		return dir
	}
	return ""
}

// Way is the direction of the link of which the line speaks.
func (f *Fact) Way() raftdiag.Way {
	if f.Symptom == nil {
		return raftdiag.AnyWay
	}
	return f.Symptom.Way
}

// IsOwnRefusal reports whether a node says that it refuses entries itself; else the peer of
// which it speaks refused them.
func (f *Fact) IsOwnRefusal() bool {
	return f.Sign == raftdiag.AppendRefused && f.Way() == raftdiag.Outbound
}

// HasSign reports whether the fact has one of the signs.
func (f *Fact) HasSign(signs ...raftdiag.Sign) bool { return slices.Contains(signs, f.Sign) }

// HasTrouble reports whether the fact has one of the troubles.
func (f *Fact) HasTrouble(troubles ...raftdiag.Trouble) bool {
	return slices.Contains(troubles, f.Trouble)
}

// NamesLostLeader reports whether a node says which leader it lost: it knew one.
func (f *Fact) NamesLostLeader() bool {
	return f.Sign == raftdiag.LeaderLost && f.About != nil && f.About != f.By
}

// ShowsLeader reports whether a node leads, or knows a leader.
func (f *Fact) ShowsLeader() bool { return f.View == Leads || f.View == KnowsLeader }

// viewOf says what a fact shows of its node's view of the leader.
func viewOf(f *Fact) View {
	if f.Symptom != nil && f.Symptom.Condition == "leader" && f.About == nil { // only a leader lets such a step succeed
		return KnowsLeader
	}
	switch f.Sign {
	case raftdiag.RoleTaken:
		switch {
		case f.Role == raftdiag.Leader:
			return Leads
		case f.Role == raftdiag.Candidate || f.Role == raftdiag.PreCandidate:
			return Leaderless
		case f.About != nil && f.About != f.By:
			return KnowsLeader
		}
		return Yields
	case raftdiag.LinkUp:
		if f.What() == "replication" && f.Way() == raftdiag.Outbound {
			return Leads
		}
	case raftdiag.LeaderKnown:
		switch {
		case f.About == nil:
		case f.About == f.By:
			return Leads
		default:
			return KnowsLeader
		}
	case raftdiag.VoteIgnored, raftdiag.SnapshotApplied, raftdiag.ApplyBehind:
		return KnowsLeader // commits arrive
	case raftdiag.HigherTermSeen:
		if f.Type == raftdiag.MsgHeartbeat || f.Type == raftdiag.MsgApp {
			return KnowsLeader
		}
	case raftdiag.LeaderLost, raftdiag.QuorumLost, raftdiag.CampaignBegun, raftdiag.VoteAsked, raftdiag.NoLeaderKnown:
		return Leaderless
	case raftdiag.RequestFailed:
		if f.What() == "publish" {
			return Leaderless
		}
	}
	return NoView
}

// Between returns the facts of a sorted list that begin from one moment to another, both included.
func Between(list []*Fact, from, to raftdiag.Stamp) []*Fact {
	i := sort.Search(len(list), func(i int) bool { return list[i].At >= from })
	list = list[i:]
	return list[:sort.Search(len(list), func(i int) bool { return list[i].At > to })]
}

// Latest returns the fact of a sorted list that ends last, or nil.
func Latest(list []*Fact) (last *Fact) {
	for _, f := range list {
		if last == nil || f.End >= last.End {
			last = f
		}
	}
	return last
}

// FirstOfEach returns the first fact of each event. Facts no more than gap after it are of the
// same event.
func FirstOfEach(list []*Fact, gap raftdiag.Stamp) []*Fact {
	list = slices.Clone(list)
	slices.SortStableFunc(list, func(a, b *Fact) int { return cmp.Compare(a.Seq, b.Seq) })
	var out []*Fact
	for _, f := range list {
		if len(out) == 0 || f.At-out[len(out)-1].At > gap {
			out = append(out, f)
		}
	}
	return out
}

// CountEvents counts the lines that are more than gap apart, also within a run of equal lines.
func CountEvents(list []*Fact, gap raftdiag.Stamp) int {
	n, last := 0, -Forever
	for _, f := range list {
		if f.At-last > gap {
			n, last = n+1, f.At
		}
		if f.End > last && f.Times > 1 {
			more := min(int((f.End-last)/(gap+1)), f.Times-1)
			n, last = n+more, f.End
		}
	}
	return n
}

// CountLines counts the lines of the facts.
func CountLines(list []*Fact) int {
	n := 0
	for _, f := range list {
		n += f.Times
	}
	return n
}

// IsUnreachable reports whether a node says that another cannot be reached, though it may
// run.
func IsUnreachable(f *Fact) bool {
	return IsLink[f.Sign] && f.HasTrouble(raftdiag.Reset, raftdiag.TimedOut, raftdiag.NoRoute)
}

// IsAboutLink reports whether a line tells of the state of a link.
func IsAboutLink(f *Fact) bool {
	return f.HasSign(raftdiag.LinkUp, raftdiag.LinkDown, raftdiag.ContactLost) && f.What() != raftdiag.Joined
}

// IsConnectionLoss reports whether a line says that a connection which lasts is lost. A peer that
// misses one probe or heartbeat may answer the next without a line.
func (f *Fact) IsConnectionLoss() bool {
	return f.Sign == raftdiag.ContactLost && f.What() != "" && f.What() != "gossip"
}

// WithSign returns a test for facts that have one of the signs.
func WithSign(list ...raftdiag.Sign) func(*Fact) bool {
	return func(f *Fact) bool { return f.HasSign(list...) }
}

// ShowsLeaderlessTerms reports whether a candidate shows many terms without an entry. Each
// leader writes one, so there was none.
func ShowsLeaderlessTerms(f *Fact) bool {
	return f.HasSign(raftdiag.CampaignBegun, raftdiag.VoteAsked) && f.Has(raftdiag.HasTerm|raftdiag.HasLogTerm) && f.Term >= f.LogTerm+Repeated
}

// IsAbandonedWrite reports whether a line tells of a write whose client stopped waiting for it.
func (f *Fact) IsAbandonedWrite() bool {
	return f.Sign == raftdiag.RequestSlow && f.What() == raftdiag.Unconfirmed
}

// IsForcedStart reports whether a node takes its members from a flag or a file, and not from its log.
func (f *Fact) IsForcedStart() bool {
	return f.Symptom != nil && (f.Symptom.Condition == "forced-new-cluster" || f.Sign == raftdiag.Membership && f.What() == raftdiag.RecoveryFile)
}
