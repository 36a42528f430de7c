package stress

import (
	"os"
	"testing"

	"github.com/raftdiag/raftdiag/internal/command/stress/disk"
	"github.com/raftdiag/raftdiag/internal/command/stress/network"
)

func TestMain(m *testing.M) {
	if code, isTool := network.RunTool(os.Args, os.Stderr); isTool {
		os.Exit(code)
	}
	if code, isTool := disk.RunTool(os.Args, os.Stderr); isTool {
		os.Exit(code)
	}
	os.Exit(m.Run())
}
