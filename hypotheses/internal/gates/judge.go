package gates

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/timeline"
)

// A judgement is what is gathered on one life of one group.
type judgement struct {
	t        *timeline.Timeline
	o        check.Options
	pat      timeline.Patience
	group    *raftdiag.Group
	episodes []*episode
	states   []state                    // impossible states of this life
	voters   *timeline.Voters           // what allVoters answered
	inferred map[raftdiag.Position]bool // quoted lines that prove little, see infers
	guessed  map[raftdiag.Position]bool // quoted lines that were read by their words
}

// An episode is a report's episode with what its order is decided by.
type episode struct {
	raftdiag.Episode
	life  int
	term  raftdiag.Term
	at    timeline.Proof
	stall *timeline.Stall
	state bool // it is the consequence of an impossible state
	froze bool // the leader sends no append, to the end of its tenure
}

// isStuck reports whether the episode left entries or proposals behind that did
// not commit under its leader.
func (e *episode) isStuck() bool { return e.froze || e.stall != nil && e.stall.Open }

func patience(o check.Options) timeline.Patience {
	p := timeline.DefaultPatience
	if o.Patience > 0 {
		p.Rounds = o.Patience
	}
	p.Complete = o.Complete
	return p
}

// JudgeGroup judges all lives of a group. It also returns what shows that writes commit, and what the logs lack.
func JudgeGroup(lives []*timeline.Timeline, o check.Options) (raftdiag.Group, string, []check.CoverageGap) {
	g := raftdiag.Group{
		Group: lives[0].Group, Verdict: raftdiag.Healthy, Voters: []string{}, Nodes: []raftdiag.NodeState{},
		Hypotheses: []raftdiag.Finding{}, Violations: []raftdiag.Violation{}, Episodes: []raftdiag.Episode{}, Notes: []raftdiag.Note{},
		Ledgers: raftdiag.Ledgers{Pairs: []raftdiag.PairRow{}, Leadership: []raftdiag.TermRow{}, Membership: []raftdiag.MemberRow{}, Clocks: []raftdiag.ClockRow{}},
	}
	var episodes []*episode
	activity := ""
	var blanks []check.CoverageGap
	for _, t := range lives {
		j := &judgement{t: t, o: o, pat: patience(o), group: &g}
		j.judge()
		episodes = append(episodes, j.episodes...)
		if t.Life == t.Lives-1 {
			j.describe()
			activity, blanks = j.describeCommits(), j.findGaps()
		}
	}
	slices.SortStableFunc(episodes, func(a, b *episode) int {
		return cmp.Or(cmp.Compare(a.life, b.life), cmp.Compare(a.term, b.term), cmp.Compare(a.at.I, b.at.I))
	})
	for _, e := range episodes {
		g.Episodes = append(g.Episodes, e.Episode)
	}
	return g, activity, blanks
}

// judge runs the checks in their order: impossible states, stalls, what keeps
// proposals from getting an index, what keeps commits from being applied, and
// last what cost nothing.
func (j *judgement) judge() {
	j.violations()
	open := j.notProven()
	j.stalls()
	j.frozen()
	j.findUnsent()
	j.storms()
	j.leaderless()
	j.dropped()
	j.applyStalls()
	j.rejections()
	j.applyFails()
	j.consequences()
	j.doubts()
	j.degraded()
	j.atMostLikely(open)
	j.unserved()
	j.died()
	j.suspicions()
	j.understood()
	j.commitsShown()
}

// quote makes a line of evidence of a proof.
func (j *judgement) quote(p timeline.Proof, says string, args ...any) []raftdiag.Quote {
	if p.OK() && len(args) > 0 {
		says = fmt.Sprintf(says, args...)
	}
	return j.cite(p, says)
}

// cite makes a line of evidence of a proof, as quote does.
func (j *judgement) cite(p timeline.Proof, says string) []raftdiag.Quote {
	if !p.OK() {
		return nil
	}
	pos := p.Position()
	if j.isInferred(p) {
		if j.inferred == nil {
			j.inferred = map[raftdiag.Position]bool{}
		}
		j.inferred[pos] = true
	}
	if j.isReadByWords(p) {
		if j.guessed == nil {
			j.guessed = map[raftdiag.Position]bool{}
		}
		j.guessed[pos] = true
	}
	q := raftdiag.Quote{Source: pos.Source, Line: pos.Line, Says: says}
	if j.o.Text != nil {
		q.Text = j.o.Text(pos)
	}
	return []raftdiag.Quote{q}
}

func where(p timeline.Proof) *raftdiag.Where {
	if !p.OK() {
		return nil
	}
	pos := p.Position()
	return &raftdiag.Where{Source: pos.Source, Line: pos.Line}
}
