package intake

import (
	"fmt"
	"strings"
	"testing"
)

const (
	quorum = `stepped down to follower since quorum is not active`
	zap    = `{"level":"warn","ts":"2025-03-04T05:06:08.200Z","msg":"` + quorum + `"}`
)

func csvCell(s string) string { return `"` + strings.ReplaceAll(s, `"`, `""`) + `"` }

func jsonText(s string) string { return string(quoteJSON(s)) }

// Exports of log services are detected by content, and each line keeps its position. The expected text has each line's
// position, and its node if the export names one.
func TestExports(t *testing.T) {
	for _, x := range []struct{ name, content, form, want string }{
		{"commas", "@timestamp,host.name,message\n2025-03-04T05:06:07Z,n1," + csvCell(zap) + "\n2025-03-04T05:06:08Z,n2,entering follower state now\n",
			"CSV, message in column 3 (message)", "2 n1 " + zap + "\n3 n2 entering follower state now\n"},
		{"semicolons, title, total", "Incident 12;;\n\nTime;Pod;Log\n04.03.2025 05:06:07;n1;entering follower state now\n04.03.2025 05:06:08;n2;entering candidate state now\n2 rows;;\n",
			"CSV with semicolons, message in column 3 (Log)", "4 n1 entering follower state now\n5 n2 entering candidate state now\n"},
		{"tabs", "Date\tHost\tService\tMessage\nMar 4, 2025 @ 05:06:07.100\tn1\traft\tentering follower state now\nMar 4, 2025 @ 05:06:08.100\tn1\traft\tentering candidate state now\n",
			"tab-separated table, message in column 4 (Message)", "2 n1 entering follower state now\n3 n1 entering candidate state now\n"},
		{"labels in a cell", "Line,Time,labels\n" + csvCell(zap) + ",1741064768200," + csvCell(`{"app":"x","pod":"n3"}`) + "\n" + csvCell(zap) + ",1741064768300," + csvCell(`{"app":"x","pod":"n4"}`) + "\n",
			"CSV, message in column 1 (Line)", "2 n3 " + zap + "\n3 n4 " + zap + "\n"},
		{"names of another language", "Zeit,Knoten,Meldung\n2025-03-04 05:06:07,a,the node enters follower state\n2025-03-04 05:06:08,a,the node enters candidate state\n",
			"CSV, message in column 3 (Meldung)", "2  the node enters follower state Knoten=a\n3  the node enters candidate state Knoten=a\n"},
		{"a message of two lines", "time,pod,message\n2025-03-04T05:06:07Z,n1,\"panic: out of range\ngoroutine 1 [running]:\"\n2025-03-04T05:06:08Z,n1,entering follower state now\n",
			"CSV, message in column 3 (message)", "2 n1 panic: out of range\n2 n1 goroutine 1 [running]:\n4 n1 entering follower state now\n"},
		{"newest first", "time,pod,message\n2025-03-04T05:06:09Z,n1,third line of three\n2025-03-04T05:06:08Z,n1,second line of three\n2025-03-04T05:06:07Z,n1,first line of three\n",
			"CSV, message in column 3 (message), newest first", "4 n1 first line of three\n3 n1 second line of three\n2 n1 third line of three\n"},
		{"array of log records", "[\n" + zap + ",\n" + zap + "\n]\n", "JSON document, message in msg", "2  " + zap + "\n3  " + zap + "\n"},
		{"CloudWatch", "{\n \"events\": [\n  {\n   \"logStreamName\": \"n1\",\n   \"timestamp\": 1741064768200,\n   \"message\": " + jsonText(zap) + "\n  }\n ],\n \"searchedLogStreams\": []\n}\n",
			"JSON document, message in message", "6 n1 " + zap + "\n"},
		{"CloudWatch Insights", `{"results":[[{"field":"@timestamp","value":"2025-03-04 05:06:07.100"},{"field":"@logStream","value":"n1"},{"field":"@message","value":"entering follower state now"}],` +
			`[{"field":"@timestamp","value":"2025-03-04 05:06:08.100"},{"field":"@logStream","value":"n2"},{"field":"@message","value":"entering candidate state now"}]]}`,
			"JSON document, message in @message", "1 n1 entering follower state now\n2 n2 entering candidate state now\n"},
		{"Elasticsearch", "{\"took\":3,\"hits\":{\"total\":{\"value\":1},\"hits\":[\n{\"_id\":\"1\",\"_source\":{\"@timestamp\":\"2025-03-04T05:06:07Z\",\"kubernetes\":{\"pod\":{\"name\":\"n1\"}},\"message\":" + jsonText(zap) + "}}]}}\n",
			"JSON document, message in _source.message", "2 n1 " + zap + "\n"},
		{"Loki", `{"status":"success","data":{"resultType":"streams","result":[{"stream":{"pod":"n1"},"values":[["1741064768300000000",` + jsonText("entering candidate state now") + `],["1741064768200000000",` + jsonText("entering follower state now") + `]]}]}}`,
			"JSON document, message in line, newest first", "2 n1 entering follower state now\n1 n1 entering candidate state now\n"},
		{"Google Cloud Logging", "[\n{\"insertId\":\"a\",\"jsonPayload\":{\"message\":\"lost the link\",\"peer\":\"n2\"},\"resource\":{\"labels\":{\"pod_name\":\"n1\",\"namespace_name\":\"x\"}},\"severity\":\"ERROR\",\"timestamp\":\"2025-03-04T05:06:07.1Z\"}\n]\n",
			"JSON document, message in jsonPayload.message", "2 n1 lost the link peer=n2\n"},
		{"Azure Monitor", "{\"tables\":[{\"name\":\"PrimaryResult\",\"columns\":[{\"name\":\"TimeGenerated\"},{\"name\":\"Computer\"},{\"name\":\"LogMessage\"}],\"rows\":[\n[\"2025-03-04T05:06:07Z\",\"n1\",\"entering follower state now\"],\n[\"2025-03-04T05:06:08Z\",\"n1\",\"entering candidate state now\"]]}]}\n",
			"JSON document, message in LogMessage", "2 n1 entering follower state now\n3 n1 entering candidate state now\n"},
		{"journald, pretty", "{\n\t\"_HOSTNAME\" : \"n1\",\n\t\"MESSAGE\" : \"entering follower state now\",\n\t\"__REALTIME_TIMESTAMP\" : \"1741064767100000\"\n}\n{\n\t\"_HOSTNAME\" : \"n1\",\n\t\"MESSAGE\" : \"entering candidate state now\",\n\t\"__REALTIME_TIMESTAMP\" : \"1741064768100000\"\n}\n",
			"JSON document, message in MESSAGE", "3  {\"_HOSTNAME\":\"n1\",\"MESSAGE\":\"entering follower state now\",\"__REALTIME_TIMESTAMP\":\"1741064767100000\"}\n8  {\"_HOSTNAME\":\"n1\",\"MESSAGE\":\"entering candidate state now\",\"__REALTIME_TIMESTAMP\":\"1741064768100000\"}\n"},
		{"array of texts, below a command", "$ show logs\n[\n" + jsonText(first) + ",\n" + jsonText(second) + "\n]\n", "JSON document", "3  " + first + "\n4  " + second + "\n"},
		{"newest first, below stamps of another time zone",
			"2025-03-04 00:06:09\t\n" + third + "\n\t\n2025-03-04 00:06:08\t\n" + second + "\n\t\n2025-03-04 00:06:07\t\n" + first + "\n", "newest first",
			"8  " + first + "\n7  2025-03-04 00:06:07\t\n5  " + second + "\n6  \t\n4  2025-03-04 00:06:08\t\n2  " + third + "\n3  \t\n1  2025-03-04 00:06:09\t\n"},
		{"plain lines, newest first", third + "\n" + second + "\n  with a line below\n" + first + "\n", "newest first", "4  " + first + "\n2  " + second + "\n3    with a line below\n1  " + third + "\n"},
	} {
		t.Run(x.name, func(t *testing.T) {
			f := look(t, "export", []byte(x.content))
			if f == nil || len(f.Logs) != 1 {
				t.Fatalf("found %+v", f)
			}
			l := f.Logs[0]
			if l.Form != x.form {
				t.Errorf("taken for %q, want %q", l.Form, x.form)
			}
			var b strings.Builder
			if err := EachLine(l.Open(), func(line []byte, n int64) error {
				line = line[:len(line)-1]
				node := ""
				if i := strings.Index(string(line), `"pod":"`); i > 0 {
					node, _, _ = strings.Cut(string(line[i+7:]), `"`)
				}
				_, err := fmt.Fprintf(&b, "%d %s %s\n", l.Place(n), node, Shown(line))
				return err
			}); err != nil {
				t.Fatal(err)
			}
			if b.String() != x.want {
				t.Errorf("got\n%swant\n%s", b.String(), x.want)
			}
		})
	}
}

