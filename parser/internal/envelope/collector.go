package envelope

import (
	"bytes"
	"slices"
	"strconv"
	"unsafe"

	"github.com/tidwall/gjson"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/stamp"
)

// readSyslog strips the header that syslog or journald adds:
//
//	<14>May  6 10:11:12 host prog[1]: line        RFC 3164; without <14>, journalctl
//	<14>1 2024-05-06T10:11:12Z host prog 1 - - line        RFC 5424
func readSyslog(p *Reader, r *Record) bool {
	s := r.Msg
	pri := -1
	if s[0] == '<' {
		n, w := ascii.ReadUint(s[1:])
		if w <= 0 || w > 3 || n > 191 || len(s) < w+10 || s[1+w] != '>' {
			return false
		}
		pri, s = int(n), s[w+2:]
		if ascii.HasPrefix(s, "1 ") {
			return p.rfc5424(r, s[2:], pri)
		}
	}

	month := stamp.ReadMonth(s)
	if month == 0 || len(s) < 24 {
		return false
	}
	if !ascii.HasLayout(s[3:], " 00 ") && !ascii.HasLayout(s[3:], "  0 ") {
		return false
	}

	since, w := stamp.ReadTimeOfDay(s[7:])
	if w == 0 || !ascii.HasPrefix(s[7+w:], " ") {
		return false
	}

	day := int(s[5] - '0')
	if ascii.IsDigit(s[4]) {
		day = ascii.TwoDigits(s[4:])
	}
	if day < 1 || day > 31 {
		return false
	}

	host, rest, ok := hostAndTag(s[8+w:])
	if !ok {
		return false
	}

	r.setMonthDay(p, month, day, since)
	r.setWriter(p.names.String(host))
	r.setPriority(pri)
	r.Msg = rest
	return true
}

var (
	inHost      = ascii.NewSet(ascii.WordBytes + ":")
	inPodName   = ascii.NewSet(ascii.Alnum + "-_.")
	inDecimal   = ascii.NewSet(ascii.Digits + ".")
	inTimeOfDay = ascii.NewSet(ascii.Digits + ":")
)

// hostAndTag reads "host prog[1]: " or "host prog: ".
func hostAndTag(s []byte) (host, rest []byte, ok bool) {
	n := inHost.Span(s, 100)
	if n == 0 || n >= len(s) || s[n] != ' ' {
		return nil, nil, false
	}
	if _, level := model.LevelByName(string(s[:n])); level {
		return nil, nil, false // slog-term's level
	}

	i := n + 1 + ascii.WordLen(s[n+1:], 99)
	if i == n+1 {
		return nil, nil, false
	}

	if i < len(s) && s[i] == '[' {
		_, w := ascii.ReadUint(s[i+1:])
		if w == 0 || i+1+w >= len(s) || s[i+1+w] != ']' {
			return nil, nil, false
		}
		i += w + 2
	}

	if !ascii.HasPrefix(s[i:], ": ") {
		return nil, nil, false
	}
	return s[:n], s[i+2:], true
}

// rfc5424 reads "TIME HOST APP PROC ID DATA line".
func (p *Reader) rfc5424(r *Record, s []byte, pri int) bool {
	stamp := model.NoStamp
	if t, n := p.clock.Read(s); n > 0 && n < len(s) && s[n] == ' ' {
		stamp, s = t, s[n+1:]
	} else if ascii.HasPrefix(s, "- ") {
		s = s[2:]
	} else {
		return false
	}

	var words [4][]byte
	for i := range words {
		n := bytes.IndexByte(s[:min(len(s), 256)], ' ')
		if n < 1 {
			return false
		}
		words[i], s = s[:n], s[n+1:]
	}

	switch {
	case ascii.HasPrefix(s, "[") && !ascii.HasPrefix(s, "[ "):
		for ascii.HasPrefix(s, "[") {
			n := dataEnd(s)
			if n == 0 {
				return false
			}
			s = s[n:]
		}
	case ascii.HasPrefix(s, "- ") || string(s) == "-":
		s = s[1:]
	default:
		return false
	}

	r.setTime(stamp)
	if string(words[0]) != "-" {
		r.setWriter(p.names.String(words[0]))
	}

	r.setPriority(pri)
	r.Msg = bytes.TrimPrefix(bytes.TrimLeft(s, " "), []byte("\ufeff"))
	return true
}

// dataEnd is the length of an element of structured data, [x@1 k="v"], or 0.
func dataEnd(s []byte) int {
	quoted := false
	for i := 1; i < len(s); i++ {
		switch {
		case s[i] == '\\':
			i++
		case s[i] == '"':
			quoted = !quoted
		case s[i] == ']' && !quoted:
			return i + 1
		}
	}
	return 0
}

