package follow

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/internal/trace/goshim"
)

const librarySource = `package raft
type Entry struct{ Data []byte }
type Message struct{ To, Index uint64 }
func (*Message) Marshal() ([]byte, error)
func (*Message) Unmarshal([]byte) error
func Step(Message) error
func Marshal(any) []byte

type RaftdiagError = error
type RaftdiagProbe struct{}
func (*RaftdiagProbe) Bind(string, any)
func (*RaftdiagProbe) Refer(string, any)
func (*RaftdiagProbe) ReferTo(string, any)
func (*RaftdiagProbe) ReferAt(string, any, int)
func (*RaftdiagProbe) ReferUnread(string, bool, bool)
func (*RaftdiagProbe) In(*RaftdiagProbe)
func (*RaftdiagProbe) Message(*Message) *Message
func (*RaftdiagProbe) Entry(*Entry) *Entry
func (*RaftdiagProbe) Read(any)
func (*RaftdiagProbe) Change()
func RaftdiagDecoded(any)
func (*RaftdiagProbe) At(string)
func (*RaftdiagProbe) Failed(string, error)
func (*RaftdiagProbe) Retried(string, error)
func RaftdiagUndecoded(string, error)
func RaftdiagProbed(string) bool`

const preamble = `package kv
import "raft"
type ( M = raft.Message; E = raft.Entry )
var ( q chan M; all []M; ok bool; n int; err error; x any; data []byte )
func pass(M)
func passAll([]M) bool
func try(M) error
func write([]byte)
func writeNumber(uint64)
`

type oneImport struct{ *types.Package }

func (i oneImport) Import(string) (*types.Package, error) { return i.Package, nil }

func typeCheck(t *testing.T, path, source string, library *types.Package) *goshim.CheckedPackage {
	t.Helper()
	p := &goshim.CheckedPackage{Package: &goshim.Package{}, Fset: token.NewFileSet(), Info: &types.Info{
		Types: map[ast.Expr]types.TypeAndValue{}, Defs: map[*ast.Ident]types.Object{}, Uses: map[*ast.Ident]types.Object{},
		Selections: map[*ast.SelectorExpr]*types.Selection{}, Implicits: map[ast.Node]types.Object{}}}

	syntax, err := parser.ParseFile(p.Fset, path, source, 0)
	if err == nil {
		p.Syntax = []*ast.File{syntax}
		p.Types, err = (&types.Config{Importer: oneImport{library}}).Check(syntax.Name.Name, p.Fset, p.Syntax, p.Info)
	}
	if err != nil {
		t.Fatalf("%v in:\n%s", err, source)
	}
	return p
}

// rewritten returns a function with its probes, after checking that it compiles and has no new line.
func rewritten(t *testing.T, function string) string {
	check := func(err error) {
		if err != nil {
			t.Fatal(err)
		}
	}
	dir := t.TempDir()
	path, source := filepath.Join(dir, "kv.go"), preamble+"func f"+function+"\nvar last int"
	check(os.WriteFile(path, []byte(source), 0o666))

	library := typeCheck(t, "raft.go", librarySource, nil).Types
	prog := &program{root: dir, library: "raft", read: map[string]bool{}}
	files, err := prog.rewritePackage(typeCheck(t, path, source, library))
	check(err)
	prog.addImport(files[0])

	_, err = goshim.WriteOverlays(dir, &goshim.Overlay{Edits: map[string][]goshim.Edit{path: files[0].edits}})
	check(err)
	text, err := os.ReadFile(filepath.Join(dir, "0-kv.go"))
	check(err)
	typeCheck(t, path, string(text), library)

	lines := strings.Split(string(text), "\n")
	if len(lines) != strings.Count(source, "\n")+1 {
		t.Errorf("the lines have moved:\n%s", text)
	}
	return strings.TrimPrefix(lines[len(lines)-2], "func f")
}

// abridge writes a probe as <KIND>, or as <KIND OPERANDS> if it reads any. A ~ marks one that reads nothing behind its operand.
// It leaves out declarations and semicolons.
func abridge(text string) string {
	for _, step := range [][2]string{
		{`var raftdiagProbe\d+ [\w.]+|;`, " "},
		{`\.Retried\("\w+`, `.Retried("retried`},
		{`\.Refer\w*\("`, `.Refer("~`},
		{`raftdiagProbe\d+\.In\(&\w+\)`, "<in>"},
		{`([(*]) raftdiag`, "${1}raftdiag"},
		{`raftdiag\w+\.(?:Raftdiag)?(Message|Entry|Read|Change|Decoded)\(`, "$1("},
		{`raftdiag[\w.]+\("(~?\w+) [^"]*",?([^)]*)\)`, "<$1$2>"},
		{`raftdiagProbe\d+`, "e"},
		{` +`, " "},
	} {
		text = regexp.MustCompile(step[0]).ReplaceAllString(text, step[1])
	}
	return text
}

