package simlog

import "github.com/tidwall/gjson"

// These print the Ready loops of the benchmarks: with the prefix of Rust's tracing, and with one that the parser does not know.
var (
	Tracing       = Format{Pattern: "%t %l %c: %m", Time: Microseconds, Levels: rightAligned}
	UnknownPrefix = Format{Pattern: "~edge/raftd~ %t (7) >> %m", Time: "2006-01-02T15:04:05.000000"}
)

// SlogJSON returns the format of slog's JSON handler.
func SlogJSON(t TimeFormat) Format { return prefix{time: t}.asJSON(slogLogger) }

// textFormats has the prefixes of a Style, most of them those of Rust's tracing. Without a time format, the style's grain decides.
var textFormats = map[string]Format{
	"bare":    {Pattern: "%m"},
	"doc":     {Pattern: `LOG: "%m"`},
	"docker":  {Pattern: "%t %m", Time: "2006-01-02 15:04:05"},
	"tracing": {Pattern: Tracing.Pattern, Levels: rightAligned},
	"thread":  {Pattern: "%t %l ThreadId(%g) %c: %m", Levels: rightAligned},
	"json":    {Pattern: `{"timestamp":"%t","level":"%l","fields":{"message":%q},"target":"%c"}`, Levels: upperCase, Fields: escapedJSON},
	"ansi": {
		Pattern: "\x1b[2m%t\x1b[0m \x1b[%l\x1b[0m \x1b[2m%c\x1b[0m\x1b[2m:\x1b[0m %m",
		Levels:  colouredLevels,
	},
	"lost": {Pattern: "[2m%t[0m [%l[0m [2m%c[0m[2m:[0m %m", Levels: colouredLevels}, // the escape characters
}

var (
	rightAligned   = Levels{"DEBUG", " INFO", " WARN", "ERROR"}
	colouredLevels = Levels{"34mDEBUG", "32m INFO", "33m WARN", "31mERROR"}
)

// goFormats has the loggers of programs that use go.etcd.io/raft.
var goFormats = map[string]*Format{
	"bare":     {Pattern: "%m"},
	"standard": {Pattern: "%t %m", Time: "2006/01/02 15:04:05"},
	"log":      {Pattern: "%t %m", Time: "2006/01/02 15:04:05.000000"},
	"default":  {Pattern: "raft%t %l%m", Time: "2006/01/02 15:04:05", Levels: Levels{"DEBUG: ", "INFO: ", "WARN: ", "ERROR: ", ""}},
	"capnslog": {Pattern: "%t %l | %c: %m", Time: "2006-01-02 15:04:05.000000", Levels: Levels{"D", "I", "W", "E", "C"}},
	"slog":     new(prefix{time: Milliseconds}.asLogfmt(slogLogger)),
	"logrus":   {`time="%t" level=%l msg=%q%f`, Nanoseconds, Levels{"debug", "info", "warning", "error", "panic"}, logfmt},
	"zap":      {`{"level":"%l","ts":"%t","logger":"%c","caller":"raft/logger.go:42","msg":%q%f}`, Milliseconds, lowerCase, escapedJSON},
	"epoch":    {`{"level":"%l","ts":%t,"logger":"%c","caller":"raft/logger.go:42","msg":%q%f}`, EpochSeconds, lowerCase, escapedJSON},
	"console": {
		"%t\t%l\t%c\traft/logger.go:42\t%m%f", Milliseconds, lowerCase,
		Notation{Open: "\t{", Close: "}", BeforeKey: `"`, Assign: `": `, Separator: ", ", Quote: gjson.AppendJSONString},
	},
	"fabric": {
		"%t UTC %g %l [orderer.consensus.etcdraft] %c -> %m%f", "2006-01-02 15:04:05.000",
		Levels{"DEBU", "INFO", "WARN", "ERRO", "PANI"}, logfmt,
	},
}
