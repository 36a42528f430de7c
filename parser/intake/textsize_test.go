package intake

import (
	"bytes"
	"compress/gzip"
	"fmt"
	"os"
	"path/filepath"
	"testing"
)

func TestTextSize(t *testing.T) {
	var text, packed bytes.Buffer
	for i := range 20000 {
		fmt.Fprintf(&text, "entry %d is committed\n", i)
	}
	z := gzip.NewWriter(&packed)
	if _, err := z.Write(text.Bytes()); err != nil || z.Close() != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	paths := []string{dir, filepath.Join(dir, "missing.log")}
	for i, data := range [][]byte{text.Bytes(), packed.Bytes(), packed.Bytes(), packed.Bytes()} {
		path := filepath.Join(dir, fmt.Sprint(i))
		if err := os.WriteFile(path, data, 0o600); err != nil {
			t.Fatal(err)
		}
		paths = append(paths, path)
	}
	if got, want := TextSize(paths), 4*int64(text.Len()); got < want-1 || got > want+1 {
		t.Errorf("%d bytes, want %d", got, want)
	}
}
