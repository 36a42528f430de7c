package status

import (
	"maps"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// slowSyncBucket is the bound of the bucket, in seconds, above which a sync counts as slow.
const slowSyncBucket = "0.512"

// prometheusText is a scrape of etcd, Consul, Vault or Nomad, whole or filtered by grep.
var prometheusText = format{
	name:  "etcd /metrics",
	heads: []string{"etcd_", "consul_", "vault_", "nomad_", "go_", "process_", "# HELP ", "# TYPE "},
	opens: isScrapeLine,
	read: func(p *page) []*answer {
		all := p.takeScrape()
		if slices.ContainsFunc(all, func(s series) bool { return strings.HasPrefix(s.name, "etcd_") }) {
			return []*answer{p.newEtcdMetrics(all)}
		}
		return p.readHashicorpMetrics(all, 0)
	},
}

// newEtcdMetrics reads the series of etcd that concern Raft. The totals of proposals are indexes:
// the committed one is 0 after a restart until something commits.
func (p *page) newEtcdMetrics(all []series) *answer {
	a := p.newAnswer(all[0].line)
	a.System = model.Etcd
	peers := map[string]*model.Standing{}
	peer := func(id string, line int) *model.Standing {
		if peers[id] == nil {
			peers[id] = &model.Standing{Words: []string{id}, Line: int64(line)}
		}
		return peers[id]
	}

	isInactive, isMember := map[string]bool{}, map[string]bool{}
	var fast *uint64
	syncs, size, quota := uint64(0), 0.0, 0.0
	for i := range all {
		s := &all[i]
		n, ok := s.asCount()
		if !ok {
			continue
		}

		switch s.name {
		case "etcd_server_has_leader":
			if n == 0 {
				a.setLeader()
				a.LeaderLine = int64(s.line)
			}
		case "etcd_server_is_leader":
			if n == 1 {
				a.setRole("leader")
			}
		case "etcd_server_id":
			a.Self = []string{s.labels["server_id"]}
		case "etcd_server_proposals_committed_total":
			if n > 0 {
				a.setCommit(n)
				a.Pos.Line = int64(s.line)
			}
		case "etcd_server_proposals_applied_total":
			a.setApplied(n)
		case "etcd_server_proposals_pending":
			a.Waiting = &n
		case "etcd_server_quota_backend_bytes":
			quota = s.value
		case "etcd_mvcc_db_total_size_in_bytes":
			size = s.value
		case "etcd_disk_wal_fsync_duration_seconds_count":
			syncs = n
		case "etcd_disk_wal_fsync_duration_seconds_bucket":
			if s.labels["le"] == slowSyncBucket {
				fast = &n
			}
		case "etcd_network_active_peers":
			isInactive[s.labels["Remote"]] = n == 0
		case "etcd_network_known_peers":
			isMember[s.labels["Remote"]] = n > 0
		case "etcd_network_peer_sent_bytes_total":
			peer(s.labels["To"], s.line).Sent = &n
		case "etcd_network_peer_received_bytes_total":
			peer(s.labels["From"], s.line).Received = &n
		}
	}

	if syncs > 0 && fast != nil {
		a.Syncs = &model.Syncs{Count: syncs, Slow: syncs - min(*fast, syncs)}
	}
	if quota > 0 && size >= quota {
		a.Troubles = append(a.Troubles, causes.QuotaExceeded)
	}

	// etcd keeps the series of removed members. Before 3.6, they are indistinguishable from members that are down.
	isRemoved := func(id string) bool { is, isListed := isMember[id]; return isListed && !is }
	for _, id := range slices.Sorted(maps.Keys(peers)) {
		if id != "" && id != "0" && !isRemoved(id) {
			a.Peers = append(a.Peers, *peers[id])
		}
	}

	if len(a.Peers) > 0 && len(a.Self) > 0 {
		a.Peers = append(a.Peers, model.Standing{Words: a.Self, Self: true})
		a.Complete = !slices.ContainsFunc(a.Peers, func(p model.Standing) bool { return isInactive[p.Words[0]] && !isMember[p.Words[0]] })
	}

	a.addTimings(slices.DeleteFunc(all, func(s series) bool { return isRemoved(s.labels["To"]) }), etcdTimers, 0)
	return a
}
