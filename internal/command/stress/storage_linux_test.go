package stress

import (
	"os"
	"strings"
	"syscall"
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

func TestFullDiskIsNoFailure(t *testing.T) {
	small, roomy := t.TempDir(), t.TempDir()
	if err := syscall.Mount("tmpfs", small, "tmpfs", 0, "size=1m"); err != nil {
		t.Skip("no tmpfs can be mounted:", err)
	}
	defer syscall.Unmount(small, syscall.MNT_DETACH)

	for _, c := range []struct {
		name, folder, node string
		want               model.StressOutcome
	}{
		{"it is full", small, `head -c 2000000 /dev/zero >"$DATA/wal" 2>&-; exit 1`, unfinished},
		{"a segment does not fit", small, `head -c 2000000 /dev/zero >"$DATA/wal"; rm "$DATA/wal"; exit 1`, unfinished},
		{"another crash", small, "exit 1", model.StressExited},
	} {
		t.Run(c.name, func(t *testing.T) {
			dir, _ := os.MkdirTemp(roomy, "")
			mock := mockCase{node: "[ $I != 1 ] || { " + c.node + "; }; " + mockNode, write: "false",
				edit: func(*Options) { t.Setenv("TMPDIR", c.folder) }}

			j, err := mock.run(t.Context(), t, dir)
			if j.Run.Outcome != c.want || c.want == unfinished && (err == nil || !strings.Contains(err.Error(), "set TMPDIR")) {
				t.Errorf("got %s and the error %v, want %s", j.Run.Outcome, err, c.want)
			}
		})
	}
}
