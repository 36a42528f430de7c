package ending

import (
	"fmt"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/phrase"
)

// signTells are signs that say most of a group for which no cause is found, the most
// telling first, with what a line of each says.
var signTells = []struct {
	sign raftdiag.Sign
	says string
}{
	{raftdiag.Died, "its process ends"},
	{raftdiag.EntriesLost, "entries are missing from its log"},
	{raftdiag.StorageBroken, "its storage fails"},
	{raftdiag.JoinFailed, "it cannot join"},
	{raftdiag.SelfRemoved, "it is no member any more"},
	{raftdiag.QuorumLost, "a majority does not answer"},
	{raftdiag.NoLeaderKnown, "requests find no leader"},
	{raftdiag.CampaignBegun, "it campaigns"},
	{raftdiag.LeaderLost, "it hears no leader"},
	{raftdiag.CampaignBarred, "it may not campaign"},
	{raftdiag.VoteRefused, "it refuses a vote"},
	{raftdiag.VoteIgnored, "it does not answer a vote request"},
	{raftdiag.VoteDenied, "a vote is refused to it"},
	{raftdiag.AppendRefused, "entries do not fit the follower's log"},
	{raftdiag.SnapshotSendFailed, "a snapshot does not arrive"},
	{raftdiag.PeerRefuses, "a peer refuses its connection"},
	{raftdiag.PeerRefused, "it refuses a peer's connection"},
	{raftdiag.LinkDown, "a connection between nodes fails"},
	{raftdiag.ContactLost, "it does not hear a peer"},
	{raftdiag.SendDropped, "messages to a peer are dropped"},
	{raftdiag.CommitStuck, "entries wait for their commit"},
	{raftdiag.ApplyBroken, "applying entries fails"},
	{raftdiag.ApplyBehind, "applying entries is behind"},
	{raftdiag.RequestFailed, "a request fails"},
	{raftdiag.UnknownError, "it logs an error"},
	{raftdiag.DiskSlow, "its disk is slow"},
	{raftdiag.HeartbeatLate, "its heartbeats come late"},
	{raftdiag.Overload, "it is overloaded"},
	{raftdiag.AppendSlow, "an append takes long"},
	{raftdiag.ApplySlow, "applying an entry takes long"},
	{raftdiag.RequestSlow, "a request takes long"},
	{raftdiag.ReadSlow, "a read takes long"},
	{raftdiag.SnapshotArrived, "a snapshot is sent to it"},
	{raftdiag.SnapshotSent, "it sends a snapshot"},
	{raftdiag.SnapshotApplied, "it takes over a snapshot"},
	{raftdiag.VoteGranted, "it votes"},
	{raftdiag.VoteGot, "it gets a vote"},
	{raftdiag.VoteAsked, "it asks for a vote"},
	{raftdiag.HigherTermSeen, "it learns of a newer term"},
	{raftdiag.RoleTaken, "it takes a role"},
	{raftdiag.StartedUp, "it starts"},
	{raftdiag.LogRecovered, "it reads its log back"},
	{raftdiag.MembershipRefused, "a change of members is refused"},
	{raftdiag.Membership, "it lists the members"},
}

// mostShown is how many lines of an incident without a cause are quoted.
const mostShown = 3

// quoteTelling quotes the lines of a group from a moment on that tell most, where nothing
// proves a cause: of each sign the last line.
func (r *Judge) quoteTelling(group string, from raftdiag.Stamp) []raftdiag.Quote {
	last, times := map[raftdiag.Sign]*history.Fact{}, map[raftdiag.Sign]int{}
	for _, f := range r.Facts {
		if f.End >= from && (f.At < r.ShutdownAt || from >= r.ShutdownAt) && (f.Group == group || f.Group == "" || group == "") {
			last[f.Sign] = f
			times[f.Sign] += f.Times
		}
	}
	out := []raftdiag.Quote{}
	for _, t := range signTells {
		f := last[t.sign]
		if f == nil || len(out) == mostShown || slices.ContainsFunc(out, func(q raftdiag.Quote) bool { return q.Source == f.Pos.Source && q.Line == f.Pos.Line }) {
			continue
		}
		says := t.says
		if f.Sign == raftdiag.RoleTaken && f.Has(raftdiag.HasRole) {
			says = "it becomes " + strings.ToLower(f.Role.String())
		}
		if n := times[t.sign]; n > 1 {
			says += fmt.Sprintf(" (%s)", phrase.Count(n, "line"))
		}
		out = append(out, r.Quote(f, says))
	}
	return out
}

// QuoteOpen gives the lines that tell most to an incident that has neither a cause
// nor a failure point. They stand with the hypothesis that comes first on a write's
// way and is open.
func (r *Judge) QuoteOpen(e *raftdiag.Episode, group string, from raftdiag.Stamp) {
	if len(e.Causes) > 0 || e.FailurePoint != nil || e.Impact == raftdiag.NoImpact {
		return
	}
	for _, name := range []string{catalogue.NoLeader.Name, catalogue.ProposalDropped.Name} {
		for i := range e.Hypotheses {
			if f := &e.Hypotheses[i]; f.Name == name && f.Verdict == raftdiag.Unknown {
				f.Evidence = r.quoteTelling(group, from)
				return
			}
		}
	}
}
