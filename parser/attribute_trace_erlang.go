package parser

import (
	"bytes"
	"slices"

	"github.com/raftdiag/raftdiag/model"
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
// A rule matches the line that reports the failure. The others are treated as trace lines
// (attribute_trace.go), so that the names in a stack, a mailbox or a state are not taken for errors.

// erlangReasonHeads begin the reason in the report of a process, of its supervisor, of a
// server that terminates, and of a failed boot.
var erlangReasonHeads = []string{"exception exit: ", "exception error: ", "exception throw: ", "reason: ", "** {", "error:", "exit:", "throw:"}

// isErlangDetail reports whether a record is a continuation line of an Erlang report.
func isErlangDetail(rec *envelope.Record) bool {
	if rec.Envelope != envelope.Erlang || rec.Level < model.Warn {
		return false
	}
	return rec.IsIndented || hasErlangReasonHead(rec.Msg) || isErlangTerm(rec.Msg)
}

// isErlangTerm reports whether a line is a tuple or a list of tuples, such as a stack.
func isErlangTerm(msg []byte) bool { return ascii.HasPrefix(msg, "{") || ascii.HasPrefix(msg, "[{") }

func hasErlangReasonHead(msg []byte) bool {
	return slices.ContainsFunc(erlangReasonHeads, func(head string) bool { return ascii.HasPrefix(msg, head) })
}

// findErlangReason returns the reason in a line of a report, or nil. A long reason is wrapped; its continuation lines count
// only if they contain an operating system error.
func findErlangReason(msg []byte) []byte {
	if hasErlangReasonHead(msg) {
		return msg
	}

	if bytes.Contains(msg, []byte(",e")) {
		switch scan.Trouble(msg) {
		case model.DiskFull, model.DiskBroken, model.PermissionDenied, model.TooManyFiles,
			model.OutOfMemory, model.PortInUse, model.AddressNotLocal:
			return msg
		}
	}
	return nil
}

// readErlangDetail fills in the item for a report line that matches no rule. A full or broken disk counts whichever Erlang
// process reports it.
func (p *reader) readErlangDetail(rec *envelope.Record, it *item.Item) item.Outcome {
	reason := findErlangReason(rec.Msg)
	if t := scan.Trouble(reason); (t == model.DiskFull || t == model.DiskBroken) && p.guess.ReadError(rec, it) {
		it.Role = item.TraceLine
		return item.Raft
	}
	rec.Msg = nil // disables the heuristics
	return p.setTraceLine(rec, it, reason)
}
