package intake

import (
	"archive/tar"
	"archive/zip"
	"bufio"
	"bytes"
	"compress/gzip"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/klauspost/compress/zstd"
	"github.com/tidwall/gjson"
	"github.com/ulikunitz/xz"
	"golang.org/x/text/encoding/unicode"
)

const (
	first  = `2025-03-04T05:06:07.100Z [INFO] raft: entering follower state`
	second = `2025-03-04T05:06:08.200Z [WARN] raft: heartbeat timeout reached, starting election`
	third  = `2025-03-04T05:06:09.300Z [INFO] raft: election won: term=7 tally=2`
)

var inOrder = strings.Join([]string{first, second, third}, "\n") + "\n"

// look writes a file and calls Look on it.
func look(t *testing.T, name string, content []byte) *Found {
	t.Helper()
	return lookWithin(t, Ordinary(), name, content)
}

func lookWithin(t *testing.T, l Limits, name string, content []byte) *Found {
	t.Helper()
	file := filepath.Join(t.TempDir(), name)
	if err := os.WriteFile(file, content, 0o600); err != nil {
		t.Fatal(err)
	}
	d := New(l)
	t.Cleanup(func() { d.Close() })
	found, err := d.Look(context.Background(), file)
	if err != nil {
		t.Fatal(err)
	}
	return found
}

// lines returns the lines of a log, each prefixed with its position.
func lines(t *testing.T, l *Log) string {
	t.Helper()
	var b strings.Builder
	in := bufio.NewScanner(l.Open())
	in.Buffer(nil, 1<<20)
	for n := int64(1); in.Scan(); n++ {
		fmt.Fprintf(&b, "%d %s\n", l.Place(n), Shown(in.Bytes()))
	}
	return b.String()
}

func pack(t *testing.T, p Packing, content []byte) []byte {
	t.Helper()
	var b bytes.Buffer
	var w io.WriteCloser
	var err error
	switch p {
	case Gzip:
		w = gzip.NewWriter(&b)
	case Zstd:
		w, err = zstd.NewWriter(&b)
	case XZ:
		w, err = xz.NewWriter(&b)
	}
	if err != nil {
		t.Fatal(err)
	}
	if _, err := w.Write(content); err != nil {
		t.Fatal(err)
	}
	if err := w.Close(); err != nil {
		t.Fatal(err)
	}
	return b.Bytes()
}

type member struct{ name, content string }

func tarOf(t *testing.T, members ...member) []byte {
	t.Helper()
	var b bytes.Buffer
	w := tar.NewWriter(&b)
	for _, m := range members {
		if err := w.WriteHeader(&tar.Header{Name: m.name, Mode: 0o600, Size: int64(len(m.content)), Typeflag: tar.TypeReg}); err != nil {
			t.Fatal(err)
		}
		if _, err := io.WriteString(w, m.content); err != nil {
			t.Fatal(err)
		}
	}
	if err := w.Close(); err != nil {
		t.Fatal(err)
	}
	return b.Bytes()
}

func zipOf(t *testing.T, members ...member) []byte {
	t.Helper()
	var b bytes.Buffer
	w := zip.NewWriter(&b)
	for _, m := range members {
		f, err := w.Create(m.name)
		if err != nil {
			t.Fatal(err)
		}
		if _, err := io.WriteString(f, m.content); err != nil {
			t.Fatal(err)
		}
	}
	if err := w.Close(); err != nil {
		t.Fatal(err)
	}
	return b.Bytes()
}

// Plain text is left to the caller, even if compressed.
func TestPlain(t *testing.T) {
	for _, content := range []string{inOrder, "\ufeff" + inOrder, first, "", "{\"level\":\"info\",\"msg\":\"a, b; c\"}\n{\"level\":\"info\",\"msg\":\"a, b; d\"}\n"} {
		if f := look(t, "a.csv", []byte(content)); f != nil {
			t.Errorf("%q: taken for %+v", content, f)
		}
		for _, p := range []Packing{Gzip, Zstd, XZ} {
			if f := look(t, "a.zip", pack(t, p, []byte(content))); f != nil {
				t.Errorf("%q in %s: taken for %+v", content, p, f)
			}
		}
	}
}

