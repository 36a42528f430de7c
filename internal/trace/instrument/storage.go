package instrument

import (
	"go/ast"
	"go/types"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/trace/instrument/probe"
)

// isLabPersister reports whether t is the course's Persister or a copy of it, which saves all the state as bytes.
// Other programs give that name to any storage.
func isLabPersister(t types.Type) bool {
	if typeName(t) != "Persister" || !isPointer(t) {
		return false
	}

	for method := range types.NewMethodSet(t).Methods() {
		params := paramTypes(method.Type().(*types.Signature))
		if slices.Contains(labSaves, method.Obj().Name()) && len(params) > 0 && isBytes(params[0]) {
			return true
		}
	}
	return false
}

var labSaves = []string{"Save", "SaveRaftState", "SaveStateAndSnapshot"}

// savesInOnePlace reports whether one method saves the term, the vote and the whole log, and the handlers call it themselves.
// A program that writes a log entry by entry, or saves after its handler has returned, would seem to acknowledge unsaved state.
func (w *rewriter) savesInOnePlace() bool {
	isSave := func(f *function) bool {
		return f != nil && w.isMethod(f) && matches(`^(persist|save)`, f.Name.Name) && !matches(`snap`, f.Name.Name) &&
			w.durableIn(f) == durableMask && w.copiesLog(f)
	}
	callsSave := func(n ast.Node) bool { return isSave(w.callee(n)) }

	for handler := range w.handlers {
		for _, c := range handler.callers {
			caller := w.functionAt(c)
			savesLater := slices.ContainsFunc(slices.Collect(ast.Preorder(caller.Body)), callsSave)
			if savesLater && w.handlers[caller] == nil {
				return false
			}
		}
	}
	return slices.ContainsFunc(w.functions, isSave)
}

// copiesLog reports whether f uses the log as a whole, and not only its length or some entries.
func (w *rewriter) copiesLog(f *function) bool {
	partial := map[ast.Node]bool{}
	return w.reaches(f.Body, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.IndexExpr:
			partial[n.X] = true
		case *ast.SliceExpr:
			partial[n.X] = n.Low != nil && w.TypesInfo.Types[n.Low].Value == nil // a constant skips a dummy entry
		case *ast.CallExpr:
			if calls("len")(n) {
				partial[n.Args[0]] = true
			}
		}
		return w.selects(n, w.state[probe.SlotLength]) && !partial[n]
	})
}

// concrete replaces a field that holds a log behind an interface with the package's only implementation of that interface.
// The name of the result ends in the type assertion.
func (p *program) concrete(v *types.Var) *types.Var {
	if !p.isUntagged || !types.IsInterface(v.Type()) || !matches(`^(raft)?logs?(store)?$`, v.Name()) {
		return v
	}
	if known := p.asserted[v]; known != nil {
		return known
	}

	all := slices.DeleteFunc(p.structs(), func(t types.Type) bool {
		isMock := strings.HasSuffix(p.Fset.Position(t.(*types.Named).Obj().Pos()).Filename, "_test.go")
		return isMock || !types.AssignableTo(types.NewPointer(t), v.Type())
	})

	p.asserted[v] = v
	if len(all) == 1 {
		p.asserted[v] = types.NewField(v.Pos(), v.Pkg(), v.Name()+".(*"+typeName(all[0])+")", types.NewPointer(all[0]), false)
	}
	return p.asserted[v]
}

// isAsserted reports whether v is a result of concrete.
func isAsserted(v *types.Var) bool { return strings.HasSuffix(v.Name(), ")") }

// startsUp reports whether f prepares a node that its constructor has returned. A main loop of that name also campaigns.
func (w *rewriter) startsUp(f *function) bool {
	if !matches(`^(start|run|open|init\w*|bootstrap\w*|replay\w*)$`, f.Name.Name) {
		return false
	}
	return !w.reaches(f.Body, func(n ast.Node) bool {
		return w.isSend(n) || slices.ContainsFunc(w.targets(n), func(e ast.Expr) bool { return w.maskOf(e) == termMask && increments(n) })
	})
}

// isPartOfBoot reports whether an assignment before a node's first message gives it the state with which it starts.
func (r *run) isPartOfBoot(n *incarnation, e *record) bool {
	at := r.places[e.site]
	if at != nil && r.program.restores(at.in) {
		return true
	}
	if !r.program.isUntagged || roles[e.state[probe.SlotRole]] == "Candidate" || roles[e.state[probe.SlotRole]] == "Leader" {
		return false
	}

	// A follower that has had no message can only have got entries from its owner, as in a bootstrap.
	before := n.records[len(n.records)-1].state
	isSeeded := changed(before, e.state)&logMask != 0 && e.state[probe.SlotTerm] == n.boot.state[probe.SlotTerm]
	return isSeeded || at != nil && r.program.startsUp(at.in)
}
