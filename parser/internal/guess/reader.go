package guess

import (
	"github.com/raftdiag/raftdiag/parser/internal/freeform"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/internal/scan"
)

// A Reader parses records heuristically. It is not safe for concurrent use.
type Reader struct {
	*item.Context

	freeform   freeform.Line
	lowered    []byte  // buffer for the line in lower case
	withFields []byte  // buffer for the message with its fields
	found      []int32 // buffer for the results of Index.Find
}

// NewReader returns a reader that shares a context.
func NewReader(c *item.Context) *Reader {
	return &Reader{Context: c, freeform: freeform.Line{Classify: scan.Trouble}}
}