func TestEncodings(t *testing.T) {
	want := "1 " + first + "\n2 " + second + "\n3 " + third + "\n"
	for name, e := range map[string]struct {
		order unicode.Endianness
		mark  unicode.BOMPolicy
	}{
		"little, marked": {unicode.LittleEndian, unicode.UseBOM}, "big, marked": {unicode.BigEndian, unicode.UseBOM},
	} {
		text, err := unicode.UTF16(e.order, e.mark).NewEncoder().String(strings.ReplaceAll(inOrder, "\n", "\r\n"))
		if err != nil {
			t.Fatal(err)
		}
		f := look(t, "a.log", []byte(text))
		if f == nil || len(f.Logs) != 1 {
			t.Errorf("%s: %+v", name, f)
			continue
		}
		if got := strings.ReplaceAll(lines(t, f.Logs[0]), "\r", ""); got != want {
			t.Errorf("%s:\n%s", name, got)
		}
	}
	f := look(t, "a.log", []byte(strings.ReplaceAll(inOrder, "\n", "\r")))
	if f == nil || lines(t, f.Logs[0]) != want {
		t.Errorf("lines that end with CR: %+v", f)
	}
}

func TestArchives(t *testing.T) {
	members := []member{
		{"dump/n1/raft.log", inOrder}, {"dump/n1/settings.yaml", "a: 1\n"}, {"dump/data", "\x00\x01\x02\x03\x04\x05\x06\x07"},
		{"../n2/raft.log.gz", string(pack(t, Gzip, []byte(inOrder)))}, {"inner.zip", string(zipOf(t, member{"n3/raft.log", inOrder}))},
	}
	for name, content := range map[string][]byte{
		"tar": tarOf(t, members...), "zip": zipOf(t, members...), "tar in gzip": pack(t, Gzip, tarOf(t, members...)), "tar in xz": pack(t, XZ, tarOf(t, members...)),
	} {
		f := look(t, "support", content)
		if f == nil || !f.Archive || f.Form != name || f.Passed != 2 || f.Err != nil {
			t.Errorf("%s: %+v", name, f)
			continue
		}
		var names []string
		for _, l := range f.Logs {
			names = append(names, l.Name)
			if got := lines(t, l); got != "1 "+first+"\n2 "+second+"\n3 "+third+"\n" {
				t.Errorf("%s: %s:\n%s", name, l.Name, got)
			}
		}
		if got := strings.Join(names, " "); got != "dump/n1/raft.log n2/raft.log.gz inner.zip/n3/raft.log" {
			t.Errorf("%s: %s", name, got)
		}
	}
}

// Input that would exhaust memory or disk is refused early, with the reason.
func TestLimits(t *testing.T) {
	many := make([]member, 20)
	for i := range many {
		many[i] = member{fmt.Sprintf("%d.log", i), inOrder}
	}
	l := Ordinary()
	l.Files = 10
	for _, archive := range [][]byte{tarOf(t, many...), zipOf(t, many...)} {
		f := lookWithin(t, l, "a", archive)
		wantRefusal(t, f, "more than 10 files")
		if len(f.Logs) != 0 {
			t.Errorf("%d logs of a refused archive are kept", len(f.Logs))
		}
	}
	l = Ordinary()
	l.Text = 1 << 10
	wantRefusal(t, lookWithin(t, l, "a", zipOf(t, many...)), "more than 1 KiB of text")
	l = Ordinary()
	l.Memory, l.Disk = 0, 100
	wantRefusal(t, lookWithin(t, l, "a", zipOf(t, many...)), "temporary space")
	deep := tarOf(t, member{"a.log", inOrder})
	for range 3 {
		deep = tarOf(t, member{"more.tar", string(deep)})
	}
	if f := look(t, "a", deep); len(f.Logs) != 0 || f.Passed != 1 {
		t.Errorf("%+v", f)
	}
	beside := look(t, "a", zipOf(t, member{"deep.tar", string(deep)}, member{"a.log", inOrder}))
	wantRefusal(t, beside, "deep.tar/more.tar was not opened")
	if len(beside.Logs) != 1 {
		t.Errorf("%d logs beside an archive that lies too deep, want 1", len(beside.Logs))
	}
	z, err := Unpack(bytes.NewReader(pack(t, Zstd, bytes.Repeat([]byte{'a'}, 300<<20))), Zstd)
	if err != nil {
		t.Fatal(err)
	}
	defer z.Close()
	var refusal *Refusal
	if _, err := io.Copy(io.Discard, z); !errors.As(err, &refusal) {
		t.Errorf("a stream of one letter: %v", err)
	}
}

