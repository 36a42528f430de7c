package main

import (
	"slices"

	"github.com/raftdiag/raftdiag/model"
)

// hashicorpWrap replaces an argument of NewRaft with a faulty type. Its code can use the variables self (the node) and id.
func hashicorpWrap(argument, wrapped, code string) []edit {
	return slices.Concat(replace("main.go", argument, wrapped), before("main.go", "n.raft, err =", "self, id = n, cfg.ID"),
		before("main.go", "func serverID(", "var (self *node; id uint64)\n"+code))
}

// hashicorpStore gives the log store a faulty method.
func hashicorpStore(method string) []edit {
	return hashicorpWrap("}, db, db,", "}, store{db}, db,", "type store struct{ raft.LogStore }\nfunc (s store) "+method)
}

// hashicorpInStore runs a statement before entries are written to the log store. leads says whether the node is the leader.
func hashicorpInStore(statement string) []edit {
	return hashicorpStore(`StoreLogs(entries []*raft.Log) error {
		leads := self.raft != nil && self.raft.State() == raft.Leader
		` + statement + `
		return s.LogStore.StoreLogs(entries)
	}`)
}

// hashicorpTransport gives the transport faulty methods.
func hashicorpTransport(methods string) []edit {
	return hashicorpWrap("snapshots, tcp,", "snapshots, transport{tcp},", "type transport struct{ *raft.NetworkTransport }\n"+methods)
}

// hashicorpInTransit runs a statement before an append req reaches the network, pipelined or not. It may return an error.
func hashicorpInTransit(statement string) []edit {
	return hashicorpTransport(`func fault(req *raft.AppendEntriesRequest) error { ` + statement + `; return nil }
	func (t transport) AppendEntries(id raft.ServerID, addr raft.ServerAddress,
		req *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) error {
		if err := fault(req); err != nil { return err }
		return t.NetworkTransport.AppendEntries(id, addr, req, resp)
	}
	func (t transport) AppendEntriesPipeline(id raft.ServerID, addr raft.ServerAddress) (raft.AppendPipeline, error) {
		p, err := t.NetworkTransport.AppendEntriesPipeline(id, addr)
		return pipeline{p}, err
	}
	type pipeline struct{ raft.AppendPipeline }
	func (p pipeline) AppendEntries(req *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) (raft.AppendFuture, error) {
		if err := fault(req); err != nil { return nil, err }
		return p.AppendPipeline.AppendEntries(req, resp)
	}`)
}

func hashicorpBootstrap(statement string) []edit {
	return before("main.go", "must(n.raft.BootstrapCluster(", statement)
}