// setPriority sets the level from the syslog severity, the low three bits of pri, unless the level is already known.
func (r *Record) setPriority(pri int) {
	if pri >= 0 && r.Level == model.UnknownLevel {
		r.Level = severities[pri&7]
	}
}

var severities = [8]model.Level{model.Fatal, model.Fatal, model.Fatal, model.Error, model.Warn,
	model.Info, model.Info, model.Debug}

// readJournal strips the header of journalctl's other output formats:
//
//	Mon 2024-05-06 10:11:12 UTC host etcd[1]: line        short-full
//	1715000000.123456 host etcd[1]: line                  short-unix, and any other Unix timestamp
//	[ 1234.567890] host etcd[1]: line                     short-monotonic
func readJournal(p *Reader, r *Record) bool {
	s := r.Msg
	switch c := s[0]; {
	case len(s) > 24 && stamp.IsWeekday(s[:3]) && ascii.HasLayout(s[3:], " 0"):
		t, n := p.clock.Read(s[4:])
		if n == 0 {
			return false
		}

		s = s[4+n:]
		if len(s) > 5 && s[0] == ' ' && ascii.IsUpper(s[1]) { // a zone name with an unknown offset
			if z := bytes.IndexByte(s[1:min(len(s), 8)], ' '); z >= 3 {
				s = s[1+z:]
			}
		}

		host, rest, ok := hostAndTag(bytes.TrimLeft(s, " "))
		if !ok {
			return false
		}

		r.setTime(t)
		r.setWriter(p.names.String(host))
		r.Msg = rest
		return true
	case ascii.IsDigit(c) && c != '0':
		n := inDecimal.Span(s, 32)
		if n < 10 || n >= len(s) || s[n] != ' ' {
			return false
		}

		t, ok := stamp.ParseUnixSeconds(string(s[:n]))
		if !ok {
			if !stamp.IsUnixWidth(n) || bytes.IndexByte(s[:n], '.') >= 0 {
				return false
			}
			f, _ := strconv.ParseUint(string(s[:n]), 10, 64)
			t = stamp.FromUnix(f)
		}

		if year := t.Time().Year(); year < 2000 || year > 2100 {
			return false
		}

		r.setTime(t)
		r.Msg = bytes.TrimLeft(s[n:], " ")
		if host, rest, ok := hostAndTag(r.Msg); ok {
			r.setWriter(p.names.String(host))
			r.Msg = rest
		}
		return true
	case c == '[':
		end := bytes.IndexByte(s[:min(len(s), 24)], ']')
		if end < 8 {
			return false
		}

		for _, c := range s[1:end] {
			if !ascii.IsDigit(c) && c != ' ' && c != '.' {
				return false
			}
		}

		if dot := bytes.IndexByte(s[:end], '.'); dot < 0 || end-dot != 7 || !ascii.HasPrefix(s[end:], "] ") {
			return false
		}

		host, rest, ok := hostAndTag(s[end+2:])
		if !ok {
			return false
		}

		r.setWriter(p.names.String(host))
		r.Msg = rest
		return true
	}
	return false
}

// readStern strips stern's prefix of optional namespace, pod and container. The rest must begin with a timestamp, a brace or
// a klog header.
func readStern(p *Reader, r *Record) bool {
	if r.Time != model.NoStamp || r.Writer != "" {
		return false
	}

	var words [3][]byte
	s := r.Msg
	for i := range words {
		n := inPodName.Span(s, 100)
		if n == 0 || n+10 >= len(s) || s[n] != ' ' {
			return false
		}
		words[i], s = s[:n], s[n+1:]
		if i == 0 {
			continue
		}
		if pod := words[i-1]; mayStartRecord(s) && isPodName(pod) && startsRecord(p, s) {
			r.setWriter(p.names.String(pod))
			r.Msg = s
			return true
		}
	}
	return false
}

func isPodName(s []byte) bool {
	return bytes.IndexByte(s, '-') > 0 && bytes.ContainsAny(s, ascii.Digits)
}

// mayStartRecord tests the first bytes of s, before the more expensive startsRecord.
func mayStartRecord(s []byte) bool {
	if crdbLevel(s[0]) && ascii.IsDigit(s[1]) {
		return true
	}
	return s[0] == '{' || ascii.IsDigit(s[0]) || stamp.ReadMonth(s) != 0
}

// startsRecord reports whether s is a JSON object or begins with a timestamp.
func startsRecord(p *Reader, s []byte) bool {
	if s[0] == '{' {
		return s[len(s)-1] == '}'
	}

	probe := Record{Msg: s}
	if readPlainRecord(p, &probe) && probe.Time != model.NoStamp {
		return true
	}

	guessed := p.clock.Yearless
	ok := readKlogRecord(p, &probe) || readSyslog(p, &probe) || readSlogTerm(p, &probe)
	p.clock.Yearless = guessed
	return ok
}

