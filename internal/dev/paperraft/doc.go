// Package paperraft simulates a hand-written Raft that follows the paper, so that raftdiag is also tested on traffic that is
// not etcd's. It runs on a virtual clock, and a run is a function of its configuration.
//
//	seed ─Draw─► Config ─Simulate─► Run ─┬─Logs──► one file for each node
//	                                     └─Truth─► Truth ─Grade(report)─► Grade
//
// A program may also have one of [Bugs]. Its [Scenario] brings the bug out, and [Run.Harm] says what it did.
// One of [Risks] breaks an invariant, with or without harm.
// Or it has a [Mutation], in the build that internal/dev/mutants makes. [Run.Outcome] lists what became of each write.
// [SimulateStress] puts it through the steps of raftdiag stress, and also returns their journal.
//
// The truth comes from the run's own records. The package uses nothing of raftdiag but the types of a report and a journal.
package paperraft
