package network

import (
	"cmp"
	"encoding/gob"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"syscall"

	"golang.org/x/sys/unix"

	"github.com/raftdiag/raftdiag/internal/base/process/abort"
)

// Each request has a socket of its own, which is passed over the control socket together with the files of a command.
type request struct {
	Action action

	Namespace, Group int // of a command
	Path, Dir        string
	Args, Env        []string
	Attributes       syscall.SysProcAttr
	HasInput         bool // its files are both outputs, that input, and further ones

	Family, Type int // of a socket

	Links      []Link
	Impairment Impairment

	Namespaces int
	Addresses  []net.IP // the machine's own
	Ports      []int    // that are known to be servers'
}

type action int

const (
	create action = iota
	createPlain
	start
	impair
	heal
	count
	createSocket
)

// A command gets a second response when it ends, and is killed if its socket is closed before that.
type response struct {
	Error string
	Exit  Exit
	Bytes map[Link]int
}

// A Network is a running switch with its namespaces. It is safe for concurrent use.
type Network struct {
	control *net.UnixConn
	server  *exec.Cmd
	exited  chan struct{}
}

// Open creates namespaces, and tests them. Its error says in a clause why this machine does not allow them.
// No connection gets one of ports as its local port.
func Open(namespaces int, ports ...int) (*Network, error) {
	return open(request{Action: create, Namespaces: namespaces, Ports: ports})
}

// OpenPlain is [Open] for a plain network. That has the namespace 0, and no links to impair, heal or count.
func OpenPlain(ports ...int) (*Network, error) {
	return open(request{Action: createPlain, Ports: ports})
}

func open(creation request) (n *Network, err error) {
	creation.Addresses = ListOwnAddresses()
	for _, attributes := range ListPrivileges() {
		if n, err = openWith(attributes, creation); err == nil {
			break
		}
	}
	return n, err
}

func openWith(attributes *syscall.SysProcAttr, creation request) (*Network, error) {
	control, far, err := NewSocketPair(unix.SOCK_SEQPACKET)
	if err != nil {
		return nil, err
	}

	// In a process group of its own, the switch outlasts Ctrl-C. It exits at the end of its input.
	attributes.Cloneflags |= unix.CLONE_NEWNET
	attributes.Setpgid = true
	n := &Network{control: control, exited: make(chan struct{}),
		server: &exec.Cmd{Path: "/proc/self/exe", Args: []string{"raftdiag", toolFlag}, Stdin: far, Stderr: os.Stderr, SysProcAttr: attributes}}

	err = n.server.Start()
	far.Close()
	if err != nil {
		control.Close()
		return nil, fmt.Errorf("namespaces cannot be created: %w", cmp.Or(errors.Unwrap(err), err))
	}
	go func() {
		defer abort.ExitOnPanic()
		defer close(n.exited)
		_ = n.server.Wait() // Err reports it
	}()

	if _, err := n.ask(creation); err != nil {
		n.Close()
		return nil, err
	}
	return n, nil
}

// NewSocketPair returns the two ends of a Unix socket of a kind such as SOCK_STREAM. The far one is for another process.
func NewSocketPair(kind int) (near *net.UnixConn, far *os.File, err error) {
	pair, err := unix.Socketpair(unix.AF_UNIX, kind|unix.SOCK_CLOEXEC, 0)
	if err != nil {
		return nil, nil, os.NewSyscallError("socketpair", err)
	}

	far = os.NewFile(uintptr(pair[1]), "socket")
	if near, err = toConn(os.NewFile(uintptr(pair[0]), "socket")); err != nil {
		return nil, nil, errors.Join(err, far.Close())
	}
	return near, far, nil
}

// toConn closes file.
func toConn(file *os.File) (*net.UnixConn, error) {
	defer file.Close()
	conn, err := net.FileConn(file)
	if err != nil {
		return nil, err
	}
	if conn, ok := conn.(*net.UnixConn); ok {
		return conn, nil
	}
	return nil, errors.Join(errors.New("not a Unix socket"), conn.Close())
}

