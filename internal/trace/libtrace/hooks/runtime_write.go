//go:build ignore

// This file writes lines. There is no buffer, which a kill would lose, and no mapped file, whose faults would stop the program.
// The runtime's lock must be held throughout.

package hooks

import (
	"syscall"
	"time"
	"unsafe"

	"github.com/raftdiag/raftdiag/internal/trace/inject/host"
)

const (
	raftdiagLineSize = 1024 // of a buffer on the stack. Most lines fit, which spares two allocations for each call.
	raftdiagBlock    = 4096 // the unit in which file systems allocate
	raftdiagLastLine = 192  // bytes that are enough for the line that ends a recording
	raftdiagEnvelope = 320  // bytes that are enough for what writeCall adds to a line
)

// writeCall completes a line, and writes it to a segment that has room for it.
//
//go:norace
func (f *raftdiagFile) writeCall(id uint64, rest raftdiagJSON) {
	size := int64(len(rest)) + raftdiagEnvelope
	if !f.isEnded && !f.isInCheckpoint && f.segment.size+size > f.segmentLimit {
		f.rotate(size)
	}
	if f.isEnded {
		return
	}

	if err := f.writeLine(id, rest); err != nil {
		f.fail(err)
	}
}

//go:norace
func (f *raftdiagFile) writeLine(id uint64, rest raftdiagJSON) error {
	b := f.appendTime(make(raftdiagJSON, 0, raftdiagLineSize).raw(`{"time":"`))
	if id != 0 {
		b = b.raw(`","node":"`).uint(id)
	}
	b = b.raw(`","kind":"call"`).num("seq", f.seq+1)
	b = append(b, rest...).flag("checkpoint", f.isInCheckpoint).raw("}")

	// The last block of a recording always has room for a last line, which can thus be written to a full disk.
	const end = "}\n"
	for f.isRecording && !f.isEnded && -(f.segment.size+int64(len(b)+len(end)))&(raftdiagBlock-1) < raftdiagLastLine {
		b = append(b, ' ')
	}
	b = b.raw(end)

	if err := f.fd.write(b); err != nil {
		return err
	}
	f.seq++
	f.segment.size += int64(len(b))
	return nil
}

// now is monotonic in a recording, during which the host's clock may be set.
//
//go:norace
func (f *raftdiagFile) now() time.Time {
	switch {
	case f.seq == 0:
		return f.started
	case f.isRecording:
		return f.started.Add(time.Since(f.started))
	}
	return host.Now()
}

const raftdiagTimeLayout = "2006-01-02T15:04:05.000000000Z"

// appendTime formats the date only once a second.
//
//go:norace
func (f *raftdiagFile) appendTime(b raftdiagJSON) raftdiagJSON {
	now, text := f.now(), f.secondText
	if now.Unix() != f.second {
		time.Unix(now.Unix(), 0).UTC().AppendFormat(text[:0], raftdiagTimeLayout)
		f.second = now.Unix()
		f.secondText = text
	}

	for i, n := len(text)-2, now.Nanosecond(); n > 0; i, n = i-1, n/10 {
		text[i] = byte('0' + n%10)
	}
	return append(b, text[:]...)
}

// fail ends the trace with a gap. Without one, its nodes would seem to have died.
//
//go:norace
func (f *raftdiagFile) fail(cause error) {
	f.isEnded = true
	f.isInCheckpoint = false
	if f.isRecording {
		raftdiagWarn(cause.Error())
	}

	switch {
	case f.segment == nil:
	case f.isRecording:
		f.fd.truncate(f.segment.size)
		f.seq++
		_ = f.writeLine(0, raftdiagJSON(nil).open().text("op", "cut").text("error", cause.Error())) // the warning is all that is left
	default: // raftdiag run adds the gap. An empty file needs no room on a full disk.
		if mark, err := raftdiagCreate(f.segment.path+".failed", 0666); err == nil {
			mark.close()
		}
	}
}

func raftdiagWarn(reason string) {
	text := "raftdiag: warning: recording to " + raftdiagRecordDir + " has stopped: " + reason +
		" (hint: correct that, and restart the server to record again)\n"
	_, _ = syscall.Write(syscall.Stderr, []byte(text)) // unlike os.Stderr, this survives a closed pipe
}

// A raftdiagDescriptor bypasses os.File, whose lock the race detector sees. Its methods take the system's type from syscall.Stdin.
type raftdiagDescriptor uintptr

// raftdiagCreate refuses a file that exists, which may be another user's link.
func raftdiagCreate(path string, mode uint32) (raftdiagDescriptor, error) {
	for {
		fd, err := syscall.Open(path, syscall.O_WRONLY|syscall.O_APPEND|syscall.O_CREAT|syscall.O_EXCL|syscall.O_CLOEXEC, mode)
		if err != syscall.EINTR {
			return raftdiagDescriptor(fd), err
		}
	}
}

func (d raftdiagDescriptor) write(p []byte) error {
	fd := syscall.Stdin
	*(*raftdiagDescriptor)(unsafe.Pointer(&fd)) = d

	for len(p) > 0 {
		switch n, err := syscall.Write(fd, p); {
		case n > 0:
			p = p[n:]
		case err == nil:
			return syscall.EIO
		case err != syscall.EINTR:
			return err
		}
	}
	return nil
}

func (d raftdiagDescriptor) truncate(size int64) {
	fd := syscall.Stdin
	*(*raftdiagDescriptor)(unsafe.Pointer(&fd)) = d
	_ = syscall.Ftruncate(fd, size) // readers skip half a line
}

func (d raftdiagDescriptor) close() {
	fd := syscall.Stdin
	*(*raftdiagDescriptor)(unsafe.Pointer(&fd)) = d
	_ = syscall.Close(fd) // nothing is buffered
}
