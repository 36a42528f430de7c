// Package lab simulates runs of the reference cluster with known faults, and grades diagnoses of them.
//
//	seed, case -> Plan -> Run (events, truth) -> Damage -> files -> diagnosis -> Scorecard -> Tally
//
// A seed determines a [Plan]: the number of nodes and groups, the timers, latencies, clocks and election settings, the log
// format and the file layout. The plan's case is a fault or a harmless look-alike. A [Run] and everything derived from it
// are deterministic. It carries the ground truth: the outcome of every message and proposal, each replica's states, and the
// fault's impact relative to a control run without it.
//
// Package simlog, in a folder below, prints the logs.
//
// raftdiag grade iterates over seeds, cases and damages; raftdiag cluster --virtual writes one run with its ground truth.
//
// [Generate] draws faults that are in no catalogue. Their right answer comes from the recorded fate of each message
// (generate_truth.go), and is compared with the rows H1 to H5 and their counts (generate_grade.go).
//
// The package is independent of the parser and the judges. It only compares their reports with the ground truth.
// It imports model and cluster. Of the other groups of internal/, it may import base, catalog and input.
//
// Only what raftdiag grade and raftdiag cluster ship belongs in its source. The other simulators are in internal/dev. The tests here
// run all of them through the whole pipeline, and README.md has the method and the flags of each.
package lab
