package parser_test

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/rogpeppe/go-internal/diff"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/internal/dev/sweep"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser"
	"github.com/raftdiag/raftdiag/parser/internal/packtest"
	"github.com/raftdiag/raftdiag/timeline"
)

// unrelatedLines match no rule, although some would with different digits.
var unrelatedLines = []string{
	`I0506 10:11:12.000000     812 reconciler.go:247] "volume \"access-ff58a\" is attached" pod="default/web-5943"`,
	`E0506 10:11:12.000000     812 workers.go:1298] "Error syncing pod, skipping" err="failed to start: error 110" pod="default/app-47233"`,
	`time="2024-05-06T10:11:12Z" level=info msg="container \"057ee4c9c468\" has started"`,
	`2024-05-06T10:11:12.123456Z  INFO app::net: dial tcp 10.0.0.1:2378: connect: connection refused`,
	`2024-05-06T10:11:12.123456Z  WARN app::net: 0 failed requests to peer 3`,
	`2024-05-06T10:11:12.123+02:00 [ERROR] agent.server: cannot compact table 17: error="status 503"`,
	`[2024-05-06 10:11:12,040] INFO [Partition orders-30 broker=1] ISR updated to 1,2 and version updated to 438 (kafka.cluster.Partition)`,
	`[2024-05-06 10:11:12,040] ERROR [RaftManager id=1] Unheard-of trouble number 12 (org.apache.kafka.raft.KafkaRaftClient)`,
	`{"level":"error","ts":"2024-05-06T10:11:12.035818Z","caller":"etcdserver/server.go:261","msg":"unheard-of trouble","revision":4711}`,
	`{"level":"info","ts":1715000000.123,"msg":"request served","took":"12ms"}`,
	`cni0: port 29(vethf94d68da) at 00:16:3e:10:11:12 entered forwarding state`,
	"\tat org.example.Store.save(Store.java:12)",
}

// prefixes are what collectors put before a line, as layouts of the time.
var prefixes = []string{"", "", "", "2006-01-02T15:04:05-07:00 HOST app[888]: ", "Jan _2 15:04:05 HOST app[888]: ", "2006-01-02T15:04:05.000000000Z stderr F ", "HOST  | "}

var (
	dates   = regexp.MustCompile(`20\d\d([-/])\d\d[-/]\d\d`)
	times   = regexp.MustCompile(`\d\d:\d\d:\d\d`)
	numbers = regexp.MustCompile(`[0-9a-f]*\d[0-9a-f]*`)
)

// drawRepeats returns a log in which a few statements repeat over some days, now and then with other digits.
func drawRepeats(dice *rand.Rand, samples []string) string {
	changeDigit := func(number string) string {
		if dice.IntN(12) > 0 {
			return number
		}
		at := dice.IntN(len(number))
		return number[:at] + string("00119956789af"[dice.IntN(13)]) + number[at+1:]
	}
	var statements []string
	first := dice.IntN(len(samples))
	for range 5 { // the samples name nodes, of which a cluster has few
		sample := samples[(first+dice.IntN(30))%len(samples)]
		statements = append(statements, unrelatedLines[dice.IntN(len(unrelatedLines))],
			sample, numbers.ReplaceAllStringFunc(sample, changeDigit))
	}
	var log strings.Builder
	prefix, zone := prefixes[dice.IntN(len(prefixes))], time.FixedZone("", 3600*dice.IntN(3))
	now := time.Date(2024, 12, 31, 20, 0, 0, 0, time.UTC)
	for range 1000 {
		now = now.Add(time.Duration(dice.Int64N(30e9)))
		n := dice.IntN(len(statements))
		line := statements[n]
		line = times.ReplaceAllString(dates.ReplaceAllString(line, now.Format("2006")+"${1}"+now.Format("01")+"${1}"+now.Format("02")), now.Format(time.TimeOnly))
		if n%3 == 0 && dice.IntN(2) == 0 {
			line = numbers.ReplaceAllStringFunc(line, changeDigit)
		}
		log.WriteString(strings.Replace(now.In(zone).Format(prefix), "HOST", fmt.Sprint("node", 1+dice.IntN(2)), 1) + line + "\n")
	}
	return log.String()
}

// diagnoseWith returns all events of the files, and their report with the other contents of the Result.
func diagnoseWith(t *testing.T, hasFilter bool, files ...string) (events []model.Event, report string) {
	store := timeline.New()
	open := func(source string, order int) func(*model.Event) {
		add := store.Open(source, order)
		return func(e *model.Event) { events = append(events, *e); add(e) }
	}
	res, err := parser.Read(t.Context(), files, parser.WithFilter(parser.Options{Open: open, Workers: 1}, hasFilter))
	if err != nil {
		t.Fatal(err)
	}
	defer res.Close()
	logs := diagnose.Logs{Result: res, Timelines: store.Finish(res.Node)}
	r, err := logs.Report(diagnose.Options{})
	all := []any{r, fmt.Sprint(err), res.Alarms()}
	for _, in := range res.Inputs {
		all = append(all, res.UnknownErrors(in.Source), res.Versions(in.Source), res.Unread(in.Source))
	}
	text, err := json.MarshalIndent(all, "", " ")
	if err != nil {
		t.Fatal(err)
	}
	return events, string(text)
}

func checkFilter(t *testing.T, files ...string) {
	got, gotReport := diagnoseWith(t, true, files...)
	want, wantReport := diagnoseWith(t, false, files...)
	for i := range min(len(got), len(want)) {
		if !reflect.DeepEqual(got[i], want[i]) {
			t.Fatalf("with the filter\n%s\nwithout it\n%s", got[i].AppendJSON(nil), want[i].AppendJSON(nil))
		}
	}
	if len(got) != len(want) {
		t.Fatalf("%d events with the filter, %d without it", len(got), len(want))
	}
	if difference := diff.Diff("with the filter", []byte(gotReport), "without it", []byte(wantReport)); difference != nil {
		t.Fatalf("%s", difference)
	}
}

// The filter changes neither the events (including the timestamps of unrelated lines) nor the report, the unrecognised
// errors or the versions.
func TestFilterChangesNothing(t *testing.T) {
	samples := packtest.SampleLines(t)
	for seed := range sweep.Size[uint64](4, 20) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			file := filepath.Join(t.TempDir(), "node.log")
			if err := os.WriteFile(file, []byte(drawRepeats(rand.New(rand.NewPCG(seed, 1)), samples)), 0o600); err != nil {
				t.Fatal(err)
			}
			checkFilter(t, file)
		})
	}
}

func TestFilterChangesNoRecording(t *testing.T) {
	for _, system := range []string{"etcd", "consul", "nats", "rabbitmq", "ovsdb"} {
		t.Run(system, func(t *testing.T) {
			files, _ := filepath.Glob("../fixtures/real/" + system + "-two-killed/*.log.gz")
			checkFilter(t, files...)
		})
	}
}
