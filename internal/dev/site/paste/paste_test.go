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
	log, err := os.ReadFile("../../../../fixtures/real/consul-two-killed/node1.log.gz")
	if err != nil {
		t.Fatal(err)
	}
	r, err := Analyze(t.Context(), []File{{Name: "logs.zip", Data: makeZip("node1.log.gz", log)}}, nil)
	if err != nil {
		t.Fatal(err)
	}
	if !strings.HasPrefix(r.Screen, "DOWN") || !strings.HasPrefix(r.Redacted, "DOWN") || !strings.Contains(r.Page, `"label":"DOWN"`) {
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

// One known line is explained. Two lines, or a status output on one line, are analysed.
func TestSingleLine(t *testing.T) {
	const line = `2025-10-20T12:00:00.250Z [ERROR] agent: failed to sync changes: error="No cluster leader"` + "\n"
	const status = `[{"Endpoint":"127.0.0.1:2379","Status":{"header":{"cluster_id":7,"member_id":9,"revision":4,"raft_term":2},` +
		`"version":"3.5.9","dbSize":20480,"raftIndex":8,"raftTerm":2,"raftAppliedIndex":8,"errors":["etcdserver: no leader"]}}]`
	for text, isExplained := range map[string]bool{line: true, "wal: crc mismatch": true, line + line: false, status: false} {
		r, err := Analyze(t.Context(), []File{{Name: "pasted.log", Data: []byte(text)}}, nil)
		if err != nil || (r.Explanation != nil) != isExplained || (r.Page == "") != isExplained {
			t.Errorf("%s: got %+v, %v", text, r, err)
		}
	}
}
