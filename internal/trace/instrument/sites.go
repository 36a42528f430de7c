package instrument

import (
	"cmp"
	"go/ast"
	"go/token"
	"slices"

	"golang.org/x/tools/go/ast/inspector"

	"github.com/raftdiag/raftdiag/internal/trace/instrument/probe"
)

var handlerParts = [...]string{probe.TypeVote: "vote", probe.TypeAppend: "append", probe.TypeSnapshot: "snapshot"}

// A rankedSite is the code that is responsible for a part of Raft. A report points to it when an action is missing.
type rankedSite struct{ site, rank int }

// nominate proposes c for a part. The first candidate with the best merits wins, and earlier merits weigh more.
func (w *rewriter) nominate(part string, c inspector.Cursor, merits ...bool) {
	rank := 1
	for i, has := range merits {
		rank += int(probe.Flag(has)) << (8 - i)
	}

	if rank > w.parts[part].rank {
		w.parts[part] = rankedSite{w.siteOf(c.Node().Pos()), rank}
	}
}

// nominateWriter proposes an assignment, or the calls of the setter that has it.
func (w *rewriter) nominateWriter(f *function, c inspector.Cursor, mask int) {
	if w.returnsRaft(f) || w.restores(f) {
		return
	}

	switch mask {
	case termMask:
		if !increments(c.Node()) {
			w.nominate("step-down", c, len(f.callers) > 1, w.handlers[f] != nil)
		}
	case 1 << probe.SlotApplied:
		w.nominate("apply", c, isInLoop(c))
	case commitMask:
		deciders := []inspector.Cursor{c}
		if w.isSetter(f) {
			deciders = f.callers
		}
		for _, d := range deciders {
			in := w.functionAt(d)
			w.nominate("commit", d, w.handlers[in] == nil, w.mentions(in, w.match), !matches(`snap`, in.Name.Name))
		}
	}
}

// nominateBuilder proposes the code that builds a request, and for a vote the nearest loop that leads there.
func (w *rewriter) nominateBuilder(c inspector.Cursor, q *request) {
	f := w.functionAt(c)
	if q.kind == probe.TypeAppend {
		w.nominate("send", c, w.mentions(f, w.next))
	}
	if q.kind != probe.TypeVote {
		return
	}

	w.nominate("campaign", c)

	// The callers are searched breadth first. The limit ends that in a program whose functions call each other.
	queue := []inspector.Cursor{c}
	for i := 0; i < min(len(queue), 20); i++ {
		f = w.functionAt(queue[i])
		w.nominate("campaign", queue[i], i < 2 && w.mentionsReply(f))

		waits := w.reaches(f.Body, func(n ast.Node) bool { return isReceive(n) || calls("Sleep", "Tick")(n) })
		w.nominate("timer", queue[i], isInLoop(queue[i]) && waits, !w.mentionsReply(f))

		queue = append(queue, f.callers...)
	}
}

// restoreSite returns the site of the function that decodes the saved state for a constructor, or the constructor's own.
func (w *rewriter) restoreSite(constructor *function) int {
	for n := range ast.Preorder(constructor.Body) {
		if f := w.callee(n); f != nil && w.restores(f) {
			return w.siteOf(f.Pos())
		}
	}
	return w.siteOf(constructor.Pos())
}

func (p *program) restores(f *function) bool {
	decodes := slices.ContainsFunc(slices.Collect(ast.Preorder(f.Body)), calls("Decode", "Unmarshal"))
	return decodes || matches(`^(restore|load|recover|readpersist)`, f.Name.Name)
}

func (w *rewriter) mentions(f *function, what field) bool {
	return w.reaches(f.Body, func(n ast.Node) bool { return w.selects(n, what) })
}

func (w *rewriter) mentionsReply(f *function) bool {
	return w.usesResponse(f, probe.ResponseOK) || w.mentionsHint(f)
}

func (w *rewriter) mentionsHint(f *function) bool { return w.usesResponse(f, probe.ResponseHint) }

func (w *rewriter) usesResponse(f *function, slot int) bool {
	for n := range ast.Preorder(f.Body) {
		for _, r := range w.replies {
			if w.selects(n, r.response[slot]) {
				return true
			}
		}
	}
	return false
}

func increments(n ast.Node) bool {
	a, ok := n.(*ast.AssignStmt)
	if !ok {
		return true
	}
	_, isSum := a.Rhs[0].(*ast.BinaryExpr)
	return isSum || a.Tok == token.ADD_ASSIGN
}

func isInLoop(c inspector.Cursor) bool {
	return len(slices.Collect(c.Enclosing((*ast.ForStmt)(nil), (*ast.RangeStmt)(nil)))) > 0
}

// readerOf returns the site of the code that processes the reply to a call, or else the site of the call.
func (w *rewriter) readerOf(c *call, site int) int {
	return cmp.Or(w.replySites[c.sent.values[probe.HeaderType]], site)
}

// replyTo returns the reply that the callers of a handler get. In an untagged program it may have another type than the handler's.
func (w *rewriter) replyTo(handler *function) *reply {
	if !w.isUntagged {
		return w.replies[deref(handler.param(1).Type())]
	}

	var first *ast.CallExpr
	for call, s := range w.sends {
		if w.requests[s.requestType].kind == w.handlers[handler].kind && (first == nil || call.Pos() < first.Pos()) {
			first = call
		}
	}
	if first == nil {
		return w.replies[w.served[handler].replyType]
	}
	return w.replies[w.sends[first].replyType]
}

// findReaders finds, for each type of request, where the caller first reads the reply. The call itself is usually in a wrapper.
func (w *rewriter) findReaders() {
	for handler, q := range w.handlers {
		r := w.replyTo(handler)
		for _, f := range w.functions {
			if w.replySites[q.kind] == 0 && w.mayReadReply(f, handler) {
				w.replySites[q.kind] = w.firstTest(f, r)
			}
		}
	}
}

// mayReadReply reports whether f can be on the caller's side of a handler.
func (w *rewriter) mayReadReply(f, handler *function) bool {
	if f == handler || w.isUntagged && (w.handlers[f] != nil || w.ownerIn(f) == "") {
		return false
	}
	return !w.reaches(handler.Body, func(n ast.Node) bool { return n == f.Body })
}

// firstTest returns the site of the first condition in f that has the term or the success of a reply, or 0.
func (w *rewriter) firstTest(f *function, r *reply) int {
	for c := range f.cursor.Preorder((*ast.IfStmt)(nil)) {
		for n := range ast.Preorder(c.Node().(*ast.IfStmt).Cond) {
			if w.selects(n, r.response[probe.ResponseTerm]) || w.selects(n, r.response[probe.ResponseOK]) {
				return w.siteOf(n.Pos())
			}
		}
	}
	return 0
}
