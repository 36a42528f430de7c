package status

import (
	"cmp"
	"maps"
	"math"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// A timer is a histogram or a summary that times an operation. Only its _sum and _count are read.
type timer struct {
	name      string
	kind      model.TimingKind
	unit      time.Duration
	peerLabel string // of a round trip
}

const etcdRoundTrip = "etcd_network_peer_round_trip_time_seconds"

// etcd records its smoothed round-trip time to each peer twice every 30 s.
var etcdTimers = []timer{
	{"etcd_disk_wal_fsync_duration_seconds", model.WALFsyncTime, time.Second, ""},
	{"etcd_disk_backend_commit_duration_seconds", model.BackendCommitTime, time.Second, ""},
	{etcdRoundTrip, model.RoundTripTime, time.Second, "To"},
}

// hashicorpTimers are those of hashicorp/raft, without the product's prefix. Only the leader times round trips.
// appendEntries is of no use for that, since it includes the follower's disk.
var hashicorpTimers = []timer{
	{"raft_leader_dispatchLog", model.LogAppendTime, time.Millisecond, ""},
	{"raft_rpc_appendEntries_storeLogs", model.LogAppendTime, time.Millisecond, ""},
	{"raft_boltdb_storeLogs", model.LogAppendTime, time.Millisecond, ""},
	{hashicorpHeartbeat, model.RoundTripTime, time.Millisecond, "peer_id"},
}

const hashicorpHeartbeat = "raft_replication_heartbeat"

var hashicorpPrefixes = map[string]model.System{"consul": model.Consul, "vault": model.Vault, "nomad": model.Nomad}

// addTimings adds the timers that have both a sum and a count. Those of one kind and peer are added up.
func (a *answer) addTimings(all []series, timers []timer, period time.Duration) {
	for _, sum := range all {
		name, isSum := strings.CutSuffix(sum.name, "_sum")
		at := slices.IndexFunc(timers, func(t timer) bool { return t.name == name })
		if !isSum || at < 0 {
			continue
		}

		t := &timers[at]
		peer, total := sum.labels[t.peerLabel], sum.value*float64(t.unit)
		at = slices.IndexFunc(all, func(s series) bool { return s.name == name+"_count" && maps.Equal(s.labels, sum.labels) })
		isInRange := total >= 0 && total < math.MaxInt64/8 // false for NaN
		lacksPeer := t.peerLabel != "" && peer == ""
		if at < 0 || !isInRange || lacksPeer {
			continue
		}

		count, ok := all[at].asCount()
		if !ok {
			continue
		}
		a.addTiming(model.Timing{Kind: t.kind, Peer: peer, Count: count, Total: time.Duration(total), Period: period, Line: int64(sum.line)})
	}
}

func (a *answer) addTiming(t model.Timing) {
	if t.Peer != "" && !slices.ContainsFunc(a.Peers, func(p model.Standing) bool { return slices.Contains(p.Words, t.Peer) }) {
		a.Peers = append(a.Peers, model.Standing{Words: []string{t.Peer}, Line: t.Line})
	}

	i := slices.IndexFunc(a.Timings, func(o model.Timing) bool { return o.Kind == t.Kind && o.Peer == t.Peer })
	if i < 0 {
		a.Timings = append(a.Timings, t)
		return
	}

	old := &a.Timings[i]
	if t.Total > old.Total {
		old.Line = t.Line
	}
	old.Count, old.Total = old.Count+t.Count, old.Total+t.Total
}

// Prometheus' names have underscores in place of a UUID's hyphens.
var underscoredUUID = regexp.MustCompile(`^[0-9a-f]{8}(_[0-9a-f]{4}){3}_[0-9a-f]{12}$`)

// readHashicorpMetrics reads the Raft timers of Consul, Vault or Nomad. Older releases have the peer in a timer's name,
// and newer ones both there and in a label.
func (p *page) readHashicorpMetrics(all []series, period time.Duration) []*answer {
	var a *answer
	var own []series
	hasLabels := slices.ContainsFunc(all, func(s series) bool {
		return strings.HasSuffix(s.name, hashicorpHeartbeat+"_sum") && s.labels["peer_id"] != ""
	})

	for _, s := range all {
		system, name, ok := splitHashicorpMetric(s.name)
		if !ok {
			continue
		}
		if a == nil {
			a = p.newAnswer(s.line)
			a.System, a.Format = system, hashicorpMetricsName
		}

		// A quantile is NaN without recent samples.
		hasRecentSamples := s.value > 0 && (period > 0 || s.labels["quantile"] != "")
		if strings.HasPrefix(name, hashicorpHeartbeat) && hasRecentSamples {
			a.setRole("leader")
		}

		rest, _ := strings.CutPrefix(name, hashicorpHeartbeat+"_")
		if end := strings.LastIndexByte(rest, '_'); rest != name && end > 0 && !hasLabels {
			peer := rest[:end]
			if underscoredUUID.MatchString(peer) {
				peer = strings.ReplaceAll(peer, "_", "-")
			}
			name, s.labels = hashicorpHeartbeat+rest[end:], map[string]string{"peer_id": peer}
		}

		s.name = name
		own = append(own, s)
	}

	if a == nil {
		return nil
	}

	a.addTimings(own, hashicorpTimers, period)
	return []*answer{a}
}

// splitHashicorpMetric returns the product of a Raft metric, and its name from "raft_" on. Users can change the prefix,
// so a timer of hashicorp/raft counts behind any prefix; the product is then unknown.
func splitHashicorpMetric(full string) (system model.System, name string, ok bool) {
	prefix, name, _ := strings.Cut(full, "_")
	if system, ok = hashicorpPrefixes[prefix]; ok && strings.HasPrefix(name, "raft_") {
		return system, name, true
	}
	for _, t := range hashicorpTimers {
		if at := strings.Index(full, t.name); at >= 0 {
			return system, full[at:], true
		}
	}
	return system, "", false
}

const hashicorpMetricsName = "consul /v1/agent/metrics"

// hashicorpMetrics is the JSON form of those metrics, which needs no telemetry settings. It covers the last full 10 s.
var hashicorpMetrics = document{
	name: hashicorpMetricsName,
	keys: []string{"Timestamp", "Counters"},
	is:   func(v value) bool { return v.field("Samples").exists() && v.field("Gauges").exists() },
	read: func(p *page, v value) []*answer {
		var all []series
		for _, s := range v.field("Samples").list() {
			name := s.field("Name").text()
			if !strings.Contains(name, ".raft.") {
				continue
			}
			labels, line := map[string]string{"peer_id": s.field("Labels", "peer_id").text()}, p.lineWith(`"Samples"`, `"`+name+`"`)
			if i := strings.Index(name, ".heartbeat."); i >= 0 { // an id may have dots
				name = strings.ReplaceAll(name[:i], ".", "_") + "_heartbeat_" + name[i+len(".heartbeat."):]
			} else {
				name = strings.ReplaceAll(name, ".", "_")
			}
			all = append(all, series{name + "_sum", labels, s.field("Sum").float(), line},
				series{name + "_count", labels, s.field("Count").float(), line})
		}

		list := p.readHashicorpMetrics(all, 10*time.Second)
		if at, err := time.Parse("2006-01-02 15:04:05 -0700 MST", v.field("Timestamp").text()); err == nil && list != nil {
			list[0].Time = cmp.Or(p.head().time, model.Stamp(at.Add(10*time.Second).UnixNano()))
		}
		return list
	},
}
