package simapp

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
	"github.com/raftdiag/raftdiag/internal/lab/simlog"
)

// A printer prints the lines of some logs in one style.
type printer struct {
	*Style
	logs Logs
}

func findType(name any) *stage.Type {
	i := slices.IndexFunc(stage.Types, func(t *stage.Type) bool { return t.Name == name })
	return stage.Types[i]
}

// shows reports whether the program has a way to log l.
func (p printer) shows(l *Line) bool {
	isUntyped := l.Stage != nil && l.Stage.IsMessage() && l.Fields[stage.MessageType] == nil
	return !isUntyped || p.Messages != AsFields
}

// print returns a line without its line end.
func (p printer) print(node NodeID, l *Line) string {
	if l.isBare {
		return l.Format
	}

	text, pairs := p.split(node, l)
	fields := p.resolvePairs(slices.Concat(p.Constants, p.context(l), pairs))
	return p.Format.Sprint(simlog.Record{Time: l.Time.Truncate(p.Resolution), Level: l.level(), Text: text, Fields: fields})
}

// context returns the keys that a logger adds to a line, and whose values vary.
func (p printer) context(l *Line) (pairs []Pair) {
	// A statement has a place for each type of message, so its line separates what a group would.
	place := int64(crc32.ChecksumIEEE(fmt.Append(nil, l.Format, slices.Index(stage.All, l.Stage), l.Fields[stage.MessageType])) % 900)
	if p.HasSource {
		pairs = append(pairs, Pair{"source", []Pair{{"function", "main.(*Raft).step"}, {"file", "/src/kv/raft.go"}, {"line", place}}})
	}
	if p.HasNested {
		turn := l.Time.UnixMilli() % 3
		pairs = append(pairs, Pair{"client", []Pair{
			{"node", fmt.Sprint("edge-", turn)}, {"group", fmt.Sprint("team-", turn)}, {"shard", turn}, {"term", turn}, {"index", place},
		}})
	}
	return pairs
}

// split returns the text of a line, and its fields in the order of the manual.
func (p printer) split(node NodeID, l *Line) (text string, fields []Pair) {
	if l.Stage == nil {
		args := slices.Clone(l.Args)
		for i, arg := range args {
			if id, ok := arg.(NodeID); ok {
				args[i] = p.Naming.Name(p.logs, id)
			}
		}
		return fmt.Sprintf(l.Format, args...), l.Pairs
	}

	fields = []Pair{{stage.Node.String(), node}}
	if l.Group != "" {
		fields = append(fields, Pair{stage.Group.String(), l.Group})
	}

	keys := slices.Concat(l.Stage.Keys, l.Stage.Optional)
	if l.Fields[stage.Raft] != nil && p.Messages != AsFields {
		keys = []stage.Key{stage.Raft}
	} else if l.Stage.IsMessage() {
		keys = slices.Concat(keys, findType(l.Fields[stage.MessageType]).Keys)
	}

	for _, key := range keys {
		if value, ok := l.Fields[key]; ok {
			fields = append(fields, Pair{key.String(), value})
		}
	}
	return l.Stage.Text, fields
}

// resolvePairs returns the fields that the program passes to its logger. In key=value, the keys of objects are joined with dots.
func (p printer) resolvePairs(pairs []Pair) (fields []slog.Attr) {
	for _, pair := range pairs {
		object, isObject := pair.Value.([]Pair)
		switch {
		case !isObject:
			fields = append(fields, slog.Any(pair.Key, p.resolve(pair.Value)))
		case p.Notation == KeyValue:
			for _, member := range object {
				fields = append(fields, slog.Any(pair.Key+"."+member.Key, member.Value))
			}
		default:
			braces := jsonFields.Within("{", "}")
			fields = append(fields, slog.Any(pair.Key, simlog.Raw(braces.Append(nil, p.resolvePairs(object)))))
		}
	}
	return fields
}

func (p printer) resolve(value any) any {
	switch v := value.(type) {
	case NodeID:
		name := p.Naming.Name(p.logs, v)
		if p.Naming == ByID || p.Naming == FromZero {
			return simlog.Raw(name)
		}
		return name
	case []NodeID:
		return p.resolveList(v)
	case bool:
		if p.True == "1" {
			return map[bool]int{true: 1, false: 0}[v]
		}
		if p.True == "True" && p.Notation == KeyValue {
			return map[bool]string{true: "True", false: "False"}[v]
		}
	case raftpb.Message:
		return p.resolveMessage(v)
	}
	return value
}

func (p printer) resolveList(ids []NodeID) any {
	if len(ids) == 0 && p.IsNilNull {
		return simlog.Raw("null")
	}

	form := p.List
	if p.Notation != KeyValue {
		form = JSONList
	}

	var names []string
	for _, id := range ids {
		name := p.resolve(id)
		if _, isText := name.(string); isText && form == JSONList {
			name = marshal(name)
		}
		names = append(names, fmt.Sprint(name))
	}

	list := "[" + strings.Join(names, [...]string{GoList: " ", JSONList: ",", JavaList: ", "}[form]) + "]"
	if p.Notation == KeyValue {
		return list
	}
	return simlog.Raw(list)
}

// resolveMessage quotes a message even where other values have no quotes.
func (p printer) resolveMessage(m raftpb.Message) simlog.Raw {
	var value any = m
	if p.Messages == Described {
		value = raft.DescribeMessage(m, func([]byte) string { return "" })
	}

	if p.Notation == KeyValue {
		return simlog.Raw(strconv.Quote(fmt.Sprintf("%+v", value)))
	}
	return marshal(value)
}
