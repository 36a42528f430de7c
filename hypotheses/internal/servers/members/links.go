package members

import (
	"maps"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/model"
)

// A link is the newest observation of one member's connection to a peer.
type link struct {
	By, About *history.Member

	First, Last *history.Fact // of its newest series of failures
	Timeout     *history.Fact // the last of those in which packets got no response; may be nil
	Restored    *history.Fact // the line that ended its newest finished series; may be nil

	isDisconnected bool        // a persistent connection was lost, and has not been restored
	resumedAt      model.Stamp // when it was last restored after a timeout; 0 if never
}

// A linkSet holds links by one of their ends, and then by the other.
type linkSet map[*history.Member]map[*history.Member]*link

func (s linkSet) add(a, b *history.Member, k *link) {
	if s[a] == nil {
		s[a] = map[*history.Member]*link{}
	}
	s[a][b] = k
}

// listFailing returns the links of a member that have not been restored, in no particular order.
func (s linkSet) listFailing(m *history.Member) []*link {
	return generic.Filter(slices.Collect(maps.Values(s[m])), (*link).isFailing)
}

// These durations belong to transports, and do not depend on the election timeout.
const (
	// LongestRetry is how long a transport may back off between two attempts.
	LongestRetry = model.Stamp(30 * time.Second)
	// LongestDial is how long an attempt may wait before it is logged as a timeout. hashicorp/raft waits ten seconds.
	LongestDial = model.Stamp(11 * time.Second)
)

// readLinks finds the links that have failed since both of their ends last started.
func (l *Logs) readLinks() {
	h := l.h
	for _, f := range h.Facts {
		switch {
		case f.At >= h.ShutdownAt:
			return
		case f.BeginsRun:
			l.dropLinks(l.links[f.By])
			if h.IsAligned {
				l.dropLinks(l.linksTo[f.By])
			}
		case !f.IsAboutPeer():
		case isFailedContact(f) && !h.IsLateVoteTimeout(f):
			l.addFailure(f)
		case isRoundTrip(f):
			l.restore(l.findLink(f.By, f.About), f)
			if h.IsAligned {
				l.restore(l.findLink(f.About, f.By), f)
			}
		}
	}
}

func (l *Logs) dropLinks(links map[*history.Member]*link) {
	for _, k := range links {
		delete(l.links[k.By], k.About)
		delete(l.linksTo[k.About], k.By)
	}
}

// addFailure continues the series of failures of a link, or begins one.
func (l *Logs) addFailure(f *history.Fact) {
	k := l.findLink(f.By, f.About)
	if k == nil {
		k = &link{By: f.By, About: f.About, First: f, Last: f}
		l.links.add(f.By, f.About, k)
		l.linksTo.add(f.About, f.By, k)
	}

	if k.isRestored() || f.At-k.Last.End > max(LongestRetry, l.h.Timeouts(history.Quiet)) {
		k.First, k.Timeout = f, nil
	}
	k.isDisconnected = k.isDisconnected || f.IsConnectionLoss() && f.Group == ""
	if f.End >= k.Last.End {
		k.Last = f
	}
	if f.HasTrouble(model.TimedOut, model.NoRoute) {
		k.Timeout = f
	} else if f.HasTrouble(model.Refused, model.Closed, model.Reset) { // a packet has arrived
		k.Timeout = nil
	}
}

// isRoundTrip reports whether a line shows that its node and the peer that it names work together. A vote request does not: it
// also arrives from a peer that receives nothing.
func isRoundTrip(f *history.Fact) bool {
	isOfLeader := f.View == history.KnowsLeader && f.HasSign(model.LeaderKnown, model.RoleTaken)
	return isOfLeader || f.HasSign(model.LinkUp, model.VoteGot, model.VoteDenied) && f.What() != "gossip"
}

// findLink returns the link from one member to another, or nil if it has not failed.
func (l *Logs) findLink(by, about *history.Member) *link {
	return l.links[by][about]
}

// restore ends the series of failures of a link, which may be nil.
func (l *Logs) restore(k *link, f *history.Fact) {
	if k == nil || k.isRestored() || f.End < k.Last.End {
		return
	}

	k.Restored = f
	k.isDisconnected = false
	if k.Timeout != nil {
		k.resumedAt = f.At
	}

	if k.Last.End-k.First.At > l.longAbsence() && f.At-k.Last.End <= LongestRetry {
		l.changes = append(l.changes, f.At)
		if f.View == history.Leads { // its leader reaches it again
			l.returnedAt[f.About] = f.At
		}
	}
}

func (k *link) isRestored() bool { return k.Restored != nil && k.Restored.Seq > k.Last.Seq }

