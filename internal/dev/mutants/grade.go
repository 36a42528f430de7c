package main

import (
	"fmt"
	"go/ast"
	"go/types"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"
)

// partsByName is the answer key. The first pattern that matches a function's name gives its parts.
// It shares nothing with the recognition that it measures.
var partsByName = []struct{ pattern, parts string }{
	{`^(kill|stop|string|getstate|status|main|make$|new)|member`, ""},
	{`persist|save|encode|restore`, "persist"},
	{`time|tick`, "timer"},
	{`(become|to|turn)follower|stepdown|observe|(update|check|new)term`, "step-down"},
	{`^(handle|on)?requestvote(handler|rpc)?$|uptodate`, "vote"},
	{`^appendentries(handler|rpc)?$`, "append"},
	{`(send|call|handle|leader).*snap`, "snapshot send progress"},
	{`snap|compact`, "snapshot"},
	{`(become|to|turn|init)leader`, "campaign progress"},
	{`elect|campaign|candidate|vote`, "campaign"},
	{`appl`, "apply"},
	{`commit`, "commit"},
	{`^(start|submit|propose)$`, "propose"},
	{`(append|heartbeat).*(reply|resp)|matched|nextindex`, "progress"},
	{`heartbeat|replicat|broadcast|sync|send.*(append|entr|log)|.appendentr`, "send progress"},
}

func namedParts(name string) (parts []string, isNamed bool) {
	for _, row := range partsByName {
		if regexp.MustCompile(row.pattern).MatchString(strings.ToLower(name)) {
			return strings.Fields(row.parts), true
		}
	}
	return nil, false
}

// partsOf returns the parts that a function implements. A helper has those of its nearest callers that have any.
func partsOf(f *ast.FuncDecl, all []*ast.FuncDecl) (parts []string) {
	for queue, i := []*ast.FuncDecl{f}, 0; i < len(queue); i++ {
		own, isNamed := namedParts(queue[i].Name.Name)
		if queue[i].Recv == nil && queue[i].Name.Name == "start" { // a constructor, not the method that takes commands
			continue
		}
		parts = append(parts, own...)
		for _, caller := range all {
			if !isNamed && !slices.Contains(queue, caller) && slices.Contains(callees(caller), queue[i].Name.Name) {
				queue = append(queue, caller)
			}
		}
	}
	return slices.Compact(slices.Sorted(slices.Values(parts)))
}

// withCalled adds the parts of the function that an omitted statement calls: without persist(), a vote handler fails to persist.
func withCalled(parts []string, n ast.Node) []string {
	if _, isStatement := n.(ast.Stmt); !isStatement || len(callees(n)) == 0 {
		return parts
	}
	more, _ := namedParts(callees(n)[0])
	return slices.Compact(slices.Sorted(slices.Values(slices.Concat(parts, more))))
}

func callees(root ast.Node) (names []string) {
	for n := range ast.Preorder(root) {
		if call, ok := n.(*ast.CallExpr); ok {
			name := types.ExprString(call.Fun)
			names = append(names, name[strings.LastIndex(name, ".")+1:])
		}
	}
	return names
}

// A score counts the results of mutants.
type score struct {
	outcomes                   [failed + 1]int
	rightPart, located, panics int
	keys                       map[string]int // failed mutants by each part of their key
}

// add counts a result and describes it. A panic has no part of its own, so it is right only if it is located in the changed function
// or in one of the same part.
func (s *score) add(m *mutant, r result) string {
	s.outcomes[r.outcome]++
	if r.outcome != failed {
		return fmt.Sprintf("%-15s %s", [...]string{invalid: "invalid", survived: "survived"}[r.outcome], m)
	}
	if s.keys == nil {
		s.keys = map[string]int{}
	}

	for _, part := range m.parts {
		s.keys[part]++
	}

	d := r.first
	if d == nil {
		return fmt.Sprintf("%-15s %s", "no deviation", m)
	}

	grade, place, function, parts := "wrong", "elsewhere", "", d.Parts
	if l := d.Location; l != nil {
		// A stack frame has the form raft.(*Raft).apply.func1.
		function = regexp.MustCompile(`(\.(func|gowrap)?\d+)+$`).ReplaceAllString(l.Function, "")
		function = function[strings.LastIndex(function, ".")+1:]
		if function == m.function && path.Base(l.File) == path.Base(m.file) {
			place = "located"
			s.located++
		}
	}

	if slices.Contains(parts, "panic") {
		s.panics++
		parts, _ = namedParts(function)
		if place == "located" {
			parts = m.parts
		}
	}

	if slices.ContainsFunc(parts, func(p string) bool { return slices.Contains(m.parts, p) }) {
		grade = "right"
		s.rightPart++
	}
	return fmt.Sprintf("%-15s %s => %s %v in %s", grade+" "+place, m, d.Rule, d.Parts, function)
}

func (s *score) percent(n int) int { return 100 * n / max(s.outcomes[failed], 1) }

func (s *score) String() string {
	commonest := slices.Max(slices.AppendSeq([]int{0}, maps.Values(s.keys)))
	return fmt.Sprintf("%d fail a test (%d by a panic), %d survive, %d do not compile\n"+
		"right part:              %d (%d %%); always naming the commonest part would give %d %%\n"+
		"in the mutated function: %d (%d %%)\n", s.outcomes[failed], s.panics, s.outcomes[survived], s.outcomes[invalid],
		s.rightPart, s.percent(s.rightPart), s.percent(commonest), s.located, s.percent(s.located))
}
