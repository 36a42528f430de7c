package envelope

import (
	"github.com/raftdiag/raftdiag/parser/internal/intern"
	"github.com/raftdiag/raftdiag/parser/internal/stamp"
)

// FormatSamples are the samples of parser.Formats, which tests within this package cannot import.
var FormatSamples []string

func newReader() *Reader {
	return NewReader(intern.NewTable(), &stamp.Clock{}, func([]byte) bool { return false })
}
