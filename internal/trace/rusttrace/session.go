// Package rusttrace traces programs on raft-rs and openraft without changing their source.
//
// A [Session] links the raftdiag binary under two more names, which [RunTool] serves. As RUSTC_WRAPPER (rustc.go), it compiles
// a copy of the library with the hooks of hooks/ (library.go, raftrs.go, openraft.go). As cargo, first in PATH, it keeps that
// build apart from the plain one (cargo.go, config.go, workspace.go). Each traced process writes its own files, and
// [Session.Collect] splits the files by test (collect.go, openraft_log.go).
package rusttrace

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/process/abort"
	"github.com/raftdiag/raftdiag/internal/trace/inject/host"
	"github.com/raftdiag/raftdiag/internal/trace/inject/segment"
	"github.com/raftdiag/raftdiag/internal/trace/leftover"
	"github.com/raftdiag/raftdiag/internal/trace/shim"
)

const (
	dirVariable         = leftover.RustDirVariable // where the hooks write: the session's directory, or testsDir in it
	sessionVariable     = "RAFTDIAG_RUST_SESSION"  // the session's directory, where dirVariable is empty
	limitVariable       = host.LimitVariable       // the size cap for each process; the user may set it
	hooksVariable       = "RAFTDIAG_HOOKS"         // see hooksVersion
	nextWrapperVariable = "RAFTDIAG_NEXT_WRAPPER"  // the rustc wrapper that cargo would have used
	ownWrapperVariable  = "RAFTDIAG_OWN_WRAPPER"   // the user's RUSTC_WRAPPER, if that is set
	separateVariable    = "RAFTDIAG_SEPARATE"      // see isBuildSeparate
)

// The content of a session's directory, besides the traces. The tools report through files, because cargo would replay their
// standard error in later builds.
const (
	toolDir      = "bin"
	testsDir     = "tests" // the traces of tests, and of the processes that they start
	testNotes    = "test-commands"
	warningNotes = "warnings"
	rootNotes    = "workspaces"
	targetNotes  = "targets"
	installNotes = "installs" // the folders into which cargo install has put programs
)

// A Session traces one command.
type Session struct {
	Args []string // the command to run
	Env  []string // to add to its environment

	IsInterrupted bool // a signal has ended the command, which explains a missing trace; set it before Warnings

	dir            string
	began          time.Time
	onlyBuilds     bool // the command is not meant to write a trace
	hasFailedWrite bool
}

// ErrLimit is the error of Prepare for an invalid size cap.
var ErrLimit = errors.New(limitVariable + " must be a positive number of MiB")

// limitText returns the size cap as the user has given it, or the default.
func limitText() string { return cmp.Or(os.Getenv(limitVariable), strconv.Itoa(host.DefaultLimitMiB)) }

// IsCargo reports whether a command is cargo or one of its plugins.
func IsCargo(args []string) bool { return strings.HasPrefix(shim.Name(args[0])+"-", "cargo-") }

// Prepare sets up tracing for a command. self is a program that calls RunTool.
func Prepare(self string, args []string) (*Session, error) {
	limit := limitText()
	if n, err := strconv.ParseUint(limit, 10, 32); err != nil || n == 0 {
		return nil, fmt.Errorf("%w, not %q", ErrLimit, limit)
	}

	dir, err := abort.MkdirTemp("raftdiag-rust-*")
	if err == nil {
		dir, err = filepath.Abs(dir)
	}
	if err != nil {
		return nil, err
	}
	abort.Claim(dir)

	s := &Session{Args: slices.Clone(args), dir: dir, began: time.Now()}
	s.onlyBuilds = shim.Name(args[0]) == shimName && parseCargo(args[1:]).onlyBuilds()
	if err := s.linkTools(self); err != nil {
		return nil, errors.Join(err, s.Close())
	}

	var command cargoCommand // a cargo that is named by another path does not pass through the shim
	if IsCargo(args) {
		command = parseCargo(args[1:])
	}

	s.Env = append(command.wrapperEnv(dir),
		dirVariable+"="+dir,
		host.RecordVariable+"="+dir,
		limitVariable+"="+limit,
		hooksVariable+"="+hooksVersion(),
		"PATH="+filepath.Join(dir, toolDir)+string(os.PathListSeparator)+os.Getenv("PATH"),
		"CARGO_CACHE_RUSTC_INFO=0") // each cargo then calls the wrapper before it builds
	return s, nil
}

// RecordingEnv is Env for a command whose programs are to record to a folder of their own, and not to the session's.
func (s *Session) RecordingEnv() []string {
	return append(slices.Clone(s.Env), dirVariable+"=", sessionVariable+"="+s.dir)
}

// BuildWarnings says which libraries were built without hooks.
func (s *Session) BuildWarnings() []string { return s.notes(warningNotes) }

