package network

import (
	"bytes"
	"errors"
	"io"
	"net"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"testing"
	"time"
)

func TestMain(m *testing.M) {
	if code, isTool := RunTool(os.Args, os.Stderr); isTool {
		os.Exit(code)
	}
	os.Exit(m.Run())
}

func openOrSkip(t *testing.T) *Network {
	n, err := Open(2)
	if err != nil && strings.Contains(err.Error(), "self-test") {
		t.Fatal(err)
	} else if err != nil {
		t.Skip(err)
	}
	t.Cleanup(n.Close)
	return n
}

func startScript(t *testing.T, n *Network, namespace int, script string) (Process, io.Reader) {
	output, input, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	defer input.Close()
	t.Cleanup(func() { output.Close() })

	cmd := exec.Command("/bin/sh", "-c", script)
	cmd.Stdout = input
	p, err := n.Start(namespace, cmd, 0)
	if err != nil {
		t.Fatal(err)
	}
	return p, output
}

func TestCommands(t *testing.T) {
	n := openOrSkip(t)
	own, _ := os.Readlink("/proc/self/ns/net")
	seen := map[string]bool{own: true}

	for namespace := range 2 {
		p, output := startScript(t, n, namespace, "readlink /proc/self/ns/net; grep CapAmb /proc/self/status >&2; exit 7")
		text, _ := io.ReadAll(output)
		name, capabilities, _ := strings.Cut(string(text), "\n")
		if exit := p.Wait(); exit.Code != 7 || seen[name] || !strings.HasSuffix(capabilities, "\t0000000000000000\n") {
			t.Errorf("got %+v and %q, after the namespaces %v", exit, text, seen)
		}
		seen[name] = true
	}

	p, _ := startScript(t, n, 0, "exec sleep 600")
	p.Kill()
	if exit := p.Wait(); exit.Code != -1 || n.Err() != nil {
		t.Errorf("got %+v and the error %v", exit, n.Err())
	}
}

func TestEndOfSwitchIsReported(t *testing.T) {
	n := openOrSkip(t)
	p, _ := startScript(t, n, 0, "exec yes") // it ends when its output is closed
	if err := n.server.Process.Kill(); err != nil {
		t.Fatal(err)
	}
	if p.Wait(); n.Err() == nil || n.Heal() == nil {
		t.Error("got no error")
	}
}

// The test runs itself in namespaces of its own, where it may create more.
func TestPackets(t *testing.T) {
	const variable = "RAFTDIAG_TEST_IN_NAMESPACE"
	if os.Getenv(variable) == "" {
		openOrSkip(t)
		cmd := exec.Command(os.Args[0], "-test.run", "^TestPackets$", "-test.v")
		cmd.Env = append(os.Environ(), variable+"=1")
		cmd.SysProcAttr = &syscall.SysProcAttr{Cloneflags: syscall.CLONE_NEWNET}
		if os.Geteuid() != 0 {
			cmd.SysProcAttr.Cloneflags |= syscall.CLONE_NEWUSER
			cmd.SysProcAttr.UidMappings = []syscall.SysProcIDMap{{HostID: os.Geteuid(), Size: 1}}
		}

		output, err := cmd.CombinedOutput()
		if t.Logf("%s", output); cmd.ProcessState == nil {
			t.Skip(err)
		} else if err != nil {
			t.Fatal(err)
		}
		return
	}

	var s server
	if err := s.create(request{Namespaces: 3, Ports: []int{namedPort}, Addresses: []net.IP{net.ParseIP("192.0.2.1")}}); err != nil {
		t.Fatal(err)
	}
	for name, test := range map[string]func(*testing.T, *server){
		"addresses": testAddresses, "refusal": testRefusal, "bulk": testBulk,
		"cut": testCut, "one way": testOneWay, "delay": testDelay, "datagrams": testDatagrams,
		"own port": testOwnPort, "reservations": testReservations,
	} {
		t.Run(name, func(t *testing.T) { test(t, &s) })
		s.packets.heal()
	}

	var plain server
	if err := plain.createPlain(request{Ports: []int{namedPort}}); err != nil {
		t.Fatal(err)
	}
	t.Run("plain reservations", func(t *testing.T) { testReservations(t, &plain) })
}

func mustConnect(t *testing.T, s *server, from, to int, address string) (near, far net.Conn) {
	near, far, err := s.connect(from, to, address)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = errors.Join(near.Close(), far.Close()) })
	return near, far
}

// expectPassage sends a byte, and checks whether it arrives.
func expectPassage(t *testing.T, from, to net.Conn, want bool) {
	t.Helper()
	limit := map[bool]time.Duration{true: time.Minute, false: 5 * testSilence}[want]
	_, err := from.Write([]byte{0})
	if err = errors.Join(err, expectByte(to, limit)); (err == nil) != want {
		t.Errorf("want the byte to arrive: %t, got the error %v", want, err)
	}
}

