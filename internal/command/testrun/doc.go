// Package testrun diagnoses the runs of tests, each on its own.
//
// A run arrives in one of two ways. [Run] wraps a command, follows its output and its traces, and keeps the runs that fail
// (run*.go, command*.go and watcher.go). [DiagnoseOutputs] and [ReadRecorded] find the runs in files that were saved earlier,
// such as the output of go test or a CI artifact (read_*.go). Both pass them to a [Diagnosis], which judges each run and merges
// the reports (diagnosis*.go).
//
// The packages below this one read the parts of a run, and the judges may import them: gotest splits the output of every
// runner, godump parses goroutine dumps, stacks explains a panic or a hang, testfail classifies a failure message, and
// testrecord stores a test's outcome in its trace.
//
// # Tests of other runners
//
// A test of pytest, Maven, Gradle or a JUnit report is judged by its own lines, without the streams that repeat another
// (diagnosis_suite.go). If it has none, the lines that it shares with other tests are separated into clusters (unsplit_clusters.go).
// It gets the one that its group or its place among the results identifies. Failing that, the failed tests get the clusters that break
// a rule, in order and with a caveat (diagnosis_unsplit.go). A failed command without a known runner counts as one such test.
//
// Each attempt and subtest that the runner keeps apart is a run. Where it has joined them, and in any test that passed, the test's own
// lines are separated in the same way (diagnosis_repeated.go). A failed test without a sign of them is one run, whose nodes may restart.
//
// # Lines that are left out
//
// A stopped node may go on logging after its successor has started, even in the next test. raftdiag leaves such a line out if
// nobody receives its message and it does not fit the successor's term or indexes. That needs "starting node", and all nodes in
// one output.
//
// The test's failure message is quoted, and is not read as a log line unless it reports a safety violation. Beside the statements,
// raftdiag also skips messages from _test.go files, and prints without a time or an error.
//
// # Which cluster of a traced test is diagnosed
//
// A cluster is diagnosed as it was at the first failure. These cases need more rules:
//
//   - a test starts several clusters in turn: the cluster in use at the first failure and all later ones are diagnosed. If none
//     has a fault, the screen shows the one that was in use. Without a failure, the last is diagnosed
//   - subtests share the cluster of their parent, of TestMain or of an Ordered container: each of the first 20 that fail gets a
//     copy of that trace
//   - a helper or a Rust test stops all nodes, one after another: that counts as a teardown, unless the remaining nodes get a
//     proposal or tick for an election timeout
//   - TestMain starts a hand-written Raft: the cluster is diagnosed once, at the end of its trace, and not for each test
//   - a subtest starts a hand-written node while those of its parent run: the parent's trace ends there, with a warning; a later
//     failure of the parent has no trace
//   - one test runs a library in several synctest bubbles: their clocks overlap, so the clusters are judged at their end
//   - on etcd's raft, the messages of a write are still in flight at the failure: the write is listed as pending, and not as a
//     fault
//   - Ginkgo v1: the suite counts as one test
package testrun
