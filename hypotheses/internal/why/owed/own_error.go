package owed

import (
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/recent"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/rules"
	"github.com/raftdiag/raftdiag/internal/crash"
	"github.com/raftdiag/raftdiag/internal/errclass"
	"github.com/raftdiag/raftdiag/internal/rule"
	"github.com/raftdiag/raftdiag/internal/text/phrase"
)

// A program's own error often names the bug. It counts if it begins with the symptom, so only the lines around that start are read:
//
//	received message node=2 type=AppendEntries entries=1
//	error: unhandled rejection: TypeError: Cannot read properties of undefined
//	    at applyCommitted (/app/raft.js:212:71)

// An ownError is a line that no rule reads, and that reports an error.
type ownError struct {
	line      raftdiag.Quote
	count     int          // of its shape, among the lines that were read
	follows   *recent.Line // the last event before it in its file, or nil
	isCrash   bool         // an exception or a panic that nothing handled
	isHandled bool         // a panic from which a handler recovered
	location  *raftdiag.Location
}

// errorWindow is how many lines are read after the start of the symptom, and before it to tell new errors from routine ones.
const errorWindow = 300

var (
	exception = regexp.MustCompile(`\b[A-Z]\w*(Error|Exception)\b(:|$|\()|^panic: |panicked at |^fatal error: |[Aa]ssertion.* failed`)
	unhandled = regexp.MustCompile(`(?i)unhandled|uncaught|^panic: |panicked at |^fatal error: |exception in thread|never retrieved|` +
		`^[a-z.]*(type|index|key|attribute|value|name|assertion|unboundlocal|zerodivision|reference|range)error\b|` +
		`nullpointer|outofbounds|classcast`)
	errorLevel = regexp.MustCompile(`\b(ERROR|FATAL|CRITICAL)\b|level"?[=:]"?(error|fatal)|\|(\x1b\[\d+m)?error\b`)
	warnLevel  = regexp.MustCompile(`\bWARN(ING)?\b|level"?[=:]"?warn`)
	digits     = regexp.MustCompile(`0x[0-9a-f]+|\d+`)
)

// findOwnError returns the error that begins with a symptom, or nil. f is the finding that explains it, and may be nil.
func (j *Judge) findOwnError(s *rules.Symptom, f *rules.Finding) (best *ownError) {
	if j.options.Text == nil {
		return nil
	}

	events := map[raftdiag.Position]*recent.Line{}
	starts := map[string]int64{}
	var sources []string
	for _, l := range s.All {
		at := l.Proof.Position()
		events[at] = l
		if _, isKnown := starts[at.Source]; !isKnown {
			sources = append(sources, at.Source)
		}
		if l.At < s.Since-s.Grace/2 || starts[at.Source] == 0 {
			starts[at.Source] = at.Line
		}
	}

	for _, source := range sources {
		found := j.scanErrors(source, starts[source], events)
		if found != nil && found.isHandled && found.count >= repeated && found.follows != nil {
			// The handlers of a node that is not at fault, and a single panic, may be about anything.
			n := found.follows.Node
			isAtFault := slices.Contains(s.Followers, n) && (f == nil || slices.Contains(f.Nodes, n))
			found.isCrash = found.isCrash || isAtFault
		}
		if found != nil && (best == nil || found.isCrash && !best.isCrash) {
			best = found
		}
	}

	// A single line at error level may be about anything.
	if best != nil && !best.isCrash && best.count < repeated && f == nil {
		return nil
	}
	return best
}

// scanErrors returns the first new crash of a file from a line on, or else its first new error.
func (j *Judge) scanErrors(source string, start int64, events map[raftdiag.Position]*recent.Line) (best *ownError) {
	read := func(line int64) string { return j.options.Text(raftdiag.Position{Source: source, Line: line}) }
	readError := j.options.ReadErrors(source)

	byShape := map[string]*ownError{} // nil for a routine one
	var last *recent.Line
	for line := max(1, start-errorWindow); line < start+errorWindow; line++ {
		if e := events[raftdiag.Position{Source: source, Line: line}]; e != nil {
			last = e

			// An error is routine if writes have committed since. A handler's panic never is, and counts if it keeps coming.
			if e.Kind == raftdiag.Committed && line < start {
				for shape, known := range byShape {
					if known == nil || !known.isHandled {
						byShape[shape] = nil
					}
				}
				best = nil
			}
			continue
		}

		// This spares most lines the regular expressions, which are a hundred times slower.
		text := readError(line)
		if text == "" {
			continue
		}

		_, isHandled := crash.FindHandled(text)
		isError := isHandled || exception.MatchString(text) || errorLevel.MatchString(text)
		if !isError && !warnLevel.MatchString(text) || !isHandled && isRoutineError(text) {
			continue
		}

		shape := digits.ReplaceAllString(text, "")
		switch known, isSeen := byShape[shape]; {
		case known != nil:
			known.count++
			if best == nil && known.count >= repeated { // a warning counts only if it keeps coming
				best = known
			}
		case !isSeen:
			found := &ownError{line: raftdiag.Quote{Source: source, Line: line, Text: text}, count: 1, follows: last}
			found.isCrash, found.isHandled = isError && unhandled.MatchString(text), isHandled
			byShape[shape] = found
			if isError && (best == nil || found.isCrash && !best.isCrash) {
				best = found
			}
		}
	}

	if best != nil && best.isCrash {
		best.location = findFrame(best.line.Line, read)
	}
	return best
}

