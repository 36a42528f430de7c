package main

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/charmbracelet/x/ansi"

	"github.com/raftdiag/raftdiag/internal/base/privacy/secrets"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/command/assistant"
	"github.com/raftdiag/raftdiag/parser"
	"github.com/raftdiag/raftdiag/report"
)

// unreadKindsShown limits the kinds of line without a meaning that are listed. Those with one are all listed.
const unreadKindsShown = 30

// kindTable prints the kinds of line that no built-in rule reads, for all logs together. details has further rows for some labels.
func (p *page) kindTable(t *parser.KindTable, details map[string][]string, mask assistant.Mask) {
	p.line("")
	p.hanging("", "", report.Safe("Kinds of line without a built-in rule, with their counts in ["+strings.Join(t.Logs, " ")+"]:"))
	unread := 0
	for _, k := range t.Kinds {
		if k.Label == "" {
			unread++
		}
		if k.Label != "" || unread <= unreadKindsShown {
			p.kind(k, details[k.Label], mask)
		}
	}

	if unread > unreadKindsShown {
		p.line(fmt.Sprintf("  and %s that are not read", phrase.CountOf(unread-unreadKindsShown, "more kind")))
	}
	if t.Dropped > 0 {
		p.line(fmt.Sprintf("  and %s of further kinds", phrase.CountOf(int(t.Dropped), "line")))
	}
}

func (p *page) kind(k *parser.LineKind, details []string, mask assistant.Mask) {
	const indent, sampleRows = "            ", 3
	row := func(text string) {
		limit := sampleRows * (cmp.Or(p.width, 100) - len(indent) - 2)
		p.hanging(indent, indent+"  ", ansi.Truncate(report.Safe(text), limit+1, "…"))
	}

	p.hanging(fmt.Sprintf("%9d × ", k.Lines), indent, report.Safe(fmt.Sprintf("%v %s", k.ByLog, cmp.Or(k.Label, "not read"))))
	for i, s := range k.Samples {
		if i == 0 {
			row(fmt.Sprintf("%s  %s", s.At, mask(s)))
		} else {
			row(fmt.Sprintf("%d like: %s", s.Lines, mask(s)))
		}
	}
	for _, detail := range details {
		row(secrets.Hide(detail))
	}
}

// readingAdvice prints whether the reading of a program's logs is verified, and how to change it.
func (p *page) readingAdvice(list []parser.Statement, reading parser.Verification, hasPack bool) {
	p.line("")
	switch {
	case reading.IsMapped:
		p.line("The mapping reads these logs, and nothing is guessed. raftdiag check --format-file verifies it.")
	case hasPack && !reading.IsOfProgram:
		p.line("raftdiag explain format-files shows how to describe such lines.")
	default:
		p.hanging("", "", report.Safe(reading.Describe(list)))
		if reading.IsOfProgram && reading.Problem == "" {
			p.line("A guess must also pass raftdiag check, or analyze withdraws it.")
		}
		p.line("To say exactly what they mean, edit the draft of raftdiag formats learn --mapping LOG...")
	}
}
