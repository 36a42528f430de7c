package network

import (
	"encoding/binary"
	"net/netip"
)

// A frame has a virtio header, an Ethernet header and an IP packet.
const (
	ethernetAt   = 10
	ipAt         = ethernetAt + ethernetHeader
	longestFrame = 1 << 17 // twice the MTU of lo
)

const (
	ethernetHeader, ipv4Header, ipv6Header, tcpHeader, udpHeader = 14, 20, 40, 20, 8

	tcp, udp                  = 6, 17
	destinationAt, tcpFlagsAt = 2, 13
	syn, ack                  = 0x02, 0x10
)

// A flow is one direction of a TCP connection, or the datagrams from one socket to another.
type flow struct {
	protocol uint8
	from, to netip.AddrPort
}

func (f flow) reverse() flow { return flow{f.protocol, f.to, f.from} }

// A segment is what the switch needs to know of a TCP or UDP packet.
type segment struct {
	flow
	opens bool // it is the first SYN of a connection
	data  int  // in bytes
}

// parseFrame returns false for other protocols, and for the later fragments of a datagram.
func parseFrame(frame []byte) (s segment, ok bool) {
	var from, to, rest []byte
	switch ip := frame[min(ipAt, len(frame)):]; {
	case len(ip) >= ipv4Header && ip[0]>>4 == 4:
		const offsetMask = 0x1fff
		if binary.BigEndian.Uint16(ip[6:])&offsetMask != 0 {
			return s, false
		}
		s.protocol, from, to = ip[9], ip[12:16], ip[16:20]
		rest = ip[min(4*int(ip[0]&0xf), len(ip)):]
	case len(ip) >= ipv6Header && ip[0]>>4 == 6:
		s.protocol, from, to = ip[6], ip[8:24], ip[24:40]
		rest = ip[ipv6Header:]
	}

	switch {
	case s.protocol == tcp && len(rest) >= tcpHeader:
		s.opens, s.data = rest[tcpFlagsAt]&(syn|ack) == syn, len(rest)-4*int(rest[12]>>4)
	case s.protocol == udp && len(rest) >= udpHeader:
		s.data = len(rest) - udpHeader
	default:
		return s, false
	}

	s.from, s.to = parseEndpoint(from, rest), parseEndpoint(to, rest[destinationAt:])
	return s, true
}

func parseEndpoint(address, port []byte) netip.AddrPort {
	ip, _ := netip.AddrFromSlice(address) // it has 4 or 16 bytes
	return netip.AddrPortFrom(ip, binary.BigEndian.Uint16(port))
}
