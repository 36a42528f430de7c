package main

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// paperParts lists the methods of the simulated node that implement each part of Raft. The others belong to the simulator.
var paperParts = map[string]string{
	"timer":     "resetElectionTimer followSender",
	"campaign":  "campaign requestVotes countVote becomeLeader",
	"vote":      "handleVote",
	"step-down": "becomeFollower handle followSender hasHeardMajority",
	"propose":   "serveWrite propose appendEntry indexOfNextEntry termOfNextEntry",
	"send":      "tick commitToSend broadcastEntry sendAppend makeAppend",
	"transport": "handle endCall",
	"append":    "handleAppend handleHeartbeat followSender store learnCommit",
	"progress":  "resetProgress handleReply acknowledge backOff lastSent",
	"commit":    "advanceCommit isMajority commitTo",
	"apply":     "startApplier applyCommitted apply",
	"client":    "serveWrite answer failWaiters apply",
	"snapshot":  "makeSnapshot handleSnapshot install compactIfDue",
	"persist":   "load save replyAfterSync",
}

var (
	// The records are the logging and the truth. The rest injects faults, or serves the truth.
	simulatorCode = regexp.MustCompile(`^(n\.record\(|n\.sim\.(inject|relayResult|failsToStore)|m\.(Fits|Match|IsIgnored)\b)`)
	designedBug   = regexp.MustCompile(`\bn\.(has|fault)\(`)

	// indexOrTerm matches the values that an author gets wrong by one, or forgets to fill in.
	indexOrTerm = regexp.MustCompile(`(?i)^(\w+\.)*(last\(\)|termAt\([\w.()]*\)|last|index|(log|last)?term|` +
		`commit|match|next|previous|applied|compacted|goal)$`)
)

// A paperFile is a source file of the simulated Raft, with its mutants.
type paperFile struct {
	path    string
	text    []byte
	methods []paperMethod
}

type paperMethod struct {
	from, to int // the offsets of its body, within the braces
	mutants  []*mutant
}

// readPaper returns the files of the simulated Raft that have mutants, and all of those in the order of their numbers.
func readPaper(dir string) (files []*paperFile, all []*mutant, err error) {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return nil, nil, fmt.Errorf("read the simulator (hint: run from the root of the repository): %w", err)
	}

	for _, e := range entries {
		if filepath.Ext(e.Name()) != ".go" {
			continue
		}
		f, err := readPaperFile(filepath.Join(dir, e.Name()))
		if err != nil {
			return nil, nil, err
		}

		if f.methods != nil {
			files = append(files, f)
		}
		for _, method := range f.methods {
			all = append(all, method.mutants...)
		}
	}

	for i, m := range all {
		m.number = i + 1
	}
	return files, all, nil
}

func readPaperFile(path string) (*paperFile, error) {
	text, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	fset := token.NewFileSet()
	syntax, err := parser.ParseFile(fset, path, text, parser.SkipObjectResolution)
	if err != nil {
		return nil, err
	}

	f := &paperFile{path: path, text: text}
	for _, d := range syntax.Decls {
		method, ok := d.(*ast.FuncDecl)
		if ok && method.Recv != nil && types.ExprString(method.Recv.List[0].Type) == "*node" && partsInPaper(method.Name.Name) != nil {
			f.addMethod(fset.File(d.Pos()), method)
		}
	}
	return f, nil
}

func (f *paperFile) addMethod(file *token.File, d *ast.FuncDecl) {
	method := paperMethod{from: file.Offset(d.Body.Lbrace) + 1, to: file.Offset(d.Body.Rbrace)}
	source := func(n ast.Node) string { return string(f.text[file.Offset(n.Pos()):file.Offset(n.End())]) }
	spared := listSimulatorCode(d.Body, source)

	add := func(n ast.Node, change, text string) {
		_, isStatement := n.(ast.Stmt)
		isSpared := slices.ContainsFunc(spared, func(s ast.Node) bool { return s.Pos() <= n.Pos() && n.End() <= s.End() })
		if isSpared || !isStatement && designedBug.MatchString(source(n)) {
			return
		}

		// Without a call, the part that it implements is missing too.
		parts := partsInPaper(d.Name.Name)
		if called := callees(n); isStatement && called != nil {
			parts = partsInPaper(d.Name.Name, called[0])
		}

		code, _, _ := strings.Cut(source(n), "\n")
		method.mutants = append(method.mutants, &mutant{file: filepath.Base(f.path), function: d.Name.Name, line: file.Line(n.Pos()),
			from: file.Offset(n.Pos()), to: file.Offset(n.End()), text: text, change: change + " " + code, parts: parts})
	}

	mutate(d.Body, source, add)
	mutateChoices(d.Body, source, add)
	mutateValues(d.Body, source, add)
	f.methods = append(f.methods, method)
}

