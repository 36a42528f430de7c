package simlog

import (
	"cmp"
	"fmt"
	"log/slog"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/eventlog"
	"github.com/raftdiag/raftdiag/model"
)

// An ownStyle is the log format of a hand-written Raft, which no format file or built-in dialect describes.
// Like real programs, all of them log fewer events and fields than the reference cluster.
type ownStyle struct {
	Name, Doc string

	format   Format
	message  Notation
	sent     string // formats of the peer and the message
	received string
	replied  string // in place of sent, if responses have no recipient

	isCamelCase  bool
	isOneProcess bool // the nodes share a file and a clock, and are numbered from S0
}

// OwnStyles print lines like these:
//
//	012345 S2 -> S0 RequestVote term=2 lastLogIndex=4 lastLogTerm=1
//	14:12:51.229 [raft-worker] DEBUG c.ferry.raft.Server - Sending AppendEntriesReply[term=2, success=true, matchIndex=2]
//	[node 3] send to 1: AppendEntries {
//	    term: 2,
var OwnStyles = []*ownStyle{{
	Name: "own-counter",
	Doc: "a custom Raft, logged as in university labs: all nodes in one file, a counter as the timestamp, " +
		"nodes numbered from S0, free text",
	format: Format{Pattern: "%g %c %m%f", Fields: logfmt}, message: logfmt,
	sent: "-> %s %s", received: "<- %s %s", isCamelCase: true, isOneProcess: true,
}, {
	Name:    "own-record",
	Doc:     "a custom Raft in Java: times without a date, messages as records, responses without a recipient",
	format:  Format{"%t [raft-worker] %l c.ferry.raft.Server - %m%f", TimeOfDay, upperCase, logfmt},
	message: Notation{Open: "[", Close: "]", Assign: "=", Separator: ", "},
	sent:    "Sending %[2]s to %[1]s", received: "Received %[2]s from %[1]s", replied: "Sending %[2]s", isCamelCase: true,
}, {
	Name:    "own-debug",
	Doc:     "a custom Raft in Rust: no timestamps, messages in multi-line Debug format",
	format:  Format{Pattern: "[node %c] %m%f", Fields: logfmt},
	message: Notation{Open: " {\n    ", Close: ",\n}", Assign: ": ", Separator: ",\n    "},
	sent:    "send to %s: %s", received: "recv from %s: %s",
}}

// PrintOwn prints the events as a hand-written Raft would. It sets the style's voice and layout.
func (s *Stream) PrintOwn(own *ownStyle, style *Style) []Line {
	style.Voice = own.Name
	if own.isOneProcess {
		style.Layout = Merged
	} else if style.Layout == Merged {
		style.Layout = FilePerNode // merged lines would not identify their node
	}

	p := &ownPrinter{ownStyle: own, stream: s, nodes: slices.Clone(s.Nodes)}
	p.begin, p.states = map[uint64]model.Stamp{}, map[string]*NodeEvent{}
	for i := range s.Events {
		p.event = &s.Events[i]
		p.printEvent(p.event)
	}
	return p.lines
}

type ownPrinter struct {
	*ownStyle
	stream *Stream
	event  *NodeEvent
	lines  []Line

	nodes  []uint64               // with those last that are mentioned but have no log
	begin  map[uint64]model.Stamp // of each node's log, by its own clock
	now    time.Duration          // since then, on the clock that all share
	states map[string]*NodeEvent  // the newest one, by node and group
}

