// Package calls tests the answer on traces of real calls into the Raft libraries.
//
// testdata/programs has a small program for each library, with two kinds of tests, all of which fail:
//
//   - A broken test breaks the rule after which it is named. The report must name that rule.
//   - A legal test does something that the library's documentation allows, commits writes, and then fails for an
//     unrelated reason. The report must blame nothing. It may offer a possible cause only for the few whose calls are also
//     those of a fault.
//
// testdata/traces has a recording of each broken test, as LIBRARY/RULE. TestStored judges them, and make same compares their
// outputs. TestFresh runs the programs under run --trace, and judges the new traces:
//
//	go test -tags long ./internal/dev/calls -run TestFresh                       # all; the programs in Rust need cargo and protoc
//	go test -tags long ./internal/dev/calls -run TestFresh/etcd/broken -update   # also replace these recordings
//
// .ci/calls runs the legal tests in Go on every change, and all tests nightly.
// $RAFTDIAG names a binary that records in place of a new build.
package calls
