package simapp

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"time"

	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/internal/lab/simlog"
)

// A Style is how a program's lines look, and into which files they go. All its nodes share it.
type Style struct {
	Notation   Notation
	Format     simlog.Format // of that notation
	Layout     Layout
	Resolution time.Duration // of the clock; the format may print less

	Constants []Pair // keys that each line has, before its own
	HasSource bool   // each line has its place in the code, as with slog's AddSource
	HasNested bool   // each line has an object of the program's, with keys that a statement has too
	Naming    Naming
	Messages  MessageForm

	// These apply to key=value, except that JSON also has 1 for true, and null.
	True      string // true, True or 1
	List      ListForm
	IsNilNull bool // an empty list is null
}

// A Notation is the syntax of a statement's fields.
type Notation int

// The notations.
const (
	JSON        Notation = iota // {"msg":"proposing","node":1}
	KeyValue                    // proposing node=1, or msg=proposing node=1
	TextAndJSON                 // proposing {"node":1}
)

// String returns the notation's name.
func (n Notation) String() string { return [...]string{"JSON", "key=value", "text and JSON"}[n] }

// A MessageForm is how a message of etcd's raft is logged. Those of other Rafts always have fields.
type MessageForm int

// The forms of messages.
const (
	AsFields  MessageForm = iota // a message without a documented type is not logged
	Whole                        // the raftpb.Message, as slog prints it
	Described                    // the text of raft.DescribeMessage
)

// A ListForm is how key=value prints a list of nodes.
type ListForm int

// The forms of lists.
const (
	GoList   ListForm = iota // [a b]
	JSONList                 // ["a","b"]
	JavaList                 // [a, b]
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

// Name returns the name of a node among those of logs. A node without a log keeps its ID.
func (n Naming) Name(logs Logs, id NodeID) string {
	i := slices.IndexFunc(logs, func(l Log) bool { return l.Node == id })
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
func Plain() Style {
	return Style{Format: prefix{time: simlog.Milliseconds}.asJSON(slogLogger), Resolution: time.Millisecond, True: "true"}
}

// constants has keys that programs add to each line. Most would identify a node in a log without the key node.
var constants = []Pair{
	{"server", "kv"}, {"service", "orders"}, {"id", int64(7)}, {"host", "db-7"}, {"pid", int64(4121)}, {"replica", "primary"},
	{"tenant_id", "acme"}, {"version", "1.4.2"},
}

// DrawStyle returns a random style for logs. Any three consecutive seeds have all notations.
func DrawStyle(seed uint64, logs Logs) Style {
	rng := rand.New(rand.NewPCG(seed, styleStream))
	s := Style{
		Notation:   Notation(seed % 3),
		Layout:     pick(rng, FilePerNode, FilePerNode, FilePerNode, Merged, Compose, Kubectl, KubectlWithTimes),
		Resolution: pick(rng, time.Millisecond, time.Microsecond),
		Naming:     pick(rng, ByID, ByID, Naming(rng.IntN(int(NumNamings)))),
		True:       pick(rng, "true", "true", "True", "1"),
		List:       pick(rng, GoList, JSONList, JavaList),
		IsNilNull:  oneIn(rng, 2),
	}
	isUnquoted := oneIn(rng, 2)
	s.Format = drawFormat(rng, s.Notation, isUnquoted)

	for _, c := range constants {
		if oneIn(rng, 6) {
			s.Constants = append(s.Constants, c)
		}
	}

	if logs.areOfEtcd() {
		s.Messages = pick(rng, AsFields, Whole, Described)
	}
	if s.Messages != AsFields {
		s.Naming = ByID
	}
	return s
}

func (logs Logs) areOfEtcd() bool {
	return slices.ContainsFunc(logs, func(log Log) bool {
		return slices.ContainsFunc(log.Lines, func(l *Line) bool { return l.Fields[stage.Raft] != nil })
	})
}

// String describes the style by an example, for a failed test.
func (s Style) String() string {
	logs := Logs{{Node: 1, Lines: []*Line{{Time: time.Date(2025, 3, 4, 10, 0, 0, 0, time.UTC), Stage: stage.Proposing}}}}
	line := s.Write(logs)[0].Data
	return fmt.Sprintf("%v, messages %s, as in %q", s.Notation, [...]string{"as fields", "whole", "described"}[s.Messages], line[:len(line)-1])
}
