package members

import (
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/model"
)

// A Miss is the newest series of lines in which a member has to do without the vote of a peer. A [link] shows whether packets
// arrive. A Miss also covers a peer that rejects them, and one that no line identifies as a member.
type Miss struct {
	missKey
	Peer        *history.Member // nil unless it is a known member
	First, Last *history.Fact

	attempts   int
	longestGap model.Stamp // between two attempts
	isDefinite bool        // one of its errors cannot come from a peer that is merely slow
	isAnswered bool        // the peer has responded since, or has been removed
}

type missKey struct {
	By       *history.Member
	PeerName string // empty if its lines name no peer
	group    string
	kind     missKind
}

// A missKind says how a transport logs a missing peer, and so what shows that it is back.
type missKind uint8

const (
	notMissed    missKind = iota
	retried               // each attempt is logged
	disconnected          // the loss of a persistent connection is logged once, and so is its return
	rejected              // the peer responds, but as a member of another cluster or in another version
)

// MissedPeriods is how many of its periods may pass without a line before a recurring error counts as over.
const MissedPeriods = 3

// retryPeriod is the longest usual time between two attempts to reach a peer, in election timeouts.
const retryPeriod = 10

// SameMoment is the window in which equal lines count as one event, such as those of two streams to one peer.
const SameMoment = model.Stamp(20 * time.Millisecond)

// classifyMiss returns how a line shows that its node lacks the vote of a peer.
func (l *Logs) classifyMiss(f *history.Fact) missKind {
	if name := f.Condition(); name != "" {
		switch c := l.h.Options.Packs.Condition(name); {
		case c == nil:
		case !c.CostsVote:
			return notMissed
		case c.Layer != "link":
			return rejected
		case c.Every == 0:
			return disconnected
		default:
			return retried
		}
	}

	isFailedCall := f.HasSign(model.LinkDown, model.PeerRefuses)
	switch {
	case (isFailedCall || f.Sign == model.PeerRefused) && f.HasTrouble(model.ClusterMismatch, model.VersionMismatch):
		return rejected
	case f.What() == "gossip", f.What() == "client": // those connections carry no Raft messages
		return notMissed
	case f.HasTrouble(model.PeerRemoved, model.PeerMismatch), f.What() == "member address": // the fault is the sender's
		return notMissed
	case f.IsConnectionLoss():
		return disconnected
	case isFailedCall, isFailedSend(f):
		return retried
	}
	return notMissed
}

// isFailedSend reports whether a line about one message shows that its receiver cannot be reached.
func isFailedSend(f *history.Fact) bool {
	switch f.Sign {
	case model.SendDropped:
		return f.Trouble == model.AddressUnknown
	case model.SnapshotSendFailed:
		return f.HasTrouble(model.Refused, model.NoRoute, model.NameUnknown)
	case model.UnknownError:
		return f.What() == "own send" && f.Trouble != model.LeaderUnknown
	}
	return false
}

// readMisses finds the newest series of each kind, for each member and peer.
func (l *Logs) readMisses() {
	h := l.h
	for _, f := range h.Facts {
		switch kind := l.classifyMiss(f); {
		case kind == notMissed:
			l.endMisses(f)
		case f.Trouble != model.Cancelled && !h.IsPartOfStop(f) && !h.IsLateVoteTimeout(f) && !h.IsRoutine(f):
			l.addMiss(f, kind)
		}
	}
}

// addMiss continues a series, or begins one.
func (l *Logs) addMiss(f *history.Fact, kind missKind) {
	key := missKey{f.By, f.PeerName(), f.Group, kind}
	x := l.misses[key]
	if x == nil {
		x = &Miss{}
		l.misses[key] = x
		l.missesBy[scope{f.By, f.Group}] = append(l.missesBy[scope{f.By, f.Group}], x)
	}

	switch {
	case x.First == nil || x.isAnswered || l.hasStoppedRecurring(x, f.At):
		l.followsPause[f] = l.hasStoppedRecurring(x, f.At)
		*x = Miss{missKey: key, First: f, Last: f, attempts: 1}
	case !l.h.HasStamps || f.At-x.Last.At > SameMoment:
		x.attempts++
		x.longestGap = max(x.longestGap, f.At-x.Last.End)
	}

	if f.Times > 1 {
		x.attempts += min(int((f.End-f.At)/SameMoment), f.Times-1)
		x.longestGap = max(x.longestGap, (f.End-f.At)/model.Stamp(f.Times-1))
	}
	if f.End >= x.Last.End {
		x.Last = f
	}
	if f.IsAboutPeer() {
		x.Peer = f.About
	}

	isRefused := history.IsIdentity[f.Trouble] || f.HasTrouble(model.Refused, model.NoRoute, model.NameUnknown)
	x.isDefinite = x.isDefinite || isRefused || kind != retried
}

