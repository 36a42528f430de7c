package simlog

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"strconv"
	"strings"
)

// PrintMixed interleaves the Ready loop's lines with the library's, in the wording of either go.etcd.io/raft or raft-rs.
// It sets the style's voice and layout.
func (s *Stream) PrintMixed(rng *rand.Rand, style *Style) (lines []Line) {
	style.Voice = "text"
	if style.Layout == Merged {
		style.Layout = FilePerNode // merged text lines would not identify their node
	}

	isRust, hasDebug := rng.IntN(2) == 0, rng.IntN(3) == 0
	loop := style.Print(s.Events)
	for l, w := range s.withLibrary(hasDebug) {
		if w != nil {
			for ; len(loop) > 0 && loop[0].Event == &w.Event; loop = loop[1:] {
				lines = append(lines, loop[0])
			}
			continue
		}

		text, target, group := l.Text, "raft", "group="+l.Group+" %s"
		if isRust {
			text, target, group = translateToRust(l.Text), "raft::raft", "%s, group: "+l.Group
		}
		if text == "" {
			continue
		}
		if s.HasSeveralGroups {
			text = fmt.Sprintf(group, text)
		}
		lines = append(lines, Line{Node: l.Node, Time: l.Time, Text: style.wrap(l.Node, l.Time, l.Level, target, text)})
	}
	return lines
}

// rustLines pairs lines of go.etcd.io/raft with those that raft-rs prints at the
// same step. A group named ids holds hexadecimal ids, which raft-rs prints in decimal.
var rustLines = []struct {
	etcd *regexp.Regexp
	rust string
}{
	{regexp.MustCompile(`^newRaft (?P<ids>\w+) \[peers: \[(?P<ids>[\w,]*)\], term: (\d+), commit: (\d+), applied: (\d+), ` +
		`lastindex: (\d+), lastterm: (\d+)\]`),
		"newRaft, raft_id: %[1]s, peers: Configuration { incoming: Configuration { voters: {%[2]s} }, " +
			"outgoing: Configuration { voters: {} } }, last term: %[7]s, last index: %[6]s, applied: %[5]s, commit: %[4]s, term: %[3]s"},
	{regexp.MustCompile(`^(?P<ids>\w+) became ([\w-]+) at term (\d+)`),
		"became %[2]s at term %[3]s, raft_id: %[1]s, term: %[3]s"},
	{regexp.MustCompile(`^(?P<ids>\w+) is starting a new election at term (\d+)`),
		"starting a new election, raft_id: %s, term: %s"},
	{regexp.MustCompile(`^(?P<ids>\w+) \[(logterm: \d+, index: \d+), vote: (?P<ids>\w+)\] cast MsgVote for (?P<ids>\w+) (\[.*\] at term \d+)`),
		"[%[2]s, vote: %[3]s] cast vote for %[4]s %[5]s, raft_id: %[1]s"},
	{regexp.MustCompile(`^(?P<ids>\w+) stepped down to follower since quorum is not active`),
		"stepped down to follower since quorum is not active, raft_id: %s"},
}

// translateToRust returns the line of raft-rs for a line of go.etcd.io/raft, or
// "" if rustLines has none.
func translateToRust(text string) string {
	for _, l := range rustLines {
		match := l.etcd.FindStringSubmatch(text)
		if match == nil {
			continue
		}
		var args []any
		for i, value := range match[1:] {
			if l.etcd.SubexpNames()[i+1] == "ids" {
				value = convertToDecimal(value)
			}
			args = append(args, value)
		}
		return fmt.Sprintf(l.rust, args...)
	}
	return ""
}

// convertToDecimal turns "a,b" into "10, 11".
func convertToDecimal(ids string) string {
	var list []string
	for hex := range strings.SplitSeq(ids, ",") {
		if id, err := strconv.ParseUint(hex, 16, 64); err == nil {
			list = append(list, strconv.FormatUint(id, 10))
		}
	}
	return strings.Join(list, ", ")
}
