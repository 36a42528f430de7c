//go:build !linux

package network

import (
	"context"
	"errors"
	"io"
	"net"
	"os/exec"
)

var errNoNamespaces = errors.New("only Linux has network namespaces")

// A Network cannot be opened on this platform.
type Network struct{}

// Open returns an error.
func Open(int, ...int) (*Network, error) { return nil, errNoNamespaces }

// OpenPlain returns an error.
func OpenPlain(...int) (*Network, error) { return nil, errNoNamespaces }

// Start returns an error.
func (*Network) Start(int, *exec.Cmd, int) (Process, error) { return Process{}, errNoNamespaces }

// Dial returns an error.
func (*Network) Dial(context.Context, int, string, string) (net.Conn, error) {
	return nil, errNoNamespaces
}

// Impair returns an error.
func (*Network) Impair([]Link, Impairment) error { return errNoNamespaces }

// Heal returns an error.
func (*Network) Heal() error { return errNoNamespaces }

// CountBytes returns an error.
func (*Network) CountBytes() (map[Link]int, error) { return nil, errNoNamespaces }

// Err returns an error.
func (*Network) Err() error { return errNoNamespaces }

// Close does nothing.
func (*Network) Close() {}

// RunTool reports that this process is no switch.
func RunTool([]string, io.Writer) (code int, isTool bool) { return 0, false }