func TestRewrite(t *testing.T) {
	for _, c := range []struct{ name, before, after string }{
		{"expression",
			"(m M) { pass(m) }",
			"(m M) { <bind &m> <call> pass(m) }"},
		{"send",
			"(m M) { q <- m }",
			"(m M) { <bind &m> <queue> q <- m }"},
		{"empty and increment",
			"(m M) { ; n++; q <- m }",
			"(m M) { <bind &m> n++ <queue> q <- m }"},
		{"assignment",
			"(m M) { all = append(all, m) }",
			"(m M) { <bind &m> <keep> all = append(all, m) }"},
		{"assignment that discards",
			"(m M) { m.To = 0 }",
			"(m M) { <bind &m> <discard> m.To = 0 }"},
		{"short declaration",
			"() { m := <-q; pass(m) }",
			"() { m := <-q <take &m> <call> pass(m) }"},
		{"declaration",
			"() { var m = all[0]; pass(m) }",
			"() { var m = all[0] <bind &m> <call> pass(m) }"},
		{"block",
			"(m M) { { q <- m } }",
			"(m M) { <bind &m> { <queue> q <- m } }"},
		{"go",
			"(m M) { go func() { q <- m }() }",
			"(m M) { <bind &m> <reach> go func() { <queue> q <- m }() }"},
		{"go that decodes",
			"(m M) { go m.Unmarshal(data); n++ }",
			"(m M) { <bind &m> go m.Unmarshal(data) n++ }"},
		{"defer",
			"(m M) { defer pass(m) }",
			"(m M) { <bind &m> <call> defer pass(m) }"},
		{"return",
			"(m M) M { return m }",
			"(m M) M { <bind &m> <return> return m }"},
		{"return of a filter",
			"(m M) { if ok { return }; q <- m }",
			"(m M) { <bind &m> if ok { <exit> return } <queue> q <- m }"},
		{"return of a predicate",
			"(m M) bool { if ok { return true }; panic(1) }",
			"(m M) bool { <bind &m> if ok { <result> return true } panic(1) }"},
		{"if",
			"(m M) { if ok { q <- m } }",
			"(m M) { <bind &m> if ok { <queue> q <- m } else { <skip> } }"},
		{"else if",
			"(m M) { if ok { n++ } else if n > 0 { q <- m } }",
			"(m M) { <bind &m> if ok { <skip> n++ } else {if n > 0 { <queue> q <- m } else { <skip> }} }"},
		{"switch",
			"(m M) { switch n { case 1: q <- m; case 2: } }",
			"(m M) { <bind &m> switch n { case 1: <queue> q <- m case 2: <skip> default: <skip>} }"},
		{"fallthrough",
			"(m M) { switch n { case 1: fallthrough; default: q <- m } }",
			"(m M) { <bind &m> switch n { case 1: fallthrough default: <queue> q <- m } }"},
		{"type switch",
			"() { switch m := x.(type) { case M: q <- m } }",
			"() { switch m := x.(type) { case M: <bind &m> <queue> q <- m } }"},
		{"select that sends",
			"(m M) { select { case q <- m: default: } }",
			"(m M) { <bind &m> <reach> select { case q <- m: <queue> default: <full> } }"},
		{"select that receives",
			"() { select { case m := <-q: pass(m) } }",
			"() { select { case m := <-q: <take &m> <call> pass(m) } }"},
		{"for",
			"() { for i := 0; i < len(all); i++ { q <- all[i] } }",
			"() { for i := 0 i < len(all) i++ { <~bind &all, i> <queue> q <- (*Message(&all[i])) } }"},
		{"range",
			"(s []M) { for _, m := range s { q <- m } }",
			"(s []M) { <~bind &s> <~range &s> for _, m := range s { <in> <bind &m> <queue> q <- m } }"},
		{"continue",
			"() { for m := range q { if ok { continue }; pass(m) } }",
			"() { for m := range q { <take &m> if ok { <exit> continue } <call> pass(m) } }"},
		{"continue of an inner loop",
			"(m M) { for range n { if ok { continue } }; q <- m }",
			"(m M) { <bind &m> for range n { if ok { continue } } <queue> q <- m }"},
		{"break before a hand-over",
			"(m M) { switch { case ok: break }; q <- m }",
			"(m M) { <bind &m> switch { case ok: break } <queue> q <- m }"},
		{"break past the hand-over",
			"(m M) { switch { default: if ok { break }; q <- m } }",
			"(m M) { <bind &m> switch { default: if ok { <exit> break } <queue> q <- m } }"},
		{"labelled break",
			"() { L: for m := range q { switch { case ok: break L }; pass(m) } }",
			"() { L: for m := range q { <take &m> switch { case ok: <exit> break L } <call> pass(m) } }"},
		{"goto before a hand-over",
			"(m M) { if ok { goto L }; n++; L: q <- m }",
			"(m M) { <bind &m> if ok { goto L } n++ L: <queue> q <- m }"},
		{"goto past the hand-over",
			"(m M) { if ok { goto L }; q <- m; L: n++ }",
			"(m M) { <bind &m> if ok { <exit> goto L } <queue> q <- m L: n++ }"},
		{"encoding",
			"(m M) { b, _ := m.Marshal(); write(b) }",
			"(m M) { <bind &m> <encode> b, e := m.Marshal() <ignore e> <send> write(b) }"},
		{"encoding by fields",
			"(m M) { if ok { writeNumber(m.Index) } else { q <- m } }",
			"(m M) { <bind &m> if ok { <part> writeNumber(m.Index) } else { <queue> q <- m } }"},
		{"command",
			"(c E) { write(c.Data) }",
			"(c E) { <bind &c> <use> write(c.Data) }"},
		{"command that is skipped",
			"(c E) { if ok { return }; write(c.Data) }",
			"(c E) { <bind &c> if ok { return } <use> write(c.Data) }"},
		{"dropped error",
			"(m M) { raft.Step(m) }",
			"(m M) { <bind &m> <step> e = raft.Step(m) <ignore e> }"},
		{"checked error",
			"(m M) { if err := try(m); err != nil { n++ } }",
			"(m M) { <bind &m> <call> if err := try(m) err != nil { <error err> n++ } }"},
		{"retried error",
			"(m M) { for { if err = try(m); err != nil { n++ } } }",
			"(m M) { <bind &m> for { <call> if err = try(m) err != nil { <error err> n++ } else { <retried err> } } }"},
		{"error that was read",
			"(m M) { if ok && err != nil { n++ } }",
			"(m M) { <bind &m> if ok && err != nil { <error err> n++ } }"},
		{"error that is read first",
			"(m M) { if err != nil || ok { n++ } }",
			"(m M) { <bind &m> if err != nil || ok { <error err> n++ } }"},
		{"error behind an and",
			"(m M) { if ok && err == nil { n++ } }",
			"(m M) { <bind &m> if ok && err == nil { n++ } }"},
		{"error behind an or",
			"(m M) { if ok || err != nil { n++ } }",
			"(m M) { <bind &m> if ok || err != nil { n++ } }"},
		{"pointer that is filled during a wait",
			"(m *M) { <-q; pass(*m) }",
			"(m *M) { <~bind &m> <reach> <-q <call> pass(*Message(m)) }"},
		{"copy before a wait",
			"(m M) { <-q; pass(m) }",
			"(m M) { <bind &m> <reach> <-q <call> pass(m) }"},
		{"filter before a wait",
			"(m *M) { if ok { return }; <-q; pass(*m) }",
			"(m *M) { <~bind &m> if ok { <exit> return } <reach> <-q <call> pass(*Message(m)) }"},
		{"slice behind an and",
			"(s []M) { ok = ok && passAll(s) }",
			"(s []M) { <~bind &s> <call> ok = ok && passAll(s) }"},
		{"pointer that is passed on",
			"(m *M, c chan *M) { c <- m }",
			"(m *M, c chan *M) { <~bind &m> <queue> c <- m }"},
		{"pointer behind an and",
			"(m *M) { ok = ok && m.To == 1 }",
			"(m *M) { <~bind &m> ok = ok && Message(m).To == 1 }"},
		{"pointer in a case",
			"(m *M) { switch { case ok, m.To == 1: } }",
			"(m *M) { <~bind &m> switch { case ok, Message(m).To == 1: } }"},
		{"address of a field",
			"(m *M) { _ = &m.To }",
			"(m *M) { <~bind &m> _ = &m.To }"},
		{"assignment to a field",
			"(m *M) { n, m.Index = 1, 1 }",
			"(m *M) { <~bind &m> Change() n, m.Index = 1, 1 }"},
		{"deferred encoding",
			"(m *M) { defer m.Marshal() }",
			"(m *M) { <~bind &m> <encode> defer m.Marshal() }"},
		{"encoding of a pointer",
			"(m *M) { raft.Marshal(m) }",
			"(m *M) { <~bind &m> <encode> raft.Marshal(Message(m)) }"},
		{"encoding of a slice",
			"(s []M) { raft.Marshal(s) }",
			"(s []M) { <~bind &s> <~encode &s> Read(&s) raft.Marshal(s) }"},
		{"decoding",
			"(m *M) { err = m.Unmarshal(data) }",
			"(m *M) { <~bind &m> err = m.Unmarshal(data) Decoded(&m) <~bind &m> Read(&m) }"},
		{"pointer behind a pointer",
			"(b *struct{ m *M }) { m := b.m; _ = m.To }",
			"(b *struct{ m *M }) { <~bind false, false> m := b.m _ = Message(m).To }"},
	} {
		t.Run(c.name, func(t *testing.T) {
			if got := abridge(rewritten(t, c.before)); got != c.after {
				t.Errorf("\n got %s\nwant %s", got, c.after)
			}
		})
	}
}
