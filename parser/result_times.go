package parser

import (
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/item"
)

// Times returns the timestamp of each line, or NoStamp. Each line is parsed in isolation, so a missing year or date may be
// guessed wrongly.
func Times(lines []string, formats *Described) []model.Stamp {
	out := make([]model.Stamp, len(lines))
	reader := formats.reader()
	var it item.Item // it escapes, so all lines share one
	for i, line := range lines {
		it = item.Item{}
		out[i] = model.NoStamp
		if len(line) > 0 {
			reader.readQuotedLine([]byte(line), &it)
			out[i] = it.Event.Time
		}
	}
	return out
}

// readQuotedLine is readLine with the fast path for statements, of which a report on many incidents quotes thousands.
func (p *reader) readQuotedLine(s []byte, it *item.Item) {
	if p.meaning.ReadRepeated(s, it, 0) {
		return
	}

	p.Extra = p.Extra[:0]
	p.readLine(s, it)
	if isOnlyStatement := it.Shape != nil && it.Shape.IsDocumented && len(p.Extra) == 0; isOnlyStatement && p.mapper == nil {
		p.meaning.Remember(s, it, 0)
	}
}
