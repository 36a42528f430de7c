package parser

import (
	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/parser/internal/item"
)

// Times are the times that lines print, NoStamp where a line prints none. Lines
// without a year or a date are read alone, so theirs may be of another one.
func Times(lines []string, formats *Described) []raftdiag.Stamp {
	out := make([]raftdiag.Stamp, len(lines))
	reader := formats.reader()
	for i, line := range lines {
		it := item.Item{}
		if out[i] = raftdiag.NoStamp; len(line) > 0 {
			reader.readLine([]byte(line), &it)
			out[i] = it.Event.Time
		}
	}
	return out
}
