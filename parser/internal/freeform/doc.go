// Package freeform reads one log line of a Raft implementation that no rule knows. It
// recognises the terms of the Raft paper in any spelling, and the fields that the line names:
//
//	012345 VOTE S2 -> S0 RequestVote T2, last log at 4 term 1
//	Sending AppendEntriesRequest[term=2, ...] to 1
//	[node 3] state=Leader term=2 commit_index=4
//
// [Line.Read] splits the line into words (tokens.go) and finds its fields (fields.go), its
// nodes (nodes.go), and the name of a message with its verbs (verbs.go). From these it makes a
// message (message.go), a violation (violations.go) or another fact (facts.go).
//
// Each line is read alone. Package parser decides whether a log is read in this way, and
// completes an event from the earlier lines of its node.
package freeform
