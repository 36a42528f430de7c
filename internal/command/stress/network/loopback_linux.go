package network

import (
	"fmt"
	"net"

	"github.com/mdlayher/netlink"
	"golang.org/x/sys/unix"
)

const loopbackIndex = 1 // in each namespace

// These settings of an interface are in linux/ip.h.
const (
	settingReversePath   = 8  // rp_filter
	settingAcceptLocal   = 23 // accept_local
	settingRouteLocalnet = 26 // route_localnet
)

// configureLoopback makes the lo of this thread's namespace discard what its processes send, and accept what the switch writes.
func configureLoopback(addresses []net.IP) error {
	conn, err := netlink.Dial(unix.NETLINK_ROUTE, nil)
	if err != nil {
		return err
	}
	defer conn.Close()

	if err := bringUp(conn); err != nil {
		return err
	}

	// On lo, all IPv4 addresses share the neighbour 0.0.0.0.
	if err := addForeignNeighbour(conn, net.IPv4zero); err != nil {
		return err
	}

	// IPv6 may be off. A cluster that needs one of these addresses then works only on the host.
	_ = addForeignNeighbour(conn, net.IPv6loopback)
	for _, ip := range addresses {
		if addAddress(conn, ip) == nil && ip.To4() == nil {
			_ = addForeignNeighbour(conn, ip)
		}
	}
	return nil
}

// configurePlainLoopback brings up the lo of this thread's namespace. A node that advertises one of addresses is reached there too.
func configurePlainLoopback(addresses []net.IP) error {
	conn, err := netlink.Dial(unix.NETLINK_ROUTE, nil)
	if err != nil {
		return err
	}
	defer conn.Close()

	if err := change(conn, unix.RTM_SETLINK, 0, loopbackUp, netlink.NewAttributeEncoder()); err != nil {
		return fmt.Errorf("configure lo: %w", err)
	}
	for _, ip := range addresses {
		_ = addAddress(conn, ip) // IPv6 may be off
	}
	return nil
}

var loopbackUp = unix.IfInfomsg{Index: loopbackIndex, Flags: unix.IFF_UP, Change: unix.IFF_UP}

func bringUp(conn *netlink.Conn) error {
	attributes := netlink.NewAttributeEncoder()
	attributes.Nested(unix.IFLA_AF_SPEC, func(families *netlink.AttributeEncoder) error {
		families.Nested(unix.AF_INET, func(inet *netlink.AttributeEncoder) error {
			inet.Nested(unix.IFLA_INET_CONF, func(settings *netlink.AttributeEncoder) error {
				settings.Uint32(settingReversePath, 0)
				settings.Uint32(settingAcceptLocal, 1)
				settings.Uint32(settingRouteLocalnet, 1)
				return nil
			})
			return nil
		})
		return nil
	})
	return change(conn, unix.RTM_SETLINK, 0, loopbackUp, attributes)
}

func addForeignNeighbour(conn *netlink.Conn, ip net.IP) error {
	family, address := encodeAddress(ip)
	attributes := netlink.NewAttributeEncoder()
	attributes.Bytes(unix.NDA_DST, address)
	attributes.Bytes(unix.NDA_LLADDR, []byte{2, 0, 0, 0, 0, 1}) // locally administered

	header := unix.NdMsg{Family: family, Ifindex: loopbackIndex, State: unix.NUD_PERMANENT}
	return change(conn, unix.RTM_NEWNEIGH, netlink.Create|netlink.Replace, header, attributes)
}

func addAddress(conn *netlink.Conn, ip net.IP) error {
	family, address := encodeAddress(ip)
	attributes := netlink.NewAttributeEncoder()
	attributes.Bytes(unix.IFA_LOCAL, address)

	header := unix.IfAddrmsg{Family: family, Prefixlen: uint8(8 * len(address)), Index: loopbackIndex}
	return change(conn, unix.RTM_NEWADDR, netlink.Create|netlink.Replace, header, attributes)
}

func encodeAddress(ip net.IP) (family uint8, address []byte) {
	if short := ip.To4(); short != nil {
		return unix.AF_INET, short
	}
	return unix.AF_INET6, ip
}

func change(conn *netlink.Conn, kind netlink.HeaderType, flags netlink.HeaderFlags, header any, body *netlink.AttributeEncoder) error {
	data, err := body.Encode()
	if err != nil {
		return err
	}

	_, err = conn.Execute(netlink.Message{
		Header: netlink.Header{Type: kind, Flags: netlink.Request | netlink.Acknowledge | flags},
		Data:   append(encodeStruct(header), data...),
	})
	return err
}
