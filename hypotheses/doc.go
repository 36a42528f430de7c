// Package hypotheses evaluates the timelines and decides the answer. Each of the five hypotheses is one file in internal/where:
//
//	H1 no broadcast        h1_broadcast.go        the leader does not send the entries that a follower lacks
//	H2 no response         h2_response.go         they arrive, and the follower sends no response
//	H3 no delivery         h3_delivery.go         the entries or the responses are sent, and do not arrive
//	H4 no quorum           h4_quorum.go           no majority is running, or responses arrive and the leader counts no majority
//	H5 no commit advance   h5_commit_advance.go   the leader counts a majority, and its commit index does not advance
//
// A hypothesis is confirmed only by log lines, or by the absence of a line, which only Timeline.ProveAbsence can prove. Otherwise it is
// unknown, and the report names the line or the log that would decide it.
//
// # The judges
//
// [Judge] runs one judge for each kind of evidence. The judges are in the groups of internal/, and the doc of each group lists its
// packages. A group imports only those in earlier rows, and a test in internal/dev/repo checks that.
//
//	programs  the judge that follows what waits; only a build with the tag paths uses it
//	shared    what the judges have in common: results, the catalogue of findings, and what each log shows
//	where     the step at which writes stop, and the rows H1 to H5; it knows no cause
//	why       the rule that a program breaks: in logs, in traces, or in its use of a library
//	audit     the invariants of Raft, over the whole run
//	servers   evidence without messages: servers' own logs, status outputs and data directories
//	accounts  logs with Raft messages: the incidents, and the explainers of those
//	decision  combines the results, sets the verdict, and verifies the findings from which package answer chooses
//
// A stall in a log with messages passes through these packages:
//
//	accounts/owed  finds what the clients' results and the members' indexes leave owed
//	accounts/logs  adds the other spans, and joins them into incidents
//	where          follows the stuck entry to each voter and back
//	why/recent     holds each node's newest lines
//	why/rules      tests the rules of the failed step on those lines; accounts/owed takes the first that is broken
//
// The folder internal/fromlogs holds no judge, but the tests that start from log files.
//
// # This package
//
// group.go runs the judges of one group's messages, and package decision combines their results into the group and its verdict.
// servers.go runs the others, whose results the decision merges in; messages take precedence. unread.go, unknown_error.go and fatal_line.go
// keep unrecognised lines from producing an all-clear.
//
// [Decide] then sets the answer. A caller that adds or removes groups calls [SetVerdict], and then Decide again.
package hypotheses