// endMisses ends the series about the peer of a line, if the line shows its response or its removal.
func (l *Logs) endMisses(f *history.Fact) {
	kinds := []missKind{retried, disconnected}
	switch {
	case f.Sign == model.MemberRemoved:
		kinds = append(kinds, rejected)
	case f.About == f.By, !isRoundTrip(f) && !f.HasSign(model.AppendRefused, model.SnapshotApplied):
		return
	}

	// The response may be that of a peer whose failures were logged without its name, or for the whole process.
	for _, kind := range kinds {
		for _, name := range []string{f.PeerName(), ""} {
			for _, group := range []string{f.Group, ""} {
				if x := l.misses[missKey{f.By, name, group, kind}]; x != nil && f.End >= x.Last.End {
					x.isAnswered = true
				}
			}
		}
	}
}

// FindMiss returns the newest series of the kind and the peer of a line, or nil if no vote is missing because of such lines.
func (l *Logs) FindMiss(f *history.Fact) *Miss {
	return l.misses[missKey{f.By, f.PeerName(), f.Group, l.classifyMiss(f)}]
}

// FollowsPause reports whether a line begins a new series of failed attempts, because the previous ones had stopped.
func (l *Logs) FollowsPause(f *history.Fact) bool { return l.followsPause[f] }

// Lasts reports whether a member of a group still misses the peer when the logs end.
func (l *Logs) Lasts(x *Miss, group string) bool {
	switch {
	case x.isAnswered, x.kind != rejected && l.IsAboutFormerMember(x.Last, group), l.hasLeftGroupAfter(x.Last):
		return false
	case x.Peer != nil && x.kind != rejected && !history.IsIdentity[x.Last.Trouble] && l.IsOver(x.Last):
		return false
	case x.kind == rejected && l.HasRejoinedAfter(x.Last, group) && l.h.IsConnectedSince(x.By, l.LastStart(x.By).At):
		return false
	case x.kind == disconnected: // a new process has no connection to lose
		return !l.IsRestartedAfter(x.Last)
	case x.kind == retried && l.hasRetryEnded(x), l.HasPeerReturned(x.First, x.Last, group):
		return false
	}

	period := retryPeriod
	if c := l.h.Options.Packs.Condition(x.Last.Condition()); c != nil {
		period = c.Every
	} else if x.kind == rejected {
		period *= 2 // a transport backs off further from a peer that rejects it
	}
	return !HasLapsed(l.h, l.ObservedUntil(x.Last)-x.Last.End, x.longestGap, period)
}

// HasLapsed reports whether an error would have been logged again within a silence, given its longest gap so far and its usual
// period in election timeouts. An error without a period is logged only once.
func HasLapsed(h *history.History, silence, longestGap model.Stamp, period int) bool {
	expected := max(h.Timeouts(float64(period)), min(longestGap, h.Timeouts(float64(period*history.Quiet))))
	return period > 0 && silence > MissedPeriods*expected
}

// hasRetryEnded reports whether failed attempts have stopped while their writer goes on, or have been overtaken by an election.
func (l *Logs) hasRetryEnded(x *Miss) bool {
	h := l.h
	if x.Last.What() == "vote" && h.KnowsLeaderSince(x.By, x.Last.End+1) {
		return true
	}
	if x.Peer != nil && h.IsAligned && h.KnowsLeaderSince(x.Peer, x.Last.End+1) {
		return true
	}

	// A node also stops dialling a peer that is still down, as when it is no longer the leader.
	isSilent := func(m *history.Member) bool { return m != x.By && m.HasLog() && m.LastLineAt() <= x.First.At }
	hasStopped := l.hasStoppedRecurring(x, min(x.By.LastLineAt(), h.ShutdownAt))
	if x.Peer != nil {
		return hasStopped && !isSilent(x.Peer)
	}

	hasSilentPeer := slices.ContainsFunc(h.Members, isSilent)
	if h.IsAligned && slices.ContainsFunc(h.Members, func(m *history.Member) bool {
		start := l.LastStart(m)
		return m != x.By && start != nil && start.At > x.First.At && h.KnowsLeaderSince(m, max(start.At, x.Last.End))
	}) {
		// That member may be the unnamed peer. If two peers were missing, the next attempt would have failed too.
		return !hasSilentPeer || h.ActiveUntil()-x.Last.End > x.longestGap
	}
	return hasStopped && !hasSilentPeer
}

// hasStoppedRecurring reports whether attempts that were recurring are overdue, by their own rate, at the given time.
func (l *Logs) hasStoppedRecurring(x *Miss, at model.Stamp) bool {
	wasRecurring := l.h.HasStamps && x.kind == retried && x.attempts >= history.Repeated
	return wasRecurring && at-x.Last.End > max(MissedPeriods*x.longestGap, LongestRetry)
}

// isCertain reports whether the series is more than one attempt, which may just have been slow.
func (x *Miss) isCertain() bool { return x.isDefinite || x.attempts > 1 }
