package decision

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/where"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/follow"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// addFollowed adds what the probes in the user's code have found to a group with the deviations of its calls.
//
// A probe detects nothing. It says where a message was last seen, once an episode shows that message lost.
func addFollowed(namer model.Namer, g *model.Group, found follow.Findings, test model.TestOutcome) {
	var added []model.Deviation
	isStalled := slices.ContainsFunc(g.Episodes, func(e model.Episode) bool { return e.IsOngoing() })

	for _, loss := range found.Losses {
		var blocked *model.Episode
		for i := range g.Episodes {
			if e := &g.Episodes[i]; e.IsOngoing() && isBlockedBy(namer, e, loss) {
				confirmSending(namer, e, loss, found.Losses)
				blocked = e
			}
		}
		if blocked != nil {
			added = append(added, weighLoss(loss, blocked, test))
		}
	}

	for _, d := range found.Deviations {
		if d.Explains || test == model.TestFailed || isStalled {
			added = append(added, d)
		}
	}
	if len(added) == 0 {
		return
	}

	g.Replay.Deviations = mergeFollowed(g.Replay.Deviations, added)
}

// isInFlight reports whether all messages that the write of an episode waits for are under way at the failure, as in any test on a busy
// machine. Open work is still listed with its age.
func isInFlight(e *model.Episode, found follow.Findings) bool {
	waiting := generic.Filter(e.Followers, func(f model.Place) bool { return !f.Leader && f.Status != "passed" })
	inFlight := generic.Filter(waiting, func(f model.Place) bool {
		return (f.Gate == "received" || f.Gate == "heard") && slices.Contains(found.UnderWay, f.Node)
	})
	return len(inFlight) > 0 && len(found.Losses) == 0 && len(inFlight) == len(waiting)
}

// weighLoss returns the deviation of a loss. blocked is the episode that waits for its messages.
func weighLoss(loss follow.Loss, blocked *model.Episode, test model.TestOutcome) model.Deviation {
	// A test may cut off a minority, also through a switch in the program, and then fail for another reason.
	mayBeInjected := loss.IsInTest || test == model.TestFailed && !loss.IsSelective

	d := loss.Deviation
	d.Explains = loss.IsExact && (blocked.FailurePoint != nil || !mayBeInjected)
	d.IsSuspect = !d.Explains
	if d.Explains {
		d.Level = model.FaultLevel
	}
	return d
}

// isBlockedBy reports whether the writes or the election of an episode wait for the lost messages.
func isBlockedBy(namer model.Namer, e *model.Episode, loss follow.Loss) bool {
	point := cmp.Or(generic.Deref(e.FailurePoint), e.MemberPoint)

	switch loss.Type {
	case model.MsgVote, model.MsgVoteResp, model.MsgPreVote, model.MsgPreVoteResp:
		return point == causes.NoLeader
	case model.MsgProp:
		return point == causes.ProposalDropped
	case model.MsgApp, model.MsgSnap, model.MsgAppResp, model.MsgHeartbeatResp:
		if point == causes.NoLeader || point == causes.ProposalDropped || point == causes.ApplyStalled {
			return false
		}
		if len(e.Followers) == 0 {
			return point != ""
		}
		return slices.ContainsFunc(e.Followers, func(f model.Place) bool { return f.Status != "passed" && concerns(namer, loss, f) })
	}
	return false
}

// concerns reports whether a loss has the message that the entry waits for at a follower.
func concerns(namer model.Namer, loss follow.Loss, f model.Place) bool {
	// A leader repeats a paused probe only after the response to a heartbeat, so the ledger follows those too.
	if loss.Type.IsResponse() {
		lacksAppend := f.Gate == "sent" || f.Gate == "received"
		return !lacksAppend && slices.ContainsFunc(loss.Links, func(l follow.Link) bool { return namer.NodeName(l.From) == f.Node })
	}

	hasAppend := f.Gate == "answered" || f.Gate == "heard"
	return !hasAppend && slices.ContainsFunc(loss.Links, func(l follow.Link) bool { return namer.NodeName(l.To) == f.Node })
}

// confirmSending records that the messages that e misses were sent, if the probes saw that for all its followers.
func confirmSending(namer model.Namer, e *model.Episode, loss follow.Loss, all []follow.Loss) {
	if cmp.Or(generic.Deref(e.FailurePoint), e.MemberPoint) != catalogue.NoDelivery.Name {
		return
	}

	// An episode that follows no entry has only assumed the send, so the loss takes its place.
	if len(e.Followers) == 0 && e.FailurePoint == nil && loss.Side == follow.BeforeSend {
		e.MemberPoint = ""
		return
	}

	for _, f := range e.Followers {
		isSent := func(o follow.Loss) bool {
			return o.Side == follow.AfterSend && isBlockedBy(namer, e, o) && concerns(namer, o, f)
		}
		if f.IsSendUnseen && f.Status != "down" && !slices.ContainsFunc(all, isSent) {
			return
		}
	}
	if loss.Side == follow.AfterSend {
		where.ShowSending(e)
	}
}

// mergeFollowed puts the deviations of the probes among those of the calls. A broken call comes first, since messages also
// end at a node whose loop is blocked.
func mergeFollowed(calls, followed []model.Deviation) []model.Deviation {
	isLoss := func(d model.Deviation) bool {
		return d.Rule == follow.MessageLost.Name && (d.Explains || d.IsSuspect)
	}
	hasLoss := slices.ContainsFunc(followed, isLoss)

	// These rules see only the effects of a loss.
	var effects []model.Deviation
	calls = slices.DeleteFunc(slices.Clone(calls), func(d model.Deviation) bool {
		if hasLoss && d.Rule == "no-snapshot-report" {
			effects = append(effects, d)
			return true
		}
		return hasLoss && d.Rule == "never-stepped"
	})

	all := slices.Concat(calls, followed, effects)
	weight := func(d model.Deviation) int {
		isExact := d.IsSuspect && follow.HasRule(d.Rule) && !d.IsNear
		return slices.Index([]bool{d.Explains || d.Unsafe, isExact, d.IsSuspect, true}, true)
	}
	slices.SortStableFunc(all, func(a, b model.Deviation) int { return weight(a) - weight(b) })
	return all
}
