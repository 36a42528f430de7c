package main

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"math"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"sync/atomic"

	"github.com/raftdiag/raftdiag/internal/base/overwrite"
	"github.com/raftdiag/raftdiag/internal/base/process/abort"
	"github.com/raftdiag/raftdiag/internal/base/process/exit"
	"github.com/raftdiag/raftdiag/internal/base/process/spool"
	"github.com/raftdiag/raftdiag/internal/base/process/stream"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/command/analysis"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report"
)

const (
	keepOff      = "off"     // the value of --keep-input that keeps nothing
	keptBytes    = 256 << 20 // of the newest input, for a copy in the cache folder
	keptFiles    = 3         // in the cache folder
	keptPrefix   = "pipe-"
	keptFileMode = 0o600
)

// A keptInput copies standard input, so that its quoted lines can be opened after the pipe has ended. The copy has no name until it is
// saved, so nothing stays behind however the process ends.
type keptInput struct {
	in     io.Reader
	path   string // chosen by the user, or empty
	tail   *spool.Tail
	inputs overwrite.Inputs

	reading sync.Mutex // keeps the copy in order if a read of the parser is still pending when readRest begins
	isAtEnd atomic.Bool

	mu      sync.Mutex // guards the fields below
	whole   spool.LineWriter
	lines   int64
	isEnded bool
}

// checkKeepInput rejects a value of --keep-input that cannot work, before any input is read.
func checkKeepInput(path string, inputs overwrite.Inputs, outs []output) error {
	switch {
	case path == "" || path == keepOff:
		return nil
	case !slices.ContainsFunc(inputs.Logs, isStdin):
		return exit.Usagef("--keep-input %s: no input is standard input", path)
	}

	if info, err := os.Stat(path); err == nil && !info.Mode().IsRegular() {
		return exit.Usagef("--keep-input %s: not a regular file", path)
	}
	if info, err := os.Stat(filepath.Dir(path)); err != nil || !info.IsDir() {
		return exit.Usagef("--keep-input %s: there is no directory %s", path, filepath.Dir(path))
	}

	isOutput := func(o output) bool { return o.path != "" && overwrite.IsSame(o.path, path) }
	if slices.ContainsFunc(outs, isOutput) || ownStream(path) != nil {
		return exit.Usagef("--keep-input %s: an output would overwrite the kept input (hint: choose another path)", path)
	}
	return inputs.Check("--keep-input "+path, path)
}

func isStdin(input string) bool { return input == "-" || strings.HasSuffix(input, "=-") }

// keepInput starts to copy the standard input of q, which it replaces. It returns nil if nothing is to be kept. Without a path, that
// is the case unless someone reads the screen of a pipe.
func keepInput(q *analysis.Query, path string, isOnTerminal bool) (*keptInput, error) {
	isWanted := isOnTerminal && q.Redactor == nil && !isRegularFile(q.Stdin)
	if path == keepOff || !slices.ContainsFunc(q.Inputs, isStdin) || path == "" && !isWanted {
		return nil, nil
	}

	// A pipe has no other copy, so a user who asks for one gets all of it.
	limit := int64(keptBytes)
	if path != "" {
		limit = math.MaxInt64
	}

	tail, err := spool.NewTail("", limit)
	if err != nil {
		return nil, err
	}
	k := &keptInput{in: q.Stdin, path: path, tail: tail, whole: spool.LineWriter{To: tail}}
	k.inputs = overwrite.Inputs{Logs: q.Inputs, Stdin: q.Stdin, Files: q.FormatFiles}
	q.Stdin = k
	return k, nil
}

// showsScreen reports whether one of the outputs is text on a terminal.
func showsScreen(outs []output, stdout io.Writer) bool {
	return stream.IsTerminal(stdout) && (toStdout(outs, "summary") || toStdout(outs, "text"))
}

func (k *keptInput) Read(b []byte) (int, error) {
	k.reading.Lock()
	defer k.reading.Unlock()

	n, err := k.in.Read(b)
	if err != nil {
		k.isAtEnd.Store(true)
	}

	k.mu.Lock()
	defer k.mu.Unlock()
	if !k.isEnded {
		k.whole.Add(b[:n])
		k.lines += int64(bytes.Count(b[:n], []byte("\n")))
	}
	return n, err
}

// readRest copies what the parser has left unread, until the input or ctx ends, if the user has asked for the copy. refusal is
// the error that stopped the parser, or nil. k may be nil.
func (k *keptInput) readRest(ctx context.Context, refusal error, w io.Writer) {
	if k == nil || k.path == "" || k.isAtEnd.Load() || ctx.Err() != nil {
		return
	}
	if refusal != nil {
		fmt.Fprintln(w, "raftdiag: the input cannot be diagnosed; --keep-input reads it to its end, or until Ctrl-C")
	}

	done := make(chan struct{})
	go func() {
		defer abort.ExitOnPanic()
		defer close(done)
		_, _ = io.Copy(io.Discard, k) // after an error, the copy has all that could be read
	}()

	select {
	case <-done:
	case <-ctx.Done():
	}
}

