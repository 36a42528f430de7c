// Package simlog writes simulated logs, for the lab and for the benchmarks.
//
//	event ─wording─► Record ─Format─► Line ─Style.Lay─► File
//
// A wording gives the text and the fields of an event: [ReadyLoop], or [MessageFields] for the documented statements.
// A [Format] adds what a logger would. A [Style] chooses both for a run, or event lines, and the layout of its files.
// A [Stream] can also be printed as programs do that log less, or in their own words.
//
// The package does not use the parser that it tests.
package simlog
