package guess

import (
	"github.com/raftdiag/raftdiag/parser/internal/freeform"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/internal/scan"
)

// A Reader guesses at records. It is for one goroutine.
type Reader struct {
	*item.Context

	freeform   freeform.Line // a line that is read by its words
	lowered    []byte        // such a line in lower case
	withFields []byte        // such a line with its fields
	found      []int32       // the texts that an index found
}

// NewReader returns a reader that shares a context.
func NewReader(c *item.Context) *Reader {
	return &Reader{Context: c, freeform: freeform.Line{Classify: scan.Trouble}}
}
