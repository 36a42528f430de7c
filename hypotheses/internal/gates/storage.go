package gates

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/phrase"
	"github.com/raftdiag/raftdiag/internal/storageerr"
	"github.com/raftdiag/raftdiag/timeline"
)

// What logs with messages say of a node's storage.

// slowStorage files what a node says of its storage, over and over.
func (j *judgement) slowStorage(l *timeline.Lane) {
	lo, hi := l.Bounds()
	if p, ok := l.First(raftdiag.StorageFailed, lo, hi); ok {
		j.failedStorage(p)
		return
	}
	var slow []timeline.Proof
	for _, p := range l.All(raftdiag.Slow, lo, hi) {
		if isAboutStorage(p.Event().Text) {
			slow = append(slow, p)
		}
	}
	if len(slow) < j.pat.Rounds {
		j.slowWrites(l)
		return
	}
	first, last := slow[0], slow[len(slow)-1]
	j.slight(first, []cause{{"slow-disk", []raftdiag.NodeID{l.Node}, fmt.Sprintf("node %s's storage is slow, %s: %s took %s", l.Node, phrase.Times(len(slow)), first.Event().Text, first.Event().Duration),
		check.AddQuotes(j.quote(first, "the first time"), j.quote(last, "the last time")...)}}, fmt.Sprintf("node %s's storage is slow", l.Node))
}

// slowWrites files a node whose loop lets work wait for a heartbeat's time behind
// its writes, over and over, and not behind what needs no write. The node does
// not say so; its stamps do.
func (j *judgement) slowWrites(l *timeline.Lane) {
	t := l.Turns()
	if n := len(t.Slow); n < 2*j.pat.Rounds || 2*n < t.Writes || n < 4*t.Others {
		return
	}
	first, last := t.Slow[0], t.Slow[len(t.Slow)-1]
	j.slight(first, []cause{{"slow-disk", []raftdiag.NodeID{l.Node}, fmt.Sprintf("what arrives at node %s waits for %s behind its writes, %s, and heartbeats go every %s: its disk is slow for this cluster",
		l.Node, t.Wait.Round(time.Millisecond), phrase.Times(len(t.Slow)), t.Beat.Round(time.Millisecond)),
		check.AddQuotes(j.quote(first, "the first slow write"), j.quote(last, "the last slow write")...)}}, fmt.Sprintf("node %s's writes are slow", l.Node))
}

// failedStorage files an error of a node's storage. It cost no write only if commits follow
// in its own log, or the other voters are a quorum and commit.
func (j *judgement) failedStorage(p timeline.Proof) {
	l, text := p.Lane, p.Event().Text
	summary := fmt.Sprintf("node %s's storage failed: %s", l.Node, text)
	found := []cause{{storageCause(text), []raftdiag.NodeID{l.Node}, summary, j.cite(p, text)}}
	_, hi := l.Bounds()
	before, _ := l.CommitAt(p.I)
	after, _ := l.CommitAt(hi)
	if voters := j.allVoters(); after > before || j.canOthersCommit(l.Node, map[raftdiag.NodeID]timeline.Proof{l.Node: p}, &voters) {
		j.slight(p, found, fmt.Sprintf("node %s's storage failed, and a quorum went on", l.Node))
		return
	}
	role, _ := l.RoleAt(p.I)
	ep := j.plain(catalogue.NoQuorum, 0, p, role.Term, summary)
	j.settle(ep, found)
	j.leaveUnknown(ep, catalogue.Points, summary, "give the logs of all nodes up to a later time: they show whether a majority goes on", j.cite(p, text))
	ep.Impact = raftdiag.SlowedBy
}

// storageCause names what a storage's error speaks of.
func storageCause(text string) string {
	switch {
	case mentions(text, "space", "full"):
		return "disk-full"
	case storageerr.Of(text) == raftdiag.Corrupted, mentions(text, "unexpected eof", "crc", "cannot parse", "invalid page", "torn"):
		return "log-corrupt"
	case mentions(text, "timeout", "timed out", "deadline", "slow", "took", "stall"):
		return "slow-disk"
	}
	return "disk-failed"
}

func isAboutStorage(text string) bool {
	return mentions(text, "storage", "disk", "sync", "i/o", "append", "wal", "save")
}

// mentions reports whether a text has one of the words, which are in lower case.
func mentions(text string, words ...string) bool {
	text = strings.ToLower(text)
	return slices.ContainsFunc(words, func(w string) bool { return strings.Contains(text, w) })
}

// panicCauses reads what a panic says about the log.
func (j *judgement) panicCauses(n raftdiag.NodeID) []cause {
	l := j.t.Lane(n)
	if l == nil {
		return nil
	}
	p, ok := l.Panic()
	if !ok {
		return nil
	}
	text := strings.ToLower(p.Event().Text)
	who := []raftdiag.NodeID{n}
	switch {
	case strings.Contains(text, "tocommit(") && strings.Contains(text, "out of range"):
		return []cause{{"log-lost", who, fmt.Sprintf("node %s's log is shorter than what it acknowledged", n), j.cite(p, p.Event().Text)}}
	case storageerr.Of(text) == raftdiag.Corrupted, strings.Contains(text, "out of bound"), strings.Contains(text, "can't leave a non-joint config"):
		return []cause{{"log-corrupt", who, fmt.Sprintf("node %s's storage gave it what it cannot use", n), j.cite(p, p.Event().Text)}}
	case storageerr.Of(text) == raftdiag.DiskFull:
		return []cause{{"disk-full", who, fmt.Sprintf("node %s's disk is full", n), j.cite(p, p.Event().Text)}}
	}
	return nil
}
