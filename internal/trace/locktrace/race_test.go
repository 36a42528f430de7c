//go:build race

package locktrace

import (
	"os"
	"os/exec"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/internal/trace/goshim"
)

func TestProbesAddNoRace(t *testing.T) { testHolders(t, "-race") }

func TestProbesHideNoRace(t *testing.T) {
	cmd := exec.CommandContext(t.Context(), build(t, new(Tracer), "-race"), "race")
	cmd.Env = append(os.Environ(), goshim.DirVariable+"="+t.TempDir(), "GORACE=halt_on_error=1")
	if out, _ := cmd.CombinedOutput(); !strings.Contains(string(out), "DATA RACE") || strings.Contains(string(out), "raftdiag_locks") {
		t.Errorf("want a race in the program alone:\n%s", out)
	}
}
