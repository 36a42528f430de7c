package envelope

import (
	"bytes"
	"slices"
	"unicode/utf8"

	"github.com/tidwall/gjson"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/scan"
)

// readZapConsole reads zap's tab-separated console format: timestamp, level, optional logger, caller, message, and the
// fields as JSON.
func readZapConsole(p *Reader, r *Record) bool {
	t, n := p.clock.Read(r.Msg)
	if n == 0 || n >= len(r.Msg) || r.Msg[n] != '\t' {
		return false
	}

	rest := r.Msg[n+1:]
	word, rest, ok := bytes.Cut(rest, []byte{'\t'})
	if !ok || len(word) > 24 {
		return false
	}
	if bytes.IndexByte(word, 0x1b) >= 0 {
		word = p.WithoutColour(word, true)
	}

	l, ok := model.LevelByName(string(word))
	if !ok {
		return false
	}

	var logger []byte
	for range 2 { // logger and caller
		head, tail, ok := bytes.Cut(rest, []byte{'\t'})
		isMessage := ascii.HasPrefix(tail, `{"`) && !bytes.ContainsAny(head, ".:") && bytes.IndexByte(tail, '\t') < 0 // its fields follow
		if !ok || !isWord(head, 128) || isMessage {
			break
		}
		rest = tail
		if bytes.Contains(head, []byte(".go:")) {
			break
		}
		logger = head
	}

	if msg, tail, ok := bytes.Cut(rest, []byte{'\t'}); ok && len(tail) > 1 && tail[0] == '{' {
		rest = msg
		gjson.ParseBytes(tail).ForEach(func(key, v gjson.Result) bool {
			value := v.Raw
			if v.Type == gjson.String {
				value = v.String()
			}
			if len(value) < 1<<14 && len(r.Fields) < 64 {
				r.Fields = append(r.Fields, Field{[]byte(key.String()), []byte(value)})
			}
			return true
		})
	}

	r.setTime(t)
	r.Level = l
	if logger != nil {
		r.Logger = logger
	}

	r.Msg = rest
	return true
}

// readZapRecord reads an etcd server's object of level, ts, caller, msg and fields, without blanks.
func (p *Reader) readZapRecord(r *Record) bool {
	s, i := r.Msg, 0
	p.unescaped = p.unescaped[:0]
	var head [4][]byte
	for k := range head {
		const level, stamp, caller, message = `{"level":"`, `","ts":"`, `","caller":"`, `","msg":"`
		from := i
		switch { // constants are compared without a call
		case k == 0 && ascii.HasPrefix(s[i:], level):
			from += len(level)
		case k == 1 && ascii.HasPrefix(s[i:], stamp):
			from += len(stamp)
		case k == 2 && ascii.HasPrefix(s[i:], caller):
			from += len(caller)
		case k == 3 && ascii.HasPrefix(s[i:], message):
			from += len(message)
		default:
			return false
		}

		i = scan.PlainEnd(s, from)
		head[k] = s[from:i]
	}

	if i == len(s) || s[i] != '"' || !isEtcdCaller(head[2]) {
		return false
	}

	for i++; ascii.HasPrefix(s[i:], `,"`); {
		end := scan.PlainEnd(s, i+2)
		key := s[i+2 : end]
		if !ascii.HasPrefix(s[end:], `":`) || keyPartOf(ascii.String(key)) != fieldPart || len(r.Fields) == maxFields {
			return false
		}
		var value []byte
		if value, i = p.jsonValue(s, end+2); i < 0 || len(value) >= 1<<14 {
			return false
		}
		r.Fields = append(r.Fields, Field{key, value})
	}

	r.Level, _ = model.LevelByName(ascii.String(head[0]))
	r.Time, _ = p.clock.Read(head[1])
	r.Caller = head[2]
	r.Msg, r.Envelope, r.IsOfSystem, r.IsOfRaft = head[3], JSON, true, r.Level >= model.Warn && isRaftCaller(head[2])
	return string(s[i:]) == "}"
}

// jsonValue returns the value at i without quotes and escapes, and the index after it, or -1. The value is valid until the
// next line is read.
func (p *Reader) jsonValue(s []byte, i int) ([]byte, int) {
	if i >= len(s) || s[i] != '"' {
		end := scan.SkipValue(s, i, 0)
		return s[i:max(i, end)], end
	}

	text, begin := p.unescaped, len(p.unescaped)
	for from, end := i+1, i+1; ; {
		end = scan.PlainEnd(s, end)
		switch {
		case end+1 >= len(s):
			return nil, -1 // the object's brace is missing
		case s[end] >= utf8.RuneSelf:
			end++
		case s[end] == '"' && from == i+1:
			return s[from:end], end + 1
		case s[end] == '"':
			p.unescaped = append(text, s[from:end]...)
			return slices.Clip(p.unescaped[begin:]), end + 1
		case s[end] == '\\' && scan.Escaped[s[end+1]] != 0:
			text = append(append(text, s[from:end]...), scan.Escaped[s[end+1]])
			end += 2
			from = end
		default: // a \u escape, or invalid JSON
			end = scan.SkipString(s, i)
			if end < 0 {
				return nil, end
			}
			return ascii.Bytes(gjson.Parse(ascii.String(s[i:end])).Str), end
		}
	}
}
