package report

import (
	"slices"
	"strings"

	"github.com/charmbracelet/lipgloss"

	"github.com/raftdiag/raftdiag/internal/base/majority"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/base/text/termtext"
	"github.com/raftdiag/raftdiag/model"
)

// A gateMark is what a lane shows at a gate.
type gateMark uint8

const (
	nothing gateMark = iota // the gate does not apply to this lane
	through                 // on the way to a later gate of the lane
	passed
	blocked
	unknown
	down
	late
	ahead // not reached
)

func (m gateMark) glyph() string {
	return [...]string{" ", "─", "●", "✗", "?", "☠", "◐", "·"}[m]
}

func (m gateMark) tone() tone {
	switch m {
	case passed, through:
		return good
	case blocked, down:
		return bad
	case unknown, late:
		return warn
	case nothing:
		return normal
	}
	return faint
}

func (m gateMark) word() string {
	return [...]string{"", "", "passed", "blocked", "unknown", "down", "late", "not reached"}[m]
}

// A lane is one row of the picture.
type lane struct {
	label string
	tone  tone
	marks []gateMark // one for each gate of the picture
}

// A picture shows each voter's path through the gates.
type picture struct {
	gates []string
	lanes []lane
}

// newPicture makes the picture of an episode.
//
// The leader's own append is a lane beside the followers': proposed, then matched. A row below shows the outcome for the
// quorum, if there is a gate to show.
func newPicture(e *model.Episode) picture {
	p := picture{gates: gateNames[1:]}
	if e.Gate != nil && *e.Gate == "forwarded" {
		p.gates = gateNames
	}

	stop := func(status string) gateMark {
		switch status {
		case "passed":
			return passed
		case "blocked":
			return blocked
		case "down":
			return down
		case "late":
			return late
		}
		return unknown
	}

	first := gateRank("sent")
	for _, f := range sortedPlaces(e.Followers) {
		l := lane{label: phrase.Node(f.Node), marks: make([]gateMark, len(p.gates))}
		from := first
		if f.Leader {
			l.label, from = "leader "+f.Node, gateRank("matched")
		} else if !f.Voter {
			l.label = "learner " + f.Node
		}

		end := gateRank(f.Gate)
		for i, g := range p.gates {
			r := gateRank(g)
			switch {
			case r < from || r > gateRank("matched"):
			case f.Status == "passed" && (end < 0 || r <= end), slices.Contains(f.Passed, g):
				l.marks[i] = passed
			case r == end:
				l.marks[i] = stop(f.Status)
			case r < end:
				l.marks[i] = unknown
			default:
				l.marks[i] = ahead
			}
		}

		if f.Leader && e.Index != nil {
			l.marks[slices.Index(p.gates, "proposed")] = passed
			for i := slices.Index(p.gates, "sent"); i < slices.Index(p.gates, "matched"); i++ {
				l.marks[i] = through
			}
		}
		p.lanes = append(p.lanes, l)
	}

	p.lanes = append(p.lanes, quorumLane(e, p.lanes, p.gates))
	p.gates = slices.Clone(p.gates)
	for i, gate := range p.gates {
		p.gates[i] = phrase.Stage(gate)
	}
	return p
}

// quorumLane returns the row for the quorum: passed where a majority passed, and the gate at which
// the majority is lost.
func quorumLane(e *model.Episode, lanes []lane, gates []string) lane {
	l := lane{label: "quorum", tone: strong, marks: make([]gateMark, len(gates))}
	if len(e.Followers) == 0 {
		l.label = "entry"
	}

	end := len(gateNames)
	if e.Gate != nil {
		end = gateRank(*e.Gate)
	}

	voters := 0
	for _, f := range e.Followers {
		if f.Voter {
			voters++
		}
	}

	for i, g := range gates {
		r := gateRank(g)
		yes := 0
		for k, f := range sortedPlaces(e.Followers) {
			if m := lanes[k].marks[i]; f.Voter && (m == passed || m == through) {
				yes++
			}
		}

		switch {
		case g == "forwarded" && r != end:
		case r == end && e.Impact == model.SlowedBy:
			l.marks[i] = late
		case r == end:
			l.marks[i] = blocked
		case r > end, e.Gate == nil && r >= gateRank("committed"):
			l.marks[i] = ahead
		case g == "proposed" && (e.Index != nil || e.Gate != nil), r == gateRank("committed"):
			l.marks[i] = passed
		case majority.Reached(yes, voters), voters == 0 && e.Gate != nil:
			l.marks[i] = passed
		case e.Gate == nil:
			l.marks[i] = unknown
		default:
			l.marks[i] = ahead
		}
	}
	return l
}

