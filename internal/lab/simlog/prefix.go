package simlog

import (
	"fmt"
	"log/slog"
	"math/rand/v2"
	"strings"
)

// A structuredLogger has the keys of a logger that prints no prefix of text.
type structuredLogger struct {
	time, thread, name string
	ending             string // the pattern of a JSON record's text and fields
	levels             Levels
	epoch              TimeFormat // if set, the time is this number in JSON
}

var (
	slogLogger     = &structuredLogger{"time", "thread", "logger", `,"msg":%q%f}`, upperCase, ""}
	zapLogger      = &structuredLogger{"ts", "thread", "logger", `,"msg":%q%f}`, lowerCase, EpochSeconds}
	pinoLogger     = &structuredLogger{"time", "thread", "name", `%f,"msg":%q}`, pinoLevels, EpochMilliseconds}
	structLogger   = &structuredLogger{"timestamp", "thread_name", "logger", `,"event":%q%f}`, lowerCase, ""}
	logstashLogger = &structuredLogger{"@timestamp", "thread_name", "logger_name", `,"message":%q%f}`, upperCase, ""}
	tracingLogger  = &structuredLogger{"timestamp", "threadName", "target", `,"fields":{"message":%q%f}}`, upperCase, ""}
)

var pinoLevels = Levels{"20", "30", "40", "50"}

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

// A prefix is what a logger adds to each line: as text in front of it, or as keys of its record.
//
//	2025-03-04 10:00:00,250 INFO  [worker-2] NodeImpl - proposing node=1
//	{"ts":1741082400.250,"level":"info","thread":"worker-2","logger":"NodeImpl","msg":"proposing","node":1}
type prefix struct {
	time           TimeFormat
	logger, thread string // may be empty

	// These apply to a prefix of text. Each format has its separator.
	levelFormat  string // "" for no level; with %s for capitals, or %v for lower case
	loggerFormat string
	isColoured   bool
	isUnquoted   bool // a list or an error has no quotes, as with a format string
}

// drawFormat returns a format that suits a syntax.
func drawFormat(rng *rand.Rand, n syntax, isUnquoted bool) Format {
	logger := pick(rng, loggerNames...)
	p := prefix{logger: logger.name, loggerFormat: logger.format, isUnquoted: isUnquoted}
	p.thread = pick(rng, "", "", "main", "pool-1-thread-3", "tokio-runtime-worker", "Thread-7")
	p.time = pick(rng, Milliseconds, Microseconds, Trimmed, Zoned)

	switch {
	case n == jsonRecord:
		return p.asJSON(pick(rng, slogLogger, slogLogger, zapLogger, pinoLogger, structLogger, logstashLogger, tracingLogger))
	case n == keyValue && oneIn(rng, 3):
		return p.asLogfmt(pick(rng, slogLogger, slogLogger, zapLogger))
	}

	p.time = pick(rng, p.time, p.time, p.time, "2006-01-02 15:04:05,000", "2006/01/02 15:04:05.000000", "[2006-01-02 15:04:05.000]",
		TimeOfDay)
	p.levelFormat = pick(rng, "", " %-5s", " %5s", " [%s]", " [%v]", " - %s -", "\t%s", "|%-5v|")
	p.isColoured = oneIn(rng, 4)
	return p.asText(n)
}

func (p prefix) asJSON(l *structuredLogger) Format {
	time, level := `"%t"`, `"%l"`
	if l.epoch != "" {
		p.time, time = l.epoch, "%t"
	}
	if l == pinoLogger {
		level = "%l"
	}

	head := fmt.Appendf(nil, `{%q:%s,"level":%s`, l.time, time, level)
	return Format{Pattern: string(jsonFields.Append(head, p.names(l))) + l.ending, Time: p.time, Levels: l.levels, Fields: jsonFields}
}

func (p prefix) asLogfmt(l *structuredLogger) Format {
	head := logfmt.Append([]byte(l.time+"=%t level=%l"), p.names(l))
	return Format{Pattern: string(head) + " msg=%q%f", Time: p.time, Levels: l.levels, Fields: logfmt}
}

func (p prefix) names(l *structuredLogger) (fields []slog.Attr) {
	if p.thread != "" {
		fields = append(fields, slog.String(l.thread, p.thread))
	}
	if p.logger != "" {
		fields = append(fields, slog.String(l.name, p.logger))
	}
	return fields
}

func (p prefix) asText(n syntax) Format {
	f := Format{Pattern: p.colour("2", "%t"), Time: p.time, Fields: jsonFields.within(" {", "}")}

	if p.levelFormat != "" {
		f.Pattern += "%l"
		for i, name := range upperCase {
			if strings.Contains(p.levelFormat, "v") {
				name = strings.ToLower(name)
			}
			f.Levels[i] = strings.Replace(fmt.Sprintf(p.levelFormat, name), name, p.colour("32", name), 1)
		}
	}
	if !strings.HasSuffix(p.levelFormat, "|") {
		f.Pattern += " "
	}

	if p.thread != "" {
		f.Pattern += "[" + p.thread + "] "
	}
	if p.logger != "" {
		f.Pattern += fmt.Sprintf(p.loggerFormat, p.colour("36", p.logger))
	}
	f.Pattern += "%m%f"

	if n == keyValue {
		f.Fields = logfmt
		f.Fields.BeforeKey, f.Fields.Assign, _ = strings.Cut(p.colour("3", "KEY")+p.colour("2", "="), "KEY")
		if p.isUnquoted {
			f.Fields.Quote = unquoted
		}
	}
	return f
}

// colour wraps text in an ANSI attribute, if the prefix has colours.
func (p prefix) colour(attribute, text string) string {
	if !p.isColoured {
		return text
	}
	return "\x1b[" + attribute + "m" + text + "\x1b[0m"
}
