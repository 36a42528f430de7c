// Package logs finds the incidents in logs that print Raft messages, and then their causes. [Judge] is its entry point.
//
//	accounts -> spans -> incidents -> explainers -> episodes
//
// Three accounts return spans (span.go): periods in which something was owed. Package owed adds those that the clients' results and the
// members' indexes show, if the logs are read exactly.
//
//	accounts.go             which lines the accounts read, and in which order their spans lead
//	account_entries.go      writes: entries that do not commit, which package where follows (stall*.go)
//	account_clients.go      writes: before they become entries (proposals*.go), and after their commit (apply.go)
//	account_violations.go   writes: the steps that an impossible state blocks (violation.go, audit.go, state_*.go)
//	account_uncovered.go    writes: the logs prove no fault, and no health either (unproven_*.go)
//	account_leadership.go   there is no leader, or no stable one (election_*.go, one_node_groups.go)
//	account_members.go      a member is down, silent or stalled, or has a fault of its own (node_*.go, library*.go)
//	account_past.go         the spans that closed when the cluster recovered
//
// A span that rests on a missing line holds the proof of that absence, and is otherwise only a doubt (basis.go). So does the all-clear for
// an idle cluster (idle.go).
//
// A span is expected if a test, a stress run or the final shutdown accounts for it (staged*.go, routine.go). The others are joined into
// incidents (incident.go), each of which is one episode of the report. balance.go says what they leave owed.
//
// An explainer (explain*.go) gets a copy of an incident, and returns causes. It cannot add, end or relabel one.
//
//	stall_causes.go, h*.go  why an entry stops at H1 to H5
//	handover.go, stretch.go between which two statements its messages end, and the lines of code of those
//	apply_causes.go         why a committed entry is not applied, or its client not notified
//	node_absence_causes.go  why a member does not respond
//	election_causes.go      why no candidate wins
//	link_errors.go          errors that state why messages do not arrive
//	cause.go, stated.go     a cause, and whether a line states it
//
// input.go, search.go and inferred.go serve both. describe.go and coverage.go give the group's final state, and the gaps in its logs.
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
