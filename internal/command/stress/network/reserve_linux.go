package network

import (
	"encoding/binary"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/mdlayher/netlink"
	"golang.org/x/net/bpf"
	"golang.org/x/sys/unix"

	"github.com/raftdiag/raftdiag/internal/base/process/abort"
)

// A connection whose local port is that of its destination ends at itself, and keeps the real server from binding that port. Linux never
// picks the port of a listener, but it knows only those of one namespace, and forgets a node that is down. So all namespaces reserve
// the ports that the commands name, that are seen to listen, or that are dialled.

// A portRange is one from which Linux picks local ports.
type portRange struct{ first, last int }

// localPorts is the range of a new namespace.
var localPorts = portRange{32768, 60999}

func (r portRange) has(port int) bool { return r.first <= port && port <= r.last }

// share returns the i-th of count equal parts.
func (r portRange) share(i, count int) portRange {
	size := (r.last + 1 - r.first) / count
	return portRange{r.first + i*size, r.first + (i+1)*size - 1}
}

// mostReserved leaves ports for connections if a server keeps opening new listeners. The list also fits the page that the kernel reads.
const mostReserved = 512

// reservations are the ports that no namespace picks. They are safe for concurrent use.
type reservations struct {
	mu       sync.Mutex
	ports    []int      // the one that was last used comes last
	settings []*os.File // ip_local_reserved_ports of each namespace
}

// join extends the reservations to this thread's namespace, which picks from own. It does nothing where /proc/sys is read-only.
func (r *reservations) join(own portRange) {
	setting, err := os.OpenFile("/proc/sys/net/ipv4/ip_local_reserved_ports", os.O_WRONLY, 0)
	if err != nil {
		return
	}

	r.mu.Lock()
	r.settings = append(r.settings, setting)
	r.write()
	r.mu.Unlock()

	if sockets, err := netlink.Dial(unix.NETLINK_SOCK_DIAG, nil); err == nil { // otherwise the first dial reserves a port
		go r.watchListeners(sockets, own)
	}
}

func (r *reservations) add(ports ...int) {
	r.mu.Lock()
	defer r.mu.Unlock()

	hasNew := false
	for _, port := range ports {
		if !localPorts.has(port) {
			continue
		}

		if i := slices.Index(r.ports, port); i >= 0 {
			r.ports = slices.Delete(r.ports, i, i+1)
		} else {
			hasNew = true
		}
		r.ports = append(r.ports, port)
	}

	if hasNew {
		r.ports = r.ports[max(len(r.ports)-mostReserved, 0):]
		r.write()
	}
}

// write needs r.mu.
func (r *reservations) write() {
	var list []string
	for _, port := range r.ports {
		list = append(list, strconv.Itoa(port))
	}
	for _, setting := range r.settings {
		_, _ = setting.WriteAt([]byte(strings.Join(list, ",")+"\n"), 0) // as if it were read-only
	}
}

// addDialled reserves the destination of a frame that opens a connection.
func (r *reservations) addDialled(frame []byte) {
	if seg, ok := parseFrame(frame); ok && seg.opens {
		r.add(int(seg.to.Port()))
	}
}

// watchListeners reserves the ports on which a namespace listens, for the rest of the process.
func (r *reservations) watchListeners(sockets *netlink.Conn, own portRange) {
	defer abort.ExitOnPanic()
	const interval = 200 * time.Millisecond

	for range time.Tick(interval) {
		// A UDP socket with a port from the namespace's own range may be a client's.
		r.add(slices.DeleteFunc(listPorts(sockets, udp, unix.BPF_TCP_CLOSE), own.has)...)
		r.add(listPorts(sockets, tcp, unix.BPF_TCP_LISTEN)...)
	}
}

// listPorts returns the local ports of the sockets in a state.
func listPorts(sockets *netlink.Conn, protocol uint8, state int) (ports []int) {
	const portAt = 4 // in inet_diag_msg

	header := netlink.Header{Type: unix.SOCK_DIAG_BY_FAMILY, Flags: netlink.Request | netlink.Dump}
	for _, family := range []uint8{unix.AF_INET, unix.AF_INET6} {
		query := encodeStruct(socketQuery{Family: family, Protocol: protocol, States: 1 << state})
		messages, _ := sockets.Execute(netlink.Message{Header: header, Data: query}) // IPv6 may be off
		for _, m := range messages {
			if len(m.Data) >= portAt+2 {
				ports = append(ports, int(binary.BigEndian.Uint16(m.Data[portAt:])))
			}
		}
	}
	return ports
}

// dialFilter passes the frames that may open a connection to one of localPorts.
var dialFilter = []bpf.Instruction{
	bpf.LoadExtension{Num: bpf.ExtType},
	bpf.JumpIf{Cond: bpf.JumpEqual, Val: unix.PACKET_HOST, SkipFalse: 10},

	// X becomes the length of the IP header.
	bpf.LoadConstant{Dst: bpf.RegX, Val: ipv6Header},
	bpf.LoadExtension{Num: bpf.ExtProto},
	bpf.JumpIf{Cond: bpf.JumpEqual, Val: unix.ETH_P_IP, SkipFalse: 1},
	bpf.LoadMemShift{Off: ethernetHeader},

	bpf.LoadIndirect{Off: ethernetHeader + tcpFlagsAt, Size: 1},
	bpf.ALUOpConstant{Op: bpf.ALUOpAnd, Val: syn | ack},
	bpf.JumpIf{Cond: bpf.JumpEqual, Val: syn, SkipFalse: 3},
	bpf.LoadIndirect{Off: ethernetHeader + destinationAt, Size: 2},
	bpf.JumpIf{Cond: bpf.JumpGreaterOrEqual, Val: uint32(localPorts.first), SkipFalse: 1},
	bpf.RetConstant{Val: longestFrame},
	bpf.RetConstant{Val: 0},
}

// watchDials reserves the ports that are dialled in a plain namespace, in which it must run. The namespace works without that.
func (r *reservations) watchDials(ns *namespace) {
	var err error
	if ns.tap, err = openTap(dialFilter); err != nil {
		return
	}

	go func() {
		defer abort.ExitOnPanic()
		_ = ns.capture(r.addDialled)
	}()
}
