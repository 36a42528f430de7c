package paste

import (
	"archive/zip"
	"bytes"
	"compress/gzip"
	"os"
	"strings"
	"testing"
)

func makeZip(name string, data []byte) []byte {
	var b bytes.Buffer
	z := zip.NewWriter(&b)
	w, _ := z.Create(name)
	w.Write(data)
	z.Close()
	return b.Bytes()
}

func TestAnalyzeArchive(t *testing.T) {
	log, err := os.ReadFile("../../../fixtures/real/consul-two-killed/node1.log.gz")
	if err != nil {
		t.Fatal(err)
	}
	r, err := Analyze(t.Context(), []File{{Name: "logs.zip", Data: makeZip("node1.log.gz", log)}}, nil)
	if err != nil {
		t.Fatal(err)
	}
	if !strings.HasPrefix(r.Screen, "DOWN") || !strings.HasPrefix(r.Redacted, "DOWN") || !strings.Contains(r.Page, `"state":"down"`) {
		t.Errorf("the outputs do not all say down:\n%s\n%s", r.Screen, r.Redacted)
	}
	if !strings.Contains(r.Screen, "10.67.") || strings.Contains(r.Redacted, "10.67.") {
		t.Errorf("want the addresses in the first screen only:\n%s\n%s", r.Screen, r.Redacted)
	}
}

func TestNothingRead(t *testing.T) {
	text := []byte("hello\n")
	r, err := Analyze(t.Context(), []File{{Name: "d/a.log", Data: text}, {Name: "d/.git/config", Data: text}, {Name: "d/server.key", Data: text}}, nil)
	if err != nil || len(r.Unread) != 1 || !strings.HasPrefix(r.Unread[0], "d/a.log") || r.Page != "" {
		t.Errorf("got %+v, %v", r, err)
	}
}

func TestMeasureUnpacked(t *testing.T) {
	text := bytes.Repeat([]byte("a line\n"), 1000)
	var packed bytes.Buffer
	z := gzip.NewWriter(&packed)
	z.Write(text)
	z.Close()
	for name, data := range map[string][]byte{"text": text, "gzip": packed.Bytes(), "zip": makeZip("a", text), "gzip in zip": makeZip("a.gz", packed.Bytes())} {
		if whole, cut := measureUnpacked(data, 7000), measureUnpacked(data, 6999); whole != 7000 || cut <= 6999 {
			t.Errorf("%s: %d bytes, and %d with a lower limit", name, whole, cut)
		}
	}
}
