package simlog

import (
	"fmt"
	"hash/crc32"
	"log/slog"
	"slices"
	"strconv"
	"strings"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"

	"github.com/raftdiag/raftdiag/internal/catalog/stage"
)

// A Printer prints statements one by one, for logs that are too large for [StatementStyle.Write].
type Printer struct {
	StatementStyle
	nodes  []NodeID    // see Naming.Name
	fields []slog.Attr // of the current line
}

// shows reports whether the program has a way to log l.
func (p *Printer) shows(l *Statement) bool {
	isUntyped := l.Stage != nil && l.Stage.IsMessage() && l.Fields[stage.MessageType] == nil
	return !isUntyped || p.Messages != AsFields
}

// Append appends a node's statement, without a line end.
func (p *Printer) Append(b []byte, node NodeID, l *Statement) []byte {
	if l.IsBare {
		return append(b, l.Format...)
	}

	p.fields = append(p.fields[:0], p.constants...)
	if p.HasSource || p.HasNested {
		p.addContext(l)
	}

	r := Record{Time: l.Time.Truncate(p.Grain), Level: l.Level}
	if l.Stage != nil {
		r.Text = l.Stage.Text
		p.addDocumented(node, l)
	} else {
		r.Text = p.sprintf(l.Format, l.Args)
		for _, a := range l.Attrs {
			p.add(a.Key, a.Value.Any())
		}
	}

	r.Fields = p.fields
	return p.Format.Append(b, &r)
}

func (p *Printer) sprintf(format string, args []any) string {
	args = slices.Clone(args)
	for i, arg := range args {
		if id, ok := arg.(NodeID); ok {
			args[i] = p.Naming.Name(p.nodes, id)
		}
	}
	return fmt.Sprintf(format, args...)
}

// addContext adds the keys that a logger gives each line, and whose values vary.
func (p *Printer) addContext(l *Statement) {
	// A statement has a place for each type of message, so its line separates what a group would.
	place := int64(crc32.ChecksumIEEE(fmt.Append(nil, l.Format, slices.Index(stage.All, l.Stage), l.Fields[stage.MessageType])) % 900)
	if p.HasSource {
		p.addObject("source", slog.String("function", "main.(*Raft).step"), slog.String("file", "/src/kv/raft.go"),
			slog.Int64("line", place))
	}
	if p.HasNested {
		turn := l.Time.UnixMilli() % 3
		p.addObject("client", slog.String("node", fmt.Sprint("edge-", turn)), slog.String("group", fmt.Sprint("team-", turn)),
			slog.Int64("shard", turn), slog.Int64("term", turn), slog.Int64("index", place))
	}
}

// addObject adds a nested object. In key=value, its keys are joined with dots.
func (p *Printer) addObject(key string, members ...slog.Attr) {
	if p.syntax != keyValue {
		braces := jsonFields.within("{", "}")
		p.add(key, Raw(braces.Append(nil, members)))
		return
	}

	for _, m := range members {
		p.add(key+"."+m.Key, m.Value)
	}
}

// addDocumented adds the fields of a documented statement, in the order of the manual.
func (p *Printer) addDocumented(node NodeID, l *Statement) {
	p.add(stage.Node.String(), node)
	if l.Group != "" {
		p.add(stage.Group.String(), l.Group)
	}

	if p.Messages != AsFields && l.Fields[stage.Raft] != nil {
		p.addKeys(l, stage.Raft)
		return
	}

	p.addKeys(l, l.Stage.Keys...)
	p.addKeys(l, l.Stage.Optional...)
	if l.Stage.IsMessage() {
		p.addKeys(l, TypeNamed(l.Fields[stage.MessageType]).Keys...)
	}
}

// addKeys adds those of the keys that l has.
func (p *Printer) addKeys(l *Statement, keys ...stage.Key) {
	for _, key := range keys {
		if value, ok := l.Fields[key]; ok {
			p.add(key.String(), value)
		}
	}
}

func (p *Printer) add(key string, value any) {
	p.fields = append(p.fields, slog.Any(key, p.resolve(value)))
}

// resolve returns a value as the program passes it to its logger.
func (p *Printer) resolve(value any) any {
	switch v := value.(type) {
	case NodeID:
		switch p.Naming {
		case ByID:
			return uint64(v)
		case FromZero:
			return Raw(p.Naming.Name(p.nodes, v))
		}
		return p.Naming.Name(p.nodes, v)
	case []NodeID:
		return p.resolveList(v)
	case bool:
		if p.trueWord == "1" {
			return map[bool]int{true: 1, false: 0}[v]
		}
		if p.trueWord == "True" && p.syntax == keyValue {
			return map[bool]string{true: "True", false: "False"}[v]
		}
	case raftpb.Message:
		return p.resolveMessage(v)
	}
	return value
}

func (p *Printer) resolveList(ids []NodeID) any {
	if len(ids) == 0 && p.isNilNull {
		return Raw("null")
	}

	form := p.list
	if p.syntax != keyValue {
		form = jsonList
	}

	var names []string
	for _, id := range ids {
		name := p.resolve(id)
		if _, isText := name.(string); isText && form == jsonList {
			name = marshal(name)
		}
		names = append(names, fmt.Sprint(name))
	}

	list := "[" + strings.Join(names, [...]string{goList: " ", jsonList: ",", javaList: ", "}[form]) + "]"
	if p.syntax == keyValue {
		return list
	}
	return Raw(list)
}

// resolveMessage quotes a message even where other values have no quotes.
func (p *Printer) resolveMessage(m raftpb.Message) Raw {
	var value any = m
	if p.Messages == Described {
		value = raft.DescribeMessage(m, func([]byte) string { return "" })
	}

	if p.syntax == keyValue {
		return Raw(strconv.Quote(fmt.Sprintf("%+v", value)))
	}
	return marshal(value)
}
