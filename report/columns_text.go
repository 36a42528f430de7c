package report

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/raftdiag/raftdiag/model"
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
func (n *columnNode) describeEvent(e *model.Event, fate func(model.Position) model.Fate) []statement {
	var out []statement
	add := func(t Topic, format string, args ...any) {
		out = append(out, statement{topics: t, text: fmt.Sprintf(format, args...)})
	}
	switch e.Kind {
	case model.Booted:
		n.role, n.lead, n.term, n.vote, n.commit, n.applied = model.UnknownRole, 0, e.Term, e.Vote, e.Commit, e.Applied
		n.progress, n.before, n.touched = nil, nil, nil
		text := "starts"
		for _, f := range [...]struct {
			has  model.Field
			name string
		}{{model.HasTerm, "term"}, {model.HasLast, "last"}, {model.HasCommit, "commit"}} {
			if value := e.Listed(f.has); value != "" {
				text += ", " + f.name + " " + value
			}
		}
		return []statement{{topics: Nodes, text: text, isRoleChange: true}}
	case model.Stopped:
		add(Nodes, "stops%s", reasonSuffix(e))
	case model.Panicked:
		add(Nodes|errorTopic, "panics%s", reasonSuffix(e))
	case model.State, model.Ready, model.HardStateSaved, model.RoleChanged, model.LogRow:
		out = n.describeState(e)
	case model.Sent:
		n.sends = true
		out = append(out, n.describeMessage(e, "→", e.To, e.Has(model.HasTo), fate(e.Pos)))
	case model.HandedOver:
		if e.Has(model.HasType) && !n.sends {
			out = append(out, n.describeMessage(e, "→", e.To, e.Has(model.HasTo), fate(e.Pos)))
		}
	case model.Received:
		out = append(out, n.describeMessage(e, "←", e.From, e.Has(model.HasFrom), ""))
	case model.SendFailed, model.StepFailed:
		arrow, peer, failed := "→", e.To, "send failed"
		if e.Kind == model.StepFailed {
			arrow, peer, failed = "←", e.From, "step failed"
		} else if !e.Has(model.HasTo) {
			peer = e.Peer
		}
		s := n.describeMessage(e, arrow, peer, true, "")
		add(s.topics|errorTopic, "%s %s%s", s.text, failed, reasonSuffix(e))
	case model.Appended:
		if last := max(e.Index, e.Last); last > 0 {
			add(Replication, "appends up to %d", e.Unshift(last))
		}
	case model.Proposed:
		if e.Has(model.HasIndex) {
			add(Replication, "proposes %d", e.Unshift(e.Index))
		}
	case model.ProposalDropped:
		add(Replication|errorTopic, "drops a proposal%s", reasonSuffix(e))
	case model.ProposalTimedOut:
		text := "proposal times out"
		if e.Has(model.HasIndex) {
			text += fmt.Sprintf(" at %d", e.Unshift(e.Index))
		}
		add(Commits|errorTopic, "%s%s", text, reasonSuffix(e))
	case model.Committed:
		out = n.describeCommit(e, max(e.Last, e.Commit), false)
	case model.EntryCommitted:
		out = n.describeCommit(e, e.Index, false)
	case model.Applied:
		if e.Index != n.applied {
			n.applied = e.Index
			add(Commits, "applied %d", e.Unshift(e.Index))
		}
	case model.Replied:
		if index := e.Listed(model.HasIndex); index != "" {
			add(Commits, "notifies the client of %s", index)
		} else {
			add(Commits, "notifies a client")
		}
	case model.ConfigChanged:
		add(Nodes, "%s", e.Config)
	case model.SnapshotCreated:
		add(Replication, "creates snapshot %d", e.Unshift(e.Index))
	case model.SnapshotReceived:
		add(Replication, "receives snapshot %d", e.Unshift(e.Index))
	case model.SnapshotInstalled:
		add(Replication, "installs snapshot %d", e.Unshift(e.Index))
	case model.Misconfigured:
		add(Nodes|errorTopic, "is misconfigured%s", reasonSuffix(e))
	case model.Slow:
		add(errorTopic, "slow, %s%s", formatDuration(e.Duration), reasonSuffix(e))
	case model.StorageFailed:
		add(Replication|errorTopic, "storage error%s", reasonSuffix(e))
	case model.ApplyFailed:
		add(Commits|errorTopic, "apply error%s", reasonSuffix(e))
	case model.Garbled:
		add(errorTopic, "malformed line%s", reasonSuffix(e))
	case model.RuleBroken:
		add(errorTopic, "violation%s", reasonSuffix(e))
	}
	return out
}

func reasonSuffix(e *model.Event) string {
	if e.Text == "" {
		return ""
	}
	return ": " + e.Text
}

// describeState describes what changed in a sample of a node's state.
func (n *columnNode) describeState(e *model.Event) []statement {
	var out []statement
	role, term, lead := n.role, n.term, n.lead
	if e.Has(model.HasRole) && e.Role != model.UnknownRole {
		role = e.Role
	}
	if e.Has(model.HasTerm) && e.Term != 0 {
		term = e.Term
	}
	if e.Has(model.HasLead) {
		lead = e.Lead
	}

	if role != n.role || term != n.term || lead != n.lead {
		if role != n.role || term != n.term {
			n.progress, n.before, n.touched = nil, nil, nil
		}

		n.role, n.term, n.lead = role, term, lead
		text := "term " + fmt.Sprint(uint64(term))
		if role != model.UnknownRole {
			text = strings.ToLower(role.String())
			if role == model.Follower && lead != 0 {
				text += " of " + lead.String()
			}
			if term != 0 {
				text += fmt.Sprintf(", term %d", term)
			}
		}
		out = append(out, statement{topics: electionTopic, text: text, isRoleChange: true})
	}

	if e.Has(model.HasVote) && e.Vote != 0 && e.Vote != n.vote {
		who := e.Vote.String()
		if e.Vote == n.id {
			who = "itself"
		}
		out = append(out, statement{topics: electionTopic, text: fmt.Sprintf("votes for %s, term %d", who, n.term)})
	}

	if e.Has(model.HasVote) {
		n.vote = e.Vote
	}
	if e.Has(model.HasCommit) {
		// A saved hard state or a Ready may be older than the last state sample.
		out = append(out, n.describeCommit(e, e.Commit, e.Kind == model.State || e.Kind == model.LogRow)...)
	}
	return out
}

