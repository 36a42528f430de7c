package parser

import (
	"bytes"
	"cmp"
	"encoding/json"
	"regexp"
	"strings"
	"unicode/utf8"

	"github.com/raftdiag/raftdiag/internal/base/privacy/secrets"
	"github.com/raftdiag/raftdiag/internal/input/logtext"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/intake"
	"github.com/raftdiag/raftdiag/parser/internal/guess"
)

const (
	tailLines    = 1000 // how many lines at the end of a source are searched for its last error
	longestTrace = 400  // lines of a Java stack trace
	maxMessage   = 1800 // characters; reports cap a text at 2,000 bytes
)

var (
	// javaException matches the line that begins a stack trace, or one of its causes.
	javaException = regexp.MustCompile(`^(?:Caused by: )?(?:[\w$]+\.)+[\w$]*(?:Exception|Error|Throwable)\b`)
	// panicLine matches the first line of a panic in Go and in Rust.
	panicLine = regexp.MustCompile(`^(?:panic|fatal error): |^thread '.*' (?:\(\d+\) )?panicked at `)
	// compilerLine matches an error of Go's compiler, which has neither a level nor a word for a failure.
	compilerLine = regexp.MustCompile(`^\S+\.go:\d+:\d+: `)
	// testSummary matches the last lines of a failed test, which give no reason.
	testSummary = regexp.MustCompile(`^(?:FAIL\b|--- FAIL|exit status|test result: |error: test failed)`)
	// stackFrame matches the frames of Java, Go and Python, whose names may contain "error" or "fail".
	stackFrame = regexp.MustCompile(`^(?:at \S|\.\.\. \d+ |Suppressed: |created by |File "|\S+\.go:\d+|[\w./*()-]+\(.*\)$)`)
	// settingLine matches a line of a configuration file: a list or an object of JSON, or a compound name with a single value.
	settingLine = regexp.MustCompile(`^"[^"]+": *[\[{]|^"?\w+[-_.][\w.-]+"? *[:=] *[\w."]+,?$`)
)

// FindLastError returns the number of the last line near the end of a source that has at least the given level, or 0. It needs
// no rule. Without a level, a panic is fatal, and a line with a word for a failure is an error.
func (r *Result) FindLastError(source string, least model.Level) (last int64) {
	s := r.sources[source]
	if s == nil || s.isBinary() || r.isJSONData(s) {
		return 0
	}

	p := r.formats.reader()
	isInTrace := false
	r.reread(s, max(s.lines-tailLines, 0)+1, func(line int64, raw []byte) bool {
		rec := p.openRecord(raw)
		message := bytes.TrimSpace(rec.Msg)

		// The patterns below are slow, and most lines would change nothing whichever of them matched.
		isBelowLevel := rec.Level < least && (rec.Level != model.UnknownLevel || least > model.Error)
		if isBelowLevel && !isInTrace && !mayBePanic(raw) {
			return true
		}

		switch {
		case testSummary.Match(raw), settingLine.Match(bytes.TrimSpace(raw)) && !javaException.Match(message):
		case panicLine.Match(raw):
			last, isInTrace = line, true
		case least <= model.Error && compilerLine.Match(raw):
			last, isInTrace = line, false
		case rec.Level != model.UnknownLevel:
			isInTrace = rec.Level >= least
			if isInTrace {
				last = line
			}
		case stackFrame.Match(message), isInTrace && javaException.Match(message): // it belongs to the error above
		case least <= model.Error && (guess.NamesFailure(message) || javaException.Match(message)):
			last, isInTrace = line, true
		}
		return true
	})

	if last == 0 {
		return 0
	}
	return s.originalLine(last)
}

// isJSONData reports whether a source is a single JSON value that is no log record, such as a configuration or a test's result.
// Its texts may name failures that never happened. A document of log records has been converted to lines, and is no such value.
func (r *Result) isJSONData(s *source) bool {
	var first, last string
	r.reread(s, 1, func(_ int64, raw []byte) bool {
		first = string(bytes.TrimSpace(raw))
		return first == ""
	})
	if !strings.HasPrefix(first, "{") && !strings.HasPrefix(first, "[") {
		return false
	}

	if json.Valid([]byte(first)) {
		rec := r.formats.reader().openRecord([]byte(first))
		return s.lines == 1 && rec.Level == model.UnknownLevel && rec.Time == model.NoStamp
	}

	const blankLines = 8 // that may follow it
	r.reread(s, max(s.lines-blankLines, 1), func(_ int64, raw []byte) bool {
		last = cmp.Or(string(bytes.TrimSpace(raw)), last)
		return true
	})
	return last == "}" && first[0] == '{' || last == "]" && first[0] == '['
}

// mayBePanic is a fast test that every match of panicLine passes.
func mayBePanic(line []byte) bool {
	return bytes.Contains(line, []byte("panic")) || bytes.HasPrefix(line, []byte("fatal error"))
}

// WholeMessage rereads the line at p without its time and level. Unlike [Result.Text], it keeps the end of a long line, and
// adds the exception and the innermost cause from a Java stack trace below it. It returns "" if the line is not available.
func (r *Result) WholeMessage(p model.Position) string {
	s := r.sources[p.Source]
	if s == nil || p.Line <= 0 {
		return ""
	}

	// The quote of a Rust panic has its message from the next line already.
	if quote := r.Text(p); strings.Contains(quote, "panicked at ") && !strings.HasSuffix(quote, "…") {
		return logtext.Essence(quote)
	}

	first, reader := s.lineAt(p.Line), r.formats.reader()
	var message string
	var exceptions []string
	r.reread(s, first, func(line int64, raw []byte) bool {
		if line == first {
			raw = r.Masker().maskIfListed(raw) // its message alone would not show what it is
			message = logtext.Essence(sanitizeUpTo(raw, len(raw)))
			return true
		}

		below := bytes.TrimSpace(reader.openRecord(raw).Msg)
		if javaException.Match(below) {
			exceptions = append(exceptions, sanitizeUpTo(below, maxMessage))
			return true
		}
		return stackFrame.Match(below) && line-first < longestTrace
	})

	// The causes in between only wrap the innermost one.
	if len(exceptions) > 2 {
		exceptions = []string{exceptions[0], exceptions[len(exceptions)-1]}
	}
	for _, x := range exceptions {
		if !strings.Contains(message, strings.TrimPrefix(x, "Caused by: ")) {
			message += " " + x
		}
	}

	// The cut may remove the name before a credential, without which no output could recognise it.
	if utf8.RuneCountInString(message) > maxMessage {
		message = secrets.Hide(message)
	}
	return logtext.Shorten(message, maxMessage, "…")
}

// reread calls each for the lines of s from a given one on, until it returns false. It stops at a line that cannot be read.
func (r *Result) reread(s *source, from int64, each func(line int64, raw []byte) bool) {
	isGone := s.restored != nil && s.path == "" // it came from a pipe or an archive
	if isGone || from <= 0 || s.checkUnchanged() != nil {
		return
	}

	r.texts.Lock()
	defer r.texts.Unlock()

	c := r.openCursor(s)
	r.makeSeekable(c, s)
	for line := from; line <= s.lines; line++ {
		raw, err := c.seek(s, line)
		if err != nil {
			c.close()
			return
		}

		raw = bytes.Clone(bytes.TrimRight(raw, "\r\n")) // a reader keeps parts of its last line
		if s.log != nil && s.log.Form != "" {
			raw = intake.Shown(raw)
		}
		if !each(line, raw) {
			return
		}
	}
}
