package report

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/raftdiag/raftdiag"
)

// A statement is the description of an event in a column.
type statement struct {
	topics       Topic
	text         string
	isPeriodic   bool // healthy nodes repeat it all the time
	isRoleChange bool // the node's role, term or leader changed
}

// describeEvent describes an event and the state changes that it shows. An event with nothing new
// yields no statement.
func (n *columnNode) describeEvent(e *raftdiag.Event, fate func(raftdiag.Position) raftdiag.Fate) []statement {
	var out []statement
	add := func(t Topic, format string, args ...any) {
		out = append(out, statement{topics: t, text: fmt.Sprintf(format, args...)})
	}
	switch e.Kind {
	case raftdiag.Booted:
		n.role, n.lead, n.term, n.vote, n.commit, n.applied = raftdiag.UnknownRole, 0, e.Term, e.Vote, e.Commit, e.Applied
		n.progress, n.before, n.touched = nil, nil, nil
		text := "starts"
		for _, f := range [...]struct {
			has  raftdiag.Field
			name string
			n    uint64
		}{
			{raftdiag.HasTerm, "term", uint64(e.Term)},
			{raftdiag.HasLast, "last", uint64(e.Last)},
			{raftdiag.HasCommit, "commit", uint64(e.Commit)},
		} {
			if e.Has(f.has) {
				text += fmt.Sprintf(", %s %d", f.name, f.n)
			}
		}
		return []statement{{topics: Nodes, text: text, isRoleChange: true}}
	case raftdiag.Stopped:
		add(Nodes, "stops%s", reasonSuffix(e))
	case raftdiag.Panicked:
		add(Nodes|Trouble, "panics%s", reasonSuffix(e))
	case raftdiag.State, raftdiag.Ready, raftdiag.HardStateSaved, raftdiag.RoleChanged, raftdiag.LogRow:
		out = n.describeState(e)
	case raftdiag.Sent:
		n.sends = true
		out = append(out, n.describeMessage(e, "→", e.To, e.Has(raftdiag.HasTo), fate(e.Pos)))
	case raftdiag.HandedOver:
		if e.Has(raftdiag.HasType) && !n.sends {
			out = append(out, n.describeMessage(e, "→", e.To, e.Has(raftdiag.HasTo), fate(e.Pos)))
		}
	case raftdiag.Received:
		out = append(out, n.describeMessage(e, "←", e.From, e.Has(raftdiag.HasFrom), ""))
	case raftdiag.SendFailed, raftdiag.StepFailed:
		arrow, peer, failed := "→", e.To, "send failed"
		if e.Kind == raftdiag.StepFailed {
			arrow, peer, failed = "←", e.From, "step failed"
		} else if !e.Has(raftdiag.HasTo) {
			peer = e.Peer
		}
		s := n.describeMessage(e, arrow, peer, true, "")
		add(s.topics|Trouble, "%s %s%s", s.text, failed, reasonSuffix(e))
	case raftdiag.Appended:
		if last := max(e.Index, e.Last); last > 0 {
			add(Replication, "appends up to %d", last)
		}
	case raftdiag.Proposed:
		if e.Has(raftdiag.HasIndex) {
			add(Replication, "proposes %d", e.Index)
		}
	case raftdiag.ProposalDropped:
		add(Replication|Trouble, "drops a proposal%s", reasonSuffix(e))
	case raftdiag.ProposalTimedOut:
		text := "proposal times out"
		if e.Has(raftdiag.HasIndex) {
			text += fmt.Sprintf(" at %d", e.Index)
		}
		add(Commits|Trouble, "%s%s", text, reasonSuffix(e))
	case raftdiag.Committed:
		out = n.describeCommit(max(e.Last, e.Commit), false)
	case raftdiag.EntryCommitted:
		out = n.describeCommit(e.Index, false)
	case raftdiag.Applied:
		if e.Index != n.applied {
			n.applied = e.Index
			add(Commits, "applied %d", e.Index)
		}
	case raftdiag.Replied:
		add(Commits, "notifies the client of %d", e.Index)
	case raftdiag.ConfigChanged:
		add(Nodes, "%s", e.Config)
	case raftdiag.SnapshotCreated:
		add(Replication, "creates snapshot %d", e.Index)
	case raftdiag.SnapshotReceived:
		add(Replication, "receives snapshot %d", e.Index)
	case raftdiag.SnapshotInstalled:
		add(Replication, "installs snapshot %d", e.Index)
	case raftdiag.Misconfigured:
		add(Nodes|Trouble, "is misconfigured%s", reasonSuffix(e))
	case raftdiag.Slow:
		add(Trouble, "slow, %s%s", formatDuration(e.Duration), reasonSuffix(e))
	case raftdiag.StorageFailed:
		add(Replication|Trouble, "storage error%s", reasonSuffix(e))
	case raftdiag.ApplyFailed:
		add(Commits|Trouble, "apply error%s", reasonSuffix(e))
	case raftdiag.Garbled:
		add(Trouble, "malformed line%s", reasonSuffix(e))
	case raftdiag.RuleBroken:
		add(Trouble, "violation%s", reasonSuffix(e))
	}
	return out
}

