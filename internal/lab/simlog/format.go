package simlog

import (
	"bytes"
	"encoding/json"
	"fmt"
	"log/slog"
	"strconv"
	"strings"
	"time"

	"github.com/tidwall/gjson"
)

// A Record is what a program passes to its logger.
type Record struct {
	Time   time.Time
	Level  slog.Level
	Logger string
	Tag    string // such as a thread, or a sequence number
	Text   string
	Fields []slog.Attr
}

// LevelPanic is the level of a logger's Panic method.
const LevelPanic = slog.LevelError + 4

// A Format is how a logger prints records.
type Format struct {
	// Pattern has %t for the time, %l the level, %c the logger, %g the tag, %m the text, %q the text as a value, and %f the fields.
	Pattern string
	Time    TimeFormat
	Levels  Levels
	Fields  Notation
}

// Append appends a record, without a line end.
func (f *Format) Append(b []byte, r *Record) []byte {
	for rest := f.Pattern; ; {
		i := strings.IndexByte(rest, '%')
		if i < 0 {
			return append(b, rest...)
		}
		b = append(b, rest[:i]...)

		switch rest[i+1] {
		case 't':
			b = f.Time.Append(b, r.Time)
		case 'l':
			b = append(b, f.Levels[(r.Level-slog.LevelDebug)/4]...)
		case 'c':
			b = append(b, r.Logger...)
		case 'g':
			b = append(b, r.Tag...)
		case 'm':
			b = append(b, r.Text...)
		case 'q':
			b = f.Fields.Quote(b, r.Text)
		case 'f':
			b = f.Fields.Append(b, r.Fields)
		default:
			panic("simlog: unknown verb in " + f.Pattern)
		}
		rest = rest[i+2:]
	}
}

// Sprint returns a record as text.
func (f *Format) Sprint(r Record) string { return string(f.Append(nil, &r)) }

// A TimeFormat is a layout of package time, or one of the epochs. It prints UTC, except for Zoned.
type TimeFormat string

// The common time formats.
const (
	Seconds      TimeFormat = "2006-01-02T15:04:05Z"
	Milliseconds TimeFormat = "2006-01-02T15:04:05.000Z"
	Microseconds TimeFormat = "2006-01-02T15:04:05.000000Z"
	Nanoseconds  TimeFormat = "2006-01-02T15:04:05.000000000Z"
	Trimmed      TimeFormat = time.RFC3339Nano
	Zoned        TimeFormat = "2006-01-02T15:04:05.000-07:00" // two hours ahead of UTC
	TimeOfDay    TimeFormat = "15:04:05.000"

	EpochSeconds      TimeFormat = "epoch seconds"
	EpochMilliseconds TimeFormat = "epoch milliseconds"
)

// Append appends a time.
func (f TimeFormat) Append(b []byte, t time.Time) []byte {
	switch f {
	case Milliseconds, Microseconds, Nanoseconds:
		// Package time is several times faster at RFC 3339. The dot replaces the 1 that keeps the fraction's leading zeros.
		dot, end := len(b)+len(Seconds)-1, len(b)+len(f)-1
		b = t.UTC().AppendFormat(b, time.RFC3339)
		b = strconv.AppendInt(b[:dot], 1e9+int64(t.Nanosecond()), 10)
		b[dot] = '.'
		return append(b[:end], 'Z')
	case EpochSeconds:
		return fmt.Appendf(b, "%d.%06d", t.Unix(), t.Nanosecond()/1000)
	case EpochMilliseconds:
		return strconv.AppendInt(b, t.UnixMilli(), 10)
	case Zoned:
		return t.In(time.FixedZone("", 2*60*60)).AppendFormat(b, string(f))
	}
	return t.UTC().AppendFormat(b, string(f))
}

// Levels are the names of the levels from slog.LevelDebug to LevelPanic.
type Levels [5]string

// The common names of levels.
var (
	upperCase = Levels{"DEBUG", "INFO", "WARN", "ERROR", "ERROR"}
	lowerCase = Levels{"debug", "info", "warn", "error", "panic"}
)

// A Notation is the syntax of a list of fields.
type Notation struct {
	Open, Close       string // around a list that is not empty
	BeforeKey, Assign string // around a key
	Separator         string
	Quote             func(b []byte, s string) []byte // appends a string
}

// The notations of fields that follow a record's text.
var (
	escapedJSON = Notation{Open: ",", BeforeKey: `"`, Assign: `":`, Separator: ",", Quote: gjson.AppendJSONString}
	logfmt      = Notation{Open: " ", Assign: "=", Separator: " ", Quote: quoteIfNeeded}

	// jsonFields leaves < and > as they are, as slog does.
	jsonFields = Notation{Open: ",", BeforeKey: `"`, Assign: `":`, Separator: ",", Quote: quoteJSON}
)

// within returns the notation with other brackets.
func (n Notation) within(opening, closing string) Notation {
	n.Open, n.Close = opening, closing
	return n
}

// Raw is a value that is printed without quotes.
type Raw string

// Append appends fields. One without a key holds fields that are already encoded, as a string.
func (n *Notation) Append(b []byte, fields []slog.Attr) []byte {
	if len(fields) == 0 {
		return b
	}

	b = append(b, n.Open...)
	for i, f := range fields {
		if i > 0 {
			b = append(b, n.Separator...)
		}
		if f.Key == "" {
			b = append(b, f.Value.String()...)
			continue
		}

		b = append(b, n.BeforeKey...)
		b = append(b, f.Key...)
		b = append(b, n.Assign...)
		switch v := f.Value; v.Kind() {
		case slog.KindString:
			b = n.Quote(b, v.String())
		case slog.KindInt64:
			b = strconv.AppendInt(b, v.Int64(), 10)
		case slog.KindUint64:
			b = strconv.AppendUint(b, v.Uint64(), 10)
		case slog.KindBool:
			b = strconv.AppendBool(b, v.Bool())
		default:
			b = append(b, v.String()...)
		}
	}
	return append(b, n.Close...)
}

// quoteJSON calls the encoder only for a string that may need escapes, since the benchmarks print gigabytes.
func quoteJSON(b []byte, s string) []byte {
	for _, c := range []byte(s) {
		if c < ' ' || c > '~' || c == '"' || c == '\\' {
			return append(b, marshal(s)...)
		}
	}

	b = append(b, '"')
	b = append(b, s...)
	return append(b, '"')
}

func marshal(value any) Raw {
	var b bytes.Buffer
	encoder := json.NewEncoder(&b)
	encoder.SetEscapeHTML(false)
	if err := encoder.Encode(value); err != nil {
		panic(err) // no value of a line is a channel, a function or a float
	}
	return Raw(bytes.TrimSpace(b.Bytes()))
}

// quoteIfNeeded quotes a string where slog's text handler would.
func quoteIfNeeded(b []byte, s string) []byte {
	if s == "" || strings.ContainsAny(s, " =\"\n") {
		return strconv.AppendQuote(b, s)
	}
	return append(b, s...)
}

// unquoted appends a string as a format string would. Only an empty one gets quotes.
func unquoted(b []byte, s string) []byte {
	if s == "" {
		s = `""`
	}
	return append(b, s...)
}
