package main

import (
	"bufio"
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/abort"
	"github.com/raftdiag/raftdiag/internal/lookup"
	"github.com/raftdiag/raftdiag/report"
)

const (
	mostEntries = 3  // that a part of a line gets in full
	mostOthers  = 8  // that it gets by their texts
	mostPiped   = 20 // kinds of lines that are explained from a pipe
)

// explainText explains a log line or a part of one. It reports false if nothing fits.
func (p *page) explainText(x *lookup.Index, text string) bool {
	entries := x.Find(text, p.system)
	shown := mostEntries
	if len(entries) > 0 && entries[0].Dialect == "" {
		shown = 1 // an error, which means the same in any line
	}
	for i, e := range entries[:min(len(entries), shown)] {
		if i > 0 {
			p.line("")
		}
		p.entry(e)
	}
	if others := entries[min(len(entries), shown):]; len(others) > 0 {
		p.line("")
		p.line("Other lines with these words")
		for _, e := range others[:min(len(others), mostOthers)] {
			p.hanging("  ", "    ", report.Safe(e.Dialect+": "+e.Text))
		}
		if len(others) > mostOthers {
			p.text("  ", fmt.Sprintf("and %d more. Give the whole line, or --system.", len(others)-mostOthers))
		}
	}
	return len(entries) > 0
}

// explainPiped explains each kind of line in a stream once, and counts the lines that it does not know.
func (p *page) explainPiped(x *lookup.Index, in io.Reader) error {
	var lines []string
	var entries []lookup.Entry
	unknown, more := 0, 0
	for r := bufio.NewReader(in); ; {
		line, err := r.ReadString('\n')
		if err != nil && err != io.EOF {
			return fmt.Errorf("read standard input: %w", err)
		}
		if line = strings.TrimSpace(line); line != "" {
			lines = append(lines[:min(len(lines), 1)], line)
			switch e, ok := x.FindLine(line); {
			case !ok:
				unknown++
			case slices.ContainsFunc(entries, func(o lookup.Entry) bool { return o.Text == e.Text && o.Cause == e.Cause }):
			case len(entries) == mostPiped:
				more++
			default:
				entries = append(entries, e)
			}
		}
		if err == io.EOF {
			break
		}
	}
	switch {
	case len(lines) == 0:
		return usagef("standard input has no line (hint: grep -i error node1.log | raftdiag explain -)")
	case len(lines) == 1 && p.explainText(x, lines[0]):
		return nil
	case len(entries) == 0:
		return usagef("no rule knows these lines (hint: raftdiag analyze reads a whole log, and quotes an error without a rule)")
	}
	for _, e := range entries {
		p.entry(e)
		p.line("")
	}
	if unknown > 0 {
		p.text("", "No rule knows "+counted(unknown, "other line")+".")
	}
	if more > 0 {
		p.text("", fmt.Sprintf("Only the first %d kinds are explained; that leaves out %s.", mostPiped, counted(more, "line")))
	}
	p.text("", "raftdiag analyze judges the lines together.")
	return nil
}

func (p *page) entry(e lookup.Entry) {
	p.hanging("", "  ", report.Safe(fmt.Sprintf("\"%s\" (%s)", e.Text, cmp.Or(e.Dialect, "an error in any line"))))
	row := func(label, text string) {
		if text != "" {
			p.hanging(fmt.Sprintf("  %-11s", label), strings.Repeat(" ", 13), report.Safe(text))
		}
	}
	row("means", e.Means)
	row("matters", e.Matters)
	row("to do", e.Step)
	for _, run := range e.Run {
		p.line(strings.Repeat(" ", 17) + report.Safe(run))
	}
	for _, b := range e.Bugs {
		var ranges []string
		for _, r := range b.Affects {
			ranges = append(ranges, fmt.Sprintf("from %s, fixed in %s", r.From, r.Fixed))
		}
		row("known bug", fmt.Sprintf("A bug of %s prints it too (%s). %s %s", b.Product, strings.Join(ranges, "; "), b.Says, b.Source))
	}
	row("source", e.Source)
	if system := cmp.Or(p.system, e.System); e.Cause != "" && system != raftdiag.UnknownSystem {
		row("remedy", "raftdiag explain "+e.Cause+" --system "+string(system))
	} else if e.Cause != "" {
		row("remedy", "raftdiag explain "+e.Cause)
	}
}

// pipeWait is how long explain without arguments waits for a pipe to begin. A script may
// pass on a pipe to which nobody writes, and then wants the list of names.
const pipeWait = 2 * time.Second

// findPiped returns what is piped in, or nil if that is a terminal, empty or silent.
func findPiped(in io.Reader) io.Reader {
	if isTerminal(in) {
		return nil
	}
	r, hasBegun := bufio.NewReader(in), make(chan bool, 1)
	go func() {
		defer abort.ExitOnPanic()
		_, err := r.Peek(1)
		hasBegun <- err == nil
	}()
	select {
	case ok := <-hasBegun:
		if ok {
			return r
		}
	case <-time.After(pipeWait):
	}
	return nil
}