func (p *ownPrinter) printEvent(e *NodeEvent) {
	switch e.Kind {
	case model.Booted:
		p.print("starting server "+p.name(e.Node), "term", e.Term, "last_log_index", e.Last, "commit_index", e.Commit)
	case model.Stopped:
		p.print("shutting down")
	case model.State:
		p.printState(e)
	case model.ProgressRow:
		if uint64(e.Peer) != e.Node {
			p.print("progress of peer "+p.name(uint64(e.Peer)), "match_index", e.Match, "next_index", e.Next)
		}
	case model.Appended:
		p.print("appended entries", "last_log_index", e.Index)
	case model.Applied:
		p.print("applied entries", "last_applied", e.Index)
	case model.Proposed:
		p.print("new command", "index", e.Index, "term", e.Term)
	case model.ProposalDropped:
		p.print("proposal rejected: " + e.Text)
	case model.ProposalTimedOut:
		p.print("proposal timed out after " + e.Duration.String())
	case model.SendFailed:
		p.print("error sending to " + p.name(uint64(e.To)) + ": " + e.Text)
	case model.StorageFailed:
		p.print("error writing log: " + e.Text)
	case model.Panicked:
		p.lines = appendSplit(p.lines, e.line("panic: "+e.Text))
	case model.Sent:
		p.printMessage(p.sent, e.To)
	case model.Received:
		p.printMessage(p.received, e.From)
	}
}

// printState prints what has changed since the node's last state.
func (p *ownPrinter) printState(e *NodeEvent) {
	key := fmt.Sprint(e.Node, " ", e.Group)
	was := p.states[key]
	p.states[key] = e

	if was == nil || e.Role != was.Role || e.Term != was.Term {
		p.print("became "+strings.ToLower(e.Role.String()), "term", e.Term)
	}
	if was != nil && e.Commit != was.Commit {
		p.print("committed", "commit_index", e.Commit)
	}
}

func (p *ownPrinter) printMessage(format string, peer model.NodeID) {
	t := TypeOf(&p.event.Message)
	if t == nil {
		return
	}
	if p.event.Kind == model.Sent && strings.HasSuffix(t.Name, "Reply") {
		format = cmp.Or(p.replied, format)
	}

	var fields []slog.Attr
	for key, value := range messageFields(&p.event.Message) {
		fields = append(fields, slog.Attr{Key: p.spell(cmp.Or(paperKeys[key.String()], key.String())), Value: value})
	}
	p.print(fmt.Sprintf(format, p.name(uint64(peer)), p.message.Append([]byte(t.Name), fields)))
}

// paperKeys has the paper's names for the keys that the documented statements shorten.
var paperKeys = map[string]string{"commit": "leader_commit", "match": "match_index", "granted": "vote_granted"}

// print prints a record of the current event, with alternating keys and numbers.
func (p *ownPrinter) print(text string, pairs ...any) {
	e := p.event
	if _, ok := p.begin[e.Node]; !ok {
		p.begin[e.Node] = e.Time
	}
	p.now = max(p.now, time.Duration(e.Time-p.begin[e.Node]))

	if p.stream.HasSeveralGroups && e.Group != "" {
		text = "[group=" + e.Group + "] " + text
	}
	counter := fmt.Sprintf("%06d", p.now/(100*time.Microsecond))
	r := Record{Time: e.Time.Time(), Level: eventlog.LevelOf(e.Kind), Logger: p.name(e.Node), Tag: counter, Text: text}
	for pair := range slices.Chunk(pairs, 2) {
		r.Fields = append(r.Fields, slog.Any(p.spell(pair[0].(string)), pair[1]))
	}
	p.lines = appendSplit(p.lines, e.line(p.format.Sprint(r)))
}

func (p *ownPrinter) name(node uint64) string {
	if !p.isOneProcess {
		return fmt.Sprint(node)
	}
	if !slices.Contains(p.nodes, node) {
		p.nodes = append(p.nodes, node)
	}
	return fmt.Sprint("S", slices.Index(p.nodes, node))
}

var laterWord = regexp.MustCompile(`_.`)

// spell returns a key of snake case in the style's case.
func (s *ownStyle) spell(key string) string {
	if !s.isCamelCase {
		return key
	}
	return laterWord.ReplaceAllStringFunc(key, func(start string) string { return strings.ToUpper(start[1:]) })
}
