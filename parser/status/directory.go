package status

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

// dataDirectory is the output of raftdiag data. Its event is positioned at the "last entry" line.
var dataDirectory = format{
	name:  "raftdiag data",
	heads: []string{"raftdiag data directory: "},
	read: func(p *page) []*answer {
		p.next()
		a := p.newAnswer(1)
		a.Stored = &model.Stored{}
		for {
			line, _ := p.peek()
			key, value, _ := strings.Cut(line, ": ")
			if !a.readStored(key, value, int64(p.lines+1)) {
				break
			}
			p.next()
		}

		if len(a.Self) == 0 {
			return nil
		}
		return []*answer{a}
	},
}

// readStored parses one line of that output, and reports whether the key belongs to it.
func (a *answer) readStored(key, value string, line int64) bool {
	figures := map[string]func(uint64){"term": a.setTerm, "commit": a.setCommit, "applied": a.setApplied}
	switch key {
	case "system":
		a.System = model.System(value)
	case "self":
		a.Self = strings.Fields(value)
	case "cluster":
		a.Cluster = value
	case "term", "commit", "applied":
		if n := indexOf(value); n != nil {
			figures[key](uint64(*n))
		}
	case "last entry", "last entry read":
		var index, term uint64
		if _, err := fmt.Sscanf(value, "index %d, term %d", &index, &term); err == nil {
			a.setLast(index)
			a.setEntry(index, term)
			a.Pos.Line, a.Stored.IsPartial = line, key != "last entry"
		}
	case "entries":
		run := model.TermRun{Line: line}
		if _, err := fmt.Sscanf(value, "%d to %d, term %d, checksum %s", &run.First, &run.Last, &run.Term, &run.Sum); err == nil {
			a.Stored.Terms = append(a.Stored.Terms, run)
		}
	case "voter", "learner":
		if words := strings.Fields(value); len(words) > 0 {
			a.Peers, a.Complete = append(a.Peers, model.Standing{Words: words, Learner: key == "learner", Line: line}), true
		}
	case "damage":
		a.Stored.Damage, a.Stored.DamageLine = cmp.Or(a.Stored.Damage, value), cmp.Or(a.Stored.DamageLine, line)
	case "vote", "snapshot", "in use":
	default:
		return false
	}
	return true
}