// readLabels strips the Loki labels that logcli prints after the timestamp:
//
//	2024-05-06T10:11:12Z {app="etcd", pod="etcd-0"} line
func readLabels(p *Reader, r *Record) bool {
	if r.Time == model.NoStamp {
		return false
	}

	n := p.ReadLabels(r.Msg, &r.Writer)
	if n == 0 {
		return false
	}
	r.Msg = bytes.TrimLeft(r.Msg[n:], " \t")
	return true
}

// ReadLabels returns the length of the labels at the start of s, or 0, and stores the one that identifies the process in *writer.
func (p *Reader) ReadLabels(s []byte, writer *string) int {
	if ascii.HasPrefix(s, "{} ") { // logcli omits the labels that all lines share
		return len("{}")
	}
	if s[0] != '{' || len(s) < 6 || ascii.IsDigit(s[1]) {
		return 0
	}

	name, rank := []byte(nil), 0
	for i := 1; ; {
		n := i + ascii.InIdentifier.Span(s[i:], len(s))
		if n == i || !ascii.HasPrefix(s[n:], `="`) {
			return 0
		}

		key := s[i:n]
		from := n + 2
		for n = from; n < len(s) && s[n] != '"'; n++ {
			if s[n] == '\\' {
				n++
			}
		}

		if n >= len(s) {
			return 0
		}
		if x := LabelRanks[string(key)]; x > rank {
			name, rank = s[from:n], x
		}

		n++
		switch {
		case ascii.HasPrefix(s[n:], ", "):
			i = n + 2
		case ascii.HasPrefix(s[n:], "}"):
			if rank > 0 {
				p.setWriter(writer, name)
			}
			return n + 1
		default:
			return 0
		}
	}
}

// LabelRanks ranks the labels and attributes that identify a process. The highest rank wins.
var LabelRanks = map[string]int{
	"CONTAINER_NAME": 6, "pod": 9, "pod_name": 9, "podName": 9, "k8s.pod.name": 9, "k8s_pod_name": 9,
	"service.instance.id": 8, "instance": 7, "container.name": 6, "container_name": 6, "container": 2, "k8s.container.name": 2,
	"host.name": 5, "hostname": 5, "host": 5, "_HOSTNAME": 5, "node_name": 4, "nodename": 4, "filename": 3,
}

// readRunner strips the tab-separated job, step and timestamp that the GitHub CLI prints before a runner's line.
func readRunner(p *Reader, r *Record) bool {
	if r.Time != model.NoStamp {
		return false
	}

	head := r.Msg[:min(len(r.Msg), 300)]
	s := head
	for tabs := 0; tabs < 2; tabs++ {
		n := bytes.IndexByte(s, '\t')
		if n < 1 {
			return false
		}
		s = s[n+1:]
	}

	s = bytes.TrimPrefix(s, []byte("\ufeff")) // it begins each block that the runner uploads
	t, n := p.clock.Read(s)
	if n < 20 || s[n-1] != 'Z' {
		return false
	}

	r.setTime(t)
	r.Msg = r.Msg[len(head)-len(s)+n:]
	return true
}

// readZerolog reads zerolog's console format, whose level follows a timestamp or a time of day:
//
//	2024-05-06T10:11:12Z INF message key=value
//	10:11AM INF message key=value
func readZerolog(p *Reader, r *Record) bool {
	s := r.Msg
	if r.Time == model.NoStamp {
		n := inTimeOfDay.Span(s, 5)
		if n < 4 || !ascii.HasPrefix(s[n:], "AM ") && !ascii.HasPrefix(s[n:], "PM ") {
			return false
		}
		s = s[n+3:]
	}

	if len(s) < 6 || s[3] != ' ' || r.Level != model.UnknownLevel {
		return false
	}

	level, ok := zeroLevels[string(s[:3])]
	if !ok {
		return false
	}

	r.Level, r.Msg = level, bytes.TrimPrefix(s[4:], []byte("> "))
	if at := bytes.IndexByte(r.Msg, '='); at > 0 {
		at = bytes.LastIndexByte(r.Msg[:at], ' ') + 1
		if all, ok := keyValues(r.Msg[at:], r.IsCut, r.Fields); ok && at > 0 {
			r.Fields, r.Msg = all, bytes.TrimRight(r.Msg[:at], " ")
		}
	}
	return true
}

var zeroLevels = map[string]model.Level{"TRC": model.Trace, "DBG": model.Debug, "INF": model.Info,
	"WRN": model.Warn, "ERR": model.Error, "FTL": model.Fatal, "PNC": model.Fatal}

