package parser

import (
	"archive/zip"
	"bytes"
	"os"
	"path/filepath"
	"slices"
	"testing"
)

func listIncomplete(t *testing.T, input string) (names []string) {
	t.Helper()
	r, err := Read(t.Context(), []string{input}, Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer r.Close()

	for _, name := range r.Incomplete() {
		names = append(names, filepath.Base(name))
	}
	slices.Sort(names)
	return names
}

const committedLine = "2025-03-04T05:06:07Z INFO committed node=1 commit=4\n"

func TestInputWithoutPermissionIsIncomplete(t *testing.T) {
	if os.Geteuid() <= 0 {
		t.Skip("permissions do not bind the superuser, and Windows has other ones")
	}

	dir := t.TempDir()
	for _, name := range []string{"n1.log", "n2.log", "n2.key", "n3/raft.log", "n4/n4.log", "n4/n4.yaml", "lost+found/1"} {
		path := filepath.Join(dir, name)
		if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, []byte(committedLine), 0o600); err != nil {
			t.Fatal(err)
		}
	}

	for name, mode := range map[string]os.FileMode{"n2.log": 0, "n2.key": 0, "n3": 0, "n4": 0o400, "lost+found": 0} {
		path := filepath.Join(dir, name)
		if err := os.Chmod(path, mode); err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = os.Chmod(path, 0o700) })
	}

	if got, want := listIncomplete(t, dir), []string{"n2.log", "n3", "n4.log"}; !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestZipWithUnreadMemberIsIncomplete(t *testing.T) {
	const isEncrypted, lzma = 1, 14
	for _, unread := range []zip.FileHeader{{Name: "n2.log", Flags: isEncrypted}, {Name: "n2.log", Method: lzma}} {
		var b bytes.Buffer
		archive := zip.NewWriter(&b)
		for _, h := range []zip.FileHeader{{Name: "n1.log"}, unread} {
			h.CompressedSize64, h.UncompressedSize64 = uint64(len(committedLine)), uint64(len(committedLine))
			w, err := archive.CreateRaw(&h)
			if err != nil {
				t.Fatal(err)
			}
			_, _ = w.Write([]byte(committedLine)) // to memory
		}
		if err := archive.Close(); err != nil {
			t.Fatal(err)
		}

		if got := listIncomplete(t, write(t, "logs.zip", b.Bytes())); !slices.Equal(got, []string{"logs.zip"}) {
			t.Errorf("%+v: got %v", unread, got)
		}
	}
}
