package owed

import (
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/base/text/wordset"
	"github.com/raftdiag/raftdiag/internal/catalog/errclass"
	"github.com/raftdiag/raftdiag/internal/input/crash"
	"github.com/raftdiag/raftdiag/model"
)

// This file says what the text of one line reports, whatever its place.

var (
	exception = regexp.MustCompile(`\b[A-Z]\w*(Error|Exception)\b(:|$|\()|^panic: |panicked at |^fatal error: |[Aa]ssertion.* failed`)
	unhandled = regexp.MustCompile(`(?i)unhandled|uncaught|^panic: |panicked at |^fatal error: |exception in thread|never retrieved|` +
		`^[a-z.]*(type|index|key|attribute|value|name|assertion|unboundlocal|zerodivision|reference|range)error\b|` +
		`nullpointer|outofbounds|classcast`)
	errorLevel = regexp.MustCompile(`\b(ERROR|FATAL|CRITICAL)\b|level"?[=:]"?(error|fatal)|\|(\x1b\[\d+m)?error\b`)
	warnLevel  = regexp.MustCompile(`\bWARN(ING)?\b|level"?[=:]"?warn`)
)

// Each match of exception, errorLevel and warnLevel has one of these parts. A key named error has none.
var (
	exceptionParts  = wordset.New("Error", "Exception", "panic", "fatal error", "ssertion")
	errorLevelParts = wordset.New("ERROR", "FATAL", "CRITICAL", "fatal", "=error", ":error", `="error`, `:"error`, "|error", "merror")
	warnLevelParts  = wordset.New("WARN", "warn")
)

// The classes of lines, each a special case of the one before.
const (
	noError = iota
	aWarning
	anError
	anException
	handledPanic
)

func classify(text string) int {
	_, isHandled := crash.FindHandled(text)
	switch {
	case isHandled:
		return handledPanic
	case exceptionParts.IsIn(text) && exception.MatchString(text):
		return anException
	case errorLevelParts.IsIn(text) && errorLevel.MatchString(text):
		return anError
	case warnLevelParts.IsIn(text) && warnLevel.MatchString(text):
		return aWarning
	}
	return noError
}

// shapeOf returns an error without the decimal and hexadecimal numbers that differ between its repeats.
func shapeOf(text string) string {
	shape, isInHex := make([]byte, 0, len(text)), false
	for i := range len(text) {
		c := text[i]
		isDigit := '0' <= c && c <= '9'
		beginsHex := c == 'x' && i > 0 && text[i-1] == '0'
		isHexDigit := isDigit || 'a' <= c && c <= 'f'
		isInHex = beginsHex || isInHex && isHexDigit
		if !isDigit && !isInHex {
			shape = append(shape, c)
		}
	}
	return string(shape)
}

// isRoutineError reports whether an error is one that any cluster logs while a peer or a leader is missing.
func isRoutineError(text string) bool {
	if hasRoutineWord(text) {
		return true
	}

	lower := strings.ToLower(text)
	isOfMissingPeer := errclass.IsAboutNetwork(text) || errclass.Trouble(text) == model.TimedOut || strings.Contains(lower, "leader")
	return isOfMissingPeer && !unhandled.MatchString(text) && !ofBadCode.MatchString(text)
}

// ofBadCode matches what a runtime says of a typing error. Its identifiers may be about peers, but no missing peer causes it.
var ofBadCode = regexp.MustCompile(`has no attribute|is not (a function|defined|callable)|Cannot read propert|unexpected keyword argument`)

// hasRoutineWord reports whether an error says how a call has failed.
func hasRoutineWord(text string) bool {
	lower := strings.ToLower(text)
	return slices.ContainsFunc(routineWords, func(word string) bool { return strings.Contains(lower, word) })
}

var routineWords = []string{"connect", "broken pipe", "brokenpipe", "eof", "timeout", "timed out", "interrupt", "cancel", "socket hang"}
