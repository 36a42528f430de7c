package overwrite

import (
	"errors"
	"os"
	"testing"

	"github.com/raftdiag/raftdiag/internal/base/process/exit"
)

func TestTakenPathsAreRefused(t *testing.T) {
	t.Chdir(t.TempDir())
	err := errors.Join(os.WriteFile("file", []byte("the user's"), 0o666), os.Mkdir("folder", 0o777),
		os.Symlink("file", "link"), os.Symlink("missing", "dangling"))
	if err != nil {
		t.Fatal(err)
	}

	for _, path := range []string{"file", "folder", "link", "dangling"} {
		for name, err := range map[string]error{
			"CheckNew": CheckNew("free", path),
			"WriteNew": WriteNew(path, []byte("ours"), 0o666),
		} {
			if refusal, _ := errors.AsType[exit.Error](err); refusal.Code != exit.Usage {
				t.Errorf("%s to %s: got %v, want a usage error", name, path, err)
			}
		}
	}

	if text, _ := os.ReadFile("file"); string(text) != "the user's" {
		t.Errorf("the file has %q", text)
	}
	if _, err := os.Stat("missing"); err == nil {
		t.Error("a link was followed")
	}

	if err := errors.Join(CheckNew("free"), WriteNew("free", []byte("ours"), 0o666)); err != nil {
		t.Fatal(err)
	}
	if text, _ := os.ReadFile("free"); string(text) != "ours" {
		t.Errorf("the new file has %q", text)
	}
}