// isRoutineError reports whether an error is one that any cluster logs while a peer or a leader is missing.
func isRoutineError(text string) bool {
	lower := strings.ToLower(text)
	isOfMissingPeer := errclass.IsAboutNetwork(text) || errclass.Trouble(text) == raftdiag.TimedOut || strings.Contains(lower, "leader")
	return isOfMissingPeer && !unhandled.MatchString(text) || routineException.MatchString(lower)
}

var routineException = regexp.MustCompile(`connect|broken ?pipe|eof|timeout|timed out|interrupt|cancel|socket hang`)

func (e *ownError) quote() []raftdiag.Quote {
	if e == nil {
		return nil
	}

	q := e.line
	q.Says, q.IsDecisive = "begins with the symptom", true
	if e.count > 1 {
		q.Says += ", at least " + phrase.Times(e.count)
	}
	return []raftdiag.Quote{q}
}

// blame returns the finding for a crash that no other rule explains.
func (e *ownError) blame() *rules.Finding {
	f := &rules.Finding{Count: e.count, Says: "The program logs an unhandled error as the symptom begins", Parts: []rule.Part{rules.PanicPart}}
	if e.follows != nil {
		f.Parts = rules.PartsOfCrash(e.follows)
		f.Lines = []rules.Mark{{Line: e.follows, Says: "the last statement before the error"}}
	}
	return f
}

var (
	pythonFrame = regexp.MustCompile(`^\s+File "([^"]+)", line (\d+), in (\S+)`)
	otherFrame  = regexp.MustCompile(`^\s+at (?:async )?([\w.$<>]+) ?\(([^():]+):(\d+)`)
)

// findFrame returns the innermost frame of the stack that is printed around a line: before it in Python, and otherwise after it.
func findFrame(line int64, read func(int64) string) *raftdiag.Location {
	const reach = 4 // a frame of Python has its source below it, and may have markers below that

	for distance := int64(1); distance <= reach; distance++ {
		if m := pythonFrame.FindStringSubmatch(read(line - distance)); m != nil {
			return newLocation(m[1], m[2], m[3])
		}
	}
	if m := otherFrame.FindStringSubmatch(read(line + 1)); m != nil {
		return newLocation(m[2], m[3], m[1])
	}
	return nil
}

var (
	// slog's JSON, and loggers with separate keys.
	positionInKeys = regexp.MustCompile(`"(?:file|filename|pathname)": ?"([^":]+)", ?"(?:line|lineno|line_number)": ?(\d+)`)
	// slog's text, zap, zerolog, logrus, Python's and Java's usual patterns, and Rust's tracing.
	positionInText = regexp.MustCompile(`([\w./-]+\.(?:go|py|java|kt|scala|rs|ts|js|mjs|cjs|c|cc|cpp|cs|ex|erl|rb)):(\d+)`)
)

// FindSourcePosition returns the place of a log statement, if its logger records that.
func FindSourcePosition(text string) *raftdiag.Location {
	if m := positionInKeys.FindStringSubmatch(text); m != nil {
		return newLocation(m[1], m[2], "")
	}

	// go test puts the place of its own call before each line, and an error may mention any other.
	text, _, _ = strings.Cut(text, "error")
	for _, m := range positionInText.FindAllStringSubmatch(text, -1) {
		if !strings.HasSuffix(m[1], "_test.go") {
			return newLocation(m[1], m[2], "")
		}
	}
	return nil
}

// newLocation keeps the name of an absolute file only, since its folders are those of another machine.
func newLocation(file, line, function string) *raftdiag.Location {
	if path.IsAbs(file) {
		file = path.Base(file)
	}
	n, _ := strconv.Atoi(line) // digits; too many of them give no usable line either way
	return &raftdiag.Location{File: file, Line: n, Function: function}
}
