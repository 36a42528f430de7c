package parser

import (
	"bytes"
	"cmp"
	"encoding/csv"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/tidwall/gjson"
)

// A shippedLine is a line of a log, with what a collector knows about it.
type shippedLine struct {
	text string
	pod  string
	time time.Time // when it was collected
}

// A container is a format in which a collector, a log store or a tool keeps lines.
type container struct {
	name         string
	hasPods      bool // it can hold the lines of several pods
	parsesFields bool // it takes JSON records only, and stores their fields
	flattens     bool // it keeps only the leaves of a record, so it loses lists of objects, and a list of one becomes a value
	write        func(lines []shippedLine) string
}

type object = map[string]any

var containers = []container{
	{name: "plain", write: linesOf(func(l shippedLine) string { return l.text })},
	{name: "jq", parsesFields: true, write: linesOf(func(l shippedLine) string { return indentJSON(json.RawMessage(l.text)) })},
	{name: "jq with sorted keys", parsesFields: true, write: linesOf(func(l shippedLine) string { return indentJSON(l.fields()) })},
	{name: "array", parsesFields: true, write: func(lines []shippedLine) string { return indentJSON(mapLines(lines, rawRecord)) }},
	{name: "array on one line", parsesFields: true, write: func(lines []shippedLine) string { return toJSON(mapLines(lines, rawRecord)) }},
	{name: "CSV of fields", parsesFields: true, write: csvOf(shippedLine.fields)},
	{name: "CSV of lines", hasPods: true, write: csvOf(func(l shippedLine) object {
		return object{"Time": l.stamp(time.DateTime), "Line": l.text, "id": "17", "labels": toJSON(l.labels())}
	})},

	// Moby's source: daemon/logger/copier.go, and jsonfilelog.go and jsonlogbytes.go below it.
	{name: "Docker", write: linesOf(func(l shippedLine) string { return dockerRecord(l, "stderr", l.text+"\n", "") })},
	{name: "Docker with attrs", write: linesOf(func(l shippedLine) string { return dockerRecord(l, "stderr", l.text+"\n", dockerAttrs) })},
	{name: "Docker in parts", parsesFields: true, write: dockerParts},

	// The kubelet's source: pkg/kubelet/kuberuntime/logs/logs.go.
	{name: "CRI", write: linesOf(func(l shippedLine) string { return l.stamp(time.RFC3339Nano) + " stderr F " + l.text })},
	{name: "CRI with a zone and more tags", write: linesOf(func(l shippedLine) string {
		return l.time.In(time.FixedZone("", 2*60*60)).Format(time.RFC3339Nano) + " stdout F:x " + l.text
	})},
	{name: "CRI in parts", write: func(lines []shippedLine) string {
		if lines[0].time.After(lines[len(lines)-1].time) {
			return "" // no runtime writes parts in reverse
		}
		return linesOf(func(l shippedLine) string {
			head := l.stamp(time.RFC3339Nano) + " stderr "
			return head + "P " + l.text[:30] + "\n" + head + "F " + l.text[30:]
		})(lines)
	}},

	{name: "journalctl", hasPods: true, write: linesOf(func(l shippedLine) string {
		return l.stamp(time.Stamp) + " " + l.pod + " kv[812]: " + l.text
	})},
	{name: "journalctl short-iso", hasPods: true, write: linesOf(func(l shippedLine) string {
		return l.stamp("2006-01-02T15:04:05-0700") + " " + l.pod + " kv[812]: " + l.text
	})},
	{name: "journalctl json", hasPods: true, write: jsonLinesOf(journalEntry)},
	{name: "journalctl json-pretty", hasPods: true, write: linesOf(func(l shippedLine) string { return indentJSON(journalEntry(l)) })},
	{name: "journalctl export", hasPods: true, write: linesOf(func(l shippedLine) string {
		return fmt.Sprintf("__CURSOR=s=7f;i=1\n__REALTIME_TIMESTAMP=%d\nPRIORITY=6\n_HOSTNAME=%s\nMESSAGE=%s\n",
			l.time.UnixMicro(), l.pod, l.text)
	})},

	{name: "logcli", hasPods: true, write: linesOf(func(l shippedLine) string {
		return fmt.Sprintf(`%s {node="worker-7", pod=%q} %s`, l.stamp(time.RFC3339), l.pod, l.text)
	})},
	{name: "logcli of one stream", write: linesOf(func(l shippedLine) string { return l.stamp(time.RFC3339) + " {} " + l.text })},
	{name: "logcli jsonl", hasPods: true, write: jsonLinesOf(func(l shippedLine) any {
		return object{"labels": l.labels(), "line": l.text, "timestamp": l.stamp(time.RFC3339Nano)}
	})},
	{name: "Loki API", hasPods: true, write: lokiResponse},

	// "Retrieve selected fields from a search" (Elasticsearch) and "Retrieve specific fields" (OpenSearch).
	{name: "Elasticsearch", hasPods: true, write: searchResponseOf(lineHit)},
	{name: "Elasticsearch hits", hasPods: true, write: jsonLinesOf(lineHit)},
	{name: "Elasticsearch, decoded", hasPods: true, parsesFields: true, write: searchResponseOf(decodedHit)},
	{name: "Elasticsearch hits, decoded", hasPods: true, parsesFields: true, write: jsonLinesOf(decodedHit)},
	{name: "Elasticsearch fields", hasPods: true, write: searchResponseOf(func(l shippedLine) any { return fieldsHit(lineDocument(l)) })},
	{name: "Elasticsearch fields, decoded", hasPods: true, parsesFields: true, flattens: true,
		write: searchResponseOf(func(l shippedLine) any { return fieldsHit(decodedDocument(l)) })},
	{name: "Elasticsearch hits of fields", hasPods: true, write: jsonLinesOf(func(l shippedLine) any { return fieldsHit(lineDocument(l)) })},
	{name: "Elasticsearch source and fields", hasPods: true, parsesFields: true, write: searchResponseOf(func(l shippedLine) any {
		return merge(fieldsHit(decodedDocument(l)), object{"_source": decodedDocument(l)})
	})},

	// Filebeat's reference, the option json of its inputs: filebeat/docs/inputs/input-common-harvester-options.asciidoc.
	{name: "Filebeat", hasPods: true, write: jsonLinesOf(func(l shippedLine) any { return lineDocument(l) })},
	{name: "Filebeat with keys_under_root", hasPods: true, parsesFields: true,
		write: jsonLinesOf(func(l shippedLine) any { return decodedDocument(l) })},
	{name: "Filebeat with json", hasPods: true, parsesFields: true, write: jsonLinesOf(func(l shippedLine) any {
		return beatDocument(l, object{"json": l.fields()})
	})},

	// Kibana's source: generate_csv.ts and its snapshots, and ui_settings.ts and string.ts of field_formats.
	{name: "Kibana CSV", hasPods: true, write: kibanaCSV(lineDocument, false)},
	{name: "Kibana CSV, decoded", hasPods: true, parsesFields: true, flattens: true, write: kibanaCSV(decodedDocument, false)},
	{name: "Kibana CSV with escaped formulas", hasPods: true, parsesFields: true, flattens: true, write: kibanaCSV(decodedDocument, true)},

	// Fluent Bit's manual: "Kubernetes" (the filter) and "Standard output".
	{name: "Fluent Bit", hasPods: true, write: jsonLinesOf(func(l shippedLine) any { return fluentRecord(l, object{"log": l.text}) })},
	{name: "Fluent Bit without json_date_key", hasPods: true, write: jsonLinesOf(func(l shippedLine) any {
		return fluentFields(l, object{"log": l.text})
	})},
	{name: "Fluent Bit with Merge_Log", hasPods: true, parsesFields: true, write: jsonLinesOf(func(l shippedLine) any {
		return fluentRecord(l, merge(l.fields(), object{"log": l.text}))
	})},
	{name: "Fluent Bit without Keep_Log", hasPods: true, parsesFields: true, write: jsonLinesOf(func(l shippedLine) any {
		return fluentRecord(l, l.fields())
	})},
	{name: "Fluent Bit with Merge_Log_Key", hasPods: true, parsesFields: true, write: jsonLinesOf(func(l shippedLine) any {
		return fluentRecord(l, object{"log": l.text, "log_processed": l.fields()})
	})},

	{name: "Google Cloud", hasPods: true, write: func(lines []shippedLine) string { return indentJSON(mapLines(lines, cloudEntry)) }},
	{name: "Google Cloud sink", hasPods: true, write: jsonLinesOf(cloudEntry)},
	{name: "Google Cloud CSV", hasPods: true, write: csvOf(func(l shippedLine) object { return cloudEntry(l).(object) })},

	{name: "CloudWatch", hasPods: true, write: func(lines []shippedLine) string {
		return indentJSON(object{"events": mapLines(lines, cloudWatchEvent), "searchedLogStreams": []any{}})
	}},
	{name: "CloudWatch events", hasPods: true, write: jsonLinesOf(cloudWatchEvent)},
	{name: "CloudWatch Insights", hasPods: true, write: func(lines []shippedLine) string {
		return indentJSON(object{"status": "Complete", "results": mapLines(lines, func(l shippedLine) any {
			return []object{{"field": "@timestamp", "value": l.stamp("2006-01-02 15:04:05.000")}, {"field": "@message", "value": l.text},
				{"field": "@logStream", "value": l.pod}, {"field": "@ptr", "value": "CmAK"}}
		})})
	}},

	{name: "Datadog", hasPods: true, write: func(lines []shippedLine) string {
		return toJSON(object{"meta": object{"status": "done"}, "data": mapLines(lines, func(l shippedLine) any {
			return object{"id": "AQAAA", "type": "log", "attributes": datadogLog(l, "timestamp")}
		})})
	}},

	// Datadog's page on log archives, "Format of the archives".
	{name: "Datadog archive", hasPods: true, write: jsonLinesOf(func(l shippedLine) any {
		return merge(datadogLog(l, "date"), object{"_id": "AQAAA", "source": "go"})
	})},

	// Unconfirmed: Datadog's "Export Logs" names no columns. Date, Host, Service and Content are what others' readers expect.
	{name: "Datadog CSV", hasPods: true, parsesFields: true, write: csvOf(datadogRow)},
	{name: "Datadog CSV of lines", hasPods: true, write: csvOf(func(l shippedLine) object {
		return object{"Date": l.stamp("2006-01-02T15:04:05.000Z"), "Host": l.pod, "Service": "kv", "Content": l.text}
	})},

	// The source of the runner, src/Runner.Common/Logging.cs, and of gh, pkg/cmd/run/view/view.go.
	{name: "GitHub job", write: jobLog("", "\n")},
	{name: "GitHub job on Windows", write: jobLog("", "\r\n")},
	{name: "gh run view", write: jobLog("test (ubuntu-latest, 1.24)\tRun go test ./...\t", "\n")},
}