// partsInPaper returns the parts that any of the named methods implement.
func partsInPaper(methods ...string) (parts []string) {
	for _, part := range slices.Sorted(maps.Keys(paperParts)) {
		if slices.ContainsFunc(strings.Fields(paperParts[part]), func(m string) bool { return slices.Contains(methods, m) }) {
			parts = append(parts, part)
		}
	}
	return parts
}

// listSimulatorCode returns the code in a method that no real program has.
func listSimulatorCode(body ast.Node, source func(ast.Node) string) (list []ast.Node) {
	needsBug := func(condition ast.Expr) bool {
		return strings.HasPrefix(source(condition), "n.has(") && !strings.Contains(source(condition), "||")
	}

	for n := range ast.Preorder(body) {
		switch n := n.(type) {
		case *ast.IfStmt:
			if needsBug(n.Cond) {
				list = append(list, n.Cond, n.Body)
			}
		case *ast.CaseClause:
			if len(n.List) == 1 && (needsBug(n.List[0]) || simulatorCode.MatchString(source(n.List[0]))) {
				list = append(list, n)
			}
		case *ast.ExprStmt, *ast.AssignStmt:
			if simulatorCode.MatchString(source(n)) {
				list = append(list, n)
			}
		}
	}
	return list
}

// mutateChoices calls add for each change: skip a check or a case, negate a comparison, exchange min and max.
func mutateChoices(body ast.Node, source func(ast.Node) string, add func(n ast.Node, change, text string)) {
	for n := range ast.Preorder(body) {
		switch n := n.(type) {
		case *ast.IfStmt:
			add(n.Cond, "always", "true || "+source(n.Cond))
		case *ast.SwitchStmt:
			for _, clause := range n.Body.List {
				if list := clause.(*ast.CaseClause).List; n.Tag == nil && list != nil {
					add(list[0], "never", "false && ("+source(list[0])+")")
				}
			}
		case *ast.BinaryExpr:
			// In a real program, a handler cannot be given a message of another type.
			if isComparison := n.Op.Precedence() == token.EQL.Precedence(); isComparison && source(n.X) != "m.Type" {
				add(n, "negate", "!("+source(n)+")")
			}
		case *ast.CallExpr:
			if other := map[string]string{"min": "max", "max": "min"}[source(n.Fun)]; other != "" {
				add(n, other+" for", other+source(n)[len(other):])
			}
		}
	}
}

// mutateValues calls add for each index or term that is read: one more, one less, zero, or another of the node's.
func mutateValues(body ast.Node, source func(ast.Node) string, add func(n ast.Node, change, text string)) {
	for n := range ast.Preorder(body) {
		var values []ast.Expr
		switch n := n.(type) {
		case *ast.AssignStmt:
			values = n.Rhs
		case *ast.CallExpr:
			values = n.Args
		case *ast.ReturnStmt:
			values = n.Results
		case *ast.KeyValueExpr:
			values = []ast.Expr{n.Value}
		case *ast.BinaryExpr:
			values = []ast.Expr{n.X, n.Y}
		}

		for _, v := range values {
			if indexOrTerm.MatchString(source(v)) {
				mutateValue(v, source(v), add)
			}
		}
	}
}

func mutateValue(v ast.Expr, text string, add func(n ast.Node, change, text string)) {
	add(v, "add 1 to", "("+text+" + 1)")
	add(v, "take 1 from", "("+text+" - 1)")

	others := []string{"0", "n.commit", "n.last()"}
	if strings.Contains(strings.ToLower(text), "term") {
		others = []string{"0", "n.term", "n.termAt(n.last())"}
	}
	for _, other := range others {
		if other != text {
			add(v, other+" for", "("+text+"*0 + "+other+")") // a variable must still be used
		}
	}
}
