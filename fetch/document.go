package fetch

import (
	"strconv"
	"strings"
	"time"

	"github.com/tidwall/gjson"
)

// Log collectors wrap a line in a JSON document with fields about its origin.
// These are the fields of Filebeat and Elastic Agent, Fluentd and Fluent Bit,
// Logstash, Vector, the OpenTelemetry Collector and journald, the most exact first.
var (
	podFields = []string{"kubernetes.pod.name", "kubernetes.pod_name", "kubernetes.pod", "k8s.pod.name", "resource.attributes.k8s.pod.name",
		"resource.k8s.pod.name", "kubernetes_pod_name", "k8s_pod_name", "pod_name", "pod"}
	spaceFields = []string{"kubernetes.namespace", "kubernetes.namespace_name", "kubernetes.namespace.name", "kubernetes.pod_namespace", "k8s.namespace.name",
		"resource.attributes.k8s.namespace.name", "kubernetes_namespace_name", "k8s_namespace_name", "namespace_name", "namespace"}
	containerFields = []string{"kubernetes.container.name", "kubernetes.container_name", "k8s.container.name", "resource.attributes.k8s.container.name",
		"container.name", "container_name", "k8s_container_name", "CONTAINER_NAME", "compose_service", "container"}
	hostFields = []string{"host.name", "host.hostname", "resource.attributes.host.name", "log.syslog.hostname", "hostname", "_HOSTNAME", "host", "nodename", "node_name", "node",
		"host_name", "agent.hostname", "beat.hostname", "agent.name", "instance", "machine"}
	otherFields = []string{"log.file.path", "filename", "service.name", "service_name", "unit", "_SYSTEMD_UNIT", "job"}

	lineFields = []string{"event.original", "log", "message", "MESSAGE", "body.text", "body"}
	whenFields = []string{"@timestamp", "timestamp", "time", "date"}
)

// aboutOrigin lists the top-level fields that collectors add. A document with other fields was split by a parser, so its
// message field is no longer the whole line.
var aboutOrigin = map[string]bool{}

func init() {
	for name := range strings.FieldsSeq(`@timestamp @version timestamp time date observed_timestamp message MESSAGE log body event stream _p tag tags
		kubernetes k8s docker container host hostname agent beat ecs input offset source source_type file path prospector fields cloud orchestrator data_stream service
		type labels index process journald systemd resource attributes scope trace_id span_id flags dissect metadata elastic_agent fileset`) {
		aboutOrigin[name] = true
	}
}

// fields returns a document's strings and numbers by their dotted paths. Some stores keep a dotted path as one key; both
// forms give the same result.
func fields(doc gjson.Result) map[string]string {
	all := map[string]string{}
	var add func(prefix string, v gjson.Result, depth int)
	add = func(prefix string, v gjson.Result, depth int) {
		v.ForEach(func(key, value gjson.Result) bool {
			name := prefix + key.Str
			switch {
			case value.Type == gjson.String || value.Type == gjson.Number:
				all[name] = value.String()
			case value.IsObject() && depth < 5:
				add(name+".", value, depth+1)
			}
			return true
		})
	}

	add("", doc, 0)
	return all
}

func firstField(get func(string) string, names []string) string {
	for _, name := range names {
		if v := get(name); v != "" {
			return v
		}
	}
	return ""
}

// writerOf identifies a line's writer from its fields or labels. A non-empty by names the field to use. The name is empty if
// no field has one.
func writerOf(get func(string) string, by string) Writer {
	if by != "" {
		return Writer{Name: get(by)}
	}

	w := Writer{Name: firstField(get, podFields), Container: firstField(get, containerFields)}
	if w.Name != "" {
		w.Space = firstField(get, spaceFields)
		return w
	}

	w.Name = firstField(get, hostFields)
	if w.Name == "" {
		w.Name, w.Container = w.Container, ""
	}
	if w.Name == "" {
		w.Name = firstField(get, otherFields)
	}
	return w
}

// readDocument extracts the line from a collector's document, with its offset in the log file if present. It returns false
// if text is not such a document but the line itself.
func readDocument(text string, by *nodeField) (l Line, offset int64, ok bool) {
	if !strings.HasPrefix(text, "{") || !gjson.Valid(text) {
		return Line{}, 0, false
	}

	doc := gjson.Parse(text)
	all := fields(doc)
	get := func(name string) string { return all[name] }
	l = Line{Writer: by.writer(all), Text: text}
	if when := firstField(get, whenFields); when != "" {
		l.Time, _ = time.Parse(time.RFC3339Nano, when)
	}
	if l.Writer.Name == "" && l.Time.IsZero() {
		return Line{}, 0, false // a program's own JSON
	}

	for _, name := range lineFields {
		line := all[name]
		if line == "" {
			continue
		}
		if name == "event.original" || name == "log" || isUnparsed(doc) {
			l.Text = line
		}
		break
	}

	l.Text = strings.TrimRight(l.Text, "\r\n")
	offset, _ = strconv.ParseInt(get("log.offset"), 10, 64)
	return l, offset, true
}

// isUnparsed reports whether the document has only the collector's fields.
func isUnparsed(doc gjson.Result) bool {
	only := true
	doc.ForEach(func(key, _ gjson.Result) bool {
		name, _, _ := strings.Cut(key.Str, ".")
		only = aboutOrigin[name]
		return only
	})
	return only
}
