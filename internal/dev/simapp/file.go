package simapp

import (
	"fmt"
	"slices"
	"strings"
	"time"
)

// A Layout is how the lines of the nodes are collected.
type Layout int

// The layouts. All but the first have one file, in the order of the times. A collector numbers the processes in its own way.
const (
	FilePerNode      Layout = iota
	Merged                  // without a prefix
	Compose                 // raft-1  | LINE
	Kubectl                 // [pod/raft-0/server] LINE
	KubectlWithTimes        // [pod/raft-0/server] TIME LINE
)

// A File is a log file.
type File struct {
	Name  string
	Data  []byte
	Lines []*Line // the origin of each line of Data
}

// Write prints logs.
func (s Style) Write(logs Logs) []File {
	p := printer{&s, logs}
	files := []File{{Name: "cluster.log"}}
	if s.Layout == FilePerNode {
		files = make([]File, len(logs))
		for i, log := range logs {
			files[i].Name = "node-" + fileNames.Replace(s.Naming.Name(logs, log.Node)) + ".log"
		}
	}

	rest := slices.Clone(logs)
	for i := rest.findEarliest(); i >= 0; i = rest.findEarliest() {
		l := rest[i].Lines[0]
		rest[i].Lines = rest[i].Lines[1:]
		if !p.shows(l) {
			continue
		}

		f := &files[min(i, len(files)-1)]
		f.Data = fmt.Appendf(f.Data, "%s%s\n", s.Layout.prefix(i, l.Time.Truncate(s.Resolution)), p.print(logs[i].Node, l))
		f.Lines = append(f.Lines, l)
	}
	return files
}

// fileNames removes the character of an address that Windows does not allow.
var fileNames = strings.NewReplacer(":", "_")

// findEarliest returns the index of the log whose first line is the earliest, or -1 if all are empty.
func (logs Logs) findEarliest() int {
	first := -1
	for i, log := range logs {
		if len(log.Lines) > 0 && (first < 0 || log.Lines[0].Time.Before(logs[first].Lines[0].Time)) {
			first = i
		}
	}
	return first
}

// prefix returns what the collector adds to a line of the process with the given index.
func (l Layout) prefix(process int, t time.Time) string {
	switch l {
	case Compose:
		return fmt.Sprintf("raft-%d  | ", process+1)
	case Kubectl:
		return fmt.Sprintf("[pod/raft-%d/server] ", process)
	case KubectlWithTimes:
		return Kubectl.prefix(process, t) + t.UTC().Format("2006-01-02T15:04:05.000000000Z ")
	}
	return ""
}
