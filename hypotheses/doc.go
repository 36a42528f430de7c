// Package hypotheses evaluates the timelines and decides the answer.
//
// [Judge] runs one judge for each kind of evidence. Each is a package below internal/:
//
//	where                the step at which writes stop, and the rows H1 to H5; it knows no cause
//	why/logs             logs with Raft messages: the causes of H1 to H5, elections, safety
//	why/replay           traces of a hand-written Raft: the rules of the paper
//	why/contract         traces of the calls into a library: its contract
//	why/openraft         openraft's own log: the trait method or setting at fault
//	servers/serverlogs   servers' own logs, which have no messages
//	servers/statuses     status outputs and metrics
//	servers/stored       data directories: whose data to keep
//
// group.go runs the judges of one group's messages, and internal/decision combines their results into the group and its verdict.
// servers.go runs the others, whose results the decision merges in; messages take precedence. unread.go, unknown_error.go and fatal_line.go
// keep unrecognised lines from producing an all-clear.
//
// [Decide] then sets the answer: internal/decision chooses it, and internal/verify checks its claims. The judges share
// internal/check (results), internal/catalogue (names) and internal/members (the member table).
//
// A hypothesis is confirmed only by log lines, or by the absence of lines that the log would have printed. Otherwise it is
// unknown, and the report names the line or the log that would decide it.
package hypotheses
