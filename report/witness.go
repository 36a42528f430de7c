package report

import (
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/report/screen"
)

// addWitness adds the witness of a stress run, which may be nil. It is shown whole or not at all.
func (f *fitter) addWitness(w *screen.Witness) {
	if w == nil {
		return
	}

	rank := rankRest
	if w.IsAnswer {
		rank = rankHeadline
	}
	f.offer(rank, f.add(witnessSection, nil), func(p *page) { p.witness(w) })
}

func (p *page) witness(w *screen.Witness) {
	p.wrap(nil, styled(strong, w.Title))
	p.tableBody(witnessRows(w.Rows))
}

// witnessInContext writes a witness among the other operations on its key.
func (p *page) witnessInContext(w *screen.Witness) {
	rows := witnessRows(w.Context)
	for i, r := range w.Context {
		switch {
		case r.IsWitness:
			rows[i][2].text += "  ← witness"
		case !r.IsFault:
			rows[i][2].tone = faint
		}
	}

	p.wrap(nil, styled(strong, w.Title))
	p.tableBody(rows)
	if w.Omitted > 0 {
		p.writeNote("Left out: " + phrase.CountOf(w.Omitted, "other operation") + " on the key, or more. -o html has a chart.")
	}
}

func witnessRows(list []screen.WitnessRow) (rows [][]span) {
	for _, r := range list {
		t := normal
		switch {
		case r.IsWrong:
			t = bad
		case r.IsFault:
			t = faint
		}
		rows = append(rows, []span{styled(t, r.Time), styled(t, r.Node), styled(t, r.Says)})
	}
	return rows
}
