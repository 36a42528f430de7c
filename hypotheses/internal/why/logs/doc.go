// Package logs finds the incidents in logs that print Raft messages, and their causes. [Judge] is its entry point.
//
// The main check has package where follow each stuck entry, and then looks for the cause of the hypothesis that holds:
//
//	stall*.go              find the stuck entries, and quote their evidence or ask for it
//	h1_broadcast.go        H1: the leader sends no append
//	h2_response.go         H2: followers receive the append but do not respond
//	h3_delivery.go         H3: appends or responses do not arrive
//	h4_quorum.go           H4: too few voters acknowledge the entry
//	h5_commit_advance.go   H5: a quorum acknowledges it, but the commit index does not advance
//
// The other checks:
//
//	proposals.go           proposals are rejected or lost before they become entries
//	apply.go               committed entries are not applied, or clients are not notified
//	election_*.go          there is no leader, or no stable one
//	audit.go               the breaches that package audit finds, as violations and deviations
//	state_*.go             other impossible states, most of which block writes
//	one_node_groups.go     each node leads a cluster of its own
//	node_*.go              a node is down, slow or lagging
//	link_errors.go         errors that state why messages do not arrive
//	routine.go             staggered starts and the final shutdown, which are no faults
//	library*.go            a program misuses its Raft library
//	unproven_*.go          the logs prove no fault, but are not healthy either
//
// The framework:
//
//	checks.go, judge.go        the list of checks, and their order
//	combine_*.go               how results replace or explain each other
//	input.go, search.go        a check's input, and queries on it
//	result.go, inferred.go     a check's output, and how much a quoted line proves
//	stated.go                  which causes a line states
//	describe.go, coverage.go   the group's final state, and the gaps in its logs
//
// A life is the history of a group from one bootstrap to the next. The patience ([timeline.Patience]) is how long
// something may be pending before it counts as stuck.
package logs
