package scale

import (
	"context"
	"fmt"
	"net"

	"github.com/apache/beam/sdks/v2/go/pkg/beam/options/jobopts"
	"github.com/apache/beam/sdks/v2/go/pkg/beam/runners/prism"
)

// StartLocal starts Prism, Beam's local runner, in this process, and sets Beam's options
// so that the runner "prism" uses it.
//
// Prism listens on all interfaces and takes jobs from anyone. StartLocal restricts it to
// loopback; where the system cannot do that, it returns the open port as exposed.
func StartLocal(ctx context.Context) (exposed int, err error) {
	l, err := net.Listen("tcp", "localhost:0")
	if err != nil {
		return 0, err
	}

	port := l.Addr().(*net.TCPAddr).Port
	if err := l.Close(); err != nil {
		return 0, err
	}
	if _, err := prism.CreateJobServer(ctx, prism.Options{Port: port}); err != nil {
		return 0, fmt.Errorf("start the local runner: %w", err)
	}

	*jobopts.Endpoint, *jobopts.EnvironmentType = fmt.Sprint("localhost:", port), "loopback"
	if !restrictToLoopback(port) {
		exposed = port
	}
	return exposed, nil
}
