//go:build ignore

package hooks

import (
	"context"
	"errors"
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

	"github.com/raftdiag/raftdiag/internal/trace/inject/host"
)

// Package libtrace sets these.
const (
	raftdiagRoot     = "" // the directory that locations are relative to, with a final slash
	raftdiagModule   = "" // what stands for it after -trimpath, likewise
	raftdiagPrefix   = "" // starts the name of each file that a process writes
	raftdiagFinished = "" // the file whose existence shows that a test is over
)

// The runtime's lock, and what it guards by the rules of package host.
var (
	raftdiagGuard     sync.Mutex
	raftdiagFiles     *raftdiagFile // the open ones
	raftdiagInstances uint64
	raftdiagRecording *raftdiagFile // also after it has stopped, so that it warns only once
)

// These do not change once the package is initialized.
var (
	raftdiagPID       = os.Getpid()
	raftdiagProgram   = raftdiagFindProgram()
	raftdiagRecordDir = raftdiagFindRecordDir()
)

func raftdiagFindProgram() string {
	path, _ := os.Executable() // the name only labels the trace
	return filepath.Base(path)
}

// raftdiagFindRecordDir returns an absolute path, since a server may change its directory. It returns "" under raftdiag run.
func raftdiagFindRecordDir() string {
	dir := host.Getenv(host.RecordVariable)
	if dir == "" || host.Getenv(host.DirVariable) != "" {
		return ""
	}
	if absolute, err := filepath.Abs(dir); err == nil {
		return absolute
	}
	return dir
}

func raftdiagLock() {
	host.RaceOff()
	raftdiagGuard.Lock()
}

func raftdiagUnlock() {
	raftdiagGuard.Unlock()
	host.RaceOn()
}

// A raftdiagFile is the trace of this process for one test, or its recording.
type raftdiagFile struct {
	next        *raftdiagFile
	dir         string
	firstID     uint64    // of its first node, which names its segments
	started     time.Time // the time of its first line
	isRecording bool      // no raftdiag run collects it
	isSimulated bool      // its clock is that of testing/synctest
	isEnded     bool

	oldest, segment     *raftdiagSegment // the ends of the ring
	limit, segmentLimit int64            // in bytes
	isInCheckpoint      bool
	keepsOwnFailure     bool
	keepsOtherFailure   bool

	fd         raftdiagDescriptor
	seq        uint64
	second     int64
	secondText [len(raftdiagTimeLayout)]byte

	nodes        *raftdiagNode // oldest first
	nodesEnd     **raftdiagNode
	runningNodes int

	watches          *raftdiagWatch
	stackBytes       int // of the dumps in this turn of the ring
	dumpedWait       int // the periods for which the work of the last dump had waited
	periodsSinceDump int
}

// A raftdiagNode is one instance of the library's node.
type raftdiagNode struct {
	next         *raftdiagNode
	id, instance uint64
	file         *raftdiagFile
	state        raftdiagState
	backlog      raftdiagBacklog
	isStopped    bool
	isCollected  bool // as garbage, without having been stopped
}

//go:norace
func (n *raftdiagNode) hasEnded() bool { return n.isStopped || n.isCollected }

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

// raftdiagStart returns a new instance in the recording or in the trace of the goroutine's test, or nil if there is neither.
//
//go:norace
func raftdiagStart(id uint64, state raftdiagState) *raftdiagNode {
	f := &raftdiagFile{firstID: id, limit: host.LimitMiB() << 20, isSimulated: host.IsClockSimulated(), second: -1}
	if raftdiagRecordDir != "" {
		f = f.openRecording()
	} else {
		f = f.openForTest()
	}

	raftdiagLock()
	defer raftdiagUnlock()
	if f == nil || f.isEnded {
		return nil
	}

	raftdiagInstances++
	n := &raftdiagNode{id: id, instance: raftdiagInstances, file: f, state: state}
	*f.nodesEnd = n
	f.nodesEnd = &n.next
	f.runningNodes++
	raftdiagUpdateNeed()
	return n
}

