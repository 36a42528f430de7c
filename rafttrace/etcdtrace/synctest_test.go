//go:build go1.25

package etcdtrace

import (
	"testing"
	"testing/synctest"
)

// A bubble fails if a goroutine of the wrapper outlives its node.
func TestInsideSynctest(t *testing.T) {
	synctest.Test(t, TestReplication)
	synctest.Test(t, TestAppendedFollowsStorage)
}
