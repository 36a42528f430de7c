// Package instrument traces a hand-written Raft without changing its source.
//
// A [Tracer] finds Raft's state and messages by their types (recognise*.go), adds calls of package probe to copies of the source
// (rewrite_*.go, harness.go, generate.go), and passes the copies to the go command (overlay.go). The probes write raw records.
// After each test, [Tracer.Finish] works out the program's conventions from its records (calibrate.go), checks them (check.go),
// and writes the trace (events*.go).
//
// The requests of net/rpc and the labs get a tag, which pairs the two ends of a call. Any other program is untagged: its handlers
// and sends are found by their types (recognise_untagged.go), and the ends are paired by content (destinations.go, pair.go).
//
// The trace has the paper's numbering, whatever the program's: the first entry and the first leader's term are 1, and the commit index
// is the last committed one. An unsigned index that underflows keeps its value. A negative one goes under a key such as signed_index,
// since an event's indexes are unsigned.
//
// A wrong trace would accuse correct code, so whatever fails a check is left out, with a warning.
//
// # What a user can notice
//
// If the handlers fill in the reply, as with net/rpc, the traced copy adds a field Raftdiag to each request struct, to match each
// send with its receipt. In a request that a test builds, it is 0 and is omitted from JSON. With other signatures, requests are
// paired by content, so two equal ones may be swapped. Writes to stable storage are then traced only if one method, named
// persist... or save..., stores the term, the vote and the whole log.
//
// An index that underflows is shown as it is, and a negative one means "no entry", unless it is a prevLogIndex that followers
// reject.
package instrument
