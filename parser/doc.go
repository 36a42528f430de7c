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
// This package reads the inputs, chooses a reader for each line and attributes the events. The
// prefix of a file names its stage:
//
//	input_      finds sources, cuts them into blocks and lines, joins and repairs lines
//	reader_     passes a line to the packages below; skips lines whose like it has parsed before
//	attribute_  gives each event its group and its node
//	result_     holds what callers ask afterwards
//	formats_    lists, loads, tests and drafts formats
//
// read.go runs the stages. The packages in internal parse one line at a time. Each imports only
// those in later rows, and imports_test.go in the module's root checks that.
//
//	messages  Ready loops, DescribeMessage and state traces
//	events    raftdiag's own events
//	rules     the rules of packs and format files, and their hooks
//	guess     heuristics for what no rule knows: failures, hints and free text
//	item      what these four make of a line, and the state that they share
//	envelope  takes off one envelope after another: a container's, journald's, zap's
//	freeform  finds messages and states in a line of unknown wording
//
// The others are tools: dialect names the message formats, scan reads values and JSON, stamp reads
// times, template matches the text of a rule, shape compares lines apart from their numbers, intern
// keeps names, ascii classifies bytes, and builtin holds the packs.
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
