package report

import (
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

// writeLosses writes the statements at which the messages of a transcript end.
func (p *page) writeLosses(t *model.Transcript) {
	indent := []span{styled(normal, "  ")}
	writePlace := func(label string, at *model.Location) {
		place := strings.TrimSpace(label + " " + at.String())
		if at.Function != "" {
			place += ", in " + at.Function
		}
		p.wrap(indent, styled(strong, place))

		if at.Source != "" {
			p.line(styled(normal, "      "+strings.TrimSpace(at.Source)))
		}
	}

	for _, d := range t.Losses {
		p.blank()
		p.wrap(indent, styled(warn, d.Summary))
		if d.Location != nil {
			writePlace("", d.Location)
		}
		for _, r := range d.Related {
			writePlace(r.Label, &r.Location)
		}
	}
}