// Ordinary logs are not taken for exports, whatever punctuation they contain.
func TestNoExports(t *testing.T) {
	for _, line := range []string{
		"2025-03-04 05:06:07,123 INFO raft, follower, a; b", "ready() HAS_READY for g-0: raft_state=Leader, term=%d, commit=0", "[n1] a, b", "[{ a",
		`2025-03-04T05:06:07Z` + "\tinfo\traft\tbecame follower\t{\"term\": 1}", `{"time":"2025-03-04T05:06:07Z","fields":{"message":"a, b"},"peers":["a","b"]}`,
		`message, time: a log may say so, "too"`, "- a | b | c", "[1] 2025/03/04 05:06:07.1 [INF] a, b",
	} {
		if f := look(t, "a.csv", []byte(strings.Repeat(line+"\n", 30))); f != nil {
			t.Errorf("%q: taken for %q", line, f.Logs[0].Form)
		}
	}
}

// Line is the inverse of Place, and Raw returns all lines in file order.
func TestPlaces(t *testing.T) {
	var b strings.Builder
	b.WriteString("time,pod,message\n")
	for i := range 1000 {
		fmt.Fprintf(&b, "2025-03-04T05:%02d:%02dZ,n1,\"line %d is here\"\n", 59-i/60, 59-i%60, i)
	}
	l := look(t, "a", []byte(b.String())).Logs[0]
	if !l.Turned {
		t.Error("not turned")
	}
	for n := int64(1); n <= 1000; n++ {
		if pos := l.Place(n); pos != 1002-n || l.Line(pos) != n {
			t.Fatalf("line %d at %d, there is line %d", n, pos, l.Line(pos))
		}
	}
	want := int64(2)
	if err := l.Raw(func(pos int64, raw []byte) bool {
		if pos != want || !strings.Contains(string(raw), fmt.Sprintf("line %d is", pos-2)) {
			t.Errorf("%d: %s", pos, raw)
		}
		want++
		return want < 500
	}); err != nil || want != 500 {
		t.Errorf("ended at %d, %v", want, err)
	}
}

