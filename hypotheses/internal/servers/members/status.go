package members

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// findStatus returns the status of a process, and the line that shows it. lastLine is nil without its log.
func (l *Logs) findStatus(m *history.Member, lastLine *model.LineTime,
	isCutOff map[*history.Member]bool) (model.MemberStatus, *model.LineTime) {
	h := l.h
	about := h.FactsAbout[m.Index]
	response := l.findResponse(m)
	respondsAfterLog := response != nil && h.IsAligned && response.At > m.LastLineAt()+h.Timeouts(history.Missed)
	if status, f := l.findExit(m); f != nil && !respondsAfterLog {
		if h.IsRetired(m, history.Forever) {
			status = model.MemberStopped // a member exits when it is removed
		}
		l.absences[m.Index] = absence{f, f.At}
		return status, l.locate(f.LastPos, f.End)
	}

	seenAt, seen := m.LastLineAt(), lastLine
	isResponseNewer := response != nil && h.IsAligned && response.End > seenAt
	if isResponseNewer || response != nil && lastLine == nil {
		seenAt, seen = response.End, l.locate(response.LastPos, response.End)
	}

	isSilent := l.hasFallenSilent(m, seenAt)
	failures := generic.Filter(about, func(f *history.Fact) bool {
		if !isFailedContact(f) || h.IsLateVoteTimeout(f) {
			return false
		}

		mayBeReportersFault := !isSilent && (isCutOff[f.By] || m.HasLog() && l.wasCutOff(f))
		if mayBeReportersFault && !f.HasTrouble(model.Refused, model.Closed) {
			return false
		}
		if response == nil {
			return true
		}
		followsResponse := f.End > response.End || f.End == response.End && f.Seq > response.Seq
		return followsResponse && !l.restatesRejection(f, response)
	})

	last := history.Latest(failures)
	isMissedSinceSeen := last != nil && (last.End > seenAt || !m.HasLog())
	switch {
	case last != nil && m.HasLog() && !h.IsAligned:
		return model.MemberUnknown, nil // its lines cannot be ordered against its peers'
	case isMissedSinceSeen && (isSilent || !l.isOnlyLinkDown(m, failures, seenAt)):
		return l.classifyFailures(m, failures, seenAt)
	case seen == nil || l.isStale(seenAt), isSilent, !m.HasLog() && l.isUnobserved(m, seenAt):
		return model.MemberUnknown, nil
	}
	return model.MemberRunning, seen
}

