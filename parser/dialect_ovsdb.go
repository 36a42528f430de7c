package parser

import (
	"bytes"

	"github.com/raftdiag/raftdiag"
)

// ovsdbLines are the words of ovsdb-server with a clustered database, as OVN's
// northbound and southbound databases are. Servers go by the first four digits of
// their ids and by addresses; the module reconnect speaks of connections, to other
// servers and to clients alike.
var ovsdbLines = foreign{
	dialect: otherRaft,
	name:    "ovsdb-server",
	doc: "ovsdb-server with a clustered database (OVN in OpenStack, OpenShift and Kube-OVN): elections, leaders, servers that join and leave, " +
		"refused appends, connections between servers, pauses of the process.",
	speaks: func(r *record) bool { return r.env == ovsLog },
	rules: []rule{
		// The process.
		{text: "ovsdb-server (Open vSwitch) {what}", sign: raftdiag.StartedUp},
		{text: "local server ID is {self:hex}", sign: raftdiag.StartedUp},
		{text: "opened log file {}", sign: raftdiag.NoiseLine},
		{text: "terminating with signal {text}", sign: raftdiag.ShuttingDown},
		{text: "Unreasonably long {ms:int}ms poll interval", sign: raftdiag.LoopSlow, what: "poll interval", fix: ovsThread},
		{text: "{}entering failure mode due to I/O error{err}", sign: raftdiag.StorageBroken, what: "log", fix: ioError},
		{text: "{}reported I/O error{err}", sign: raftdiag.StorageBroken, what: "log", fix: ioError},
		{text: "{}: write failed ({err})", sign: raftdiag.StorageBroken, what: "log", logger: "ovsdb_log"},
		{text: "could not save snapshot: {err}", sign: raftdiag.StorageBroken, what: "snapshot"},

		// Elections.
		{text: "term {term:int}: {} ms timeout expired, starting election{kind}", sign: raftdiag.CampaignBegun, fix: ovsPreVote},
		{text: "term {term:int}: starting election{kind}", sign: raftdiag.CampaignBegun, fix: ovsPreVote},
		{text: "term {term:int}: elected leader by {count:int}+ of {} servers", sign: raftdiag.RoleTaken, role: raftdiag.Leader},
		{text: "elected as leader while joining", sign: raftdiag.NoiseLine},
		{text: "server {peer:hex} is leader for term {term:int}", sign: raftdiag.LeaderKnown},
		{text: "leader for term {term:int} changed from {} to {peer:hex}", sign: raftdiag.IDConflict, what: "two leaders"},
		{text: "this server is leader but server {peer:hex} claims to be", sign: raftdiag.IDConflict, what: "two leaders"},
		{text: "server {peer:hex} changed its vote from {} to ", sign: raftdiag.IDConflict, what: "two votes"},
		{text: "ignoring vote request received as leader", sign: raftdiag.VoteIgnored},
		{text: "ignoring vote request received after only {} ms (minimum election time is {timer:int} ms)", sign: raftdiag.VoteIgnored, fix: ovsTimer},
		{text: "ignoring pre-vote reply from server {peer:hex}", sign: raftdiag.NoiseLine},
		{text: "rejecting term {term:int} < current term {} received in {what:word} message from server {peer:hex}", sign: raftdiag.LowerTermIgnored},
		{text: "Transferring leadership to write a snapshot", sign: raftdiag.TransferBegun, what: "snapshot"},
		{text: "received leadership transfer from {peer:hex} in term {term:int}", sign: raftdiag.TransferBegun},
		{text: "Election timer changed from {} to {timer:int}", sign: raftdiag.TellsSettings, fix: ovsTimer},

		{text: "Dropped {} log messages in last ", sign: raftdiag.NoiseLine},
		{text: "internal error: deferred {what:word} message completed but not ready to send because message index {index:int} is past last synced index {last:int}", sign: raftdiag.AppendSlow, fix: wholeText},

		// The log.
		{text: "rejecting append_request because previous entry {logterm:int},{index:int} not in local log", sign: raftdiag.AppendRefused, way: raftdiag.Outbound},
		{text: "{} truncating {count:int} entries from end of log", sign: raftdiag.LogConflict},
		{text: "rejected append_reply ", sign: raftdiag.NoiseLine},
		{text: "command completed {}", sign: raftdiag.NoiseLine, logger: "raft"},
		{text: "current entry eid {} does not match prerequisite", sign: raftdiag.NoiseLine},
		{text: "sending snapshot to server {peer:hex}, {logterm:int}:{index:int}", sign: raftdiag.SnapshotSent},
		{text: "not sending snapshot to server {peer:hex}, already in progress", sign: raftdiag.NoiseLine},
		{text: "cluster {}: installed snapshot on server {peer:hex}  up to {logterm:int}:{index:int}", sign: raftdiag.SnapshotSent},
		{text: "cluster {}: server {peer:hex} installed out-of-date snapshot", sign: raftdiag.NoiseLine},

		// Members.
		{text: "server {peer:hex} added to configuration", sign: raftdiag.MemberAdded},
		{text: "server {peer:hex} removed from configuration", sign: raftdiag.MemberRemoved},
		{text: "added to configuration without reply", sign: raftdiag.NoiseLine},
		{text: "starting to add server {peer:hex} ({} at {addr:word}) to cluster", sign: raftdiag.NamesPeer},
		{text: "adding {peer:hex} ({} at {addr:word}) to cluster {} succeeded", sign: raftdiag.MemberAdded},
		{text: "adding {:hex} ({} at {:word}) to cluster {} failed (lost leadership)", sign: raftdiag.RoleTaken, role: raftdiag.Follower},
		{text: "adding {peer:hex} ({} at {addr:word}) to cluster {} failed ({text})", sign: raftdiag.MembershipRefused, fix: ovsNotLeader},
		{text: "request {} to remove {peer:word} (ourselves) from cluster {} succeeded", sign: raftdiag.MemberRemoved},
		{text: "request {} to remove {peer:word} from cluster {} succeeded", sign: raftdiag.MemberRemoved},
		{text: "request {} to remove {peer:word} from cluster {} failed ({text})", sign: raftdiag.MembershipRefused, fix: ovsNotLeader},
		{text: "{self:hex}: starting to leave cluster", sign: raftdiag.Membership, what: "leaving"},
		{text: "{self:hex}: finished leaving cluster", sign: raftdiag.SelfRemoved},
		{text: "cluster {}: server {peer:hex} ({}) disconnected while joining", sign: raftdiag.JoinFailed},
		{text: "cluster {}: received {what} from unknown server {peer:hex}", sign: raftdiag.PeerRefused, trouble: raftdiag.PeerMismatch},
		{text: "received add_server_reply even though we're already part of the cluster", sign: raftdiag.NoiseLine},
		{text: "attempted to send RPC to self", sign: raftdiag.NoiseLine},
		{text: "learned cluster ID {}", sign: raftdiag.NoiseLine},
		{text: "{conn:word}: learned server ID {peer:hex}", sign: raftdiag.NamesPeer, what: raftdiag.Connection},
		{text: "{conn:word}: learned remote address {addr:word}", sign: raftdiag.NamesPeer, what: raftdiag.Connection},
		{text: "{addr:word}: learned new server address for joining cluster", sign: raftdiag.NamesPeer},
		{text: "{conn:word}: syntax \"{}\": syntax error: Parsing raft {what:word} RPC failed: wrong cluster {text}", sign: raftdiag.PeerRefused, trouble: raftdiag.ClusterMismatch},
		{text: "{conn:word}: syntax \"{}\": syntax error: Parsing raft {what:word} RPC failed: {text}", sign: raftdiag.PeerRefused, trouble: raftdiag.PeerMismatch},
		{text: "{conn:word}: {}Parsing raft {what:word} RPC failed: wrong cluster {text}", sign: raftdiag.PeerRefused, trouble: raftdiag.ClusterMismatch},

		// A client says what the server that it asked knows.
		{text: "{conn:word}: clustered database server is disconnected from cluster", sign: raftdiag.NoLeaderKnown, what: "database", fix: func(l *line) bool {
			return l.fill("peer", ovsAddress(l.get("conn")))
		}},
		{text: "{conn:word}: clustered database server is not cluster leader", sign: raftdiag.NoiseLine},

		// Connections. Those of clients are noise: they come from passing ports.
		{text: "{conn:word}: connecting...", sign: raftdiag.NoiseLine},
		{text: "{conn:word}: connected", sign: raftdiag.LinkUp, way: raftdiag.Outbound, fix: ovsLink},
		{text: "{conn:word}: connection attempt failed ({err})", sign: raftdiag.LinkDown, way: raftdiag.Outbound, fix: ovsLink},
		{text: "{conn:word}: connection attempt timed out", sign: raftdiag.LinkDown, way: raftdiag.Outbound, trouble: raftdiag.TimedOut, fix: ovsLink},
		{text: "{conn:word}: connection closed by peer", sign: raftdiag.LinkDown, trouble: raftdiag.Closed, fix: ovsLink},
		{text: "{conn:word}: connection dropped ({err})", sign: raftdiag.LinkDown, fix: ovsLink},
		{text: "{conn:word}: connection dropped", sign: raftdiag.NoiseLine}, // the line before says why
		{text: "{}: disconnecting (removing {} database due to storage failure)", sign: raftdiag.StorageBroken, what: "database"},
		{text: "{conn:word}: no response to inactivity probe after {dur} seconds, disconnecting", sign: raftdiag.ContactLost, trouble: raftdiag.TimedOut, fix: ovsLink},
		{text: "{conn:word}: waiting {} seconds before reconnect", sign: raftdiag.NoiseLine},
		{text: "{conn:word}: continuing to reconnect in the background but suppressing further logging", sign: raftdiag.NoiseLine},
		{text: "{conn:word}: {}eceive error: {err}", sign: raftdiag.LinkDown, way: raftdiag.Inbound, logger: "jsonrpc", fix: ovsLink},
		{text: "{conn:word}: send error: {err}", sign: raftdiag.LinkDown, way: raftdiag.Outbound, logger: "jsonrpc", fix: ovsLink},
		{text: "SSL_{:word}: {err}", sign: raftdiag.LinkDown, fix: ovsSSL},
	},
	fix: ovsNames,
	samples: []sample{
		{`2025-02-11T08:14:02.551Z|00015|raft|INFO|term 9: 1833 ms timeout expired, starting election`, "symptom Term:9 Symptom:campaign"},
		{`2025-02-11T08:14:02.551Z|00016|raft|INFO|term 9: elected leader by 2+ of 3 servers`, "symptom Role:Leader Term:9 Count:2 Symptom:role"},
		{`2025-02-11T08:14:02.551Z|00017|raft|INFO|ssl:10.7.0.5:50122: learned server ID 5d0e`, "symptom Symptom:peer Peer:5d0e=10.7.0.5:50122 What:connection"},
		{`2025-02-11T08:14:02.551Z|00018|raft|INFO|ssl:10.7.0.5:50122: learned remote address ssl:10.7.0.5:6643`, "symptom Symptom:peer Peer:10.7.0.5:6643=10.7.0.5:50122 What:connection"},
		{`2025-02-11T08:14:02.551Z|00001|timeval(log_fsync2)|WARN|Unreasonably long 4100ms poll interval (0ms user, 1ms system)`, "symptom Duration:4.1s Symptom:disk_slow What:fsync"},
		{`2025-02-11T08:14:02.551Z|00019|reconnect|INFO|ssl:10.7.0.5:6643: connection attempt failed (Connection refused)`,
			`symptom Text:"Connection refused" Symptom:link_down refused out Peer:10.7.0.5:6643`},
		{`2025-02-11T08:14:02.551Z|00020|reconnect|ERR|tcp:10.7.0.90:44870: no response to inactivity probe after 60 seconds, disconnecting`,
			`symptom Duration:1m0s Symptom:noise`},
		{`2025-02-11T08:14:02.551Z|00021|raft|INFO|Election timer changed from 1000 to 5000`, "symptom Symptom:settings Election:5s"},
	},
}

