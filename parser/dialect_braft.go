package parser

import (
	"bytes"
	"strings"

	"github.com/raftdiag/raftdiag"
)

// braftLines are the words of braft, which SOFAJRaft was made after: nodes are
// group:ip:port:index, peers ip:port:index.
var braftLines = foreign{
	dialect: otherRaft,
	name:    "braft",
	doc:     "braft, with what Typesense prints around it (also Vearch, Curve, BaikalDB): starts, elections, leaders, quorums lost, refused appends, calls that fail, storage, members, snapshots.",
	finish:  braftNode,
	rules: []rule{
		{text: "node {self:word} init, term: {term:int} last_log_id: (index={last:int},term={}) conf: {conf} old_conf:", sign: raftdiag.StartedUp},
		{text: "node {self:word} shutdown, current_term {term:int} state", sign: raftdiag.ShuttingDown},
		{text: "node {self:word} reset_election_timeout, current_term {} new election_timeout {timer:int} ", sign: raftdiag.TellsSettings, fix: ovsTimer},

		// Elections.
		{text: "node {self:word} term {term:int} start pre_vote", sign: raftdiag.CampaignBegun, fix: preVote},
		{text: "node {self:word} term {term:int} start vote and grant vote self", sign: raftdiag.CampaignBegun},
		{text: "node {self:word} term {term:int} retry elect", sign: raftdiag.CampaignBegun},
		{text: "node {self:word} can't do pre_vote as it is not in {conf}", sign: raftdiag.CampaignBarred, what: "not a member"},
		{text: "node {self:word} can't do elect_self as it is not in {conf}", sign: raftdiag.CampaignBarred, what: "not a member"},
		{text: "node {self:word} term {term:int} doesn't do pre_vote when installing snapshot", sign: raftdiag.CampaignBarred, what: "installing snapshot"},
		{text: "node {self:word} term {term:int} become leader of group {conf}", sign: raftdiag.RoleTaken, role: raftdiag.Leader},
		{text: "node {self:word} term {} stepdown from {} new_term {term:int}", sign: raftdiag.RoleTaken, role: raftdiag.Follower},
		{text: "node {self:word} term {term:int} steps down when alive nodes don't satisfy quorum dead_nodes: {text} conf: {conf}", sign: raftdiag.QuorumLost},
		{text: "node {self:word} term {term:int} steps down when reaching vote timeout", sign: raftdiag.NoLeaderKnown, what: "election"},
		{text: "node {self:word} received PreVoteResponse from {peer:word} term {term:int} granted {granted:word}", sign: raftdiag.VoteGot, fix: braftPreVote(raftdiag.VoteDenied)},
		{text: "node {self:word} received RequestVoteResponse from {peer:word} term {term:int} granted {granted:word}", sign: raftdiag.VoteGot, fix: braftVote(raftdiag.VoteDenied)},
		{text: "node {self:word} received PreVoteResponse from {peer:word} error: {err}", sign: raftdiag.LinkDown, way: raftdiag.Outbound, what: "vote"},
		{text: "node {self:word} received RequestVoteResponse from {peer:word} error: {err}", sign: raftdiag.LinkDown, way: raftdiag.Outbound, what: "vote"},
		{text: "node {self:word} request PreVote from {peer:word} error: {err}", sign: raftdiag.LinkDown, way: raftdiag.Outbound, what: "vote"},
		{text: "node {self:word} received PreVote from {peer:word} in term {} current_term {term:int} granted {granted:word}", sign: raftdiag.VoteGranted, fix: braftPreVote(raftdiag.VoteRefused)},
		{text: "node {self:word} received RequestVote from {peer:word} in term ", sign: raftdiag.NoiseLine},
		{text: "node {self:word} ignore PreVote from {peer:word} in term {term:int} ", sign: raftdiag.LowerTermIgnored, fix: preVote},
		{text: "node {self:word} ignore RequestVote from {peer:word} in term {term:int} ", sign: raftdiag.LowerTermIgnored},
		{text: "node {self:word} received {:name} {}Response from {peer:word} ", sign: raftdiag.NoiseLine}, // stale and invalid ones
		{text: "Another peer {other:word} declares that it is the leader at term={term:int} which was occupied by leader=", sign: raftdiag.IDConflict, what: "two leaders"},

		// Transfers and members.
		{text: "node {self:word} starts to transfer leadership to {peer:word}", sign: raftdiag.TransferBegun},
		{text: "node {self:word} received handle_timeout_now_request from {} at term={term:int}", sign: raftdiag.TransferBegun},
		{text: "node {self:word} failed to transfer leadership to peer={peer:word}", sign: raftdiag.TransferFailed},
		{text: "node {self:word} refused to transfer leadership to peer {peer:word} ", sign: raftdiag.TransferFailed},
		{text: "node {self:word} fail to transfer leadership, ", sign: raftdiag.TransferFailed},
		{text: "node {self:word} set_peer from {} to {conf}", sign: raftdiag.Membership, what: "forced"},
		{text: "node {self:word} reset_peers to {conf} from empty", sign: raftdiag.Membership, what: "forced"},
		{text: "node {self:word} set empty peers", sign: raftdiag.Membership, what: "forced"},
		{text: "node {self:word} is in state {text}, can't reset_peer", sign: raftdiag.MembershipRefused},
		{text: "node {self:word} reset_peer need wait current conf change", sign: raftdiag.MembershipRefused},
		{text: "Node {self:word} fail to catch up peer {peer:word} when trying to change peers", sign: raftdiag.MembershipRefused, what: "catchup"},
		{text: "node {self:word} reset ConfigurationCtx", sign: raftdiag.NoiseLine},

		// Replication.
		{text: "node {self:word} reject term_unmatched AppendEntries from {peer:word} in term {term:int} prev_log_index {index:int} prev_log_term {logterm:int} local_prev_log_term {} last_log_index {last:int}", sign: raftdiag.AppendRefused, way: raftdiag.Outbound},
		{text: "node {self:word} ignore stale AppendEntries from {peer:word} in term {term:int}", sign: raftdiag.LowerTermIgnored},
		{text: "node {self:word} cache out-of-order AppendEntries from {peer:word}", sign: raftdiag.NoiseLine},
		{text: "node {self:word} received append entries while installing snapshot", sign: raftdiag.NoiseLine},
		{text: "Group {group:name} fail to issue RPC to {peer:word} _consecutive_error_times={count:int}, {err}", sign: raftdiag.LinkDown, way: raftdiag.Outbound},
		{text: "Group {group:name} Fail to start replicator to peer={peer:word}", sign: raftdiag.LinkDown, way: raftdiag.Outbound},
		{text: "node {self:word} channel init failed, addr{}", sign: raftdiag.NoiseLine},
		{text: "Group {group:name} peer={peer:word} declares that log at index=0 doesn't match", sign: raftdiag.AppendRefused},
		{text: "leader append entry latency us {us:int} greater than ", sign: raftdiag.AppendSlow, fix: braftMicros},
		{text: "follower append entry latency us {us:int} greater than ", sign: raftdiag.AppendSlow, fix: braftMicros},
		{text: "append entry rpc latency us {us:int} greater than {} Group {group:name} to peer {peer:word}", sign: raftdiag.LinkSlow, fix: braftMicros},
		{text: "Replicator={} is {}", sign: raftdiag.NoiseLine},
		{text: "Group {group:name} Replicator={}", sign: raftdiag.NoiseLine},
		{text: "send HeartbeatRequest to {}", sign: raftdiag.NoiseLine, logger: "replicator"},

		// Storage.
		{text: "node {self:word} got error={err}", sign: raftdiag.StorageBroken, fix: braftError},
		{text: "node {self:word} append [{}, {}] failed", sign: raftdiag.StorageBroken, what: "append"},
		{text: "node {self:word} fail to set_term_and_votedfor {}, error: {err}", sign: raftdiag.StorageBroken, what: "vote"},
		{text: "node {self:word} refuse to vote for {peer:word} because failed to set_votedfor it, error: {err}", sign: raftdiag.StorageBroken, what: "vote"},
		{text: "node {self:word} init_{what:name} failed", sign: raftdiag.StorageBroken},
		{text: "node {self:word} is initialized with inconsitency log: {err}", sign: raftdiag.StorageBroken, trouble: raftdiag.Corrupted, what: "log"},
		{text: "Can't truncate logs before _applied_id={applied:int}, last_log_kept={index:int}", sign: raftdiag.StorageBroken, trouble: raftdiag.Corrupted, what: "log"},
		{text: "Truncating storage to last_index_kept={index:int}", sign: raftdiag.LogConflict},
		{text: "Found corrupted {:name} at offset={}", sign: raftdiag.StorageBroken, trouble: raftdiag.Corrupted, what: "log"},
		{text: "data lost in a full segment, path: {} expect_last_index: {index:int} actual_last_index: {last:int}", sign: raftdiag.EntriesLost},
		{text: "closed segment has hole, path: ", sign: raftdiag.StorageBroken, trouble: raftdiag.Corrupted, what: "log"},
		{text: "open segment has hole, path: ", sign: raftdiag.StorageBroken, trouble: raftdiag.Corrupted, what: "log"},
		{text: "truncate last uncompleted write entry, path: ", sign: raftdiag.NoiseLine},
		{text: "Fail to write to fd={}, path: {err}", sign: raftdiag.StorageBroken, what: "append"},
		{text: "Fail to save meta to {}", sign: raftdiag.StorageBroken, what: "vote"},
		{text: "log {:name}_meta {} first_log_index: ", sign: raftdiag.NoiseLine},

		// Snapshots.
		{text: "node {self:word} received InstallSnapshotRequest last_included_log_index={index:int} last_include_log_term={logterm:int} from {peer:word}", sign: raftdiag.SnapshotArrived},
		{text: "node {self:word} send InstallSnapshotRequest to {peer:word} term {term:int} last_included_term {logterm:int} last_included_index {index:int}", sign: raftdiag.SnapshotSent},
		{text: "Group {group:name} Fail to install snapshot at peer={peer:word}, {err}", sign: raftdiag.SnapshotSendFailed},
		{text: "node {self:word} fail to save snapshot", sign: raftdiag.StorageBroken, what: "snapshot"},
		{text: "Fail to load snapshot from {}", sign: raftdiag.StorageBroken, what: "snapshot"},
		{text: "node {self:word} starts to do snapshot", sign: raftdiag.NoiseLine},

		// Typesense.
		{text: "Node becomes leader, term: {term:int}", sign: raftdiag.RoleTaken, role: raftdiag.Leader},
		{text: "Node with no leader. Resetting peers of size: {count:int}", sign: raftdiag.NoLeaderKnown, what: "peers are reset"},
		{text: "Multi-node with no leader: refusing to reset peers", sign: raftdiag.NoLeaderKnown},
		{text: "{count:int} lagging entries > healthy {:name} lag of ", sign: raftdiag.ApplyBehind},
		{text: "{count:int} queued writes > healthy {:name} lag of ", sign: raftdiag.ApplyBehind},
		{text: "Term: {term:int}, last_index index: {last:int}, committed_index: {commit:int}, known_applied_index: {applied:int}", sign: raftdiag.NoiseLine},
		{text: "Term: {term:int}, pending_queue: {}, last_index: {last:int}, committed: {commit:int}, known_applied: {applied:int}", sign: raftdiag.NoiseLine},
	},
	samples: []sample{
		{`W20250211 08:14:02.551209   316 node.cpp:1589] node default_group:10.7.0.4:8107:8108 can't do pre_vote as it is not in 10.7.0.9:8107:8108`,
			`symptom Text:"10.7.0.9:8107:8108" Symptom:campaign_barred Self:10.7.0.4:8107:8108 Members:10.7.0.9:8107:8108 What:not a member`},
		{`I20250211 08:14:02.551209   316 node.cpp:1836] node default_group:10.7.0.4:8107:8108 term 7 become leader of group 10.7.0.4:8107:8108,10.7.0.5:8107:8108`,
			`symptom Role:Leader Term:7 Text:"10.7.0.4:8107:8108,10.7.0.5:8107:8108" Symptom:role Self:10.7.0.4:8107:8108 Members:10.7.0.4:8107:8108 10.7.0.5:8107:8108`},
	},
}