// A call is a request that was sent.
type call struct {
	conn    *net.UnixConn
	decoder *gob.Decoder
}

func (n *Network) send(q request, files ...*os.File) (*call, error) {
	conn, far, err := NewSocketPair(unix.SOCK_STREAM)
	if err != nil {
		return nil, err
	}

	descriptors := []int{int(far.Fd())}
	for _, file := range files {
		descriptors = append(descriptors, int(file.Fd()))
	}
	_, _, err = n.control.WriteMsgUnix([]byte{0}, unix.UnixRights(descriptors...), nil)
	far.Close()

	if err == nil {
		err = gob.NewEncoder(conn).Encode(q)
	}
	if err != nil {
		conn.Close()
		return nil, fmt.Errorf("the switch has ended: %w", err)
	}
	return &call{conn, gob.NewDecoder(conn)}, nil
}

func (c *call) receive() (r response, err error) {
	if err := c.decoder.Decode(&r); err != nil {
		return r, fmt.Errorf("the switch has ended: %w", err)
	}
	if r.Error != "" {
		return r, errors.New(r.Error)
	}
	return r, nil
}

func (n *Network) ask(q request) (response, error) {
	c, err := n.send(q)
	if err != nil {
		return response{}, err
	}
	defer c.conn.Close()
	return c.receive()
}

// Start starts cmd in a namespace and a process group, or in a new group for 0. cmd.Stdout must be a file, and so must
// cmd.Stdin and cmd.Stderr unless they are nil. Without the latter, both outputs go to cmd.Stdout. It may have one extra file.
func (n *Network) Start(namespace int, cmd *exec.Cmd, group int) (Process, error) {
	files := []*os.File{cmd.Stdout.(*os.File), cmp.Or(cmd.Stderr, cmd.Stdout).(*os.File)}
	if cmd.Stdin != nil {
		files = append(files, cmd.Stdin.(*os.File))
	}

	q := request{Action: start, Namespace: namespace, Group: group, Path: cmd.Path, Dir: cmd.Dir, Args: cmd.Args, Env: cmd.Environ()}
	q.HasInput = cmd.Stdin != nil
	if cmd.SysProcAttr != nil {
		q.Attributes = *cmd.SysProcAttr
	}

	c, err := n.send(q, append(files, cmd.ExtraFiles...)...)
	if err != nil {
		return Process{}, err
	}
	if _, err := c.receive(); err != nil {
		c.conn.Close()
		return Process{}, err
	}

	wait := func() Exit {
		defer c.conn.Close()
		r, err := c.receive()
		if err != nil {
			<-n.exited // so that Err explains it
			return Exit{Code: -1, Status: err.Error()}
		}
		return r.Exit
	}
	return Process{Wait: wait, Kill: func() { _ = c.conn.CloseWrite() }}, nil // that fails only after the exit
}

// Impair sets the state of some links.
func (n *Network) Impair(links []Link, state Impairment) error {
	_, err := n.ask(request{Action: impair, Links: links, Impairment: state})
	return err
}

// Heal restores all links, and delivers what they have held back.
func (n *Network) Heal() error {
	_, err := n.ask(request{Action: heal})
	return err
}

// CountBytes returns how much data was sent into each link.
func (n *Network) CountBytes() (map[Link]int, error) {
	r, err := n.ask(request{Action: count})
	return r.Bytes, err
}

// Err returns an error if the switch has exited.
func (n *Network) Err() error {
	select {
	case <-n.exited:
		return fmt.Errorf("the switch between the network namespaces has ended (%v)", n.server.ProcessState)
	default:
		return nil
	}
}

// Close ends the switch. The caller ends the commands.
func (n *Network) Close() {
	n.control.Close()
	<-n.exited
}
