package rusttrace

import (
	"bytes"
	"regexp"
)

// announcement begins the line with which hooks/sink.rs ties a node to the test that captures the output of its thread.
const announcement = "raftdiag: trace "

var announcementLine = regexp.MustCompile(announcement + `\d+-\d+\n`)

// HideAnnouncements returns a piece of a command's output without the lines that are meant for [Tests.ReadOutput].
// Each is written at once, so it is rarely split between two pieces.
func HideAnnouncements(output []byte) []byte {
	if !bytes.Contains(output, []byte(announcement)) {
		return output
	}
	return announcementLine.ReplaceAll(output, nil)
}
