package logcheck

import (
	"regexp"

	"github.com/raftdiag/raftdiag/model"
)

// loggers recognises a language by what its usual loggers put around a statement. The first match counts.
var loggers = []struct {
	language string
	line     *regexp.Regexp
}{
	// {"level":30,"time":...}, or pino with named levels and its default keys
	{"typescript", regexp.MustCompile(`^\{"level":(?:\d\d|"[a-z]+"),"time":.*"pid":\d+|^\{"level":\d\d,"time":`)},
	// tracing's JSON, its text with a target, and env_logger
	{"rust", regexp.MustCompile(`"fields":\{"message":|"target":"\w+(?:::\w+)*"|` +
		`\b(?:TRACE|DEBUG|INFO) +\w+(?:::\w+)+[:\]]|\dZ +(?:DEBUG|INFO) +[a-z]\w*: `)},
	// INFO:raft:..., the names of a record's attributes, and a time with a comma before a logger in lower case
	{"python", regexp.MustCompile(`^(?:DEBUG|INFO):[\w.]+:|"levelname":|` +
		`:\d\d,\d{3} (?:- [\w.]+ - (?:DEBUG|INFO) - |(?:DEBUG|INFO) [a-z_][a-z_.]*:? )`)},
	// a class before a dash, and the JSON of Logback and Log4j
	{"java", regexp.MustCompile(`\b(?:DEBUG|INFO) +(?:\[[^\]]+\] +)?(?:[a-z]\w*\.)*[A-Z]\w* +[-:] |"(?:logger_name|loggerName)":`)},
	// the same time with a comma, and no logger: Java's layouts have a thread, a class or a padded level
	{"python", regexp.MustCompile(`^[\d-]{10} [\d:]{8},\d{3} (?:DEBUG|INFO) [^\s\[]`)},
	// the set-ups of explain logging, which print no logger
	{"python", regexp.MustCompile(`^[\d-]{10}T[\d:]{8}\.\d{3}Z INFO [a-z ]+ node=`)},
	{"c", regexp.MustCompile(`^[\d-]{10}T[\d:]{8}\.\d{6}Z [a-z ]+ node=`)},
}

// chooseLanguage returns the language that the format of the first statement or line shows, or else Go.
func (in *logs) chooseLanguage() string {
	var at model.Position
	switch {
	case len(in.feeds) > 0:
		at = in.feeds[0].lines.at
	case len(in.bad) > 0:
		at = in.bad[0].At
	case len(in.read.Inputs) > 0:
		at = model.Position{Source: in.read.Inputs[0].Source, Line: 1}
	default:
		return languageOf("")
	}
	return languageOf(in.read.Text(at))
}

func languageOf(line string) string {
	for _, l := range loggers {
		if l.line.MatchString(line) {
			return l.language
		}
	}
	return "go"
}