// ovsNames reads the addresses in a line: one that other servers dial, and that
// from which a connection came, which ties lines about it to one another.
func ovsNames(l *line) bool {
	for i, c := range l.caught {
		if c.name == "conn" { // behind an unknown prefix, the hole takes the head of the line too
			l.caught[i].value = c.value[bytes.LastIndexByte(c.value, '|')+1:]
		}
	}
	for _, name := range [...]string{"addr", "conn"} {
		if w := l.get(name); w != nil && l.ev.Symptom.Sign == raftdiag.NamesPeer || name == "addr" {
			l.fill("peer", ovsAddress(w))
		}
	}
	return true
}

// ovsAddress is an address without the way to it: ssl:10.7.0.5:6643.
func ovsAddress(w []byte) []byte {
	if _, addr, ok := bytes.Cut(w, []byte(":")); ok && bytes.IndexByte(addr, ':') > 0 {
		return addr
	}
	return w
}

// ovsLink takes a connection for one between servers if a server listens at its
// other end.
func ovsLink(l *line) bool {
	y := l.ev.Symptom
	if addr := ovsAddress(l.get("conn")); routePort(addr) {
		l.fill("peer", addr)
	} else {
		y.Sign, y.Trouble, y.Way = raftdiag.NoiseLine, raftdiag.NoTrouble, raftdiag.AnyWay
	}
	return true
}

