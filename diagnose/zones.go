package diagnose

import (
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

// removeZones shifts the inputs' times by the time zones that the judge inferred, and drops the notes about their clock
// offsets.
func (l *Logs) removeZones(r *model.Report) {
	zones := map[string]time.Duration{}
	for _, g := range r.Groups {
		for _, n := range g.Nodes {
			if n.ZoneSeconds != 0 {
				zones[n.Node] = time.Duration(n.ZoneSeconds) * time.Second
			}
		}
	}

	for i := range r.Inputs {
		in := &r.Inputs[i]
		if in.Node == nil || zones[*in.Node] == 0 || in.First == nil {
			continue
		}
		setBack := func(t string) string { return (phrase.DecodeStamp(&t) - model.Stamp(zones[*in.Node])).String() }
		in.First, in.Last = new(setBack(*in.First)), new(setBack(*in.Last))
		if in.LastLine != "" {
			in.LastLine = setBack(in.LastLine)
		}
		r.Notes = slices.DeleteFunc(r.Notes, func(note string) bool { return l.DoubtsTimeOf(note, in.Source) })
	}
}
