package parser

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/mapped"
	"github.com/raftdiag/raftdiag/parser/internal/meaning"
	"github.com/raftdiag/raftdiag/parser/internal/rules"
	"github.com/raftdiag/raftdiag/systems"
)

// Described holds the user's packs and format files. The envelopes and dialects of a format file are tried before the
// built-in ones; a pack is added to the built-in packs. A nil *Described describes nothing.
type Described struct {
	set     rules.Formats
	mapping *meaning.Mapping // the sections fields
	rules   *mapped.Rules    // the section mapping; may be nil
}

// ReadFormats reads format files and the folders of packs (docs/FORMATS.md).
// Formats of earlier files come first. The error names every mistake, with its
// file and line.
func ReadFormats(files ...string) (*Described, error) {
	return newDescribed(rules.Load(files...))
}

// ParseFormats is ReadFormats for the content of one file. name is for errors.
func ParseFormats(name string, content []byte) (*Described, error) {
	return newDescribed(rules.Parse(name, content))
}

func newDescribed(set *rules.Formats, err error) (*Described, error) {
	if err != nil {
		return nil, err
	}

	mapping, err := meaning.NewMapping(set.Fields)
	if err != nil {
		return nil, err
	}

	f := &Described{set: *set, mapping: mapping}
	if set.Mapping != nil {
		if f.rules, err = mapped.Compile(set.Mapping); err != nil {
			return nil, err
		}
	}
	return f, nil
}

// HasMapping reports whether a format file has the section mapping. f may be nil.
func (f *Described) HasMapping() bool { return f.mappedRules() != nil }

func (f *Described) mappedRules() *mapped.Rules {
	if f == nil {
		return nil
	}
	return f.rules
}

// MapsProposals reports whether the mapping has a rule for a client's write. f may be nil.
func (f *Described) MapsProposals() bool {
	rules := f.mappedRules()
	return rules != nil && rules.Has("proposal")
}

// WithMapping returns f with the sections mapping and fields of one more format file, which take precedence. f may be nil.
func (f *Described) WithMapping(name string, content []byte) (*Described, error) {
	more, err := rules.Parse(name, content)
	if err != nil {
		return nil, err
	}
	if more.HasOwn() || len(more.Fields) == 0 && more.Mapping == nil {
		return nil, fmt.Errorf("%s: expected only the section fields or mapping (hint: mapping: {rules: [{is: append_sent, "+
			"text: 'shipped to {peer}'}]})", name)
	}
	if f == nil {
		return newDescribed(more, nil)
	}

	set := f.set
	set.Fields, set.Mapping = slices.Concat(more.Fields, set.Fields), cmp.Or(more.Mapping, set.Mapping)
	return newDescribed(&set, nil)
}

// byWords returns the reading of a line on its own, under the user's mapping.
func (f *Described) byWords() *meaning.Reading {
	if f == nil {
		return meaning.ByWords(nil)
	}
	return meaning.ByWords(f.mapping)
}

// Packs lists the user's packs. One that has the name of a built-in pack replaces it.
func (f *Described) Packs() []*systems.Pack {
	if f == nil {
		return nil
	}
	return f.set.Packs
}

// formats returns what was loaded; nil for a nil f.
func (f *Described) formats() *rules.Formats {
	if f == nil {
		return nil
	}
	return &f.set
}

func (f *Described) packsInForce() *rules.PackSet { return f.formats().PacksInForce() }

// ShowFormat returns a file of a built-in pack as it is written. name is that of a dialect or of
// a pack, for its lines.yaml, or PACK/FILE. It reports false if there is no such dialect or pack.
func ShowFormat(name string) (string, bool, error) {
	packName, file, _ := strings.Cut(strings.ToLower(name), "/")
	if d, ok := rules.BuiltinDialect(name); ok {
		packName, file = string(d.Pack), ""
	}

	pack := systems.Builtin(model.System(packName))
	if pack == nil {
		return "", false, nil
	}

	file = cmp.Or(file, systems.LinesFile)
	text, err := pack.ReadFile(file)
	if err != nil {
		return "", true, fmt.Errorf("the pack %s has no %s (hint: raftdiag formats show %s/%s)", pack.Name, file, pack.Name, systems.SystemFile)
	}
	return string(text), true, nil
}

// Shown returns the dialect names that ShowFormat accepts.
func Shown() (names []string) { return rules.BuiltinNames() }

// Holes returns the valid hole names in a rule for events of kind k.
func Holes(k model.Kind) []string { return slices.Clone(rules.Holes(k)) }
