package report

import (
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report/chart"
	"github.com/raftdiag/raftdiag/report/screen"
)

// A TimelineView is what the timeline command shows: the stuck write, the links and the events.
type TimelineView struct {
	Answer *model.Answer // may be nil
	Parts  []TimelinePart
	Events []model.Saying // by time
	Inputs []model.Input  // positions omit the directory that these share

	Heading      string // says how the entry of WriteEntry was chosen; may be empty
	HasTimeRange bool   // the user has chosen one, so the summary lists all its events

	IsOnlyAnswer bool // the lines that Answer is about are not known, so there are no parts or events

	// LeadsWithAnswer is set if the answer rests on more than the logs, so that no write can stand for it.
	LeadsWithAnswer bool

	// Stress may be a run with a witness. If that is the answer, it takes the place of the write.
	Stress *model.StressRun

	// Quoted has the lines that the first screen quotes and the main scene lacks. It may be nil.
	Quoted *model.Scene
}

// A TimelinePart is one group, from one bootstrap to the next.
type TimelinePart struct {
	Judged     *model.Group      // may be nil
	Transcript *model.Transcript // only the summary does without its messages and proposals
	Write      *chart.Entry      // nil if the logs show none
	Links      []Link
	Scenes     []model.Scene // of the findings on its group, the main one first

	Life, Lives int           // Life counts from 0
	Resolution  time.Duration // of the timestamps of Write; 0 without one
}

const (
	timelineRows = 48 // the height of a summary, if its tables leave room for the fewest events
	fewestEvents = 4
)

// WriteSummary writes the write and the links of the first part of each group, and then the events around the start of the incident.
func (v *TimelineView) WriteSummary(w io.Writer, o Options) error {
	v = maskInput(v, o)
	p := v.newPage(o)
	for i, part := range v.Parts {
		if isAnotherLife := i > 0 && v.Parts[i-1].Transcript.Group == part.Transcript.Group; isAnotherLife {
			continue
		}

		part.Scenes = part.MainScenes()
		part.Links = foldLinks(part.Links, part.findLeader())
		if len(part.Scenes) > 0 && !part.isHeldUp() { // a write that Raft has completed says nothing about a finding
			part.Write = nil
		}
		if v.isOfWitness() {
			part.Write, part.Links = nil, nil
		}
		v.writePart(p, &part, i == 0)
	}
	if len(v.Parts) == 0 {
		v.writeQuoted(p)
	}

	events := v.Events
	if !v.HasTimeRange {
		events = v.fitEvents(p, o)
	}

	if len(events) > 0 {
		p.separate()
	}
	if err := p.writeEvents(w, events); err != nil {
		return err
	}
	if footer := v.describeRest(len(v.Events) - len(events)); footer != "" {
		p.blank()
		p.wrap(nil, styled(faint, footer))
	}
	return p.flush(w, 0)
}

// WriteFull writes the summary with every link and event, and then every message and proposal.
func (v *TimelineView) WriteFull(w io.Writer, o Options) error {
	v = maskInput(v, o)
	p := v.newPage(o)
	for i := range v.Parts {
		v.writePart(p, &v.Parts[i], i == 0)
	}
	if len(v.Parts) == 0 {
		v.writeQuoted(p)
	}

	if len(v.Events) > 0 {
		p.separate()
	}
	if err := p.writeEvents(w, v.Events); err != nil {
		return err
	}

	for _, part := range v.Parts {
		if t := part.Transcript; len(t.Passages)+len(t.Proposals) == 0 {
			continue
		}

		p.blank()
		p.line(styled(strong, GroupTitle(part.Transcript.Group)))
		p.writeTotals(part.Transcript)
		if err := p.writeListing(w, part.Transcript, part.Judged); err != nil {
			return err
		}
	}
	return p.flush(w, 0)
}

// shortenIDs returns the short forms of the nodes' long IDs. One that is part of a file's name stays whole, so that positions do. So do
// those of several groups, which may begin alike.
func (v *TimelineView) shortenIDs() screen.ShortIDs {
	isOfOtherGroup := func(part TimelinePart) bool { return part.Judged != v.Parts[0].Judged }
	if len(v.Parts) == 0 || slices.ContainsFunc(v.Parts, isOfOtherGroup) {
		return nil
	}

	short := screen.ShortenIDs(v.Parts[0].Judged)
	maps.DeleteFunc(short, func(id, _ string) bool {
		return slices.ContainsFunc(v.Inputs, func(in model.Input) bool { return strings.Contains(in.Source, id) })
	})
	return short
}

// newPage returns a page that is empty, or has the state of the cluster if no stuck write shows it.
func (v *TimelineView) newPage(o Options) *page {
	p := newPage(o)
	p.resolution = v.findResolution()
	p.short = v.shortenIDs()
	p.dir = positionSpan(screen.SharedDir(v.Inputs), 0).text

	hasContent := len(v.Events) > 0 || v.Quoted != nil || slices.ContainsFunc(v.Parts, func(part TimelinePart) bool {
		return part.Write != nil || len(part.Links)+len(part.Scenes) > 0
	})
	hasWrite := slices.ContainsFunc(v.Parts, func(part TimelinePart) bool { return part.Write != nil })
	isExplained := slices.ContainsFunc(v.Parts, func(part TimelinePart) bool {
		return part.isHeldUp() && part.Write.Outcome == chart.Stuck
	})

	switch a := v.Answer; {
	case !hasContent && !v.IsOnlyAnswer && !v.LeadsWithAnswer:
		p.line(styled(warn, "No Raft messages or events to show."))
	case a == nil:
	case v.LeadsWithAnswer, (!isExplained || a.Unsafe) && (screen.LabelOf(a) != screen.OK || !hasWrite):
		// A write that commits, or is merely under way, would read as an all-clear.
		p.writeState(a)
	}

	if v.isOfWitness() {
		p.separate()
		p.witnessInContext(screen.WitnessOf(v.Stress))
	}
	return p
}

