package lab

import (
	"bytes"
	"encoding/json"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/tidwall/gjson"

	"github.com/raftdiag/raftdiag/internal/base/eventlog"
	"github.com/raftdiag/raftdiag/model"
)

// A Style is an application's log format and file layout, shared by all its nodes. Unlike a Damage, it loses no information.
type Style struct {
	Voice  string // text, slog, slogtext, plain, spaced, shuffled
	Prefix string // of text lines: bare, tracing, ansi, lost, thread, json, docker, doc
	Grain  time.Duration
	Types  string // of messages in text: rs, etcd, number
	Msg    bool   // Msg[0]: instead of Message 0:
	Total  bool   // Outgoing prints total=
	Under  bool   // unstable_entries
	Topics bool   // Committed entries ready for application, with topic and partition
	Bare   bool   // ids are JSON numbers
	Layout string // files, compose, pods, grep, merged
	File   string // file name format: %d is the node's ID, %s its name
	seed   uint64
	names  map[uint64]string
}

// drawStyle picks a random style. Like many applications, it formats each kind of line in one way throughout.
func drawStyle(rng *rand.Rand, ids []uint64, _ time.Time) Style {
	l := Style{
		Voice:  pick(rng, "text", "text", "text", "slog", "slog", "slogtext", "plain", "spaced", "shuffled"),
		Prefix: pick(rng, "bare", "tracing", "tracing", "tracing", "ansi", "lost", "thread", "json", "docker"),
		Grain:  pick(rng, time.Microsecond, time.Microsecond, time.Microsecond, time.Millisecond, time.Millisecond, time.Second),
		Types:  pick(rng, "rs", "etcd", "number"),
		Msg:    rng.IntN(3) == 0,
		Total:  rng.IntN(2) == 0,
		Under:  rng.IntN(2) == 0,
		Topics: rng.IntN(3) == 0,
		Bare:   rng.IntN(4) == 0,
		Layout: pick(rng, "files", "files", "files", "files", "compose", "pods", "merged"),
		File:   pick(rng, "node%d.log", "raft-node%d.log", "n%d/raft.log", "node-%d.txt", "%s.log"),
		seed:   rng.Uint64(),
		names:  map[uint64]string{},
	}

	if l.Layout == "merged" && (l.Voice == "text") {
		l.Layout = "files" // merged text lines would not identify their node
	}

	for i, id := range ids {
		l.names[id] = string(rune('a'+i)) + pick(rng, "", "-east", "lpha")
	}
	return l
}

// A Line is a log line with its node and the event that it renders.
type Line struct {
	Node   uint64
	Number int // see NodeEvent; 0 for a header
	Kind   model.Kind
	Event  *model.Event
	Text   string
}

// aliases returns the names that a report may use for a node.
func (l *Style) aliases(node uint64) []string {
	return []string{model.NodeID(node).String(), strconv.FormatUint(node, 16), l.names[node]}
}

// Print renders the events of all nodes, preserving their order.
func (l *Style) Print(events []NodeEvent) []Line {
	var lines []Line
	voices := map[uint64]*printer{}
	for i := range events {
		w := &events[i]
		p := voices[w.Node]
		if p == nil {
			p = l.printer(w.Node)
			voices[w.Node] = p
		}
		lines = p.print(lines, w)
	}

	if l.Voice == "text" && l.Total {
		totals(lines)
	}

	if l.Voice == "text" {
		for i := range lines {
			lines[i].Text = l.prefix(lines[i])
		}
	}
	return lines
}

// A printer prints one node's lines.
type printer struct {
	style *Style
	buf   bytes.Buffer
	sink  eventlog.Sink
	rng   *rand.Rand
}

func (l *Style) printer(node uint64) *printer {
	p := &printer{style: l, rng: source(l.seed, fmt.Sprint(node))}
	switch l.Voice {
	case "text":
		p.sink = eventlog.Text(&p.buf, true)
	case "slog":
		p.sink = eventlog.Slog(slog.New(slog.NewJSONHandler(&p.buf, nil)))
	case "slogtext":
		p.sink = eventlog.Slog(slog.New(slog.NewTextHandler(&p.buf, nil)))
	}
	return p
}

func (p *printer) print(lines []Line, w *NodeEvent) []Line {
	e := w.Event
	e.Time = model.Stamp(e.Time.Time().Truncate(p.style.Grain).UnixNano())
	p.buf.Reset()
	switch p.style.Voice {
	case "plain":
		p.buf.Write(e.AppendJSON(nil))
	case "spaced", "shuffled":
		p.json(&e)
	default:
		p.sink.Emit(&e)
	}

	text := strings.TrimSuffix(p.buf.String(), "\n")
	if text == "" {
		return lines // this voice has no line for it
	}
	if p.style.Voice != "text" && p.style.Bare {
		text = numbers(text)
	}

	parts := strings.Split(text, "\n")
	for i, t := range parts {
		line := Line{Node: w.Node, Kind: e.Kind, Event: &w.Event, Text: t}
		if i == len(parts)-1 {
			line.Number = w.Number
		}
		lines = append(lines, line)
	}
	return lines
}

