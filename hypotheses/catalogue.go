package hypotheses

import "github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"

// A Doc explains a name that reports use.
type Doc = catalogue.Doc

// Catalogue lists everything that a report can name: hypotheses in the order of
// the gates, then causes, impossible states and notes.
func Catalogue() []Doc { return catalogue.All() }

// Lookup finds a name or an id (H1, no-broadcast) in the catalogue.
func Lookup(name string) (Doc, bool) { return catalogue.Lookup(name) }
