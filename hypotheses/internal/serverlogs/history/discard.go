package history

import (
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag"
)

// Lines that another line of the same log explains or takes back are no evidence.

// dropLossWithoutReason drops a line that tells of a lost peer if one of the next lines of its log tells it
// again, with the reason. The facts are still in the order of their logs.
func (e *Evidence) dropLossWithoutReason() {
	const within = 4 // facts
	kept := e.Facts[:0]
	for i, f := range e.Facts {
		if f.Sign != raftdiag.ContactLost || f.Trouble != raftdiag.NoTrouble || f.Times > 1 || !slices.ContainsFunc(e.Facts[i+1:min(i+within, len(e.Facts))], func(x *Fact) bool {
			return x.Sign == f.Sign && x.By == f.By && x.About == f.About && x.What() == f.What() && x.Trouble != raftdiag.NoTrouble
		}) {
			kept = append(kept, f)
		}
	}
	e.Facts = kept
}

// dropEarlyJoins drops failed attempts to join after which the node joins: a node that
// starts before the others tries until they are there. It drops later ones of that run too, if
// the node works with other members: they are of an address that is left over in its settings.
func (e *Evidence) dropEarlyJoins() {
	joined := map[*Member]raftdiag.Stamp{}
	for _, f := range e.Facts {
		if f.View == Leads || f.View == KnowsLeader || f.Sign == raftdiag.LinkUp && f.What() == raftdiag.Joined {
			joined[f.By] = max(joined[f.By], f.At)
		}
	}
	isMember := map[*Member]bool{}
	e.Facts = slices.DeleteFunc(e.Facts, func(f *Fact) bool {
		if f.Sign == raftdiag.StartedUp || f.View == Leaderless || f.ShowsLeader() && f.About != nil && f.About != f.By {
			isMember[f.By] = f.ShowsLeader()
		}
		return f.Sign == raftdiag.JoinFailed && f.What() == "" && !IsIdentity[f.Trouble] && (f.End < joined[f.By] || isMember[f.By])
	})
}

// dropUnknownCallers drops refused connections that may be anybody's, unless the last thing
// that their node says of a leader is that it has none, or it says nothing of one.
func (e *Evidence) dropUnknownCallers() {
	last := map[*Member]*Fact{}
	led := map[*Member]raftdiag.Stamp{} // until when
	for _, f := range e.Facts {
		if old := last[f.By]; f.View != NoView && (old == nil || f.At >= old.At) {
			last[f.By] = f
		}
		if f.View == Leads || f.View == KnowsLeader {
			led[f.By] = max(led[f.By], f.End)
		}
	}
	e.Facts = slices.DeleteFunc(e.Facts, func(f *Fact) bool {
		return f.What() == raftdiag.AnyCaller && last[f.By] != nil && (last[f.By].View != Leaderless || f.At <= led[f.By])
	})
}

// dropAssumedWriteErrors drops a line that follows any failed write, if its node has printed the error.
func (e *Evidence) dropAssumedWriteErrors() {
	printed := map[*Member]bool{}
	e.Facts = slices.DeleteFunc(e.Facts, func(f *Fact) bool {
		if f.What() == raftdiag.AnyWriteError {
			return printed[f.By]
		}
		printed[f.By] = printed[f.By] || f.Sign == raftdiag.StorageBroken && f.HasTrouble(raftdiag.Corrupted, raftdiag.DiskBroken, raftdiag.PermissionDenied)
		return false
	})
}

// dropRefusalsBeforeWin drops that a peer does not know a candidate, if the next thing that the candidate says
// is that it leads: the peer has not learned the members yet.
func (e *Evidence) dropRefusalsBeforeWin() {
	kept := e.Facts[:0]
	for i, f := range e.Facts {
		if next := e.Facts[min(i+1, len(e.Facts)-1)]; f.Sign != raftdiag.PeerRefuses || f.Trouble != raftdiag.PeerRemoved || f.Times > 1 || next.By != f.By || next.View != Leads {
			kept = append(kept, f)
		}
	}
	e.Facts = kept
}

// dropStaleProbes drops a failed probe of a peer to which the node has just connected again. A
// prober repeats its last error until its next round.
func (e *Evidence) dropStaleProbes() {
	const round = raftdiag.Stamp(6 * time.Second) // etcd probes every five seconds
	type link struct{ by, about *Member }
	connected := map[link]raftdiag.Stamp{}
	e.Facts = slices.DeleteFunc(e.Facts, func(f *Fact) bool {
		l := link{f.By, f.About}
		switch at, isUp := connected[l]; {
		case f.About == nil || !e.HasStamps:
		case f.Sign == raftdiag.LinkUp:
			connected[l] = f.At
		case f.Sign == raftdiag.LinkDown && f.What() == "probe":
			return isUp && f.End-at <= round
		case IsLink[f.Sign] && f.Trouble != raftdiag.NoTrouble:
			delete(connected, l)
		}
		return false
	})
}

// dropEarlyPublishes drops a first write that times out when its node already knows a leader, if the
// node serves right after it. The write was sent before there was a leader.
func (e *Evidence) dropEarlyPublishes() {
	isLed, failed, early := map[*Member]bool{}, map[*Member]*Fact{}, map[*Fact]bool{}
	for _, f := range e.Facts {
		switch {
		case f.Sign == raftdiag.RequestFailed && f.What() == "publish":
			if failed[f.By] = nil; isLed[f.By] && f.Times == 1 {
				failed[f.By] = f
			}
		case f.Sign == raftdiag.Serving:
			early[failed[f.By]] = true
		case f.Sign == raftdiag.StartedUp || f.View != NoView:
			isLed[f.By], failed[f.By] = f.View == Leads || f.View == KnowsLeader, nil
		}
	}
	e.Facts = slices.DeleteFunc(e.Facts, func(f *Fact) bool { return early[f] })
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
		isPlaintext := f.Sign == raftdiag.PeerRefused && strings.Contains(f.Text, "first record does not look like a TLS handshake")
		hasWitnesses := logs[f.By] && len(logs) > 1 && e.HasStamps
		return isPlaintext && hasWitnesses && f.At > lastFailure+e.Timeouts(Quiet)
	})
}
