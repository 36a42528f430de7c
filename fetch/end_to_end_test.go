package fetch_test

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/tidwall/gjson"
	"github.com/twmb/franz-go/pkg/kgo"
)

// recordings are fixtures of failing clusters: etcd with default logging, and a program that logs its messages.
var recordings = []string{"real/etcd-two-killed", "answers-lost-text"}

// Logs fetched from each store give the same diagnosis as the original files.
func TestEndToEnd(t *testing.T) {
	bin := t.TempDir()
	build(t, "..", filepath.Join(bin, "raftdiag"), "./cmd/raftdiag")
	build(t, ".", filepath.Join(bin, "raftdiag-fetch"), "./cmd/raftdiag-fetch")
	t.Setenv("PATH", bin+string(filepath.ListSeparator)+os.Getenv("PATH"))
	for _, name := range recordings {
		folder := filepath.Join("..", "fixtures", filepath.FromSlash(name))
		want := diagnosis(t, nil, folder)
		if !strings.Contains(want, "fault") {
			t.Fatalf("%s: the files lead to %s", name, want)
		}
		logs := readLogs(t, folder)
		for _, store := range []struct {
			name string
			put  func(*testing.T, []entryOf) (environment, arguments []string)
		}{{"loki", putLoki}, {"elastic", putElastic}, {"kafka", putKafka}} {
			t.Run(name+"/"+store.name, func(t *testing.T) {
				environment, arguments := store.put(t, logs)
				fetched(t, environment, arguments, want)
			})
		}
		t.Run(name+"/s3", func(t *testing.T) {
			objects := map[string][]byte{}
			files, _ := filepath.Glob(filepath.Join(folder, "*.log*"))
			for _, file := range files {
				b, err := os.ReadFile(file)
				if err != nil {
					t.Fatal(err)
				}
				objects["prod/"+filepath.Base(file)] = b
			}
			address := startS3(t, objects, nil)
			fetched(t, []string{"AWS_ENDPOINT_URL=" + address, "AWS_REGION=us-east-1"}, []string{"s3", "s3://logs/prod/"}, want)
		})
	}
}

// fetched runs the program as documented, into a directory and into a pipe, and compares each diagnosis with want.
func fetched(t *testing.T, environment, arguments []string, want string) {
	t.Helper()
	logs := filepath.Join(t.TempDir(), "logs")
	_, messages := program(t, environment, append(arguments, "-o", logs)...)
	if !strings.Contains(messages, "next: raftdiag analyze "+logs+"/\n") {
		t.Errorf("messages: %s", messages)
	}
	if got := diagnosis(t, nil, logs); got != want {
		t.Errorf("by files: got\n%s\nwant\n%s", got, want)
	}
	stream, _ := program(t, environment, arguments...)
	if got := diagnosis(t, stream, "-"); got != want {
		t.Errorf("by a pipe: got\n%s\nwant\n%s", got, want)
	}
}

func program(t *testing.T, environment []string, arguments ...string) (out []byte, messages string) {
	t.Helper()
	cmd := exec.Command("raftdiag-fetch", arguments...)
	cmd.Env = append(os.Environ(), environment...)
	var stderr bytes.Buffer
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("raftdiag-fetch %s: %v\n%s", strings.Join(arguments, " "), err, stderr.String())
	}
	return out, stderr.String()
}

func build(t *testing.T, module, out, what string) {
	t.Helper()
	if runtime.GOOS == "windows" {
		t.Skip("the test's paths are those of Unix")
	}
	cmd := exec.Command("go", "build", "-buildvcs=false", "-pgo=off", "-o", out, what)
	cmd.Dir = module
	if text, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("build %s: %v\n%s", what, err, text)
	}
}

