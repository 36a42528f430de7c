package simapp

import (
	"fmt"
	"log/slog"
	"math/rand/v2"
	"slices"
	"strings"

	"go.etcd.io/raft/v3/raftpb"

	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/internal/lab/simlog"
)

// Noise is a set of the kinds of line that a program logs besides its statements. Each resembles a line about Raft, and none
// may change what the statements say.
type Noise uint8

// The kinds of noise.
const (
	ReadyDumps     Noise = 1 << iota // each outgoing message, whole, before it is sent
	DebugPrints                      // each message once more, in the author's words
	FollowerWrites                   // "Write at 3" for each entry that a follower receives
	Chat                             // "sending message" between users
	GitCommits                       // commit=3f2a9c1
	OtherNodes                       // nodes of a scheduler and of a cache
)

// noises has the name of each kind, and the lines that it adds in front of a node's statement.
var noises = []struct {
	is     Noise
	name   string
	before func(rng *rand.Rand, node simlog.NodeID, l *Line) []*Line
}{
	{ReadyDumps, "ready-dumps", dumpReady},
	{DebugPrints, "debug-prints", printMessage},
	{FollowerWrites, "follower-writes", printWrites},
	{Chat, "chat", chat},
	{GitCommits, "git-commits", printGitCommit},
	{OtherNodes, "other-nodes", printOtherNodes},
}

// DrawNoise returns about half of the kinds. Any six consecutive seeds have all of them.
func DrawNoise(seed uint64) Noise {
	rng := rand.New(rand.NewPCG(seed, noiseStream))
	set := noises[seed%uint64(len(noises))].is
	for _, n := range noises {
		if oneIn(rng, 3) {
			set |= n.is
		}
	}
	return set
}

// String lists the names of the kinds.
func (set Noise) String() string {
	var names []string
	for _, n := range noises {
		if set&n.is != 0 {
			names = append(names, n.name)
		}
	}
	return "[" + strings.Join(names, " ") + "]"
}

// AddNoise returns the logs with other lines mixed in. Each has the time of the next statement, so no log gets longer in time.
func (logs Logs) AddNoise(seed uint64, set Noise) (noisy Logs) {
	rng := rand.New(rand.NewPCG(seed, noiseStream))
	for _, log := range logs {
		var lines []*Line
		for _, l := range log.Lines {
			for _, n := range noises {
				if set&n.is != 0 && l.Stage != nil {
					lines = append(lines, n.before(rng, log.Node, l)...)
				}
			}
			lines = append(lines, l)
		}
		noisy = append(noisy, Log{log.Node, lines})
	}
	return noisy
}

// AddTexts returns the logs with each of some texts in front of a few statements of each node. The program's logger prints them.
func (logs Logs) AddTexts(seed uint64, texts []string) (noisy Logs) {
	const times = 2
	rng := rand.New(rand.NewPCG(seed, noiseStream))
	for _, log := range logs {
		lines := slices.Clone(log.Lines)
		for _, text := range slices.Repeat(texts, times) {
			if at := rng.IntN(len(lines) + 1); at < len(lines) && lines[at].Stage != nil {
				lines = slices.Insert(lines, at, lines[at].printf("%s", text)...)
			}
		}
		noisy = append(noisy, Log{log.Node, lines})
	}
	return noisy
}

// printf returns a line of text with the time of l.
func (l *Line) printf(format string, args ...any) []*Line {
	other := NewLine(l.Time, nil, nil)
	other.Format, other.Args = format, args
	return []*Line{other}
}

// record returns a line with fields and the time of l.
func (l *Line) record(text string, attrs ...slog.Attr) []*Line {
	other := NewLine(l.Time, nil, nil)
	other.Format, other.Attrs = text, attrs
	return []*Line{other}
}

