package timeline

import (
	"testing"

	"github.com/raftdiag/raftdiag/internal/draws"
)

func TestMain(m *testing.M) { draws.Main(m) }
