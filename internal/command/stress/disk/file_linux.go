package disk

import (
	"bytes"
	"errors"
	"io"
	"os"
	"syscall"

	"golang.org/x/sys/unix"
)

const (
	pageBytes = 4096

	// zeroPageBytes is what a page of zeros costs. Many logs are allocated in advance.
	zeroPageBytes = 64
)

var zeroPage = make([]byte, pageBytes)

// A file is one that was changed or synced, with what it takes to return to its content at its last sync.
//
// A size that ftruncate or fallocate gives it is kept, as its creation is. The exception is a truncation that removes synced data. That
// is undone, and so are all later sizes, since a file system never keeps those without the truncation.
type file struct {
	*os.File
	room      *int // what is left of the memory for all files of its disk
	wasSynced bool

	// These describe the changes since its last sync, and count only if there are any.
	writes      int
	syncedSize  int64            // of the content to which it returns
	size        int64            // at least syncedSize; the rest is a hole
	isTruncated bool             // it has lost synced data in that way
	pages       map[int64][]byte // what they have replaced, by offset; nil for zeros
	kept        int              // the memory for those
}

// prepareWrite precedes a write to a range.
func (f *file) prepareWrite(from, to int64) {
	if f.remember(f.keepPages, from, to) {
		f.writes++
	}
}

// prepareZeroing precedes a call that turns a range into zeros or a hole.
func (f *file) prepareZeroing(from, to int64) {
	if f.remember(f.keepData, from, to) {
		f.writes++
	}
}

// prepareTruncation precedes a call that sets the size.
func (f *file) prepareTruncation(size int64) {
	if old := f.readSize(); size < old && f.remember(f.keepData, size, old) && f.hasSyncedDataFrom(size) {
		f.isTruncated = true
		f.writes++
	}
}

// keepSize follows a call that may have changed the size from old, and is no write.
func (f *file) keepSize(old int64) {
	switch size := f.readSize(); {
	case f.isTruncated:
	case size > old:
		f.size = size
	case size < old: // unsynced appends below that size are undone as usual, and leave no zeros
		f.size, f.syncedSize = min(f.size, size), min(f.syncedSize, size)
	}
}

func (f *file) readSize() int64 {
	size, _ := f.Seek(0, io.SeekEnd) // that cannot fail for a regular file
	return size
}

// remember calls keep for the synced part of a range. If it returns false, the coming change counts as written back.
func (f *file) remember(keep func(from, to int64) bool, from, to int64) bool {
	if f.writes > 0 && keep(from, min(to, f.syncedSize)) {
		return true
	}

	// Without the earlier changes, there may be room for this one.
	f.forget()
	f.syncedSize = f.readSize()
	f.size = f.syncedSize
	if keep(from, min(to, f.syncedSize)) {
		return true
	}

	f.forget()
	return false
}

// keepPages reports whether it has kept each page of a range.
func (f *file) keepPages(from, to int64) bool {
	for at := from - from%pageBytes; at < to && from < to; at += pageBytes {
		if _, isKept := f.pages[at]; isKept {
			continue
		}

		page, cost := make([]byte, pageBytes), pageBytes
		if _, err := f.ReadAt(page, at); err != nil && !errors.Is(err, io.EOF) {
			return false
		}
		if bytes.Equal(page, zeroPage) {
			page, cost = nil, zeroPageBytes
		}
		if cost > *f.room {
			return false
		}

		f.pages[at] = page
		f.kept += cost
		*f.room -= cost
	}
	return true
}

// keepData is keepPages for a change that leaves only zeros. It skips holes, which may have gigabytes.
func (f *file) keepData(from, to int64) bool {
	for from < to {
		data, err := f.Seek(from, unix.SEEK_DATA)
		if err != nil {
			return errors.Is(err, unix.ENXIO) // the rest is a hole
		}

		hole, err := f.Seek(data, unix.SEEK_HOLE)
		if err != nil || !f.keepPages(data, min(hole, to)) {
			return false
		}
		from = hole
	}
	return true
}

// hasSyncedDataFrom reports whether the kept pages have any synced byte at or after an offset that is not zero.
func (f *file) hasSyncedDataFrom(offset int64) bool {
	for at, page := range f.pages {
		from, to := max(offset-at, 0), min(f.syncedSize-at, int64(len(page)))
		if from < to && !bytes.Equal(page[from:to], zeroPage[from:to]) {
			return true
		}
	}
	return false
}

// forget makes the changes permanent.
func (f *file) forget() {
	*f.room += f.kept
	f.writes, f.kept, f.isTruncated = 0, 0, false
	clear(f.pages)
}

func (f *file) isDeleted() bool {
	info, err := f.Stat()
	return err == nil && info.Sys().(*syscall.Stat_t).Nlink == 0
}

func (f *file) undo() error {
	for at, page := range f.pages {
		if err := f.restorePage(at, page); err != nil {
			return err
		}
	}

	if err := f.Truncate(f.syncedSize); err != nil {
		return err
	}
	return f.Truncate(f.size)
}

func (f *file) restorePage(at int64, page []byte) error {
	if page == nil {
		err := unix.Fallocate(int(f.Fd()), unix.FALLOC_FL_PUNCH_HOLE|unix.FALLOC_FL_KEEP_SIZE, at, pageBytes)
		if !errors.Is(err, unix.EOPNOTSUPP) {
			return os.NewSyscallError("fallocate", err)
		}
		page = zeroPage // not every file system has holes
	}

	_, err := f.WriteAt(page, at)
	return err
}
