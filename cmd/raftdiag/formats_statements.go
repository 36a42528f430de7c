package main

import (
	"cmp"
	"fmt"

	"github.com/raftdiag/raftdiag/internal/privacy/payload"
	"github.com/raftdiag/raftdiag/parser"
	"github.com/raftdiag/raftdiag/report"
)

// statementsShown limits the kinds of line without a meaning that are listed. Those with one are all listed.
const statementsShown = 20

// statements prints how the lines that no rule matches were understood, for all logs together.
func (p *page) statements(list []parser.Statement, reading parser.Verification) {
	if len(list) == 0 {
		return
	}

	p.line("")
	p.line("Kinds of line without a rule, the most frequent first, with fields as KEY=MEANING:")
	unread := 0
	for _, s := range list {
		if s.Kind == "" && s.Problem == "" {
			if unread++; unread > statementsShown {
				continue
			}
		}
		p.statement(s)
	}
	if unread > statementsShown {
		p.line(fmt.Sprintf("  and %d more that are not read", unread-statementsShown))
	}

	p.line("")
	p.hanging("", "", report.Safe(reading.Describe(list)))
	p.line("To correct it, edit the mapping that raftdiag formats learn LOG... writes.")
}

func (p *page) statement(s parser.Statement) {
	const indent, sampleRows = "            ", 3
	s.Sample = payload.Mask(s.Sample)
	p.hanging(fmt.Sprintf("%9d × ", s.Lines), indent, report.Safe(s.Describe()))
	for _, row := range s.Details(sampleRows * (cmp.Or(p.width, 100) - len(indent+"sample: "))) {
		p.hanging(indent, indent+"  ", report.Safe(row))
	}
}
