package instrument

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/types"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/tools/go/ast/inspector"

	"github.com/raftdiag/raftdiag/internal/trace/instrument/probe"
)

// A label is a comment //raftdiag:NAME, which gives a field or the value of a role its meaning.
type label struct {
	name   string
	isUsed bool
}

const (
	anInteger  = "an integer field"
	anID       = "an integer or string field"
	aFlag      = "a bool field"
	aLog       = "a slice of structs"
	aTable     = "a slice or map of integers"
	aRoleValue = "a constant or package variable"
)

// labelTargets has the labels that hints suggest, and what each can mark. TestLabels tries them all.
var labelTargets = map[string]string{
	"currentTerm": anInteger, "votedFor": anID, "commitIndex": anInteger, "lastApplied": anInteger, "log": aLog, "me": anID,
	"role": anID, "Follower": aRoleValue, "Candidate": aRoleValue, "Leader": aRoleValue, "nextIndex": aTable, "matchIndex": aTable,
	"term": anInteger, "lastLogIndex": anInteger, "lastLogTerm": anInteger, "voteGranted": aFlag,
	"prevLogIndex": anInteger, "prevLogTerm": anInteger, "leaderCommit": anInteger, "success": aFlag, "entries": "a slice",
	"lastIncludedIndex": anInteger, "snapshotIndex": anInteger,
}

var labelComment = regexp.MustCompile(`//\s*raftdiag:(\w+)`)

// readLabels finds the labels of fields, constants and variables.
func (p *program) readLabels() {
	p.labels = map[types.Object]*label{}
	read := func(names []*ast.Ident, comments ...*ast.CommentGroup) {
		for _, group := range comments {
			for i := 0; group != nil && len(names) > 0 && i < len(group.List); i++ {
				if m := labelComment.FindStringSubmatch(group.List[i].Text); m != nil {
					p.labels[p.TypesInfo.Defs[names[0]]] = &label{name: m[1]}
				}
			}
		}
	}

	for f := range inspector.All[*ast.Field](p.syntax.Inspector()) {
		read(f.Names, f.Doc, f.Comment)
	}
	for v := range inspector.All[*ast.ValueSpec](p.syntax.Inspector()) {
		read(v.Names, v.Doc, v.Comment)
	}
}

// use reports whether l, which may be nil, has a name, and notes that it had an effect.
func (l *label) use(name string) bool {
	if l == nil || !strings.EqualFold(l.name, name) {
		return false
	}
	l.isUsed = true
	return true
}

// unusedLabels describes the labels that had no effect.
func (p *program) unusedLabels() (lines []string) {
	for object, l := range p.labels {
		if !l.isUsed {
			lines = append(lines, fmt.Sprintf("//raftdiag:%s on %s has no effect (hint: it must mark %s)", l.name, object.Name(),
				cmp.Or(labelTargets[l.name], "a field with the name that the Raft paper gives it")))
		}
	}
	slices.Sort(lines)
	return lines
}

// describeMissed lists the parts of the state that were not recognised, and says how to label the first.
func (w *rewriter) describeMissed(labels []string) string {
	hint := fmt.Sprintf("if %s holds it, mark that with //raftdiag:%s", labelTargets[labels[0]], labels[0])
	if labels[0] == slotNames[probe.SlotRole].label && w.unreadRole != nil {
		hint = fmt.Sprintf("mark the values of %s with //raftdiag:Follower, //raftdiag:Candidate and //raftdiag:Leader", w.unreadRole)
	}
	return fmt.Sprintf("%s (hint: %s)", strings.Join(labels, ", "), hint)
}

// withRafttraceHint adds the alternative to the reason why a Raft cannot be traced.
func withRafttraceHint(err error) error {
	return fmt.Errorf("%w; to trace any other Raft, add calls of package rafttrace (see raftdiag explain logging rafttrace)", err)
}
