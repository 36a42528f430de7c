package main

import "github.com/raftdiag/raftdiag/model"

// etcdSkipSend leaves the messages that match a condition out of the Ready loop's hand-over.
func etcdSkipSend(condition string) []edit {
	return before("node.go", "n.net.send(m)", "if "+condition+" { continue }")
}

// etcdInTransit runs a statement in the transport, after the hand-over.
func etcdInTransit(statement string) []edit {
	return before("transport.go", "body, err := m.Marshal()", statement)
}

// etcdSkipStep returns from the handler between the arrival of a message and Step.
func etcdSkipStep(condition string) []edit {
	return before("transport.go", "_ = t.raft.Step(", "if "+condition+" { return }")
}

// The stored recordings of these runs are by the adapter etcdtrace of 0.12, and their truths are what it could see.
// probedTruths has those of run --trace.
var etcdBugs = []run{
	// No leader.
	{name: "etcd-no-tick", why: "Tick is never called.",
		edits: replace("node.go", "n.raft.Tick()", ""),
		shows: leaderless, truth: down("no-leader", "all")},
	{name: "etcd-no-send", why: "Ready.Messages is never passed to the transport.",
		edits: replace("node.go", "range rd.Messages {", "range rd.Messages[:0] {"),
		shows: leaderless, truth: down("no-leader", "all")},
	{name: "etcd-no-step", why: "Received messages are never passed to Step.",
		edits: etcdSkipStep("true"),
		shows: leaderless, truth: down("no-leader", "all")},
	{name: "etcd-no-advance", why: "Advance is never called, so there is no second Ready.",
		edits: replace("node.go", "n.raft.Advance()", ""),
		shows: leaderless, truth: down("no-leader", "all")},
	{name: "etcd-no-voters", why: "The first start calls RestartNode, so there are no voters.",
		edits: replace("main.go", "if restarted || cfg.Join {", "if restarted || !cfg.Join {"),
		shows: leaderless, truth: down("no-leader", "all")},
	{name: "etcd-alone", why: "Each node bootstraps with itself as the only voter.",
		edits: before("main.go", "n.raft = raft.StartNode(", "peers = peers[cfg.ID-1 : cfg.ID]"),
		shows: []check{allLead}, truth: down("no-leader", "all").or(model.Impaired)},
	{name: "etcd-ghost-voters", why: "The initial configuration has three more voters, which do not exist.",
		edits: before("main.go", "n.raft = raft.StartNode(", "peers = append(peers, raft.Peer{ID: 4}, raft.Peer{ID: 5}, raft.Peer{ID: 6})"),
		shows: leaderless, truth: down("no-leader no-quorum", "4 5 6")},
	{name: "etcd-wrong-path", why: "The sender posts to a path that the receiver does not serve.",
		edits: replace("transport.go", `addr+"/raft"`, `addr+"/raft/message"`),
		shows: leaderless, truth: down("no-leader no-delivery", "all")},
	{name: "etcd-no-hardstate", why: "HardState is not saved, and all nodes are restarted.", scenario: restartAll,
		edits: replace("storage.go", "f.HardState, _, _ = s.InitialState()", ""),
		shows: []check{noLeader, stopsWriting}, truth: down("no-leader", "all").breaksSafety()},

	// Proposal dropped.
	{name: "etcd-drop-prop", why: "Followers do not pass MsgProp to the transport.",
		edits: etcdSkipSend("m.Type == raftpb.MsgProp"),
		shows: []check{oneElection, someWritesFail}, truth: impaired("proposal-dropped", "followers").or(model.Down)},

	// H1.
	{name: "etcd-drop-app", why: "MsgApp is never passed to the transport.",
		edits: etcdSkipSend("m.Type == raftpb.MsgApp"),
		shows: stuckAtBoot, truth: down("no-broadcast", "leader")},
	{name: "etcd-drop-app-late", why: "MsgApp is not passed to the transport after index 12.", scenario: long,
		edits: etcdSkipSend("m.Type == raftpb.MsgApp && m.Index >= 12"),
		shows: stuckLater, truth: down("no-broadcast", "leader")},
	{name: "etcd-drop-app-to-one", why: "MsgApp for node 3 is never passed to the transport.",
		edits: etcdSkipSend("m.Type == raftpb.MsgApp && m.To == 3"),
		shows: thirdBehind, truth: impaired("no-broadcast", "leader 3")},

	// H2.
	{name: "etcd-drop-resp", why: "MsgAppResp is never passed to the transport.",
		edits: etcdSkipSend("m.Type == raftpb.MsgAppResp"),
		shows: stuckAtBoot, truth: down("no-response", "followers")},
	{name: "etcd-drop-resp-late", why: "MsgAppResp is not passed to the transport after index 12.", scenario: long,
		edits: etcdSkipSend("m.Type == raftpb.MsgAppResp && m.Index > 12"),
		shows: stuckLater, truth: down("no-response", "followers")},
	{name: "etcd-app-not-stepped", why: "MsgApp is received and never passed to Step.",
		edits: etcdSkipStep("m.Type == raftpb.MsgApp"),
		shows: stuckAtBoot, truth: down("no-response", "followers")},
	{name: "etcd-app-not-stepped-on-one", why: "Node 3 receives MsgApp and never passes it to Step.",
		edits: etcdSkipStep("m.Type == raftpb.MsgApp && m.To == 3"),
		shows: thirdBehind, truth: impaired("no-response", "3")},

	// H3.
	{name: "etcd-lose-app", why: "The transport silently discards every MsgApp.",
		edits: etcdInTransit("if m.Type == raftpb.MsgApp { return nil }"),
		shows: stuckAtBoot, truth: down("no-delivery", "all")},
	{name: "etcd-lose-app-late", why: "The transport silently discards MsgApp after index 12.", scenario: long,
		edits: etcdInTransit("if m.Type == raftpb.MsgApp && m.Index >= 12 { return nil }"),
		shows: stuckLater, truth: down("no-delivery", "all")},
	{name: "etcd-lose-resp", why: "The transport silently discards every MsgAppResp.",
		edits: etcdInTransit("if m.Type == raftpb.MsgAppResp { return nil }"),
		shows: stuckAtBoot, truth: down("no-delivery", "all")},
	{name: "etcd-no-address", why: "The transport never learns the address of node 3.",
		edits: replace("transport.go", `addr == "" {`, `addr == "" || id >= 3 {`),
		shows: thirdBehind, truth: impaired("no-delivery", "3 leader").mayName("all")},

	// H4.
	{name: "etcd-resp-not-stepped", why: "MsgAppResp is received and never passed to Step.",
		edits: etcdSkipStep("m.Type == raftpb.MsgAppResp"),
		shows: stuckAtBoot, truth: down("no-quorum", "leader")},
	{name: "etcd-resp-not-stepped-late", why: "MsgAppResp is not passed to Step after index 12.", scenario: long,
		edits: etcdSkipStep("m.Type == raftpb.MsgAppResp && m.Index > 12"),
		shows: stuckLater, truth: down("no-quorum", "leader")},
	{name: "etcd-resp-index-lost", why: "The encoding of MsgAppResp loses the index, so no response acknowledges an entry.",
		edits: etcdInTransit("if m.Type == raftpb.MsgAppResp { m.Index = 0 }"),
		shows: stuckAtBoot, truth: down("no-quorum", "all")},

	// Stalled apply.
	{name: "etcd-apply-blocks", why: "The state machine blocks on the first write, and with it the Ready loop.",
		edits: before("node.go", "must(n.store.Apply(e.Data))", "<-make(chan int)"),
		shows: []check{neverWrites}, truth: down("apply-stalled", "all")},
	{name: "etcd-apply-blocks-late", why: "The state machine blocks at index 12, and with it the Ready loop.", scenario: long,
		edits: before("node.go", "must(n.store.Apply(e.Data))", "if e.Index >= 12 { <-make(chan int) }"),
		shows: []check{stopsWriting}, truth: down("apply-stalled", "all")},
	{name: "etcd-no-apply", why: "Only configuration changes are taken from Ready.CommittedEntries.",
		edits: before("node.go", "n.apply(e)", "if e.Type == raftpb.EntryNormal { continue }"),
		shows: []check{oneElection, commitAdvances, neverWrites}, truth: down("apply-stalled", "all")},
	{name: "etcd-no-apply-on-one", why: "Node 3 takes only configuration changes from Ready.CommittedEntries.",
		edits: before("node.go", "n.apply(e)", "if e.Type == raftpb.EntryNormal && n.raft.Status().ID == 3 { continue }"),
		shows: thirdBehind, truth: impaired("apply-stalled", "3")},
	{name: "etcd-no-notify", why: "Entries are applied, and the waiting client is never notified.",
		edits: replace("node.go", "n.notify(e)", ""),
		shows: []check{oneElection, commitAdvances, neverWrites}, truth: down("apply-stalled", "all")},

	// Snapshots.
	{name: "etcd-snapshot-not-sent", why: "MsgSnap is never passed to the transport.", scenario: catchUp,
		edits: etcdSkipSend("m.Type == raftpb.MsgSnap"),
		shows: noCatchUp, truth: impaired("no-broadcast", "leader stopped")},
	{name: "etcd-snapshot-too-large", why: "The receiver's limit on the size of a message is below that of a snapshot.", scenario: catchUp,
		edits: replace("transport.go", "64 << 20", "1 << 10"),
		shows: noCatchUp, truth: impaired("no-delivery", "leader stopped")},
	{name: "etcd-snapshot-not-stepped", why: "MsgSnap is received and never passed to Step.", scenario: catchUp,
		edits: etcdSkipStep("m.Type == raftpb.MsgSnap"),
		shows: noCatchUp, truth: impaired("no-response no-quorum", "stopped")},
	{name: "etcd-snapshot-no-members", why: "Snapshots have no ConfState, so the follower ignores them.", scenario: catchUp,
		edits: replace("node.go", "compact(applied, &n.members, data)", "compact(applied, nil, data)"),
		shows: noCatchUp, truth: impaired("no-quorum", "leader stopped")},

	// Membership.
	{name: "etcd-member-not-applied", why: "ApplyConfChange is not called for the new member.", scenario: addMember,
		edits: replace("node.go", "n.members = *n.raft.ApplyConfChange(cc)", "if e.Term == 1 { n.members = *n.raft.ApplyConfChange(cc) }"),
		shows: joinerBehind, truth: impaired("no-broadcast", "leader 4").mayName("all")},
	{name: "etcd-member-no-address", why: "The transport is not told the address of the new member.", scenario: addMember,
		edits: replace("node.go", "n.net.addPeer(cc.NodeID, string(cc.Context))", ""),
		shows: joinerBehind, truth: impaired("no-delivery", "leader 4")},
	{name: "etcd-member-not-removed", why: "Removals are not applied, so two retired nodes remain voters.", scenario: shrink,
		edits: before("node.go", "n.members = *n.raft.ApplyConfChange(cc)", "if cc.Type == raftpb.ConfChangeRemoveNode { return }"),
		shows: []check{noLeader, stopsWriting}, truth: down("no-quorum no-leader", "stopped").mayName("leader")},
}
