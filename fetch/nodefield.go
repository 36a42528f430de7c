package fetch

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
)

// ErrNoNodeField is returned if no document has the field that is to identify its node.
var ErrNoNodeField = errors.New("no document has the field")

// A nodeField is the field that the user chose to identify a document's node. An empty name selects the default fields.
type nodeField struct {
	name   string
	found  bool
	others []string // the fields of the first document that lacks it
}

// writer returns the node of a document. A document without the field is attributed by the
// default fields, so that the lines of different nodes do not end up in one file.
func (f *nodeField) writer(doc map[string]string) Writer {
	if f.name != "" && doc[f.name] != "" {
		f.found = true
		return Writer{Name: doc[f.name]}
	}
	if f.name != "" && f.others == nil {
		f.others = slices.Sorted(maps.Keys(doc))
	}
	return writerOf(func(name string) string { return doc[name] }, "")
}

// check returns an error if documents were read and none had the field.
func (f *nodeField) check() error {
	if f.found || f.others == nil {
		return nil
	}

	const most = 30
	var names []string
	for _, name := range f.others[:min(len(f.others), most)] {
		names = append(names, clean(name, true))
	}

	if len(f.others) > most {
		names = append(names, "...")
	}
	return fmt.Errorf("identify the nodes: %w %q (hint: the first one has %s)", ErrNoNodeField, f.name, strings.Join(names, ", "))
}
