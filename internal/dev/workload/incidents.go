package workload

import (
	"bufio"
	"bytes"
	"io"
	"time"

	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/internal/lab/simlog"
)

// IncidentSize is about how many bytes one incident takes, with the healthy time that ends it.
const IncidentSize = 28_000

// An incident lasts for four seconds, and three healthy ones follow.
const (
	beatsPerSecond = 3
	lostBeats      = 4 * beatsPerSecond
	healthyBeats   = 3 * beatsPerSecond
)

// Incidents returns one log of three nodes, in the documented statements, with one proposal a second. The replies to the leader
// are lost n times, at even intervals. Healthy time fills the log to at least size bytes.
func Incidents(n int, size int64) []byte { return formatIncidents(n, size, false) }

// Elections is like [Incidents], but each incident ends with an election, which node 1 wins again.
func Elections(n int, size int64) []byte { return formatIncidents(n, size, true) }

// WriteIncidents is like [Incidents], but does not hold the log in memory. It returns its size.
func WriteIncidents(to io.Writer, n int, size int64) (int64, error) {
	w := bufio.NewWriter(to)
	written := writeIncidents(w, n, size, false)
	return written, w.Flush()
}

func formatIncidents(n int, size int64, hasElections bool) []byte {
	text := bytes.NewBuffer(make([]byte, 0, size+IncidentSize))
	writeIncidents(text, n, size, hasElections)
	return text.Bytes()
}

func writeIncidents(w io.Writer, n int, size int64, hasElections bool) (written int64) {
	l := newIncidentLog(w)
	for i := range int64(n) {
		l.runUntil(size * (i + 1) / int64(n+1))
		for range lostBeats {
			l.beat(false)
		}
		if hasElections {
			l.elect()
		}
	}

	l.runUntil(size)
	return l.size
}

// Peers returns the log of one incident, whose leader also sends an append to each of n peers that never reply.
func Peers(n int) []byte {
	var text bytes.Buffer
	l := newIncidentLog(&text)
	l.runUntil(0)

	for i := range n {
		l.message(1, stage.Sending, simlog.NodeID(Nodes+1+i), "AppendEntries", l.appendFields(0))
	}
	for range lostBeats {
		l.beat(false)
	}
	return text.Bytes()
}

// An incidentLog is the log of a cluster that node 1 leads.
type incidentLog struct {
	out          io.Writer
	size         int64
	line         []byte
	printer      simlog.Printer
	beats        int
	now          time.Duration
	term         int64
	last, commit int64
}

func newIncidentLog(out io.Writer) *incidentLog {
	l := &incidentLog{out: out, term: 1}
	l.printer.Format = simlog.SlogJSON(simlog.Microseconds)
	return l
}

// runUntil logs healthy time, until the log has size bytes and the last incident is over.
func (l *incidentLog) runUntil(size int64) {
	for i := 0; i < healthyBeats || l.size < size; i++ {
		l.beat(true)
	}
}

// beat logs one append to each follower, with all uncommitted entries.
func (l *incidentLog) beat(isHeard bool) {
	if l.beats%beatsPerSecond == 0 {
		l.last++
		l.say(1, stage.Proposing, nil)
	}

	for peer := simlog.NodeID(2); peer <= Nodes; peer++ {
		l.exchange(peer, "AppendEntries", l.appendFields(l.last-l.commit), simlog.Fields{stage.Success: true}, isHeard)
		if isHeard {
			l.say(1, stage.Progress, simlog.Fields{stage.Peer: peer, stage.Match: l.last})
		}
	}

	if isHeard && l.last > l.commit {
		l.commit = l.last
		l.say(1, stage.Committed, simlog.Fields{stage.Commit: l.commit})
	}

	l.beats++
	l.now += time.Second / beatsPerSecond
}

func (l *incidentLog) elect() {
	l.term++
	for peer := simlog.NodeID(2); peer <= Nodes; peer++ {
		l.exchange(peer, "RequestVote", simlog.Fields{stage.LastLogIndex: l.last}, simlog.Fields{stage.Granted: true}, true)
	}
}

func (l *incidentLog) appendFields(entries int64) simlog.Fields {
	return simlog.Fields{stage.PrevLogIndex: l.commit, stage.Entries: entries, stage.Commit: l.commit}
}

// exchange logs a request of the leader, and the peer's reply.
func (l *incidentLog) exchange(peer simlog.NodeID, name string, request, reply simlog.Fields, isHeard bool) {
	l.message(1, stage.Sending, peer, name, request)
	l.message(peer, stage.Received, 1, name, request)
	l.message(peer, stage.Sending, 1, name+"Reply", reply)
	if isHeard {
		l.message(1, stage.Received, peer, name+"Reply", reply)
	}
}

// message logs one end of a message. It sets the keys of f that all types have.
func (l *incidentLog) message(node simlog.NodeID, s *stage.Stage, peer simlog.NodeID, name string, f simlog.Fields) {
	f[stage.Peer], f[stage.MessageType], f[stage.Term] = peer, name, l.term
	l.say(node, s, f)
}

func (l *incidentLog) say(node simlog.NodeID, s *stage.Stage, f simlog.Fields) {
	l.now += 10 * time.Microsecond
	at := time.Date(2026, 3, 4, 0, 0, 0, 0, time.UTC).Add(l.now)

	l.line = append(l.printer.Append(l.line[:0], node, &simlog.Statement{Time: at, Stage: s, Fields: f}), '\n')
	l.size += int64(len(l.line))
	_, _ = l.out.Write(l.line) // Flush reports the error
}
