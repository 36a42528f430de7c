package fetch

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"time"
)

// A Dir is a sink that writes one file per writer or object into a directory. Until the fetch is complete, the files stay in
// a hidden subdirectory that raftdiag does not read, because a truncated log would look like a node that died.
type Dir struct {
	path string
	work string // the hidden directory

	mu      sync.Mutex
	writers map[Writer]*file
	order   []*file // the writers' files, in order of first appearance
	objects []string
	pending int // bytes that are not yet in files
	records int
}

// A file buffers the newest lines of one writer.
type file struct {
	writer Writer
	path   string
	text   bytes.Buffer
	last   time.Time
}

const (
	maxFileBuffer  = 64 << 10 // bytes of one writer that are held in memory
	maxTotalBuffer = 64 << 20 // of all writers
)

// NewDir returns a sink that writes into the directory at path, which is made if
// it is missing. It must hold no files yet.
func NewDir(path string) (*Dir, error) {
	if err := os.MkdirAll(path, 0o777); err != nil {
		return nil, fmt.Errorf("create the output directory: %w", err)
	}

	entries, err := os.ReadDir(path)
	if err != nil {
		return nil, fmt.Errorf("read the output directory: %w", err)
	}

	for _, e := range entries {
		if !strings.HasPrefix(e.Name(), ".") {
			return nil,
				fmt.Errorf("%s is not empty: it contains %s (hint: choose a new directory; raftdiag analyze accepts several)", path, e.Name())
		}
	}

	work, err := os.MkdirTemp(path, ".partial-")
	if err != nil {
		return nil, fmt.Errorf("create a directory for unfinished files: %w", err)
	}
	return &Dir{path: path, work: work, writers: map[Writer]*file{}}, nil
}

// Line adds a record to the file of its writer.
func (d *Dir) Line(l Line) error {
	d.mu.Lock()
	defer d.mu.Unlock()

	f := d.writers[l.Writer]
	if f == nil {
		f = &file{writer: l.Writer, path: filepath.Join(d.work, fmt.Sprintf("%06d.log", len(d.order)))}
		d.writers[l.Writer] = f
		d.order = append(d.order, f)
	}

	text := withTimestamp(l)
	f.text.WriteString(text)
	f.text.WriteByte('\n')
	f.last = l.Time
	d.records++
	d.pending += len(text) + 1
	if f.text.Len() > maxFileBuffer {
		return d.flush(f)
	}
	if d.pending > maxTotalBuffer {
		return d.flushAll()
	}
	return nil
}

// flush appends a writer's buffer to its file.
func (d *Dir) flush(f *file) error {
	d.pending -= f.text.Len()
	return appendTo(f.path, &f.text)
}

func (d *Dir) flushAll() error {
	for _, f := range d.order {
		if err := d.flush(f); err != nil {
			return err
		}
	}
	return nil
}

// Object writes a file unchanged. It is safe for concurrent use.
func (d *Dir) Object(name string, modified time.Time, content io.Reader) error {
	parts := strings.Split(name, "/")
	for i, p := range parts {
		parts[i] = clean(p, false)
	}

	path := filepath.Join(parts...)
	d.mu.Lock()
	out, err := d.create(path)
	if err != nil { // one object has the name of another one's folder, or one name differs in case only
		path = strings.Join(parts, "_")
		for n := 2; ; n++ {
			if out, err = d.create(path); !errors.Is(err, fs.ErrExist) {
				break
			}
			path = fmt.Sprintf("%d_%s", n, strings.Join(parts, "_"))
		}
	}

	if err == nil {
		d.objects = append(d.objects, path)
	}

	d.mu.Unlock()
	if err != nil {
		return err
	}

	_, err = io.Copy(out, content)
	if err = errors.Join(err, out.Close()); err != nil {
		return err
	}
	return os.Chtimes(out.Name(), modified, modified)
}

func (d *Dir) create(path string) (*os.File, error) {
	path = filepath.Join(d.work, "objects", path)
	if err := os.MkdirAll(filepath.Dir(path), 0o777); err != nil {
		return nil, err
	}
	return os.OpenFile(path, os.O_CREATE|os.O_EXCL|os.O_WRONLY, 0o600) // the logs are not masked
}

// Counts returns the number of records or objects received, and the number of writers.
func (d *Dir) Counts() (records, writers int) {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.records + len(d.objects), len(d.order) + len(d.objects)
}

// Unfinished returns where the files are before Close.
func (d *Dir) Unfinished() string { return d.work }

// Close gives the files their final names and moves them into the directory. Do not call it after an error, since the files
// are then incomplete. It replaces no file that has appeared there meanwhile, as from another fetch.
func (d *Dir) Close() error {
	d.mu.Lock()
	defer d.mu.Unlock()

	if err := d.flushAll(); err != nil {
		return err
	}

	var writers []Writer
	for _, f := range d.order {
		writers = append(writers, f.writer)
	}

	for i, name := range FileNames(writers) {
		f := d.order[i]
		if !f.last.IsZero() {
			// raftdiag takes a missing year from the file's modification time.
			if err := os.Chtimes(f.path, f.last, f.last); err != nil {
				return err
			}
		}
		if err := moveNew(f.path, filepath.Join(d.path, name)); err != nil {
			return err
		}
	}

	if len(d.objects) > 0 {
		from := filepath.Join(d.work, "objects")
		entries, err := os.ReadDir(from)
		if err != nil {
			return err
		}
		for _, e := range entries {
			if err := moveNew(filepath.Join(from, e.Name()), filepath.Join(d.path, e.Name())); err != nil {
				return err
			}
		}
	}
	return os.RemoveAll(d.work)
}

// moveNew renames a file or a directory, unless the new name is taken.
func moveNew(from, to string) error {
	info, err := os.Lstat(from)
	if err != nil {
		return err
	}

	// Renaming a file replaces another, so its name is reserved first. Renaming a directory replaces nothing.
	if !info.IsDir() {
		reserved, err := os.OpenFile(to, os.O_CREATE|os.O_EXCL|os.O_WRONLY, 0o600)
		if err != nil {
			return fmt.Errorf("%w (hint: choose a new directory)", err)
		}
		reserved.Close()
	}
	return os.Rename(from, to)
}

// Discard removes the unfinished files.
func (d *Dir) Discard() error { return os.RemoveAll(d.work) }
