package stress

import (
	"context"
	"fmt"
	"regexp"
	"strings"

	"github.com/raftdiag/raftdiag/internal/base/privacy/secrets"
	"github.com/raftdiag/raftdiag/internal/base/process/exit"
	"github.com/raftdiag/raftdiag/internal/command/stress/network"
	"github.com/raftdiag/raftdiag/internal/input/journal"
)

// A client may take its address from a script or a file. On the host's network, a read before the first start shows whether a server
// is there already.

// checkNoServer returns an error if the read of a key that was never written ends as it would on a running server.
func (o *Options) checkNoServer(ctx context.Context) error {
	if o.Read == "" {
		return nil
	}
	fmt.Fprintf(o.Progress, "Checking that %s reaches no running server\n", o.flagOf(journal.ReadFrom))

	reads, err := o.readUnwritten(ctx, nil)
	if err != nil || len(filter(reads, result.hasReachedNothing)) == len(reads) {
		return err
	}

	// In an empty namespace, the command shows how it ends without a server.
	var controls []result
	if empty, unavailable := network.OpenPlain(); unavailable == nil {
		defer empty.Close()
		if controls, err = o.readUnwritten(ctx, empty); err != nil {
			return err
		}
	}

	for i, read := range reads {
		var control *result
		if controls != nil {
			control = &controls[i]
		}
		if o.hasReachedServer(read, control) {
			return exit.Usagef("before any node was started, %s ended as on a running server: %q "+
				"(hint: stop that server; if there is none, make the command fail when it cannot connect)",
				o.flagOf(journal.ReadFrom), secrets.Hide(read.output))
		}
	}
	return nil
}

// readUnwritten reads through each process, in a network or on the host for nil.
func (o *Options) readUnwritten(ctx context.Context, where *network.Network) ([]result, error) {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)

	moved := *o
	moved.home = where
	c, err := newClients(ctx, &moved, cancel)
	if err != nil {
		return nil, err
	}
	defer c.close()

	var targets []*node
	for i := range o.Procfile.Names {
		targets = append(targets, &node{position: i + 1, variables: listNodeVariables(i, o.ports)})
	}

	unused := c.workload.item(c.workload.unused(0))
	results := mapInParallel(targets, func(n *node) result { return c.call(journal.ReadFrom, n, unused, o.Timeout) })
	return results, context.Cause(ctx)
}

// These exit codes are those of curl and wget, with which most commands are written.
const (
	curlHTTPError = 22
	wgetHTTPError = 8
)

var (
	saysNoConnection = regexp.MustCompile(`(?i)refused|unreachable|deadline ?exceeded|timed out|(not|n't|failed to|unable to) connect`)
	saysNoKey        = regexp.MustCompile(`(?i)\b404\b|no such key|key\b.*(not.?found|not exist)|^\W*(not.?found|null|nil)\W*$`)
	saysFailure      = regexp.MustCompile(`(?i)error|fail|unavailable|no leader`)
)

// hasReachedNothing reports whether a client has certainly got no response.
func (r result) hasReachedNothing() bool {
	if r.isOfServer {
		return false
	}

	// The run itself reports a command that cannot be run.
	return r.code == noExit || r.code == curlNoConnection || r.isUnrunnable() || saysNoConnection.MatchString(r.text)
}

// hasReachedServer reports whether a read has got a response. control is the same read without a network, or nil.
func (o *Options) hasReachedServer(read result, control *result) bool {
	if read.isOfServer && (control == nil || !control.isOfServer) {
		return true
	}
	if read.hasReachedNothing() || control != nil && control.ending() == read.ending() {
		return false
	}

	// A pipeline or a list has the exit code of its last command, such as jq, which succeeds without input.
	hasOwnCode := !strings.ContainsAny(o.Read, "|;\n`") && !strings.Contains(strings.ReplaceAll(o.Read, "$((", ""), "$(")
	hasSucceeded := read.ok && hasOwnCode && !saysFailure.MatchString(read.text)
	hasHTTPStatus := read.code == curlHTTPError || read.code == wgetHTTPError

	// The command may ask a service on a shared port where the nodes are.
	hasConnected := control != nil && control.hasReachedNothing() && len(o.SharedPorts) == 0
	printsOnlyOnHost := control != nil && read.ok && read.text != "" && control.text == ""

	return hasSucceeded || hasHTTPStatus || hasConnected || printsOnlyOnHost || saysNoKey.MatchString(read.text)
}
