package evidence

import (
	"fmt"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/hypotheses"
	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/base/privacy/secrets"
	"github.com/raftdiag/raftdiag/model"
)

// A verdict is the part of a report that a slice must reproduce; see [SameVerdict].
type verdict struct {
	run          model.RunVerdict
	group        string
	worst, first string // the worst episode, and the first that cost a write
	impossible   string // the violations
}

// SameVerdict reports whether two reports agree on the run's verdict, and on the worst group's failure point, first cause
// and that cause's nodes.
func SameVerdict(a, b *model.Report) bool { return verdictOf(a) == verdictOf(b) }

// withoutGroupName is for redacted reports: ties between groups are broken by name, and pseudonyms sort differently.
func (v verdict) withoutGroupName() verdict {
	if v.group != "" {
		v.group = "named"
	}
	return v
}

// judge returns a report with the final verdict. That needs the answer, unless the findings alone give a fault or worse.
func judge(l *diagnose.Logs, o diagnose.Options) *model.Report {
	r := l.Judge(o)
	if r.Verdict != nil && !r.Verdict.Worse(model.Undecided) {
		hypotheses.Decide(r)
	}
	return r
}

// withoutCredentials is for masked lines, in which the name of a group or of a node may have lost a credential.
func (v verdict) withoutCredentials() verdict {
	for _, text := range []*string{&v.group, &v.worst, &v.first, &v.impossible} {
		*text = secrets.Hide(*text)
	}
	return v
}

func verdictOf(r *model.Report) verdict {
	if r.Verdict == nil {
		return verdict{}
	}

	v := verdict{run: *r.Verdict}
	g := answer.GroupOfVerdict(r)
	if g == nil {
		return v
	}

	e := g.WorstEpisode()
	v.group = g.Group
	v.worst = episodeVerdict(e)
	for i := range g.Episodes {
		if g.Episodes[i].Impact != model.NoImpact {
			v.first = episodeVerdict(&g.Episodes[i])
			break
		}
	}

	if v.run == model.Unsafe || e == nil {
		var names []string
		for _, x := range g.Violations {
			if x.Unsafe || v.run != model.Unsafe {
				names = append(names, fmt.Sprint(x.Name, slices.Sorted(slices.Values(x.Nodes))))
			}
		}
		slices.Sort(names)
		v.impossible = strings.Join(slices.Compact(names), " ")
	}
	return v
}

// episodeVerdict summarises an episode as its failure point, first cause and that cause's nodes, or as its suspect if no
// point is confirmed.
func episodeVerdict(e *model.Episode) string {
	if e == nil {
		return ""
	}

	var b strings.Builder
	switch {
	case e.FailurePoint != nil:
		b.WriteString(*e.FailurePoint)
	case len(e.Suspects) > 0:
		b.WriteString("perhaps " + e.Suspects[0].Name)
	}

	if e.Gate != nil {
		b.WriteString(" at " + *e.Gate)
	}
	if len(e.Causes) > 0 {
		fmt.Fprintf(&b, ": %s %v", e.Causes[0].Name, slices.Sorted(slices.Values(e.Causes[0].Nodes)))
	}
	return b.String()
}