// saveAfterError saves the copy if the user has asked for it, and says so on w. k may be nil.
func (k *keptInput) saveAfterError(w io.Writer) {
	if _, err := k.saveFor(&model.Report{}, nil, w); err != nil {
		fmt.Fprintf(w, "raftdiag: warning: %s\n", report.Safe(err.Error()))
	}
}

// discard deletes the copy. k may be nil.
func (k *keptInput) discard() {
	if k != nil {
		k.end()
		k.tail.Close()
	}
}

// end stops the copying. After an interrupt, a read may still be waiting for the pipe.
func (k *keptInput) end() {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.whole.End()
	k.isEnded = true
}

// saveFor saves the copy if the user has asked for it, or the report has a finding. It says so on w, and returns the inputs with the
// file in place of standard input. k may be nil.
func (k *keptInput) saveFor(r *model.Report, inputs []string, w io.Writer) ([]string, error) {
	hasFinding := r.Answer != nil && r.Answer.State != model.Fine
	if k == nil || k.path == "" && !hasFinding {
		return inputs, nil
	}

	path, err := k.save()
	switch {
	case err != nil && k.path != "":
		return nil, fmt.Errorf("--keep-input: %w", err)
	case err != nil:
		fmt.Fprintf(w, "raftdiag: warning: the input is not kept: %s\n", report.Safe(err.Error()))
		return inputs, nil
	case k.tail.IsCut:
		fmt.Fprintf(w, "raftdiag: the last %s of the input are kept in %s\n", phrase.Bytes(k.tail.Reader().Size()), report.Safe(path))
	default:
		fmt.Fprintf(w, "raftdiag: the input is kept in %s\n", report.Safe(path))
	}

	inputs = slices.Clone(inputs)
	for i, in := range inputs {
		if isStdin(in) {
			inputs[i] = strings.TrimSuffix(in, "-") + path
		}
	}
	return inputs, nil
}

// save writes the copy to a file that only its user can read. Lines that were dropped become empty ones, so that the others keep
// their numbers.
func (k *keptInput) save() (path string, err error) {
	k.end()
	if k.tail.Err != nil {
		return "", k.tail.Err
	}

	f, err := k.create()
	if err != nil {
		return "", err
	}
	defer func() { err = errors.Join(err, f.Close()) }()

	if err := f.Chmod(keptFileMode); err != nil { // it may have existed
		return "", err
	}

	var kept lineCounter
	if _, err := io.Copy(&kept, k.tail.Reader()); err != nil {
		return "", err
	}
	_, err = io.Copy(f, io.MultiReader(io.LimitReader(newlines{}, k.lines-int64(kept)), k.tail.Reader()))
	return f.Name(), err
}

// create opens the file for the copy. It replaces only one that the user has named.
func (k *keptInput) create() (*os.File, error) {
	if k.path != "" {
		return os.OpenFile(k.path, os.O_WRONLY|os.O_CREATE|os.O_TRUNC, keptFileMode)
	}

	path, err := makeRoomInCache(k.inputs)
	if err != nil {
		return nil, err
	}
	return overwrite.Create(path, keptFileMode)
}

// keptName matches the names that makeRoomInCache gives. A copy that the user has renamed is no longer ours to delete.
var keptName = regexp.MustCompile(`^` + keptPrefix + `[g-z]{8}\.log$`)

// makeRoomInCache returns the path for a new copy, after it has deleted all but the newest of the others. It deletes no input.
func makeRoomInCache(inputs overwrite.Inputs) (string, error) {
	cache, err := os.UserCacheDir()
	if err != nil {
		return "", err
	}
	dir := filepath.Join(cache, "raftdiag")
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return "", err
	}

	entries, err := os.ReadDir(dir)
	if err != nil {
		return "", err
	}
	var copies []os.FileInfo
	for _, e := range entries {
		if info, err := e.Info(); err == nil && keptName.MatchString(e.Name()) && info.Mode().IsRegular() {
			copies = append(copies, info)
		}
	}

	slices.SortFunc(copies, func(a, b os.FileInfo) int {
		return cmp.Or(b.ModTime().Compare(a.ModTime()), cmp.Compare(a.Name(), b.Name()))
	})
	for _, old := range copies[min(len(copies), keptFiles-1):] {
		if path := filepath.Join(dir, old.Name()); inputs.Check("--keep-input", path) == nil {
			_ = os.Remove(path) // another run may have removed it
		}
	}

	// A digit in the name of a log could be taken for the ID of its node.
	name := make([]byte, 8)
	for i := range name {
		name[i] = byte('g' + rand.IntN('z'-'g'+1))
	}
	return filepath.Join(dir, keptPrefix+string(name)+".log"), nil
}

type lineCounter int64

func (c *lineCounter) Write(b []byte) (int, error) {
	*c += lineCounter(bytes.Count(b, []byte("\n")))
	return len(b), nil
}

// newlines is an endless reader of empty lines.
type newlines struct{}

func (newlines) Read(b []byte) (int, error) {
	for i := range b {
		b[i] = '\n'
	}
	return len(b), nil
}
