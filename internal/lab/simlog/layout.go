package simlog

import (
	"fmt"
	"slices"
)

// A File is one log.
type File struct {
	Name  string
	Lines []Line
	Data  []byte
}

// Bytes fills Data from Lines, each ended by end.
func (f *File) Bytes(end string) {
	n := 0
	for _, l := range f.Lines {
		n += len(l.Text) + len(end)
	}
	f.Data = make([]byte, 0, n)
	for _, l := range f.Lines {
		f.Data = append(append(f.Data, l.Text...), end...)
	}
}

// A Layout is how the lines of the nodes are collected.
type Layout string

// The layouts. All but the first have one file.
const (
	FilePerNode      Layout = "files"
	Merged           Layout = "merged"     // without a prefix
	Compose          Layout = "compose"    // raft-1  | LINE
	Kubectl          Layout = "pods"       // [pod/raft-0/server] LINE
	KubectlWithTimes Layout = "timed-pods" // [pod/raft-0/server] TIME LINE
	Grep             Layout = "grep"       // logs/node1.log:LINE
)

// A process has the names under which a node's lines are collected.
type process struct {
	node      uint64
	file      string
	container string // with the padding of Compose
	pod       string // with its container
}

// lay distributes lines over files. FilePerNode gives one for each process, in their order.
func (l Layout) lay(lines []Line, processes []process) []File {
	files := []File{{Name: "all.log"}}
	if l == FilePerNode {
		files = make([]File, len(processes))
		for i, p := range processes {
			files[i].Name = p.file
		}
	}

	for _, line := range lines {
		i := slices.IndexFunc(processes, func(p process) bool { return p.node == line.Node })
		line.Text = l.prefix(&processes[i], &line) + line.Text

		f := &files[0]
		if l == FilePerNode {
			f = &files[i]
		}
		f.Lines = append(f.Lines, line)
	}
	return files
}

// prefix returns what the collector adds to a line.
func (l Layout) prefix(p *process, line *Line) string {
	switch l {
	case Compose:
		return p.container + " | "
	case Kubectl:
		return "[pod/" + p.pod + "] "
	case KubectlWithTimes:
		return fmt.Sprintf("%s%s ", Kubectl.prefix(p, line), Nanoseconds.Append(nil, line.Time.Time()))
	case Grep:
		return fmt.Sprintf("logs/node%d.log:", p.node)
	}
	return ""
}