func reasonSuffix(e *raftdiag.Event) string {
	if e.Text == "" {
		return ""
	}
	return ": " + e.Text
}

// describeState describes what changed in a sample of a node's state.
func (n *columnNode) describeState(e *raftdiag.Event) []statement {
	var out []statement
	role, term, lead := n.role, n.term, n.lead
	if e.Has(raftdiag.HasRole) && e.Role != raftdiag.UnknownRole {
		role = e.Role
	}
	if e.Has(raftdiag.HasTerm) && e.Term != 0 {
		term = e.Term
	}
	if e.Has(raftdiag.HasLead) {
		lead = e.Lead
	}

	if role != n.role || term != n.term || lead != n.lead {
		if role != n.role || term != n.term {
			n.progress, n.before, n.touched = nil, nil, nil
		}

		n.role, n.term, n.lead = role, term, lead
		text := "term " + fmt.Sprint(uint64(term))
		if role != raftdiag.UnknownRole {
			text = strings.ToLower(role.String())
			if role == raftdiag.Follower && lead != 0 {
				text += " of " + lead.String()
			}
			if term != 0 {
				text += fmt.Sprintf(", term %d", term)
			}
		}
		out = append(out, statement{topics: Elections, text: text, isRoleChange: true})
	}

	if e.Has(raftdiag.HasVote) && e.Vote != 0 && e.Vote != n.vote {
		who := e.Vote.String()
		if e.Vote == n.id {
			who = "itself"
		}
		out = append(out, statement{topics: Elections, text: fmt.Sprintf("votes for %s, term %d", who, n.term)})
	}

	if e.Has(raftdiag.HasVote) {
		n.vote = e.Vote
	}
	if e.Has(raftdiag.HasCommit) {
		// A saved hard state or a Ready may be older than the last state sample.
		out = append(out, n.describeCommit(e.Commit, e.Kind == raftdiag.State || e.Kind == raftdiag.LogRow)...)
	}
	return out
}

// describeCommit describes a new commit index. A lower one counts only in a state sample.
func (n *columnNode) describeCommit(to raftdiag.Index, sample bool) []statement {
	was := n.commit
	switch {
	case to > was:
		n.commit = to
		return []statement{{topics: Commits, text: fmt.Sprintf("commit %d", to)}}
	case to < was && sample:
		n.commit = to
		return []statement{{topics: Commits | Trouble, text: fmt.Sprintf("commit decreases from %d to %d", was, to)}}
	}
	return nil
}

