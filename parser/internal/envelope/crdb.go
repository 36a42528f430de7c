package envelope

import (
	"bytes"
	"strconv"
	"unsafe"

	"github.com/tidwall/gjson"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/scan"
	"github.com/raftdiag/raftdiag/parser/internal/stamp"
)

// readCrdbRecord reads CockroachDB's crdb-v1 and crdb-v2:
//
//	I240506 10:11:12.123456 145 kv/kvserver/replica_raft.go:512 ⋮ [n1,s1,r12/1:‹/Table/5{0-1}›,raft] 77  became leader
//	W210506 10:11:12.123456 145 kv/kvserver/store.go:123  [n1,s1] 42  slow
//
// Each line of a multi-line record repeats the header, followed by a mark: + continues after a newline, | continues a long
// line, = starts a structured payload and ! a stack trace.
func readCrdbRecord(p *Reader, r *Record) bool {
	s := r.Msg
	if len(s) < 40 || !crdbLevel(s[0]) || !ascii.HasLayout(s[1:], "000000 ??:??:??.") {
		return false
	}

	stamp, n := crdbStamp(s[1:])
	if n == 0 {
		return false
	}

	rest := s[1+n:]
	if !ascii.HasPrefix(rest, " ") {
		return false
	}

	_, w := ascii.ReadUint(rest[1:]) // the goroutine
	if w == 0 || 1+w >= len(rest) || rest[1+w] != ' ' {
		return false
	}

	rest = bytes.TrimLeft(rest[1+w:], " ")
	rest = bytes.TrimPrefix(rest, []byte("(gostd) "))
	end := bytes.IndexByte(rest, ' ')
	if end < 0 {
		return false
	}

	file := rest[:end]
	if colon := bytes.LastIndexByte(file, ':'); colon < 0 || colon+1 == len(file) || !ascii.IsDigit(file[colon+1]) {
		return false
	}

	rest = bytes.TrimLeft(rest[end:], " ")
	marked := ascii.HasPrefix(rest, "⋮")
	if marked {
		rest = bytes.TrimLeft(rest[len("⋮"):], " ")
	}

	var tags []byte
	if len(rest) > 0 && rest[0] == '[' {
		if end := tagsEnd(rest); end > 0 {
			tags, rest = rest[1:end], rest[end+1:]
		}
	}

	mark := byte(' ')
	if ascii.HasPrefix(rest, " ") {
		rest = rest[1:]
		// The entry counter and the continuation mark.
		if _, w := ascii.ReadUint(rest); w > 0 && w+1 < len(rest) && rest[w] == ' ' {
			switch c := rest[w+1]; c {
			case ' ', '+', '|', '=', '!':
				mark, rest = c, rest[w+2:]
			default:
				if marked {
					rest = rest[w+1:]
				}
			}
		}
	}

	r.Time = stamp
	r.Level = crdbLevels[s[0]]
	if mark == '!' || mark == '|' { // a continuation is not a message of its own
		r.Level = model.Trace
	}

	r.Logger = file
	r.readTags(p, withoutMarks(tags))
	r.Msg = withoutMarks(bytes.TrimLeft(rest, " "))
	if mark == '+' {
		r.setContinuedDirection()
	}
	if mark == '=' {
		r.readStructured(r.Msg)
	}
	return true
}

var crdbLevels = [256]model.Level{'I': model.Info, 'W': model.Warn, 'E': model.Error, 'F': model.Fatal}

func crdbLevel(c byte) bool { return crdbLevels[c] != model.UnknownLevel }

// crdbStamp reads 240506 10:11:12.123456, with a zone as +010000 if it has one.
func crdbStamp(s []byte) (model.Stamp, int) {
	year, month, day := 2000+ascii.TwoDigits(s), ascii.TwoDigits(s[2:]), ascii.TwoDigits(s[4:])
	t, n := stamp.ReadTimeOfDay(s[7:])
	if n == 0 || !stamp.IsMonthDay(month, day) {
		return 0, 0
	}

	n += 7
	stamp := stamp.FromDate(year, month, day, t)
	if ascii.HasLayout(s[n:], "+000000") || ascii.HasLayout(s[n:], "-000000") {
		zone := model.Stamp(ascii.TwoDigits(s[n+1:])*3600+ascii.TwoDigits(s[n+3:])*60+ascii.TwoDigits(s[n+5:])) * 1e9
		if s[n] == '+' {
			zone = -zone
		}
		stamp += zone
		n += 7
	}
	return stamp, n
}

// tagsEnd finds the ] that ends the tags: keys of ranges may hold brackets.
func tagsEnd(s []byte) int {
	depth := 0
	for i := 0; i < len(s) && i < 4096; i++ {
		switch s[i] {
		case '[':
			depth++
		case ']':
			depth--
			if depth == 0 {
				return i
			}
		}
	}
	return -1
}

// withoutMarks removes the redaction markers ‹ and ›.
func withoutMarks(s []byte) []byte {
	if !bytes.Contains(s, []byte("\xe2\x80\xb9")) && !bytes.Contains(s, []byte("\xe2\x80\xba")) {
		return s
	}

	out := make([]byte, 0, len(s))
	for i := 0; i < len(s); i++ {
		if ascii.HasPrefix(s[i:], "‹") || ascii.HasPrefix(s[i:], "›") {
			i += 2
			continue
		}
		out = append(out, s[i])
	}
	return out
}

