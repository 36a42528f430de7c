// Package parser turns logs into events.
//
//	bytes -> lines -> events -> lanes -> timelines -> findings -> report
//	^^^^^^^^^^^^^^^^^^^^^^^^
//
// [Read] takes files, directories, globs and pipes, compressed or rotated, and passes every
// event to the caller in the order of its lines. A line is an envelope (when, who, where) around
// the message of a dialect (what happened). [Formats] lists both, and [Cover] says how much of
// a log they recognise.
//
// The prefix of a file names its stage:
//
//	input_      finds sources, cuts them into blocks and lines, joins and repairs lines
//	envelope_   takes off one envelope after another: a container's, journald's, zap's
//	events_     reads raftdiag's own events
//	messages_   reads logs of Raft messages: Ready loops, DescribeMessage, state traces
//	rules_      applies the rules of packs (package systems) and of format files
//	hooks_      has the functions that a rule calls by name
//	guess_      reads what no rule knows: free text, errors and hints
//	attribute_  gives each event its group and its node
//
// read.go runs the stages, and reader.go chooses among them for one line; the reader_ files are
// its fast paths and caches, and the filter that skips lines whose like it has parsed before.
// The result and formats files hold what callers ask afterwards.
// The packages in internal know nothing of the stages: stamp reads times, template matches the
// text of a rule, freeform reads one line of unknown wording, shape compares lines apart from
// their numbers, ascii classifies bytes, and builtin holds the packs.
//
// The work has two halves. A [reader] makes an item of one line, so the blocks of one file are
// parsed concurrently. It remembers how earlier lines were spelled, which makes it fast and
// never changes what a line means; TestRemembering checks that. A [resolver] gets the items in
// order and knows the earlier lines: it gives rows the group of their head, and lines the node
// that wrote them. The result therefore does not depend on where blocks are cut.
//
// A bad line is data: it becomes a Garbled event and reading goes on. A node that the log does
// not identify is 0, and such events are counted.
package parser
