// Package input has no code. The packages below it read the inputs that are not Raft log lines, or prepare a part of an input for
// later stages. Package parser reads the log lines themselves.
//
//	crash           the panics and tracebacks of each language's runtime
//	datadir         the data directories of etcd and hashicorp/raft
//	godump          Go's panics, goroutine dumps and race reports
//	gotest          splits the output of a test runner, in any language, into the runs of its tests
//	journal         the record of a run of raftdiag stress
//	journal/linear  the check of linearizability
//	logtext         makes a line safe for a terminal, and finds its message
//	payload         masks users' data in a quoted line
//	stacks          explains a failed Go test by its panic, race or hang
//	testfail        classifies the failure messages of tests
//	testrecord      the line that ends a trace, with the test's name and outcome
//
// Of the other groups of internal/, it may import base and catalog. Outside internal/, it may import model and intake.
package input
