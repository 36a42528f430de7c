package network

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"strings"
	"syscall"

	"golang.org/x/sys/unix"
)

// A socket stays in the namespace in which it was created. So the switch creates one, and this process connects and uses it.

// Dial connects from a namespace. A name is resolved there too, so that no query reaches the host's network.
func (n *Network) Dial(ctx context.Context, namespace int, network, address string) (net.Conn, error) {
	move := func(network, _ string, socket syscall.RawConn) error {
		return n.replaceSocket(namespace, network, socket)
	}
	resolver := &net.Resolver{PreferGo: true, Dial: (&net.Dialer{Control: move}).DialContext}
	return (&net.Dialer{Control: move, Resolver: resolver}).DialContext(ctx, network, address)
}

// replaceSocket gives the descriptor of a new socket to one of the same kind in a namespace. network is one such as tcp4.
func (n *Network) replaceSocket(namespace int, network string, socket syscall.RawConn) error {
	q := request{Action: createSocket, Namespace: namespace, Family: unix.AF_INET, Type: unix.SOCK_STREAM}
	if strings.HasSuffix(network, "6") {
		q.Family = unix.AF_INET6
	}
	if strings.HasPrefix(network, "udp") {
		q.Type = unix.SOCK_DGRAM
	}

	c, err := n.send(q)
	if err != nil {
		return err
	}
	defer c.conn.Close()

	descriptors, err := ReceiveDescriptors(c.conn)
	if err != nil {
		return fmt.Errorf("create a %s socket in the run's network: %w", network, err)
	}
	defer unix.Close(descriptors[0])

	controlErr := socket.Control(func(fd uintptr) { err = unix.Dup3(descriptors[0], int(fd), unix.O_CLOEXEC) })
	return errors.Join(controlErr, os.NewSyscallError("dup3", err))
}

// sendSocket responds to a request for a socket. If there can be none, as without IPv6, the connection ends without one.
func (s *server) sendSocket(q request, conn *net.UnixConn) {
	var socket int
	err := s.namespaces[q.Namespace].do(func() (err error) {
		socket, err = unix.Socket(q.Family, q.Type|unix.SOCK_NONBLOCK|unix.SOCK_CLOEXEC, 0)
		return err
	})
	if err != nil {
		return
	}

	defer unix.Close(socket)
	_, _, _ = conn.WriteMsgUnix([]byte{0}, unix.UnixRights(socket), nil) // the runner may have ended
}
