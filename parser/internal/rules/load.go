package rules

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/builtin"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/systems"
)

// Formats are a user's packs and format files. The envelopes and dialects of a format file are tried before the built-in
// ones, while a pack ranks with the built-in packs. A nil *Formats is empty.
type Formats struct {
	Packs     []*systems.Pack
	entries   []systems.Entry    // of packs, and of format files that change one
	Dialects  []*systems.Dialect // all, in the order in which they were read
	Envelopes []*envelope.Custom
	Fields    []*systems.FieldMapping
	Mapping   *systems.Mapping // nil if no file has one
	own       []*ruleSet       // the dialects of format files
	copies    []*ruleSet       // the dialects that refer to a built-in one with like

	ownIndex, copiesIndex *ruleIndex
	packSet               *PackSet // nil if only the built-in packs are in force
}

// Load reads format files and the folders of packs. The error names every mistake.
func Load(files ...string) (*Formats, error) {
	f := &Formats{}
	var problems []error
	for _, name := range files {
		problems = append(problems, f.addPath(name))
	}
	if err := errors.Join(problems...); err != nil {
		return nil, err
	}
	f.index()
	return f, nil
}

// Parse reads the content of one format file. name is for errors.
func Parse(name string, content []byte) (*Formats, error) {
	f := &Formats{}
	if err := f.add(name, content); err != nil {
		return nil, err
	}
	f.index()
	return f, nil
}

// HasOwn reports whether there are envelopes or dialects beside those of packs.
func (f *Formats) HasOwn() bool { return f != nil && len(f.Envelopes)+len(f.own)+len(f.copies) > 0 }

func (f *Formats) addPath(path string) error {
	if info, err := os.Stat(path); err == nil && info.IsDir() {
		pack, err := systems.Load(path)
		if err != nil {
			return err
		}
		return f.addPack(pack)
	}

	if base := filepath.Base(path); base == systems.SystemFile || base == systems.RemediesFile {
		if _, err := systems.Load(filepath.Dir(path)); err == nil {
			return fmt.Errorf("read %s: this file is part of a pack (hint: pass its directory, %s)", path, filepath.Dir(path))
		}
	}

	content, err := os.ReadFile(path)
	if pathErr, ok := errors.AsType[*fs.PathError](err); ok {
		err = pathErr.Err // without the path
	}
	if err != nil {
		return fmt.Errorf("read %s: %w", path, err)
	}
	return f.add(path, content)
}

func (f *Formats) addPack(pack *systems.Pack) error {
	c := &checker{problems: []error{pack.Check()}, packs: systems.Set{pack}}
	c.checkSystem(&pack.System)
	lines, err := pack.Lines()
	if err != nil {
		return errors.Join(c.err(), err)
	}

	c.checkLines(lines)
	c.checkOnlyMapping(f, lines)
	for _, d := range lines.Dialects {
		for _, at := range append([]systems.Position{d.At}, positionsOf(d.Rules)...) {
			if at.Has("like") {
				c.report(at.Of("like"), "like is not allowed in packs (hint: raftdiag formats show NAME prints the cases and hooks to copy)")
			}
		}
	}

	if f.hasEntry(pack.Name) {
		c.report(pack.At, "the pack %s is given twice", pack.Name)
	}
	if err := c.err(); err != nil {
		return err
	}

	f.Packs = append(f.Packs, pack)
	f.entries = append(f.entries, pack.Entry(lines))
	f.addLines(lines)
	return nil
}

func positionsOf(rules []systems.Rule) (list []systems.Position) {
	for _, r := range rules {
		list = append(list, r.At)
	}
	return list
}

func (f *Formats) hasEntry(name model.System) bool {
	return name != "" && slices.ContainsFunc(f.entries, func(e systems.Entry) bool { return e.Name == name })
}

// add reads a format file.
func (f *Formats) add(name string, content []byte) error {
	file := &systems.FormatFile{}
	if err := systems.Decode(name, content, file); err != nil && !errors.Is(err, systems.ErrEmpty) {
		return err
	}
	if len(file.Envelopes)+len(file.Dialects) == 0 && file.Fields == nil && file.Mapping == nil {
		return fmt.Errorf("%s:1: the file describes no format (hint: add mapping:, envelopes: or dialects:; "+
			"raftdiag formats show NAME prints an example)", name)
	}

	c := &checker{}
	c.checkLines(file)
	c.checkOnlyMapping(f, file)
	for i := range file.Dialects {
		c.resolveLikes(&file.Dialects[i])
	}

	entry, isOfPack := entryOf(file)
	if isOfPack && f.hasEntry(entry.Name) {
		c.report(file.Dialects[0].At, "the lines of the pack %s are given twice", entry.Name)
	}
	if err := c.err(); err != nil {
		return err
	}

	f.addLines(file)
	if isOfPack {
		f.entries = append(f.entries, entry)
		return nil
	}

	for i := range file.Dialects {
		if set := newRuleSet(&file.Dialects[i], dialect.Custom); set.Like == "" {
			f.own = append(f.own, set)
		} else {
			set.isForAllHeads = true
			f.copies = append(f.copies, set)
		}
	}
	return nil
}

