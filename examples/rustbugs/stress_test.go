//go:build cargo && unix

package rustbugs

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// TestStressTraced runs raftrscounter under raftdiag stress --trace. The server has no API and writes by itself, so a client succeeds
// if its node reports a commit meanwhile.
func TestStressTraced(t *testing.T) {
	const client = `count() { grep -c 'committed on' "$OUT/$I"; }; before=$(count); sleep 0.3; [ "$(count)" -gt "$before" ]`

	for flags, want := range map[string]string{
		"":               `OK The cluster passed 2 steps; exit 0$`,
		"-bug no-store":  `DOWN No write succeeded; H5 no commit advance; called advance\(\) before; src/lib.rs:\d+; exit 1$`,
		"-bug not-taken": `DOWN; src/lib.rs:\d+; take_persisted_messages; exit 1$`,
	} {
		try(t, "raftrscounter "+flags, func(t *testing.T) error {
			dir, node := t.TempDir(), strings.Join(nodeArgs(t, raftrs, flags), " ")+` -id $I | tee "$OUT/$I"`
			procfile := filepath.Join(dir, "Procfile")
			check(t, os.WriteFile(procfile, fmt.Appendf(nil, "n1: %s\nn2: %[1]s\nn3: %[1]s\n", node), 0o666))

			var output strings.Builder
			cmd := command(t, raftrs, raftdiag, "stress", procfile, "--trace", "--no-data", "--steps", "steady", "--timeout", "10s",
				"--build", `cd "$SOURCE" && cargo build --locked --bins`, "--write", client)
			source, err := filepath.Abs(cmd.Dir)
			check(t, err)

			cmd.Env = append(cmd.Environ(), "OUT="+dir, "SOURCE="+source, "TMPDIR="+dir)
			start(t, cmd, &output)
			return expect(t, cmd, &output, want+"; !untraced")
		})
	}
}
