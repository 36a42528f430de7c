package rules

import (
	"bytes"
	"strings"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/scan"
)

// readAddressList reads a comma-separated list of member addresses.
func (l *line) readAddressList(s []byte) {
	if len(s) == 0 {
		return
	}
	l.fill("text", s)
	for w := range bytes.SplitSeq(s, []byte(",")) {
		w = bytes.Trim(w, " .<>[]")
		if addr, learner := bytes.CutSuffix(w, []byte("/learner")); bytes.IndexByte(addr, ':') > 0 && bytes.IndexByte(addr, ' ') < 0 {
			l.member(learner, addr)
		}
	}
}

// trimPeerPunctuation takes the colon or the full stop off the peer's address.
func trimPeerPunctuation(l *line) bool {
	peer := l.ev.Symptom.Peer
	for i, w := range peer {
		peer[i] = l.p.Names.String(bytes.TrimRight([]byte(w), ":."))
	}
	return true
}

// readDgraphReady reads how long a step took, and whether the disk was at fault.
func readDgraphReady(l *line) bool {
	if disk := l.get("disk"); len(disk) > 0 {
		l.ev.Symptom.Sign = model.DiskSlow
		return l.fill("dur", disk)
	}
	slow, _, _ := bytes.Cut(l.get("slow"), []byte(". "))
	return l.fill("dur", bytes.TrimRight(slow, ". "))
}

// isOfDqlite accepts a failed assertion only if it is in a file of dqlite's Raft library.
func isOfDqlite(l *line) bool {
	return scan.BeginsWord([]string{"raft", "replication", "election", "recv", "uv_", "progress", "membership"}, l.get("file"))
}

// markFatalAsDeath turns the symptom into a process exit if the line is logged at fatal level.
func markFatalAsDeath(l *line) bool {
	if l.Level == model.Fatal {
		if l.ev.Symptom.What == "" {
			l.ev.Symptom.What = l.ev.Symptom.Sign.String()
		}
		l.ev.Symptom.Sign = model.Died
		l.replaceText(l.Msg)
	}
	return true
}

// dialed extracts the address and the cause from a Go dial error: "dial tcp 10.0.0.2:6222: connect: connection refused".
func dialed(text []byte) (addr, err []byte) {
	_, rest, _ := bytes.Cut(text, []byte("dial tcp "))
	if from, to, ok := bytes.Cut(rest, []byte("->")); ok && bytes.IndexByte(from, ' ') < 0 {
		rest = to
	}
	addr, err, ok := bytes.Cut(rest, []byte(": "))
	if !ok || bytes.IndexByte(addr, ' ') >= 0 { // a failed DNS lookup has no address
		return nil, nil
	}
	return addr, err
}

// markNoise marks the line as recognised but irrelevant.
func (l *line) markNoise() bool {
	l.ev.Symptom.Sign = model.NoiseLine
	return true
}

// ignoreReplicaStart keeps only the members of a line on which a replica starts: its process was already running.
func (l *line) ignoreReplicaStart() {
	if s := l.ev.Symptom; s.Sign == model.StartedUp {
		s.Sign = model.NoiseLine
		if l.ev.Has(model.HasConfig) {
			s.Sign = model.Membership
		}
	}
}

// convertEvent returns a hook that converts a symptom to an event of the logging node, with only the fields in keep.
func convertEvent(kind model.Kind, keep model.Field) hook {
	return func(l *line) bool {
		e := l.ev
		if e.Set&keep == 0 {
			return false
		}
		convertSymptom(e, kind, keep)
		return true
	}
}

// convertSymptom turns a symptom into an event of another kind.
func convertSymptom(e *model.Event, kind model.Kind, keep model.Field) {
	if self := e.Symptom.Self; e.Node == 0 && len(self) > 0 {
		if n, ok := ascii.ParseUint([]byte(self[0])); ok {
			e.Node = model.NodeID(n)
		}
	}
	e.Kind, e.Symptom = kind, nil
	e.Set &= keep
}

// isKilledServer reports whether the line is about a program that runs a Raft node.
func isKilledServer(l *line) bool {
	program, _, _ := strings.Cut(string(l.get("program")), "@")
	switch strings.TrimSuffix(strings.TrimRight(program, "-0123456789"), "-server") {
	case "etcd", "etcd-member", "consul", "nomad", "vault", "openbao", "nats", "k3s", "rke2", "tikv", "pd", "cockroach",
		"rabbitmq", "redpanda", "rqlited", "nacos", "clickhouse-keeper", "ovn-ovsdb-server-nb", "ovn-ovsdb-server-sb":
		return l.fill("what", []byte(program)) && l.fill("text", l.Msg)
	}
	return false
}

// readLastWords takes the text and the error class from a process's exit message.
func readLastWords(l *line) bool {
	l.p.SetText(l.ev, l.Msg)
	if t := scan.Trouble(l.Msg); t != model.UnclearTrouble {
		l.ev.Symptom.Trouble = t
	}
	return true
}
