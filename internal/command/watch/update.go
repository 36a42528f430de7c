package watch

import (
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser"
	"github.com/raftdiag/raftdiag/report/screen"
)

// An Update is passed to the callback of [Run] after a diagnosis or a preview, or when changes are due.
type Update struct {
	*diagnosis
	News    []Change
	Alert   *Alert           // nil unless the answer has changed
	Past    int              // incidents that were over before the watch began
	Errors  map[string]error // of inputs that cannot be read
	Settled bool             // no change is waiting to be announced
	Newest  time.Time        // when lines last arrived
	Silent  *incident        // all logs have stopped; nil while lines come as usual
	Calm    bool             // Healthy for 10 seconds, or Healthy at the end of the input
	Final   bool             // no update follows

	ownOutputs []string      // the files that are skipped because raftdiag has written them
	incidents  []incident    // those of Report, and the summaries of older ones; nil in an update that another package has built
	preview    *model.Report // of the newest lines, if they confirm Report; see package pace
}

// IsDiagnosed reports whether any lines have been judged. Report and Err may be read only then.
func (u Update) IsDiagnosed() bool { return u.diagnosis != nil }

// Healthy reports whether no incident is open at the end of the logs, as far as
// they show it.
func (u Update) Healthy() bool {
	if !u.diagnosis.hasVerdict() || !u.Settled || u.Silent != nil {
		return false
	}
	if a := u.Report.Answer; a != nil && (a.State == model.Down || a.State == model.Impaired && len(a.Members.AbsentVoters()) > 0) {
		return false
	}

	if a := u.Report.Answer; a != nil && a.State == model.Open && a.UnknownError != nil && a.UnknownError.IsOngoing {
		return false
	}

	for _, g := range u.Report.Groups {
		if g.Verdict == model.Undecided && len(g.Episodes) == 0 {
			return false
		}
	}

	return len(campaigningNodes(u.Report)) == 0 && !slices.ContainsFunc(listIncidents(u.Report),
		func(x incident) bool { return x.Open || x.State })
}

// campaigningNodes returns the nodes whose newest lines show them campaigning. They have no leader,
// even if other nodes do.
func campaigningNodes(r *model.Report) []string {
	var out []string
	for _, g := range r.Groups {
		for _, n := range g.Nodes {
			isCampaigning := n.Role == model.Candidate.String() || n.Role == model.PreCandidate.String()
			if n.Logged && isCampaigning && !slices.Contains(out, n.Node) {
				out = append(out, n.Node)
			}
		}
	}
	return out
}

// Notes returns one line for each input that cannot be read or is skipped, and one for a mapping that has matched nothing.
func (u Update) Notes() []string {
	var out []string
	for _, name := range slices.Sorted(maps.Keys(u.Errors)) {
		text, _, _ := strings.Cut(u.Errors[name].Error(), " (hint: ")
		out = append(out, "waiting: "+text)
	}
	for _, name := range slices.Sorted(slices.Values(u.ownOutputs)) {
		out = append(out, "skipped raftdiag's own output: "+name)
	}

	if u.diagnosis != nil && u.Report != nil {
		if i := slices.IndexFunc(u.Report.Notes, parser.IsAboutUnusedMapping); i >= 0 {
			out = append(out, "warning: "+u.Report.Notes[i])
		}
	}
	return out
}

// warning returns the label and the sentence that take the place of an answer which rests on logs that have stopped. The label is empty
// while the answer holds.
func (u Update) warning(now time.Time) (screen.Label, string) {
	if u.Silent != nil {
		return labelSilent, u.Silent.What
	}

	quiet := now.Sub(u.Newest)
	if u.diagnosis.hasVerdict() && !u.Newest.IsZero() {
		if a, _ := answer.OfReport(u.Report); a != nil && screen.IsOutdated(u.Report, a, quiet) {
			return screen.Unknown, screen.SayOutdated(quiet)
		}
	}
	return "", ""
}