// diagnosis returns the essentials of raftdiag's report: verdicts, failure points, causes and their nodes.
func diagnosis(t *testing.T, stdin []byte, input string) string {
	t.Helper()
	cmd := exec.Command("raftdiag", "analyze", "-o", "json", input)
	cmd.Stdin = bytes.NewReader(stdin)
	out, err := cmd.Output()
	if exit := (*exec.ExitError)(nil); err != nil && !errors.As(err, &exit) {
		t.Fatal(err)
	}
	report := gjson.ParseBytes(out)
	var b strings.Builder
	fmt.Fprintln(&b, report.Get("verdict"))
	for _, g := range report.Get("groups").Array() {
		fmt.Fprintln(&b, g.Get("group"), g.Get("verdict"), g.Get("voters"))
		for _, e := range g.Get("episodes").Array() {
			fmt.Fprintln(&b, " ", e.Get("failure_point"), e.Get("gate"), e.Get("start"))
			for _, c := range e.Get("causes").Array() {
				fmt.Fprintln(&b, "   ", c.Get("name"), c.Get("nodes"))
			}
		}
	}
	return b.String()
}

// An entryOf is a line of a recording as a collector sees it.
type entryOf struct {
	node   string
	text   string
	offset int // in its file
	at     time.Time
}

// readLogs returns the lines of all nodes, as they would come in within an hour.
func readLogs(t *testing.T, folder string) []entryOf {
	t.Helper()
	files, err := filepath.Glob(filepath.Join(folder, "*.log*"))
	if err != nil || len(files) == 0 {
		t.Fatalf("%s: %d files, error %v", folder, len(files), err)
	}
	var all []entryOf
	begin := time.Now().Add(-time.Hour / 2).Truncate(time.Second)
	for _, file := range files {
		f, err := os.Open(file)
		if err != nil {
			t.Fatal(err)
		}
		defer f.Close()
		var in io.Reader = f
		if strings.HasSuffix(file, ".gz") {
			if in, err = gzip.NewReader(f); err != nil {
				t.Fatal(err)
			}
		}
		b, err := io.ReadAll(in)
		if err != nil {
			t.Fatal(err)
		}
		node, _, _ := strings.Cut(filepath.Base(file), ".")
		offset := 0
		for i, line := range strings.Split(strings.TrimSuffix(string(b), "\n"), "\n") {
			// Many lines have the same time, as with collectors that keep milliseconds.
			all = append(all, entryOf{node, line, offset, begin.Add(time.Duration(i/5) * time.Millisecond)})
			offset += len(line) + 1
		}
	}
	return all
}

func putLoki(t *testing.T, logs []entryOf) (environment, arguments []string) {
	f := &fakeLoki{query: `{app="raft"}`, most: 500}
	for _, l := range logs {
		f.entries = append(f.entries, lokiEntry{l.at, map[string]string{"app": "raft", "pod": l.node, "namespace": "prod", "container": "server"}, l.text})
	}
	return []string{"LOKI_ADDR=" + f.start(t)}, []string{"loki", "--since", "1h", `{app="raft"}`}
}

func document(l entryOf) string {
	b, _ := json.Marshal(map[string]any{"@timestamp": l.at.UTC().Format("2006-01-02T15:04:05.000Z"), "message": l.text,
		"log": map[string]any{"offset": l.offset}, "kubernetes": map[string]any{"pod": map[string]any{"name": l.node}, "namespace": "prod"}})
	return string(b)
}

func putElastic(t *testing.T, logs []entryOf) (environment, arguments []string) {
	f := &fakeElastic{query: "app:raft"}
	for _, l := range logs {
		f.documents = append(f.documents, document(l))
	}
	return []string{"ELASTICSEARCH_URL=" + f.start(t)}, []string{"elastic", "--since", "1h", "logs-*", "app:raft"}
}

func putKafka(t *testing.T, logs []entryOf) (environment, arguments []string) {
	brokers := startKafka(t, 2)
	var records []*kgo.Record
	for i, l := range logs {
		records = append(records, &kgo.Record{Value: []byte(document(l)), Timestamp: l.at, Partition: int32(len(l.node)+i/50) % 2})
	}
	produce(t, brokers, records...)
	return nil, []string{"kafka", "--bootstrap-server", strings.Join(brokers, ","), "--since", "1h", "logs"}
}
