// Package traced explains the run of a hand-written Raft from its trace. It has no rule of its own: the audit and package rules test a
// trace as they test logs, with the further facts that a tracer records. This package says which facts those are, and which of the broken
// rules explains a failed test.
//
//	profile.go      which rules a trace can decide, and why the others are skipped
//	trace.go        what a trace records; conventions.go has the programs whose fields mean something else
//	run.go          a trace with its audit, and its newest lines
//	failure.go      what can cause the failure that the test saw; wait.go is for a stall, and service.go for a service on top of Raft
//	suspect.go      a broken rule as the report lists it, and the order of those
//	stacks.go       the panic, hang or data race in the test's output; blocked.go joins a blocked timer with the trace
//	result.go       the result; scene.go has its picture, and incident.go the five hypotheses for a stall
//	ending.go       the test's own faults that are in effect at the end; pending.go has the work that is open then
//
// # Limits
//
//   - A trace needs event lines from 2 to 63 nodes, including each boot and both ends of each RPC. The rules of progress also need
//     timestamps, and at most 32 nodes.
//   - A library has rules of its own. A log counts as a library's if its boot event names one in tracer, or if it has ready events,
//     heartbeat messages, or repeated state events without a saved vote.
//   - --full lists the rules that the trace cannot decide under skipped-rules.
//   - During a membership change, a majority of either configuration may commit. A pre-vote does not count as a vote, and does not
//     start a term.
//   - If lines are missing, only violations that the remaining lines state are UNSAFE.
package traced
