// Package serverlogs diagnoses a cluster from the ordinary logs of its servers, which record elections,
// connections and errors but no Raft messages. Its entry point is [Judge].
//
// The logs of each cluster pass through three packages:
//
//	history     what happened: the members, when they ran and who led
//	patterns    the incidents, and the causes that only several lines or logs show together
//	conditions  how the logs end: the state, its cause and the first step
//
// This package connects them and builds the groups of the report:
//
//	group.go        one result for each set of Raft groups that are affected alike
//	episodes.go     the incidents and the end of the logs as episodes
//	nodes.go        the final state of each node
//	anonymous.go    logs that give no address of their own node
//	interleaved.go  a log that mixes nodes without identifying them
//	leadership.go   the leadership table
//	historyrows.go  past incidents and routine events, counted by kind
//
// [Chronology] describes the lines in time order without judging them.
package serverlogs
