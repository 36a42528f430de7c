//go:build ignore

package hooks

import (
	"errors"
	"reflect"

	"github.com/raftdiag/raftdiag/internal/trace/inject/host"
)

// raftdiagLongestError is in bytes. The text may have a payload.
const raftdiagLongestError = 200

// openRecord starts a line that is about a node but is none of its calls.
//
//go:norace
func (n *raftdiagNode) openRecord(op string) raftdiagJSON {
	return make(raftdiagJSON, 0, 512).open().num("of", n.instance).text("op", op)
}

// record writes a line that openRecord has started.
//
//go:norace
func (n *raftdiagNode) record(at raftdiagSite, rest raftdiagJSON) {
	b := append(at.appendTo(nil), rest...)
	raftdiagLock()
	defer raftdiagUnlock()
	n.file.writeCall(0, b)
}

// raftdiagErrorText returns the text of an error of the user's code, or else its type. The lock must not be held.
func raftdiagErrorText(err error) (text string) {
	text = reflect.TypeOf(err).String()
	defer func() { _ = recover() }() // as for a nil pointer in the interface

	// An Error method that uses fmt or a lock orders goroutines, which would hide the program's races.
	prefix := ""
	for host.HasRaceDetector && !raftdiagIsPlain(err) {
		if err = errors.Unwrap(err); err == nil {
			return text
		}
		prefix = text + ": "
	}

	text = prefix + err.Error()
	if len(text) > raftdiagLongestError {
		text = text[:raftdiagLongestError] + "..."
	}
	return text
}

// raftdiagIsPlain reports whether the Error method only returns a stored text.
func raftdiagIsPlain(err error) bool {
	switch reflect.TypeOf(err).String() {
	case "*errors.errorString", "*fmt.wrapError", "*fmt.wrapErrors", "syscall.Errno", "context.deadlineExceededError",
		"*poll.DeadlineExceededError":
		return true
	}
	return false
}
