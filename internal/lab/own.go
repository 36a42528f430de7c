package lab

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// An ownStyle is the log format of a hand-written Raft, which no format file or built-in dialect describes.
type ownStyle struct {
	name, doc string
	layout    string // as in Style; empty for the run's
	// logf prints an event, usually as one line.
	logf func(p *ownPrinter, e *model.Event)
}

// ownStyles all log less than the cluster: like real programs, they omit some terms, recipients and Readys.
var ownStyles = []ownStyle{
	{"own-counter",
		"a custom Raft, logged as in university labs: all nodes in one file, a counter as the timestamp, nodes numbered from S0, free text",
		"one", printCounter},
	{"own-record", "a custom Raft in Java: times without a date, messages as records, responses without a recipient", "", printRecord},
	{"own-debug", "a custom Raft in Rust: no timestamps, messages in multi-line Debug format", "", printDebug},
}

func ownDamages() (list []Damage) {
	for _, s := range ownStyles {
		list = append(list, Damage{Name: s.name, Doc: s.doc, IsLossy: true, own: &s})
	}
	return list
}

// An ownPrinter prints a run in one style.
type ownPrinter struct {
	run    *Run
	lines  []Line
	event  *NodeEvent
	begin  map[uint64]model.Stamp // of each node's log, by its own clock
	now    time.Duration          // since then, on the clock that all share
	state  map[string]model.Event // the newest printed one, by node and group
	last   map[string]model.Index // the last log index that was printed
	others []model.NodeID         // nodes that are mentioned but have no log
}

// own renders the run in a style.
func (r *Run) own(s *ownStyle) (*Style, []Line) {
	style := r.Style
	style.Voice = s.name
	if s.layout != "" {
		style.Layout = s.layout
	} else if style.Layout == "merged" {
		style.Layout = "files" // merged lines would not identify their node
	}

	p := &ownPrinter{run: r, begin: map[uint64]model.Stamp{}, state: map[string]model.Event{}, last: map[string]model.Index{}}
	for i := range r.Events {
		p.event = &r.Events[i]
		s.logf(p, &p.event.Event)
	}
	return &style, p.lines
}

// line prints a record, which may span several lines.
func (p *ownPrinter) line(format string, args ...any) {
	parts := strings.Split(fmt.Sprintf(format, args...), "\n")
	for i, text := range parts {
		l := Line{Node: p.event.Node, Kind: p.event.Kind, Event: &p.event.Event, Text: text}
		if i == 0 { // an event has the position of its first line
			l.Number = p.event.Number
		}
		p.lines = append(p.lines, l)
	}
}

// changed reports whether the role or term, and whether the commit index, differ from the previous state.
func (p *ownPrinter) changed(e *model.Event) (role, commit bool, was model.Event) {
	key := fmt.Sprint(p.event.Node, " ", e.Group)
	was, seen := p.state[key]
	p.state[key] = *e
	return !seen || e.Role != was.Role || e.Term != was.Term, seen && e.Commit != was.Commit, was
}

// ordinal returns the node's zero-based index. Nonexistent voters come last.
func (p *ownPrinter) ordinal(n model.NodeID) int {
	if i := slices.Index(p.run.Config.IDs, uint64(n)); i >= 0 {
		return i
	}
	i := slices.Index(p.others, n)
	if i < 0 {
		i = len(p.others)
		p.others = append(p.others, n)
	}
	return len(p.run.Config.IDs) + i
}

// several reports whether lines must name their group.
func (p *ownPrinter) several() bool { return len(p.run.Config.Names) > 1 }

// grown reports whether the last log index has changed since it was printed.
func (p *ownPrinter) grown(e *model.Event) bool {
	key := fmt.Sprint(p.event.Node, " ", e.Group)
	was := p.last[key]
	p.last[key] = e.Last
	return was != e.Last
}

// since returns the time since the run began on a shared clock, as if all nodes ran in one process.
func (p *ownPrinter) since(e *model.Event) time.Duration {
	begin, ok := p.begin[p.event.Node]
	if !ok {
		begin = e.Time
		p.begin[p.event.Node] = begin
	}
	p.now = max(p.now, time.Duration(e.Time-begin))
	return p.now
}

// ownStyles compares heuristically parsed logs with the same runs in a known format.
func (t *Tally) ownStyles() Table {
	x := Table{Title: "Custom log formats",
		Note: "Runs with an impact whose failure point is right in a known format, read without configuration. " +
			"Other point: consistent with the logs, but not the injected one.",
		Head: []string{"style", "runs", "point correct", "other point", "undecided", "no alarm", "false findings"}}

	exact := map[string]bool{}
	for _, m := range t.Marks {
		if m.isUnder("none") && hasImpact(m) && m.Grade <= Near {
			exact[m.Plan] = true
		}
	}

	for _, style := range ownStyles {
		var n, right, other, open, quiet, wrong int
		for _, m := range t.Marks {
			if m.Tool != "raftdiag" || m.Damage != style.name || !exact[m.Plan] {
				continue
			}

			n++
			switch {
			case m.Grade == Wrong:
				wrong++
			case m.Grade == Right, m.Grade == Near && m.Rank == 1:
				right++
			case m.Point != "":
				other++
			case slices.Contains(quietVerdicts, model.RunVerdict(m.Verdict)):
				quiet++
			default:
				open++
			}
		}

		if n > 0 {
			x.row(style.name, n, share(right, n), share(other, n), share(open, n), share(quiet, n), wrong)
		}
	}
	return x
}