// braftNode parts a group from its node, and reads members.
func braftNode(l *line) bool {
	y := l.ev.Symptom
	part := func(words []string) {
		for i, w := range words {
			if group, node, ok := strings.Cut(w, ":"); ok && strings.Count(w, ":") == 3 {
				if l.ev.Group == "" {
					l.ev.Group = group
				}
				words[i] = node
			}
		}
	}
	part(y.Self)
	if other := l.get("other"); other != nil {
		l.fill("peer", other)
		part(y.Peer)
	}
	l.conf(l.get("conf"))
	return true
}

// conf reads members by their addresses with commas between.
func (l *line) conf(s []byte) {
	if len(s) == 0 {
		return
	}
	l.fill("text", s)
	for w := range bytes.SplitSeq(s, []byte(",")) {
		w = bytes.Trim(w, " .<>[]")
		if addr, learner := bytes.CutSuffix(w, []byte("/learner")); bytes.IndexByte(addr, ':') > 0 && bytes.IndexByte(addr, ' ') < 0 {
			l.member(learner, addr)
		}
	}
}

// braftVote reads whether a vote was given.
func braftVote(otherwise raftdiag.Sign) func(l *line) bool {
	return func(l *line) bool {
		if granted := l.get("granted"); string(granted) == "0" || has(granted, "false") {
			l.ev.Symptom.Sign = otherwise
		}
		return true
	}
}

func braftPreVote(otherwise raftdiag.Sign) func(l *line) bool {
	vote := braftVote(otherwise)
	return func(l *line) bool { return preVote(l) && vote(l) }
}

// braftError tells a state machine that failed from storage that did.
func braftError(l *line) bool {
	if bytes.Contains(l.msg, []byte("StateMachineError")) {
		l.ev.Symptom.Sign = raftdiag.ApplyBroken
	}
	return true
}

// braftMicros reads a duration in microseconds.
func braftMicros(l *line) bool { return l.fill("dur", append(bytes.Clone(l.get("us")), "us"...)) }
