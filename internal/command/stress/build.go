package stress

import (
	"context"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/base/privacy/secrets"
	"github.com/raftdiag/raftdiag/internal/base/process/exit"
)

// A head keeps the first MiB that is written to it.
type head []byte

func (h *head) Write(p []byte) (int, error) {
	const most = 1 << 20
	*h = append(*h, p[:min(len(p), most-len(*h))]...)
	return len(p), nil
}

// build runs the command of --build where the nodes run. It has no timeout, and its output is shown only if it fails.
func (o *Options) build(ctx context.Context) error {
	if o.Build == "" {
		return nil
	}
	fmt.Fprintln(o.Progress, "Running --build")

	cmd := shellCommand(o.Build, slices.Concat(o.Env, o.TraceEnv)...)
	cmd.Dir = o.Procfile.Dir

	var output head
	g, err := startGroup(cmd, &output)
	if err != nil {
		return exit.Usagef("--build: %w", err)
	}
	select {
	case <-g.exited:
	case <-ctx.Done():
	}
	g.close() // a build tool's daemon may stay

	if ctx.Err() != nil || g.exit.Code == 0 {
		return context.Cause(ctx)
	}
	_, _ = io.WriteString(o.Errors, secrets.Hide(strings.ToValidUTF8(string(output), "?"))) // the error follows in any case
	return exit.Usagef("--build failed: %v (hint: it runs in the Procfile's folder)", g.exit.Status)
}