// readTags reads the tags that identify the logging node and the range:
//
//	n1,s1,r12/1:/Table/5{0-1},raft    T1,Vsystem,n2,rnode=3,raddr=10.0.0.3:26257,class=system,rpc
func (r *Record) readTags(p *Reader, tags []byte) {
	for len(tags) > 0 {
		var tag []byte
		tag, tags, _ = bytes.Cut(tags, []byte(","))
		if key, value, ok := bytes.Cut(tag, []byte("=")); ok && bytes.IndexByte(key, ':') < 0 {
			r.addTag(key, value)
			continue
		}

		if len(tag) > 1 && ascii.IsDigit(tag[1]) {
			switch tag[0] {
			case 'n', 's':
				if _, n := ascii.ReadUint(tag[1:]); n == len(tag)-1 {
					r.addTag(tag[:1], tag[1:])
				}
			case 'r':
				r.addTag(tag[:1], tag[1:])
			}
		}
	}
}

// addTag keeps one tag: n and s name the node and the store, r range and replica.
func (r *Record) addTag(key, value []byte) {
	switch string(key) {
	case "n":
		if n, ok := ascii.ParseUint(value); ok && n > 0 {
			r.Self = append([]byte{'n'}, value...)
		}
	case "r":
		rng, n := ascii.ReadUint(value)
		if n == 0 {
			return
		}
		r.Group = append([]byte{'r'}, value[:n]...)
		if n+1 < len(value) && value[n] == '/' {
			if replica, w := ascii.ReadUint(value[n+1:]); w > 0 && replica > 0 {
				r.Fields = append(r.Fields, Field{[]byte("replica"), ReplicaWord(rng, replica)},
					Field{[]byte("raft_id"), strconv.AppendUint(nil, replica, 16)})
			}
		}
	case "s", "rnode", "raddr", "class", "id":
		if len(value) > 0 && len(value) < 256 {
			r.Fields = append(r.Fields, Field{key, value})
		}
	}
}

// ReplicaWord returns a replica identifier that is unique across ranges, such as r12/1.
func ReplicaWord(rng, replica uint64) []byte {
	return strconv.AppendUint(append(strconv.AppendUint([]byte{'r'}, rng, 10), '/'), replica, 10)
}

// setContinuedDirection adds a direction field to a Raft message on a continuation line, depending on whether this replica
// is its sender or its receiver.
func (r *Record) setContinuedDirection() {
	self := r.Get("raft_id")
	arrow := bytes.Index(r.Msg, []byte("->"))
	if self == nil || arrow < 0 || !isWord(r.Msg[:arrow], 24) {
		return
	}

	way := ""
	switch to := r.Msg[arrow+2:]; {
	case bytes.HasPrefix(to, append(bytes.Clone(self), ' ')):
		way = "received"
	case string(r.Msg[:arrow]) == string(self):
		way = "sent"
	default:
		return
	}
	r.Fields = append(r.Fields, Field{[]byte("direction"), []byte(way)})
}

// readStructured reads a structured event: its type becomes the message.
func (r *Record) readStructured(payload []byte) {
	text := string(payload)
	if !gjson.Valid(text) {
		return
	}

	v := gjson.Parse(text)
	kind := v.Get("EventType").String()
	if kind == "" {
		return
	}

	r.Msg = []byte("structured event " + kind)
	v.ForEach(func(key, v gjson.Result) bool {
		if v.Type != gjson.JSON && len(r.Fields) < 64 {
			r.Fields = append(r.Fields, Field{[]byte(key.String()), []byte(v.String())})
		}
		return true
	})
}

// hasCrdbKeys reports whether s has the keys of CockroachDB's full or compact JSON. Each test starts with a rare substring.
func hasCrdbKeys(s []byte) bool {
	if bytes.Contains(s, []byte(`_numeric":`)) && scan.Mentions(s, `"channel_numeric":`) {
		return true
	}
	return bytes.Contains(s, []byte(`v":"`)) && scan.Mentions(s, `"sev":"`) && scan.Mentions(s, `"g":`)
}

// readCrdbJSON reads CockroachDB's json, json-compact and json-fluent.
func readCrdbJSON(p *Reader, r *Record) bool {
	s := r.Msg
	if !isBraced(s) || !hasCrdbKeys(s) {
		return false
	}

	text := unsafe.String(unsafe.SliceData(s), len(s))
	if !gjson.Valid(text) {
		return false
	}

	var message, file []byte
	var event gjson.Result
	r.Level = model.Info
	gjson.Parse(text).ForEach(func(key, v gjson.Result) bool {
		switch key.String() {
		case "message":
			message = []byte(v.String())
		case "event":
			event = v
		case "timestamp", "t":
			r.setTime(p.JSONStamp(&v))
		case "severity", "sev":
			if l, ok := model.LevelByName(v.String()); ok {
				r.Level = l
			}
		case "file", "f":
			file = []byte(v.String())
		case "tags":
			v.ForEach(func(key, v gjson.Result) bool {
				r.addTag([]byte(key.String()), withoutMarks([]byte(v.String())))
				return true
			})
		}
		return true
	})

	r.Logger = file
	r.Msg = withoutMarks(bytes.TrimSpace(message))
	if event.IsObject() {
		r.readStructured([]byte(event.Raw))
	}
	if len(r.Msg) == 0 {
		r.Msg = []byte("-")
	}
	return true
}
