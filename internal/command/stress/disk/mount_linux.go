package disk

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"runtime"
	"syscall"
	"time"

	"golang.org/x/sys/unix"

	"github.com/raftdiag/raftdiag/internal/base/process/abort"
	"github.com/raftdiag/raftdiag/internal/base/process/exit"
	"github.com/raftdiag/raftdiag/internal/command/stress/network"
)

// toolFlag makes this program mount a folder, and then run a command: --stress-disk FOLDER PATH ARGUMENTS...
const toolFlag = "--stress-disk"

// A Mounter starts commands with the privileges that have worked on this machine.
type Mounter struct {
	attributes syscall.SysProcAttr
	timeout    time.Duration // of a mount, and of its end
	noSyncs    string
}

// FindMounter tries a mount. Its error says in a clause why this machine allows none.
func FindMounter(start Starter, timeout time.Duration) (*Mounter, error) {
	dir, err := abort.MkdirTemp("raftdiag-mount-")
	if err != nil {
		return nil, err
	}
	defer abort.RemoveAll(dir)

	for _, attributes := range network.ListPrivileges() {
		m := &Mounter{attributes: *attributes, timeout: timeout}
		m.attributes.Cloneflags |= unix.CLONE_NEWNS
		if err = m.try(start, dir); err == nil {
			return m, nil
		}
	}
	return nil, err
}

func (m *Mounter) try(start Starter, dir string) error {
	var wait func()
	d, err := m.Start(exec.Command("/bin/sh", "-c", `: >"$0/test"`, dir), dir, func(cmd *exec.Cmd) (err error) {
		if wait, err = start(cmd); err != nil {
			return fmt.Errorf("namespaces cannot be created: %w", cmp.Or(errors.Unwrap(err), err))
		}
		return nil
	})
	if wait != nil {
		wait()
	}
	if err != nil {
		return err
	}

	d.Close()
	if os.Remove(dir+"/test") != nil {
		return errors.New("no file can be created on a FUSE mount")
	}
	return nil
}

// Start has start run cmd with dir on a new disk. The caller ends the command, also after an error, and then calls Undo or Close.
func (m *Mounter) Start(cmd *exec.Cmd, dir string, start func(*exec.Cmd) error) (*Disk, error) {
	conn, far, err := network.NewSocketPair(unix.SOCK_SEQPACKET)
	if err != nil {
		return nil, err
	}
	defer conn.Close()

	cmd.Path, cmd.Args = "/proc/self/exe", append([]string{"raftdiag", toolFlag, dir, cmd.Path}, cmd.Args...)
	cmd.SysProcAttr, cmd.ExtraFiles = new(m.attributes), []*os.File{far}
	err = start(cmd)
	far.Close()
	if err != nil {
		return nil, err
	}

	h, descriptors, err := receiveHandover(conn, m.timeout)
	if err != nil {
		return nil, err
	}

	var calls *listener
	if h.NoSyncs == "" {
		calls = &listener{os.NewFile(uintptr(descriptors[1]), "seccomp")}
	}

	d, err := serve(dir, h.PID, descriptors[0], m.timeout)
	switch {
	case calls == nil:
	case err != nil:
		calls.Close()
	default:
		d.seesSyncs = true
		go d.serveSyncs(calls)
	}

	m.noSyncs = h.NoSyncs
	return d, err
}

// WhyNoSyncs says in a clause why the last command's calls of sync and syncfs cannot be seen. It is empty if they can.
func (m *Mounter) WhyNoSyncs() string { return m.noSyncs }

// A handover is the tool's first message. Without an error, the second has the descriptor of the mount, and any of a [listener].
type handover struct {
	Error   string
	PID     int
	NoSyncs string // why there is no listener
}

