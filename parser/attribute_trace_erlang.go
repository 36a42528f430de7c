package parser

import (
	"bytes"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/internal/scan"
)

// Erlang reports a crash over many lines, each of which RabbitMQ prints with the same head:
//
//	[error] <0.240.0>   crasher:
//	[error] <0.240.0>     initial call: ra_log_wal:init/1
//	[error] <0.240.0>     exception exit: {{badmatch,
//	[error] <0.240.0>                          {error,emfile}},
//	[error] <0.240.0>                      [{ra_log_wal,validate_checksum,4,[]}]}
//	[error] <0.240.0>     messages: [{timeout,flush}]
//
// A rule reads the line that says what failed. The others are read as the lines of a trace
// (attribute_trace.go), so that the names in a stack, a mailbox or a state are not taken for errors.

// erlangReasonHeads begin the reason in the report of a process, of its supervisor, of a
// server that terminates, and of a failed boot.
var erlangReasonHeads = []string{"exception exit: ", "exception error: ", "exception throw: ", "reason: ", "** {", "error:", "exit:", "throw:"}

// isErlangDetail reports whether a record is a further line of an Erlang report.
func isErlangDetail(rec *envelope.Record) bool {
	return rec.Envelope == envelope.Erlang && rec.Level >= raftdiag.Warn && (rec.IsIndented || hasErlangReasonHead(rec.Msg) || isErlangTerm(rec.Msg))
}

// isErlangTerm reports whether a line is a tuple or a list of them, such as a stack, and no sentence.
func isErlangTerm(msg []byte) bool { return ascii.HasPrefix(msg, "{") || ascii.HasPrefix(msg, "[{") }

func hasErlangReasonHead(msg []byte) bool {
	return slices.ContainsFunc(erlangReasonHeads, func(head string) bool { return ascii.HasPrefix(msg, head) })
}

// findErlangReason returns the reason in a line of a report, or nil. A long reason is wrapped,
// and of its further lines only an error of the operating system counts.
func findErlangReason(msg []byte) []byte {
	if hasErlangReasonHead(msg) {
		return msg
	}
	if bytes.Contains(msg, []byte(",e")) {
		switch scan.Trouble(msg) {
		case raftdiag.DiskFull, raftdiag.DiskBroken, raftdiag.PermissionDenied, raftdiag.TooManyFiles,
			raftdiag.OutOfMemory, raftdiag.PortInUse, raftdiag.AddressNotLocal:
			return msg
		}
	}
	return nil
}

// readErlangDetail makes an item of a report's line that no rule reads. A full or broken
// disk counts whichever process has met it.
func (p *reader) readErlangDetail(rec *envelope.Record, it *item.Item) item.Outcome {
	reason := findErlangReason(rec.Msg)
	if t := scan.Trouble(reason); (t == raftdiag.DiskFull || t == raftdiag.DiskBroken) && p.guess.ReadError(rec, it) {
		it.Role = item.TraceLine
		return item.Raft
	}
	rec.Msg = nil // its words are not guessed at
	return p.setTraceLine(rec, it, reason)
}
