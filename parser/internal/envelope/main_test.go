package envelope

import (
	"testing"

	"github.com/raftdiag/raftdiag/internal/dev/draws"
	"github.com/raftdiag/raftdiag/parser/internal/intern"
	"github.com/raftdiag/raftdiag/parser/internal/stamp"
)

func TestMain(m *testing.M) { draws.Main(m) }

func newReader() *Reader {
	return NewReader(intern.NewTable(), &stamp.Clock{}, func([]byte) bool { return false })
}
