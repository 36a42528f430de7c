package phrase

import (
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag"
)

// MaxText is how many bytes of a text are quoted.
const MaxText = 100

// FirstLine returns the first line of a text, cut to n bytes.
func FirstLine(text string, n int) string {
	text, _, _ = strings.Cut(strings.TrimSpace(text), "\n")
	if len(text) > n {
		text = strings.ToValidUTF8(text[:n], "") + "..."
	}
	return text
}

// Node names a node. 0 stands for the writer of a log that never says who it is.
func Node(n raftdiag.NodeID) string {
	if n == 0 {
		return "the log"
	}
	return "node " + n.String()
}

// Count returns a number with its noun: "1 line", "3 lines".
func Count(n int, what string) string {
	if n == 1 {
		return "1 " + what
	}
	return fmt.Sprintf("%d %ss", n, what)
}

// Duration returns a length of time, rounded for a sentence.
func Duration(d time.Duration) string {
	switch {
	case d < time.Second:
		return d.Round(10 * time.Millisecond).String()
	case d < time.Minute:
		return strconv.FormatFloat(d.Round(100*time.Millisecond).Seconds(), 'f', -1, 64) + "s"
	}
	return d.Round(time.Second).String()
}

// Shorten returns the first line of a text, cut to the length that a summary allows.
func Shorten(s string) string { return FirstLine(strings.TrimSpace(s), MaxText) }

// Nodes names a set of nodes: "node 2", "nodes 2 and 3".
func Nodes(nodes []raftdiag.NodeID) string {
	switch len(nodes) {
	case 0:
		return "no node"
	case 1:
		return "node " + nodes[0].String()
	}
	s := "nodes "
	for i, n := range nodes {
		switch {
		case i == len(nodes)-1:
			s += " and "
		case i > 0:
			s += ", "
		}
		s += n.String()
	}
	return s
}

// Stamp returns a moment as a report prints it, or nil for NoStamp.
func Stamp(s raftdiag.Stamp) *string {
	if s == raftdiag.NoStamp {
		return nil
	}
	return new(s.String())
}

// Times says how often: "once", "twice", "3 times".
func Times(n int) string {
	switch n {
	case 1:
		return "once"
	case 2:
		return "twice"
	}
	return fmt.Sprintf("%d times", n)
}

// Plural returns one if n is 1, and else more.
func Plural(n int, one, more string) string {
	if n == 1 {
		return one
	}
	return more
}
