package statementlog

import (
	"fmt"
	"log/slog"
	"math/rand/v2"
	"strings"
	"time"
)

// A Prefix is what a logger adds to each line: as text in front of it, or as keys of its record.
//
//	2025-03-04 10:00:00,250 INFO  [worker-2] NodeImpl - proposing node=1
//	{"ts":1741082400.250,"level":"info","thread":"worker-2","logger":"NodeImpl","msg":"proposing","node":1}
type Prefix struct {
	Time   TimeFormat
	Logger string // its name; may be empty
	Thread string // may be empty

	// Keys is nil for a prefix of text. The other fields below are the formats of that text, each with its separator.
	Keys *RecordKeys

	LevelFormat  string // "" for no level; with %s for capitals, or %v for lower case
	LoggerFormat string
	IsColoured   bool
}

// A TimeFormat is a layout of package time, or one of the epochs.
type TimeFormat string

// The times that are numbers.
const (
	EpochSeconds      TimeFormat = "epoch seconds"
	EpochMilliseconds TimeFormat = "epoch milliseconds"
)

// TimeOfDay is the one format without a date.
const TimeOfDay TimeFormat = "15:04:05.000"

// These have UTC. The local time of zoned is two hours ahead of it.
const (
	isoMilliseconds TimeFormat = "2006-01-02T15:04:05.000Z"
	isoMicroseconds TimeFormat = "2006-01-02T15:04:05.000000Z"
	isoTrimmed      TimeFormat = "2006-01-02T15:04:05.999999999Z"
	zoned           TimeFormat = "2006-01-02T15:04:05.000-07:00"
)

// RecordKeys are the keys of a structured logger.
type RecordKeys struct {
	Time, Level, Text, Logger, Thread string

	Fields        string // if set, the text and the fields are in an object under this key
	IsLowerCase   bool   // of the level
	IsLevelNumber bool
}

// The keys of some loggers.
var (
	slogKeys      = &RecordKeys{Time: "time", Level: "level", Text: "msg", Logger: "logger", Thread: "thread"}
	zapKeys       = &RecordKeys{Time: "ts", Level: "level", Text: "msg", Logger: "logger", Thread: "thread", IsLowerCase: true}
	pinoKeys      = &RecordKeys{Time: "time", Level: "level", Text: "msg", Logger: "name", Thread: "thread", IsLevelNumber: true}
	structlogKeys = &RecordKeys{Time: "timestamp", Level: "level", Text: "event", Logger: "logger", Thread: "thread_name", IsLowerCase: true}
	logstashKeys  = &RecordKeys{Time: "@timestamp", Level: "level", Text: "message", Logger: "logger_name", Thread: "thread_name"}
	tracingKeys   = &RecordKeys{Time: "timestamp", Level: "level", Text: "message", Logger: "target", Thread: "threadName", Fields: "fields"}
)

// loggerNames has names with the way in which their loggers end them.
var loggerNames = []struct{ name, format string }{
	{"", ""},
	{"NodeImpl", "%s - "},
	{"c.e.raft.LeaderState", "%s : "},
	{"raft.node", "%s: "},
	{"kv::raft::transport", "%s: "},
	{"raft", "%s "},
	{"raft", "[%s] "},
	{"replica.go:214", "%s: "},
	{"raft", "%s\t"},
}

// drawPrefix returns a prefix that suits a notation.
func drawPrefix(rng *rand.Rand, n Notation) Prefix {
	logger := pick(rng, loggerNames...)
	p := Prefix{Logger: logger.name, Thread: pick(rng, "", "", "main", "pool-1-thread-3", "tokio-runtime-worker", "Thread-7")}
	p.Time = pick(rng, isoMilliseconds, isoMicroseconds, isoTrimmed, zoned)

	switch {
	case n == JSON:
		p.Keys = pick(rng, slogKeys, slogKeys, zapKeys, pinoKeys, structlogKeys, logstashKeys, tracingKeys)
		if p.Keys == zapKeys {
			p.Time = EpochSeconds
		} else if p.Keys == pinoKeys {
			p.Time = EpochMilliseconds
		}
		return p
	case n == KeyValue && oneIn(rng, 3):
		p.Keys = pick(rng, slogKeys, slogKeys, zapKeys)
		return p
	}

	p.Time = pick(rng, p.Time, p.Time, p.Time, "2006-01-02 15:04:05,000", "2006/01/02 15:04:05.000000", "[2006-01-02 15:04:05.000]", TimeOfDay)
	p.LevelFormat = pick(rng, "", " %-5s", " %5s", " [%s]", " [%v]", " - %s -", "\t%s", "|%-5v|")
	p.LoggerFormat = logger.format
	p.IsColoured = oneIn(rng, 4)
	return p
}

// format returns a time as a string, or as a number.
func (f TimeFormat) format(t time.Time) any {
	switch f {
	case EpochSeconds:
		return number(fmt.Sprintf("%d.%06d", t.Unix(), t.Nanosecond()/1000))
	case EpochMilliseconds:
		return t.UnixMilli()
	case zoned:
		return t.In(time.FixedZone("", 2*60*60)).Format(string(f))
	}
	return t.UTC().Format(string(f))
}

// text returns the prefix as text, with its final separator.
func (p *Prefix) text(t time.Time, level slog.Level) string {
	text := p.colour("2", fmt.Sprint(p.Time.format(t)))

	if p.LevelFormat != "" {
		name := level.String()
		if strings.Contains(p.LevelFormat, "v") {
			name = strings.ToLower(name)
		}
		text += strings.Replace(fmt.Sprintf(p.LevelFormat, name), name, p.colour("32", name), 1)
	}
	if !strings.HasSuffix(p.LevelFormat, "|") {
		text += " "
	}

	if p.Thread != "" {
		text += "[" + p.Thread + "] "
	}
	if p.Logger != "" {
		text += fmt.Sprintf(p.LoggerFormat, p.colour("36", p.Logger))
	}
	return text
}

// colour wraps text in an ANSI attribute, if the prefix has colours.
func (p *Prefix) colour(attribute, text string) string {
	if !p.IsColoured {
		return text
	}
	return "\x1b[" + attribute + "m" + text + "\x1b[0m"
}

// record returns all keys of a structured line.
func (p *Prefix) record(t time.Time, level slog.Level, text string, fields []Pair) []Pair {
	k := p.Keys
	var levelValue any = level.String()
	if k.IsLowerCase {
		levelValue = strings.ToLower(level.String())
	} else if k.IsLevelNumber {
		levelValue = 30 + int64(level)*10/4
	}

	pairs := []Pair{{k.Time, p.Time.format(t)}, {k.Level, levelValue}}
	if p.Thread != "" {
		pairs = append(pairs, Pair{k.Thread, p.Thread})
	}
	if p.Logger != "" {
		pairs = append(pairs, Pair{k.Logger, p.Logger})
	}

	switch {
	case k.Fields != "":
		return append(pairs, Pair{k.Fields, append([]Pair{{k.Text, text}}, fields...)})
	case k == pinoKeys:
		return append(append(pairs, fields...), Pair{k.Text, text})
	}
	return append(append(pairs, Pair{k.Text, text}), fields...)
}
