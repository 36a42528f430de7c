package status

import (
	"maps"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

// rqliteStatus is rqlite's /status: the Stats of hashicorp/raft in JSON. Its fsm_index shows what was written to SQLite, as
// opposed to what Raft has handed over.
var rqliteStatus = document{
	name: "rqlite /status",
	keys: []string{"store", "build", "cluster", "http", "node", "os"},
	is:   func(v value) bool { return v.field("store", "raft", "last_log_index").exists() },
	read: func(p *page, v value) []*answer {
		store := v.field("store")
		raft := store.field("raft")
		a := p.hashiRaft(func(key string) (string, int) { return raft.field(key).text(), p.lineWith(`"raft"`, `"`+key+`"`) })
		a.System = model.Rqlite
		a.Undone = nil
		if id := store.field("node_id").text(); id != "" {
			a.Self = []string{id}
		}

		store.field("fsm_index").ifNumber(a.setApplied)
		if l := store.field("leader"); l.exists() {
			a.Leader = nil
			a.setLeader(l.field("node_id").text(), l.field("addr").text())
		}

		if nodes := store.field("nodes").list(); len(nodes) > 0 {
			a.Peers, a.Complete = nil, true
			for _, n := range nodes {
				id := n.field("id").text()
				a.Peers = append(a.Peers, model.Standing{Words: []string{id, n.field("addr").text()}, Learner: n.field("suffrage").text() == "Nonvoter", Line: int64(p.lineWith(`"nodes"`, `"`+id+`"`))})
			}
		}
		return []*answer{a}
	},
}

// weaviateStatistics has the Stats of hashicorp/raft of each node, with keys in camel case.
var weaviateStatistics = document{
	name: "weaviate /v1/cluster/statistics",
	keys: []string{"statistics"},
	is:   func(v value) bool { return len(v.field("statistics").list()) > 0 },
	read: func(p *page, v value) (out []*answer) {
		for _, node := range v.field("statistics").list() {
			raft, name := map[string]string{}, node.field("name").text()
			for key, x := range node.field("raft").object() {
				raft[strings.ToLower(key)] = value{x}.text()
			}

			if raft["state"] == "" || name == "" {
				continue
			}

			a := p.hashiRaft(func(key string) (string, int) {
				return raft[strings.ReplaceAll(key, "_", "")], p.lineWith(`"` + name + `"`)
			})
			a.System, a.Self = "weaviate", []string{name}
			a.setLeader(node.field("leaderId").text(), node.field("leaderAddress").text())

			for _, s := range node.field("raft", "latestConfiguration").list() {
				a.addMember(int(a.Pos.Line), s.field("id").text(), "", "", s.field("address").text(), "", s.field("suffrage").text() == "1")
				a.Complete = true
			}
			out = append(out, a)
		}
		return out
	},
}

// cockroachRange has the state of each replica of a range, with replica IDs. A quiescent range is healthy however long ago
// the last contact was.
var cockroachRange = document{
	name: "cockroach range report",
	keys: []string{"span", "ranges", "responses_by_node_id", "responsesByNodeId"},
	is:   func(v value) bool { return len(replicaStates(v)) > 0 },
	read: func(p *page, v value) []*answer {
		var out []*answer
		for _, x := range replicaStates(v) {
			s := x.field("raft_state|raftState")
			id := s.field("replica_id|replicaId").text()
			a := p.newAnswer(p.lineWith(`"state"`, `"State`, `"progress"`))
			a.System = model.CockroachDB
			a.Self = []string{id}
			if key := x.field("state", "state", "desc", "range_id|rangeId").text(); key != "" {
				a.Group = "r" + key
			}

			a.setRole(s.field("state").text())
			s.field("hard_state|hardState", "term").ifNumber(a.setTerm)
			s.field("hard_state|hardState", "commit").ifNumber(a.setCommit)
			x.field("state", "last_index|lastIndex").ifNumber(a.setLast)
			x.field("state", "state", "raft_applied_index|raftAppliedIndex").ifNumber(a.setApplied)
			if n, ok := x.field("state", "num_pending|numPending").number(); ok {
				a.Waiting = &n
			}

			a.setLeader(s.field("lead").text())
			a.addProgress(p, s.field("progress"), id)
			out = append(out, a)
		}
		return out
	},
}

// replicaStates returns the replica objects at any depth of v.
func replicaStates(v value) []value {
	if v.field("raft_state|raftState", "hard_state|hardState").exists() {
		return []value{v}
	}

	var out []value
	for _, key := range slices.Sorted(maps.Keys(v.object())) {
		if x := (value{v.object()[key]}); x.object() != nil || len(x.list()) > 0 {
			out = append(out, replicaStates(x)...)
		}
	}

	for _, x := range v.list() {
		out = append(out, replicaStates(x)...)
	}
	return out
}

// addProgress notes the rows of a leader's progress.
func (a *answer) addProgress(p *page, rows value, self string) {
	for _, peer := range slices.Sorted(maps.Keys(rows.object())) {
		x := value{rows.object()[peer]}
		a.Peers = append(a.Peers, model.Standing{Words: []string{peer}, Self: peer == self, Match: x.field("match").index(), Next: x.field("next").index(), State: x.field("state").text(),
			Paused: x.field("paused").isTrue(), Line: int64(p.lineWith(`"progress"`, `"`+peer+`"`, `"match"`))})
	}
	a.Complete = len(a.Peers) > 0
}

// tikvRegion is one store's on-disk state of a region. It has no role or match index, and its commit index lags the one in
// memory.
var tikvRegion = document{
	name: "tikv-ctl raft region",
	keys: []string{"region_infos"},
	is:   func(v value) bool { return v.field("region_infos").exists() },
	read: func(p *page, v value) []*answer {
		var out []*answer
		regions := v.field("region_infos").object()
		for _, id := range slices.Sorted(maps.Keys(regions)) {
			x := value{regions[id]}
			a := p.newAnswer(p.lineWith(`"`+id+`"`, `"last_index"`))
			a.System, a.Group = model.TiKV, "region "+id
			hard := x.field("raft_local_state", "hard_state")
			hard.field("term").ifNumber(a.setTerm)
			hard.field("commit").ifNumber(a.setCommit)
			x.field("raft_local_state", "last_index").ifNumber(a.setLast)
			x.field("raft_apply_state", "applied_index").ifNumber(a.setApplied)
			for _, peer := range x.field("region_local_state", "region", "peers").list() {
				a.Peers = append(a.Peers, model.Standing{Words: []string{"store " + peer.field("store_id").text()}, Learner: strings.Contains(peer.field("role").text(), "Learner"), Line: a.Pos.Line})
			}
			a.Complete = len(a.Peers) > 0
			out = append(out, a)
		}
		return out
	},
}

// pdRegion is the last report that PD received from a region's leader, including the peers that are down. That leader may
// have failed since.
var pdRegion = document{
	name: "pd-ctl region",
	keys: []string{"id"},
	is:   func(v value) bool { return v.has("epoch", "peers", "start_key") },
	read: func(p *page, v value) []*answer {
		id := v.field("id").text()
		a := p.newAnswer(p.lineWith(`"peers"`))
		a.System, a.Group = model.TiKV, "region "+id
		if l := v.field("leader", "store_id").text(); l != "" && l != "0" {
			a.setLeader("store " + l)
		}

		down := map[string]bool{}
		for _, x := range v.field("down_peers").list() {
			down[x.field("peer", "store_id").text()] = true
		}

		for _, peer := range v.field("peers").list() {
			store := peer.field("store_id").text()
			s := model.Standing{Words: []string{"store " + store}, Learner: peer.field("role_name|role").text() == "Learner", Down: down[store], Line: a.Pos.Line}
			if s.Down {
				s.Line = int64(p.lineWith(`"down_peers"`))
			}
			a.Peers = append(a.Peers, s)
		}

		a.Complete = len(a.Peers) > 0
		return []*answer{a}
	},
}

// pdStores reports the stores whose heartbeats PD misses. An Offline store runs, and is being removed.
var pdStores = document{
	name: "pd-ctl store",
	keys: []string{"count"},
	is:   func(v value) bool { return v.field("stores").exists() },
	read: func(p *page, v value) (out []*answer) {
		for _, x := range v.field("stores").list() {
			store := x.field("store")
			if state := store.field("state_name").text(); state == "Down" || state == "Disconnected" {
				a := p.newAnswer(p.lineWith(`"`+store.field("address").text()+`"`, `"state_name"`))
				a.System, a.Self, a.Failed = model.TiKV, []string{"store " + store.field("id").text()}, "PD reports it as "+state
				out = append(out, a)
			}
		}
		return out
	},
}
