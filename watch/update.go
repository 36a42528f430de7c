package watch

import (
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag"
)

// An Update is given to who watches, after a look or when news are due.
type Update struct {
	*Look
	News    []Change
	Alert   *Alert           // nil unless the answer has changed
	Past    int              // incidents that were over before the watching began
	Errors  map[string]error // of inputs that cannot be read
	Settled bool             // nothing that was found is still to be told
	Newest  time.Time        // when lines came last
	Silent  *Incident        // all logs have stopped; nil while lines come as usual
	Calm    bool             // Healthy for 10 seconds, or when nothing more can come
	Final   bool             // no update follows
}

// Healthy reports whether no incident is open at the end of the logs, as far as
// they show it.
func (u Update) Healthy() bool {
	if u.Look == nil || u.Report == nil || u.Report.Verdict == nil || !u.Settled || u.Silent != nil {
		return false
	}
	if a := u.Report.Answer; a != nil && a.State == raftdiag.Down {
		return false
	}
	for _, g := range u.Report.Groups {
		if g.Verdict == raftdiag.Undecided && len(g.Episodes) == 0 {
			return false
		}
	}
	return len(campaigningNodes(u.Report)) == 0 && !slices.ContainsFunc(listIncidents(u.Report),
		func(x Incident) bool { return x.Open || x.State })
}

// campaigningNodes returns the nodes whose newest lines show them campaigning. They have no leader,
// even if other nodes do.
func campaigningNodes(r *raftdiag.Report) []string {
	var out []string
	for _, g := range r.Groups {
		for _, n := range g.Nodes {
			if n.Logged && (n.Role == raftdiag.Candidate.String() || n.Role == raftdiag.PreCandidate.String()) && !slices.Contains(out, n.Node) {
				out = append(out, n.Node)
			}
		}
	}
	return out
}

// Notes say what cannot be read, in a line each.
func (u Update) Notes() []string {
	var out []string
	for _, name := range slices.Sorted(maps.Keys(u.Errors)) {
		text, _, _ := strings.Cut(u.Errors[name].Error(), " (hint: ")
		out = append(out, "waiting: "+text)
	}
	return out
}
