package history

import "github.com/raftdiag/raftdiag/model"

// isRecovery holds the signs that show the end of a failure.
var isRecovery = NewSet([]model.Sign{
	model.LinkUp, model.Serving, model.StartedUp, model.SnapshotApplied, model.QuotaCleared,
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
	LinkSigns = []model.Sign{model.LinkDown, model.ContactLost, model.SendDropped}
	refusals  = []model.Sign{model.PeerRefused, model.PeerRefuses}
	// Error classes that only an operator can fix.
	identityErrors = []model.Trouble{
		model.TLSExpired, model.TLSAuthority, model.TLSHost, model.TLSOther, model.ClusterMismatch, model.PeerRemoved,
		model.AddressUnknown, model.VersionMismatch,
	}
	// Errors that a normal start, stop or handover never causes.
	fatalSigns = []model.Sign{
		model.Died, model.StorageBroken, model.EntriesLost, model.SelfRemoved, model.JoinFailed, model.IDConflict,
		model.QuotaExceeded, model.DiskSlow,
	}
	// Errors of the node that logs them.
	localSigns = []model.Sign{
		model.AppendSlow, model.ApplySlow, model.ApplyBehind, model.ApplyBroken, model.HeartbeatLate, model.LoopSlow,
		model.Overload, model.ClockSkew, model.CommitStuck, model.ReadSlow, model.CampaignBarred,
	}
	// Errors of the peer that the line refers to.
	peerSigns = []model.Sign{model.SnapshotSendFailed, model.MemberRemoved, model.AppendRefused, model.VoteIgnored}
	// Errors of the whole group.
	groupSigns = []model.Sign{
		model.LeaderLost, model.QuorumLost, model.CampaignBegun, model.NoLeaderKnown, model.RequestSlow,
		model.RequestFailed, model.HigherTermSeen, model.LowerTermIgnored, model.VoteRefused, model.VoteDenied,
		model.TransferFailed, model.LogConflict, model.SnapshotArrived, model.SnapshotApplied,
	}
	// Errors that a healthy group also logs occasionally.
	transientSigns = []model.Sign{
		model.VoteIgnored, model.VoteRefused, model.VoteDenied, model.HigherTermSeen, model.LowerTermIgnored,
		model.LogConflict, model.AppendRefused, model.SnapshotArrived, model.SnapshotApplied, model.RequestSlow,
		model.ReadSlow, model.ApplySlow, model.AppendSlow, model.LoopSlow,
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
