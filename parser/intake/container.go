package intake

import (
	"slices"
	"strings"

	"github.com/tidwall/gjson"
)

// A container is a log store or a shipper that puts keys of its own beside those of a program's record. Names such as type, index
// and id are also fields of Raft's messages, so a key is the container's only in an object that has one of its marks.
type container struct {
	marks   []string // keys that no program logs in any spelling; see plainName
	spelled []string // marks in this spelling only, since a program may log source_type, ptr or ts_ns
	objects []string // marks only if they have keys of their own
	keys    []string // its other keys
}

var containers = []container{
	// Google Cloud
	{spelled: []string{"insertId", "logName"}, keys: []string{"resource", "labels", "receivetimestamp"}},
	// CloudWatch
	{marks: []string{"logstreamname"}, spelled: []string{"ingestionTime", "@ingestionTime", "@ptr"},
		keys: []string{"eventid", "log", "logstream"}},
	// Splunk
	{spelled: []string{"sourcetype", "linecount"}, keys: []string{"index", "source", "punct", "splunkserver"}},
	// Grafana
	{marks: []string{"labeltypes"}, spelled: []string{"tsNs"}, keys: []string{"id", "labels"}},
	// Azure Monitor. Programs log a TenantId in that spelling too.
	{marks: []string{"timegenerated", "timegeneratedutc"}, keys: []string{"type", "sourcesystem", "tenantid"}},
	// Graylog
	{marks: []string{"gl2sourceinput", "gl2messageid"}, keys: []string{"source", "streams", "gl2sourcenode"}},
	// Fluent Bit, Fluentd
	{objects: []string{"kubernetes"}, keys: []string{"docker", "stream", "log", "logtag"}},
	// Beats
	{marks: []string{"elasticagent"}, objects: []string{"ecs"},
		keys: []string{"agent", "input", "log", "host", "container", "cloud", "event", "datastream", "orchestrator", "stream", "tags"}},
}

// isMarkedBy reports whether f shows that c wrote its object. name is the firstName of its key.
func (c *container) isMarkedBy(f field, name string) bool {
	if slices.Contains(c.objects, name) {
		value := f.value.String() // a table has an object as text, or an empty cell
		return strings.Contains(f.key, ".") || value == "" || value[0] == '{'
	}
	return slices.Contains(c.marks, name) || slices.Contains(c.spelled, strings.TrimSpace(f.key))
}

// containerKeys returns a test for the keys that a container has added to an object. fields are all fields of that object.
func containerKeys(fields object) func(key string) bool {
	var own []string
	for _, f := range fields {
		name := firstName(f.key)
		for i := range containers {
			if c := &containers[i]; c.isMarkedBy(f, name) {
				own = slices.Concat(own, []string{name}, c.keys)
			}
		}
	}

	// Elasticsearch, Splunk and journald reserve the underscore. Kibana lists each text a second time, as a keyword.
	return func(key string) bool {
		return strings.HasPrefix(key, "_") || strings.HasSuffix(key, ".keyword") || slices.Contains(own, firstName(key))
	}
}

// firstName returns the plain name of the outermost object in a dotted key.
func firstName(key string) string {
	first, _, _ := strings.Cut(plainName(key), ".")
	return first
}

// isDatadogLog reports whether an object is a log of Datadog, which has the program's fields, except the message, in attributes.
func isDatadogLog(v gjson.Result) bool {
	return v.Get("attributes").IsObject() && v.Get("status").Exists() && (v.Get("host").Exists() || v.Get("service").Exists())
}

// withoutDatadogColumns returns a row of Datadog's CSV as the fields of the program's record: their columns begin with @, and the
// message is the Content. The cells keep their positions. Any other row is returned as it is.
func withoutDatadogColumns(cells []cell) []cell {
	has := func(name string) bool {
		return slices.ContainsFunc(cells, func(c cell) bool { return strings.EqualFold(strings.TrimSpace(c.name), name) })
	}
	if !has("Date") || !has("Service") {
		return cells
	}

	cells = slices.Clone(cells)
	for i := range cells {
		switch c := &cells[i]; strings.ToLower(strings.TrimSpace(c.name)) {
		case "content":
			c.name = "message"
		case "date", "service", "status", "tags":
			c.value = ""
		default:
			c.name = strings.TrimPrefix(c.name, "@")
		}
	}
	return cells
}

// withoutFluentTimes removes the date that Fluent Bit adds, and the time of the runtime if the program has logged its own.
func withoutFluentTimes(fields object) object {
	isOfFilter := func(f field) bool { return f.key == "kubernetes" && f.value.Get("pod_name").Exists() }
	if !slices.ContainsFunc(fields, isOfFilter) {
		return fields
	}

	// For Elasticsearch, Fluent Bit calls its date @timestamp.
	added := "@timestamp"
	if slices.Contains(fields.keys(), "date") {
		added = "date"
	}
	hasOwnTime := slices.ContainsFunc(fields, func(f field) bool { return f.key != "time" && f.key != added && isTime(f) })

	// The runtime's time is a text. A number under that key may be hclog's duration.
	return slices.DeleteFunc(fields, func(f field) bool {
		isOfRuntime := f.key == "time" && hasOwnTime && f.value.Type == gjson.String
		return (f.key == "date" || isOfRuntime) && isTime(f)
	})
}

// isStoreRecord reports whether a line is a record of a log store, as in the files that those write and in the output of jq -c. The
// parser would miss its node or its fields.
func isStoreRecord(line []byte) bool {
	v := gjson.ParseBytes(line)
	has := func(path string) bool { return v.Get(path).Exists() }
	isOfDatadog := has("_id") && has("date") || v.Get("type").Str == "log" && has("attributes.timestamp")
	isOfFluentBit := has("date") && has("kubernetes.pod_name")
	return isOfDatadog || isOfFluentBit || isHitOfFields(v) ||
		slices.ContainsFunc([]string{"_source", "insertId", "logStreamName", "agent.type"}, has)
}