// ovsThread takes the delay of the thread that does nothing but sync the log for one of the disk.
func ovsThread(l *line) bool {
	if bytes.Contains(l.logger, []byte("log_fsync")) {
		l.ev.Symptom.Sign, l.ev.Symptom.What = raftdiag.DiskSlow, "fsync"
	}
	return true
}

// ovsSSL reads only errors of certificates: others come with any client that
// hangs up.
func ovsSSL(l *line) bool {
	switch l.ev.Symptom.Trouble {
	case raftdiag.TLSExpired, raftdiag.TLSAuthority, raftdiag.TLSHost, raftdiag.TLSOther:
		return true
	}
	l.ev.Symptom.Sign = raftdiag.NoiseLine
	return true
}

// ioError takes an error of a disk of no known class for one that failed.
func ioError(l *line) bool {
	if y := l.ev.Symptom; y.Trouble == raftdiag.NoTrouble || y.Trouble == raftdiag.UnclearTrouble {
		y.Trouble = raftdiag.DiskBroken
	}
	return true
}

// ovsTimer reads the election timeout.
func ovsTimer(l *line) bool { return l.fill("election", append(bytes.Clone(l.get("timer")), "ms"...)) }

// ovsPreVote tells an election in which a server only asks ahead.
func ovsPreVote(l *line) bool {
	if bytes.Contains(l.get("kind"), []byte("pre-vote")) {
		return preVote(l)
	}
	return true
}

// ovsNotLeader forgives refusals that say to ask another server.
func ovsNotLeader(l *line) bool {
	if has(l.get("text"), "not leader") {
		l.ev.Symptom.Sign = raftdiag.NoiseLine
	}
	return true
}
