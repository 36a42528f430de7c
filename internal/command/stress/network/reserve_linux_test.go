package network

import (
	"errors"
	"fmt"
	"net"
	"os"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"
)

// dialFromOwnPort connects to an address from that same address, as when the kernel happens to pick its port.
func dialFromOwnPort(ns *namespace, address string) (net.Conn, error) {
	local, err := net.ResolveTCPAddr("tcp", address)
	if err != nil {
		return nil, err
	}
	return inNamespace(ns, (&net.Dialer{LocalAddr: local, Timeout: time.Minute}).Dial, "tcp", address)
}

func testOwnPort(t *testing.T, s *server) {
	for from, port := range []int{8100, 40100} {
		address := fmt.Sprint("127.0.0.1:", port)
		if _, err := dialFromOwnPort(s.namespaces[from], address); !errors.Is(err, syscall.ECONNREFUSED) {
			t.Fatalf("got %v while nothing listens", err)
		}

		listener, err := inNamespace(s.namespaces[2], net.Listen, "tcp", address)
		if err != nil {
			t.Fatal(err)
		}
		defer listener.Close()

		near, err := dialFromOwnPort(s.namespaces[from], address)
		if err != nil {
			t.Fatal(err)
		}
		defer near.Close()
		far, err := listener.Accept()
		if err != nil {
			t.Fatal(err)
		}
		defer far.Close()

		expectPassage(t, near, far, true)
		expectPassage(t, far, near, true)
	}
}

// expectReserved waits until each namespace has reserved a port.
func expectReserved(t *testing.T, s *server, port string) {
	t.Helper()
	for i, ns := range s.namespaces {
		for deadline := time.Now().Add(time.Minute); ; time.Sleep(testSilence) {
			var list []byte
			err := ns.do(func() (err error) {
				list, err = os.ReadFile("/proc/sys/net/ipv4/ip_local_reserved_ports")
				return err
			})
			if slices.Contains(strings.Split(strings.TrimSpace(string(list)), ","), port) {
				break
			}
			if err != nil || time.Now().After(deadline) {
				t.Fatalf("namespace %d has reserved %q, and not %s (error: %v)", i, list, port, err)
			}
		}
	}
}

const namedPort = 40200

func testReservations(t *testing.T, s *server) {
	if len(s.reserved.settings) == 0 {
		t.Skip("/proc/sys is read-only")
	}
	expectReserved(t, s, fmt.Sprint(namedPort))

	last := s.namespaces[len(s.namespaces)-1]
	listener, err := inNamespace(last, net.Listen, "tcp", ":40202")
	if err != nil {
		t.Fatal(err)
	}
	expectReserved(t, s, "40202")
	listener.Close()

	// These have never listened.
	_, _ = inNamespace(last, net.Dial, "tcp", "127.0.0.1:40205")
	expectReserved(t, s, "40205")
	if _, err := inNamespace(last, net.Dial, "tcp", "[::1]:40207"); errors.Is(err, syscall.ECONNREFUSED) {
		expectReserved(t, s, "40207")
	}

	if len(s.namespaces) > 1 {
		socket, err := inNamespace(last, net.ListenPacket, "udp", "127.0.0.1:40209")
		if err != nil {
			t.Fatal(err)
		}
		defer socket.Close()
		expectReserved(t, s, "40209")
	}
	expectReserved(t, s, "40202")
}

func TestReservationsAreBounded(t *testing.T) {
	var r reservations
	const busy = 60000
	for port := range 2 * mostReserved {
		r.add(busy, localPorts.first+port, 8001)
	}
	if len(r.ports) != mostReserved || !slices.Contains(r.ports, busy) || slices.Contains(r.ports, 8001) {
		t.Errorf("got %v", r.ports)
	}
}