// findExit returns the line that ends a member's last run, or nil if the process was active after every such line.
func (l *Logs) findExit(m *history.Member) (status model.MemberStatus, exit *history.Fact) {
	h := l.h
	for _, f := range h.FactsBy[m.Index] {
		switch {
		case l.isFatal(f) && (status != model.MemberStopped || !h.IsPartOfStop(f)):
			status, exit = model.MemberDown, f
		case f.Sign == model.ShuttingDown && exit == nil:
			status, exit = model.MemberStopped, f
			if h.FinalStop[m.Index] == nil && !h.IsRetired(m, history.Forever) {
				status = model.MemberDown // a fatal error caused the shutdown
			}
		case f.Condition() == history.UnitFailed && exit == nil:
			status, exit = model.MemberDown, f
		case exit == nil:
		case f.BeginsRun, f.Sign == model.Serving && status == model.MemberDown,
			(f.ShowsLeader() || f.HasSign(model.CampaignBegun, model.LinkUp, model.Serving)) && f.End-exit.End > h.Timeouts(history.Quiet):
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
	if f.Sign == model.Died || f.Symptom == nil || f.Symptom.Condition == "" {
		return f.Sign == model.Died
	}
	c := l.h.Options.Packs.Condition(f.Symptom.Condition)
	return c != nil && c.Effect == "stopped"
}

// wasCutOff reports whether a line was logged while its node had no leader, and that node has found one since.
func (l *Logs) wasCutOff(f *history.Fact) bool {
	spans := l.h.LeaderlessIndex[f.By.Index].Touching(f.End, f.End+l.h.Timeouts(history.Missed))
	return slices.ContainsFunc(spans, func(s *history.Span) bool { return !s.IsOpen() && s.Last.View == history.KnowsLeader })
}

// isOnlyLinkDown reports whether the failures to reach a member since it was last seen say nothing new about its process,
// because they had begun while it was still running.
func (l *Logs) isOnlyLinkDown(m *history.Member, failures []*history.Fact, seenAt model.Stamp) bool {
	h := l.h
	recent := generic.Filter(failures, func(f *history.Fact) bool { return f.End >= seenAt })
	isRefusal := func(f *history.Fact) bool { return f.Trouble == model.Refused }
	wasRefusing := slices.ContainsFunc(h.FactsAbout[m.Index], func(f *history.Fact) bool {
		isBefore := f.At < seenAt-h.Timeouts(history.Around) && seenAt-f.End < LongestRetry
		return isRefusal(f) && isBefore && !h.StartsAgain(m, f.At-h.Timeouts(history.Around)) && !h.IsConnectedSince(m, f.End)
	})
	if slices.ContainsFunc(recent, isRefusal) && !wasRefusing {
		return false // its port closed when its log ended
	}

	// A follower with a slow disk responds to heartbeats, and only its appends time out.
	if !slices.ContainsFunc(recent, func(f *history.Fact) bool {
		return !l.findLink(f.By, m).works() && !(m.HasLog() && f.What() == "append" && f.Trouble == model.TimedOut)
	}) {
		return true
	}

	patience := h.Timeouts(history.Quiet)
	if !m.HasLog() {
		patience = h.Timeouts(history.Missed) // it is seen only while it campaigns
	}
	return history.Latest(recent).End-seenAt <= patience && slices.ContainsFunc(recent, func(f *history.Fact) bool {
		k, back := l.findLink(f.By, m), l.findLink(m, f.By)
		isMutual := back.isFailing() && back.Timeout != nil && f.At-back.Last.End <= h.Timeouts(history.Missed)
		return isMutual || k.isFailing() && k.First.At < seenAt-h.Timeouts(history.AtOnce)
	})
}

// hasFallenSilent reports whether a member would have logged since it was last seen if it were running. An idle follower logs
// nothing, but one without a leader keeps saying so.
func (l *Logs) hasFallenSilent(m *history.Member, seenAt model.Stamp) bool {
	h := l.h
	if !h.HasStamps {
		return false
	}

	if l.isStalled[m.Index] && seenAt == m.LastLineAt() {
		return true
	}

	return slices.ContainsFunc(h.GroupNames, func(name string) bool {
		p, g := l.Present(name), h.Groups[name]
		if s := g.OpenLeaderless[m]; s != nil {
			isLastLine := seenAt-g.LeaderlessUntil[m] <= max(s.LongestGap, h.Timeouts(history.Around))
			return isLastLine && l.isOverdue(s) && (p.IsLost || g.IsAnnounced)
		}

		// It would have logged a new leader, above all its own successor.
		if g.IsAnnounced && m.HasLog() && slices.ContainsFunc(g.Changes, func(c *history.LeaderChange) bool {
			isDue := c.Old == m || h.ActiveUntil()-c.At > h.Timeouts(history.Missed)
			return c.IsSuccession() && seenAt < c.At-h.Timeouts(history.Around) && isDue
		}) {
			return true
		}
		return p.IsLost && len(p.Outage) > 0 && seenAt < p.LostAt && h.ActiveUntil()-p.LostAt > h.Timeouts(history.Missed)
	})
}

// findResponse returns the newest line that shows a message from a member, or nil. A node may name its
// old leader once more just after it has lost the connection.
func (l *Logs) findResponse(m *history.Member) *history.Fact {
	return history.Latest(generic.Filter(l.h.FactsAbout[m.Index], func(f *history.Fact) bool {
		lost := history.Between(l.h.Disconnects[m.Index], f.At-l.h.Timeouts(history.Around), f.At)
		return isResponse(f) && (f.Sign != model.LeaderKnown || len(lost) == 0)
	}))
}

// isSeenSince reports whether a member may have logged or responded since the given time.
func (l *Logs) isSeenSince(m *history.Member, at model.Stamp) bool {
	response := l.findResponse(m)
	return !l.h.IsAligned || m.LastLineAt() >= at-l.h.Timeouts(history.AtOnce) || response != nil && response.End >= at
}

// classifyFailures returns the status of a member that peers fail to contact after it was last seen. It is down if it refuses
// connections, or if its log ends where it closes them. Any timeout after that would mean that it may still run.
func (l *Logs) classifyFailures(m *history.Member, failures []*history.Fact,
	seenAt model.Stamp) (model.MemberStatus, *model.LineTime) {
	h := l.h

	// Missed gossip probes count only if the member's own log bears them out. Nobody dials a member after its removal.
	isSilent := m.HasLog() && (l.isRemovedSince(m, seenAt) || l.hasFallenSilent(m, seenAt))
	failures = generic.Filter(failures, func(f *history.Fact) bool { return isSilent || f.What() != "gossip" })
	lastWith := func(classes ...model.Trouble) *history.Fact {
		return history.Latest(generic.Filter(failures, func(f *history.Fact) bool {
			return f.HasTrouble(classes...) && f.End >= seenAt-h.Timeouts(history.AtOnce)
		}))
	}

	exit := lastWith(model.Refused)
	timesOut := slices.ContainsFunc(h.FactsAbout[m.Index], func(f *history.Fact) bool {
		return f.End >= seenAt && history.IsLink[f.Sign] && f.What() != "gossip" && f.HasTrouble(model.TimedOut, model.NoRoute)
	})
	if exit == nil && m.HasLog() && !timesOut {
		exit = lastWith(model.Closed)
	}

	// A member without a log may have been started again, if timeouts have taken the place of refusals.
	if timeout := lastWith(model.TimedOut); exit != nil && timeout != nil && !m.HasLog() && timeout.At > exit.End+LongestDial {
		exit = nil
	}

	last := history.Latest(failures)
	if last != nil {
		l.absences[m.Index] = absence{cmp.Or(exit, last), l.findOnset(m, failures, seenAt)}
	}

	switch {
	case last == nil, (exit == nil || !m.HasLog()) && l.hasCeased(failures) && !isSilent, !m.HasLog() && l.isDialledAfter(last):
		return model.MemberUnknown, nil
	case exit != nil && !l.isSealed(m):
		return model.MemberDown, l.locate(exit.LastPos, exit.End)
	default:
		return model.MemberUnreachable, l.locate(last.LastPos, last.End)
	}
}

// isRemovedSince reports whether a peer has removed a member from the cluster since the given time.
func (l *Logs) isRemovedSince(m *history.Member, at model.Stamp) bool {
	return slices.ContainsFunc(history.Between(l.h.FactsAbout[m.Index], at, history.Forever), history.WithSign(model.MemberRemoved))
}

// findOnset returns when a member went missing after it was last seen. A link that was failing already does not show that.
func (l *Logs) findOnset(m *history.Member, failures []*history.Fact, seenAt model.Stamp) model.Stamp {
	later := generic.Filter(failures, func(f *history.Fact) bool { return f.End >= seenAt })
	if len(later) == 0 {
		return seenAt
	}

	i := slices.IndexFunc(later, func(f *history.Fact) bool {
		k := l.findLink(f.By, m)
		isNew := k != nil && k.First.At >= seenAt && len(l.h.LeaderlessIndex[f.By.Index].Touching(f.At-LongestDial, f.At-LongestDial)) == 0
		return isNew || f.HasTrouble(model.Refused, model.Closed, model.Reset)
	})
	return max(later[max(i, 0)].At, seenAt)
}

// hasCeased reports whether the failures to reach a member are over: the peer kept logging long after the last one, or a
// leader has been elected since. Many systems log nothing when a peer responds again, but all log a restored connection.
// Silence is no evidence while the reporting peer has no leader.
func (l *Logs) hasCeased(failures []*history.Fact) bool {
	h, last := l.h, history.Latest(failures)
	patience := min(max(last.End-failures[0].At, h.Timeouts(history.Quiet)), h.Timeouts(history.Retried))
	isLeaderless := slices.ContainsFunc(h.Leaderless[last.By.Index], (*history.Span).IsOpen) && !l.HasGoneQuiet(last.By)
	isOld := h.HasStamps && !isLeaderless && min(last.By.LastLineAt(), h.ShutdownAt)-last.End > patience
	isPersistent := func(f *history.Fact) bool { return f.IsConnectionLoss() || f.IsStaleRoute() }
	return !slices.ContainsFunc(failures, isPersistent) && (isOld || len(h.ChangesBetween(last.End+1, history.Forever)) > 0)
}

// isDialledAfter reports whether a node rejects the handshake of an unidentified peer after its last failed contact. That
// peer may be the member that it failed to reach.
func (l *Logs) isDialledAfter(failure *history.Fact) bool {
	return slices.ContainsFunc(history.Between(l.h.FactsBy[failure.By.Index], failure.End+1, history.Forever), func(f *history.Fact) bool {
		return f.Sign == model.PeerRefused && f.About == nil && f.HasTrouble(model.TLSExpired, model.TLSAuthority, model.TLSHost)
	})
}

// isSealed reports whether a member's last run has not been unsealed. Its Raft port is then closed while the process runs.
func (l *Logs) isSealed(m *history.Member) bool {
	facts := l.h.FactsBy[m.Index]
	i := generic.LastIndex(facts, func(f *history.Fact) bool {
		return f.Sign == model.StartedUp || f.Sign == model.Serving || f.View != history.NoView
	})
	if i < 0 || facts[i].Symptom == nil {
		return false
	}
	c := l.h.Options.Packs.Condition(facts[i].Symptom.Condition)
	return c != nil && c.Cause == causes.Sealed
}

// isStale reports whether a sign of life is too old to show the status at the end, even of an idle follower.
func (l *Logs) isStale(at model.Stamp) bool {
	return l.h.HasStamps && l.h.ActiveUntil()-at > l.h.Timeouts(history.LongQuiet)
}

// isUnobserved reports whether the logs continue after a member was last seen, and all peers that reported on it have
// exited.
func (l *Logs) isUnobserved(m *history.Member, seenAt model.Stamp) bool {
	h := l.h
	return h.HasStamps && h.End-seenAt > h.Timeouts(history.Missed) && !slices.ContainsFunc(h.Members, func(peer *history.Member) bool {
		return slices.ContainsFunc(h.FactsAbout[m.Index], func(f *history.Fact) bool { return f.By == peer }) && !l.LoggedExit(peer)
	})
}

var (
	responses = history.NewSet([]model.Sign{model.LinkUp, model.LeaderKnown, model.VoteGot, model.VoteDenied,
		model.VoteGranted, model.VoteRefused, model.VoteIgnored, model.HigherTermSeen, model.LowerTermIgnored,
		model.PeerRefuses, model.PeerRefused, model.AppendRefused, model.SnapshotArrived})
	returnedErrors = history.NewSet([]model.Trouble{model.TLSExpired, model.TLSAuthority, model.TLSHost, model.ClusterMismatch,
		model.PeerRemoved, model.VersionMismatch, model.Sealed, model.LeaderUnknown})
)

// isResponse reports whether a line shows a message from the peer that it is about. An error that the peer returned is one.
func isResponse(f *history.Fact) bool {
	// A NATS server that resumes reads the "Stale Connection" that its peer sent long before.
	if f.Sign == model.PeerRefuses && f.What() == "route" && f.Trouble == model.UnclearTrouble {
		return false
	}

	isPeerError := history.IsLink[f.Sign] && returnedErrors[f.Trouble]
	return isPeerError || responses[f.Sign] && f.What() != "gossip"
}

// isFailedContact reports whether a line shows that the peer that it is about does not respond.
func isFailedContact(f *history.Fact) bool {
	return history.IsLink[f.Sign] && !returnedErrors[f.Trouble] && f.Trouble != model.Cancelled
}

// restatesRejection reports whether a line without an error only records that a peer has just rejected its node.
func (l *Logs) restatesRejection(f, response *history.Fact) bool {
	isNext := f.By == response.By && f.End-response.End <= l.h.Timeouts(history.AtOnce)
	return isNext && returnedErrors[response.Trouble] && f.Trouble == model.NoTrouble
}
