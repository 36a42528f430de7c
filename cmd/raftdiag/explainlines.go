package main

import (
	"bufio"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/process/abort"
	"github.com/raftdiag/raftdiag/internal/base/process/exit"
	"github.com/raftdiag/raftdiag/internal/base/process/stream"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/command/lookup"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report/redact"
)

// maxPipedKinds limits the distinct messages that are explained from a pipe.
const maxPipedKinds = 20

// explainText explains a log line or a part of one. It reports false if nothing matches.
func (p *page) explainText(x *lookup.Index, text string) bool {
	result := x.Explain(text, p.system)
	p.cards(result.Cards)
	if len(result.Others) > 0 {
		p.line("")
		p.line("Other matching lines")
	}
	for _, other := range result.Others {
		p.hanging("  ", "    ", other)
	}
	return len(result.Cards) > 0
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

		line = strings.TrimSpace(line)
		if line != "" {
			lines = append(lines[:min(len(lines), 1)], line)
			found := x.FindLine(line, model.UnknownSystem)
			if found == nil {
				found = x.FindMessages(line, p.system)
			}
			if found == nil {
				unknown++
			}

			found = slices.DeleteFunc(found, func(e lookup.Entry) bool {
				return slices.ContainsFunc(entries, func(o lookup.Entry) bool { return o.Text == e.Text && o.Cause == e.Cause })
			})
			if len(entries) < maxPipedKinds {
				entries = append(entries, found...)
			} else if len(found) > 0 {
				more++
			}
		}

		if err == io.EOF {
			break
		}
	}

	switch {
	case len(lines) == 0:
		return exit.Usagef("standard input is empty (hint: grep -i error node1.log | raftdiag explain -)")
	case len(lines) == 1 && p.explainText(x, lines[0]):
		return nil
	case len(entries) == 0:
		return exit.Usagef("none of these lines was recognised (hint: run raftdiag analyze on the whole log)")
	}

	p.cards(x.Cards(entries, p.system))
	p.line("")
	if unknown > 0 {
		p.text("", "Not recognised: "+phrase.CountOf(unknown, "other line")+".")
	}
	if more > 0 {
		p.text("", fmt.Sprintf("Only the first %d messages are explained; %s omitted.", len(entries), phrase.CountOf(more, "line")))
	}

	p.text("", "To diagnose the cluster from these lines, run raftdiag analyze.")
	return nil
}

func (p *page) cards(cards []lookup.Card) {
	for i, c := range redact.HideCredentials(cards) {
		if i > 0 {
			p.line("")
		}

		p.hanging("", "  ", c.Title)
		p.rows(c.Rows)
		if c.Procedure != nil {
			p.procedure("Recovery: ", *c.Procedure)
			p.line("")
		}

		label := "More"
		for _, command := range c.More {
			p.line(fmt.Sprintf("  %-11s%s", label, command))
			label = ""
		}
	}
}

func (p *page) rows(rows []lookup.Row) {
	for _, r := range rows {
		p.entry(r.Label, 11, r.Text)
		for _, command := range r.Run {
			p.line(strings.Repeat(" ", 15) + command) // never wrapped, so that it can be copied
		}
	}
}

// pipeWait is how long explain without arguments waits for input on a pipe. A script may
// inherit a pipe that nobody writes to, and then expects the list of names.
const pipeWait = 2 * time.Second

// findPiped returns the piped input, or nil if in is a terminal, is empty or yields nothing within pipeWait.
func findPiped(in io.Reader) io.Reader {
	if stream.IsTerminal(in) {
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
