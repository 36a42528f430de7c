package simlog

import (
	"fmt"
	"iter"
	"log/slog"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/model"
)

// A StatementStyle is how a program's statements look, and into which files they go. All its nodes share it.
type StatementStyle struct {
	Format Format // of its syntax
	Layout Layout
	Grain  time.Duration // of the clock; the format may print less

	HasSource bool // each line has its place in the code, as with slog's AddSource
	HasNested bool // each line has an object of the program's, with keys that a statement has too
	Naming    Naming
	Messages  MessageForm

	syntax    syntax
	constants []slog.Attr // keys that each line has, before its own

	// These apply to key=value, except that JSON also has 1 for true, and null.
	trueWord  string // true, True or 1
	list      listForm
	isNilNull bool // an empty list is null
}

// A syntax is how a statement's fields are joined to its text.
type syntax int

const (
	jsonRecord  syntax = iota // {"msg":"proposing","node":1}
	keyValue                  // proposing node=1, or msg=proposing node=1
	textAndJSON               // proposing {"node":1}
)

func (s syntax) String() string { return [...]string{"JSON", "key=value", "text and JSON"}[s] }

// A MessageForm is how a message of etcd's raft is logged. Those of other Rafts always have fields.
type MessageForm int

// The forms of messages.
const (
	AsFields  MessageForm = iota // a message without a documented type is not logged
	Whole                        // the raftpb.Message, as slog prints it
	Described                    // the text of raft.DescribeMessage
)

// A listForm is how key=value prints a list of nodes.
type listForm int

const (
	goList   listForm = iota // [a b]
	jsonList                 // ["a","b"]
	javaList                 // [a, b]
)

// A Naming is how a program identifies its nodes.
type Naming int

// The namings. A message under the key raft has the simulator's IDs, so it needs the first.
const (
	ByID Naming = iota
	FromZero
	ByName
	ByAddress
	ByAccentedName // these differ only in letters outside ASCII
	ByChineseName  // these have no letter of ASCII
	NumNamings
)

// Name returns the name of a node among the nodes that have a log. Any other keeps its ID.
func (n Naming) Name(nodes []NodeID, id NodeID) string {
	i := slices.Index(nodes, id)
	switch {
	case i < 0, n == ByID:
		return strconv.FormatUint(uint64(id), 10)
	case n == FromZero:
		return strconv.Itoa(i)
	case n == ByName:
		return "kv-" + string(rune('a'+i))
	case n == ByAddress:
		return fmt.Sprintf("10.0.0.%d:7000", 11+i)
	case n == ByAccentedName:
		return "nœud-" + string(rune('à'+i))
	}
	return "节点" + string([]rune("甲乙丙丁戊己庚辛壬癸")[i])
}

// Plain is slog's JSON with milliseconds, in a file for each node.
func Plain() StatementStyle {
	return StatementStyle{Format: SlogJSON(Milliseconds), Layout: FilePerNode, Grain: time.Millisecond}
}

// constants has keys that programs add to each line. Most would identify a node in a log without the key node.
var constants = []slog.Attr{
	slog.String("server", "kv"), slog.String("service", "orders"), slog.Int("id", 7), slog.String("host", "db-7"), slog.Int("pid", 4121),
	slog.String("replica", "primary"), slog.String("tenant_id", "acme"), slog.String("version", "1.4.2"),
}

// styleStream differs from the simulators' random streams, so that one seed gives independent choices.
const styleStream = 101

// DrawStatementStyle returns a random style. Any three consecutive seeds have each syntax. isOfEtcd says that the statements
// have whole messages under stage.Raft.
func DrawStatementStyle(seed uint64, isOfEtcd bool) StatementStyle {
	rng := rand.New(rand.NewPCG(seed, styleStream))
	s := StatementStyle{
		syntax:    syntax(seed % 3),
		Layout:    pick(rng, FilePerNode, FilePerNode, FilePerNode, Merged, Compose, Kubectl, KubectlWithTimes),
		Grain:     pick(rng, time.Millisecond, time.Microsecond),
		Naming:    pick(rng, ByID, ByID, Naming(rng.IntN(int(NumNamings)))),
		trueWord:  pick(rng, "true", "true", "True", "1"),
		list:      pick(rng, goList, jsonList, javaList),
		isNilNull: oneIn(rng, 2),
	}
	isUnquoted := oneIn(rng, 2)
	s.Format = drawFormat(rng, s.syntax, isUnquoted)

	for _, c := range constants {
		if oneIn(rng, 6) {
			s.constants = append(s.constants, c)
		}
	}

	if isOfEtcd {
		s.Messages = pick(rng, AsFields, Whole, Described)
	}
	if s.Messages != AsFields {
		s.Naming = ByID
	}
	return s
}

// Write prints the statements of some nodes, in the order given.
func (s StatementStyle) Write(nodes []NodeID, statements iter.Seq2[NodeID, *Statement]) []File {
	p := Printer{StatementStyle: s, nodes: nodes}
	var lines []Line
	var text []byte
	for node, l := range statements {
		if p.shows(l) {
			text = p.Append(text[:0], node, l)
			at := model.Stamp(l.Time.Truncate(s.Grain).UnixNano())
			lines = append(lines, Line{Node: uint64(node), Time: at, Statement: l, Text: string(text)})
		}
	}

	// Each collector numbers the processes in its own way, and none by their IDs.
	processes := make([]process, len(nodes))
	for i, node := range nodes {
		name := strings.ReplaceAll(s.Naming.Name(nodes, node), ":", "_") // Windows allows no colon
		processes[i] = process{uint64(node), "node-" + name + ".log", fmt.Sprintf("raft-%d ", i+1), fmt.Sprintf("raft-%d/server", i)}
	}

	files := s.Layout.lay(lines, processes)
	for i := range files {
		files[i].Bytes("\n")
	}
	return files
}

// String describes the style by an example, for a failed test.
func (s StatementStyle) String() string {
	example := &Statement{Time: time.Date(2025, 3, 4, 10, 0, 0, 0, time.UTC), Stage: stage.Proposing}
	files := s.Write([]NodeID{1}, func(yield func(NodeID, *Statement) bool) { yield(1, example) })
	messages := [...]string{"as fields", "whole", "described"}[s.Messages]
	return fmt.Sprintf("%v, messages %s, as in %q", s.syntax, messages, files[0].Lines[0].Text)
}
