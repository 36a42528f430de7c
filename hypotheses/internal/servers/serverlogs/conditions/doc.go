// Package conditions decides how server logs end: the state of the cluster, its cause and the first step.
//
// It works like an alerting system. Log lines raise conditions, such as no-leader or peer-unreachable, and
// signals from later lines clear them. A condition is open if it lasts to the end of the logs, counts once it has
// occurred often enough, and holds if it justifies reporting its effect. The worst one that holds gives the state,
// and the deepest one that explains it gives the cause. The conditions are defined in systems/common/conditions.yaml.
//
// [New] tracks the conditions, and [Judge.Judge] takes the remaining steps for one group:
//
//	track.go     raises and clears conditions as signs.yaml specifies (flapping.go, compaction.go)
//	open.go      which conditions are open, and which hold; package members says whether a leader, a peer or a process is back
//	derived.go   conditions that only several lines show (derived_*.go)
//	root.go      which condition explains the others
//	ending_*.go  for each way in which logs can end, the symptom (symptom.go, sentences.yaml) and the cause that it offers
//	cause.go     the candidates for the cause, and the choice among them
//	unavailable.go  the candidate from the table of the present (package members), where no line states one
//	unstarted.go  the candidate if a voter runs, but has not joined
//	prefer.go    when a cause from package patterns takes precedence
//	sideeffect.go  what looks like a cause, and may be an effect
//	basis.go     whether the cause is observed, proven or inferred
//	untested.go  what may be said about a system that has not been run
//	proof.go     the lines of the symptom and of the cause (proof_before.go); step.go has their steps
//	others.go    the problems that the cause does not explain
//	findings.go  makes the findings from these decisions; result.go adds their effect on writes
//
// explain.go applies the same tables to a single line. docs/FORMATS.md is their reference.
//
// # The rows of signs.yaml
//
// The first row that matches a line applies:
//
//	sign           the signs that it matches
//	trouble, what  optional: the line must also have one of these values
//	when           optional: a test that the line must pass, by its name in tables.go
//	raises         the conditions that the line raises
//	shows          the signals that it emits
//	until          further signals that clear those conditions
//	proves         one line is sufficient
//	lags           for how many election timeouts such lines may outlast the problem
//
// A test fails if a rule's sign reports trouble, and neither a row nor the patterns of elections use it.
package conditions
