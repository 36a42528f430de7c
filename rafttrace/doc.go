// Package rafttrace writes the trace of a Raft implementation for the raftdiag program, which finds
// the step at which writes stop and checks Raft's safety properties. It has no dependencies, and
// never logs a payload.
//
// Call [Start] when a node starts, and the methods of its [Node] where the events occur:
//
//	rf.trace = rafttrace.Start(rafttrace.Config{ID: me, Voters: []int{0, 1, 2}, State: restored})
//
//	m := rafttrace.AppendEntries{Term: a.Term, PrevLogIndex: a.PrevLogIndex, PrevLogTerm: a.PrevLogTerm,
//		Entries: len(a.Entries), LeaderCommit: a.LeaderCommit}
//	rf.trace.Sent(peer, m)                                      // leader, before the call
//	rf.trace.Received(a.LeaderID, m)                            // follower, first in the handler
//	rf.trace.Sent(a.LeaderID, m.Reply(reply.Term, reply.Success)) // follower, before it unlocks
//	rf.trace.Received(peer, m.Reply(reply.Term, reply.Success))   // leader, after the call
//
// In a test, call [Test] before the nodes start. Outside tests the trace goes to standard error.
//
// On Unix, tracing to a test's trace does not hide the program's data races from go test -race. Any other output needs a
// lock, which may hide them as a logger does.
//
// Programs on github.com/hashicorp/raft need none of these calls: the module hashicorptrace in this directory wraps it.
package rafttrace