func wantRefusal(t *testing.T, f *Found, part string) {
	t.Helper()
	var refusal *Refusal
	if f == nil || !errors.As(f.Err, &refusal) || !strings.Contains(f.Err.Error(), part) {
		t.Errorf("%+v, want a refusal that says %q", f, part)
	}
}

// Texts beyond the memory's limit are in a file, and read the same.
func TestStore(t *testing.T) {
	l := Ordinary()
	l.Memory = 0
	long := strings.Repeat(inOrder, 5000)
	f := lookWithin(t, l, "a", tarOf(t, member{"a.log", long}))
	got, err := io.ReadAll(f.Logs[0].Open())
	if err != nil || string(got) != long {
		t.Errorf("%d bytes, %v", len(got), err)
	}
	in := f.Logs[0].Open()
	at := int64(len(inOrder) * 3000)
	if _, err := in.Seek(at, io.SeekStart); err != nil {
		t.Fatal(err)
	}
	if line, _ := bufio.NewReader(in).ReadString('\n'); line != first+"\n" {
		t.Errorf("%q", line)
	}
}

// A log that is being written is taken for plain text before more of it comes.
func TestLivePipe(t *testing.T) {
	r, w := io.Pipe()
	defer w.Close()
	go io.WriteString(w, strings.Repeat(first+"\n", 8)+second+"\n")
	d := New(Ordinary())
	defer d.Close()
	in := bufio.NewReaderSize(r, headSize)
	if f, err := d.Take(context.Background(), in); f != nil || err != nil {
		t.Errorf("%+v, %v", f, err)
	}
	if line, _ := in.ReadString('\n'); line != first+"\n" {
		t.Errorf("%q", line)
	}
}

// A table is detected whatever precedes its header, and however its columns are spelt.
func TestTitledTables(t *testing.T) {
	const rows = `"2025-03-04T05:06:07Z","n1","[INFO] raft: entering follower state"` + "\n" + `"2025-03-04T05:06:08Z","n2","[INFO] raft: entering follower state"` + "\n"
	want := "1 n1,2 n2"
	for name, head := range map[string]string{
		"names":      `"@timestamp","pod","message"` + "\n",
		"title":      `"Logs of today","",""` + "\n" + `"","",""` + "\n" + `"@timestamp","pod","message"` + "\n",
		"two heads":  `"Values","",""` + "\n" + `"@timestamp","pod","message"` + "\n",
		"capitals":   `TIMESTAMP , POD , MESSAGE` + "\n",
		"byte order": "\ufeff" + `"@timestamp","pod","message"` + "\n",
	} {
		found := look(t, "export.csv", []byte(head+rows))
		if len(found.Logs) != 1 {
			t.Errorf("%s: %d logs", name, len(found.Logs))
			continue
		}
		var got []string
		in := bufio.NewScanner(found.Logs[0].Open())
		for n := 1; in.Scan(); n++ {
			got = append(got, fmt.Sprint(n, " ", gjson.GetBytes(in.Bytes(), "pod").String()))
		}
		if strings.Join(got, ",") != want {
			t.Errorf("%s: %s, not %s", name, got, want)
		}
	}
}

// Lines wrapped by a terminal are rejoined; lines that merely have equal length are not.
func TestWrappedLines(t *testing.T) {
	var log, broken strings.Builder
	want := ""
	const columns = 50
	for i := range 12 {
		line := fmt.Sprintf("2025-03-04T05:06:%02d.100Z [INFO] raft: entering follower state: follower=\"Node at 10.0.0.1:8300\" leader=%s", i, strings.Repeat("x", i))
		want += fmt.Sprintf("%d %s\n", 1+strings.Count(broken.String(), "\n"), line)
		fmt.Fprintln(&log, line)
		for len(line) > columns {
			broken.WriteString(strings.TrimSuffix(line[:columns], " ") + "\n")
			line = line[columns:]
		}
		fmt.Fprintln(&broken, line)
	}
	found := look(t, "n1.log", []byte(broken.String()))
	if found == nil || len(found.Logs) != 1 {
		t.Fatalf("%+v", found)
	}
	if got := lines(t, found.Logs[0]); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
	if found := look(t, "n1.log", []byte(log.String())); found != nil {
		t.Errorf("whole lines are %+v", found.Logs[0])
	}
	trace := strings.Repeat("2025-03-04 05:06:07 ERROR it failed in the same place\n\tat a.java:1\n\tat b.java:22\n2025-03-04 05:06:07 INFO on\n2025-03-04 05:06:07 INFO on\n", 9)
	if found := look(t, "n1.log", []byte(trace)); found != nil {
		t.Errorf("a stack trace is %+v", found.Logs[0])
	}
}

