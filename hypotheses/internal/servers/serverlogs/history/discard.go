package history

import (
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// This file drops lines that other lines explain or supersede.

// dropLossWithoutReason drops a lost-contact line if one of the next few lines repeats it with an error. The facts must
// still be in log order.
func (e *Evidence) dropLossWithoutReason() {
	const within = 4 // facts
	kept := e.Facts[:0]
	for i, f := range e.Facts {
		addsReason := func(x *Fact) bool {
			return x.By == f.By && x.About == f.About && x.What() == f.What() && x.Sign == f.Sign && x.Trouble != model.NoTrouble
		}
		lacksReason := f.Sign == model.ContactLost && f.Trouble == model.NoTrouble && f.Times <= 1
		if !lacksReason || !slices.ContainsFunc(e.Facts[i+1:min(i+within, len(e.Facts))], addsReason) {
			kept = append(kept, f)
		}
	}
	e.Facts = kept
}

// dropEarlyJoins drops failed joins that precede a successful one: a node that starts before its peers retries until they
// are up. It also drops later failures while the node follows another member, since those concern a stale address in its
// configuration.
func (e *Evidence) dropEarlyJoins() {
	joined, registered := map[*Member]model.Stamp{}, map[*Member]model.Stamp{}
	for _, f := range e.Facts {
		if f.ShowsLeader() {
			joined[f.By] = max(joined[f.By], f.At)
		} else if f.Sign == model.LinkUp && f.What() == model.Joined {
			registered[f.By] = max(registered[f.By], f.At)
		}
	}

	isMember := map[*Member]bool{}
	e.Facts = slices.DeleteFunc(e.Facts, func(f *Fact) bool {
		switch {
		case f.Sign == model.StartedUp, f.View == Leaderless, f.ShowsLeader() && f.IsAboutPeer():
			isMember[f.By] = f.ShowsLeader()
		case f.Sign == model.JoinFailed && f.What() == "registration": // a Kafka broker follows the leader before it has joined
			return f.End < registered[f.By]
		}
		return f.isRetryableJoin() && (f.End < max(joined[f.By], registered[f.By]) || isMember[f.By])
	})
}

// dropEarlyClientDials drops the refused connections of a client that has started before its server, and is soon served.
func (e *Evidence) dropEarlyClientDials() {
	const longestStart = model.Stamp(time.Minute)

	servedAt := map[*Member]model.Stamp{}
	for _, m := range e.Members {
		i := slices.IndexFunc(m.Lines, isServed)
		if i >= 0 && m.Lines[i].Time != model.NoStamp && m.Lines[i].Time-m.FirstLineAt() <= longestStart {
			servedAt[m] = m.Lines[i].Time
		}
	}

	// If its dials go on failing, another server has served it.
	for _, f := range e.Facts {
		at, wasServed := servedAt[f.By]
		isSoonAfter := wasServed && f.End >= at && f.At <= at+longestStart
		if isSoonAfter && f.What() == model.ClientLink {
			delete(servedAt, f.By)
		}
	}

	e.Facts = slices.DeleteFunc(e.Facts, func(f *Fact) bool {
		return f.What() == model.ClientLink && f.Trouble == model.Refused && f.End < servedAt[f.By]
	})
}

// dropUnknownCallers drops rejected connections from unidentified callers. It keeps them if the node never mentions a
// leader, or if it ends without one and they come after it last had one.
func (e *Evidence) dropUnknownCallers() {
	last := map[*Member]*Fact{}
	led := map[*Member]model.Stamp{} // when each member last had a leader
	for _, f := range e.Facts {
		if old := last[f.By]; f.View != NoView && (old == nil || f.At >= old.At) {
			last[f.By] = f
		}
		if f.ShowsLeader() {
			led[f.By] = max(led[f.By], f.End)
		}
	}

	e.Facts = slices.DeleteFunc(e.Facts, func(f *Fact) bool {
		if f.What() != model.AnyCaller || last[f.By] == nil {
			return false
		}
		return last[f.By].View != Leaderless || f.At <= led[f.By]
	})
}

// dropAssumedWriteErrors drops the generic line that follows any failed write, if the node has logged the actual error.
func (e *Evidence) dropAssumedWriteErrors() {
	printed := map[*Member]bool{}
	e.Facts = slices.DeleteFunc(e.Facts, func(f *Fact) bool {
		if f.What() == model.AnyWriteError {
			return printed[f.By]
		}
		isSpecific := f.HasTrouble(model.Corrupted, model.DiskBroken, model.PermissionDenied)
		printed[f.By] = printed[f.By] || f.Sign == model.StorageBroken && isSpecific
		return false
	})
}

// dropRefusalsBeforeWin drops a peer's rejection of an unknown candidate if the candidate's next line shows it as leader:
// the peer had merely not learned the membership yet.
func (e *Evidence) dropRefusalsBeforeWin() {
	kept := e.Facts[:0]
	for i, f := range e.Facts {
		next := e.Facts[min(i+1, len(e.Facts)-1)]
		isRejectedOnce := f.Sign == model.PeerRefuses && f.Trouble == model.PeerRemoved && f.Times <= 1
		winsNext := next.By == f.By && next.View == Leads
		if !isRejectedOnce || !winsNext {
			kept = append(kept, f)
		}
	}
	e.Facts = kept
}

// batchSummary is the What of a line that counts errors of the last seconds, the first of which was logged when it occurred.
const batchSummary = "batch summary"

// dropBatchSummaries drops such a count if the log has the error itself. A timer prints it, perhaps after the peer has returned.
func (e *Evidence) dropBatchSummaries() {
	type statement struct {
		by, about *Member
		sign      model.Sign
	}

	isLogged := map[statement]bool{}
	e.Facts = slices.DeleteFunc(e.Facts, func(f *Fact) bool {
		s := statement{f.By, f.About, f.Sign}
		if f.What() == batchSummary {
			return isLogged[s]
		}
		isLogged[s] = true
		return false
	})
}

// dropStaleProbes drops a failed probe of a peer to which the node has just connected again. A
// prober repeats its last error until its next round has finished. So a refusal that outlasts a round, while the connection
// stays up, becomes a timeout: the peer listens, and does not respond. An exit would have closed the connection.
func (e *Evidence) dropStaleProbes() {
	const round = model.Stamp(6 * time.Second) // etcd probes every five seconds
	type link struct{ by, about *Member }
	connected := map[link]model.Stamp{}
	open := map[*Member]map[*Member]bool{} // the peers to which a process has connected, with no loss since
	e.Facts = slices.DeleteFunc(e.Facts, func(f *Fact) bool {
		l := link{f.By, f.About}
		switch at, isUp := connected[l]; {
		case f.HasSign(model.StartedUp, model.ShuttingDown):
			delete(open, f.By)
		case f.About == nil || !e.HasStamps:
		case f.Sign == model.LinkUp:
			connected[l] = f.At
			if open[f.By] == nil {
				open[f.By] = map[*Member]bool{}
			}
			open[f.By][f.About] = true
		case f.Sign == model.LinkDown && f.What() == "probe":
			if open[f.By][f.About] && f.Trouble == model.Refused {
				f.Trouble, f.IsUnfinishedProbe = model.TimedOut, true
			}
			return isUp && f.End-at <= round
		case IsLink[f.Sign]:
			delete(open[f.By], f.About)
			if f.Trouble != model.NoTrouble {
				delete(connected, l)
			}
		}
		return false
	})
}

// dropStaleSuspicions drops a failed gossip probe of a peer that has just joined the probing node. The probe was sent while
// that peer was still down.
func (e *Evidence) dropStaleSuspicions() {
	const probe = model.Stamp(10 * time.Second) // Nomad waits five seconds, and longer after failed probes
	joined := map[[2]*Member]model.Stamp{}
	for _, f := range e.Facts {
		if f.Sign == model.LinkUp && f.What() == "gossip" {
			joined[[2]*Member{f.About, f.By}] = f.At
		}
	}

	suspectedAt := map[[2]*Member]model.Stamp{}
	e.Facts = slices.DeleteFunc(e.Facts, func(f *Fact) bool {
		if f.Sign != model.ContactLost || f.What() != "gossip" || !e.HasStamps {
			return false
		}
		link := [2]*Member{f.By, f.About}
		before, wasSuspected := suspectedAt[link]
		suspectedAt[link] = f.At
		return wasSuspected && InRange(joined[link], max(before, f.End-probe), f.At)
	})
}

// dropEarlyPublishes drops a first write that times out when its node already knows a leader, if the
// node serves right after it. The write was sent before there was a leader.
func (e *Evidence) dropEarlyPublishes() {
	isLed, failed, early := map[*Member]bool{}, map[*Member]*Fact{}, map[*Fact]bool{}
	for _, f := range e.Facts {
		switch {
		case f.Sign == model.RequestFailed && f.What() == "publish":
			failed[f.By] = nil
			if isLed[f.By] && f.Times == 1 {
				failed[f.By] = f
			}
		case f.Sign == model.Serving:
			early[failed[f.By]] = true
		case f.Sign == model.StartedUp || f.View != NoView:
			isLed[f.By], failed[f.By] = f.ShowsLeader(), nil
		}
	}
	e.Facts = slices.DeleteFunc(e.Facts, func(f *Fact) bool { return early[f] })
}

// dropLateReplies drops a request's failure for lack of a leader if its node has only just named one. The request was made
// before the election. The rules of a tested system tell such lines apart themselves.
func (e *Evidence) dropLateReplies() {
	if !e.HasStamps || e.isOfTestedSystem() {
		return
	}

	named := map[*Member]*Fact{}
	e.Facts = slices.DeleteFunc(e.Facts, func(f *Fact) bool {
		last := named[f.By]
		isLate := last != nil && last.Group == f.Group && InRange(f.End, last.At, last.End+second) // the timeout is not measured yet
		switch {
		case f.Sign == model.NoLeaderKnown && isLate:
			return true
		case f.ShowsLeader():
			named[f.By] = f
		case f.View == Leaderless:
			delete(named, f.By)
		}
		return false
	})
}

// dropStrayPlaintext drops plain-text requests to a TLS peer port if there is a leader, and no link fails or election
// starts from then on. They come from a scanner or a health check: a member that is turned away logs that too.
func (e *Evidence) dropStrayPlaintext() {
	lastFailure, logs := -Forever, map[*Member]bool{}
	for _, f := range e.Facts {
		if IsLink[f.Sign] || f.View == Leaderless {
			lastFailure = max(lastFailure, f.End)
		}
		if f.ShowsLeader() {
			logs[f.By] = true
		}
	}

	e.Facts = slices.DeleteFunc(e.Facts, func(f *Fact) bool {
		isPlaintext := f.Sign == model.PeerRefused && strings.Contains(f.Text, "first record does not look like a TLS handshake")
		hasWitnesses := logs[f.By] && len(logs) > 1 && e.HasStamps
		return isPlaintext && hasWitnesses && f.At > lastFailure+e.Timeouts(Quiet)
	})
}

// unnamedGroup is the What of a line that is about one group of its process, and does not say which.
const unnamedGroup = "unnamed group"

// assignOnlyGroups gives such lines the only group of their process, and drops them if it has several.
func (e *Evidence) assignOnlyGroups() {
	if !slices.ContainsFunc(e.Facts, func(f *Fact) bool { return f.What() == unnamedGroup }) {
		return
	}

	only := map[*Member]string{}
	for _, f := range e.Facts {
		switch group, isSeen := only[f.By]; {
		case f.Group == "":
		case !isSeen:
			only[f.By] = f.Group
		case group != f.Group:
			only[f.By] = ""
		}
	}

	for _, f := range e.Facts {
		if f.What() == unnamedGroup {
			line := *f.Sighting
			line.Group, f.Sighting = only[f.By], &line
		}
	}

	e.Facts = slices.DeleteFunc(e.Facts, func(f *Fact) bool {
		_, hasGroups := only[f.By]
		return f.What() == unnamedGroup && f.Group == "" && hasGroups
	})
}
