package libtrace

import (
	"cmp"
	"embed"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/trace/goshim"
)

//go:embed hooks/*.go
var hooks embed.FS

// host is the file of a library to which the hooks are appended.
const host = "raft.go"

// A source is the package of a library, with its pending edits. No edit has a newline, so that stack traces keep their lines.
//
// Declarations are named as "NewRaft", "Raft", "Raft.Apply" or "Raft.field".
type source struct {
	files   map[string]*file
	decls   map[string]decl
	imports []string // of the host
	err     error    // the first
}

type file struct {
	*ast.File
	text  string
	edits []goshim.Edit
}

type decl struct {
	ast.Node
	file *file
}

// offset converts a position. Each file has a file set of its own.
func offset(p token.Pos) int { return int(p) - 1 }

func (f *file) textOf(n ast.Node) string { return f.text[offset(n.Pos()):offset(n.End())] }

func (f *file) insert(at token.Pos, text string) {
	f.edits = append(f.edits, goshim.Edit{Offset: offset(at), Text: text})
}

func (s *source) parse(name, text string) *file {
	syntax, err := parser.ParseFile(token.NewFileSet(), name, text, parser.SkipObjectResolution)
	s.err = cmp.Or(s.err, err)
	return &file{File: syntax, text: text}
}

func readSource(p *goshim.Package) *source {
	s := &source{files: map[string]*file{}, decls: map[string]decl{}}
	for _, name := range p.GoFiles {
		text, err := os.ReadFile(filepath.Join(p.Dir, name))
		s.err = cmp.Or(s.err, err)
		s.files[name] = s.parse(name, string(text))
		s.index(s.files[name])
	}

	if f := s.files[host]; s.require(f != nil, host) {
		for _, spec := range f.Imports {
			s.imports = append(s.imports, f.textOf(spec))
		}
	}
	return s
}

func (s *source) index(f *file) {
	ast.Inspect(f.File, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.FuncDecl:
			name := n.Name.Name
			if n.Recv.NumFields() > 0 {
				name = strings.TrimPrefix(types.ExprString(n.Recv.List[0].Type), "*") + "." + name
			}
			s.decls[name] = decl{n, f}
			return false
		case *ast.TypeSpec:
			s.decls[n.Name.Name] = decl{n.Type, f}
			for member := range ast.Preorder(n.Type) {
				if field, ok := member.(*ast.Field); ok {
					for _, id := range field.Names {
						s.decls[n.Name.Name+"."+id.Name] = decl{field, f}
					}
				}
			}
		}
		return true
	})
}

func (s *source) require(isFound bool, what string) bool {
	if !isFound && s.err == nil {
		s.err = fmt.Errorf("it has no %s", what)
	}
	return isFound
}

func (s *source) has(name string) bool { return s.decls[name].Node != nil }

func (s *source) contains(text string) bool {
	for _, f := range s.files {
		if strings.Contains(f.text, text) {
			return true
		}
	}
	return false
}

func (s *source) function(name string) (*ast.FuncDecl, *file, bool) {
	fn, ok := s.decls[name].Node.(*ast.FuncDecl)
	return fn, s.decls[name].file, s.require(ok && fn.Body != nil, "function "+name)
}

// prepend puts code at the start of a function. In it, $r is the receiver, and $1 the first parameter.
func (s *source) prepend(name, code string) {
	fn, f, ok := s.function(name)
	if !ok {
		return
	}

	var pairs []string
	for _, field := range fn.Type.Params.List {
		for _, id := range field.Names {
			pairs = append(pairs, fmt.Sprint("$", len(pairs)/2+1), id.Name)
		}
	}

	if fn.Recv.NumFields() > 0 && len(fn.Recv.List[0].Names) > 0 {
		pairs = append(pairs, "$r", fn.Recv.List[0].Names[0].Name)
	}
	f.insert(fn.Body.Lbrace+1, strings.NewReplacer(pairs...).Replace(code))
}

// replace expands a template for each match in a function, its signature included. There must be one.
func (s *source) replace(name, pattern, template string) {
	fn, f, ok := s.function(name)
	if !ok {
		return
	}
	re, text, start := regexp.MustCompile(pattern), f.textOf(fn), offset(fn.Pos())
	matches := re.FindAllStringSubmatchIndex(text, -1)
	s.require(matches != nil, fmt.Sprintf("%#q in %s", pattern, name))
	for _, m := range matches {
		f.edits = append(f.edits, goshim.Edit{Offset: start + m[0], Removed: m[1] - m[0], Text: string(re.ExpandString(nil, template, text, m))})
	}
}

// rename changes the name in a function's declaration, so that a hook can take its place.
func (s *source) rename(name, to string) {
	if fn, f, ok := s.function(name); ok {
		f.edits = append(f.edits, goshim.Edit{Offset: offset(fn.Name.Pos()), Removed: len(fn.Name.Name), Text: to})
	}
}

// addField adds a last field, which keeps the alignment of the others.
func (s *source) addField(name, field string) {
	if t, ok := s.decls[name].Node.(*ast.StructType); s.require(ok, "struct "+name) {
		s.decls[name].file.insert(t.Fields.Closing, field)
	}
}

func (s *source) readHooks(name string) string {
	text, err := hooks.ReadFile("hooks/" + name)
	s.err = cmp.Or(s.err, err)
	return string(text)
}

// inject adds files of hooks/ to the package.
func (s *source) inject(names ...string) {
	for _, name := range names {
		s.injectText(s.readHooks(name))
	}
}

// injectText adds the imports and the declarations of a Go file to the package.
func (s *source) injectText(text string) {
	f, to := s.parse("hooks", text), s.files[host]
	if s.err != nil {
		return
	}

	for _, spec := range f.Imports {
		if line := f.textOf(spec); !slices.Contains(s.imports, line) {
			s.imports = append(s.imports, line)
			to.insert(to.Name.End(), "; import "+line)
		}
	}

	start := f.Name.End()
	for _, d := range f.Decls {
		if g, ok := d.(*ast.GenDecl); ok && g.Tok == token.IMPORT {
			start = g.End()
		}
	}
	to.insert(to.FileEnd, "\n"+text[offset(start):])
}
