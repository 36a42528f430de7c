package parser

import (
	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/parser/internal/item"
)

// Times returns the timestamp of each line, or NoStamp. Each line is parsed in isolation, so a missing year or date may be
// guessed wrongly.
func Times(lines []string, formats *Described) []raftdiag.Stamp {
	out := make([]raftdiag.Stamp, len(lines))
	reader := formats.reader()
	var it item.Item // it escapes, so all lines share one
	for i, line := range lines {
		it = item.Item{}
		out[i] = raftdiag.NoStamp
		if len(line) > 0 {
			reader.readLine([]byte(line), &it)
			out[i] = it.Event.Time
		}
	}
	return out
}
