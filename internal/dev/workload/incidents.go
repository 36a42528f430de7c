package workload

import (
	"bufio"
	"bytes"
	"io"
	"log/slog"
	"time"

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
	l := incidentLog{out: w, term: 1}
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
	l := incidentLog{out: &text, term: 1}
	l.runUntil(0)

	for i := range n {
		l.message(1, "sending message", Nodes+1+i, "AppendEntries", l.appendFields(0)...)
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
	fields       []slog.Attr
	beats        int
	now          time.Duration
	term         int
	last, commit int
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
		l.say(1, "proposing")
	}

	for peer := 2; peer <= Nodes; peer++ {
		l.exchange(peer, "AppendEntries", l.appendFields(l.last-l.commit), slog.Bool("success", true), isHeard)
		if isHeard {
			l.say(1, "progress", slog.Int("peer", peer), slog.Int("match", l.last))
		}
	}

	if isHeard && l.last > l.commit {
		l.commit = l.last
		l.say(1, "committed", slog.Int("commit", l.commit))
	}

	l.beats++
	l.now += time.Second / beatsPerSecond
}

func (l *incidentLog) elect() {
	l.term++
	for peer := 2; peer <= Nodes; peer++ {
		l.exchange(peer, "RequestVote", []slog.Attr{slog.Int("last_log_index", l.last)}, slog.Bool("granted", true), true)
	}
}

func (l *incidentLog) appendFields(entries int) []slog.Attr {
	return []slog.Attr{slog.Int("prev_log_index", l.commit), slog.Int("entries", entries), slog.Int("commit", l.commit)}
}

// exchange logs a request of the leader, and the peer's reply.
func (l *incidentLog) exchange(peer int, name string, request []slog.Attr, reply slog.Attr, isHeard bool) {
	l.message(1, "sending message", peer, name, request...)
	l.message(peer, "received message", 1, name, request...)
	l.message(peer, "sending message", 1, name+"Reply", reply)
	if isHeard {
		l.message(1, "received message", peer, name+"Reply", reply)
	}
}

func (l *incidentLog) message(node int, text string, peer int, name string, fields ...slog.Attr) {
	header := append(make([]slog.Attr, 0, 6), slog.Int("peer", peer), slog.String("type", name), slog.Int("term", l.term))
	l.say(node, text, append(header, fields...)...)
}

var incidentFormat = newSlogJSON(simlog.Microseconds)

func (l *incidentLog) say(node int, text string, fields ...slog.Attr) {
	l.now += 10 * time.Microsecond
	at := time.Date(2026, 3, 4, 0, 0, 0, 0, time.UTC).Add(l.now)
	l.fields = append(append(l.fields[:0], slog.Int("node", node)), fields...)

	l.line = append(incidentFormat.Append(l.line[:0], &simlog.Record{Time: at, Text: text, Fields: l.fields}), '\n')
	l.size += int64(len(l.line))
	_, _ = l.out.Write(l.line) // Flush reports the error
}
