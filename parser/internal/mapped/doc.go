// Package mapped reads lines by the mapping of a format file.
//
//	record ─► flat line ─► the first rule that fits ─► facts ─► (package meaning) events
//
// A [Fact] is a meaning of package stage with the values of its holes, as text. Only the mapping decides what a line means.
//
//	rules.go     compiles and validates a mapping
//	matcher.go   finds the rule of a line; fact.go gives its values raftdiag's words and indexes
//	layout.go    skips that search for a line that differs from an earlier one only in its digits
//	cluster.go   what only other logs show: second names, the writer of a file, the members
//	history.go   what only earlier lines show: carried holes; leaders.go has the sender of an append
//	trial.go     how each rule and pattern fares on some logs, for raftdiag check; trial_values.go tests the values
package mapped
