package steps

import (
	"slices"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/trace/calltrace"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/picture"
	"github.com/raftdiag/raftdiag/timeline"
)

// Lanes adds the lanes and messages of the worst affected group to the report, as raftdiag analyze does for JSON output.
func (m *Merged) Lanes() error {
	logs, rec, err := m.worst()
	if err == nil && logs != nil {
		logs.Lanes(m.Report, rec)
		logs.Messages(m.Report)
	}
	return err
}

// Picture builds the page for the worst affected group.
func (m *Merged) Picture() (*picture.Model, error) {
	logs, rec, err := m.worst()
	if err != nil {
		return nil, err
	}
	if logs == nil {
		return picture.Build(picture.Input{Report: m.Report}), nil
	}
	return logs.Picture(m.Report, rec), nil
}

// worst reloads the events of the worst affected group. It returns nil if there is none.
func (m *Merged) worst() (*diagnose.Logs, *picture.Recorder, error) {
	g := answer.MainGroup(m.Report)
	if g == nil || m.drawn != nil {
		return m.drawn, m.recorder, nil
	}

	l, rec := m.scanSet, &picture.Recorder{}
	files := []int{factsFile}
	if part := m.DrawnPart(); part != NoPart {
		files = append(files, part)
	}

	store := timeline.New()
	l.shard(store, g.Group == "")
	drawn := map[string]*picture.Source{}
	for _, t := range l.result.Turns() {
		drawn[t.Source] = rec.Source(t.Source, t.Order)
	}

	calls, isDerived := &calltrace.Trace{}, false
	defer calls.Close()

	tap := func(next sink) sink {
		tracks := map[laneKey]*picture.Track{}
		return calls.Tap(func(e *model.Event) {
			key := (laneKey{e.Writer, e.Group, e.Node})
			if isDerived { // the scan has drawn the others
				if tracks[key] == nil {
					tracks[key] = drawn[e.Pos.Source].Track(e, e.Writer, e.Group)
				}
				tracks[key].Add(e)
			}
			next(e)
		})
	}

	if err := l.replay(m.ctx, store, files, &g.Group, m.options.Workers, tap); err != nil {
		return nil, nil, err
	}

	isDerived = true
	if _, err := calls.Finish(); err != nil {
		return nil, nil, err
	}

	for _, s := range l.logs {
		for _, part := range files {
			if !s.has(part) {
				continue
			}

			err := sections(s.from, fileName(s.name, part), string(rune(tagPicture)), func(_ byte, b []byte) error {
				d := &decoder{b: b}
				source := drawn[d.string()]
				if source == nil {
					return errDamaged
				}
				b, err := d.b, error(nil)
				if part == factsFile {
					b, err = source.ReadVoices(b)
				}
				for len(b) > 0 && err == nil {
					b, err = source.ReadTrack(b, g.Group)
				}
				return err
			})

			if err != nil {
				return nil, nil, err
			}
		}
	}

	t := store.Finish(l.result.Node)
	t.Hear(m.logs.Timelines)
	m.drawn, m.recorder = &diagnose.Logs{Result: l.result, Timelines: t}, rec
	return m.drawn, rec, nil
}

// DrawnPart returns the part whose files Lanes and Picture read, or NoPart.
func (m *Merged) DrawnPart() int {
	if g := answer.MainGroup(m.Report); g != nil {
		return m.findPart(g.Group)
	}
	return NoPart
}

// findPart returns the part whose files have the events of a group, or NoPart if the facts have them.
func (m *Merged) findPart(group string) int {
	switch {
	case slices.Contains(m.clusters, group):
		return callsPart
	case group == "":
		return NoPart
	}
	return partOf(group, m.scanSet.parts)
}
