package rules

import (
	"bytes"
	"strconv"
	"strings"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/internal/scan"
	"github.com/raftdiag/raftdiag/parser/status"
)

// nameCockroachReplicas qualifies the Raft library's IDs, which are unique only within a range: replica a of r12 becomes
// r12/10.
func nameCockroachReplicas(l *line) bool {
	if l.Envelope != envelope.CockroachDB {
		return true
	}

	s := l.ev.Symptom
	rng, _ := ascii.ReadUint(bytes.TrimPrefix([]byte(l.ev.Group), []byte("r")))
	if rng == 0 {
		return true
	}

	for _, list := range [...][]string{s.Self, s.Peer} {
		for i, w := range list {
			if id, n := ascii.ReadHex([]byte(w)); n > 0 && n == len(w) {
				list[i] = l.p.Names.String(envelope.ReplicaWord(rng, id))
			}
		}
	}

	l.ignoreReplicaStart()
	return true
}

// convertReplicaEvent returns a hook that converts a symptom to an event of the logging replica.
func convertReplicaEvent(kind model.Kind, keep model.Field) hook {
	return func(l *line) bool {
		if id, n := ascii.ReadHex(l.Record.Get("raft_id")); n > 0 && l.ev.Has(keep) {
			l.ev.Node = model.NodeID(id)
			convertSymptom(l.ev, kind, keep)
		}
		return true
	}
}

// readCockroachState reads {Lead:1 RaftState:StateLeader} or {Term:7 Vote:1 Commit:43}.
func readCockroachState(l *line) bool {
	id, n := ascii.ReadHex(l.Record.Get("raft_id"))
	if n == 0 {
		return true
	}

	var e model.Event
	scan.NestedState(l.get("state"), &e)
	e.Set &= model.HasTerm | model.HasVote | model.HasCommit | model.HasLead | model.HasRole
	if e.Set != 0 {
		e.Kind, e.Time, e.Writer, e.Group, e.Node = model.State, l.ev.Time, l.ev.Writer, l.ev.Group, model.NodeID(id)
		*l.ev = e
	}
	return true
}

// readCockroachReplica reads (n2,s2):2 out of the text.
func readCockroachReplica(l *line) bool {
	s := []byte(l.ev.Text)
	at := bytes.Index(s, []byte("(n"))
	if at < 0 {
		return true
	}

	node, replica, n := replicaIn(s[at:])
	if n == 0 {
		return true
	}

	l.ev.Set &^= model.HasText
	l.fillNumber("peer=n", node)
	if rng, _ := ascii.ReadUint(bytes.TrimPrefix([]byte(l.ev.Group), []byte("r"))); rng > 0 && replica > 0 {
		l.fill("peer", envelope.ReplicaWord(rng, replica))
	}
	return true
}

// replicaIn reads (n2,s2):2 at the start of s.
func replicaIn(s []byte) (node, replica uint64, n int) {
	i := 2
	node, w := ascii.ReadUint(s[i:])
	if w == 0 || !ascii.HasPrefix(s[i+w:], ",s") {
		return 0, 0, 0
	}

	i += w + 2
	if _, w = ascii.ReadUint(s[i:]); w == 0 || !ascii.HasPrefix(s[i+w:], ")") {
		return 0, 0, 0
	}

	i += w + 1
	if ascii.HasPrefix(s[i:], ":") {
		replica, w = ascii.ReadUint(s[i+1:])
		i += 1 + w
	}
	return node, replica, i
}

// readUnavailableReplica reads why a replica is unavailable, and the members of its range:
//
//	(n1,s1):1 unable to serve request to r12:/Table/5 [(n1,s1):1, (n2,s2):2, next=4, gen=8]: lost quorum (down: (n2,s2):2)
func readUnavailableReplica(l *line) bool {
	s := l.Msg
	if at := bytes.Index(s, []byte(" request to r")); at >= 0 {
		rest := s[at+len(" request to r"):]
		if n, w := ascii.ReadUint(rest); w > 0 && l.ev.Group == "" {
			l.ev.Group = l.p.Names.String(strconv.AppendUint([]byte{'r'}, n, 10))
		}

		if open := bytes.Index(rest, []byte("[(n")); open >= 0 {
			for list := rest[open+1:]; ascii.HasPrefix(list, "(n") && len(l.ev.Symptom.Members) < 64; {
				node, replica, n := replicaIn(list)
				if n == 0 || replica == 0 {
					break
				}
				list = list[n:]
				words := []string{"n" + strconv.FormatUint(node, 10), l.ev.Group + "/" + strconv.FormatUint(replica, 10)}
				isLearner := ascii.HasAnyPrefix(list, "LEARNER", "NON_VOTER")
				l.ev.Symptom.Members = append(l.ev.Symptom.Members, model.Member{Words: words, Learner: isLearner})
				end := bytes.Index(list, []byte(", "))
				if end < 0 {
					break
				}
				list = list[end+2:]
			}
		}
	}

	if node, _, n := replicaBefore(s, " unable to serve"); n > 0 && len(l.ev.Symptom.Self) == 0 {
		l.fillNumber("self=n", node)
	}

	text := s
	if at := bytes.Index(s, []byte("lost quorum")); at >= 0 {
		l.ev.Symptom.Sign, text = model.QuorumLost, s[at:]
		down := bytes.Index(text, []byte("(down: "))
		if down >= 0 && bytes.Count(text[down:], []byte("):")) == 1 { // one node is down: it is the peer
			if node, _, n := replicaIn(text[down+len("(down: "):]); n > 0 {
				l.fillNumber("peer=n", node)
			}
		}
	} else if at := bytes.Index(s, []byte("have been waiting ")); at >= 0 {
		text = s[at:]
		word, _, _ := bytes.Cut(s[at+len("have been waiting "):], []byte(" "))
		l.fill("dur", word)
	}

	if end := bytes.Index(text, []byte("; raft status: ")); end > 0 {
		l.readRangeStatus(s, text[end+len("; raft status: "):])
		text = text[:end]
	}

	l.replaceText(text)
	l.ev.Symptom.Trouble = model.NoTrouble
	return true
}

