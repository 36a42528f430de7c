package workload

import (
	"strconv"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/internal/lab/simlog"
)

// A server holds the line templates of a program that embeds Raft. In a line, %n is a number, %i an increasing index, %p a
// port, %m the node and %t the timestamp.
type server struct {
	layout simlog.TimeFormat // of the timestamp
	start  []string
	lines  []string // each as often as the others
}

var servers = map[Form]*server{
	EtcdInfo:     {layout: simlog.Microseconds, start: etcdStart, lines: etcdInfo},
	EtcdDebug:    {layout: simlog.Microseconds, start: etcdStart, lines: etcdDebug},
	Consul:       {layout: simlog.Milliseconds, start: consulStart, lines: consulLines},
	NATS:         {layout: "2006/01/02 15:04:05.000000", start: natsStart, lines: natsLines},
	EtcdPeerDown: {layout: simlog.Microseconds, start: etcdStart, lines: etcdPeerDown},
}

var etcdStart = []string{
	`{"level":"info","ts":"%t","caller":"etcdmain/etcd.go:73","msg":"Running: ","args":["etcd","--name","etcd-%m"]}`,
	`{"level":"info","ts":"%t","logger":"raft","caller":"etcdserver/zap_raft.go:77","msg":"8211f1d0f64f326%m became follower at term 2"}`,
	`{"level":"info","ts":"%t","logger":"raft","caller":"etcdserver/zap_raft.go:77","msg":"raft.node: 8211f1d0f64f326%m elected leader 8211f1d0f64f3262 at term 2"}`,
}

var etcdInfo = []string{
	`{"level":"info","ts":"%t","caller":"mvcc/index.go:214","msg":"compact tree index","revision":%i}`,
	`{"level":"info","ts":"%t","caller":"mvcc/kvstore_compaction.go:66","msg":"finished scheduled compaction","compact-revision":%i,"took":"%n.214ms","hash":%n}`,
	`{"level":"info","ts":"%t","caller":"mvcc/hash.go:137","msg":"storing new hash","hash":%n,"revision":%i,"compact-revision":%i}`,
	`{"level":"warn","ts":"%t","caller":"etcdserver/util.go:170","msg":"apply request took too long","took":"%n.4ms","expected-duration":"100ms","prefix":"read-only range ","request":"key:\"/registry/pods/web-%n\" ","response":"range_response_count:1 size:%n"}`,
	`{"level":"info","ts":"%t","caller":"traceutil/trace.go:171","msg":"trace[%n] transaction","detail":"{read_only:false; response_revision:%i; number_of_response:1; }","duration":"%nms","start":"%t","end":"%t","steps":["trace[%n] 'process raft request'  (duration: %nms)"],"step_count":1}`,
	`{"level":"info","ts":"%t","caller":"traceutil/trace.go:171","msg":"trace[%n] linearizableReadLoop","detail":"{readStateIndex:%i; appliedIndex:%i; }","duration":"%nms","start":"%t","end":"%t","steps":["trace[%n] 'read index received'  (duration: %nms)"],"step_count":1}`,
	`{"level":"info","ts":"%t","caller":"etcdserver/server.go:2094","msg":"saved snapshot","snapshot-index":%i}`,
	`{"level":"info","ts":"%t","caller":"etcdserver/server.go:2124","msg":"compacted Raft logs","compact-index":%i}`,
}

var etcdDebug = append([]string{
	`{"level":"debug","ts":"%t","caller":"v3rpc/interceptor.go:182","msg":"request stats","start time":"%t","time spent":"%n.312µs","remote":"10.0.0.7:%p","response type":"/etcdserverpb.KV/Range","request count":0,"request size":%n,"response count":1,"response size":%n,"request content":"key:\"/registry/leases/node-%n\" "}`,
	`{"level":"debug","ts":"%t","caller":"v3rpc/interceptor.go:182","msg":"request stats","start time":"%t","time spent":"%n.871µs","remote":"10.0.0.8:%p","response type":"/etcdserverpb.KV/Txn","request count":1,"request size":%n,"response count":0,"response size":%n,"request content":"compare:<target:MOD key:\"/registry/events/%n\" mod_revision:%i > success:<request_put:<key:\"/registry/events/%n\" value_size:%n >> failure:<>"}`,
	`{"level":"debug","ts":"%t","caller":"v3rpc/interceptor.go:182","msg":"request stats","start time":"%t","time spent":"%n.1µs","remote":"10.0.0.9:%p","response type":"/etcdserverpb.Lease/LeaseGrant","request count":-1,"request size":-1,"response count":-1,"response size":-1,"request content":""}`,
	`{"level":"debug","ts":"%t","caller":"etcdserver/server.go:1852","msg":"Applying entries","num-entries":1}`,
	`{"level":"debug","ts":"%t","caller":"etcdserver/server.go:1855","msg":"Applying entry","index":%i,"term":2,"type":"EntryNormal"}`,
	`{"level":"debug","ts":"%t","caller":"etcdserver/server.go:1914","msg":"apply entry normal","consistent-index":%i,"entry-index":%i,"should-applyV3":true}`,
	`{"level":"debug","ts":"%t","caller":"etcdhttp/metrics.go:86","msg":"/health OK","status-code":200}`,
}, etcdInfo...)