func (l shippedLine) stamp(layout string) string { return l.time.UTC().Format(layout) }

// labels includes names that are also those of Raft's fields.
func (l shippedLine) labels() object { return object{"pod": l.pod, "node": "worker-7", "type": "db"} }

// fields returns the fields of a JSON record, or nil for any other line.
func (l shippedLine) fields() (fields object) {
	d := json.NewDecoder(strings.NewReader(l.text))
	d.UseNumber()
	if d.Decode(&fields) != nil {
		return nil
	}
	return fields
}

func rawRecord(l shippedLine) any { return json.RawMessage(l.text) }

func journalEntry(l shippedLine) any {
	return object{"__CURSOR": "s=7f;i=1", "__REALTIME_TIMESTAMP": fmt.Sprint(l.time.UnixMicro()), "_HOSTNAME": l.pod, "_PID": "812",
		"_MACHINE_ID": "6c1f", "_TRANSPORT": "stdout", "PRIORITY": "6", "SYSLOG_IDENTIFIER": "kv", "MESSAGE": l.text}
}

func lokiResponse(lines []shippedLine) string {
	var streams []object
	for _, l := range lines {
		i := slices.IndexFunc(streams, func(s object) bool { return s["stream"].(object)["pod"] == l.pod })
		if i < 0 {
			i, streams = len(streams), append(streams, object{"stream": l.labels(), "values": [][]string{}})
		}
		streams[i]["values"] = append(streams[i]["values"].([][]string), []string{fmt.Sprint(l.time.UnixNano()), l.text})
	}
	return `{"status":"success","data":{"resultType":"streams","result":` + toJSON(streams) + "}}"
}

