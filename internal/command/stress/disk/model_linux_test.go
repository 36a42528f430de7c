package disk

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"golang.org/x/sys/unix"
)

// Each file gets its own sequence of random changes, which its number seeds.
const (
	modelFiles = 400
	modelBytes = 6 * pageBytes
)

type changeKind int

const (
	writing changeKind = iota
	writingMapped
	truncating
	allocating
	reserving
	punching
	syncing
	changeKinds
)

type change struct {
	kind     changeKind
	from, to int
	value    byte
}

// drawChanges returns what a file has before the mount, and its changes.
func drawChanges(seed int) (old []byte, changes []change) {
	r := rand.New(rand.NewPCG(uint64(seed), 0))
	offset := func() int {
		if r.IntN(2) == 0 {
			return r.IntN(modelBytes/pageBytes) * pageBytes
		}
		return r.IntN(modelBytes)
	}

	old = resize(bytes.Repeat([]byte{0xff}, offset()), offset())
	for i := range 1 + r.IntN(8) {
		from := offset()
		changes = append(changes, change{changeKind(r.IntN(int(changeKinds))), from, from + 1 + offset()/2, byte(i + 1)})
	}
	return old, changes
}

func resize(data []byte, size int) []byte {
	resized := make([]byte, size)
	copy(resized, data)
	return resized
}

func isZero(data []byte) bool { return len(bytes.Trim(data, "\x00")) == 0 }

// A fileModel is a file as a process sees it, and as a power loss leaves it.
type fileModel struct {
	cached, durable []byte
	isTruncated     bool
}

func (m *fileModel) apply(c change) {
	fill := func(value byte) {
		for i := c.from; i < min(c.to, len(m.cached)); i++ {
			m.cached[i] = value
		}
	}

	switch c.kind {
	case writing:
		m.cached = resize(m.cached, max(len(m.cached), c.to))
		fill(c.value)
	case writingMapped:
		fill(c.value)
	case punching:
		fill(0)
	case truncating:
		m.setSize(c.from)
	case allocating:
		m.setSize(max(len(m.cached), c.to))
	case syncing:
		m.durable, m.isTruncated = slices.Clone(m.cached), false
	}
}

func (m *fileModel) setSize(size int) {
	shortened := min(size, len(m.durable))
	switch {
	case m.isTruncated:
	case size > len(m.cached):
		m.durable = resize(m.durable, size)
	case isZero(m.durable[shortened:]):
		m.durable = m.durable[:shortened]
	default:
		m.isTruncated = true
	}
	m.cached = resize(m.cached, size)
}

// changeFiles makes the changes of each file on the mount.
func changeFiles() {
	for seed := range modelFiles {
		f := must(os.OpenFile(fmt.Sprint(seed), os.O_RDWR, 0))
		_, changes := drawChanges(seed)
		for _, c := range changes {
			c.make(f)
		}
		check(f.Close())
	}
}

func (c change) make(f *os.File) {
	allocate := func(mode uint32) { check(unix.Fallocate(int(f.Fd()), mode, int64(c.from), int64(c.to-c.from))) }
	data := bytes.Repeat([]byte{c.value}, c.to-c.from)

	switch c.kind {
	case writing:
		must(f.WriteAt(data, int64(c.from)))
	case writingMapped:
		if size := int(must(f.Stat()).Size()); c.from < size {
			copy(must(unix.Mmap(int(f.Fd()), 0, size, unix.PROT_WRITE, unix.MAP_SHARED))[c.from:], data)
		}
	case truncating:
		check(f.Truncate(int64(c.from)))
	case allocating:
		allocate(0)
	case reserving:
		allocate(unix.FALLOC_FL_KEEP_SIZE)
	case punching:
		allocate(unix.FALLOC_FL_KEEP_SIZE | unix.FALLOC_FL_PUNCH_HOLE)
	case syncing:
		check(f.Sync())
	}
}

func TestUndoAgreesWithModel(t *testing.T) {
	dir := t.TempDir()
	for seed := range modelFiles {
		old, _ := drawChanges(seed)
		check(os.WriteFile(filepath.Join(dir, fmt.Sprint(seed)), old, 0o600))
	}

	cutPower(t, dir, "model")
	for seed := range modelFiles {
		old, changes := drawChanges(seed)
		m := fileModel{cached: old, durable: slices.Clone(old)}
		for _, c := range changes {
			m.apply(c)
		}

		if got := must(os.ReadFile(filepath.Join(dir, fmt.Sprint(seed)))); !bytes.Equal(got, m.durable) {
			t.Errorf("file %d of %d bytes, after %+v: got %d bytes, which are not the model's %d", seed, len(old), changes, len(got),
				len(m.durable))
		}
	}
}

const sparseBytes, fillBytes = 4 << 30, 4 << 20

// changeSparseFiles changes files that have a header and then a hole.
func changeSparseFiles() {
	open := func(name string) *os.File { return must(os.OpenFile(name, os.O_RDWR|os.O_CREATE, 0o600)) }
	data := bytes.Repeat([]byte{1}, fillBytes)

	check(open("truncated").Truncate(1))
	must(open("written").WriteAt(data, fillBytes))
	copy(must(unix.Mmap(int(open("mapped").Fd()), 0, fillBytes, unix.PROT_WRITE, unix.MAP_SHARED)), data)
	check(unix.Fallocate(int(open("punched").Fd()), unix.FALLOC_FL_KEEP_SIZE|unix.FALLOC_FL_PUNCH_HOLE, 0, sparseBytes))

	sized := open("sized")
	must(sized.Write(data))
	check(sized.Truncate(sparseBytes))
}

func TestHolesStayHoles(t *testing.T) {
	dir := t.TempDir()
	headers := map[string]string{"truncated": "old", "written": "old", "mapped": "old", "punched": "old"}
	for name, header := range headers {
		check(os.WriteFile(filepath.Join(dir, name), []byte(header), 0o600))
		check(os.Truncate(filepath.Join(dir, name), sparseBytes))
	}
	headers["sized"] = "\x00\x00\x00"

	cutPower(t, dir, "sparse")
	for name, want := range headers {
		f := must(os.Open(filepath.Join(dir, name)))
		defer f.Close()

		var info unix.Stat_t
		check(unix.Fstat(int(f.Fd()), &info))
		header := make([]byte, len(want))
		_, _ = f.Read(header) // the size tells if it is short

		const blockBytes = 512
		if string(header) != want || info.Size != sparseBytes || info.Blocks*blockBytes > fillBytes/4 {
			t.Errorf("%s: got %q, %d bytes and %d blocks", name, header, info.Size, info.Blocks)
		}
	}
}
