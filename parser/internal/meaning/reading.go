package meaning

import (
	"maps"
	"slices"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/internal/mapped"
	v "github.com/raftdiag/raftdiag/parser/internal/vocabulary"
)

// A Reading is what a sample has shown about the lines of a cluster. It does not change once [Decide] has returned it.
type Reading struct {
	Verification

	CountsFromZero  bool // 0 is a node, whereas to a library it means none
	AddressesItself bool // a node's broadcasts include itself
	IsOnLibrary     bool // the lines or the messages of a Raft library identify it
	IsShifted       bool // the first entry has index 0, so events have each index plus one

	Stated item.Facts // what the documented statements in the sample show

	lacksMessages bool // a program logs statements, and neither those nor its other lines show a message

	Cluster *mapped.Cluster // nil unless a mapping has matched; see [Close]

	isOfOneLine bool
	mapping     *Mapping
	lessons
	logs []*logReading // by Log.Order; nil for those without a sample
}

// lessons are the corrections that values have made to the vocabulary.
type lessons struct {
	keys       map[string]v.Field // by path
	appendKeys map[string]v.Field // likewise, but only in an append
	statements map[string]lesson  // by shape.id; it has every statement of the sample
	directions map[direction]model.Kind
	wordings   map[string]bool // those that log several types of message
	chosen     map[exchangeStep]choice

	isSelfHex, areEndsHex bool
	aliases               map[model.NodeID]model.NodeID // a second name, and its node
	writers               map[model.NodeID]model.NodeID // a writer's name that is not its ID; 0 for a host of several nodes
	nodes                 map[model.NodeID]bool         // those that write or exchange messages
	members               map[model.NodeID]bool         // those that documented statements name
	named                 map[model.NodeID]bool         // see Exact.Named
	forms                 map[string]bool               // of their names; see formOf
	names                 map[model.NodeID]string       // of the IDs that are hashes

	knowsTypeNumbers     bool        // the library is etcd's raft or raft-rs
	keyed                item.Stages // the facts that statements with keys show
	omitted              model.Field // the fields of a nested message that are zero if they are missing
	heartbeatsAreAppends bool
}

// A lesson corrects the meaning of one statement.
type lesson struct {
	name       v.TypeName
	kind       model.Kind // of a fact
	isIgnored  bool
	isRepeat   bool // it is ignored because another statement logs the same messages
	isVerified bool
	notPeer    string // the path of a slot that words take for the other end or for the writer
	writer     string // the path of a slot that has the writer in this statement, and other nodes in others
	listsCount bool   // the one element of its list of entries is their number
	problem    string // why it is not read
}

// A choice is the best statement of a step. If it logs every message, a remark on one is no further message.
type choice struct {
	wording   string
	namesPeer bool
	showsAll  bool // otherwise it is only the one with the most fields
}

// A direction identifies the statements that send, or that receive.
type direction struct {
	wording    string
	isResponse bool
}

// A Use says how far the lines of a log that no rule reads are used.
type Use uint8

// The uses.
const (
	OnlyCertain Use = iota // a server's or any program's log: only lines that are certainly Raft messages
	Listed                 // likewise, but it mentions Raft, so its statements are counted for the user
	AsProse                // debug prints of a Raft, which are read heuristically
	AsRecords              // a program that logs its messages in fields
)

// IsOfProgram reports whether all statements of the log are read.
func (u Use) IsOfProgram() bool { return u >= AsProse }

// A logReading is the part of a Reading that is about one log.
type logReading struct {
	use        Use
	hasCommits bool                    // a line after the boot has a commit index
	hasCounter bool                    // the numbers that its lines begin with rise like a clock
	hasOwnRaft bool                    // no pack has recognised a library, and the messages are not a library's
	hasRPCs    bool                    // the messages are the paper's, and not a library's
	nodes      map[string]model.NodeID // by writer, if its lines do not name it
}

// ByWords returns the reading of a single line, for which only the vocabulary and the mapping count. mapping may be nil.
func ByWords(mapping *Mapping) *Reading {
	if mapping == nil {
		mapping = &Mapping{}
	}
	return &Reading{mapping: mapping, lessons: lessons{
		keys: map[string]v.Field{}, appendKeys: map[string]v.Field{}, statements: map[string]lesson{},
		directions: map[direction]model.Kind{}, wordings: map[string]bool{}, chosen: map[exchangeStep]choice{},
		aliases: map[model.NodeID]model.NodeID{}, writers: map[model.NodeID]model.NodeID{},
		nodes: map[model.NodeID]bool{}, names: map[model.NodeID]string{}, forms: map[string]bool{},
		named: map[model.NodeID]bool{},
	}}
}

