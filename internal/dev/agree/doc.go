// Package agree checks that a report agrees with its input and with itself. The laws need no answer key, so they apply to
// any recording, stored or fresh.
//
//	pairs      the timeline of an exact trace lists each of its sends and receipts once
//	clock      within one process, the transit time of a message is exact
//	sums       the report counts the same messages as the trace, and no more delivered than it has
//	rows       a fault in an exact trace shows H1 to H5 on its first screen, at 80 columns
//	point      the rows agree with the failure point, the headline and the group's hypotheses
//	exit       OK goes with a verdict that exits with 0, and DOWN or UNKNOWN with one that does not
//	container  a gzip file, a zip archive and a pipe give the answer of the plain file
//
// To check the traces of any program:
//
//	RECORDINGS='DIR/*/trace.log' go test ./internal/dev/agree -run TestRecordings
package agree
