package calltrace

import (
	"fmt"

	"github.com/raftdiag/raftdiag/internal/base/limit"
)

const (
	// mostInstances is how many starts of nodes a trace may have. Each takes up to 50 KB until the report is written.
	mostInstances = 50_000

	// mostIDs is how many node IDs a cluster may have in its life. The judges compare each of its nodes with all others.
	mostIDs = 1000
)

// checkSize refuses a complete cluster with too many IDs.
func (c *Cluster) checkSize() error {
	ids := 0
	for _, n := range c.Instances {
		if n.Previous == nil {
			ids++
		}
		if ids > mostIDs {
			return refuse(n.lastSource(), mostIDs, "node IDs in one cluster")
		}
	}
	return nil
}

// refuse returns the error for a limit that is passed in a source.
func refuse(source string, most int, what string) error {
	return fmt.Errorf("read %s: %w", source, &limit.Error{Most: most, What: what, Hint: "trace fewer tests or a shorter run, or pass fewer traces"})
}
