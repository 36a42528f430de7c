// Package simlog writes simulated logs, for the lab and for the benchmarks.
//
//	event ─────wording─┐
//	                   ├─► Record ─Format─► Line ─Layout─► File
//	Statement ─Printer─┘
//
// A [Format] adds what a logger would, and a [Layout] what a collector would.
//
// A [Style] chooses both for the events of a run, which it prints as a [ReadyLoop] or as event lines. A [Stream] can also be
// printed as programs do that log less, or in their own words. A [StatementStyle] chooses both for the documented statements.
//
// The package does not use the parser that it tests.
package simlog
