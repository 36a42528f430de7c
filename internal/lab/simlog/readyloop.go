package simlog

import (
	"fmt"
	"log/slog"
	"regexp"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// printReadyLoop renders events in the voice text.
func (l *Style) printReadyLoop(events []NodeEvent) (lines []Line) {
	loops := map[uint64]*ReadyLoop{}
	for i := range events {
		w := &events[i]
		if loops[w.Node] == nil {
			loops[w.Node] = &ReadyLoop{}
		}

		text := loops[w.Node].Text(&w.Event)
		if header, row, ok := strings.Cut(text, "\n"); ok {
			lines = append(lines, Line{Node: w.Node, Time: w.Time, Kind: w.Kind, Event: &w.Event, Text: header}, w.line(row))
		} else if text != "" {
			lines = append(lines, w.line(text))
		}
	}

	if l.Total {
		totals(lines)
	}
	for i := range lines {
		lines[i].Text = l.prefix(lines[i])
	}
	return lines
}

// totals appends the number of following messages to each header.
func totals(lines []Line) {
	for i := range lines {
		h := &lines[i]
		if !strings.HasPrefix(h.Text, "Outgoing messages from ") {
			continue
		}

		n := 0
		for _, m := range lines[i+1:] {
			if m.Node != h.Node {
				continue
			}
			if !strings.HasPrefix(m.Text, "  Message ") {
				break
			}
			n++
		}
		h.Text += fmt.Sprintf(" total=%d", n)
	}
}

var (
	typeField = regexp.MustCompile(`\b(type|msg_type)=(Msg\w+)`)
	rowField  = regexp.MustCompile(`^  Message (\d+):`)
	rustType  = map[string]model.MessageType{
		"MsgPropose": model.MsgProp, "MsgAppend": model.MsgApp, "MsgAppendResponse": model.MsgAppResp,
		"MsgRequestVote": model.MsgVote, "MsgRequestVoteResponse": model.MsgVoteResp, "MsgSnapshot": model.MsgSnap,
		"MsgHeartbeatResponse": model.MsgHeartbeatResp, "MsgRequestPreVote": model.MsgPreVote,
		"MsgRequestPreVoteResponse": model.MsgPreVoteResp,
	}
)

// prefix applies the style's vocabulary and line prefix to a text line.
func (l *Style) prefix(line Line) string {
	text := line.Text
	if l.Types != "rs" {
		text = typeField.ReplaceAllStringFunc(text, func(s string) string {
			key, name, _ := strings.Cut(s, "=")
			t, ok := rustType[name]
			if !ok {
				if t, ok = model.MessageTypeByName(name); !ok {
					return s
				}
			}
			if l.Types == "number" {
				return fmt.Sprintf("%s=%d", key, uint8(t))
			}
			return key + "=" + t.String()
		})
	}

	if l.Msg {
		text = rowField.ReplaceAllString(text, "  Msg[$1]:")
	}
	if l.Under {
		text = strings.Replace(text, "unstable entries=", "unstable_entries=", 1)
	}

	if l.Topics && line.Kind == model.Committed {
		group := line.Event.Group
		i := strings.LastIndexByte(group, '-')
		text = fmt.Sprintf("Committed entries ready for application node_id=%d topic=%s partition=%s count=%d first_index=%d last_index=%d",
			line.Event.Node, group[:i], group[i+1:], line.Event.Count, line.Event.First, line.Event.Last)
	}

	level, target := slog.LevelInfo, "app::raft::replica"
	switch line.Kind {
	case model.SendFailed, model.StepFailed, model.StorageFailed, model.ApplyFailed:
		level, target = slog.LevelError, "app::raft::transport"
	case model.ProposalDropped, model.ProposalTimedOut, model.Slow:
		level = slog.LevelWarn
	case model.Panicked:
		return text
	}
	return l.wrap(line.Node, line.Event.Time, level, target, text)
}

// wrap formats text as a record of the style's logger.
func (l *Style) wrap(node uint64, when model.Stamp, level slog.Level, target, text string) string {
	f := textFormats[l.Prefix]
	switch {
	case f.Time != "":
	case l.Grain == time.Second:
		f.Time = Seconds
	case l.Grain == time.Millisecond:
		f.Time = Milliseconds
	default:
		f.Time = Microseconds
	}
	return f.Sprint(Record{Time: when.Time(), Level: level, Logger: target, Tag: fmt.Sprintf("%02d", 2+node%7), Text: text})
}