// readManyJSON reads a line with many records: an OpenTelemetry export or a Loki query response. It puts the first record in
// r and queues the others in p.Waiting.
func readManyJSON(p *Reader, r *Record) bool {
	s := r.Msg
	if !isBraced(s) {
		return false
	}

	otel := ascii.HasPrefix(s[1:], `"resourceLogs"`)
	if !otel && (!ascii.HasPrefix(s[1:], `"status"`) || !bytes.Contains(s, []byte(`"values":[[`))) {
		return false
	}

	text := unsafe.String(unsafe.SliceData(s), len(s))
	if !gjson.Valid(text) {
		return false
	}

	var all []Record
	if otel {
		all = otelRecords(p, gjson.Parse(text))
	} else {
		all = lokiRecords(p, gjson.Parse(text))
	}

	if len(all) == 0 {
		return false
	}

	first := all[0]
	r.setTime(first.Time)
	r.setWriter(first.Writer)
	if first.Level != model.UnknownLevel {
		r.Level = first.Level
	}

	r.Msg, r.Fields = first.Msg, append(r.Fields, first.Fields...)
	p.Waiting = append(p.Waiting, all[1:]...)
	return true
}

// MaxRecords is how many records one line may hold.
const MaxRecords = 1 << 16

func otelRecords(p *Reader, v gjson.Result) []Record {
	var all []Record
	v.Get("resourceLogs").ForEach(func(_, resource gjson.Result) bool {
		writer, rank := "", 0
		resource.Get("resource.attributes").ForEach(func(_, a gjson.Result) bool {
			if x := LabelRanks[a.Get("key").String()]; x > rank {
				writer, rank = p.names.String([]byte(a.Get("value.stringValue").String())), x
			}
			return true
		})

		resource.Get("scopeLogs").ForEach(func(_, scope gjson.Result) bool {
			scope.Get("logRecords").ForEach(func(_, x gjson.Result) bool {
				if len(all) >= MaxRecords {
					return false
				}

				rec := Record{Writer: writer, Msg: otelValue(x.Get("body"))}
				for _, key := range [...]string{"timeUnixNano", "observedTimeUnixNano"} {
					if n, err := strconv.ParseInt(x.Get(key).String(), 10, 64); err == nil && n > 0 {
						rec.Time = model.Stamp(n)
						break
					}
				}

				if n := x.Get("severityNumber").Int(); n >= 1 && n <= 24 {
					rec.Level = [...]model.Level{model.Trace, model.Debug, model.Info, model.Warn, model.Error, model.Fatal}[(n-1)/4]
				}

				rec.Fields = appendOtelFields(nil, "", x.Get("attributes"))
				if len(rec.Msg) > 0 {
					all = append(all, rec)
				}
				return true
			})
			return true
		})
		return true
	})
	return all
}

// appendOtelFields appends a list of attributes. The keys of a nested list get its own as a dotted prefix.
func appendOtelFields(fields []Field, prefix string, attributes gjson.Result) []Field {
	const longestPrefix = 128
	attributes.ForEach(func(_, a gjson.Result) bool {
		key := prefix + a.Get("key").String()
		if nested := a.Get("value.kvlistValue.values"); nested.Exists() && len(key) < longestPrefix {
			fields = appendOtelFields(fields, key+".", nested)
		} else {
			fields = append(fields, Field{[]byte(key), otelValue(a.Get("value"))})
		}
		return len(fields) < maxFields
	})
	return fields
}

// otelValue unwraps an OpenTelemetry value such as {"stringValue":"x"}.
func otelValue(v gjson.Result) []byte {
	var out []byte
	v.ForEach(func(_, x gjson.Result) bool {
		out = []byte(x.Raw)
		if x.Type == gjson.String {
			out = []byte(x.String())
		}
		return false
	})
	return out
}

func lokiRecords(p *Reader, v gjson.Result) []Record {
	var all []Record
	v.Get("data.result").ForEach(func(_, stream gjson.Result) bool {
		writer, rank := "", 0
		stream.Get("stream").ForEach(func(key, x gjson.Result) bool {
			if n := LabelRanks[key.String()]; n > rank {
				writer, rank = p.names.String([]byte(x.String())), n
			}
			return true
		})

		values := stream.Get("values").Array()
		if n := len(values); n > 1 && values[0].Get("0").String() > values[n-1].Get("0").String() { // newest first
			slices.Reverse(values)
		}

		for _, x := range values {
			n, err := strconv.ParseInt(x.Get("0").String(), 10, 64)
			if err != nil || len(all) >= MaxRecords {
				continue
			}
			all = append(all, Record{Time: model.Stamp(n), Writer: writer, Msg: []byte(x.Get("1").String())})
		}
		return true
	})
	return all
}
