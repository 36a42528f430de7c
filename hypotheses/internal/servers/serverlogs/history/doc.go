// Package history turns server logs into facts about members: who they are, when they ran and who led.
// It draws no conclusions about faults. [SplitClusters] groups the logs, and [Build] takes these steps for each cluster:
//
//	identify.go    which names, IDs and addresses belong to one member (alias.go, duplicates.go, sidefiles.go, witness.go)
//	evidence.go    all lines as facts in time order (fact.go, zones.go, clocks.go, untimed.go, discard.go, streams.go)
//	timeout.go     the election timeout, which is the unit of all thresholds (thresholds.go)
//	runs.go        the runs of each process and its planned stops (shutdown.go, retired.go, unclean.go)
//	links.go       connections and addresses
//	voters.go      the voters of each group
//	leadership.go  leader changes and leaderless periods (handover.go, longoutage.go)
//	truncation.go  entries that were removed although they were committed
//	tally.go       elections that were won without a majority
//
// queries.go, health.go, routine.go and events.go query the result.
//
// Two names come from other packages: a [timeline.Speaker] is the log of one process, and a
// [model.Trouble] is the class of an error, such as "connection refused" or "disk full".
package history