// isFinal reports whether what the reading has decided stays, since events rest on it. Only messages tie a node's names together.
func (r *Reading) isFinal() bool { return r.IsVerified && !r.lacksMessages }

// next returns the start of another decision.
func (r *Reading) next() *Reading {
	if !r.isFinal() {
		return ByWords(r.mapping)
	}

	n := *r
	n.logs = nil
	n.keys, n.appendKeys, n.statements = maps.Clone(r.keys), maps.Clone(r.appendKeys), maps.Clone(r.statements)
	n.directions, n.wordings, n.chosen = maps.Clone(r.directions), maps.Clone(r.wordings), maps.Clone(r.chosen)
	n.forms, n.Warnings = maps.Clone(r.forms), slices.Clone(r.Warnings)
	n.aliases, n.writers, n.nodes, n.names = maps.Clone(r.aliases), maps.Clone(r.writers), maps.Clone(r.nodes), maps.Clone(r.names)
	return &n
}

func (r *Reading) log(order int) *logReading {
	if order < len(r.logs) && r.logs[order] != nil {
		return r.logs[order]
	}
	return &unsampled
}

func (r *Reading) setLog(order int, l *logReading) {
	r.logs = append(r.logs, make([]*logReading, max(0, order+1-len(r.logs)))...)
	r.logs[order] = l
}

var unsampled logReading

// UseOf returns how the log of an order is read.
func (r *Reading) UseOf(order int) Use { return r.log(order).use }

// HasCommits reports whether a log shows a commit index after its node has started.
func (r *Reading) HasCommits(order int) bool { return r.log(order).hasCommits }

// HasCounter reports whether the lines of a log begin with a counter, which stands for their time if they have none.
func (r *Reading) HasCounter(order int) bool { return r.log(order).hasCounter }

// HasRPCs reports whether the messages of a log are those of the paper, whose responses have neither a receiver nor an index.
func (r *Reading) HasRPCs(order int) bool { return r.log(order).hasRPCs }

// HasOwnRaft reports whether a log is that of a hand-written Raft.
func (r *Reading) HasOwnRaft(order int) bool { return r.log(order).hasOwnRaft }

// NodeOf returns the node of a writer whose lines do not name it, if the messages of the cluster show it, or else 0.
func (r *Reading) NodeOf(order int, writer string) model.NodeID { return r.log(order).nodes[writer] }

// NameOf returns the name of which a node's ID is the hash, or the empty string.
func (r *Reading) NameOf(n model.NodeID) string { return r.names[n] }

// MapsTexts reports whether the user has named statements, which then need no word of Raft.
func (r *Reading) MapsTexts() bool { return len(r.mapping.texts) > 0 }

// OfOneLine returns a copy for a line without its log, such as a sample in a format file.
func (r *Reading) OfOneLine() *Reading {
	n := *r
	n.logs, n.CountsFromZero, n.isOfOneLine = []*logReading{{use: AsRecords}}, true, true
	return &n
}

// teach changes the lesson of a statement.
func (r *Reading) teach(id string, change func(*lesson)) {
	l := r.statements[id]
	change(&l)
	r.statements[id] = l
}

// IsStated reports whether the reading rests on the documented statements: they show the messages, or nothing does.
func (r *Reading) IsStated() bool { return r.statesMessages() || r.lacksMessages }

// IsDeclared reports whether a mapping or any documented statement is read.
func (r *Reading) IsDeclared() bool { return r.Stated != 0 || r.IsClosed() }

func (r *Reading) statesMessages() bool { return r.Stated&item.Messages != 0 }

// statedStages returns the stages of an append that have a statement.
func (r *Reading) statedStages() item.Stages {
	return r.stagesOf(item.SentAppends, item.ReceivedAppends, item.SentResponses, item.ReceivedResponses)
}

// stagesOf returns the stages that have a statement, given the fact of each in turn.
func (r *Reading) stagesOf(facts ...item.Facts) (stages item.Stages) {
	for k, fact := range facts {
		if r.Stated&fact != 0 {
			stages |= exchangeStages[k]
		}
	}
	return stages
}

// IsMember reports whether the statements of the sample name a node.
func (r *Reading) IsMember(n model.NodeID) bool { return r.members[n] }

// SecondNames returns the names that were tied to a node, each with the usual name of that node.
func (r *Reading) SecondNames() map[string]string {
	spelt := func(n model.NodeID) string {
		if name := r.names[n]; name != "" {
			return name
		}
		return n.String()
	}

	names := map[string]string{}
	for name, node := range r.aliases {
		names[spelt(name)] = spelt(node)
	}
	return names
}
