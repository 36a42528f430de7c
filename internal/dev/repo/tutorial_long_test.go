//go:build unix && long

package repo

import (
	"net"
	"testing"
)

func TestTutorialFromLogs(t *testing.T) {
	// The tutorial writes to fixed ports, so no other server may have them.
	for _, port := range []string{"8001", "8002", "8003"} {
		listener, err := net.Listen("tcp", ":"+port)
		must(t, err)
		must(t, listener.Close())
	}

	followTutorial(t, t.TempDir(), "Fix two bugs", "")
}
