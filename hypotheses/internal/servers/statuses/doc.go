// Package statuses judges the outputs of status commands, and scraped metrics. The outputs of one member at one moment
// form a snapshot. Some faults show in one snapshot; a stall usually takes two that are far enough apart.
//
// [Judge] is the entry point. [Read] gives other packages the same snapshots, for the member table and the final state.
//
//	judge.go, checks.go, result.go   the checks, and how their results combine with those of the logs
//	groups.go, outputs.go            outputs are sorted into groups and merged into snapshots
//	identity.go, scrapes.go          which member an output or a scrape comes from
//	commit.go, leader.go, apply.go   a stuck commit index, no leader, a lagging state machine
//	health.go                        evidence of health, alarms and unresponsive voters
//	measure.go, latency.go           slow disks and links
//	claims.go, members.go            the final state of the group and of each member
//	chronology.go                    outputs as rows of the chronology
package statuses
