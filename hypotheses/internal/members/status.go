package members

import (
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
)

// findStatus returns the status of a process, and the line that shows it. lastLine is nil without its log.
func (l *Logs) findStatus(m *history.Member, lastLine *raftdiag.LineTime) (raftdiag.MemberStatus, *raftdiag.LineTime) {
	h := l.h
	about := h.FactsAbout[m.Index]
	response := l.findResponse(m)
	respondsAfterLog := response != nil && h.IsAligned && response.At > m.LastLineAt()+h.Timeouts(history.Missed)
	if status, f := l.findExit(m); f != nil && !respondsAfterLog {
		if h.IsRetired(m, history.Forever) {
			status = raftdiag.MemberStopped // a member exits when it is removed
		}
		return status, l.locate(f.LastPos, f.End)
	}

	seenAt, seen := m.LastLineAt(), lastLine
	isResponseNewer := response != nil && h.IsAligned && response.End > seenAt
	if isResponseNewer || response != nil && lastLine == nil {
		seenAt, seen = response.End, l.locate(response.LastPos, response.End)
	}

	failures := generic.Filter(about, func(f *history.Fact) bool {
		if h.IsLateVoteTimeout(f) {
			return false
		}
		if response == nil {
			return isFailedContact(f)
		}
		followsResponse := f.End > response.End || f.End == response.End && f.Seq > response.Seq
		return followsResponse && isFailedContact(f) && !l.restatesRejection(f, response)
	})

	last := history.Latest(failures)
	isMissedSinceSeen := last != nil && (last.End > seenAt || !m.HasLog())
	switch {
	case last != nil && m.HasLog() && !h.IsAligned:
		return raftdiag.MemberUnknown, nil // its lines cannot be ordered against its peers'
	case isMissedSinceSeen && !l.logsWhileMissed(m, failures):
		return l.classifyFailures(m, failures, seenAt)
	case seen == nil || l.isStale(seenAt), !m.HasLog() && l.isUnobserved(m, seenAt):
		return raftdiag.MemberUnknown, nil
	}
	return raftdiag.MemberRunning, seen
}

// findExit returns the line that ends a member's last run, or nil if the process was active after every such line.
func (l *Logs) findExit(m *history.Member) (status raftdiag.MemberStatus, exit *history.Fact) {
	h := l.h
	for _, f := range h.FactsBy[m.Index] {
		switch {
		case l.isFatal(f) && (status != raftdiag.MemberStopped || !h.IsPartOfStop(f)):
			status, exit = raftdiag.MemberDown, f
		case f.Sign == raftdiag.ShuttingDown && exit == nil:
			status, exit = raftdiag.MemberStopped, f
			if h.FinalStop[m.Index] == nil && !h.IsRetired(m, history.Forever) {
				status = raftdiag.MemberDown // a fatal error caused the shutdown
			}
		case exit == nil:
		case f.BeginsRun, f.Sign == raftdiag.Serving && status == raftdiag.MemberDown,
			(f.ShowsLeader() || f.HasSign(raftdiag.CampaignBegun, raftdiag.LinkUp, raftdiag.Serving)) && f.End-exit.End > h.Timeouts(history.Quiet):
			status, exit = "", nil
		}
	}

	if exit != nil && h.HasStamps && !h.IsUndatedTail(exit) && m.LastLineAt()-exit.End > h.Timeouts(history.Retried) {
		return "", nil // the process kept logging
	}
	return status, exit
}

// isFatal reports whether a line ends its process.
func (l *Logs) isFatal(f *history.Fact) bool {
	if f.Sign == raftdiag.Died || f.Symptom == nil || f.Symptom.Condition == "" {
		return f.Sign == raftdiag.Died
	}
	c := l.h.Options.Packs.Condition(f.Symptom.Condition)
	return c != nil && c.Effect == "stopped"
}

