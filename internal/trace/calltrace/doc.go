// Package calltrace reads the calls that a program made into its Raft library: the events of kind call.
// It records facts and judges nothing.
//
// A call names its process and its instance of the library, but not its cluster, which only the whole trace shows.
// A [Trace] therefore collects the calls, joins the instances, and then replays the calls as often as needed.
// Its memory grows with the number of instances, and not with the number of calls.
//
//	call.go, decode.go   one call
//	trace.go, spool.go   the calls of all processes, in the order of time
//	instance.go, join.go instances, and the clusters that they form
//	order.go, restart.go which instance follows which
//	crowd.go             the candidates for a join among thousands of instances
//	events.go            the ordinary events that the calls imply
//	split.go             one trace file for each test
package calltrace
