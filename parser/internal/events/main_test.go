package events

import (
	"testing"

	"github.com/raftdiag/raftdiag/internal/dev/draws"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/item"
)

func TestMain(m *testing.M) { draws.Main(m) }

func newReader() *Reader {
	c := item.NewContext()
	envelopes := envelope.NewReader(c.Names, &c.Clock, func([]byte) bool { return false })
	return NewReader(c, envelopes)
}