// logsWhileMissed reports whether a member kept logging after its peers first failed to reach it, until shortly before their
// last failure.
func (l *Logs) logsWhileMissed(m *history.Member, failures []*history.Fact) bool {
	var hasEarlierFailure, isRefusedBefore, isRefusedAfter bool
	for _, f := range failures {
		isBefore := f.At < m.LastLineAt()-l.h.Timeouts(history.Around) && !l.h.StartsAgain(m, f.At)
		hasEarlierFailure = hasEarlierFailure || isBefore
		isRefusedBefore = isRefusedBefore || isBefore && f.Trouble == raftdiag.Refused
		isRefusedAfter = isRefusedAfter || f.End >= m.LastLineAt() && f.Trouble == raftdiag.Refused
	}

	if isRefusedAfter && !isRefusedBefore {
		return false // its port closed when its log ended
	}

	isRecent := history.Latest(failures).End-m.LastLineAt() <= l.h.Timeouts(history.Quiet)
	return m.HasLog() && hasEarlierFailure && isRecent
}

// findResponse returns the newest line that shows a message from a member, or nil. A node may name its
// old leader once more just after it has lost the connection.
func (l *Logs) findResponse(m *history.Member) *history.Fact {
	return history.Latest(generic.Filter(l.h.FactsAbout[m.Index], func(f *history.Fact) bool {
		lost := history.Between(l.h.Disconnects[m.Index], f.At-l.h.Timeouts(history.Around), f.At)
		return isResponse(f) && (f.Sign != raftdiag.LeaderKnown || len(lost) == 0)
	}))
}

// isSeenSince reports whether a member may have logged or responded since the given time.
func (l *Logs) isSeenSince(m *history.Member, at raftdiag.Stamp) bool {
	response := l.findResponse(m)
	return !l.h.IsAligned || m.LastLineAt() >= at-l.h.Timeouts(history.AtOnce) || response != nil && response.End >= at
}

// classifyFailures returns the status of a member that peers fail to contact after it was last seen. It is down if it refuses
// connections, or if its log ends where it closes them. Any timeout after that would mean that it may still run.
func (l *Logs) classifyFailures(m *history.Member, failures []*history.Fact,
	seenAt raftdiag.Stamp) (raftdiag.MemberStatus, *raftdiag.LineTime) {
	h := l.h
	failures = generic.Filter(failures, func(f *history.Fact) bool { return f.What() != "gossip" })
	lastWith := func(classes ...raftdiag.Trouble) *history.Fact {
		return history.Latest(generic.Filter(failures, func(f *history.Fact) bool {
			return f.HasTrouble(classes...) && f.End >= seenAt-h.Timeouts(history.AtOnce)
		}))
	}

	exit := lastWith(raftdiag.Refused)
	if exit == nil && m.HasLog() && lastWith(raftdiag.TimedOut, raftdiag.NoRoute) == nil {
		exit = lastWith(raftdiag.Closed)
	}

	switch last := history.Latest(failures); {
	case last == nil, (exit == nil || !m.HasLog()) && l.hasCeased(failures), !m.HasLog() && l.isDialledAfter(last):
		return raftdiag.MemberUnknown, nil
	case exit != nil && !l.isSealed(m):
		return raftdiag.MemberDown, l.locate(exit.LastPos, exit.End)
	default:
		return raftdiag.MemberUnreachable, l.locate(last.LastPos, last.End)
	}
}

// hasCeased reports whether the failures to reach a member are over: the peer kept logging long after the last one, or a
// leader has been elected since. Many systems log nothing when a peer responds again, but all log a restored connection.
// Silence is no evidence while the reporting peer has no leader.
func (l *Logs) hasCeased(failures []*history.Fact) bool {
	h, last := l.h, history.Latest(failures)
	patience := min(max(last.End-failures[0].At, h.Timeouts(history.Quiet)), h.Timeouts(history.Retried))
	isLeaderless := slices.ContainsFunc(h.Leaderless[last.By.Index], (*history.Span).IsOpen)
	isOld := h.HasStamps && !isLeaderless && min(last.By.LastLineAt(), h.ShutdownAt)-last.End > patience
	return !slices.ContainsFunc(failures, (*history.Fact).IsConnectionLoss) &&
		(isOld || len(h.ChangesBetween(last.End+1, history.Forever)) > 0)
}

