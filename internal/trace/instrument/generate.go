package instrument

import (
	"crypto/sha256"
	"fmt"
	"go/ast"
	"go/types"
	"path/filepath"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/trace/instrument/probe"
)

// roles are the values of probe.SlotRole.
var roles = []string{"", "Follower", "Candidate", "Leader"}

func (w *rewriter) printf(format string, args ...any) {
	fmt.Fprintf(&w.generated, format+"\n", args...)
}

// typeText returns a type as the generated file writes it.
func (w *rewriter) typeText(t types.Type) string {
	if types.Identical(t, types.NewInterfaceType(nil, nil)) {
		return "interface{}" // a module before Go 1.18 has no any
	}
	return types.TypeString(t, w.qualify)
}

// qualify imports a package into the generated file, and returns its name there.
func (w *rewriter) qualify(p *types.Package) string {
	if p == w.Types {
		return ""
	}

	// Packages of generated code often share a name, so the path decides.
	name := fmt.Sprintf("raftdiag_%s_%.4x", p.Name(), sha256.Sum256([]byte(p.Path())))
	if spec := fmt.Sprintf("%s %q", name, p.Path()); !slices.Contains(w.imports, spec) {
		w.imports = append(w.imports, spec)
	}
	return name
}

// store generates the statement that copies a field of x to a slot of out.
func (w *rewriter) store(slot int, f field) {
	if f == nil {
		return
	}

	form := "int64(%s)"
	switch t := f.last().Type(); {
	case isList(t):
		form = "int64(len(%s))"
	case isBool(t):
		form = "raftdiagFlag(bool(%s))"
	case !isInteger(t):
		form = "raftdiagHash(%s)"
	}
	w.generated.WriteString(f.guarded(fmt.Sprintf("out[%d] = "+form, slot, f.value())))
}

// generate returns the file with the methods by which the probes read the program's types.
func (w *rewriter) generate() []byte {
	w.generateState()
	w.generateIdentity()
	w.generateClock()

	if w.isUntagged {
		w.generateReaders()
		w.generateHintReaders()
	} else {
		w.generateDescribers()
	}

	if w.applyMessage != nil {
		w.generateApply()
	}

	return fmt.Appendf(nil, "package %s\nimport (raftdiagpath \"path\"; %s)\n%s", w.Name, strings.Join(w.imports, ";"), &w.generated)
}

// generateApply adds the function through which each message of the apply channel passes.
func (w *rewriter) generateApply() {
	w.printf("func raftdiagApply(what, site int, ch interface{}, x %s) %[1]s {", w.typeText(w.applyMessage))
	w.printf("out := raftdiagDelivery{raftdiagDeliveryIsCommand: 1}")
	for slot, f := range w.delivery {
		w.store(slot, f)
	}
	w.printf("raftdiagDeliver(what, site, ch, out)\nreturn x\n}")
}

// generateDescribers gives the messages of a tagged program the method by which the probes read them.
func (w *rewriter) generateDescribers() {
	for _, t := range w.structs() {
		if q := w.requests[t]; q != nil {
			w.printf("func (x %s) raftdiagDescribe(out *raftdiagHeader) {", typeName(t))
			w.printf("out[raftdiagHeaderType], out[raftdiagHeaderTag], out[raftdiagHeaderFrom] = %d, x.Raftdiag, -1", q.kind)
			for slot, f := range q.header {
				w.store(slot, f)
			}
			w.printf("}")
		} else if r := w.replies[t]; r != nil {
			w.printf("func (x %s) raftdiagDescribe(out *raftdiagResponse) {", typeName(t))
			w.storeResponse(r)
			w.printf("}")
		}
	}
}

func (w *rewriter) storeResponse(r *reply) {
	w.store(probe.ResponseTerm, r.response[probe.ResponseTerm])
	w.store(probe.ResponseHint, r.response[probe.ResponseHint])
	if ok := r.response[probe.ResponseOK]; ok != nil {
		w.printf("%s", ok.guarded("out[raftdiagResponseOK] = raftdiagFlag(bool("+ok.value()+r.success+"))"))
	}
}

// method starts a method of probe.Raft.
func (w *rewriter) method(signature string) {
	w.printf("//go:norace\nfunc (x *%s) raftdiag%s {", typeName(w.raft), signature)
}

// withEntry generates body where x is the entry of the log at a position, if there is one.
func (w *rewriter) withEntry(position string, body func()) {
	log := w.state[probe.SlotLength]
	if log == nil {
		return
	}

	condition := "true"
	if isPointer(element(log.last().Type())) {
		condition = "x != nil"
	}

	opening, closing, _ := strings.Cut(log.guarded("\x00"), "\x00")
	w.printf("%sif log := %s; len(log) > 0 { if x := log[%s]; %s {", opening, log.value(), position, condition)
	body()
	w.printf("}}%s", closing)
}

