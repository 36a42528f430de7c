package intake

import (
	"path/filepath"
	"runtime"
	"strings"
	"testing"
)

func TestStoreWithoutTemporarySpace(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("Windows does not use TMPDIR")
	}
	t.Setenv("TMPDIR", filepath.Join(t.TempDir(), "missing"))

	s := &store{limits: &Limits{Text: 1 << 20, Disk: 1 << 20}}
	_, err := s.compressFrame(0, []byte("a line\n"))
	if err == nil || !strings.Contains(err.Error(), "no temporary space is available: no such file or directory") {
		t.Errorf("got %v, want a refusal with the cause, and without the name of the temporary file", err)
	}
}