// openRecording returns the recording of the process. If there is none yet, f becomes it.
//
//go:norace
func (f *raftdiagFile) openRecording() *raftdiagFile {
	raftdiagLock()
	isFirst := raftdiagRecording == nil
	raftdiagUnlock()

	var err error
	if isFirst {
		f.oldest, err = raftdiagInherit(f.firstID)
	}
	if text := host.Getenv(host.LimitVariable); text != "" && host.ParseLimit(text) == 0 {
		err = errors.New(host.LimitVariable + " must be a positive number of MiB, not " + strconv.Quote(text))
	}

	raftdiagLock()
	defer raftdiagUnlock()
	if raftdiagRecording != nil {
		return raftdiagRecording
	}

	raftdiagRecording = f
	f.isRecording = true
	if err != nil {
		f.fail(err)
	} else {
		f.open(raftdiagRecordDir)
	}
	return f
}

// openForTest returns the trace of the goroutine's test, or nil. If the test has none yet, f becomes it.
//
//go:norace
func (f *raftdiagFile) openForTest() *raftdiagFile {
	// Parallel tests share the environment, so the label comes first. A child process has only the variable.
	dir := raftdiagLabel(host.DirLabel)
	if dir == "" || dir == host.Getenv(host.SuiteVariable) {
		dir = host.Getenv(host.DirVariable)
	}

	raftdiagLock()
	defer raftdiagUnlock()
	for other := raftdiagFiles; other != nil; other = other.next {
		if other.dir == dir {
			return other
		}
	}

	// A goroutine may start a node after its test has ended, and nothing would collect that file.
	if dir == "" || raftdiagExists(dir+"/"+raftdiagFinished) {
		return nil
	}
	f.open(dir)
	return f
}

// open starts the first segment. The lock must be held.
//
//go:norace
func (f *raftdiagFile) open(dir string) {
	f.dir = dir
	f.started = host.Now()
	f.rotate(0)

	if !f.isEnded {
		f.next = raftdiagFiles
		raftdiagFiles = f
	}
}

// raftdiagOwn returns a text that another goroutine may have made. The race detector checks append and copy, but not concatenation.
func raftdiagOwn(text string) string {
	if host.HasRaceDetector {
		return (text + " ")[:len(text)]
	}
	return text
}

func raftdiagExists(path string) bool {
	fd, err := syscall.Open(raftdiagOwn(path), syscall.O_RDONLY|syscall.O_CLOEXEC, 0)
	if err == nil {
		_ = syscall.Close(fd)
	}
	return !os.IsNotExist(err)
}

// stop ends the watches of the node. The lock must be held.
//
//go:norace
func (n *raftdiagNode) stop() {
	if !n.isStopped {
		n.isStopped = true
		n.file.runningNodes--
		raftdiagUpdateNeed()
	}
}

// call writes the line of one call.
func (n *raftdiagNode) call(at raftdiagSite, op string, fields raftdiagJSON) {
	line := n.appendCall(make(raftdiagJSON, 0, raftdiagLineSize), at, op, fields)

	raftdiagLock()
	defer raftdiagUnlock()
	n.write(line)
}

// appendCall prepares a line for write. The lock must not be held.
func (n *raftdiagNode) appendCall(b raftdiagJSON, at raftdiagSite, op string, fields raftdiagJSON) raftdiagJSON {
	return n.appendOp(at.appendTo(b), op, fields)
}

//go:norace
func (n *raftdiagNode) appendOp(b raftdiagJSON, op string, fields raftdiagJSON) raftdiagJSON {
	b = b.open().num("instance", n.instance).raw(`,"op":"`).raw(op).raw(`"`)
	if op == "new" {
		b = b.text("program", raftdiagProgram)
	}
	return append(b, fields...)
}

// write needs the lock, so that times and numbers ascend.
//
//go:norace
func (n *raftdiagNode) write(line raftdiagJSON) {
	raftdiagWakePulse()
	n.file.writeCall(n.id, line)
}

// repeat writes a call of a checkpoint. The lock must be held.
//
//go:norace
func (n *raftdiagNode) repeat(at raftdiagSite, op string, fields raftdiagJSON) {
	n.file.writeCall(n.id, n.appendOp(at.describe(nil), op, fields))
}