func testAddresses(t *testing.T, s *server) {
	addresses := []string{"127.0.0.1:0", "127.0.0.7:0", "192.0.2.1:0"}
	if probe, err := inNamespace(s.namespaces[0], net.Listen, "tcp", "[::1]:0"); err == nil && probe.Close() == nil {
		addresses = append(addresses, "[::1]:0")
	}

	for _, address := range addresses {
		for to := range 2 {
			near, far := mustConnect(t, s, 0, to, address)
			expectPassage(t, near, far, true)
			expectPassage(t, far, near, true)
		}
	}

	wildcard, err := inNamespace(s.namespaces[1], net.Listen, "tcp", ":8001")
	if err != nil {
		t.Fatal(err)
	}
	defer wildcard.Close()
	if conn, err := inNamespace(s.namespaces[0], net.Dial, "tcp", "127.0.0.1:8001"); err != nil || conn.Close() != nil {
		t.Errorf("got %v from a wildcard", err)
	}
}

func testRefusal(t *testing.T, s *server) {
	_, far := mustConnect(t, s, 1, 2, testAddress)
	closed := far.LocalAddr().String()
	if _, err := inNamespace(s.namespaces[1], net.Dial, "tcp", closed); !errors.Is(err, syscall.ECONNREFUSED) {
		t.Errorf("got %v from a closed port", err)
	}

	s.packets.impair([]Link{{1, 2}, {2, 1}}, Impairment{IsCut: true})
	dialer := net.Dialer{Timeout: 5 * testSilence}
	if _, err := inNamespace(s.namespaces[1], dialer.Dial, "tcp", closed); !os.IsTimeout(err) {
		t.Errorf("got %v from a closed port behind a cut", err)
	}
}

func testBulk(t *testing.T, s *server) {
	near, far := mustConnect(t, s, 0, 1, testAddress)
	sent := bytes.Repeat([]byte("snapshot"), 1<<20)
	go func() {
		_, _ = near.Write(sent) // the reader notices an error
		near.Close()
	}()
	if got, err := io.ReadAll(far); !bytes.Equal(got, sent) || s.packets.countBytes()[Link{0, 1}] < len(sent) {
		t.Errorf("got %d of %d bytes (error: %v)", len(got), len(sent), err)
	}
}

func testCut(t *testing.T, s *server) {
	near, far := mustConnect(t, s, 1, 2, testAddress)
	s.packets.impair([]Link{{1, 2}, {2, 1}}, Impairment{IsCut: true})
	expectPassage(t, near, far, false)
	expectPassage(t, far, near, false)

	client, served := mustConnect(t, s, 0, 2, testAddress)
	expectPassage(t, client, served, true)

	// With the link cut again, only the heal itself can have delivered the segment.
	s.packets.heal()
	s.packets.impair([]Link{{1, 2}}, Impairment{IsCut: true})
	if err := expectByte(far, time.Minute); err != nil {
		t.Error(err)
	}
}

func testOneWay(t *testing.T, s *server) {
	s.packets.impair([]Link{{2, 1}}, Impairment{IsCut: true, PassesEmpty: true})
	near, far := mustConnect(t, s, 1, 2, testAddress)
	expectPassage(t, near, far, true)
	expectPassage(t, far, near, false)
}

func testDelay(t *testing.T, s *server) {
	near, far := mustConnect(t, s, 1, 2, testAddress)
	s.packets.impair([]Link{{1, 2}}, Impairment{Delay: testSilence})
	expectPassage(t, near, far, true)

	s.packets.heal()
	s.packets.impair([]Link{{1, 2}}, Impairment{Delay: time.Hour})
	expectPassage(t, near, far, false)
	expectPassage(t, far, near, true)
}

func testDatagrams(t *testing.T, s *server) {
	listener, err := inNamespace(s.namespaces[2], net.ListenPacket, "udp", testAddress)
	if err != nil {
		t.Fatal(err)
	}
	defer listener.Close()
	near, err := inNamespace(s.namespaces[1], net.Dial, "udp", listener.LocalAddr().String())
	if err != nil {
		t.Fatal(err)
	}
	defer near.Close()

	expectPassage(t, near, listener.(net.Conn), true)
	if _, err := listener.WriteTo([]byte{0}, near.LocalAddr()); errors.Join(err, expectByte(near, time.Minute)) != nil {
		t.Errorf("the reply was lost (error: %v)", err)
	}

	s.packets.impair([]Link{{1, 2}}, Impairment{IsCut: true})
	expectPassage(t, near, listener.(net.Conn), false)
}