func dumpReady(_ *rand.Rand, node simlog.NodeID, l *Line) []*Line {
	if l.Stage != stage.Sending {
		return nil
	}

	f := l.Fields
	if m, ok := f[stage.Raft].(raftpb.Message); ok {
		return l.printf("%v handle ready {SoftState:<nil> Entries:[] CommittedEntries:[] Messages:[%+v] MustSync:false}", node, m)
	}
	return l.printf("%v handle ready {Messages:[{Type:%v From:%v To:%v Term:%v%s}]}",
		node, f[stage.MessageType], node, f[stage.Peer], f[stage.Term], l.describeFields(" %s:%v"))
}

// goNames has the names that the paper's fields have in Go.
var goNames = map[stage.Key]string{
	stage.PrevLogIndex: "PrevLogIndex", stage.PrevLogTerm: "PrevLogTerm", stage.Entries: "Entries", stage.Commit: "LeaderCommit",
	stage.Success: "Success", stage.Match: "MatchIndex", stage.LastLogIndex: "LastLogIndex", stage.LastLogTerm: "LastLogTerm",
	stage.Granted: "VoteGranted", stage.LastIncludedIndex: "LastIncludedIndex", stage.LastIncludedTerm: "LastIncludedTerm",
}

// describeFields formats each name and value that a message has by its type.
func (l *Line) describeFields(format string) (text string) {
	for _, key := range simlog.TypeNamed(l.Fields[stage.MessageType]).Keys {
		if value, ok := l.Fields[key]; ok {
			text += fmt.Sprintf(format, goNames[key], value)
		}
	}
	return text
}

func printMessage(_ *rand.Rand, node simlog.NodeID, l *Line) []*Line {
	f := l.Fields
	switch {
	case f[stage.MessageType] == nil:
	case l.Stage == stage.Sending:
		return l.printf("[%v] send %v to %v, term %v%s", node, f[stage.MessageType], f[stage.Peer], f[stage.Term], l.describeFields(", %s %v"))
	case l.Stage == stage.Received:
		return l.record(fmt.Sprint("got ", f[stage.MessageType]),
			slog.Any("node", node), slog.Any("from", f[stage.Peer]), slog.Any("term", f[stage.Term]))
	}
	return nil
}

func printWrites(_ *rand.Rand, _ simlog.NodeID, l *Line) (lines []*Line) {
	if count, ok := l.Fields[stage.Entries].(int64); ok && l.Stage == stage.Received {
		for i := range count {
			lines = append(lines, l.printf("Write at %d", l.Fields[stage.PrevLogIndex].(int64)+1+i)...)
		}
	}
	return lines
}

func chat(rng *rand.Rand, node simlog.NodeID, l *Line) []*Line {
	if !oneIn(rng, 10) {
		return nil
	}

	text, from, to := pick(rng, stage.Sending, stage.Received).Text, pick(rng, "alice", "bob"), pick(rng, "carol", "dave")
	if oneIn(rng, 2) {
		return l.record(text, slog.Any("from", from), slog.Any("to", to), slog.Any("room", "general"))
	}
	return l.record(text, slog.Any("node", node), slog.Any("peer", to), slog.Any("type", pick(rng, "text", "typing")))
}

func printGitCommit(rng *rand.Rand, node simlog.NodeID, l *Line) []*Line {
	switch {
	case l.Stage == stage.Starting:
		return l.record("build info", slog.Any("node", node), slog.Any("commit", "3f2a9c1"), slog.Any("branch", "main"))
	case oneIn(rng, 40):
		return l.record(pick(rng, "configuration reloaded", "committed"), slog.Any("repository", "settings"),
			slog.Any("commit", pick(rng, "3f2a9c1", "4815162", "9e01b7d")))
	}
	return nil
}

func printOtherNodes(rng *rand.Rand, _ simlog.NodeID, l *Line) []*Line {
	switch rng.IntN(60) {
	case 0:
		return l.record("pod scheduled", slog.Any("node", pick(rng, "ip-10-0-3-7", "ip-10-0-4-2")), slog.Any("pod", "web-5d9c"))
	case 1:
		return l.record("heartbeat sent", slog.Any("node", "cache-1"), slog.Any("peer", pick(rng, "cache-2", "cache-3")))
	case 2:
		return l.printf("node %d joined the cache ring", 90+rng.IntN(3))
	}
	return nil
}
