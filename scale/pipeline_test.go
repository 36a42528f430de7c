package scale

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"log/slog"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/apache/beam/sdks/v2/go/pkg/beam"
	"github.com/apache/beam/sdks/v2/go/pkg/beam/io/filesystem"
	_ "github.com/apache/beam/sdks/v2/go/pkg/beam/io/filesystem/s3"
	"github.com/johannesboyne/gofakes3"
	"github.com/johannesboyne/gofakes3/backend/s3mem"
	"github.com/twmb/franz-go/pkg/kfake"
	"github.com/twmb/franz-go/pkg/kgo"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/fetch"
	"github.com/raftdiag/raftdiag/internal/dev/workload"
	"github.com/raftdiag/raftdiag/report"
)

var (
	size   = flag.Int64("size", 30e6, "bytes of the logs of TestGenerated")
	groups = flag.Int("groups", 30, "groups in the logs of TestGenerated")
)

func TestMain(m *testing.M) {
	flag.Parse()
	beam.Init()
	slog.SetDefault(slog.New(slog.DiscardHandler))
	if _, err := StartLocal(context.Background()); err != nil {
		panic(err)
	}
	dir, err := os.MkdirTemp("", "raftdiag-scale-test-") // Beam leaves a directory for each job
	if err := errors.Join(err, os.Setenv("TMPDIR", dir)); err != nil {
		panic(err)
	}
	defer os.RemoveAll(dir)
	m.Run()
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// analyze returns the report of raftdiag analyze -o json.
func analyze(t *testing.T, inputs ...string) string {
	t.Helper()
	l, err := diagnose.Open(t.Context(), inputs, diagnose.Options{})
	check(t, err)
	defer l.Close()
	r, err := l.Report(diagnose.Options{})
	check(t, err)
	l.Lanes(r)
	l.Messages(r)
	var b strings.Builder
	check(t, report.JSON(&b, r))
	return b.String()
}

func build(t *testing.T, j Job) *beam.Pipeline {
	t.Helper()
	p, s := beam.NewPipelineWithRoot()
	check(t, j.Build(t.Context(), s))
	return p
}

// result runs p, the pipeline of j, and returns the report.
func result(t *testing.T, j Job, p *beam.Pipeline) string {
	t.Helper()
	_, err := beam.Run(t.Context(), "prism", p)
	check(t, err)
	b, err := j.Result(t.Context(), ReportFile)
	check(t, err)
	return string(b)
}

func equal(t *testing.T, got, want string) {
	t.Helper()
	at := 0
	for at < min(len(got), len(want)) && got[at] == want[at] {
		at++
	}
	from := max(0, at-100)
	if got != want {
		t.Errorf("the reports differ at byte %d:\ngot  %.300s\nwant %.300s", at, got[from:], want[from:])
	}
}

// generate writes the logs of three nodes into the directory logs of a new working
// directory, and returns them by their paths.
func generate(t *testing.T, size int64, groups int) map[string][]byte {
	t.Helper()
	t.Chdir(t.TempDir())
	check(t, os.Mkdir("logs", 0o700))
	var texts [workload.Nodes]bytes.Buffer
	_, err := workload.Write(workload.Config{Size: size, Groups: groups}, func(id int) io.Writer { return &texts[id-1] })
	check(t, err)
	logs := map[string][]byte{}
	for i := range texts {
		name := fmt.Sprintf("logs/node%d.log", i+1)
		logs[name] = texts[i].Bytes()
		check(t, os.WriteFile(name, logs[name], 0o600))
	}
	return logs
}

func TestRecordings(t *testing.T) {
	for _, name := range []string{"one-group-of-two-stuck", "all-well-text", "real/etcd-dead-voters"} {
		t.Run(name, func(t *testing.T) {
			j := Job{Files: []string{"../fixtures/" + name + "/node*"}, Output: t.TempDir(), Options: Options{Parts: 5, Tasks: 2}}
			equal(t, result(t, j, build(t, j)), analyze(t, j.Files...))
		})
	}
}

// Parts take several chunks, and one log was rotated.
func TestGenerated(t *testing.T) {
	text := generate(t, *size, *groups)["logs/node2.log"]
	half := bytes.LastIndexByte(text[:len(text)/2], '\n') + 1
	check(t, os.WriteFile("logs/node2.log.1", text[:half], 0o600))
	check(t, os.WriteFile("logs/node2.log", text[half:], 0o600))
	j := Job{Files: []string{"logs"}, Output: "out", Options: Options{Parts: 2, Tasks: 2}}
	equal(t, result(t, j, build(t, j)), analyze(t, "logs"))
}

// The objects that a shipper cut one log into are scanned together.
func TestUploads(t *testing.T) {
	for name, text := range generate(t, 1e6, 6) {
		half := bytes.LastIndexByte(text[:len(text)/2], '\n') + 1
		for minute, piece := range [][]byte{text[:half], text[half:]} {
			dir := fmt.Sprintf("%s/2026/02/03/09/0%d", strings.TrimSuffix(name, ".log"), minute)
			check(t, os.MkdirAll(dir, 0o700))
			check(t, os.WriteFile(dir+"/upload", piece, 0o600))
		}
		check(t, os.Remove(name))
	}
	j := Job{Files: []string{"logs"}, Output: "out", Options: Options{Parts: 2}}
	equal(t, result(t, j, build(t, j)), analyze(t, "logs"))
}

// An engine may run a task again and deliver the output of both attempts.
func TestRepeatedTasks(t *testing.T) {
	generate(t, 1e6, 6)
	logs, err := list(t.Context(), []string{"logs"})
	check(t, err)
	j := Job{Output: "out", Options: Options{Parts: 3}}
	p, s := beam.NewPipelineWithRoot()
	j.diagnose(s, beam.ParDo(s, &scanFilesFn{j.Options}, beam.CreateList(s, append(logs, logs...))))
	equal(t, result(t, j, p), analyze(t, "logs"))
}

func TestFilesThatChange(t *testing.T) {
	const name = "logs/node1.log"
	text := generate(t, 1e6, 6)[name]
	want := analyze(t, "logs")
	j := Job{Files: []string{"logs"}, Output: "out", Options: Options{Parts: 2}}
	grown, cut := build(t, j), build(t, j)

	check(t, os.WriteFile(name, append(text, "a later line\n"...), 0o600))
	equal(t, result(t, j, grown), want)

	check(t, os.Truncate(name, 1000))
	if _, err := beam.Run(t.Context(), "prism", cut); err == nil || !strings.Contains(err.Error(), "ends after 1000 of") {
		t.Errorf("a log that was cut: %v", err)
	}
}

func TestLateFiles(t *testing.T) {
	arriving := func(most int) func() ([]logFiles, error) {
		n := 0
		return func() ([]logFiles, error) {
			n++
			return make([]logFiles, min(n, most)), nil
		}
	}
	if logs, err := settled(t.Context(), time.Nanosecond, arriving(3)); len(logs) != 3 || err != nil {
		t.Errorf("%d of 3 logs, %v", len(logs), err)
	}
	if _, err := settled(t.Context(), time.Nanosecond, arriving(1000)); err == nil {
		t.Error("files that never settle are no error")
	}
}

func TestS3(t *testing.T) {
	logs := generate(t, 1e6, 6)
	backend := s3mem.New()
	check(t, backend.CreateBucket("bucket"))
	server := httptest.NewServer(gofakes3.New(backend).Server())
	defer server.Close()
	for name, value := range map[string]string{
		"AWS_ENDPOINT_URL_S3": server.URL, "AWS_REGION": "us-east-1", "AWS_ACCESS_KEY_ID": "test", "AWS_SECRET_ACCESS_KEY": "test",
		"AWS_EC2_METADATA_DISABLED": "true", "AWS_CONFIG_FILE": os.DevNull, "AWS_SHARED_CREDENTIALS_FILE": os.DevNull, "AWS_PROFILE": "",
	} {
		t.Setenv(name, value)
	}
	store, err := filesystem.New(t.Context(), "s3://bucket")
	check(t, err)
	for name, text := range logs {
		check(t, filesystem.Write(t.Context(), store, "s3://bucket/"+name, text))
	}
	j := Job{Files: []string{"s3://bucket/logs/*"}, Output: "s3://bucket/out", Options: Options{Parts: 2}}
	equal(t, result(t, j, build(t, j)), strings.ReplaceAll(analyze(t, "logs"), "logs/node", "s3://bucket/logs/node"))

	if err := checkOutput(t.Context(), j.Output); err == nil {
		t.Error("a second job may replace the objects of the first")
	}
}

func TestOutputReplacesNoFile(t *testing.T) {
	j := Job{Files: []string{"../fixtures/all-well"}, Output: t.TempDir()}
	check(t, os.WriteFile(filepath.Join(j.Output, SummaryFile), []byte("the user's notes\n"), 0o666))

	_, root := beam.NewPipelineWithRoot()
	if err := j.Build(t.Context(), root); err == nil || !strings.Contains(err.Error(), SummaryFile+" already exists") {
		t.Errorf("got %v, want a refusal", err)
	}
}

// The lines of each node go to three partitions in turn.
func TestKafka(t *testing.T) {
	cluster, err := kfake.NewCluster(kfake.NumBrokers(1), kfake.SeedTopics(3, "logs"))
	check(t, err)
	defer cluster.Close()
	producer, err := kgo.NewClient(kgo.SeedBrokers(cluster.ListenAddrs()...), kgo.RecordPartitioner(kgo.ManualPartitioner()))
	check(t, err)
	defer producer.Close()
	begin := time.Now().Add(-time.Hour).Truncate(time.Second)
	var records []*kgo.Record
	for name, text := range generate(t, 1e6, 6) {
		for i, line := range strings.Split(strings.TrimSpace(string(text)), "\n") {
			value, err := json.Marshal(map[string]string{"host": strings.TrimSuffix(filepath.Base(name), ".log"), "message": line})
			check(t, err)
			records = append(records, &kgo.Record{Topic: "logs", Partition: int32(i % 3), Value: value, Timestamp: begin.Add(time.Duration(i) * time.Millisecond)})
		}
	}
	check(t, producer.ProduceSync(t.Context(), records...).FirstErr())
	t.Chdir("logs")
	j := Job{Output: t.TempDir(), Options: Options{Parts: 2},
		Kafka: Kafka{Brokers: cluster.ListenAddrs(), Topics: []string{"logs"}, Range: fetch.Range{Since: begin, Until: begin.Add(time.Hour)}}}
	equal(t, result(t, j, build(t, j)), analyze(t, "*.log"))
}