// beatDocument is what Filebeat stores. A record's own keys win, as with overwrite_keys.
func beatDocument(l shippedLine, fields object) object {
	return merge(object{"@timestamp": l.stamp("2006-01-02T15:04:05.000Z"), "agent": object{"type": "filebeat", "id": "9d2"},
		"ecs": object{"version": "8.0.0"}, "input": object{"type": "container"}, "log": object{"offset": 4096},
		"kubernetes": object{"pod": object{"name": l.pod}, "node": object{"name": "worker-7"}}}, fields)
}

func lineDocument(l shippedLine) object { return beatDocument(l, object{"message": l.text}) }

func decodedDocument(l shippedLine) object { return beatDocument(l, l.fields()) }

func hitOf(content object) object {
	return merge(object{"_index": "logs-1", "_id": "x1", "_score": nil, "sort": []int{1}}, content)
}

func lineHit(l shippedLine) any { return hitOf(object{"_source": lineDocument(l)}) }

func decodedHit(l shippedLine) any { return hitOf(object{"_source": decodedDocument(l)}) }

// fieldsHit answers a search with the option fields.
func fieldsHit(document object) object { return hitOf(object{"fields": leavesOf(document)}) }

// leavesOf returns a list of values for each dotted name. A short text is also there as a keyword, as in a dynamic mapping.
func leavesOf(document object) map[string][]json.RawMessage {
	leaves := map[string][]json.RawMessage{}
	var walk func(name string, v gjson.Result)
	walk = func(name string, v gjson.Result) {
		switch {
		case v.IsObject():
			for key, value := range v.ForEach {
				walk(strings.TrimPrefix(name+"."+key.Str, "."), value)
			}
		case v.IsArray():
			for _, value := range v.Array() {
				walk(name, value)
			}
		case v.Type != gjson.Null:
			leaves[name] = append(leaves[name], json.RawMessage(v.Raw))
			if v.Type == gjson.String && len(v.Str) <= 256 && name != "@timestamp" {
				leaves[name+".keyword"] = leaves[name]
			}
		}
	}
	walk("", gjson.Parse(toJSON(document)))
	return leaves
}

