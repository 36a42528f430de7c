package history

import "github.com/raftdiag/raftdiag"

// IsRecovery holds the signs that show the end of a failure.
var IsRecovery = NewSet([]raftdiag.Sign{
	raftdiag.LinkUp, raftdiag.Serving, raftdiag.StartedUp, raftdiag.SnapshotApplied, raftdiag.QuotaCleared,
})

// A Set holds signs or error classes, as in IsLink[f.Sign].
type Set [256]bool

// NewSet returns the union of the lists.
func NewSet[T ~uint8](lists ...[]T) *Set {
	s := &Set{}
	for _, list := range lists {
		for _, x := range list {
			s[x] = true
		}
	}
	return s
}

var (
	LinkSigns = []raftdiag.Sign{raftdiag.LinkDown, raftdiag.ContactLost, raftdiag.SendDropped}
	refusals  = []raftdiag.Sign{raftdiag.PeerRefused, raftdiag.PeerRefuses}
	// Error classes that only an operator can fix.
	identityErrors = []raftdiag.Trouble{
		raftdiag.TLSExpired, raftdiag.TLSAuthority, raftdiag.TLSHost, raftdiag.TLSOther, raftdiag.ClusterMismatch, raftdiag.PeerRemoved,
		raftdiag.AddressUnknown, raftdiag.VersionMismatch,
	}
	// Errors that a normal start, stop or handover never causes.
	fatalSigns = []raftdiag.Sign{
		raftdiag.Died, raftdiag.StorageBroken, raftdiag.EntriesLost, raftdiag.SelfRemoved, raftdiag.JoinFailed, raftdiag.IDConflict,
		raftdiag.QuotaExceeded, raftdiag.DiskSlow,
	}
	// Errors of the node that logs them.
	localSigns = []raftdiag.Sign{
		raftdiag.AppendSlow, raftdiag.ApplySlow, raftdiag.ApplyBehind, raftdiag.ApplyBroken, raftdiag.HeartbeatLate, raftdiag.LoopSlow,
		raftdiag.Overload, raftdiag.ClockSkew, raftdiag.CommitStuck, raftdiag.ReadSlow, raftdiag.CampaignBarred,
	}
	// Errors of the peer that the line refers to.
	peerSigns = []raftdiag.Sign{raftdiag.SnapshotSendFailed, raftdiag.MemberRemoved, raftdiag.AppendRefused, raftdiag.VoteIgnored}
	// Errors of the whole group.
	groupSigns = []raftdiag.Sign{
		raftdiag.LeaderLost, raftdiag.QuorumLost, raftdiag.CampaignBegun, raftdiag.NoLeaderKnown, raftdiag.RequestSlow,
		raftdiag.RequestFailed, raftdiag.HigherTermSeen, raftdiag.LowerTermIgnored, raftdiag.VoteRefused, raftdiag.VoteDenied,
		raftdiag.TransferFailed, raftdiag.LogConflict, raftdiag.SnapshotArrived, raftdiag.SnapshotApplied,
	}
	// Errors that a healthy group also logs occasionally.
	transientSigns = []raftdiag.Sign{
		raftdiag.VoteIgnored, raftdiag.VoteRefused, raftdiag.VoteDenied, raftdiag.HigherTermSeen, raftdiag.LowerTermIgnored,
		raftdiag.LogConflict, raftdiag.AppendRefused, raftdiag.SnapshotArrived, raftdiag.SnapshotApplied, raftdiag.RequestSlow,
		raftdiag.ReadSlow, raftdiag.ApplySlow, raftdiag.AppendSlow, raftdiag.LoopSlow,
	}

	IsTransient  = NewSet(transientSigns)
	IsLink       = NewSet(LinkSigns)
	IsRefusal    = NewSet(refusals)
	IsIdentity   = NewSet(identityErrors)
	IsFatal      = NewSet(fatalSigns)
	IsLocalError = NewSet(localSigns)
	IsPeerError  = NewSet(peerSigns)
	IsGroupError = NewSet(groupSigns, peerSigns)
	IsError      = NewSet(LinkSigns, refusals, fatalSigns, localSigns, peerSigns, groupSigns)
)
