package parser

import (
	"bytes"

	"github.com/raftdiag/raftdiag"
)

// etcdClients are lines of programs that ask etcd: Kubernetes' API server, etcdctl,
// Patroni. Often their log is all that is at hand while etcd is down.
var etcdClients = foreign{
	dialect: etcdServer,
	name:    "clients of etcd",
	doc:     "what Kubernetes' API server, etcdctl and other clients print when etcd has no leader, does not answer in time or cannot be reached.",
	rest:    &rule{sign: raftdiag.RequestFailed, what: raftdiag.ClientRequest, fix: func(l *line) bool { return l.answered(l.record.get("error")) }},
	restOf: func(r *record) bool { // any line with an error of etcd beside its message
		return r.level >= raftdiag.Warn && r.level < raftdiag.Fatal && bytes.Contains(r.get("error"), []byte("etcdserver: "))
	},
	rules: []rule{
		{text: "{}etcdserver: no leader", sign: raftdiag.NoLeaderKnown, what: raftdiag.ClientRequest, fix: quoted},
		{text: "{}etcdserver: request timed out", sign: raftdiag.RequestFailed, trouble: raftdiag.TimedOut, what: raftdiag.ClientRequest, fix: quoted},
		{text: "{}etcdserver: leader changed", sign: raftdiag.RequestFailed, what: raftdiag.ClientRequest, fix: quoted},
		{text: "{}etcdserver: mvcc: database space exceeded", sign: raftdiag.QuotaExceeded, trouble: raftdiag.DiskFull, what: raftdiag.ClientRequest},
		{text: "{}etcdserver: unhealthy cluster", sign: raftdiag.RequestFailed, what: raftdiag.ClientRequest, fix: quoted},
		{text: "{}etcd cluster is unavailable or misconfigured{text}", sign: raftdiag.LinkDown, way: raftdiag.Outbound, what: raftdiag.ClientLink, fix: etcdUnavailable},

		// k3s and RKE2, which run etcd within their server.
		{text: "{}this server is a not a member of the etcd cluster. Found [{text}], expect: {self:name}={}", sign: raftdiag.PeerRefuses, trouble: raftdiag.PeerMismatch, what: raftdiag.MemberAddress},
		{text: "Failed to test data store connection: {err}", sign: raftdiag.RequestFailed, what: "data store"},
		{text: "Failed to check local etcd status for learner management: {err}", sign: raftdiag.RequestFailed, what: "data store"},
		{text: "Errors present on etcd cluster: {}alarm:NOSPACE", sign: raftdiag.QuotaExceeded, trouble: raftdiag.DiskFull},
		{text: "Errors present on etcd cluster: {}alarm:CORRUPT", sign: raftdiag.StorageBroken, trouble: raftdiag.Corrupted},
		{text: "Waiting for etcd server to become available", sign: raftdiag.NoiseLine},

		{text: "Unhandled Error", sign: raftdiag.RequestFailed, what: raftdiag.ClientRequest, fix: unhandled},
		{text: "{}:2379: {err}", sign: raftdiag.LinkDown, way: raftdiag.Outbound, what: raftdiag.ClientLink, fix: etcdNotReached},
	},
	samples: []sample{
		{`time="2026-02-11T08:14:02Z" level=info msg="Failed to test data store connection: this server is a not a member of the etcd cluster. Found [red-7f8ec0db=https://10.0.0.4:2380], expect: red-7f8ec0db=10.0.0.9"`,
			`symptom Text:"red-7f8ec0db=https://10.0.0.4:2380" Symptom:peer_refuses peer_mismatch Self:red-7f8ec0db What:member address`},
		{`INFO[0039] Failed to test data store connection: context deadline exceeded `,
			`symptom Text:"context deadline exceeded" Symptom:request_failed timed_out What:data store`},
		{`E0211 08:14:02.551209       1 status.go:71] "Unhandled Error" err="apiserver received an error that is not an metav1.Status: etcdserver: no leader"`,
			`symptom Symptom:no_leader What:client request`},
		{`E0211 08:14:02.551209       1 status.go:62] apiserver received an error that is not an metav1.Status: client: etcd cluster is unavailable or misconfigured; error #0: client: etcd member http://10.0.0.1:2379 has no leader`,
			`symptom Text:"; error #0: client: etcd member http://10.0.0.1:2379 has no leader" Symptom:no_leader What:client request`},
		{`Error:  client: etcd cluster is unavailable or misconfigured; error #0: dial tcp 10.0.0.1:2379: getsockopt: connection refused`,
			`symptom Text:"; error #0: dial tcp 10.0.0.1:2379: getsockopt: connection refused" Symptom:link_down refused out Peer:10.0.0.1:2379 What:client`},
		{`W0211 08:14:02.551209       1 logging.go:59] [core] [Channel #1 SubChannel #2] grpc: addrConn.createTransport failed to connect to {Addr: "127.0.0.1:2379", ServerName: "127.0.0.1", }. Err: connection error: desc = "transport: Error while dialing: dial tcp 127.0.0.1:2379: connect: connection refused"`,
			`symptom Text:"connect: connection refused\"" Symptom:link_down refused out Peer:127.0.0.1:2379 What:client`},
	},
}

