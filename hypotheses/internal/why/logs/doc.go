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
//
// # Missing reactions
//
// Besides H1 to H5, these are reported:
//
//   - A node without a leader does not campaign: no-leader, with cause no-tick or empty-voters
//   - A candidate requests no votes, or voters do not respond: no-leader, with the step at which the votes stop
//   - A leader sends no heartbeats: H1
//   - A leader's log does not grow with a proposal: proposal-dropped
//   - A node does not commit or apply an entry: apply-stalled
//
// If a quorum still commits, the report identifies the affected member and its hypothesis. OK requires that everything proposed
// has committed, except entries in flight at the end.
//
//   - A follower may refuse a proposal if the client asks another node at once. If the logs cannot distinguish retries from new
//     proposals, the verdict is undecided.
//   - With only followers' logs, a stall is undecided, and the report asks for the leader's log.
//   - The library's own log lines add causes and process or storage problems. They never override what messages prove.
//
// # Slow clusters, members and runs
//
// These ordinary conditions are judged as follows:
//
//   - a slow network or disk: An entry counts as in flight for three times the shortest of the last three commit latencies; before
//     those, the election's duration is used. A follower may lag for three of its round trips. This allowance does not apply to
//     round trips above 5 s, or to commits that are slower than the responses. The first writes after a sudden slowdown can still
//     count as a stall.
//   - many appends in flight, and replies without an index: The last replies before a link falls silent acknowledge none of the
//     newest appends. Log match in each reply to avoid this doubt.
//   - learners or removed members, and no logged voters: A node is not counted as a voter if the last commits did not need it, and
//     no candidate has asked for its vote or the leader no longer sends to it. Log voters to make the count exact.
//   - one voter: No append is needed, so an entry that does not commit is H5.
//   - several runs in one file: They are judged apart if most nodes start again empty, or vote in an old term and then append
//     below their commit index. Package audit says when that may be a loss of state.
//   - a leader that resumes after an election: Rejections with the later term are correct.
//
// The statements and event lines with the same facts get the same state and hypothesis. Event lines identify a library only by
// their tracer, or by ready, state, log or handed_over events, or by MsgHeartbeat unless they are converted statements. Names such
// as MsgApp identify none.
package logs
