// Package history turns logs without Raft messages into facts about members, and concludes
// nothing about faults. [Build] works in these steps:
//
//	identify.go    which names, ids and addresses are one member (sidefiles.go)
//	evidence.go    the lines of all logs as facts, in one order (fact.go, zones.go, clocks.go, discard.go)
//	timeout.go     the election timeout, which is the unit of all times
//	runs.go        the runs of each process and its planned stops (shutdown.go, retired.go)
//	links.go       connections and addresses
//	voters.go      who has a vote
//	leadership.go  leader changes and times without a leader (handover.go)
//
// queries.go, routine.go and events.go answer questions about the result.
package history
