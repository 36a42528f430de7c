package network

import (
	"encoding/gob"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"

	"golang.org/x/sys/unix"

	"github.com/raftdiag/raftdiag/internal/base/process/abort"
	"github.com/raftdiag/raftdiag/internal/base/process/exit"
)

// toolFlag makes this program the switch. As a flag, it is refused by a program that does not call RunTool.
const toolFlag = "--stress-switch"

// RunTool runs the switch, if args are those with which [Open] starts it.
func RunTool(args []string, stderr io.Writer) (code int, isTool bool) {
	if len(args) != 2 || args[1] != toolFlag {
		return 0, false
	}

	control, err := toConn(os.Stdin)
	if err != nil {
		fmt.Fprintf(stderr, "raftdiag: only raftdiag stress can use %s: %v\n", toolFlag, err)
		return exit.Usage, true
	}

	var s server
	for {
		files, err := receiveFiles(control)
		if err != nil { // the runner has ended, or learns of it by our exit
			return 0, true
		}
		go func() {
			defer abort.ExitOnPanic()
			s.serve(files[0], files[1:])
		}()
	}
}

// receiveFiles returns the socket of the next request, and the files of its command.
func receiveFiles(control *net.UnixConn) (files []*os.File, err error) {
	descriptors, err := ReceiveDescriptors(control)
	for _, d := range descriptors {
		files = append(files, os.NewFile(uintptr(d), "passed"))
	}
	return files, err
}

// ReceiveDescriptors returns those of the next message, which has at least one. No program that this process starts inherits them.
func ReceiveDescriptors(conn *net.UnixConn) ([]int, error) {
	const mostFiles, descriptorBytes = 5, 4
	rights := make([]byte, unix.CmsgSpace(mostFiles*descriptorBytes))
	_, length, _, _, err := conn.ReadMsgUnix(make([]byte, 1), rights)
	if err != nil {
		return nil, err
	}

	messages, err := unix.ParseSocketControlMessage(rights[:length])
	if err != nil || len(messages) != 1 {
		return nil, errors.Join(err, io.EOF)
	}
	return unix.ParseUnixRights(&messages[0])
}

// A server is the state of the switch's process. The first request sets it, and is answered before the next is sent.
type server struct {
	namespaces []*namespace
	packets    *packetSwitch
	reserved   reservations
}

func (s *server) serve(socket *os.File, files []*os.File) {
	conn, err := toConn(socket)
	if err != nil {
		os.Exit(exit.Internal) // the runner would wait for a response forever
	}
	defer conn.Close()

	var q request
	if gob.NewDecoder(conn).Decode(&q) != nil {
		return
	}

	var r response
	var cmd *exec.Cmd
	switch q.Action {
	case create:
		err = s.create(q)
	case createPlain:
		err = s.createPlain(q)
	case start:
		cmd, err = s.start(q, files)
	case impair:
		s.packets.impair(q.Links, q.Impairment)
	case heal:
		s.packets.heal()
	case count:
		r.Bytes = s.packets.countBytes()
	case createSocket:
		s.sendSocket(q, conn)
		return
	}
	if err != nil {
		r.Error = err.Error()
	}

	// Only a runner that has ended reads no response.
	encoder := gob.NewEncoder(conn)
	_ = encoder.Encode(r)
	if cmd != nil && err == nil {
		_ = encoder.Encode(response{Exit: awaitExit(cmd, conn)})
	}
}

func (s *server) create(q request) error {
	s.reserved.add(q.Ports...)

	var ports []port
	for i := range q.Namespaces {
		ns, err := newNamespace(func(ns *namespace) error {
			own := localPorts.share(i, q.Namespaces)
			s.reserved.join(own)
			return ns.attach(own, q.Addresses)
		})
		if err != nil {
			return fmt.Errorf("namespaces cannot be set up: %w", err)
		}
		s.namespaces, ports = append(s.namespaces, ns), append(ports, ns)
	}

	s.packets = newSwitch(ports)
	for i, ns := range s.namespaces {
		go func() {
			defer abort.ExitOnPanic()
			err := ns.capture(func(frame []byte) {
				s.reserved.addDialled(frame)
				s.packets.forward(i, frame)
			})

			// A namespace without packets would look like a fault of its node.
			fmt.Fprintln(os.Stderr, "raftdiag: capture packets:", err)
			os.Exit(exit.Internal)
		}()
	}

	if err := s.test(); err != nil {
		return fmt.Errorf("the self-test of the namespaces failed: %w", err)
	}
	s.packets.forget()
	return nil
}

func (s *server) createPlain(q request) error {
	s.reserved.add(q.Ports...)
	ns, err := newNamespace(func(ns *namespace) error {
		if err := configurePlainLoopback(q.Addresses); err != nil {
			return err
		}

		s.reserved.join(localPorts)
		s.reserved.watchDials(ns)
		return nil
	})
	if err != nil {
		return fmt.Errorf("namespaces cannot be set up: %w", err)
	}
	s.namespaces = []*namespace{ns}
	return nil
}

func (s *server) start(q request, files []*os.File) (cmd *exec.Cmd, err error) {
	q.Attributes.Setpgid, q.Attributes.Pgid = true, q.Group
	cmd = &exec.Cmd{Path: q.Path, Args: q.Args, Env: q.Env, Dir: q.Dir, SysProcAttr: &q.Attributes,
		Stdout: files[0], Stderr: files[1], ExtraFiles: files[2:]}
	if q.HasInput {
		cmd.Stdin, cmd.ExtraFiles = files[2], files[3:]
	}

	err = s.namespaces[q.Namespace].do(cmd.Start)
	for _, file := range files {
		file.Close()
	}
	return cmd, err
}

// awaitExit kills cmd if conn ends first.
func awaitExit(cmd *exec.Cmd, conn *net.UnixConn) Exit {
	go func() {
		defer abort.ExitOnPanic()
		_, _ = io.Copy(io.Discard, conn) // an error ends it too
		_ = cmd.Process.Kill()           // it may have exited
	}()

	_ = cmd.Wait() // ProcessState has the result
	return Exit{Code: cmd.ProcessState.ExitCode(), Status: cmd.ProcessState.String()}
}
