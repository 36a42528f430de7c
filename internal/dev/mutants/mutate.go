package main

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"
)

// A mutant replaces a range of one file. Omitted code stays behind a constant condition, so that its variables are still used.
type mutant struct {
	file, function string
	number, line   int
	from, to       int // offsets
	text           string
	change         string   // for the reader
	parts          []string // the answer key
}

func (m *mutant) apply(text []byte) []byte {
	return slices.Concat(text[:m.from], []byte(m.text), text[m.to:])
}

func (m *mutant) String() string {
	return fmt.Sprintf("%s:%d in %s %v: %s", path.Base(m.file), m.line, m.function, m.parts, m.change)
}

var (
	harnessFile = regexp.MustCompile(`test\.go$|^(config|persister|proxy)\.go$`)
	// Logging changes nothing, and a missing half of a lock is found by the runtime or the race detector.
	notMutated = regexp.MustCompile(`(?i)^(defer )?[\w.]*(print|debug|dlog|logger|logf|fatal|panic|assert|lock\()|^log\w*\(`)
	boundaries = map[token.Token]string{token.LSS: "<=", token.LEQ: "<", token.GTR: ">=", token.GEQ: ">"}
)

// mutants returns all mutants of the functions that implement a part of Raft, in the order of the source.
func (s *subject) mutants() (all []*mutant, err error) {
	fset := token.NewFileSet()
	var functions []*ast.FuncDecl
	for _, name := range slices.Sorted(maps.Keys(s.files)) {
		isHarness := harnessFile.MatchString(path.Base(name)) || strings.Contains(string(s.files[name]), "type rfsrv struct")
		if path.Dir(name) != s.pkg || path.Ext(name) != ".go" || isHarness {
			continue
		}
		file, err := parser.ParseFile(fset, name, s.files[name], parser.SkipObjectResolution)
		if err != nil {
			return nil, err
		}
		for _, d := range file.Decls {
			if f, ok := d.(*ast.FuncDecl); ok && f.Body != nil && !notMutated.MatchString(f.Name.Name+"(") {
				functions = append(functions, f)
			}
		}
	}

	for _, f := range functions {
		parts, file := partsOf(f, functions), fset.File(f.Pos())
		if len(parts) == 0 {
			continue
		}
		source := func(n ast.Node) string {
			return string(s.files[file.Name()][file.Offset(n.Pos()):file.Offset(n.End())])
		}
		mutate(f.Body, source, func(n ast.Node, change, text string) {
			code, _, _ := strings.Cut(source(n), "\n")
			all = append(all, &mutant{file: file.Name(), function: f.Name.Name, number: len(all) + 1, line: file.Line(n.Pos()),
				from: file.Offset(n.Pos()), to: file.Offset(n.End()), text: text, change: change + " " + strings.TrimSpace(code),
				parts: withCalled(parts, n)})
		})
	}

	if len(all) == 0 {
		return nil, fmt.Errorf("no function in %s implements a part of Raft", s.pkg)
	}
	return all, nil
}

// mutate calls add for each change: omit a statement, a check or one operand of it, move a boundary, drop a +1 or -1.
func mutate(body ast.Node, source func(ast.Node) string, add func(n ast.Node, change, text string)) {
	omit := func(list []ast.Stmt) {
		for _, s := range list {
			if canOmit(s) && !notMutated.MatchString(source(s)) {
				add(s, "omit", "if false { "+source(s)+" }")
			}
		}
	}

	ast.Inspect(body, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.CallExpr:
			return !notMutated.MatchString(source(n))
		case *ast.BlockStmt:
			omit(n.List)
		case *ast.CaseClause:
			omit(n.Body)
		case *ast.CommClause:
			omit(n.Body)
		case *ast.IfStmt:
			add(n.Cond, "never", "false && ("+source(n.Cond)+")")
		case *ast.BinaryExpr:
			neutral := map[token.Token]string{token.LAND: "(true || %s)", token.LOR: "(false && (%s))"}[n.Op]
			switch {
			case neutral != "":
				add(n.X, "ignore", fmt.Sprintf(neutral, source(n.X)))
				add(n.Y, "ignore", fmt.Sprintf(neutral, source(n.Y)))
			case boundaries[n.Op] != "":
				add(n, boundaries[n.Op]+" in", source(n.X)+" "+boundaries[n.Op]+" "+source(n.Y))
			case (n.Op == token.ADD || n.Op == token.SUB) && source(n.Y) == "1":
				add(n, "drop the 1 of", source(n.X))
			}
		}
		return true
	})
}

func canOmit(s ast.Stmt) bool {
	switch s := s.(type) {
	case *ast.AssignStmt:
		return s.Tok != token.DEFINE
	case *ast.ExprStmt, *ast.IncDecStmt, *ast.SendStmt, *ast.GoStmt, *ast.DeferStmt:
		return true
	}
	return false
}