// describeMessage describes a message, with an arrow to or from its peer.
func (n *columnNode) describeMessage(e *raftdiag.Event, arrow string, peer raftdiag.NodeID, known bool, f raftdiag.Fate) statement {
	s := statement{topics: Replication}
	areTermsKnown := e.Has(raftdiag.HasTerm) && e.Term != 0 && n.term != 0
	term := areTermsKnown && e.Term != n.term
	entries := e.Has(raftdiag.HasEntries)
	answer := func(yes, no string) string {
		if e.Reject {
			return no
		}
		return yes
	}

	switch e.Type {
	case raftdiag.MsgApp:
		switch {
		case entries && e.Entries == 0:
			s.text = fmt.Sprintf("empty append at %d", e.Index)
		case entries && e.Has(raftdiag.HasIndex) && e.Entries == 1:
			s.text = fmt.Sprintf("append %d", e.LastIndex())
		case entries && e.Has(raftdiag.HasIndex):
			s.text = fmt.Sprintf("append %d-%d", e.Index+1, e.LastIndex())
		case e.Has(raftdiag.HasIndex):
			s.text = fmt.Sprintf("append after %d", e.Index)
		default:
			s.text = "append"
		}
	case raftdiag.MsgAppResp:
		s.text = answer("ack", "reject")
		if e.Has(raftdiag.HasIndex) {
			s.text += fmt.Sprintf(" %d", e.Index)
		}
		if e.Reject && e.Has(raftdiag.HasHint) {
			s.text += fmt.Sprintf(" (hint %d)", e.Hint)
		}
	case raftdiag.MsgHeartbeat:
		s.text, s.isPeriodic = "heartbeat", true
	case raftdiag.MsgHeartbeatResp:
		s.text, s.isPeriodic = "heartbeat ack", true
	case raftdiag.MsgSnap:
		s.text = "snapshot"
		if e.Has(raftdiag.HasSnapshot) {
			s.text += fmt.Sprintf(" %d", e.Snapshot)
		}
	case raftdiag.MsgVote, raftdiag.MsgPreVote, raftdiag.MsgVoteResp, raftdiag.MsgPreVoteResp:
		s.topics, term = Elections, e.Has(raftdiag.HasTerm)
		s.text = map[raftdiag.MessageType]string{
			raftdiag.MsgVote: "vote request", raftdiag.MsgPreVote: "pre-vote request",
			raftdiag.MsgVoteResp:    answer("vote", "vote rejected"),
			raftdiag.MsgPreVoteResp: answer("pre-vote", "pre-vote rejected"),
		}[e.Type]
	case raftdiag.MsgProp:
		s.text, term = "proposal", false
	case raftdiag.MsgTimeoutNow, raftdiag.MsgTransferLeader:
		s.topics, s.text = Elections, e.Type.String()
	default:
		s.text = "message"
		if e.Has(raftdiag.HasType) {
			s.text = e.Type.String()
		}
	}

	if known && peer != 0 {
		s.text = arrow + peer.String() + " " + s.text
	}
	if term {
		s.text += fmt.Sprintf(", term %d", e.Term)
	}

	if f != "" {
		word, _, _ := describeFate(f)
		s.text += " " + word
		s.topics |= Trouble
	}
	return s
}

// signTopics gives the topics of signs beyond those implied by their Mood.
var signTopics = map[raftdiag.Sign]Topic{
	raftdiag.QuorumLost: Elections, raftdiag.NoLeaderKnown: Elections, raftdiag.TransferFailed: Elections,
	raftdiag.ContactLost: Replication, raftdiag.SendDropped: Replication, raftdiag.AppendSlow: Replication,
	raftdiag.EntriesLost: Replication, raftdiag.LogRecovered: Replication,
	raftdiag.AppendRefused: Replication, raftdiag.LogConflict: Replication,
	raftdiag.SnapshotMade: Replication, raftdiag.SnapshotSent: Replication, raftdiag.SnapshotSendFailed: Replication,
	raftdiag.SnapshotArrived: Replication, raftdiag.SnapshotApplied: Replication,
	raftdiag.ApplySlow: Commits, raftdiag.ApplyBroken: Commits, raftdiag.ApplyBehind: Commits,
	raftdiag.CommitStuck: Commits, raftdiag.RequestFailed: Commits,
	raftdiag.Died: Nodes, raftdiag.SelfRemoved: Nodes, raftdiag.MembershipRefused: Nodes,
	raftdiag.JoinFailed: Nodes, raftdiag.IDConflict: Nodes,
}

func sayingTopics(s *raftdiag.Saying) Topic {
	var t Topic
	if s.Event.Symptom != nil {
		t = signTopics[s.Event.Symptom.Sign]
	}

	switch s.Mood {
	case raftdiag.Ruling:
		t |= Elections
	case raftdiag.Ailing:
		t |= Trouble
	}

	t = cmp.Or(t, Nodes)
	return t
}