func (v *TimelineView) isOfWitness() bool { return screen.IsOfWitness(v.Answer, v.Stress) }

// writeState writes the label and the headline of an answer.
func (p *page) writeState(a *model.Answer) {
	label := screen.LabelOf(a)
	p.wrap([]span{styled(labelTone(label), string(label)), styled(normal, "  ")}, styled(strong, a.Headline))
	p.stated = a.Headline
}

// separate writes a blank line unless the page is empty or ends with one.
func (p *page) separate() {
	if p.b.Len() > 0 && !strings.HasSuffix(p.b.String(), "\n\n") {
		p.blank()
	}
}

func (part *TimelinePart) findLeader() string {
	if part.Write == nil {
		return ""
	}
	return part.Write.Leader
}

func (part *TimelinePart) isHeldUp() bool { return part.Write != nil && part.Write.IsHeldUp }

// MainScenes returns the scene of the headline's finding, if there is one.
func (part *TimelinePart) MainScenes() []model.Scene {
	if len(part.Scenes) == 0 || part.Scenes[0].IsSecondary {
		return nil
	}
	return part.Scenes[:1]
}

func (v *TimelineView) writeQuoted(p *page) {
	if v.Quoted != nil {
		p.writeScenes([]model.Scene{*v.Quoted})
	}
}

// writePart writes the write of a part, the lines at which its messages end, its scenes and its links. The first part has v.Quoted.
func (v *TimelineView) writePart(p *page, part *TimelinePart, isFirst bool) {
	if part.Write != nil || len(part.Links)+len(part.Scenes) > 0 {
		p.writeFindings(part)
	}
	if isFirst {
		v.writeQuoted(p)
	}
	if len(part.Links) == 0 {
		return
	}

	p.separate()
	p.writeLinks(part.Links, part.Judged, part.Write)
	if slices.ContainsFunc(part.Links, func(l Link) bool { return countWaiting(part.Write, &l) != "" }) {
		p.writeNote(fmt.Sprintf("%s: how many arrived while entry %d waited, as rows H1 to H3 count.", waitColumn, part.Write.Index))
	}
}

func (p *page) writeFindings(part *TimelinePart) {
	p.separate()
	if part.Lives > 1 {
		p.wrap(nil, styledf(warn, "The cluster was bootstrapped %s. This is number %d; --full shows all.", phrase.Times(part.Lives), part.Life+1))
	}
	switch group := part.Transcript.Group; {
	case part.Write != nil:
		p.writeEntry(part.Write, false)
	case len(part.Scenes) > 0:
	case group != "":
		p.wrap(nil, styledf(strong, "No write of group %s is logged.", group))
	default:
		p.wrap(nil, styled(strong, "No write is logged."))
	}
	p.writeLosses(part.Transcript)
	p.writeScenes(part.Scenes)
}

// describeRest says what --full adds to a summary that omits some events, or returns "".
func (v *TimelineView) describeRest(omitted int) string {
	hasMessages := slices.ContainsFunc(v.Parts, func(part TimelinePart) bool { return len(part.Links) > 0 })
	switch events := phrase.CountOf(omitted, "more event"); {
	case hasMessages && omitted > 0:
		return "Add --full to list each message and " + events + "."
	case hasMessages:
		return "Add --full to list each message."
	case omitted > 0:
		return "Add --full to list " + events + ", or choose some with --since and --until."
	}
	return ""
}

// fitEvents returns as many events as fit below the text of p.
func (v *TimelineView) fitEvents(p *page, o Options) []model.Saying {
	const frame = 3 // two blank lines and the footer
	for n := min(len(v.Events), timelineRows); ; n-- {
		events := v.chooseEvents(n)

		trial := newPage(o)
		trial.dir, trial.resolution = p.dir, p.resolution
		_ = trial.writeEvents(io.Discard, events) // too short to be flushed

		if n <= fewestEvents || p.height()+trial.height()+frame <= timelineRows {
			return events
		}
	}
}

// chooseEvents returns n consecutive events: a quarter from before the incident, or else the newest.
func (v *TimelineView) chooseEvents(n int) []model.Saying {
	first := len(v.Events) - n
	if start := v.findStart(); start != model.NoStamp {
		if k := slices.IndexFunc(v.Events, func(s model.Saying) bool { return s.Event.Time >= start }); k >= 0 {
			first = min(first, max(k-n/4, 0))
		}
	}
	return v.Events[first : first+n]
}

// findStart returns when the stuck write was appended, or when the incident began, or the time of the last write. It may be NoStamp.
func (v *TimelineView) findStart() model.Stamp {
	if v.isOfWitness() {
		return phrase.DecodeStamp(&v.Stress.Witness.Operations[0].Began)
	}

	var w *chart.Entry
	if len(v.Parts) > 0 && v.Parts[0].Write != nil && v.Parts[0].Write.Appended != model.NoStamp {
		w = v.Parts[0].Write
	}

	if !w.IsStuck() && v.Answer != nil && v.Answer.Since != nil {
		return phrase.DecodeStamp(v.Answer.Since)
	}
	if w == nil {
		return model.NoStamp
	}
	return w.Appended
}