var etcdPeerDown = append([]string{
	`{"level":"warn","ts":"%t","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"8211f1d0f64f3264","rtt":"%n.3µs","error":"dial tcp 10.0.0.4:2380: connect: connection refused"}`,
	`{"level":"warn","ts":"%t","caller":"etcdserver/cluster_util.go:294","msg":"failed to reach the peer URL","address":"https://10.0.0.4:2380/version","remote-member-id":"8211f1d0f64f3264","error":"read tcp 10.0.0.%m:%p->10.0.0.4:2380: i/o timeout"}`,
}, etcdInfo...)

var consulStart = []string{
	`%t [INFO]  agent.server.raft: initial configuration: index=1 servers="[{Suffrage:Voter ID:5c1b Address:10.0.0.1:8300} {Suffrage:Voter ID:6d2c Address:10.0.0.2:8300} {Suffrage:Voter ID:7e3d Address:10.0.0.3:8300}]"`,
	`%t [INFO]  agent.server.raft: entering follower state: follower="Node at 10.0.0.%m:8300 [Follower]" leader-address= leader-id=`,
	`%t [INFO]  agent.server: New leader elected: payload=consul-2`,
}

var consulLines = []string{
	`%t [DEBUG] agent.http: Request finished: method=GET url=/v1/health/service/web?passing=1&index=%i from=10.0.0.7:%p latency=%n.4µs`,
	`%t [DEBUG] agent.http: Request finished: method=PUT url=/v1/kv/config/%n from=10.0.0.8:%p latency=%n.91ms`,
	`%t [DEBUG] agent: Check status updated: check=service:web-%n status=passing`,
	`%t [DEBUG] agent: Service in sync: service=web-%n`,
	`%t [DEBUG] agent: Check in sync: check=service:web-%n`,
	`%t [DEBUG] agent: Node info in sync`,
	`%t [DEBUG] agent.server.memberlist.lan: memberlist: Stream connection from=10.0.0.3:%p`,
	`%t [DEBUG] agent.server.memberlist.lan: memberlist: Initiating push/pull sync with: consul-1 10.0.0.2:8301`,
	`%t [INFO]  agent: Synced service: service=web-%n`,
	`%t [WARN]  agent: Check is now critical: check=service:web-%n`,
	`%t [INFO]  agent.server.raft: starting snapshot up to: index=%i`,
	`%t [INFO]  agent.server.raft: snapshot complete up to: index=%i`,
}

var natsStart = []string{
	`[7] %t [INF] Starting nats-server`,
	`[7] %t [INF]   Name:     nats-%m`,
	`[7] %t [INF] JetStream cluster new metadata leader: nats-2/nats`,
}

var natsLines = []string{
	`[7] %t [DBG] 10.0.0.7:%p - cid:%n - Client connection created`,
	`[7] %t [DBG] 10.0.0.7:%p - cid:%n - Client Ping Timer`,
	`[7] %t [DBG] 10.0.0.7:%p - cid:%n - Client connection closed: Client Closed`,
	`[7] %t [TRC] 10.0.0.7:%p - cid:%n - <<- [PUB orders.%n %n]`,
	`[7] %t [TRC] 10.0.0.7:%p - cid:%n - ->> [MSG orders.%n 1 %n]`,
	`[7] %t [INF] 10.0.0.8:%p - rid:%n - Route connection created`,
	`[7] %t [DBG] JetStream cluster creating consumer '$G > ORDERS > worker-%n'`,
	`[7] %t [DBG] RAFT [yrzKKRBu - S-R3F-Qx7bVz1a] Installed snapshot of %n bytes`,
	`[7] %t [INF] JetStream cluster new consumer leader for '$G > ORDERS > worker-%n'`,
	`[7] %t [WRN] 10.0.0.7:%p - cid:%n - Readloop processing time: %n.2ms`,
}

// serve writes what the nodes of s print until the logs have their size.
func (g *generator) serve(s *server) {
	for g.written() < g.config.Size {
		for _, n := range g.nodes {
			lines := s.lines
			if n.lines < int64(len(s.start)) {
				lines = s.start[n.lines:][:1]
			}
			n.expand(s.layout, lines[g.rand.IntN(len(lines))])
		}
		g.now += g.rand.Int64N(int64(time.Second / 50))
	}
}

// expand writes a line template.
func (n *node) expand(layout simlog.TimeFormat, text string) {
	at := n.tick()
	for {
		before, rest, hole := strings.Cut(text, "%")
		n.buf = append(n.buf, before...)
		if !hole {
			break
		}

		text = rest[1:]
		switch rest[0] {
		case 't':
			n.buf = layout.Append(n.buf, at)
		case 'i':
			n.buf = strconv.AppendInt(n.buf, (n.clock-start)/1e6, 10)
		case 'm':
			n.buf = strconv.AppendUint(n.buf, uint64(n.id), 10)
		case 'p':
			n.buf = strconv.AppendUint(n.buf, 32768+n.gen.rand.Uint64N(28000), 10)
		default:
			n.buf = strconv.AppendUint(n.buf, n.gen.rand.Uint64N(1000), 10)
		}
	}
	n.endLine()
}
