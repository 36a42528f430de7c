package history

import (
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/model"
)

// dropKernelAccepts drops the connections that only the kernel of a paused process has accepted. NATS and ovsdb-server log
// a connection before any handshake. The facts must be sorted, and the clocks corrected.
func (e *Evidence) dropKernelAccepts() {
	failures := map[*Member]*Fact{} // the newest about each member
	stale := map[*Member]*Fact{}    // the timeout of an established connection to it, until it is seen again

	kept := generic.Filter(e.Facts, func(f *Fact) bool {
		if IsLink[f.Sign] {
			failures[f.About] = f
		}

		switch {
		case !f.IsAboutPeer() || !e.HasStamps:
		case f.isPeerConnection() && e.isKernelAccept(f, failures[f.About], stale[f.About]):
			return false
		case f.IsStaleRoute():
			stale[f.About] = f
		case f.HasSign(model.LinkUp, model.LeaderKnown), IsLink[f.Sign] && f.HasTrouble(model.TimedOut, model.Refused):
			delete(stale, f.About) // a dial to a paused process does not fail
		}
		return true
	})

	if len(kept) < len(e.Facts) {
		e.Facts = kept
		e.sortFacts()
	}
}

// isKernelAccept reports whether nothing shows the process at the other end of a connection. A running peer logs it too, or dials
// back. failure and stale may be nil.
func (e *Evidence) isKernelAccept(f, failure, stale *Fact) bool {
	if failure != nil && failure.Trouble == model.Refused {
		return false
	}

	if f.About.HasLog() {
		hasTimedOut := failure != nil && failure.Trouble == model.TimedOut && failure.Sign == model.ContactLost
		return (f.What() == "route" || hasTimedOut) && f.At >= f.About.LastLineAt()+e.Timeouts(Around)
	}
	return f.What() == "route" && stale != nil && !e.isDialledBack(f, stale)
}

// isDialledBack reports whether the writer of f accepts more connections around then than the members with a log have made to it.
// The line of an inbound connection names no peer.
func (e *Evidence) isDialledBack(f, stale *Fact) bool {
	// A process that resumes first accepts the connections that have waited for it. Their peers may have failed since.
	from, to := max(f.At-e.Timeout, stale.End+e.Timeouts(AtOnce)), f.At+e.Timeout

	accepted := generic.Filter(Between(e.FactsBy[f.By.Index], from, to), func(x *Fact) bool {
		return x.Sign == model.LinkUp && x.About == nil
	})
	made := generic.Filter(Between(e.Facts, from, to), func(x *Fact) bool {
		return x.Sign == model.LinkUp && x.About == f.By && x.What() == "route"
	})
	return CountLines(accepted) > CountLines(made)
}