func TestRepeatedCommandIsNoWrap(t *testing.T) {
	output := "$ date -u +%FT%TZ; curl -s http://127.0.0.1:2379/metrics\n2025-03-04T05:06:07Z\n" + strings.Repeat("etcd_server_has_leader 1\n", 9)
	if found := look(t, "status.txt", []byte(strings.Repeat(output, 5))); found != nil {
		t.Errorf("the lines are joined: %+v", found.Logs[0])
	}
}

func TestErrorAfterLongestObjectIsNoWrap(t *testing.T) {
	const short, long = `{"time":"2025-01-02T03:04:05Z","kind":"sent"}`, `{"time":"2025-01-02T03:04:05Z","kind":"send_failed","text":"connection is shut down"}`
	text := strings.Repeat(short+"\n", 20) + strings.Repeat(long+"\nError calling node 2.\n"+strings.Repeat(short+"\n", 5), 4)
	if w := wrapOf([]byte(text)); w != nil {
		t.Errorf("taken for lines that were broken at column %d", w.columns)
	}
}

func TestPrintAfterLongestStatementIsNoWrap(t *testing.T) {
	const short, print = "2025-01-02T03:04:05Z INFO committed node=1 commit=7\n", "comparing the terms: same\n"
	const long = "2025-01-02T03:04:05Z INFO received message node=1 peer=2 type=AppendEntries term=1\n"
	if w := wrapOf([]byte(strings.Repeat(short+print+long+print+strings.Repeat(short, 9), 4))); w != nil {
		t.Errorf("taken for lines that were broken at column %d", w.columns)
	}
}

func TestTwoLoggersInTurnAreNoWrap(t *testing.T) {
	const pair = "2025/03/04 05:06:07 cannot send to node 2: dial tcp 10.0.0.2:7000: connect: connection refused\nraft2025/03/04 05:06:07 INFO: 1 became candidate at term 4\n"
	if found := look(t, "n1.log", []byte(strings.Repeat(pair, 9))); found != nil {
		t.Errorf("the lines are joined: %+v", found.Logs[0])
	}
}

// A damaged first line does not make a document of a log with one record a line.
func TestDamagedFirstRecord(t *testing.T) {
	const record = `{"ts":"2026-04-09T22:17:23Z","msg":"1 became leader at term 2"}` + "\n"
	for _, damaged := range []string{`{"ts":"2026-msg":"x"}`, `{"ts":"2026-04-09T22:17:22Z","msg":"x"}":"y"}`} {
		if f := look(t, "a.log", []byte(damaged+"\n"+record)); f != nil {
			t.Errorf("%s: taken for %s", damaged, f.Logs[0].Form)
		}
	}
}

// A damaged record of a document is handed over, and the lines of the file are counted.
func TestDamagedRecordOfDocument(t *testing.T) {
	f := look(t, "a.json", []byte(`{"records": [
{"ts":"2026-04-09T22:17:22Z","msg":"1 became candidate at term 2"},
{"ts":"2026-04-09T22:17:23Z",
 "msg" "1 became leader at term 2"},
{"ts":"2026-04-09T22:17:24Z","msg":"1 became follower at term 3"}
]}`))
	if got := lines(t, f.Logs[0]); strings.Count(got, "\n") != 3 || !strings.Contains(got, `3 {"ts":"2026-04-09T22:17:23Z", "msg" "1 became leader`) {
		t.Errorf("lines:\n%s", got)
	}
	if n := f.Logs[0].Places(); n != 6 {
		t.Errorf("%d places, want 6", n)
	}
}

func TestHistogramIsNoWrap(t *testing.T) {
	scrape := "2025-03-04T05:06:07Z\n"
	for _, name := range []string{"disk_backend_commit_duration", "disk_wal_fsync_duration", "network_peer_round_trip_time"} {
		for i := range 14 {
			scrape += fmt.Sprintf("etcd_%s_seconds_bucket{le=\"%v\"} %d\n", name, float64(int(1)<<i)/1000, 100+i)
		}
	}
	if found := look(t, "metrics.txt", []byte(scrape+scrape)); found != nil {
		t.Errorf("the lines are joined: %+v", found.Logs[0])
	}
}
