package history

import "github.com/raftdiag/raftdiag"

// IsRecovery holds the signs that trouble has ended.
var IsRecovery = NewSet([]raftdiag.Sign{raftdiag.LinkUp, raftdiag.Serving, raftdiag.StartedUp, raftdiag.SnapshotApplied, raftdiag.QuotaCleared})

// A Set holds signs or troubles, as in IsLink[f.Sign].
type Set [256]bool

// NewSet returns the set of all that the lists hold.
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
	// Troubles that only an operator can repair.
	identityTroubles = []raftdiag.Trouble{raftdiag.TLSExpired, raftdiag.TLSAuthority, raftdiag.TLSHost, raftdiag.TLSOther, raftdiag.ClusterMismatch,
		raftdiag.PeerRemoved, raftdiag.AddressUnknown, raftdiag.VersionMismatch}
	// Signs of trouble that no start, stop or hand-over brings.
	fatalSigns = []raftdiag.Sign{raftdiag.Died, raftdiag.StorageBroken, raftdiag.EntriesLost, raftdiag.SelfRemoved, raftdiag.JoinFailed, raftdiag.IDConflict,
		raftdiag.QuotaExceeded, raftdiag.DiskSlow}
	// Signs of trouble of the node that says so.
	ownSigns = []raftdiag.Sign{raftdiag.AppendSlow, raftdiag.ApplySlow, raftdiag.ApplyBehind, raftdiag.ApplyBroken, raftdiag.HeartbeatLate, raftdiag.LoopSlow,
		raftdiag.Overload, raftdiag.ClockSkew, raftdiag.CommitStuck, raftdiag.ReadSlow, raftdiag.CampaignBarred}
	// Signs of trouble of the node that is spoken of.
	peerSigns = []raftdiag.Sign{raftdiag.SnapshotSendFailed, raftdiag.MemberRemoved, raftdiag.AppendRefused, raftdiag.VoteIgnored}
	// Signs of trouble of the group.
	groupSigns = []raftdiag.Sign{raftdiag.LeaderLost, raftdiag.QuorumLost, raftdiag.CampaignBegun, raftdiag.NoLeaderKnown, raftdiag.RequestSlow, raftdiag.RequestFailed,
		raftdiag.HigherTermSeen, raftdiag.LowerTermIgnored, raftdiag.VoteRefused, raftdiag.VoteDenied, raftdiag.TransferFailed, raftdiag.LogConflict,
		raftdiag.SnapshotArrived, raftdiag.SnapshotApplied}
	// Signs that a group shows now and then while all is well.
	passingSigns = []raftdiag.Sign{raftdiag.VoteIgnored, raftdiag.VoteRefused, raftdiag.VoteDenied, raftdiag.HigherTermSeen, raftdiag.LowerTermIgnored, raftdiag.LogConflict,
		raftdiag.AppendRefused, raftdiag.SnapshotArrived, raftdiag.SnapshotApplied, raftdiag.RequestSlow, raftdiag.ReadSlow, raftdiag.ApplySlow, raftdiag.AppendSlow, raftdiag.LoopSlow}

	IsTransient  = NewSet(passingSigns)
	IsLink       = NewSet(LinkSigns)
	IsRefusal    = NewSet(refusals)
	IsIdentity   = NewSet(identityTroubles)
	IsFatal      = NewSet(fatalSigns)
	IsLocalError = NewSet(ownSigns)
	IsPeerError  = NewSet(peerSigns)
	IsGroupError = NewSet(groupSigns, peerSigns)
	IsError      = NewSet(LinkSigns, refusals, fatalSigns, ownSigns, peerSigns, groupSigns)
)
