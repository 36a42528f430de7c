// Package view has no code. The packages below it prepare what the outputs show. Packages report and picture render it.
//
//	lookup    explains one line, error message or state, for raftdiag explain and the site
//	redact    masks the secrets in an output, and replaces what identifies people, machines and data by pseudonyms
//	scene     the diagram of a finding, a term or a line; scene/finding.go says which value each rule marks
//	screen    the layout of the first screen, which all formats share
//	sequence  the sequence diagram of the stuck write
//
// Of the other groups of internal/, it may import base, catalog, input and answer. The judges may not import it.
//
// Package screen imports neither the parser, the timelines nor the judges, so it cannot decide an answer. Package scene reads the
// timelines. Package lookup runs the parser and the judges' tables on its line, and so is above package report.
package view