var hashicorpBugs = []run{
	// No leader.
	{name: "hashicorp-no-bootstrap", why: "BootstrapCluster is never called.",
		edits: replace("main.go", "&& !cfg.Join {", "&& cfg.Join {"),
		shows: leaderless, truth: down("no-leader", "all")},
	{name: "hashicorp-alone", why: "Each node bootstraps with itself as the only voter.",
		edits: hashicorpBootstrap("servers = servers[cfg.ID-1 : cfg.ID]"),
		shows: []check{allLead}, truth: down("no-leader", "all").or(model.Impaired)},
	{name: "hashicorp-ghost-voters", why: "The initial configuration has three more voters, which do not exist and have no valid address.",
		edits: hashicorpBootstrap(`for _, id := range []string{"4", "5", "6"} {
			servers = append(servers, raft.Server{ID: raft.ServerID(id), Address: raft.ServerAddress("node" + id)})
		}`),
		shows: leaderless, truth: down("no-leader no-quorum", "4 5 6")},
	{name: "hashicorp-no-consumer", why: "The transport wrapper never passes incoming requests to Raft.",
		edits: hashicorpTransport("func (transport) Consumer() <-chan raft.RPC { return nil }"),
		shows: leaderless, truth: down("no-leader", "all")},
	{name: "hashicorp-timeout-unit", why: "The transport's timeout is 2 ns instead of 2 s.",
		edits: replace("main.go", "3, 2*time.Second,", "3, 2,"),
		shows: leaderless, truth: down("no-leader no-delivery", "all")},

	// H1.
	{name: "hashicorp-leader-store-blocks", why: "The leader's StoreLogs blocks on the first write.",
		edits: hashicorpInStore("if leads && entries[0].Type == raft.LogCommand { select {} }"),
		shows: stuckAtBoot, truth: down("no-broadcast", "leader")},
	{name: "hashicorp-get-log-fails", why: "GetLog does not find the commands that were stored, so the leader cannot send them.",
		edits: hashicorpStore(`GetLog(index uint64, e *raft.Log) error {
			if err := s.LogStore.GetLog(index, e); err != nil || e.Type != raft.LogCommand { return err }
			return raft.ErrLogNotFound
		}`),
		shows: stuckAtBoot, truth: down("no-broadcast", "leader")},

	// H2.
	{name: "hashicorp-follower-store-blocks", why: "StoreLogs blocks on followers. Heartbeats bypass it.",
		edits: hashicorpInStore("if !leads && entries[0].Index > 1 { select {} }"),
		shows: stuckAtBoot, truth: down("no-response", "followers")},
	{name: "hashicorp-follower-store-blocks-late", why: "StoreLogs blocks on followers after index 12.", scenario: long,
		edits: hashicorpInStore("if !leads && entries[0].Index > 12 { select {} }"),
		shows: stuckLater, truth: down("no-response", "followers")},
	{name: "hashicorp-store-blocks-on-one", why: "StoreLogs blocks on node 3.",
		edits: hashicorpInStore("if !leads && id == 3 && entries[0].Index > 1 { select {} }"),
		shows: thirdBehind, truth: impaired("no-response", "3")},

	// H3.
	{name: "hashicorp-append-fails", why: "The transport fails on every request that has entries.",
		edits: hashicorpInTransit("if len(req.Entries) > 0 { return os.ErrInvalid }"),
		shows: stuckAtBoot, truth: down("no-delivery", "all")},
	{name: "hashicorp-append-hangs-late", why: "After index 12 the transport blocks on requests that have entries.", scenario: long,
		edits: hashicorpInTransit("if len(req.Entries) > 0 && req.PrevLogEntry >= 12 { select {} }"),
		shows: stuckLater, truth: down("no-delivery", "all")},
	{name: "hashicorp-response-lost", why: "Responses to requests that have entries are never written to the connection.",
		edits: hashicorpTransport(`func (t transport) Consumer() <-chan raft.RPC {
			rpcs := make(chan raft.RPC)
			go func() {
				for rpc := range t.NetworkTransport.Consumer() {
					if req, ok := rpc.Command.(*raft.AppendEntriesRequest); ok && len(req.Entries) > 0 {
						rpc.RespChan = make(chan raft.RPCResponse, 1)
					}
					rpcs <- rpc
				}
			}()
			return rpcs
		}`),
		shows: stuckAtBoot, truth: down("no-delivery no-response", "followers").mayName("leader")},

	// H4.
	{name: "hashicorp-follower-store-fails", why: "StoreLogs fails on followers, which reject every append.",
		edits: hashicorpInStore("if !leads && entries[0].Index > 1 { return os.ErrPermission }"),
		shows: stuckAtBoot, truth: down("no-quorum", "followers")},

	// Stalled apply.
	{name: "hashicorp-fsm-blocks", why: "FSM.Apply blocks on the first write.",
		edits: before("fsm.go", "return f.store.Apply(", "<-make(chan int)"),
		shows: []check{oneElection, commitAdvances, neverWrites}, truth: down("apply-stalled", "all")},
	{name: "hashicorp-fsm-blocks-late", why: "FSM.Apply blocks at index 12.", scenario: long,
		edits: before("fsm.go", "return f.store.Apply(", "if entry.Index >= 12 { select {} }"),
		shows: []check{oneElection, commitAdvances, stopsWriting}, truth: down("apply-stalled", "all")},
	{name: "hashicorp-fsm-blocks-on-one", why: "FSM.Apply blocks on node 3.",
		edits: hashicorpWrap("fsm{&n.store}", "machine{fsm{&n.store}}", `type machine struct{ fsm }
		func (m machine) Apply(e *raft.Log) any { if id == 3 { select {} }; return m.fsm.Apply(e) }`),
		shows: thirdBehind, truth: impaired("apply-stalled", "3")},

	// Snapshots.
	{name: "hashicorp-snapshot-discarded", why: "The snapshot store discards snapshots, and the log is compacted all the same.",
		scenario: catchUp,
		edits:    replace("main.go", "raft.NewFileSnapshotStore(cfg.Dir, 2, os.Stderr)", "raft.NewDiscardSnapshotStore(), error(nil)"),
		shows:    noCatchUp, truth: impaired("no-broadcast", "leader stopped")},
	{name: "hashicorp-restore-fails", why: "FSM.Restore expects another format than Persist writes.", scenario: catchUp,
		edits: replace("fsm.go", "json.NewEncoder(sink).Encode(s)", "json.NewEncoder(sink).Encode([]any{s})"),
		shows: noCatchUp, truth: impaired("no-response no-quorum apply-stalled", "stopped").mayName("leader")},
	{name: "hashicorp-restore-blocks", why: "FSM.Restore blocks.", scenario: catchUp,
		edits: before("fsm.go", "f.store.Restore(values)", "<-make(chan int)"),
		shows: noCatchUp, truth: impaired("no-response", "stopped")},

	// Membership.
	{name: "hashicorp-member-no-port", why: "AddVoter is given the host without its port.", scenario: addMember,
		edits: replace("node.go", "raft.ServerAddress(addr)", `raft.ServerAddress(addr[:len("127.0.0.1")])`),
		shows: joinerBehind, truth: impaired("no-delivery", "leader 4")},
	{name: "hashicorp-member-not-removed", why: "RemoveServer is given an id that no member has, so two retired nodes remain voters.",
		scenario: shrink,
		edits:    replace("node.go", "RemoveServer(serverID(id),", `RemoveServer("node"+serverID(id),`),
		shows:    []check{noLeader, stopsWriting}, truth: down("no-quorum no-leader", "stopped").mayName("leader")},
}
