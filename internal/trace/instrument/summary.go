package instrument

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/tools/go/ast/inspector"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/trace/instrument/probe"
)

// summary lists what was recognised, and explains how to label the rest.
func (o *overlay) summary() []string {
	w := o.program
	fields, missed := w.describeFields()

	lines := []string{
		fmt.Sprintf("tracing %s.%s", w.Name, typeName(w.raft)),
		"  fields:  " + strings.Join(fields, ", "),
		"  methods: " + strings.Join(w.tracedMethods(), ", "),
		"  events:  " + strings.Join(o.tracedEvents(), ", "),
	}
	if len(missed) > 0 {
		lines = append(lines, "  missed:  "+w.describeMissed(missed))
	}
	for _, text := range w.unusedLabels() {
		lines = append(lines, "  unused:  "+text)
	}
	return lines
}

// describeFields returns the fields that were recognised, and the labels of the others.
func (p *program) describeFields() (state, missed []string) {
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
		if slot != probe.SlotApplied || p.applyMessage == nil {
			note(name.label, p.state[slot])
		}
	}
	note("nextIndex", p.next)
	note("matchIndex", p.match)
	return state, missed
}

func (p *program) tracedMethods() (names []string) {
	for _, f := range p.functions {
		if p.handlers[f] != nil && !p.isInnerHandler(f) || f == p.propose || f == p.stop {
			names = append(names, f.Name.Name)
		}
	}
	return names
}

func (o *overlay) tracedEvents() []string {
	w := o.program
	events := []string{phrase.CountOf(w.sendCount, "RPC call")}
	if w.applyMessage != nil {
		events = append(events, "the apply channel")
	}
	if w.savedMask == durableMask {
		events = append(events, "saves")
	}
	if o.harness.hasFaults {
		events = append(events, "the test's partitions and crashes")
	}
	return events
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
		i = len(t.warnings)
		t.warnings = append(t.warnings, warning{subject: subject, reason: reason})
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
