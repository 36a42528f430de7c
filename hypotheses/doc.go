// Package hypotheses evaluates the timelines and decides the answer.
//
// [Judge] runs one judge for each kind of evidence. Each is a package below internal/ with an entry function Judge:
//
//	replay      traces of a hand-written Raft: the rules of the paper
//	messages    logs with Raft messages: H1 to H5, elections, safety
//	serverlogs  servers' own logs, which have no messages
//	statuses    status outputs and metrics
//	openraft    openraft's own log: the trait method or setting at fault
//	stored      data directories: whose data to keep
//
// traces.go combines the first two, and merge.go adds the third; where they overlap, messages take precedence. unread.go,
// unknown_error.go and fatal_line.go keep unrecognised lines from producing an all-clear.
//
// [Decide] then sets the answer: internal/decision chooses it, and internal/verify checks its claims. The judges share
// internal/check (results), internal/catalogue (names) and internal/members (the member table).
//
// A hypothesis is confirmed only by log lines, or by the absence of lines that the log would have printed. Otherwise it is
// unknown, and the report names the line or the log that would decide it.
package hypotheses