// quoted keeps an answer that etcd gave a client. What etcd itself logs is another
// dialect's.
func quoted(l *line) bool {
	if has(l.msg, "etcd") || has(l.logger, "etcd") {
		return false
	}
	if i := bytes.Index(l.msg, []byte("etcdserver: ")); i >= 0 {
		l.fill("text", l.msg[i:])
	}
	return true
}

// unhandled reads the errors that Kubernetes' API server gives a client of its own.
func unhandled(l *line) bool { return l.answered(l.record.get("err")) }

// answered reads what an error says of etcd: no leader, no answer in time, or no
// connection.
func (l *line) answered(err []byte) bool {
	s := l.ev.Symptom
	switch {
	case bytes.Contains(err, []byte("etcdserver: no leader")):
		s.Sign = raftdiag.NoLeaderKnown
	case bytes.Contains(err, []byte("etcdserver: request timed out")), bytes.Contains(err, []byte("etcdserver: leader changed")):
	case bytes.Contains(err, []byte("database space exceeded")):
		s.Sign, s.Trouble = raftdiag.QuotaExceeded, raftdiag.DiskFull
	case bytes.Contains(err, []byte("etcdserver: corrupt cluster")):
		s.Sign, s.Trouble = raftdiag.StorageBroken, raftdiag.Corrupted
	case l.notReached(err):
		s.Sign, s.Way, s.What = raftdiag.LinkDown, raftdiag.Outbound, raftdiag.ClientLink
	default:
		return false
	}
	return true
}

// etcdUnavailable reads why a client of etcd up to 3.3 got no answer: the endpoint
// knows no leader, or cannot be reached.
func etcdUnavailable(l *line) bool {
	if !bytes.Contains(l.msg, []byte(" has no leader")) {
		return etcdNotReached(l)
	}
	s := l.ev.Symptom
	s.Sign, s.Way, s.Trouble, s.What = raftdiag.NoLeaderKnown, raftdiag.AnyWay, raftdiag.NoTrouble, raftdiag.ClientRequest
	return true
}

// etcdNotReached reads which endpoint a client could not connect to, and why.
func etcdNotReached(l *line) bool { return l.notReached(l.msg) }

func (l *line) notReached(text []byte) bool {
	addr, err := dialed(text)
	s := l.ev.Symptom
	s.Peer, s.Trouble = nil, troubleOf(err)
	return len(addr) > 0 && l.fill("peer", addr) && s.Trouble != raftdiag.Cancelled && s.Trouble != raftdiag.Closed
}

// dialed finds the address that a program could not connect to and the error behind
// it, in Go's words: dial tcp 10.0.0.2:6222: connect: connection refused.
func dialed(text []byte) (addr, err []byte) {
	_, rest, _ := bytes.Cut(text, []byte("dial tcp "))
	if from, to, ok := bytes.Cut(rest, []byte("->")); ok && bytes.IndexByte(from, ' ') < 0 {
		rest = to
	}
	addr, err, ok := bytes.Cut(rest, []byte(": "))
	if !ok || bytes.IndexByte(addr, ' ') >= 0 { // lookup: the name has no address
		return nil, nil
	}
	return addr, err
}