func receiveHandover(conn *net.UnixConn, timeout time.Duration) (h handover, descriptors []int, err error) {
	if err := conn.SetReadDeadline(time.Now().Add(timeout)); err != nil {
		return h, nil, err
	}

	const longestMessage = 1024
	message := make([]byte, longestMessage)
	length, err := conn.Read(message)
	if err == nil {
		err = json.Unmarshal(message[:length], &h)
	}
	if h.Error != "" {
		return h, nil, errors.New(h.Error)
	}

	if err == nil {
		descriptors, err = network.ReceiveDescriptors(conn)
	}
	if err != nil {
		return h, nil, fmt.Errorf("the mount did not finish: %w", err)
	}
	return h, descriptors, nil
}

func (h handover) send(socket int) error {
	message, err := json.Marshal(h)
	if err == nil {
		_, err = unix.Write(socket, message)
	}
	return err
}

// RunTool mounts a folder and replaces this process with a command, if args are those with which [Mounter.Start] starts it.
// It also runs a flusher.
func RunTool(args []string, stderr io.Writer) (code int, isTool bool) {
	const (
		leastArgs = 5
		socket    = 3 // the first extra file
	)
	if len(args) == 2 && args[1] == flushFlag {
		runFlusher()
		return 0, true
	}
	if len(args) < leastArgs || args[1] != toolFlag {
		return 0, false
	}

	// Without that socket, this process may not have a mount namespace of its own.
	if kind, err := unix.GetsockoptInt(socket, unix.SOL_SOCKET, unix.SO_TYPE); err != nil || kind != unix.SOCK_SEQPACKET {
		fmt.Fprintf(stderr, "raftdiag: only raftdiag stress can use %s\n", toolFlag)
		return exit.Usage, true
	}
	unix.CloseOnExec(socket)

	device, err := mount(args[2])
	if err != nil {
		_ = handover{Error: err.Error()}.send(socket) // the runner may have ended
		return exit.Usage, true
	}

	// A filter and capabilities belong to a thread.
	runtime.LockOSThread()
	h, descriptors := handover{PID: os.Getpid()}, []int{device}
	if calls, err := installFilter(); err != nil {
		h.NoSyncs = err.Error()
	} else {
		descriptors = append(descriptors, calls) // it is closed on exec
	}

	// The command must not inherit our capabilities.
	err = cmp.Or(h.send(socket), unix.Sendmsg(socket, []byte{0}, unix.UnixRights(descriptors...), nil, 0),
		unix.Prctl(unix.PR_CAP_AMBIENT, unix.PR_CAP_AMBIENT_CLEAR_ALL, 0, 0, 0))

	// A command that kept the device would keep its mount alive without a server, and could then not even be killed.
	err = cmp.Or(err, unix.Close(device))

	// Until its first stat, the kernel takes the folder for root's. It refuses writes there if the user namespace has no root.
	if err == nil {
		_, err = os.Stat(args[2])
	}
	if err == nil {
		err = syscall.Exec(args[3], args[4:], os.Environ())
	}
	fmt.Fprintln(stderr, "raftdiag: start a node on its mount:", err)
	return exit.Internal, true
}

// mount returns the descriptor from which the requests for dir are read.
func mount(dir string) (device int, err error) {
	// Root's new namespace would pass its mounts on to the host's.
	if err := unix.Mount("", "/", "", unix.MS_REC|unix.MS_SLAVE, ""); err != nil {
		return 0, fmt.Errorf("mounts cannot be made private: %w", err)
	}
	if device, err = unix.Open("/dev/fuse", unix.O_RDWR|unix.O_CLOEXEC, 0); err != nil {
		return 0, fmt.Errorf("/dev/fuse cannot be opened: %w", err)
	}

	options := fmt.Sprintf("fd=%d,rootmode=%o,user_id=%d,group_id=%d,max_read=%d",
		device, unix.S_IFDIR, os.Geteuid(), os.Getegid(), longestCall)
	if err := unix.Mount("raftdiag", dir, "fuse.raftdiag", unix.MS_NOSUID|unix.MS_NODEV, options); err != nil {
		return 0, fmt.Errorf("FUSE cannot be mounted: %w", err)
	}
	return device, nil
}
