package disk

import (
	"errors"
	"fmt"
	"os"
	"runtime"
	"unsafe"

	"golang.org/x/net/bpf"
	"golang.org/x/sys/unix"
)

// An abi has the numbers of the two calls for one kind of program.
type abi struct{ arch, sync, syncfs uint32 }

// abis lists the programs that each kind of machine runs, which include those with 32 bits.
var abis = map[string][]abi{
	"amd64": {{unix.AUDIT_ARCH_X86_64, 162, 306}, {unix.AUDIT_ARCH_I386, 36, 344}},
	"arm64": {{unix.AUDIT_ARCH_AARCH64, 81, 267}, {unix.AUDIT_ARCH_ARM, 36, 373}},
}

// buildFilter returns a program that suspends sync and syncfs, and allows all other calls.
func buildFilter(list []abi) (program []bpf.Instruction) {
	const numberAt, archAt = 0, 4 // in seccomp_data

	for _, a := range list {
		program = append(program,
			bpf.LoadAbsolute{Off: archAt, Size: 4},
			bpf.JumpIf{Cond: bpf.JumpEqual, Val: a.arch, SkipFalse: 4},
			bpf.LoadAbsolute{Off: numberAt, Size: 4},
			bpf.JumpIf{Cond: bpf.JumpEqual, Val: a.sync, SkipTrue: 1},
			bpf.JumpIf{Cond: bpf.JumpEqual, Val: a.syncfs, SkipFalse: 1},
			bpf.RetConstant{Val: unix.SECCOMP_RET_USER_NOTIF})
	}
	return append(program, bpf.RetConstant{Val: unix.SECCOMP_RET_ALLOW})
}

// installFilter applies to this thread and to all that it starts, and returns the descriptor of a [listener]. It needs CAP_SYS_ADMIN,
// as a mount does, and Linux 5.19. It fails if a container's runtime has a listener already.
func installFilter() (int, error) {
	list, isKnown := abis[runtime.GOARCH]
	if !isKnown {
		return 0, fmt.Errorf("there is no seccomp filter for %s", runtime.GOARCH)
	}
	code, err := bpf.Assemble(buildFilter(list))
	if err != nil {
		return 0, err
	}

	// As with the real calls, only SIGKILL ends one that was received.
	const flags = unix.SECCOMP_FILTER_FLAG_NEW_LISTENER | unix.SECCOMP_FILTER_FLAG_WAIT_KILLABLE_RECV
	program := unix.SockFprog{Len: uint16(len(code)), Filter: (*unix.SockFilter)(unsafe.Pointer(&code[0]))}
	descriptor, _, errno := unix.Syscall(unix.SYS_SECCOMP, unix.SECCOMP_SET_MODE_FILTER, flags, uintptr(unsafe.Pointer(&program)))
	if errno != 0 {
		return 0, fmt.Errorf("seccomp notifications are unavailable: %w", errno)
	}
	return int(descriptor), nil
}

// A call is the kernel's seccomp_notif.
type call struct {
	ID           uint64
	Thread, _    uint32
	Number, Arch uint32
	_            uint64
	Arguments    [6]uint64
}

// findDescriptor returns the argument of syncfs, or false for sync.
func (c call) findDescriptor() (int32, bool) {
	for _, a := range abis[runtime.GOARCH] {
		if a.arch == c.Arch && a.syncfs == c.Number {
			return int32(c.Arguments[0]), true
		}
	}
	return 0, false
}

// A result is the kernel's seccomp_notif_resp, for a call that returns 0.
type result struct {
	ID    uint64
	_     int64
	_     int32
	Flags uint32
}

// A listener receives the calls that a filter has suspended. It is safe for concurrent use.
type listener struct{ *os.File }

var (
	errWithdrawn = errors.New("a signal has interrupted the call before it was received")
	errNoCallers = errors.New("all processes with the filter have ended")
)

// receive waits for a call. It does not poll, which would hide those that are withdrawn. Before Linux 6.11, the last wait therefore ends
// only with this process.
func (l *listener) receive() (call, error) {
	var c call
	switch err := l.control(unix.SECCOMP_IOCTL_NOTIF_RECV, unsafe.Pointer(&c)); {
	case errors.Is(err, unix.ENOENT) && l.hasHungUp():
		return c, errNoCallers
	case errors.Is(err, unix.ENOENT):
		return c, errWithdrawn
	default:
		return c, err
	}
}

func (l *listener) hasHungUp() bool {
	events := []unix.PollFd{{Fd: int32(l.Fd())}}
	_, _ = unix.Poll(events, 0) // after a signal, the next receive asks again
	return events[0].Revents&unix.POLLHUP != 0
}

func (l *listener) isWaiting(c call) bool {
	return l.control(unix.SECCOMP_IOCTL_NOTIF_ID_VALID, unsafe.Pointer(&c.ID)) == nil
}

// succeed ends a call without running it.
func (l *listener) succeed(c call) { l.respond(result{ID: c.ID}) }

// passOn lets the kernel run a call.
func (l *listener) passOn(c call) {
	l.respond(result{ID: c.ID, Flags: unix.SECCOMP_USER_NOTIF_FLAG_CONTINUE})
}

func (l *listener) respond(r result) {
	_ = l.control(unix.SECCOMP_IOCTL_NOTIF_SEND, unsafe.Pointer(&r)) // the caller may have been killed
}

// control makes a request, and repeats one that a signal has interrupted.
func (l *listener) control(request uintptr, argument unsafe.Pointer) error {
	raw, err := l.SyscallConn()
	if err != nil {
		return err
	}

	errno := unix.EINTR
	err = raw.Control(func(fd uintptr) {
		for errno == unix.EINTR {
			_, _, errno = unix.Syscall(unix.SYS_IOCTL, fd, request, uintptr(argument))
		}
	})
	if err == nil && errno != 0 {
		return errno
	}
	return err
}
