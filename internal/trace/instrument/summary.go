package instrument

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/tools/go/ast/inspector"

	"github.com/raftdiag/raftdiag/internal/phrase"
	"github.com/raftdiag/raftdiag/internal/trace/instrument/probe"
)

// Summary lists what was recognised, and explains how to label the rest.
func (o *Overlay) Summary() []string {
	w := o.program
	var state, methods, missed []string
	note := func(label string, f field) {
		switch {
		case f == nil:
			missed = append(missed, label)
		case strings.EqualFold(f.String(), label):
			state = append(state, f.String())
		default:
			state = append(state, label+"="+f.String())
		}
	}

	for slot, name := range slotNames {
		if slot != probe.SlotApplied || w.applyMessage == nil {
			note(name.label, w.state[slot])
		}
	}

	note("nextIndex", w.next)
	note("matchIndex", w.match)
	for _, f := range w.functions {
		if w.handlers[f] != nil && !w.isInnerHandler(f) || f == w.propose || f == w.stop {
			methods = append(methods, f.Name.Name)
		}
	}

	events := []string{phrase.CountOf(w.senders, "RPC call")}
	if w.applyMessage != nil {
		events = append(events, "the apply channel")
	}
	if w.saved == durableMask {
		events = append(events, "saves")
	}
	if o.harness.hasFaults {
		events = append(events, "the test's partitions and crashes")
	}

	lines := []string{
		fmt.Sprintf("tracing %s.%s", w.Name, typeName(w.raft)),
		"  fields:  " + strings.Join(state, ", "),
		"  methods: " + strings.Join(methods, ", "),
		"  events:  " + strings.Join(events, ", "),
	}

	if len(missed) > 0 {
		lines = append(lines, "  missed:  "+w.describeMissed(missed))
	}

	for _, text := range w.unusedLabels() {
		lines = append(lines, "  unused:  "+text)
	}
	return lines
}

// isInnerHandler reports whether only other handlers call f, to do a part of their work.
func (p *program) isInnerHandler(f *function) bool {
	isOutside := func(c inspector.Cursor) bool { return p.handlers[p.functionAt(c)] == nil }
	return p.isUntagged && !f.Name.IsExported() && len(f.callers) > 0 && !slices.ContainsFunc(f.callers, isOutside)
}

// A warning is a failed check, with the first place at which it failed.
type warning struct {
	subject, reason string
	runs            int
}

var fileAndLine = regexp.MustCompile(`\S+:\d+`)

func (t *Tracer) warn(subject, reason string) {
	// Tests that lack a trace for different reasons are counted apart, but not those that differ only in a line.
	i := slices.IndexFunc(t.warnings, func(w warning) bool {
		return w.subject == subject && fileAndLine.ReplaceAllString(w.reason, "") == fileAndLine.ReplaceAllString(reason, "")
	})
	if i < 0 {
		i, t.warnings = len(t.warnings), append(t.warnings, warning{subject, reason, 0})
	}
	t.warnings[i].runs++
}

// Warnings returns what the finished traces lack.
func (t *Tracer) Warnings() (lines []string) {
	for _, w := range t.warnings {
		lines = append(lines, fmt.Sprintf("%s in %s: %s", w.subject, phrase.CountOf(w.runs, "test run"), w.reason))
	}
	return lines
}
