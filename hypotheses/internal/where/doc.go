// Package where says where the writes of a group stop: at which of H1 to H5, and by which counts. It knows no cause.
//
// A write passes a series of gates, and each gate belongs to one hypothesis. The failure point is the first gate that no
// quorum passes.
//
//	entry.go          an uncommitted entry, followed to each voter and back
//	gate.go           the gate at which it loses its quorum, or the range of gates that the lines leave open
//	patience.go       whether a step has been open for long enough to count
//	sending.go        whether a message that does not arrive was sent
//	open.go           the hypotheses that stay open if an earlier step is not shown
//	end.go            the last write of a trace, whether or not it is stuck
//	rows.go           the rows H1 to H5 of an answer
//	rows_entry.go     their counts while one entry waits
//	rows_ledgers.go   their counts over the whole logs, where no entry is followed
//	followers.go      sums over the followers of an entry
package where