func (w *rewriter) generateState() {
	w.method("Read(out *raftdiagState)")
	w.printf("out[raftdiagSlotVote] = -1")
	for slot, f := range w.state {
		if slot != probe.SlotRole && slot != probe.SlotLastTerm && slot != probe.SlotLastIndex {
			w.store(slot, f)
		}
	}
	w.storeRole()

	w.withEntry("len(log)-1", func() {
		w.store(probe.SlotLastTerm, w.state[probe.SlotLastTerm])
		w.store(probe.SlotLastIndex, w.state[probe.SlotLastIndex])
	})

	// Some programs keep the snapshot's index in the command of a dummy entry.
	if w.command != nil && w.command.last().Type().Underlying().(*types.Interface).Empty() {
		w.withEntry("0", func() { w.printf("offset, _ := %s.(int)\nout[raftdiagSlots-1] = int64(offset)", w.command.value()) })
	}
	w.printf("}")

	w.method("TermAt(position int) int64")
	w.printf("var out [1]int64")
	w.withEntry("position", func() { w.store(0, w.state[probe.SlotLastTerm]) })
	w.printf("return out[0]\n}")
}

// storeRole gives up on the role field unless it finds the values of a follower and a leader.
func (w *rewriter) storeRole() {
	f := w.state[probe.SlotRole]
	if f == nil {
		return
	}

	for i := 1; i < len(roles); i++ {
		if value := w.roleValue(roles[i]); value != "" {
			w.printf("%s", f.guarded(fmt.Sprintf("if %s == %s { out[raftdiagSlotRole] = %d }", f.value(), value, i)))
		} else if roles[i] != "Candidate" {
			w.state[probe.SlotRole] = nil
			w.unreadRole = f
			return
		}
	}
}

// roleValue returns the value that the role field has in a role, or "".
func (w *rewriter) roleValue(role string) string {
	f := w.state[probe.SlotRole]
	if isBool(f.last().Type()) {
		return map[string]string{"Follower": "false", "Leader": "true"}[role]
	}
	if value := w.findValue(f, func(o types.Object) bool { return w.labels[o].use(role) }); value != "" {
		return value
	}

	// A conventional name is preferred to any other that ends in the role.
	conventional := `^(raft|server|node|peer)?_?(state|role|status)?_?` + role + `_?(state|role|status)?$`
	for _, pattern := range []string{conventional, role + `$`} {
		if value := w.constantOf(f, pattern); value != "" {
			return value
		}

		const other = `^err|(no|not|wrong|current|last)_?leader` // such as ErrWrongLeader
		isNamed := func(o types.Object) bool { return matches(pattern, o.Name()) && !matches(other, o.Name()) }
		if value := w.findValue(f, isNamed); value != "" {
			return value
		}
	}
	return ""
}

// findValue returns an expression for the first wanted constant or package variable that the program uses and f can hold, or "".
func (w *rewriter) findValue(f field, isWanted func(types.Object) bool) string {
	for _, in := range w.functions {
		for c := range in.cursor.Preorder((*ast.Ident)(nil)) {
			switch o := w.TypesInfo.Uses[c.Node().(*ast.Ident)].(type) {
			case *types.Const:
				if isID(o.Type()) && isString(o.Type()) == isString(f.last().Type()) && isWanted(o) {
					return o.Val().ExactString()
				}
			case *types.Var:
				if o.Parent() == o.Pkg().Scope() && types.Identical(o.Type(), f.last().Type()) && isWanted(o) {
					return strings.TrimPrefix(w.qualify(o.Pkg())+"."+o.Name(), ".")
				}
			}
		}
	}
	return ""
}

func (w *rewriter) generateIdentity() {
	ends := "([]*int{})"
	if w.isCourseLab() {
		ends = w.clientEnds.value()
	}

	id := w.id.value()
	if isString(w.id.last().Type()) {
		id = "string(" + id + ")"
	}

	w.method("Identity() (interface{}, int)")
	w.printf("%s", w.id.guarded(fmt.Sprintf("if true { return %s, len(%s) }", id, ends)))
	w.printf("return nil, 0\n}")

	w.method("Peer(connection interface{}) int64")
	w.printf("for i, end := range %s { if connection == end { return int64(i) } }\nreturn -1\n}", ends)

	w.method("Owns(part interface{}) bool")
	for _, f := range w.fieldsOf(w.raft).fields {
		if w.masks[f.last()] == 0 || w.holders[deref(f.last().Type())] == 0 {
			continue
		}

		address := "&"
		if isPointer(f.last().Type()) {
			address = ""
		}
		w.printf("%s", f.guarded("if part == "+address+"x."+f.String()+" { return true }"))
	}
	w.printf("return x.raftdiagPeer(part) >= 0\n}")

	w.method("File(path string) int")
	w.printf("switch raftdiagpath.Base(path) {")
	for i, f := range w.Syntax {
		w.printf("case %q: return %d", filepath.Base(w.Fset.File(f.Pos()).Name()), i+1)
	}
	w.printf("}\nreturn 0\n}")
}
