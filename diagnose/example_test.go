package diagnose_test

import (
	"context"
	"errors"
	"fmt"
	"os"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/report"
)

// The answer in short.
func ExampleFiles() {
	r, err := diagnose.Files(context.Background(), "testdata/node1.log", "testdata/node2.log", "testdata/node3.log")
	if err != nil {
		fmt.Println(err)
		return
	}
	fmt.Println(*r.Verdict, r.Ongoing)
	fmt.Println(r.Headline)
	// Output:
	// fault true
	// no quorum: 2 of 3 voters are down
}

// The findings: where proposals stop, why, and on which nodes.
func ExampleRead() {
	r, err := diagnose.Read(context.Background(), []string{"testdata/*.log"}, diagnose.Options{Complete: true})
	if err != nil {
		fmt.Println(err)
		return
	}
	for _, e := range r.Groups[0].Episodes {
		if e.FailurePoint != nil && len(e.Causes) > 0 {
			fmt.Println(*e.FailurePoint, e.Causes[0].Name, e.Causes[0].Nodes)
		}
	}
	// Output:
	// no-quorum dead-voters [m1 m3]
}

// The first screen of the command raftdiag analyze. Package report also writes
// everything as text, JSON, Markdown and JUnit.
func ExampleFiles_report() {
	r, err := diagnose.Files(context.Background(), "testdata/*.log")
	if err != nil {
		fmt.Println(err)
		return
	}
	if err := report.Brief(os.Stdout, r, report.Options{Width: 80}); err != nil {
		fmt.Println(err)
	}
}

// Errors that a caller can handle.
func ExampleRead_errors() {
	_, err := diagnose.Read(context.Background(), []string{"testdata/*.log"}, diagnose.Options{Groups: []string{"orders"}})
	if unknown := (*diagnose.GroupError)(nil); errors.As(err, &unknown) {
		fmt.Println("not in the logs:", unknown.Group)
	}
	_, err = diagnose.Files(context.Background(), "example_test.go")
	fmt.Println(errors.Is(err, diagnose.ErrNothingRead))
	// Output:
	// not in the logs: orders
	// true
}
