package journal

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/parser/intake"
)

// Files are those among which a journal and its logs are found. Each may have been compressed since the run.
type Files interface {
	// Name returns the name under which a clean path is known, or the empty string if there is no such file.
	Name(path string) string
	// List returns the names of the files in a folder, sorted.
	List(folder string) []string
	Open(name string) (io.ReadCloser, error)
}

// Disk has the files of the file system.
var Disk Files = disk{}

type disk struct{}

func (disk) Name(path string) string {
	// Reading a pipe would take its first bytes from the parser.
	if info, err := os.Stat(path); err == nil && !info.Mode().IsRegular() {
		return ""
	}
	if _, err := os.Lstat(path); err != nil {
		return ""
	}
	return path
}

func (disk) List(folder string) (names []string) {
	entries, _ := os.ReadDir(folder) // most runs have no trace
	for _, e := range entries {
		names = append(names, filepath.Join(folder, e.Name()))
	}
	return names
}

func (disk) Open(name string) (io.ReadCloser, error) { return os.Open(name) }

// endings are those that a compressor adds to a name. The plain file comes first, since gzip -k leaves both.
var endings = []string{"", ".gz", ".zst", ".zstd", ".xz", ".bz2"}

// locate returns the name of the file at path, compressed or not, or the empty string.
func locate(files Files, path string) string {
	for _, ending := range endings {
		if name := files.Name(path + ending); name != "" {
			return name
		}
	}
	return ""
}

// HasName reports whether a path has the name of a journal, compressed or not.
func HasName(path string) bool {
	ending, ok := strings.CutPrefix(filepath.Base(path), FileName)
	return ok && slices.Contains(endings, ending)
}

// LogOf returns the name of a node's log. If that is missing, it is the name that the run gave it.
func (j *Journal) LogOf(node string) string {
	path := LogOf(filepath.Dir(j.path), node)
	if name := locate(j.files, path); name != "" {
		return name
	}
	return path
}

// FindIn returns the path of the journal that an input is or contains, or the empty string. Another program's file of that name is
// none. files are the [Disk], or those of an archive.
//
// One that cannot be read is an error, since the logs alone may look healthy after a run that lost writes.
func FindIn(files Files, input string) (string, error) {
	dir := input
	if HasName(input) {
		dir = filepath.Dir(input)
	}

	// An input that is itself missing or unreadable is reported with the logs.
	path := locate(files, filepath.Join(dir, FileName))
	if path == "" {
		return "", nil
	}

	head, err := readHead(files, path)
	if errors.Is(err, os.ErrPermission) {
		return "", fmt.Errorf("%w (hint: only the user who ran raftdiag stress may read its journal; or pass only the logs)", err)
	} else if err != nil {
		return "", fmt.Errorf("read %s: %w (hint: copy the journal again, or pass only the logs)", path, err)
	}

	var header struct{ Schema string }
	switch {
	case json.NewDecoder(bytes.NewReader(head)).Decode(&header) == nil && strings.HasPrefix(header.Schema, schemaFamily):
		return path, nil
	case isDamaged(head):
		return "", fmt.Errorf("read %s: the first line is missing or damaged (hint: copy the journal again, or pass only the logs)", path)
	}
	return "", nil
}

func readHead(files Files, path string) ([]byte, error) {
	file, err := open(files, path)
	if err != nil {
		return nil, err
	}
	defer file.Close()

	return io.ReadAll(io.LimitReader(file, longestLine))
}

// open returns the text of a file, which may be compressed.
func open(files Files, name string) (io.ReadCloser, error) {
	file, err := files.Open(name)
	if err != nil {
		return nil, err
	}

	const longestMagic = 16
	in := bufio.NewReader(file)
	head, _ := in.Peek(longestMagic) // an error recurs when the text is read

	text, err := intake.Unpack(in, intake.PackingOf(head))
	if err != nil {
		return nil, errors.Join(err, file.Close())
	}
	return unpacked{text, file}, nil
}

// unpacked is the text of a file, and closes both.
type unpacked struct {
	io.ReadCloser
	file io.Closer
}

func (u unpacked) Close() error { return errors.Join(u.ReadCloser.Close(), u.file.Close()) }

// ownRecord matches a part of a record that other programs do not write.
var ownRecord = regexp.MustCompile(`"schema":"` + schemaFamily + `|"what":"[a-z-]+","(?:processes|step|outcome)":`)

// isDamaged reports whether a file without a header is a journal all the same.
// A full disk or a power loss leaves its first bytes, or zeros.
func isDamaged(head []byte) bool {
	return bytes.HasPrefix([]byte(`{"schema":"`+schemaFamily), bytes.TrimRight(head, "\x00\n")) || ownRecord.Match(head)
}
