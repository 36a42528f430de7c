package simlog

import (
	"fmt"
	"slices"
	"strings"
)

// A File is one log.
type File struct {
	Name  string
	Lines []Line
	Data  []byte
}

// Lay distributes lines over files according to the layout.
func (l *Style) Lay(lines []Line) []File {
	name := func(node uint64) string {
		if strings.Contains(l.File, "%s") {
			return fmt.Sprintf(l.File, l.names[node])
		}
		return fmt.Sprintf(l.File, node)
	}

	if l.Layout != "files" {
		f := File{Name: "all.log", Lines: slices.Clone(lines)}
		for i := range f.Lines {
			n := f.Lines[i].Node
			switch l.Layout {
			case "compose":
				f.Lines[i].Text = fmt.Sprintf("raft-node%-3d | %s", n, f.Lines[i].Text)
			case "pods":
				f.Lines[i].Text = fmt.Sprintf("[pod/raft-%d/app] %s", n, f.Lines[i].Text)
			case "grep":
				f.Lines[i].Text = fmt.Sprintf("logs/node%d.log:%s", n, f.Lines[i].Text)
			}
		}
		return []File{f}
	}

	var files []File
	at := map[uint64]int{}
	for _, line := range lines {
		i, ok := at[line.Node]
		if !ok {
			i = len(files)
			at[line.Node] = i
			files = append(files, File{Name: name(line.Node)})
		}
		files[i].Lines = append(files[i].Lines, line)
	}

	slices.SortFunc(files, func(a, b File) int { return strings.Compare(a.Name, b.Name) })
	return files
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
