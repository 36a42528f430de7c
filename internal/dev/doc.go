// Package dev has no code. The folders below it hold the tools and tests that are no part of the raftdiag binary. README.md has their
// measurements. Those marked with * are Go modules of their own, so that raftdiag does not depend on their libraries.
//
// Simulators and generators:
//
//	paperraft  a simulated Raft that follows the paper, and its bugs
//	ordinary   both simulated Rafts under the conditions of everyday deployments
//	simapp     turns a simulated run into the documented statements, with drawn placements and unrelated lines
//	simstatus  the status outputs of a simulated run
//	mutants    mutation testing of the diagnosis
//	incidents  regenerates fixtures/causes
//	workload   large inputs for the benchmarks, and small ones for fuzzing
//	relog      programs in other languages that write fixtures/loggers
//
// Test suites:
//
//	agree          a report agrees with its input and with itself
//	calls          traces of real calls into the Raft libraries
//	documented     the statements that the manual gives; documented/raft37 * tests them on raft v3.7
//	guides         the code that raftdiag explain logging prints
//	integration *  real servers: Kubernetes nodes, OpenSearch, S3 and Spark
//	loggers *      real Go loggers, and random styles of logging
//	manual         the Go examples of the user docs, in a module outside the checkout
//	real *         recordings, drills and the soak test on real Raft systems
//	recorder       traced builds, as they record without raftdiag
//	repo           the tree itself: its imports, names and documentation
//
// Helpers of tests:
//
//	corpus  the inputs that the tests of several judges share
//	draws   repeatable property tests
//	facts   tables that show why each clause of a condition is there
//	sweep   the samples that keep the quick tests quick
//
// Tools:
//
//	bench       speed and memory, for make bench
//	clauses     drops each clause of a condition, for make clauses
//	same        compares the outputs of two builds, for make same
//	statements  lists the log statements of a system that no rule reads
//	packgen     compiles the packs into Go, for go generate ./systems
//	schemagen   writes the JSON Schemas of the report and of events, from the types of model
//	release *   builds the archives and packages, with the templates in packaging
//	site        the static site and its paste page
//
// It may import any package. Outside this folder, only tests may import it.
package dev
