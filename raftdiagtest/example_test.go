package raftdiagtest_test

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/raftdiagtest"
)

// testFailover tests a cluster in which two nodes die unexpectedly.
func testFailover(t testing.TB) {
	logs := raftdiagtest.New(t)
	for i, name := range []string{"m1", "m2", "m3"} {
		// A logger of the node takes logs.Node(name) as its writer, or
		// slog.New(logs.Node(name).Handler()). Here it is the log of an etcd server.
		text, err := os.ReadFile(fmt.Sprintf("../diagnose/testdata/node%d.log", i+1))
		if err != nil {
			t.Fatal(err)
		}
		logs.Node(name).Write(text)
	}
	t.Error("write 17 was not acknowledged")
}

// A test that fails logs what was wrong with its cluster.
func Example() {
	t := &failing{}
	testFailover(t) // go test does this with a *testing.T
	t.cleanup()
	// Output:
	// write 17 was not acknowledged
	// DOWN
}

// failing is a testing.TB for use outside go test. It prints only the state of a report.
type failing struct {
	testing.TB
	cleanup func()
}

func (t *failing) Cleanup(f func())  { t.cleanup = f }
func (t *failing) Error(args ...any) { fmt.Println(args...) }
func (t *failing) Failed() bool      { return true }
func (t *failing) Helper()           {}
func (t *failing) Name() string      { return "TestFailover" }
func (t *failing) Log(args ...any) {
	_, report, _ := strings.Cut(fmt.Sprint(args...), "\n")
	state, _, _ := strings.Cut(report, " ")
	fmt.Println(state)
}