// describeCommit describes a new commit index. A lower one counts only in a state sample.
func (n *columnNode) describeCommit(e *model.Event, to model.Index, sample bool) []statement {
	was := n.commit
	switch {
	case to > was:
		n.commit = to
		return []statement{{topics: Commits, text: fmt.Sprintf("commit %d", e.Unshift(to))}}
	case to < was && sample:
		n.commit = to
		return []statement{{topics: Commits | errorTopic, text: fmt.Sprintf("commit decreases from %d to %d", e.Unshift(was), e.Unshift(to))}}
	}
	return nil
}

// describeMessage describes a message, with an arrow to or from its peer.
func (n *columnNode) describeMessage(e *model.Event, arrow string, peer model.NodeID, known bool, f model.Fate) statement {
	s := statement{topics: Replication}
	areTermsKnown := e.Has(model.HasTerm) && e.Term != 0 && n.term != 0
	term := areTermsKnown && e.Term != n.term
	answer := func(yes, no string) string {
		if e.Reject {
			return no
		}
		return yes
	}

	switch e.Type {
	case model.MsgApp:
		s.text = describeAppend(e)
	case model.MsgAppResp:
		s.text = answer("ack", "reject")
		if index := e.Listed(model.HasIndex); index != "" {
			s.text += " " + index
		}
		if e.Reject && e.Has(model.HasHint) {
			s.text += fmt.Sprintf(" (hint %d)", e.Unshift(e.Hint))
		}
	case model.MsgHeartbeat:
		s.text, s.isPeriodic = "heartbeat", true
	case model.MsgHeartbeatResp:
		s.text, s.isPeriodic = "heartbeat ack", true
	case model.MsgSnap:
		s.text = "snapshot"
		if e.Has(model.HasSnapshot) {
			s.text += fmt.Sprintf(" %d", e.Unshift(e.Snapshot))
		}
	case model.MsgVote, model.MsgPreVote, model.MsgVoteResp, model.MsgPreVoteResp:
		s.topics, term = electionTopic, e.Has(model.HasTerm)
		s.text = map[model.MessageType]string{
			model.MsgVote: "vote request", model.MsgPreVote: "pre-vote request",
			model.MsgVoteResp:    answer("vote", "vote rejected"),
			model.MsgPreVoteResp: answer("pre-vote", "pre-vote rejected"),
		}[e.Type]
	case model.MsgProp:
		s.text, term = "proposal", false
	case model.MsgTimeoutNow, model.MsgTransferLeader:
		s.topics, s.text = electionTopic, e.Type.String()
	default:
		s.text = "message"
		if e.Has(model.HasType) {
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
		s.topics |= errorTopic
	}
	return s
}

func describeAppend(e *model.Event) string {
	previous, isEmpty := e.Listed(model.HasIndex), e.Has(model.HasEntries) && e.Entries == 0
	first := e.Unshift(e.Index + 1)
	if previous == "-1" {
		first = 0
	}

	switch {
	case isEmpty && previous != "":
		return "empty append at " + previous
	case isEmpty:
		return "empty append"
	case previous == "":
		return "append"
	case !e.Has(model.HasEntries):
		return "append after " + previous
	case e.Entries == 1:
		return fmt.Sprintf("append %d", first)
	}
	return fmt.Sprintf("append %d-%d", first, first+int64(e.Entries)-1)
}

// signTopics gives the topics of signs beyond those implied by their Mood.
var signTopics = map[model.Sign]Topic{
	model.QuorumLost: electionTopic, model.NoLeaderKnown: electionTopic, model.TransferFailed: electionTopic,
	model.ContactLost: Replication, model.SendDropped: Replication, model.AppendSlow: Replication,
	model.EntriesLost: Replication, model.LogRecovered: Replication,
	model.AppendRefused: Replication, model.LogConflict: Replication,
	model.SnapshotMade: Replication, model.SnapshotSent: Replication, model.SnapshotSendFailed: Replication,
	model.SnapshotArrived: Replication, model.SnapshotApplied: Replication,
	model.ApplySlow: Commits, model.ApplyBroken: Commits, model.ApplyBehind: Commits,
	model.CommitStuck: Commits, model.RequestFailed: Commits,
	model.Died: Nodes, model.SelfRemoved: Nodes, model.MembershipRefused: Nodes,
	model.JoinFailed: Nodes, model.IDConflict: Nodes,
}

func sayingTopics(s *model.Saying) Topic {
	var t Topic
	if s.Event.Symptom != nil {
		t = signTopics[s.Event.Symptom.Sign]
	}

	switch s.Mood {
	case model.Ruling:
		t |= electionTopic
	case model.Ailing:
		t |= errorTopic
	}

	t = cmp.Or(t, Nodes)
	return t
}