// kibanaCSV has the values as Discover shows them, and a hyphen for a field that a document lacks.
func kibanaCSV(document func(shippedLine) object, escapesFormulas bool) func([]shippedLine) string {
	escape := func(cell string) string {
		if escapesFormulas && strings.IndexAny(cell, "=+-@") == 0 {
			return "'" + cell
		}
		return cell
	}

	return csvWith(func(cell string) string { return escape(cmp.Or(cell, "-")) }, func(l shippedLine) object {
		row := object{"_id": "x1", "_index": "logs-1", "_score": ""}
		for name, values := range leavesOf(document(l)) {
			var shown []string
			for _, value := range values {
				shown = append(shown, kibanaValue(gjson.ParseBytes(value)))
			}
			row[name] = strings.Join(shown, ", ")
		}

		// A record's own time stays as it is here. Kibana would cut it to milliseconds, which no reader can undo.
		if l.fields()["@timestamp"] == nil || row["message"] == l.text {
			row["@timestamp"] = l.stamp("Jan 2, 2006 @ 15:04:05.000")
		}
		return row
	})
}

// kibanaValue groups the digits of a number, and names an empty text.
func kibanaValue(v gjson.Result) string {
	if v.Type != gjson.Number {
		return cmp.Or(v.String(), "(empty)")
	}

	text := v.Raw
	whole, _, _ := strings.Cut(text, ".")
	for at := len(whole) - 3; at > strings.Count(whole, "-"); at -= 3 {
		text = text[:at] + "," + text[at:]
	}
	return text
}