// readRangeStatus adds a status event from the JSON Raft status in the error and the list of replicas that are down.
func (l *line) readRangeStatus(s, text []byte) {
	var down []string
	if _, list, ok := bytes.Cut(s, []byte("(down: ")); ok {
		for ascii.HasPrefix(list, "(n") {
			node, _, n := replicaIn(list)
			if n == 0 {
				break
			}
			down = append(down, "n"+strconv.FormatUint(node, 10))
			list = bytes.TrimPrefix(list[n:], []byte(","))
		}
	}

	called := map[string]string{} // replica ID -> node
	for _, m := range l.ev.Symptom.Members {
		_, replica, _ := strings.Cut(m.Words[1], "/")
		called[replica] = m.Words[0]
	}

	if e := status.Within(text, model.CockroachDB, called, down); e != nil {
		e.Group, e.Time, e.Writer = l.ev.Group, l.ev.Time, l.ev.Writer
		l.p.Extra = append(l.p.Extra, item.Item{Event: *e, Row: -1, Dialect: dialect.Status})
	}
}

// replicaBefore reads the last replica that precedes words.
func replicaBefore(s []byte, words string) (node, replica uint64, n int) {
	end := bytes.Index(s, []byte(words))
	if end < 0 {
		return 0, 0, 0
	}
	if at := bytes.LastIndex(s[:end], []byte("(n")); at >= 0 {
		return replicaIn(s[at:end])
	}
	return 0, 0, 0
}

// readBreakerPeer reads a circuit breaker's peer from "rpc 10.0.0.1:26257->2" (older versions) or from the connection's
// tags.
func readBreakerPeer(l *line) bool {
	before, _, _ := bytes.Cut(l.Msg, []byte(": tripped"))
	before, _, _ = bytes.Cut(before, []byte(" tripped"))
	before, _, _ = bytes.Cut(before, []byte(" event:"))
	before, _, _ = bytes.Cut(before, []byte(": breaker"))
	if at := bytes.LastIndex(before, []byte("->")); at >= 0 {
		if n, ok := ascii.ParseUint(before[at+2:]); ok {
			l.fillNumber("peer=n", n)
		} else {
			l.fill("peer", before[at+2:])
		}
		return true
	}

	if v := l.Record.Get("rnode"); v != nil {
		l.fill("peer=n", v)
		l.fill("peer", l.Record.Get("raddr"))
		return true
	}

	if at := bytes.Index(before, []byte("[n")); at >= 0 {
		if n, w := ascii.ReadUint(before[at+2:]); w > 0 {
			l.fillNumber("peer=n", n)
		}
	}
	return len(l.ev.Symptom.Peer) > 0
}

// readGRPCAddress reads the address that gRPC could not reach: {Addr: "10.0.0.2:26257", ...} or {10.0.0.2:26257 <nil>}.
func readGRPCAddress(l *line) bool {
	for _, c := range l.captures {
		if c.Name != "text" {
			continue
		}
		word := bytes.TrimLeft(c.Value, "{")
		if _, rest, ok := bytes.Cut(word, []byte(`Addr: "`)); ok {
			word = rest
		}
		if end := bytes.IndexAny(word, `" ,}`); end >= 0 {
			word = word[:end]
		}
		l.fill("peer", word)
	}

	l.replaceText(l.get("err"))
	return true
}

// readDiskStall reads how long a write has been blocked.
func readDiskStall(l *line) bool { return readFirstDuration(l) && markFatalAsDeath(l) }

// readFirstDuration reads the first non-zero duration in the text.
func readFirstDuration(l *line) bool {
	words := bytes.Fields([]byte(l.ev.Text))
	for i, w := range words {
		w = bytes.Trim(w, "[](),;:")
		if len(w) == 0 || !ascii.IsDigit(w[0]) {
			continue
		}

		isSeconds := ascii.HasSuffix(w, "s") && ascii.IsDigit(ascii.At(w, len(w)-2))
		if isSeconds || ascii.HasSuffix(w, "ms") || ascii.HasSuffix(w, "µs") {
			if l.fill("dur", w) && l.ev.Duration > 0 {
				return true
			}
			l.ev.Set &^= model.HasDuration
			continue
		}

		if i+1 < len(words) && bytes.HasPrefix(words[i+1], []byte("second")) {
			l.fill("dur", append(append([]byte(nil), w...), 's'))
			return true
		}
	}
	return true
}
