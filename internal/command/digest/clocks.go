package digest

import (
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// findClockOffsets returns, by source, how far the diagnosis found its timestamps to be ahead,
// because of a time zone or clock skew. A source that several nodes share has no offset.
func findClockOffsets(r *model.Report) map[string]model.Stamp {
	offsets := map[string]model.Stamp{}
	for _, g := range r.Groups {
		for _, n := range g.Nodes {
			for _, source := range n.Sources {
				offset := model.Stamp(time.Duration(n.ZoneSeconds) * time.Second)
				if other, isShared := offsets[source]; isShared && other != offset {
					offset = 0
				}
				offsets[source] = offset
			}
		}
	}
	return offsets
}

// findEnd returns the latest time in the inputs of r, which is corrected for clock offsets.
func findEnd(r *model.Report) (end time.Time) {
	for _, in := range r.Inputs {
		for _, text := range []*string{in.Last, &in.LastLine} {
			if text == nil {
				continue
			}
			if t, err := time.Parse(time.RFC3339Nano, *text); err == nil && t.After(end) {
				end = t
			}
		}
	}
	return end
}
