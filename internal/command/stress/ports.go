package stress

import (
	"errors"
	"fmt"
	"maps"
	"net"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/process/exit"
	"github.com/raftdiag/raftdiag/internal/command/stress/network"
)

const (
	portVariable = "PORT"

	// As in foreman, honcho and goreman, so that a Procfile can name its peers' ports.
	defaultPort = 5000
	portStep    = 100

	// HighestPort is that of TCP and UDP.
	HighestPort = 65535
)

// setFirstPort sets the $PORT of the first process to base, or to the default if that is empty.
func (o *Options) setFirstPort(base string) error {
	if base == "" {
		base = strconv.Itoa(defaultPort)
	}

	first, err := strconv.Atoi(base)
	switch {
	case err != nil || first < 1 || first > HighestPort:
		return fmt.Errorf("PORT is %q, which is no port", base)
	case slices.Max(o.listPorts(first)) > HighestPort:
		return fmt.Errorf("PORT is %d, which leaves no room for %d ports that are %d apart (hint: set a lower PORT)",
			first, len(o.Procfile.Names), portStep)
	}

	o.firstPort = first
	return nil
}

// listPorts returns the $PORT of each process, or nil if first is 0.
func (o *Options) listPorts(first int) (ports []int) {
	if first == 0 {
		return nil
	}
	for i := range o.Procfile.Names {
		ports = append(ports, first+i*portStep)
	}
	return ports
}

// claimHostPorts sets o.ports to free ones, and returns an error if a port that a command or one of its files names is in use.
func (o *Options) claimHostPorts() error {
	fixed := o.findConfiguredPorts()
	maps.Copy(fixed, o.findNamedPorts(nil))
	for _, port := range slices.Sorted(maps.Keys(fixed)) {
		if isInUse(port) {
			return exit.Usagef("port %d, which %s names, is in use, so the run could reach another cluster "+
				"(hint: stop that server, or pass --shared-port %[1]d if the port is no node's)", port, fixed[port])
		}
	}
	if o.firstPort == 0 {
		return nil
	}

	span := len(o.Procfile.Names) * portStep
	for first := o.firstPort; slices.Max(o.listPorts(first)) <= HighestPort; first += span {
		ports := o.listPorts(first)
		needed := slices.Concat(ports, slices.Sorted(maps.Keys(o.findNamedPorts(ports))))
		taken := slices.IndexFunc(needed, isInUse)

		// A command that names one of the first ports would still call it after a move, and no move may take another's port.
		isNamed := slices.ContainsFunc(slices.Collect(maps.Keys(fixed)), func(port int) bool { return first <= port && port < first+span })
		isFirstChoice := first == o.firstPort
		switch {
		case taken < 0 && (isFirstChoice || !isNamed):
			o.ports = ports
			return nil
		case isFirstChoice && isNamed:
			return exit.Usagef("port %d is in use, and $PORT cannot move, since the commands name ports from %d to %d "+
				"(hint: stop that server, or choose other ports)", needed[taken], first, first+span-1)
		}
	}
	return exit.Usagef("no %d ports are free for $PORT (hint: set a lower PORT)", len(o.Procfile.Names))
}

// findNamedPorts returns the ports in the commands of nodes and clients, each with a command that has it, apart from the shared ones.
// ports are the values of $PORT. Without them, it returns only those that do not depend on it.
func (o *Options) findNamedPorts(ports []int) map[int]string {
	named := map[int]string{}
	for _, command := range slices.Backward(o.expandCommands(ports)) {
		if command.Name == buildFlag { // it neither serves nor calls the cluster
			continue
		}

		for _, port := range findPorts(command.Text) {
			if !slices.Contains(o.SharedPorts, port) {
				named[port] = strings.TrimSuffix(command.Name, ":")
			}
		}
	}
	return named
}

// configuredPort matches an address on this machine, and a setting such as "raft_port: 7001".
var configuredPort = regexp.MustCompile(`(?i)(?:` + localHost + `|` + portSetting + `)(\d{4,5})\b`)

const (
	localHost   = `(?:localhost|127\.[\d.]+|0\.0\.0\.0|\[::1?\]|["'\s=]):`
	portSetting = `(?:\b|_)port["']?\s*[:=]\s*["']?`
)

// findConfiguredPorts returns the ports in the scripts and configuration files that the commands name, each with such a file, apart from
// the shared ones. Comments often have examples, and a larger file is a program or data.
func (o *Options) findConfiguredPorts() map[int]string {
	const largest = 64 << 10

	named := map[int]string{}
	for _, path := range o.listNamedFiles() {
		if info, err := os.Stat(path); err != nil || info.Size() > largest {
			continue
		}

		text, _ := readTextFile(path) // the command itself reports a file that it cannot read
		for line := range strings.Lines(text) {
			if start := strings.TrimSpace(line); strings.HasPrefix(start, "#") || strings.HasPrefix(start, "//") {
				continue
			}
			for _, m := range configuredPort.FindAllStringSubmatch(line, -1) {
				if port, _ := strconv.Atoi(m[1]); port <= HighestPort && !slices.Contains(o.SharedPorts, port) {
					named[port] = path
				}
			}
		}
	}
	return named
}

var (
	// token matches a word, which includes an IP address or a version, and what may announce a port before it. The :: of IPv6 does not.
	token = regexp.MustCompile(`(?i)(?:::|(:|(?:\bport|_port|\s-p)[\s="']+))?([\w.]+)`)

	// attachedPort matches an option such as -p8001.
	attachedPort = regexp.MustCompile(`(\s-[pP])(\d)`)
)

// findPorts returns the numbers in a command that may be ports.
func findPorts(command string) (ports []int) {
	// A lower number on its own is usually an ID, a count or a timeout.
	const leastUnprivileged = 1024

	for _, m := range token.FindAllStringSubmatch(attachedPort.ReplaceAllString(command, "$1 $2"), -1) {
		number, err := strconv.Atoi(m[2])
		isPort := err == nil && 0 < number && number <= HighestPort
		if isAnnounced := m[1] != ""; isPort && (isAnnounced || number >= leastUnprivileged) {
			ports = append(ports, number)
		}
	}
	return ports
}

// isInUse reports whether a TCP or UDP socket has a port on any address of this machine.
func isInUse(port int) bool {
	// On Linux, the wildcard conflicts with each address. On macOS, it conflicts only with itself.
	hosts := []string{"", "127.0.0.1", "::1"}
	for _, ip := range network.ListOwnAddresses() {
		hosts = append(hosts, ip.String())
	}

	return slices.ContainsFunc(hosts, func(host string) bool {
		address := net.JoinHostPort(host, strconv.Itoa(port))
		err := tryToBind(address)
		if errors.Is(err, syscall.EACCES) { // the port is privileged
			return acceptsConnection(address)
		}
		return errors.Is(err, syscall.EADDRINUSE) // any other error says that the machine lacks the address
	})
}

func tryToBind(address string) error {
	listener, err := net.Listen("tcp", address)
	if err != nil {
		return err
	}
	defer listener.Close()

	socket, err := net.ListenPacket("udp", address)
	if err != nil {
		return err
	}
	return socket.Close()
}

func acceptsConnection(address string) bool {
	conn, err := net.DialTimeout("tcp", address, time.Second)
	if err == nil {
		conn.Close()
	}
	return err == nil
}
