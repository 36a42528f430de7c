package record

import (
	"bytes"
	"cmp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/parser/internal/vocabulary"
)

// A Key is a path in a record, such as raft_msg.logTerm, with the meaning that its words propose. Dotted and nested keys have
// the same path. The exported fields never change.
type Key struct {
	vocabulary.Key
	Path     string
	Name     string // the last part of Path
	Spelling string // of Name
	Origin   Origin
	IsMapped bool // the user gave its meaning

	Parent *Key
	Scope  vocabulary.Scope // of its value
	Inside vocabulary.Scope // of its children

	children map[string]*Key
}

// sourcePlaces are the spellings of the keys with which loggers say where a statement is in the code.
var sourcePlaces = []string{"source", "src", "callsite", "location", "origin", "code", "file", "filename", "pathname",
	"line", "lineno", "linenumber", "func", "funcname", "function", "method", "class", "module", "target"}

// IsSourcePlace reports whether a key, or an object around it, has a place in the program's source.
func (k *Key) IsSourcePlace() bool {
	for ; k != nil; k = k.Parent {
		if slices.Contains(sourcePlaces, strings.TrimPrefix(k.Spelling, "caller")) || k.Spelling == "caller" {
			return true
		}
	}
	return false
}

// Outermost returns the field of the line whose value contains k, or k itself. The keys within a value may be users' data.
func (k *Key) Outermost() *Key {
	outer := k
	for p := k.Parent; p != nil && p.Parent != nil; p = p.Parent {
		if isTrailingObject := p.Path == "message"; p.Inside != vocabulary.OfRecord && !isTrailingObject {
			outer = p
		}
	}
	return outer
}

// An Origin is the part of a line that names a value.
type Origin uint8

// The origins.
const (
	InField Origin = iota // a key
	InProse               // the words before it
	InHead                // nothing: it precedes the first word, and its key is its form, such as @node or @[number]
)

// child returns the key called name inside parent.
func (s *Scanner) child(parent *Key, name []byte) *Key {
	if k := parent.children[string(name)]; k != nil {
		return k
	}

	var k *Key
	if dot := bytes.LastIndexByte(name, '.'); dot > 0 && parent.Origin == InField && lengthOfLenCall(name) == 0 {
		k = s.child(s.child(parent, name[:dot]), name[dot+1:])
	} else {
		k = s.newKey(parent, name)
	}

	if parent.children == nil {
		parent.children = map[string]*Key{}
	}
	parent.children[string(name)] = k
	s.keys++
	return k
}

func (s *Scanner) newKey(parent *Key, name []byte) *Key {
	k := &Key{Name: string(name), Spelling: string(vocabulary.AppendSpelling(nil, name)), Parent: parent, Scope: parent.Inside,
		Origin: parent.Origin}
	k.Path = strings.TrimPrefix(parent.Path+"."+k.Name, ".")
	k.Inside = cmp.Or(vocabulary.Scopes[k.Spelling], vocabulary.OfUnknown)
	if parent.Inside == vocabulary.OfContext {
		k.Inside = vocabulary.OfContext
	}

	switch k.Origin {
	case InField:
		k.lookUp()
	case InProse:
		k.Field = vocabulary.KeyOfProse(vocabulary.Split(name))
		if k.Field == vocabulary.None && strings.Contains(k.Name, ":") { // as in "entries: 3"
			k.Key = vocabulary.KeyOf(vocabulary.Split(name[bytes.LastIndexByte(name, ' ')+1:]))
		}
	case InHead:
		k.Key = keyOfHead(k.Name)
	}

	// A format file may map keys to their usual meanings, which must keep their precedence.
	if mapped, ok := s.mapped[k.Path]; ok {
		k.IsMapped = mapped != vocabulary.ID && mapped != vocabulary.Member // those two leave it to the values
		if mapped != k.Field {
			k.Key, k.Scope = vocabulary.Key{Field: mapped}, vocabulary.OfMessage
		}
	}
	return k
}

// lookUp finds the meaning of a field's key.
func (k *Key) lookUp() {
	parent := k.Parent
	if parent.Field == vocabulary.Ignored {
		k.Field = vocabulary.Ignored
		return
	}

	// node.id and prev_log.index are fields of the object around them.
	words := vocabulary.Split([]byte(k.Name))
	if dot := strings.LastIndexByte(k.Name, '.'); dot > 0 { // len(args.Entries)
		words = append(words[:1], vocabulary.Split([]byte(k.Name[dot:]))...)
	}
	joined := vocabulary.Keys[parent.Spelling+k.Spelling]
	if parent.Field == vocabulary.Entries {
		joined = vocabulary.KeyOf(append([]string{"entries"}, words...))
	}
	if joined.Field != vocabulary.None && parent.Parent != nil && !joined.IsVague {
		k.Key, k.Scope = joined, parent.Scope
		return
	}

	spelling := k.Spelling
	for _, prefix := range vocabulary.Prefixes {
		rest, hasPrefix := strings.CutPrefix(spelling, prefix)
		if _, isKnown := vocabulary.Keys[spelling]; hasPrefix && !isKnown {
			spelling = rest
			k.Scope = max(k.Scope, min(vocabulary.Scopes[prefix], k.Scope+1))
		}
	}

	found, isKnown := vocabulary.Keys[spelling]
	if !isKnown {
		found = vocabulary.KeyOf(words)
	}
	if isOtherID := found.Field == vocabulary.ID && (k.Scope == vocabulary.OfMessage || k.Scope == vocabulary.OfUnknown); !isOtherID {
		k.Key = found
	}
}
