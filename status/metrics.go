package status

import (
	"maps"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/raftdiag/raftdiag"
)

// A series is one line of metrics in Prometheus' text format.
type series struct {
	name   string
	labels map[string]string
	value  float64
	line   int
}

var (
	metricLine  = regexp.MustCompile(`^([a-zA-Z_:][\w:]*)(?:\{(.*)\})? ([-+.\w]+)(?: \d+)?$`)
	metricLabel = regexp.MustCompile(`(\w+)="((?:[^"\\]|\\.)*)"`)
)

// takeScrape takes the lines of one scrape. A series that comes again begins the next.
func (p *page) takeScrape() []series {
	var out []series
	seen := map[string]bool{}
	for {
		line, ok := p.peek()
		if strings.HasPrefix(line, "# HELP ") || strings.HasPrefix(line, "# TYPE ") {
			p.next()
			continue
		}
		m := metricLine.FindStringSubmatch(strings.TrimSpace(line))
		if !ok || m == nil || seen[m[1]+m[2]] {
			return out
		}
		value, err := strconv.ParseFloat(m[3], 64)
		if err != nil {
			return out
		}
		p.next()
		seen[m[1]+m[2]] = true
		s := series{name: m[1], labels: map[string]string{}, value: value, line: p.lines}
		for _, l := range metricLabel.FindAllStringSubmatch(m[2], -1) {
			s.labels[l[1]] = l[2]
		}
		out = append(out, s)
	}
}

// asCount is a value as a count; false for what is none.
func (s *series) asCount() (uint64, bool) {
	return uint64(s.value), s.value >= 0 && s.value < math.MaxInt64
}

// slowSync is the bound of the bucket, in seconds, above which a sync counts as slow.
const slowSync = 0.5

// etcdMetrics are the series of etcd's /metrics that tell of Raft. The totals of proposals
// are indexes: what is committed is 0 after a restart until something commits.
var etcdMetrics = format{
	name:  "etcd /metrics",
	heads: []string{"etcd_", "process_start_time_seconds ", "# HELP "},
	read: func(p *page) []*answer {
		all := p.takeScrape()
		if !slices.ContainsFunc(all, func(s series) bool { return strings.HasPrefix(s.name, "etcd_") }) {
			return nil
		}
		a := p.newAnswer(all[0].line)
		a.System = raftdiag.Etcd
		peers := map[string]*raftdiag.Standing{}
		peer := func(id string, line int) *raftdiag.Standing {
			if peers[id] == nil {
				peers[id] = &raftdiag.Standing{Words: []string{id}, Line: int64(line)}
			}
			return peers[id]
		}
		syncs, fast, size, quota := uint64(0), uint64(0), 0.0, 0.0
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
				if le, err := strconv.ParseFloat(s.labels["le"], 64); err == nil && le <= slowSync+0.02 {
					fast = max(fast, n)
				}
			case "etcd_network_peer_sent_bytes_total":
				peer(s.labels["To"], s.line).Sent = &n
			case "etcd_network_peer_received_bytes_total":
				peer(s.labels["From"], s.line).Received = &n
			}
		}
		if syncs > 0 && fast > 0 {
			a.Syncs = &raftdiag.Syncs{Count: syncs, Slow: syncs - min(fast, syncs)}
		}
		if quota > 0 && size >= quota {
			a.Troubles = append(a.Troubles, "quota-exceeded")
		}
		for _, id := range slices.Sorted(maps.Keys(peers)) {
			if id != "" && id != "0" {
				a.Peers = append(a.Peers, *peers[id])
			}
		}
		if len(a.Peers) > 0 && len(a.Self) > 0 {
			a.Peers = append(a.Peers, raftdiag.Standing{Words: a.Self, Self: true})
			a.Complete = true
		}
		return []*answer{a}
	},
	samples: []sample{{`# HELP etcd_server_has_leader Whether or not a leader exists. 1 is existence, 0 is not.
# TYPE etcd_server_has_leader gauge
etcd_server_has_leader 1
etcd_server_id{server_id="7c1d09e2b4a86f35"} 1
etcd_server_is_leader 1
etcd_server_proposals_applied_total 51
etcd_server_proposals_committed_total 51
etcd_server_proposals_pending 3
etcd_disk_wal_fsync_duration_seconds_bucket{le="0.512"} 90
etcd_disk_wal_fsync_duration_seconds_bucket{le="+Inf"} 100
etcd_disk_wal_fsync_duration_seconds_count 100
etcd_network_peer_sent_bytes_total{To="3b9f60c2d7e1a84"} 2.147483648e+09
etcd_network_peer_received_bytes_total{From="3b9f60c2d7e1a84"} 5120
`, "7 status Role:Leader Commit:51 Applied:51 Status:etcd /metrics 7c1d09e2b4a86f35 Peer:3b9f60c2d7e1a84 Peer:7c1d09e2b4a86f35"}},
}