// linkTools fills the session's directory, and points the command at the shim if it is cargo.
func (s *Session) linkTools(self string) error {
	tools := filepath.Join(s.dir, toolDir)
	err := errors.Join(
		os.Mkdir(tools, 0o777),
		os.Mkdir(filepath.Join(s.dir, testsDir), 0o777),
		shim.Link(self, shim.Path(tools, wrapperName)))

	cargo := realCargo()
	if cargo == "" {
		return err
	}

	if s.Args[0] == shimName || s.Args[0] == cargo { // the command itself is looked up in our PATH
		s.Args[0] = shim.Path(tools, shimName)
	}
	return errors.Join(err, shim.Link(self, shim.Path(tools, shimName)))
}

// Close removes the tools and the traces that were not collected.
func (s *Session) Close() error { return abort.RemoveAll(s.dir) }

// sessionDir returns the directory of the session that a tool runs in, or "".
func sessionDir() string {
	return cmp.Or(strings.TrimSuffix(os.Getenv(dirVariable), string(filepath.Separator)+testsDir), os.Getenv(sessionVariable))
}

// note appends a line to a file of the session. A failure must not fail the build.
func note(file, text string) {
	if dir := sessionDir(); dir != "" {
		if f, err := os.OpenFile(filepath.Join(dir, file), os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o666); err == nil {
			fmt.Fprintln(f, strings.ReplaceAll(text, "\n", " "))
			f.Close()
		}
	}
}

// notes returns the distinct lines that note wrote.
func (s *Session) notes(file string) (lines []string) {
	for line := range strings.SplitSeq(readText(s.dir, file), "\n") {
		if line != "" && !slices.Contains(lines, line) {
			lines = append(lines, line)
		}
	}
	return lines
}

// files returns the traces with one of the extensions, sorted by name.
func (s *Session) files(extensions ...string) []string {
	paths := append(filesIn(s.dir, extensions...), filesIn(filepath.Join(s.dir, testsDir), extensions...)...)
	slices.SortFunc(paths, func(a, b string) int { return strings.Compare(filepath.Base(a), filepath.Base(b)) })
	return paths
}

// filesIn is files for one directory.
func filesIn(dir string, extensions ...string) (paths []string) {
	entries, _ := os.ReadDir(dir) // without entries there are no traces
	for _, e := range entries {
		if slices.Contains(extensions, filepath.Ext(e.Name())) {
			paths = append(paths, filepath.Join(dir, e.Name()))
		}
	}
	return paths
}

// HasTrace reports whether a process has written a trace.
func (s *Session) HasTrace() bool { return len(s.files(callsExtension, logExtension)) > 0 }

// HasWrapped reports whether older calls have been removed, which may be all those of some tests.
func (s *Session) HasWrapped() bool { return segment.HasWrapped(s.files(callsExtension)) }

// CanRecord reports whether a traced program records without a session, as one on openraft does not.
func CanRecord(program string) bool { return fileContains(program, host.RecordVariable) }

// RanRust reports whether the command built a workspace or ran a traced program.
func (s *Session) RanRust() bool { return len(s.notes(rootNotes)) > 0 || s.HasTrace() }

// Root returns the directory that the locations in the traces are relative to, or "" if no workspace has a library.
func (s *Session) Root() string {
	for _, root := range slices.Backward(s.notes(rootNotes)) {
		if len(lockedLibraries(readText(root, "Cargo.lock"))) > 0 {
			return root
		}
	}
	return ""
}

// Warnings explains what was not traced.
func (s *Session) Warnings() []string {
	warnings := s.BuildWarnings()
	switch {
	case s.hasFailedWrite: // MarkGaps has said so
		return warnings
	case slices.ContainsFunc(s.files(callsExtension, logExtension), func(path string) bool { return cutLine(path) != "" }):
		return append(warnings, fmt.Sprintf("a trace was cut at %s MiB, so later events are missing (hint: run fewer tests, or raise %s)",
			limitText(), limitVariable))
	case s.HasWrapped():
		return append(warnings, segment.WrapWarning())
	case s.HasTrace(), s.IsInterrupted, len(warnings) > 0:
		return warnings
	case !s.RanRust():
		return []string{"no trace was written: the command built no cargo workspace and started no traced program " +
			"(hint: build it with raftdiag run --trace -- cargo build)"}
	case s.Root() == "":
		return []string{"no trace was written: no Cargo.lock of the command lists raft-rs or openraft"}
	case s.onlyBuilds:
		return nil
	}

	return []string{"no trace was written: no process called RawNode::new or openraft's Raft::new " +
		"(hint: nodes must run on this machine and inherit the environment)"}
}

// cutLine returns the last line of a trace that has reached the size cap, or "".
func cutLine(path string) string {
	f, err := os.Open(path)
	if err != nil {
		return ""
	}
	defer f.Close()

	tail := make([]byte, 256)                    // longer than either kind of cut line
	_, _ = f.Seek(-int64(len(tail)), io.SeekEnd) // a shorter file is read from its start
	n, _ := f.Read(tail)

	text := strings.TrimSpace(string(tail[:n]))
	line := text[strings.LastIndexByte(text, '\n')+1:]
	if strings.HasPrefix(line, "cut ") || strings.Contains(line, `"op":"cut"`) {
		return line
	}
	return ""
}