// fluentFields adds the keys of Docker and of the filter for Kubernetes.
func fluentFields(l shippedLine, fields object) object {
	return merge(object{"stream": "stderr", "time": l.stamp(time.RFC3339Nano),
		"kubernetes": object{"pod_name": l.pod, "namespace_name": "db", "host": "worker-7", "pod_id": "5e1"}}, fields)
}

// fluentRecord is a record in the format json_lines, which adds the date.
func fluentRecord(l shippedLine, fields object) any {
	return json.RawMessage(fmt.Sprintf(`{"date":%d.%06d,%s`, l.time.Unix(), l.time.Nanosecond()/1000, toJSON(fluentFields(l, fields))[1:]))
}

const dockerAttrs = `"attrs":{"tag":"kv","type":"db"},`

func dockerRecord(l shippedLine, stream, text, attrs string) string {
	return fmt.Sprintf(`{"log":%s,"stream":%q,%s"time":%q}`, toJSON(text), stream, attrs, l.stamp(time.RFC3339Nano))
}

// dockerParts pads some records until Docker splits them. It copies each stream on its own, so a line of stdout may come between.
func dockerParts(lines []shippedLine) string {
	const partSize = 16 << 10
	if lines[0].time.After(lines[len(lines)-1].time) {
		return "" // no runtime writes parts in reverse
	}

	var b strings.Builder
	for i := 0; i < len(lines); i++ {
		l := lines[i]
		write := func(stream, text string) { b.WriteString(dockerRecord(l, stream, text, dockerAttrs) + "\n") }
		if i%7 != 3 {
			write("stderr", l.text+"\n")
			continue
		}

		text := "{" + strings.Repeat(" ", (1+i%3)*partSize-30) + l.text[1:]
		for ; len(text) >= partSize; text = text[partSize:] {
			write("stderr", text[:partSize])
			if i%2 == 0 && i+1 < len(lines) {
				i++
				write("stdout", lines[i].text+"\n")
			}
		}
		write("stderr", text+"\n")
	}
	return b.String()
}

// jobLog has a byte order mark at the start of each block that the runner uploads. gh puts its prefix before that.
func jobLog(prefix, lineEnd string) func([]shippedLine) string {
	const linesPerBlock = 10
	return func(lines []shippedLine) string {
		var b strings.Builder
		for i, l := range lines {
			b.WriteString(prefix)
			if i%linesPerBlock == 0 {
				b.WriteString("\ufeff")
			}
			b.WriteString(l.stamp("2006-01-02T15:04:05.0000000Z") + " " + l.text + lineEnd)
		}
		return b.String()
	}
}

func searchResponseOf(hit func(shippedLine) any) func([]shippedLine) string {
	return func(lines []shippedLine) string {
		return fmt.Sprintf(`{"took":3,"timed_out":false,"_shards":{"total":1,"successful":1,"skipped":0,"failed":0},`+
			`"hits":{"total":{"value":%d,"relation":"eq"},"max_score":null,"hits":%s}}`, len(lines), toJSON(mapLines(lines, hit)))
	}
}

// cloudEntry is a LogEntry. The agent moves a record's time out of the payload.
func cloudEntry(l shippedLine) any {
	entry := object{"insertId": "k2x9", "logName": "projects/p/logs/stderr", "severity": "INFO", "timestamp": l.stamp(time.RFC3339Nano),
		"receiveTimestamp": l.stamp(time.RFC3339), "resource": object{"type": "k8s_container", "labels": object{"pod_name": l.pod}}}
	fields := l.fields()
	if fields == nil {
		return merge(entry, object{"textPayload": l.text})
	}

	if own, ok := fields["time"].(string); ok {
		entry["timestamp"] = own
		delete(fields, "time")
	}
	return merge(entry, object{"jsonPayload": fields})
}