// entryOf reports whether a format file is the lines.yaml of a pack, as formats show prints one: it has
// families or harmless lines. If one of its dialects has a built-in name, it replaces the lines of that pack.
func entryOf(file *systems.FormatFile) (entry systems.Entry, isOfPack bool) {
	isOfPack = len(file.Harmless) > 0
	for _, d := range file.Dialects {
		isOfPack = isOfPack || d.Family != ""
		if original, ok := BuiltinDialect(d.Name); ok && d.Family != "" {
			entry = builtin.Table.Entries[slices.IndexFunc(builtin.Table.Entries, func(e systems.Entry) bool { return e.Name == original.Pack })]
		}
	}
	entry.Dialects, entry.Harmless = file.Dialects, file.Harmless
	return entry, isOfPack
}

// checkOnlyMapping reports a second mapping. Each has its own first index and unit of time, and the logs of one run have one program.
func (c *checker) checkOnlyMapping(f *Formats, file *systems.FormatFile) {
	if f.Mapping != nil && file.Mapping != nil {
		c.report(file.Mapping.At, "%s has a mapping too (hint: put all rules into one file)", f.Mapping.At.File)
	}
}

func (f *Formats) addLines(file *systems.FormatFile) {
	if file.Mapping != nil {
		f.Mapping = file.Mapping
	}
	if file.Fields != nil {
		f.Fields = append(f.Fields, file.Fields)
	}
	for i := range file.Envelopes {
		f.Envelopes = append(f.Envelopes, envelope.NewCustom(&file.Envelopes[i]))
	}
	for i := range file.Dialects {
		f.Dialects = append(f.Dialects, &file.Dialects[i])
	}
}

// resolveLikes copies conditions, cases and hooks from the built-in dialect and rules named by like, which appears in files
// that earlier releases printed.
func (c *checker) resolveLikes(d *systems.Dialect) {
	original, ok := BuiltinDialect(d.Like)
	if ok {
		d.Applies, d.Hook, d.Finish, d.Otherwise, d.Messages = original.Applies, original.Hook, original.Finish, original.Otherwise, original.Messages
	} else if d.Like != "" {
		c.report(d.At.Of("like"), "no built-in dialect of rules is called %q (there are %s)", d.Like, strings.Join(BuiltinNames(), ", "))
		return
	}

	for i := range d.Rules {
		r := &d.Rules[i]
		if r.Like == "" {
			continue
		}
		if !ok {
			c.report(r.At.Of("like"), "a rule is like one of a built-in dialect, and like: of the dialect says of which")
			continue
		}

		k := slices.IndexFunc(original.Rules, func(m systems.Rule) bool { return m.Text == r.Like })
		if k < 0 { // an unused hole may have lost its name since that release
			holeNames := regexp.MustCompile(`\{\w+`)
			k = slices.IndexFunc(original.Rules, func(m systems.Rule) bool {
				return holeNames.ReplaceAllString(m.Text, "{") == holeNames.ReplaceAllString(r.Like, "{")
			})
		}

		if k < 0 {
			c.report(r.At.Of("like"), "%s has no rule with this text (hint: raftdiag formats show %q)", original.Name, original.Name)
			continue
		}

		m := &original.Rules[k]
		r.Applies, r.Read, r.Cases, r.Hook, r.Quote, r.Set = m.Applies, m.Read, m.Cases, m.Hook, m.Quote, slices.Concat(r.Set, m.Set)
	}
}

// index prepares what has been read for use.
func (f *Formats) index() {
	if len(f.own) > 0 {
		f.ownIndex = newRuleIndex(f.own)
	}
	if len(f.copies) > 0 {
		f.copiesIndex = newRuleIndex(f.copies)
	}
	if len(f.entries) > 0 {
		kept := slices.DeleteFunc(slices.Clone(builtin.Table.Entries), func(e systems.Entry) bool { return f.hasEntry(e.Name) })
		f.packSet = newPackSet(slices.Concat(f.entries, kept))
	}
}

// PacksInForce returns the built-in packs together with the user's.
func (f *Formats) PacksInForce() *PackSet {
	if f == nil || f.packSet == nil {
		return BuiltinPacks()
	}
	return f.packSet
}

// OpenEnvelope strips the first custom envelope that matches.
func (f *Formats) OpenEnvelope(p *envelope.Reader, r *envelope.Record) bool {
	for _, e := range f.Envelopes {
		if e.Read(p, r) {
			return true
		}
	}
	return false
}

// NodeWord translates a node name with the dialects' words tables, or returns it unchanged.
func (f *Formats) NodeWord(word []byte) []byte {
	for _, d := range f.Dialects {
		if known, ok := d.Words["node"][string(word)]; ok {
			return []byte(known)
		}
	}
	return word
}
