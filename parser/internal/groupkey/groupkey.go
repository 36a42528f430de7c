// Package groupkey tests whether a key without a known meaning separates the statements of several Raft groups:
//
//	committed node=1 commit=90 tenant=acme
//	committed node=1 commit=4  tenant=initech     as one group, the commit index falls
//	committed node=1 commit=91 tenant=acme
//
// The result never splits a log. It only withdraws findings, so the test must not pass for the keys that separate the lines of a
// real bug: a thread, a connection, a request, a process or a version.
package groupkey

import (
	"maps"
	"slices"

	"github.com/raftdiag/raftdiag/model"
)

// A Line is a statement with the values of its other keys.
type Line struct {
	model.Event
	Others map[string]string
}

// Find returns the key that separates groups among some lines in the order of time, or the empty string.
func Find(lines []Line) string {
	keys := map[string]bool{}
	for _, l := range lines {
		for key := range l.Others {
			keys[key] = true
		}
	}

	// Each group may have faults of its own, so some conflicts may remain.
	const conflictsPerRemaining = 4
	conflicts := countConflicts(lines, "")
	for _, key := range slices.Sorted(maps.Keys(keys)) {
		separates := conflictsPerRemaining*countConflicts(lines, key) < conflicts
		if separates && alternates(lines, key) && hasWholeGroups(lines, key) && travels(lines, key) {
			return key
		}
	}
	return ""
}

// An instance is a node in the group that a key would give it.
type instance struct {
	node         model.NodeID
	group, value string
}

func instanceOf(l *Line, key string) instance { return instance{l.Node, l.Group, l.Others[key]} }

// alternates reports whether some node goes back to an earlier value. It never does to a process ID or a version.
func alternates(lines []Line, key string) bool {
	seen, last := map[instance]bool{}, map[instance]string{}
	for i := range lines {
		at, node := instanceOf(&lines[i], key), instanceOf(&lines[i], "")
		if at.value == "" {
			continue
		}
		if seen[at] && last[node] != at.value {
			return true
		}
		seen[at], last[node] = true, at.value
	}
	return false
}

// hasWholeGroups reports whether the key is on nearly all lines, and two of its values each have several kinds of statement, as a
// group does. A connection or a call has only messages, and a request has few lines.
func hasWholeGroups(lines []Line, key string) bool {
	type census struct{ messages, others int }
	var all census
	byValue, keyed := map[string]census{}, 0
	for _, l := range lines {
		value := l.Others[key]
		c := byValue[value]
		if l.Kind == model.Sent || l.Kind == model.Received {
			c.messages, all.messages = c.messages+1, all.messages+1
		} else {
			c.others, all.others = c.others+1, all.others+1
		}
		if value != "" {
			byValue[value], keyed = c, keyed+1
		}
	}

	whole := 0
	for _, c := range byValue {
		if (c.messages > 0 || all.messages == 0) && (c.others > 0 || all.others == 0) {
			whole++
		}
	}
	return whole >= 2 && isMost(keyed, len(lines))
}

// travels reports whether messages have the same value at both ends, as far as the lines have both. A thread differs between them.
func travels(lines []Line, key string) bool {
	type message struct {
		model.Message
		group string
	}
	sent := map[message][]string{}
	for _, l := range lines {
		m, value := message{l.Message, l.Group}, l.Others[key]
		if l.Kind == model.Sent && !slices.Contains(sent[m], value) {
			sent[m] = append(sent[m], value)
		}
	}

	paired, equal := 0, 0
	for _, l := range lines {
		values := sent[message{l.Message, l.Group}]
		if l.Kind != model.Received || len(values) == 0 {
			continue
		}
		paired++
		if slices.Contains(values, l.Others[key]) {
			equal++
		}
	}
	return isMost(equal, paired)
}

// isMost allows for lines that are lost or cut off.
func isMost(n, total int) bool { return 10*n >= 9*total }