func cloudWatchEvent(l shippedLine) any {
	return object{"logStreamName": l.pod, "timestamp": l.time.UnixMilli(), "message": l.text, "ingestionTime": l.time.UnixMilli() + 900,
		"eventId": "3801"}
}

// datadogLog has a record's message apart from its other fields.
func datadogLog(l shippedLine, timeKey string) object {
	log := object{"host": l.pod, "service": "kv", "status": "info", "tags": []string{"env:prod"},
		timeKey: l.stamp("2006-01-02T15:04:05.000Z")}
	fields := l.fields()
	if fields == nil {
		return merge(log, object{"message": l.text})
	}

	for _, key := range []string{"message", "msg"} {
		if message, ok := fields[key]; ok {
			log["message"] = message
			delete(fields, key)
		}
	}
	return merge(log, object{"attributes": fields})
}

// datadogRow has a column for each attribute.
func datadogRow(l shippedLine) object {
	log := datadogLog(l, "date")
	row := object{"Date": log["date"], "Host": log["host"], "Service": log["service"], "Content": cmp.Or(log["message"], "")}
	for key, value := range log["attributes"].(object) {
		row["@"+key] = value
	}
	return row
}

func merge(a, b object) object {
	maps.Copy(a, b)
	return a
}

func mapLines(lines []shippedLine, convert func(shippedLine) any) (out []any) {
	for _, l := range lines {
		out = append(out, convert(l))
	}
	return out
}

func linesOf(format func(shippedLine) string) func([]shippedLine) string {
	return func(lines []shippedLine) string {
		var b strings.Builder
		for _, l := range lines {
			b.WriteString(format(l) + "\n")
		}
		return b.String()
	}
}

func jsonLinesOf(convert func(shippedLine) any) func([]shippedLine) string {
	return linesOf(func(l shippedLine) string { return toJSON(convert(l)) })
}

// csvOf has a column for each key of any record. Nested keys are joined with dots, and lists stay JSON.
func csvOf(convert func(shippedLine) object) func([]shippedLine) string {
	return csvWith(func(cell string) string { return cell }, convert)
}

// csvWith is csvOf with a function that formats each name and each value.
func csvWith(format func(string) string, convert func(shippedLine) object) func([]shippedLine) string {
	return func(lines []shippedLine) string {
		var rows []map[string]string
		columns := map[string]string{}
		for _, l := range lines {
			row := map[string]string{}
			flattenInto(row, "", gjson.Parse(toJSON(convert(l))))
			rows = append(rows, row)
			maps.Copy(columns, row)
		}

		names := slices.Sorted(maps.Keys(columns))
		table := [][]string{nil}
		for _, name := range names {
			table[0] = append(table[0], format(name))
		}
		for _, row := range rows {
			var cells []string
			for _, name := range names {
				cells = append(cells, format(row[name]))
			}
			table = append(table, cells)
		}

		var b strings.Builder
		if err := csv.NewWriter(&b).WriteAll(table); err != nil {
			panic(err)
		}
		return b.String()
	}
}

func flattenInto(row map[string]string, prefix string, v gjson.Result) {
	for key, value := range v.ForEach {
		if value.IsObject() {
			flattenInto(row, prefix+key.Str+".", value)
		} else {
			row[prefix+key.Str] = value.String()
		}
	}
}

func toJSON(v any) string {
	text, err := json.Marshal(v)
	if err != nil {
		panic(err)
	}
	return string(text)
}

func indentJSON(v any) string {
	var b bytes.Buffer
	if err := json.Indent(&b, []byte(toJSON(v)), "", "  "); err != nil {
		panic(err)
	}
	return b.String()
}
