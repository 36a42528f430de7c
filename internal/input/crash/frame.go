package crash

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

// The frames of each runtime. A collector's prefix may precede them. Rust's have the form of Node.js's, and the
// native ones are those of a sanitizer or of gdb.
var (
	goFrame     = regexp.MustCompile(`(?:^|\s)(\S+\.go):(\d+)(?: \+0x.*)?$`)
	goCall      = regexp.MustCompile(`(\S+)\([^()]*\)$`) // the line above it
	javaFrame   = regexp.MustCompile(`(?:^|\s)at (\S+)\(([^():]+):(\d+)\)`)
	nodeFrame   = regexp.MustCompile(`(?:^|\s)at (?:async )?(?:(.+) \()?(?:file://)?((?:node:)?[^():\s]+\D):(\d+):\d+`)
	nativeFrame = regexp.MustCompile(`#\d+ +0x[[:xdigit:]]+ in ([^(]*[^( ]).* (\S+?):(\d+)(?::\d+)?$`)
	pythonFrame = regexp.MustCompile(`(?:^|\s)File "([^"]+)", line (\d+), in (\S+)`)
)

// A panic in a runtime or a dependency is usually that of its caller, whose code the user can change.
var (
	foreignFile = regexp.MustCompile(`@v\d|/vendor/|\.cargo/(?:registry|git)/|^/rustc/|^library/(?:core|std|alloc)/|` +
		`/lib(?:64)?/python\d|^<|^node:|node_modules/|^/usr/include/|libsanitizer|compiler-rt|sysdeps/`)
	foreignGo = regexp.MustCompile(`^(?:panic$|internal/|go\.uber\.org/zap|(?:runtime|log|sync|testing|net|reflect|encoding|container|math|` +
		`bufio|bytes|strings|slices|sort|time)[./])|\.Panic[a-z]*$`)
	foreignJava = regexp.MustCompile(`^(?:javax?|jdk|sun|kotlin|scala|io\.(?:netty|grpc)|com\.(?:sun|google|fasterxml))\.`)
)

// readFrame reports whether a line is a frame of a stack that begins with its innermost one. own is nil unless that is in the user's code.
func readFrame(previous, s string) (own *model.Location, isFrame bool) {
	if m := goFrame.FindStringSubmatch(s); m != nil {
		call := goCall.FindStringSubmatch(previous)
		if call == nil || foreignGo.MatchString(call[1]) {
			return nil, true
		}
		return newOwnFrame(m[1], m[2], path.Base(call[1])), true
	}
	if m := javaFrame.FindStringSubmatch(s); m != nil {
		if foreignJava.MatchString(m[1]) {
			return nil, true
		}
		return newOwnFrame(m[2], m[3], m[1]), true
	}

	for _, frame := range []*regexp.Regexp{nativeFrame, nodeFrame} {
		if m := frame.FindStringSubmatch(s); m != nil {
			return newOwnFrame(m[2], m[3], m[1]), true
		}
	}
	return nil, false
}

// IsOfDependency reports whether the file of a frame belongs to a module, package or crate that the program depends on.
func IsOfDependency(file string) bool { return foreignFile.MatchString(file) }

// newOwnFrame returns nil for a file that is not the user's.
func newOwnFrame(file, line, function string) *model.Location {
	if foreignFile.MatchString(file) {
		return nil
	}
	return NewFrame(file, line, function)
}

// NewFrame keeps only the name of an absolute file, since its folders are those of another machine.
func NewFrame(file, line, function string) *model.Location {
	if path.IsAbs(file) {
		file = path.Base(file)
	}
	n, _ := strconv.Atoi(line) // digits; too many of them give no usable line either way
	return &model.Location{File: strings.TrimPrefix(file, "./"), Line: n, Function: function}
}

// A Stack is what the lines around an error add to it.
type Stack struct {
	Frame      *model.Location // the innermost in the user's code; may be nil
	EndsThread bool
}

const (
	// longestStack bounds the lines that are read for one error.
	longestStack = 100
	// frameGap is the greatest distance to the next frame. Go prints a blank line, the goroutine and the call before its first.
	frameGap = 4

	threadMark = "Exception in thread "
)

// unescape restores the lines of a stack that a logger has put into one field.
var unescape = strings.NewReplacer(`\n`, "\n", `\t`, "\t")

// FindStack reads the stack of the error at a line: above it in Python, and otherwise within it or below it.
// read returns "" outside the log.
func FindStack(line int64, read func(int64) string) Stack {
	if s, ok := findTraceback(line, read); ok {
		return s
	}

	lines := strings.Split(unescape.Replace(read(line)), "\n")

	// Before the first frame, Go may also print a signal and a second panic.
	for n, gap := int64(1), -2; gap < frameGap && n < longestStack; n++ {
		lines, gap = append(lines, read(line+n)), gap+1
		if _, isFrame := readFrame("", lines[len(lines)-1]); isFrame {
			gap = 0
		}
	}

	// A stack that Go prints while it recovers begins with the function that does so.
	s := Stack{EndsThread: strings.Contains(lines[0], threadMark)}
	raised := slices.IndexFunc(lines, func(l string) bool { return strings.Contains(l, "runtime/panic.go:") })
	for i := max(raised, 1); i < len(lines) && s.Frame == nil; i++ {
		s.Frame, _ = readFrame(lines[i-1], lines[i])
	}
	return s
}

// findTraceback reports whether a line ends a traceback of Python.
func findTraceback(line int64, read func(int64) string) (s Stack, ok bool) {
	for n, gap := int64(1), 0; gap < frameGap && n < longestStack; n++ {
		text := read(line - n)
		if strings.HasSuffix(text, pythonHead) {
			s.EndsThread = strings.Contains(read(line-n-1), threadMark)
			break
		}
		if pythonException.MatchString(text) { // the frames above are its own
			break
		}

		gap++
		if m := pythonFrame.FindStringSubmatch(text); m != nil {
			s.Frame, ok, gap = cmp.Or(s.Frame, newOwnFrame(m[1], m[2], m[3])), true, 0
		}
	}
	return s, ok
}