// works reports whether the link has been restored. An attempt that began before that may still time out afterwards. k may be nil.
func (k *link) works() bool {
	if k == nil || k.Restored == nil {
		return false
	}
	return k.isRestored() || k.First.Trouble == model.TimedOut && k.Last == k.Timeout && k.Last.End-k.Restored.At <= LongestDial
}

func (k *link) isFailing() bool { return k != nil && !k.works() }

// IsOver reports whether a failure to reach a peer has been overtaken: the link works again, or one of its ends was cut off or
// paused then, and is back.
func (l *Logs) IsOver(f *history.Fact) bool {
	if l.IsAbsent(f.About) {
		return false
	}
	if l.findLink(f.By, f.About).works() {
		return true
	}

	// The return of a persistent connection would have been logged.
	began := f.End
	if f.Trouble == model.TimedOut && f.What() == "vote" {
		began -= LongestDial
	}
	isBack := began <= max(l.returnedAt[f.By], l.returnedAt[f.About])
	return isBack && l.h.HasStamps && !f.IsConnectionLoss() && l.IsRunning(f.About)
}

// listCuts returns the links that keep timing out although both of their ends are running.
func (l *Logs) listCuts() (cuts []*link) {
	patience := LongestDial + l.h.Timeouts(2) // a candidate dials again within two election timeouts
	for _, links := range l.links {
		for _, k := range links {
			areRunning := l.IsRunning(k.By) && l.IsRunning(k.About)
			if areRunning && k.Timeout != nil && !l.IsOver(k.Timeout) && l.h.ActiveUntil()-k.Timeout.End <= patience && !l.mayHavePaused(k) {
				cuts = append(cuts, k)
			}
		}
	}

	slices.SortFunc(cuts, compareOnsets)
	return cuts
}

// mayHavePaused reports whether the peer of a link logged nothing while the link timed out, and no failed link afterwards.
// A running member would have noticed a partition within that time.
func (l *Logs) mayHavePaused(k *link) bool {
	h, peer := l.h, k.About
	if !h.IsAligned || !h.IsTested() || k.Timeout.End-k.First.At <= h.Timeouts(history.Missed) || peer.LastLineAt() <= k.Timeout.End {
		return false
	}
	return len(history.Between(h.FactsBy[peer.Index], k.First.At, k.Timeout.End)) == 0 && len(l.links.listFailing(peer)) == 0
}

func compareOnsets(a, b *link) int { return a.First.Seq - b.First.Seq }

// CountDisconnected returns to how many of its peers a member has lost a persistent connection.
func (l *Logs) CountDisconnected(m *history.Member, peers []*history.Member) int {
	return len(generic.Filter(peers, func(peer *history.Member) bool {
		k := l.findLink(m, peer)
		return k != nil && k.isDisconnected
	}))
}

// IsMissedOnce reports whether only one recent request of one peer shows that a member does not respond. It may just have been slow.
func (l *Logs) IsMissedOnce(m *history.Member) bool {
	links := l.linksTo.listFailing(m)
	if len(links) != 1 {
		return false
	}

	k := links[0]
	recent := generic.Filter(l.h.FactsAbout[m.Index], func(f *history.Fact) bool {
		return isFailedContact(f) && k.Last.At-f.End <= 2*LongestRetry // room for one retry, with its timeout
	})
	return history.CountLines(recent) == 1 && !k.isDisconnected
}

// ReconnectedAt returns when a member last got through to a group's leader after a long time without one or after timeouts, or 0.
func (l *Logs) ReconnectedAt(m *history.Member, group string) model.Stamp {
	if k := l.findLink(m, l.Present(group).Leader); k.works() {
		return max(l.returnedAt[m], k.resumedAt)
	}
	return l.returnedAt[m]
}

// IsUnaccountedFor reports whether a member has fallen silent, and a running peer's link to it has since timed out.
func (l *Logs) IsUnaccountedFor(m *history.Member) bool {
	// An idle follower is silent too, but not about an election.
	var electedAt model.Stamp
	for _, name := range l.h.GroupNames {
		if l.h.Groups[name].IsAnnounced {
			electedAt = max(electedAt, l.Present(name).ElectedAt)
		}
	}

	isSilent := m.HasLog() && !l.isSeenSince(m, electedAt-l.h.Timeouts(history.Around))
	return isSilent && slices.ContainsFunc(l.linksTo.listFailing(m), func(k *link) bool {
		return l.IsRunning(k.By) && k.First.Trouble == model.TimedOut && k.Last.End > m.LastLineAt()
	})
}