// A single-line export that is longer than the inspected head is detected below a code fence.
func TestLongDocumentBelowTitle(t *testing.T) {
	const record = `{"timestamp":"2026-03-02T08:00:01Z","host":"m1","message":"1 became leader at term 4"}`
	const n = 2 * headSize / len(record)
	f := look(t, "export.json", []byte("```json\n["+strings.Repeat(record+",", n-1)+record+"]\n```\n"))
	if f == nil || len(f.Logs) != 1 || strings.Count(lines(t, f.Logs[0]), "became leader") != n {
		t.Errorf("found %+v, want a log of %d lines", f, n)
	}
}

// The records of a document are read into one buffer, so the names of their hosts must be copied.
func TestNewestFirstWithHosts(t *testing.T) {
	var hits []string
	for i, host := range []string{"node2", "node3", "node3", "node2", "node3", "node1", "node1"} {
		hits = append(hits, fmt.Sprintf(`{"_source":{"message":"%s","host":{"name":"%s"},"@timestamp":"2026-03-02T08:00:%02d.000Z"}}`,
			strings.Repeat("a line of the log ", 20-2*i), host, 50-i))
	}
	found := look(t, "export.json", []byte(`{"hits":{"hits":[`+strings.Join(hits, ",\n")+`]}}`))
	if found == nil || len(found.Logs) != 1 || !found.Logs[0].Turned {
		t.Errorf("the export is not turned round: %+v", found)
	}
}
