// Package calltrace reads the calls that a program made into its Raft library: the events of kind call.
// It records facts and judges nothing.
//
//	{"time":"...","node":"1","kind":"call","seq":17,"at":"src/node.rs:88","call":{"pid":4711,"instance":1,"op":"take","number":3}}
//
// seq counts the lines of a process. The nodes of one process share a clock, so their transit times are exact. The times of different
// processes are corrected so that each message is stepped after it was created. Equal messages, such as the heartbeats of an idle
// cluster, cannot be paired and are not used for that.
//
// A call names its process and its instance of the library, but not its cluster, which only the whole trace shows.
// A [Trace] therefore decodes each call once and stores it in a compact form. It then goes through the stored calls three times:
// to join the instances, to derive ordinary events, and for the judges.
// Its memory grows with the number of instances, and not with the number of calls. Only a trace of several processes takes a
// fourth pass, and some memory for each distinct message between them.
//
//	call.go, hashicorp.go, followed.go   one line: a call, or a record of the probes
//	scanner.go, decode*.go, key.go       from its JSON to a Call
//	trace.go, pack.go, spool.go          the stored calls of each process
//	segment.go                           the segments and windows of a ring
//	unpack.go, room.go, cursor.go        the calls of one process again
//	pairs.go, clocks.go                  the messages that order different processes, and the corrected times
//	merge.go, replay.go                  all calls, in the order of those times
//	coverage.go                          the part of each link that both its ends have traced
//	late.go                              the lines that were written after their effects
//	instance.go, census.go, order.go     the instances, and which follows which
//	join.go, servers.go, cluster.go      the clusters that they form
//	crowd.go, siblings.go, limit.go      what keeps thousands of them from taking quadratic time
//	marks.go, cutoff.go                  the failure or the teardown of the test, at which a cluster is judged
//	uncut.go                             the calls after that, which may still break safety
//	events.go, *_events.go               the ordinary events that the calls imply
//	split.go, gap.go                     the files that run --trace leaves
package calltrace
