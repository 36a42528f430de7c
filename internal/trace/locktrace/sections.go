package locktrace

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"maps"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/tools/go/cfg"

	"github.com/raftdiag/raftdiag/internal/input/stacks"
	"github.com/raftdiag/raftdiag/model"
)

// These match the methods of package sync, and the usual names of wrappers.
var (
	lockName   = regexp.MustCompile(`(?i)^([rw]?lock(mu|mutex|state)?|(acquire|get|take)[rw]?lock|acquire)$`)
	unlockName = regexp.MustCompile(`(?i)unlock|^release([rw]?lock)?$`)
)

// Sections returns the critical sections in the source of a file, from the control flow of each function.
// Invalid source has none.
func Sections(name string, source []byte) (all []stacks.Section) {
	fset := token.NewFileSet()
	file, err := parser.ParseFile(fset, "", source, parser.SkipObjectResolution)
	if err != nil {
		return nil
	}

	for _, decl := range file.Decls {
		f, ok := decl.(*ast.FuncDecl)
		if !ok || f.Body == nil {
			continue
		}

		at := model.Location{File: name, Function: f.Name.Name}
		all = append(all, findSections(fset, f.Body, at)...)
		for n := range ast.Preorder(f.Body) {
			if literal, ok := n.(*ast.FuncLit); ok {
				all = append(all, findSections(fset, literal.Body, at)...)
			}
		}
	}
	return all
}

// methodCall returns the operand and the name of the method that a statement calls, or nothing.
func methodCall(n ast.Node) (operand, method string) {
	if s, ok := n.(*ast.ExprStmt); ok {
		n = s.X
	}
	if call, ok := n.(*ast.CallExpr); ok {
		if s, ok := call.Fun.(*ast.SelectorExpr); ok {
			return types.ExprString(s.X), s.Sel.Name
		}
	}
	return "", ""
}

// isCallOn reports whether n calls a matching method of the mutex. A wrapper is called on the mutex's owner.
func isCallOn(mutex string, name *regexp.Regexp, n ast.Node) bool {
	operand, method := methodCall(n)
	return name.MatchString(method) && (strings.HasPrefix(mutex+".", operand+".") || strings.HasPrefix(operand, mutex+"."))
}

func findSections(fset *token.FileSet, body *ast.BlockStmt, at model.Location) (all []stacks.Section) {
	// A path that panics does not return with the mutex held.
	f := flow{fset, cfg.New(body, func(call *ast.CallExpr) bool { return types.ExprString(call.Fun) != "panic" })}
	for _, b := range f.Blocks {
		for i, n := range b.Nodes {
			if mutex, method := methodCall(n); lockName.MatchString(method) {
				at.Line = f.line(n.Pos())
				all = append(all, f.section(mutex, at, b, i+1))
			}
		}
	}
	return all
}

// section returns the critical section that starts at node i of b.
func (f flow) section(mutex string, lock model.Location, b *cfg.Block, i int) stacks.Section {
	held := map[int]bool{}
	f.walk(b, i, func(n ast.Node) bool {
		f.addLines(held, n)
		return !isCallOn(mutex, unlockName, n) && !isCallOn(mutex, lockName, n)
	})

	s := stacks.Section{Lock: lock, Name: mutex, Exits: f.findExits(mutex, b, i)}
	free := f.findFreeLines(mutex)
	for _, line := range slices.Sorted(maps.Keys(held)) {
		if free[line] {
			s.Maybe = append(s.Maybe, line)
		} else {
			s.Always = append(s.Always, line)
		}
	}
	return s
}

// A flow is the control flow of one function.
type flow struct {
	fset *token.FileSet
	*cfg.CFG
}

func (f flow) line(p token.Pos) int { return f.fset.PositionFor(p, false).Line }

// walk visits what can run from node i of b on, and ends each path where visit returns false.
func (f flow) walk(b *cfg.Block, i int, visit func(ast.Node) bool) {
	seen := map[*cfg.Block]bool{}
	var from func(*cfg.Block, int)
	from = func(b *cfg.Block, i int) {
		if slices.ContainsFunc(b.Nodes[i:], func(n ast.Node) bool { return !visit(n) }) {
			return
		}
		for _, next := range b.Succs {
			if !seen[next] {
				seen[next] = true
				from(next, 0)
			}
		}
	}
	from(b, i)
}

// addLines adds the lines on which a stack can show n.
func (f flow) addLines(lines map[int]bool, n ast.Node) {
	isClause := func(c ast.Stmt) bool { return c.(*ast.CommClause).Comm == n }
	for _, b := range f.Blocks { // a select is not a node, but blocks on its own line
		if s, ok := b.Stmt.(*ast.SelectStmt); ok && slices.ContainsFunc(s.Body.List, isClause) {
			lines[f.line(s.Pos())] = true
		}
	}

	ast.Inspect(n, func(n ast.Node) bool {
		switch n := n.(type) {
		case nil, *ast.FuncLit, *ast.GoStmt: // their bodies run later, or on another goroutine
			return false
		case *ast.CallExpr:
			lines[f.line(n.Lparen)] = true
		default:
			lines[f.line(n.Pos())] = true
		}
		return true
	})
}

// findFreeLines returns the lines that can run without the mutex.
func (f flow) findFreeLines(mutex string) map[int]bool {
	free := map[int]bool{}
	visit := func(n ast.Node) bool {
		f.addLines(free, n)
		return !isCallOn(mutex, lockName, n)
	}

	f.walk(f.Blocks[0], 0, visit)
	for _, b := range f.Blocks {
		for i, n := range b.Nodes {
			if isCallOn(mutex, unlockName, n) {
				f.walk(b, i+1, visit)
			}
		}
	}
	return free
}

// findExits returns the returns that are reached without an unlock, even one that is deferred or left to another goroutine.
func (f flow) findExits(mutex string, b *cfg.Block, i int) (lines []int) {
	f.walk(b, i, func(n ast.Node) bool {
		for inner := range ast.Preorder(n) {
			if isCallOn(mutex, lockName, inner) { // a closure with a section of its own
				break
			} else if isCallOn(mutex, unlockName, inner) {
				return false
			}
		}

		if _, ok := n.(*ast.ReturnStmt); ok {
			lines = append(lines, f.line(n.Pos()))
		}
		return true
	})

	slices.Sort(lines)
	return slices.Compact(lines)
}
