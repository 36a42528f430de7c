package rules

import (
	"bytes"
	"time"

	"github.com/raftdiag/raftdiag/parser/internal/ascii"
)

// readConsulServer reads a server as Consul and Nomad print it:
//
//	server2 (Addr: tcp/10.0.0.2:8300) (DC: dc1)
//
// Nomad 1.11 has fields for the name and the address.
func readConsulServer(l *line) bool {
	if name, addr := l.get("name"), l.get("addr"); name != nil && addr != nil {
		return l.fill("peer", name) && l.fill("peer", addr)
	}

	s := l.get("server")
	if s == nil { // older versions have it in the message
		i := bytes.Index(l.Msg, []byte("server "))
		if i < 0 {
			return false
		}
		s = l.Msg[i+len("server "):]
	}

	name, rest, ok := bytes.Cut(s, []byte(" (Addr: "))
	if !ok || bytes.IndexByte(name, ' ') >= 0 {
		return false
	}

	l.fill("peer", name)
	addr, _, _ := bytes.Cut(rest, []byte(")"))
	l.fill("peer", bytes.TrimPrefix(addr, []byte("tcp/")))
	return true
}

// readExpectedPeers reads the addresses with which a cluster is bootstrapped.
func readExpectedPeers(l *line) bool {
	for _, addr := range bytes.Split(l.get("peers"), []byte(",")) {
		l.member(false, addr)
	}
	return true
}

// readVaultConfig reads the node ID and the election timeout from a dump of the Raft configuration struct.
func readVaultConfig(l *line) bool {
	_, rest, ok := bytes.Cut(l.get("config"), []byte(`LocalID:"`))
	if !ok {
		return false
	}

	id, _, ok := bytes.Cut(rest, []byte(`"`))
	if ok {
		l.fill("self", id)
	}

	setting := func(name string) uint64 {
		_, rest, _ := bytes.Cut(l.get("config"), []byte(name+":"))
		n, _ := ascii.ReadUint(rest)
		return n
	}

	// Without a leader for the heartbeat timeout, a follower campaigns. Vault waits three times
	// as long for its first leader, and prints that; the lease is always half the usual time.
	timeout := setting("HeartbeatTimeout")
	if timeout == 6*setting("LeaderLeaseTimeout") {
		timeout /= 3
	}

	l.ev.Symptom.Election = time.Duration(timeout)
	return ok
}

// readRqliteServers reads the servers with which a cluster is bootstrapped.
func readRqliteServers(l *line) bool {
	l.readServers(l.get("servers"))
	return true
}
