package watch

import (
	"testing"

	"github.com/raftdiag/raftdiag/internal/dev/sweep"
)

func TestMain(m *testing.M) { sweep.Main(m) }
