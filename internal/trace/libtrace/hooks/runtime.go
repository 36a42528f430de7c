//go:build ignore

package hooks

import (
	"context"
	"os"
	"path/filepath"
	"reflect"
	"runtime/pprof"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"time"
	"unsafe"
)

// The race detector must not see this lock, which would order the program's goroutines and hide their races.
// What it guards is therefore used only in go:norace functions, and never through a map, append or copy, which are checked regardless.
var (
	raftdiagGuard     sync.Mutex
	raftdiagFiles     *raftdiagFile // the open ones
	raftdiagInstances uint64
	raftdiagPID       = os.Getpid()
)

func raftdiagLock()   { raftdiagHide(); raftdiagGuard.Lock() }
func raftdiagUnlock() { raftdiagGuard.Unlock(); raftdiagReveal() }

// A raftdiagFile is the trace of this process for one test.
type raftdiagFile struct {
	next        *raftdiagFile
	dir, path   string
	fd          uintptr
	seq         uint64
	room        int64 // bytes
	dumped      int   // bytes of stacks
	running     int   // nodes
	watches     *raftdiagWatch
	isEnded     bool
	isSimulated bool // its clock is that of testing/synctest
}

// A raftdiagNode is one instance of the library's node.
type raftdiagNode struct {
	id, instance uint64
	file         *raftdiagFile
	isStopped    bool
}

// raftdiagEnv bypasses os.Getenv, which takes a lock of package testing.
func raftdiagEnv(name string) string {
	value, _ := syscall.Getenv(name)
	return value
}

//go:linkname raftdiagLabels runtime/pprof.runtime_getProfLabel
func raftdiagLabels() unsafe.Pointer

// raftdiagLabel returns a profiler label of the goroutine. The type of the labels varies with Go's version, so it comes from a sample.
func raftdiagLabel(key string) (value string) {
	defer func() { _ = recover() }() // an unknown layout means no label
	if labels := raftdiagLabels(); labels != nil {
		sample := reflect.ValueOf(pprof.WithLabels(context.Background(), pprof.Labels())).Elem().FieldByName("val").Elem()
		text := reflect.NewAt(sample.Type().Elem(), labels).Interface().(interface{ String() string }).String()
		_, text, _ = strings.Cut(text, `"`+key+`":`)
		text, _ = strconv.QuotedPrefix(text)
		value, _ = strconv.Unquote(text)
	}
	return value
}

// raftdiagStart returns a new instance in the trace of the goroutine's test, or nil if there is no trace.
//
//go:norace
func raftdiagStart(id uint64) *raftdiagNode {
	// Parallel tests share the environment, so the label comes first. A child process has only the variable.
	dir := raftdiagLabel(raftdiagDirLabel)
	if dir == "" {
		dir = raftdiagEnv(raftdiagDirVariable)
	}

	mib, _ := strconv.ParseInt(raftdiagEnv("RAFTDIAG_TRACE_MIB"), 10, 32)
	if mib <= 0 {
		mib = 256
	}

	raftdiagLock()
	defer raftdiagUnlock()

	f := raftdiagFiles
	for f != nil && f.dir != dir {
		f = f.next
	}

	if f == nil {
		// A goroutine may start a node after its test has ended, and nothing would collect that file.
		if dir == "" || raftdiagExists(dir+"/"+raftdiagFinished) {
			return nil
		}
		path := dir + "/" + raftdiagPrefix + strconv.Itoa(raftdiagPID)
		fd, err := syscall.Open(path, syscall.O_WRONLY|syscall.O_APPEND|syscall.O_CREAT|syscall.O_CLOEXEC, 0666)
		if err != nil {
			return nil
		}
		f = &raftdiagFile{next: raftdiagFiles, dir: dir, path: path, fd: uintptr(fd), room: mib << 20}
		// The clock of testing/synctest starts in 2000.
		f.isSimulated = time.Now().UTC().Year() == 2000
		raftdiagFiles = f
	}

	raftdiagInstances++
	f.running++
	return &raftdiagNode{id: id, instance: raftdiagInstances, file: f}
}

// raftdiagExists copies path by concatenation, which the race detector does not check, because another goroutine may have made it.
func raftdiagExists(path string) bool {
	fd, err := syscall.Open((path + " ")[:len(path)], syscall.O_RDONLY|syscall.O_CLOEXEC, 0)
	if err == nil {
		_ = syscall.Close(fd)
	}
	return !os.IsNotExist(err)
}

// stop ends the watches of the node.
//
//go:norace
func (n *raftdiagNode) stop() {
	raftdiagLock()
	defer raftdiagUnlock()
	if !n.isStopped {
		n.isStopped = true
		n.file.running--
	}
}

// call writes the line of one call.
//
//go:norace
func (n *raftdiagNode) call(at raftdiagSite, op string, fields raftdiagJSON) {
	b := at.appendTo(make(raftdiagJSON, 0, len(fields)+200)).open().num("instance", n.instance).text("op", op)
	if op == "new" {
		program, _ := os.Executable()
		b = b.text("program", filepath.Base(program))
	}
	b = append(b, fields...)
	raftdiagLock()
	defer raftdiagUnlock()
	n.file.wakePulse()
	n.file.writeCall(n.id, b)
}

// writeCall completes a line. The lock must be held, so that times and numbers ascend.
//
//go:norace
func (f *raftdiagFile) writeCall(id uint64, rest raftdiagJSON) {
	isCut := f.room < 0
	if isCut {
		id, rest = 0, raftdiagJSON(nil).open().text("op", "cut")
	}

	b := raftdiagJSON(time.Now().UTC().AppendFormat(make(raftdiagJSON, 0, len(rest)+120).raw(`{"time":"`), time.RFC3339Nano))
	if id != 0 {
		b = b.raw(`","node":"`).uint(id)
	}

	f.seq++
	f.write(append(b.raw(`","kind":"call"`).num("seq", f.seq), rest...).raw("}}\n"))
	f.isEnded = f.isEnded || isCut
}

// write has no buffer, which a crash would lose. It bypasses os.File, whose lock the race detector sees.
//
//go:norace
func (f *raftdiagFile) write(p []byte) {
	fd := syscall.Stdin // for its type, which depends on the system
	*(*uintptr)(unsafe.Pointer(&fd)) = f.fd
	if f.isEnded {
		return
	}

	n, _ := syscall.Write(fd, p)
	f.room -= int64(n)
	if n == len(p) {
		return
	}

	// A trace may end early, but must have no gap. An empty file says so, since that needs no room on a full disk.
	f.isEnded = true
	if mark, err := syscall.Open(f.path+".failed", syscall.O_WRONLY|syscall.O_CREAT|syscall.O_CLOEXEC, 0666); err == nil {
		_ = syscall.Close(mark)
	}
}

//go:norace
func (f *raftdiagFile) close() {
	fd := syscall.Stdin
	*(*uintptr)(unsafe.Pointer(&fd)) = f.fd
	_ = syscall.Close(fd) // nothing is buffered
	f.isEnded = true
}
