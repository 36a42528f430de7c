// Package model defines the types that all parts of raftdiag share. To diagnose logs
// from a program, start with package diagnose:
//
//	r, err := diagnose.Files(ctx, "node1.log", "node2.log", "node3.log")
//
// The logs of a stuck Raft cluster become a report in stages:
//
//	bytes -> lines -> events -> lanes -> timelines -> findings -> report
//	parser  . . . . . . . . .  timeline . . . . . .   hypotheses  report
//
// An [Event] is one fact that one node logged, with its [Position]. Most servers
// do not log Raft messages. Their events carry a [Symptom], such as a campaign, an
// unreachable peer or a slow disk, whose [Sign] has the same name in every system.
//
// A [Report] is the result of the analysis. Its [Answer] gives the state of the cluster,
// the cause and the next steps. Each [Group] has an [Episode] for every stall, with
// findings, causes and the lines that prove them. A [Transcript] lists a group's
// messages and proposals, paired across nodes.
//
// This package imports only the standard library. It contains no log formats and no analysis.
//
// # Comments of the JSON types
//
// The comments of Report, Status, Symptom, Config and the types in them are the descriptions in docs/report.schema.json and
// docs/event.schema.json. They therefore name keys, and say null or absent for a nil or zero value. Only the first paragraph is
// published, without its lead, such as "A Report is". After a change, run go generate ./internal/dev/schemagen.
//
// # Files
//
//	event.go       Event, its kinds and fields, and the basic Raft types
//	sign.go        Symptom: signs, error classes and log levels
//	status.go      Status: the output of a status command
//	json.go        the JSON encoding of events
//	system.go      the supported systems; system_gen.go is generated from systems/
//	report.go      Report: groups, episodes, causes, remedies and test runs
//	answer.go      Answer: claims, the member table, stored data and deviations
//	transcript.go  Transcript: paired messages, entry paths and per-node timelines
package model
