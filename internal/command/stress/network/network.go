// Package network runs processes in network namespaces, between which it cuts and delays links. It needs Linux, but no root and no
// other program, and the processes keep their loopback addresses.
//
// Each namespace has only lo. A permanent neighbour entry gives each packet there a foreign MAC address, so the kernel discards it,
// and only a packet socket sees it (namespace_linux.go). The switch writes it to the lo of the namespace that has a socket for it
// (switch_linux.go). That rests on the kernel's behaviour, so each start tests it (selftest_linux.go).
//
// A plain network has one namespace with an ordinary lo, and forwards nothing. It only keeps its processes from the host's network.
// In both kinds, no connection gets the port of a server as its local port (reserve_linux.go).
//
// A Go program cannot enter a user namespace once it runs. So the switch is a second process of the same binary (server_linux.go),
// which also starts the commands. It never has the host's network, and its namespaces end with it and with those commands.
package network

import (
	"net"
	"time"
)

// A Link carries the packets from one namespace to another. Namespaces are numbered from 0.
type Link struct{ From, To int }

// An Impairment is the state of a link. The zero value passes all packets at once.
type Impairment struct {
	// IsCut holds back TCP segments until the heal, and drops datagrams.
	IsCut bool

	// PassesEmpty exempts segments without data from a cut. The opposite direction needs those to stay open.
	PassesEmpty bool

	Delay time.Duration
}

// An Exit is how a command ended.
type Exit struct {
	Code   int    // -1 after a signal
	Status string // as in "exit status 1"
}

// A Process is a command that was started.
type Process struct {
	Wait func() Exit // must be called once
	Kill func()
}

// ListOwnAddresses returns the addresses that a node may advertise, apart from those of the loopback interface.
func ListOwnAddresses() (list []net.IP) {
	addresses, _ := net.InterfaceAddrs() // without them, such a cluster works only on the host
	for _, a := range addresses {
		if subnet, ok := a.(*net.IPNet); ok && subnet.IP.IsGlobalUnicast() {
			list = append(list, subnet.IP)
		}
	}
	return list
}
