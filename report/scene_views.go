package report

import (
	"cmp"
	"io"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/base/text/termtext"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report/screen"
)

// A SceneView is the reply to a question about a finding, a term, a line or a key, or has all events of a group.
type SceneView struct {
	Scene    *model.Scene
	Election *model.Election // nil unless it is about a term
	IsOfLine bool
	Inputs   []model.Input // positions omit the directory that these share
}

// Write writes an election with its votes. For a line, it writes the steps around it if there are any, and each node's state.
func (v *SceneView) Write(w io.Writer, o Options) error {
	v = maskInput(v, o)
	p := newPage(o)
	p.dir = positionSpan(screen.SharedDir(v.Inputs), 0).text

	if v.Scene.Title != "" {
		p.wrap(nil, styled(strong, v.Scene.Title))
		p.blank()
	}
	if v.Election != nil {
		p.writeCandidates(v.Election.Candidates)
		p.blank()
	}
	if len(v.Scene.Steps) > 0 {
		if err := p.streamScene(w, v.Scene); err != nil {
			return err
		}
	}
	if v.IsOfLine {
		p.blank()
		p.writeStates(v.Scene.Nodes)
	}
	if len(v.Scene.Steps) == 0 {
		p.writeNote(strings.Join(v.Scene.Notes, " "))
	}

	return p.flush(w, 0)
}

func listTitles(titles ...string) (row []span) {
	for _, title := range titles {
		row = append(row, styled(faint, title))
	}
	return row
}

func (p *page) writeCandidates(list []model.Candidacy) {
	if len(list) == 0 {
		p.writeNote("No line shows a request for votes in this term.")
		return
	}

	names := func(t tone, nodes []string) span { return styled(t, cmp.Or(strings.Join(nodes, ", "), "-")) }
	rows := [][]span{listTitles("CANDIDATE", "LAST ENTRY", "GRANTED BY", "REFUSED BY", "NO VOTE LOGGED")}
	for _, c := range list {
		if c.IsPreVote {
			c.Node += " (pre-vote)"
		}
		rows = append(rows, []span{styled(strong, c.Node), styled(normal, formatNumber(c.LastIndex)+" of term "+formatNumber(c.LastTerm)),
			names(good, c.Granted), names(warn, c.Refused), names(normal, c.Unanswered)})
	}

	if p.gridWidth(rows) <= p.width {
		p.writeGrid(rows)
		return
	}

	// Long names get a row for each column.
	width := slices.Max(termtext.Measure(p.paintCells(rows[:1]))) + termtext.Gap
	for _, row := range rows[1:] {
		for k, cell := range row {
			if cell.text != "-" {
				p.wrap([]span{styled(faint, "  "+termtext.Pad(rows[0][k].text, width))}, cell)
			}
		}
	}
}

func (p *page) writeStates(nodes []model.SceneNode) {
	rows := [][]span{listTitles("NODE", "ROLE", "TERM", "COMMIT", "APPLIED", "AS OF")}
	for _, n := range nodes {
		asOf := "no line yet"
		if n.AsOf != nil {
			asOf = strings.TrimSpace(n.Time + "  " + strings.TrimPrefix(positionSpan(n.AsOf.Source, n.AsOf.Line).text, p.dir))
		}
		rows = append(rows, []span{styled(strong, n.Node), styled(normal, cmp.Or(n.Role, "?")),
			styled(normal, formatKnown(n.Term, n.IsTermUnknown)), styled(normal, formatKnown(n.Commit, n.IsCommitUnknown)),
			styled(normal, formatNumber(n.Applied)), styled(faint, asOf)})
	}

	p.wrap(nil, styled(strong, "Last known state of each node, by its own lines up to this one"))
	p.writeGrid(rows)
}
