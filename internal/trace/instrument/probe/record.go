// Package probe is the code that runs inside a traced program. It appends raw records to a file and interprets nothing.
//
// Package instrument copies these files into the user's packages, with the prefix raftdiag on every top-level name.
// They must therefore compile as Go 1.15 and import only the standard library.
//
// The race detector must see neither the probes' synchronization, which would hide the program's races, nor their memory
// accesses. Shared state is used only between acquire and release, in go:norace functions, and never through a map,
// append or copy, which the runtime checks regardless.
package probe

import (
	"encoding/binary"
	"os"
	"path/filepath"
	"reflect"
	"runtime"
	"strconv"
	"sync"
	"syscall"
	"time"
)

// The kinds of records, with their values. A record is a count, followed by that many varints: the kind, the site,
// the node's incarnation, the goroutine or 0, the time, and the values.
const (
	Booted       = iota // state, ID, number of peers, bytes of the ID's text
	Assigned            // state, whether the lock is held, pairs of count and term from the end of the log
	Locked              //
	Unlocked            // state
	Saved               // state, mask of the saved slots
	Progressed          // peer, whether it is matchIndex, value
	Built               // tag; 0 and the header if the request has none
	Called              // header, tag of the Built record, destination, hints at it if the request has no tag
	Returned            // response, tag, whether the call succeeded
	Entered             // header
	Answered            // response, whether the handler returned an error
	Proposing           // hash
	Proposed            // index, term, whether accepted; nothing if the method does not return them
	Offered             // delivery
	Delivered           //
	Taken               // delivery
	Declined            // index of the snapshot
	Compacted           // index
	Stopped             //
	FakedClock          //
	Limited             // the limit of the tracer that the call may reach
	Starting            // ID, harness, group, process
	Connected           // likewise
	Disconnected        // likewise
	Crashed             // likewise
	Dismantled          //
	Overflowed          //
)

const (
	// FileName is the file of records in the directory of a test run. An empty file with the suffix .BuildID says how to read it.
	FileName     = "records"
	pathVariable = "RAFTDIAG_TEST_DIR" // see goshim.DirVariable
)

// mostRecords is the limit for each process and test. A record becomes a line of about 128 bytes.
var mostRecords = sizeLimit() << 20 / 128

// sizeLimit returns the limit of a trace in MiB.
func sizeLimit() int64 {
	text, _ := syscall.Getenv("RAFTDIAG_TRACE_MIB")
	if mib, err := strconv.ParseInt(text, 10, 32); err == nil && mib > 0 {
		return mib
	}
	return 256
}

var (
	guard    sync.Mutex
	file     = syscall.Stdin // for its type, which depends on the system
	filePath string
	written  int64

	// BuildID identifies the rewritten source. Only a Raft package has one.
	BuildID string
)

// Replaced in builds with -race.
func raceOff() {}
func raceOn()  {}

func acquire() { raceOff(); guard.Lock() }
func release() { guard.Unlock(); raceOn() }

// switchTo directs the records to the directory path.
//
//go:norace
func switchTo(path string) {
	if path == filePath {
		return
	}
	if filePath != "" {
		_ = syscall.Close(file)
	}

	filePath = ""
	if path == "" {
		return
	}

	opened, err := syscall.Open(path+"/"+FileName, syscall.O_WRONLY|syscall.O_APPEND|syscall.O_CREAT|syscall.O_CLOEXEC, 0666)
	file, filePath, written = opened, path, 0
	if err != nil {
		filePath = ""
	}
}

// emit writes a record at once, because log.Fatal and SIGKILL would lose a buffer.
//
//go:norace
func emit(what, site int, incarnation, goroutine int64, values []int64, more ...int64) {
	written++
	if filePath == "" || written > mostRecords {
		return
	} else if written == mostRecords {
		what = Overflowed
	}

	if what == Booted {
		if mark, err := syscall.Open(filePath+"/"+FileName+"."+BuildID, syscall.O_WRONLY|syscall.O_CREAT|syscall.O_CLOEXEC, 0666); err == nil {
			_ = syscall.Close(mark)
		}
	}

	var buf [1024]byte
	size := 0
	head := []int64{int64(5 + len(values) + len(more)), int64(what), int64(site), incarnation, goroutine, time.Now().UnixNano()}
	for _, part := range [][]int64{head, values, more} {
		for _, v := range part {
			size += binary.PutVarint(buf[size:], v)
		}
	}

	if n, _ := syscall.Write(file, buf[:size]); n != size {
		_ = syscall.Unlink(filePath + "/" + FileName) // no trace is better than one with a gap
	}
}

func goroutineID() (id int64) {
	var buf [32]byte
	runtime.Stack(buf[:], false)
	for i := len("goroutine "); buf[i] != ' '; i++ {
		id = id*10 + int64(buf[i]-'0')
	}
	return id
}

// Inject records what a harness, which is a pointer, does to a node of one of its groups.
func Inject(what, id int, harness interface{}, group int) {
	path, address := os.Getenv(pathVariable), int64(reflect.ValueOf(harness).Pointer())
	acquire()
	defer release()
	switchTo(path)
	emit(what, 0, 0, goroutineID(), nil, int64(id), address, int64(group), int64(os.Getpid()))
}

// Isolate records the smaller side of a partition as disconnected.
func Isolate(a, b []int, harness interface{}, group int) {
	if len(b) < len(a) {
		a = b
	}
	for _, id := range a {
		Inject(Disconnected, id, harness, group)
	}
}

// Program returns the traced build of a program that the harness starts, if there is one.
func Program(path string) string {
	traced := filepath.Join(os.Getenv("RAFTDIAG_PROGRAMS"), filepath.Base(path))
	if _, err := os.Stat(traced); err == nil && filepath.IsAbs(traced) {
		return traced
	}
	return path
}