// json prints the event as another program would: keys in its own order, or
// with spaces.
func (p *printer) json(e *model.Event) {
	type field struct{ key, value string }
	var fields []field
	gjson.ParseBytes(e.AppendJSON(nil)).ForEach(func(key, value gjson.Result) bool {
		fields = append(fields, field{key.Raw, value.Raw})
		return true
	})

	slices.SortFunc(fields, func(a, b field) int { return strings.Compare(a.key, b.key) })
	if p.style.Voice == "shuffled" {
		p.rng.Shuffle(len(fields), func(i, j int) { fields[i], fields[j] = fields[j], fields[i] })
	}

	p.buf.WriteByte('{')
	for i, f := range fields {
		if i > 0 {
			p.buf.WriteString(", ")
		}
		p.buf.WriteString(f.key)
		p.buf.WriteString(": ")
		p.buf.WriteString(f.value)
	}
	p.buf.WriteByte('}')
}

var quotedID = regexp.MustCompile(`("(?:node|from|to|peer|lead|vote)": ?)"(\d+)"`)

// numbers prints ids as JSON numbers.
func numbers(text string) string { return quotedID.ReplaceAllString(text, "$1$2") }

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

	level, target := "INFO", "app::raft::replica"
	switch line.Kind {
	case model.SendFailed, model.StepFailed, model.StorageFailed, model.ApplyFailed:
		level, target = "ERROR", "app::raft::transport"
	case model.ProposalDropped, model.ProposalTimedOut, model.Slow:
		level = "WARN"
	case model.Panicked:
		return text
	}
	return l.wrap(line.Node, line.Event.Time, level, target, text)
}

// wrap formats text as a record of the style's logger.
func (l *Style) wrap(node uint64, when model.Stamp, level, target, text string) string {
	at := when.Time().Truncate(l.Grain)
	layout := "2006-01-02T15:04:05.000000Z"
	switch l.Grain {
	case time.Millisecond:
		layout = "2006-01-02T15:04:05.000Z"
	case time.Second:
		layout = "2006-01-02T15:04:05Z"
	}

	stamp := at.Format(layout)
	colour := map[string]int{"DEBUG": 34, "INFO": 32, "WARN": 33, "ERROR": 31}[level]
	switch l.Prefix {
	case "bare":
		return text
	case "doc":
		return `LOG: "` + text + `"`
	case "tracing":
		return fmt.Sprintf("%s %5s %s: %s", stamp, level, target, text)
	case "json":
		b, err := json.Marshal(text)
		if err != nil {
			panic(err) // it is a string
		}
		return fmt.Sprintf(`{"timestamp":"%s","level":"%s","fields":{"message":%s},"target":"%s"}`, stamp, level, b, target)
	case "docker":
		return at.Format("2006-01-02 15:04:05") + " " + text
	case "thread":
		return fmt.Sprintf("%s %5s ThreadId(%02d) %s: %s", stamp, level, 2+node%7, target, text)
	}

	esc := "\x1b"
	if l.Prefix == "lost" {
		esc = ""
	}

	return fmt.Sprintf("%[1]s[2m%[2]s%[1]s[0m %[1]s[%[3]dm%5[4]s%[1]s[0m %[1]s[2m%[5]s%[1]s[0m%[1]s[2m:%[1]s[0m %[6]s",
		esc, stamp, colour, level, target, text)
}

// A File is one log.
type File struct {
	Name  string
	Lines []Line
	Data  []byte
}

// Lay distributes lines over files according to the layout.
func (l *Style) Lay(lines []Line) []File {
	name := func(node uint64) string {
		if strings.Contains(l.File, "%s") {
			return fmt.Sprintf(l.File, l.names[node])
		}
		return fmt.Sprintf(l.File, node)
	}

	if l.Layout != "files" {
		f := File{Name: "all.log", Lines: slices.Clone(lines)}
		for i := range f.Lines {
			n := f.Lines[i].Node
			switch l.Layout {
			case "compose":
				f.Lines[i].Text = fmt.Sprintf("raft-node%-3d | %s", n, f.Lines[i].Text)
			case "pods":
				f.Lines[i].Text = fmt.Sprintf("[pod/raft-%d/app] %s", n, f.Lines[i].Text)
			case "grep":
				f.Lines[i].Text = fmt.Sprintf("logs/node%d.log:%s", n, f.Lines[i].Text)
			}
		}
		return []File{f}
	}

	var files []File
	at := map[uint64]int{}
	for _, line := range lines {
		i, ok := at[line.Node]
		if !ok {
			i = len(files)
			at[line.Node] = i
			files = append(files, File{Name: name(line.Node)})
		}
		files[i].Lines = append(files[i].Lines, line)
	}

	slices.SortFunc(files, func(a, b File) int { return strings.Compare(a.Name, b.Name) })
	return files
}

// Bytes fills Data from Lines, each ended by end.
func (f *File) Bytes(end string) {
	n := 0
	for _, l := range f.Lines {
		n += len(l.Text) + len(end)
	}
	f.Data = make([]byte, 0, n)
	for _, l := range f.Lines {
		f.Data = append(append(f.Data, l.Text...), end...)
	}
}

// In returns a copy of the run with another style. The nodes keep their names.
func (r *Run) In(l Style) *Run {
	p, other := *r.Plan, *r
	l.seed, l.names = p.Style.seed, p.Style.names
	p.Style, other.Plan = l, &p
	return &other
}
