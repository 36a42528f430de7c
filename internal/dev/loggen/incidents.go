package loggen

import (
	"bufio"
	"bytes"
	"fmt"
	"io"
	"time"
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
		l.say(1, "sending message", appendFields, Nodes+1+i, l.term, l.commit, 0)
	}
	for range lostBeats {
		l.beat(false)
	}
	return text.Bytes()
}

const (
	appendFields = `,"peer":%d,"type":"AppendEntries","term":%d,"prev_log_index":%d,"entries":%d,"commit":%[3]d`
	replyFields  = `,"peer":%d,"type":"AppendEntriesReply","term":%d,"success":true`
	voteFields   = `,"peer":%d,"type":"RequestVote","term":%d,"last_log_index":%d`
	grantFields  = `,"peer":%d,"type":"RequestVoteReply","term":%d,"granted":true`
)

// An incidentLog is the log of a cluster that node 1 leads.
type incidentLog struct {
	out          io.Writer
	size         int64
	line         []byte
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
		l.say(1, "proposing", "")
	}

	for peer := 2; peer <= Nodes; peer++ {
		l.say(1, "sending message", appendFields, peer, l.term, l.commit, l.last-l.commit)
		l.say(peer, "received message", appendFields, 1, l.term, l.commit, l.last-l.commit)
		l.say(peer, "sending message", replyFields, 1, l.term)
		if isHeard {
			l.say(1, "received message", replyFields, peer, l.term)
			l.say(1, "progress", `,"peer":%d,"match":%d`, peer, l.last)
		}
	}

	if isHeard && l.last > l.commit {
		l.commit = l.last
		l.say(1, "committed", `,"commit":%d`, l.commit)
	}

	l.beats++
	l.now += time.Second / beatsPerSecond
}

func (l *incidentLog) elect() {
	l.term++
	for peer := 2; peer <= Nodes; peer++ {
		l.say(1, "sending message", voteFields, peer, l.term, l.last)
		l.say(peer, "received message", voteFields, 1, l.term, l.last)
		l.say(peer, "sending message", grantFields, 1, l.term)
		l.say(1, "received message", grantFields, peer, l.term)
	}
}

func (l *incidentLog) say(node int, message, fields string, args ...any) {
	l.now += 10 * time.Microsecond
	at := time.Date(2026, 3, 4, 0, 0, 0, 0, time.UTC).Add(l.now).Format("2006-01-02T15:04:05.000000Z")

	l.line = fmt.Appendf(l.line[:0], `{"time":%q,"level":"INFO","msg":%q,"node":%d`, at, message, node)
	l.line = append(fmt.Appendf(l.line, fields, args...), "}\n"...)
	l.size += int64(len(l.line))
	_, _ = l.out.Write(l.line) // Flush reports the error
}
