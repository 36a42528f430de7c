package network

import (
	"encoding/binary"
	"errors"
	"fmt"
	"net"
	"os"
	"runtime"

	"github.com/mdlayher/netlink"
	"github.com/mdlayher/packet"
	"golang.org/x/net/bpf"
	"golang.org/x/sys/unix"

	"github.com/raftdiag/raftdiag/internal/base/process/abort"
)

// A namespace is a network namespace with a thread in it. The sockets and processes that this thread creates belong to it.
type namespace struct {
	jobs    chan func()
	tap     *packet.Conn
	sockets *netlink.Conn // for sock_diag
}

// newNamespace creates a namespace, and runs setUp in it.
func newNamespace(setUp func(*namespace) error) (*namespace, error) {
	ns := &namespace{jobs: make(chan func())}
	go func() {
		defer abort.ExitOnPanic()
		runtime.LockOSThread() // for the rest of the process
		for job := range ns.jobs {
			job()
		}
	}()

	return ns, ns.do(func() error {
		if err := unix.Unshare(unix.CLONE_NEWNET); err != nil {
			return os.NewSyscallError("unshare", err)
		}

		// The commands must not inherit our capabilities.
		if err := unix.Prctl(unix.PR_CAP_AMBIENT, unix.PR_CAP_AMBIENT_CLEAR_ALL, 0, 0, 0); err != nil {
			return os.NewSyscallError("prctl", err)
		}
		return setUp(ns)
	})
}

// attach sets up a namespace of a switch, which picks its local ports from own. It must run in that namespace.
func (ns *namespace) attach(own portRange, addresses []net.IP) (err error) {
	tune(own)
	if err := configureLoopback(addresses); err != nil {
		return fmt.Errorf("configure lo: %w", err)
	}

	if ns.sockets, err = netlink.Dial(unix.NETLINK_SOCK_DIAG, nil); err != nil {
		return err
	}
	ns.tap, err = openTap(foreignFilter)
	return err
}

// do runs job in the namespace.
func (ns *namespace) do(job func() error) error {
	done := make(chan error)
	ns.jobs <- func() { done <- job() }
	return <-done
}

// tune makes two faults of the switch rare, from both of which TCP recovers. So /proc/sys may be read-only, as in a container.
func tune(own portRange) {
	for name, value := range map[string]string{
		"ip_local_port_range": fmt.Sprint(own.first, own.last), // no two namespaces pick the same port
		"tcp_wmem":            "4096 16384 131072",             // more in flight would overflow the tap
	} {
		_ = os.WriteFile("/proc/sys/net/ipv4/"+name, []byte(value), 0)
	}
}

// foreignFilter passes the packets that lo discards.
var foreignFilter = []bpf.Instruction{
	bpf.LoadExtension{Num: bpf.ExtType},
	bpf.JumpIf{Cond: bpf.JumpEqual, Val: unix.PACKET_OTHERHOST, SkipFalse: 1},
	bpf.RetConstant{Val: longestFrame},
	bpf.RetConstant{Val: 0},
}

// openTap returns a socket for the packets of lo that pass a filter.
func openTap(filter []bpf.Instruction) (*packet.Conn, error) {
	code, err := bpf.Assemble(filter)
	if err != nil {
		return nil, err
	}

	tap, err := packet.Listen(&net.Interface{Index: loopbackIndex}, packet.Raw, unix.ETH_P_ALL, &packet.Config{Filter: code})
	if err != nil {
		return nil, err
	}
	raw, err := tap.SyscallConn()
	if err != nil {
		return nil, err
	}

	// lo computes no checksums, and does not segment. The virtio header passes that on.
	const bufferBytes = 4 << 20 // the kernel may grant less
	controlErr := raw.Control(func(fd uintptr) {
		err = errors.Join(unix.SetsockoptInt(int(fd), unix.SOL_PACKET, unix.PACKET_VNET_HDR, 1),
			unix.SetsockoptInt(int(fd), unix.SOL_SOCKET, unix.SO_RCVBUF, bufferBytes))
	})
	return tap, errors.Join(controlErr, err)
}

// capture passes on each frame that a process of the namespace sends. The frame is valid only during the call.
func (ns *namespace) capture(forward func(frame []byte)) error {
	buffer := make([]byte, longestFrame)
	for {
		n, _, err := ns.tap.ReadFrom(buffer)
		switch {
		case errors.Is(err, unix.EINVAL): // the virtio header cannot describe this packet, which is then lost
		case err != nil:
			return err
		default:
			forward(buffer[:n])
		}
	}
}

// ownAddress is the MAC address of lo.
var ownAddress = &packet.Addr{HardwareAddr: make(net.HardwareAddr, 6)}

func (ns *namespace) deliver(frame []byte) {
	copy(frame[ethernetAt:], ownAddress.HardwareAddr)
	_, _ = ns.tap.WriteTo(frame, ownAddress) // any network may lose a packet
}

// socketQuery is the kernel's inet_diag_req_v2.
type socketQuery struct {
	Family, Protocol uint8
	_                [2]byte
	States           uint32
	Ports            [2][2]byte // in network byte order
	Addresses        [2][16]byte
	Interface        uint32
	Cookie           [2]uint32
}

// accepts asks the kernel whether a socket would receive the packets of a flow.
func (ns *namespace) accepts(f flow) bool {
	const all = ^uint32(0)
	q := socketQuery{Family: unix.AF_INET, Protocol: f.protocol, States: all, Interface: loopbackIndex, Cookie: [2]uint32{all, all}}
	if f.to.Addr().Is6() {
		q.Family = unix.AF_INET6
	}

	// The kernel expects the local end first, except for UDP.
	if f.protocol == tcp {
		f = f.reverse()
	}
	binary.BigEndian.PutUint16(q.Ports[0][:], f.from.Port())
	binary.BigEndian.PutUint16(q.Ports[1][:], f.to.Port())
	copy(q.Addresses[0][:], f.from.Addr().AsSlice())
	copy(q.Addresses[1][:], f.to.Addr().AsSlice())

	header := netlink.Header{Type: unix.SOCK_DIAG_BY_FAMILY, Flags: netlink.Request}
	_, err := ns.sockets.Execute(netlink.Message{Header: header, Data: encodeStruct(q)})
	return err == nil
}

func encodeStruct(v any) []byte {
	data, _ := binary.Append(nil, binary.NativeEndian, v) // it fails only for types without a fixed size
	return data
}
