package simlog

import (
	"iter"
	"log/slog"
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

// A Stream is all that the nodes of a run could log.
type Stream struct {
	Events    []NodeEvent  // in the order of emission
	Library   []LoggerLine // the Raft library's own lines
	Transport []LoggerLine // each message where it is sent and received

	Nodes            []uint64
	HasSeveralGroups bool // so that lines must name their group
}

// A NodeEvent is an event with its node and its one-based sequence number on that node.
type NodeEvent struct {
	Node   uint64
	Number int
	model.Event
}

// A LoggerLine is a line from the logger of the Raft library or the transport.
type LoggerLine struct {
	Node  uint64
	After int         // the number of events that precede it
	Time  model.Stamp // by the node's clock
	Group string
	Level slog.Level
	Text  string
}

// withLibrary yields the library's lines and the events in their order. One of each pair is nil.
func (s *Stream) withLibrary(hasDebug bool) iter.Seq2[*LoggerLine, *NodeEvent] {
	return func(yield func(*LoggerLine, *NodeEvent) bool) {
		rest := s.Library
		for i := 0; i <= len(s.Events); i++ {
			for ; len(rest) > 0 && rest[0].After <= i; rest = rest[1:] {
				isShown := hasDebug || rest[0].Level > slog.LevelDebug
				if isShown && !yield(&rest[0], nil) {
					return
				}
			}
			if i < len(s.Events) && !yield(nil, &s.Events[i]) {
				return
			}
		}
	}
}

// A Line is a log line with its node, and the event or the statement that it renders.
type Line struct {
	Node      uint64
	Time      model.Stamp // by the node's clock
	Number    int         // see NodeEvent; 0 for a header, and for a line that continues a record
	Kind      model.Kind
	Event     *model.Event
	Statement *Statement
	Text      string
}

func (w *NodeEvent) line(text string) Line {
	return Line{Node: w.Node, Time: w.Time, Number: w.Number, Kind: w.Kind, Event: &w.Event, Text: text}
}

// appendSplit appends a record whose text may have several lines.
func appendSplit(lines []Line, l Line) []Line {
	for text := range strings.SplitSeq(l.Text, "\n") {
		l.Text = text
		lines = append(lines, l)
		l.Number = 0
	}
	return lines
}