// sortedPlaces has the leader first.
func sortedPlaces(places []model.Place) []model.Place {
	out := slices.Clone(places)
	slices.SortStableFunc(out, func(a, b model.Place) int {
		switch {
		case a.Leader && !b.Leader:
			return -1
		case b.Leader && !a.Leader:
			return 1
		}
		return 0
	})
	return out
}

// writePicture writes the picture: gates as columns where there is room, else one
// row of glyphs for each lane.
func (p *page) writePicture(pic picture, indent int) {
	labels := 0
	for i := range pic.lanes {
		l := &pic.lanes[i]
		l.label = p.truncate(p.displayText(l.label), max(p.width/4, 9))
		labels = max(labels, lipgloss.Width(l.label))
	}

	// A name of two words takes two rows, so that all fit into 80 columns.
	names := 0
	var above, titles []string
	for _, g := range pic.gates {
		k := strings.LastIndexByte(g, ' ')
		above, titles = append(above, g[:max(k, 0)]), append(titles, g[k+1:])
		names += len(g[k+1:])
	}

	gap := (p.measure - indent - labels - names) / len(pic.gates)
	if gap < 1 {
		p.writeNarrowPicture(pic, indent, labels)
		return
	}

	gap = min(gap, 3)
	for _, words := range [][]string{above, titles} {
		head := []span{styled(normal, strings.Repeat(" ", indent+labels))}
		for i, word := range words {
			head = append(head, styled(faint, strings.Repeat(" ", gap)+termtext.Pad(word, len(titles[i]))))
		}
		p.line(head...)
	}

	for _, l := range pic.lanes {
		row := []span{styled(normal, strings.Repeat(" ", indent)), styled(l.tone, termtext.Pad(l.label, labels))}
		for i, m := range l.marks {
			lead := gap + (len(titles[i])-1)/2 // columns from the last name's end to the glyph
			if i > 0 {
				lead += len(titles[i-1]) - (len(titles[i-1])-1)/2 - 1
			}
			fill, t := " ", normal
			if isConnected(l.marks, i) {
				fill, t = "─", good
			}
			row = append(row, styled(t, strings.Repeat(fill, lead)), styled(emphasisTone(m), m.glyph()))
		}
		p.line(row...)
	}
}

// isConnected reports whether the lane runs without a break from the gate before i
// to i.
func isConnected(marks []gateMark, i int) bool {
	if i == 0 || marks[i] == nothing || marks[i] == ahead {
		return false
	}
	return marks[i-1] == passed || marks[i-1] == through || marks[i-1] == late
}

func emphasisTone(m gateMark) tone {
	if m == blocked || m == down {
		return badStrong
	}
	return m.tone()
}

// writeNarrowPicture writes the picture for narrow terminals.
func (p *page) writeNarrowPicture(pic picture, indent, labels int) {
	blank := strings.Repeat(" ", indent)
	p.wrap([]span{styled(normal, blank)}, styled(faint, "stages: "+strings.Join(pic.gates, ", ")))
	for _, l := range pic.lanes {
		row := []span{styled(normal, blank), styled(l.tone, termtext.Pad(l.label, labels)), styled(normal, " ")}
		at := ""
		for i, m := range l.marks {
			fill, t := " ", normal
			if isConnected(l.marks, i) {
				fill, t = "─", good
			}
			row = append(row, styled(t, fill), styled(emphasisTone(m), m.glyph()))
			if at == "" && slices.Contains([]gateMark{blocked, down, unknown, late}, m) {
				at = pic.gates[i]
			}
		}

		if at != "" {
			row = append(row, styled(faint, "  "+at))
		}
		p.line(row...)
	}
}

// writeLegend explains the glyphs that a picture uses.
func (p *page) writeLegend(pic picture, indent int) {
	used := map[gateMark]bool{}
	for _, l := range pic.lanes {
		for _, m := range l.marks {
			used[m] = true
		}
	}

	var parts []span
	for m := passed; m <= ahead; m++ {
		if used[m] {
			parts = append(parts, withLeadingSpaces(3, styled(m.tone(), m.glyph())), styled(faint, m.word()))
		}
	}
	p.wrap([]span{styled(normal, strings.Repeat(" ", indent))}, parts...)
}