// isDialledAfter reports whether a node rejects the handshake of an unidentified peer after its last failed contact. That
// peer may be the member that it failed to reach.
func (l *Logs) isDialledAfter(failure *history.Fact) bool {
	return slices.ContainsFunc(history.Between(l.h.FactsBy[failure.By.Index], failure.End+1, history.Forever), func(f *history.Fact) bool {
		return f.Sign == raftdiag.PeerRefused && f.About == nil && f.HasTrouble(raftdiag.TLSExpired, raftdiag.TLSAuthority, raftdiag.TLSHost)
	})
}

// isSealed reports whether a member's last run has not been unsealed. Its Raft port is then closed while the process runs.
func (l *Logs) isSealed(m *history.Member) bool {
	facts := l.h.FactsBy[m.Index]
	i := generic.LastIndex(facts, func(f *history.Fact) bool {
		return f.Sign == raftdiag.StartedUp || f.Sign == raftdiag.Serving || f.View != history.NoView
	})
	if i < 0 || facts[i].Symptom == nil {
		return false
	}
	c := l.h.Options.Packs.Condition(facts[i].Symptom.Condition)
	return c != nil && c.Cause == "sealed"
}

// isStale reports whether a sign of life is too old to show the status at the end. An idle follower can be silent for a long
// time, but not while the others campaign.
func (l *Logs) isStale(at raftdiag.Stamp) bool {
	h := l.h
	end := min(h.End, h.ShutdownAt)
	if !h.HasStamps || end-at <= h.Timeouts(history.Missed) {
		return false
	}
	leaderless, _ := h.LeaderlessAtEnd("")
	missesElection := len(leaderless) > 0 && !slices.ContainsFunc(leaderless, func(s *history.Span) bool { return s.From <= at })
	return end-at > h.Timeouts(history.LongQuiet) || missesElection
}

// isUnobserved reports whether the logs continue after a member was last seen, and all peers that reported on it have
// exited.
func (l *Logs) isUnobserved(m *history.Member, seenAt raftdiag.Stamp) bool {
	h := l.h
	return h.HasStamps && h.End-seenAt > h.Timeouts(history.Missed) && !slices.ContainsFunc(h.Members, func(peer *history.Member) bool {
		return slices.ContainsFunc(h.FactsAbout[m.Index], func(f *history.Fact) bool { return f.By == peer }) && !l.LoggedExit(peer)
	})
}

var (
	responses = history.NewSet([]raftdiag.Sign{raftdiag.LinkUp, raftdiag.LeaderKnown, raftdiag.VoteGot, raftdiag.VoteDenied,
		raftdiag.VoteGranted, raftdiag.VoteRefused, raftdiag.VoteIgnored, raftdiag.HigherTermSeen, raftdiag.LowerTermIgnored,
		raftdiag.PeerRefuses, raftdiag.PeerRefused, raftdiag.AppendRefused, raftdiag.SnapshotArrived})
	returnedErrors = history.NewSet([]raftdiag.Trouble{raftdiag.TLSExpired, raftdiag.TLSAuthority, raftdiag.TLSHost, raftdiag.ClusterMismatch,
		raftdiag.PeerRemoved, raftdiag.VersionMismatch, raftdiag.Sealed, raftdiag.LeaderUnknown})
)

// isResponse reports whether a line shows a message from the peer that it is about. An error that the peer returned is one.
func isResponse(f *history.Fact) bool {
	isPeerError := history.IsLink[f.Sign] && returnedErrors[f.Trouble]
	return isPeerError || responses[f.Sign] && f.What() != "gossip"
}

// isFailedContact reports whether a line shows that the peer that it is about does not respond.
func isFailedContact(f *history.Fact) bool {
	return history.IsLink[f.Sign] && !returnedErrors[f.Trouble] && f.Trouble != raftdiag.Cancelled
}

// restatesRejection reports whether a line without an error only records that a peer has just rejected its node.
func (l *Logs) restatesRejection(f, response *history.Fact) bool {
	isNext := f.By == response.By && f.End-response.End <= l.h.Timeouts(history.AtOnce)
	return isNext && returnedErrors[response.Trouble] && f.Trouble == raftdiag.NoTrouble
}
