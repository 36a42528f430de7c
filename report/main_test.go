package report

import (
	"testing"

	"github.com/raftdiag/raftdiag/internal/dev/draws"
)

func TestMain(m *testing.M) { draws.Main(m) }
