// Package parser turns logs into events.
//
//	bytes -> lines -> events -> lanes -> timelines -> findings -> report
//	^^^^^^^^^^^^^^^^^^^^^^^^
//
// [Read] takes files, directories, globs and pipes, compressed or rotated, and passes every
// event to the caller in the order of its lines. A line is an envelope (when, who, where) around
// the message of a dialect (what happened). [Formats] lists both, and [Cover] reports how much of
// a log they recognise.
//
// This package reads the inputs, chooses a reader for each line and attributes the events. The
// prefix of a file names its stage:
//
//	input_      finds sources, cuts them into blocks and lines, joins and repairs lines
//	read_       runs the stages, in rounds while it samples the logs for package meaning
//	reader_     passes a line to the packages below; reuses the result of similar lines
//	attribute_  gives each event its group and its node
//	result_     answers callers' queries afterwards
//	formats_    lists, loads, tests and drafts formats
//
// The packages in internal parse one line at a time. Each imports only
// those in later rows, and a test in internal/dev/repo checks that.
//
//	messages  Ready loops, DescribeMessage and state traces
//	events    raftdiag's own events
//	rules     the rules of packs and format files, and their hooks
//	exact     recognises the documented statements of package stage, by the line alone
//	meaning   makes their events; reads other records and debug prints by a reading of the whole cluster
//	guess     heuristics for the remaining lines: failures and hints
//	item      the result type of these readers, and the state that they share
//	record    scans a line into words and slots, in any notation; vocabulary has their meanings
//	mapped    reads lines by the user's mapping, before all other readers; pattern finds its patterns in the lines of flat
//	kinds     sorts lines into the kinds that a mapping is written from
//	groupkey  tests whether an unknown key of the statements separates several groups
//	envelope  strips nested envelopes: a container's, journald's, zap's
//
// A documented statement is read before the packs' rules and the heuristics, and after the user's
// formats. The files named *_documented.go read it and report bad values. attribute_declared.go emits
// it, as it does a mapped line, and attribute_beside.go drops other lines about the same fact.
//
// A crash has several lines and no node, so the files named *_crash.go read it in the order of its stream.
//
// The others are tools: dialect names the message formats, scan reads values and JSON, stamp reads
// times, template matches the text of a rule, shape compares lines apart from their numbers, intern
// deduplicates names, ascii classifies bytes, and builtin holds the packs.
//
// The work has two halves. A [reader] parses each line on its own, given the reading, so the blocks of one file are
// parsed concurrently. It caches the layout of earlier lines, which makes it fast and
// never changes a result; TestRemembering checks that. A [resolver] gets the items in
// order and knows the earlier lines: it gives rows the group of their head, and lines the node
// that wrote them. The result therefore does not depend on where blocks are cut.
//
// A bad line is data: it becomes a Garbled event and reading continues. A node that the log does
// not identify is 0, and such events are counted.
package parser
