package answer

import (
	"fmt"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

// SayAccounts returns the headline of a group without a fault, which says what that rests on, and the sentences for the rest of its
// accounts. g must have them.
func SayAccounts(g *model.Group) (headline, detail string) {
	w := &g.Accounts.Writes
	level, others := sayMembers(g)
	if w.Newest == model.WriteNotShown {
		return CommitsUnknown, ""
	}
	return ToSentence(sayWrites(g) + level), strings.Join(append(sayOtherWrites(w), others...), " ")
}

func sayWrites(g *model.Group) string {
	w := &g.Accounts.Writes
	switch isIdle := w.Newest == model.NoWrite; {
	case w.Stage == model.EntriesOnly && !isIdle && ShowsCommit(g):
		return fmt.Sprintf("the commit index rose to %d", w.Commit)
	case w.Stage == model.EntriesOnly:
		return "the cluster looks idle: no write is logged"
	case isIdle:
		return "the cluster looks idle: no recent write is seen to commit"
	case w.Stage == model.ToResult:
		return fmt.Sprintf("%s of %s succeeded", phrase.Count(w.Succeeded), phrase.CountOf(w.Succeeded+w.Rejected+w.Failed+w.Unanswered, "write"))
	case w.Succeeded > 0:
		return fmt.Sprintf("%s of %s committed", phrase.Count(w.Succeeded), phrase.CountOf(w.Succeeded+w.Unanswered, "write"))
	case w.Newest == model.WriteUncovered:
		return fmt.Sprintf("the commit index rose to %d", w.Commit)
	}
	return fmt.Sprintf("writes commit up to entry %d", w.Commit)
}

// sayOtherWrites returns the sentences for the writes that did not succeed, and are no fault.
func sayOtherWrites(w *model.WriteAccount) (sentences []string) {
	unanswered := phrase.Plural(w.Unanswered, "has", "have") + " no result"
	if w.Stage != model.ToResult {
		unanswered = phrase.Plural(w.Unanswered, "is", "are") + " not seen to commit"
	}

	var parts []string
	for _, kind := range []struct {
		count int
		says  string
	}{
		{w.Failed, "failed"}, {w.Rejected, "got the application's own error"}, {w.Unanswered, unanswered},
		{w.InFlight, phrase.Plural(w.InFlight, "is", "are") + " still in flight"},
	} {
		if kind.count == 0 {
			continue
		}
		count := phrase.Count(kind.count)
		if parts == nil {
			count = phrase.CountOf(kind.count, "write")
		}
		parts = append(parts, count+" "+kind.says)
	}

	if parts != nil {
		sentences = append(sentences, ToSentence(phrase.List(parts)))
	}
	if w.Refused > 0 {
		sentences = append(sentences, fmt.Sprintf("Followers refused %s.", phrase.CountOf(w.Refused, "attempt")))
	}
	return sentences
}

// standings has the sentences for members that are not level, and are no fault.
var standings = []struct {
	model.MemberStanding
	says string
}{
	{model.StandingCatchingUp, "{who} {is|are} catching up."},
	{model.StandingStopped, "{who} shut down cleanly."},
	{model.StandingNotShown, "The logs do not show whether {who} {is|are} level."},
}

// sayMembers returns the clause on the members that are level, and the sentences for the others. A missing log has its own caveat.
func sayMembers(g *model.Group) (clause string, sentences []string) {
	for _, s := range standings {
		nodes := slices.DeleteFunc(listStanding(g, s.MemberStanding), func(n string) bool { return slices.Contains(NodesWithoutLog(g), n) })
		if len(nodes) > 0 {
			sentences = append(sentences, fill(s.says, About(g, nodes)))
		}
	}

	level, all := len(listStanding(g, model.StandingLevel)), len(g.Accounts.Members)-len(listStanding(g, model.StandingRemoved))
	switch {
	case level < 2: // a node is level only with another
		return "", sentences
	case level < all:
		return fmt.Sprintf(", and %d of %d nodes are level", level, all), sentences
	case all == 2:
		return ", and both nodes are level", sentences
	}
	return fmt.Sprintf(", and all %d nodes are level", all), sentences
}

func listStanding(g *model.Group, standing model.MemberStanding) (nodes []string) {
	for _, m := range deref(g.Accounts).Members {
		if m.Standing == standing {
			nodes = append(nodes, m.Name)
		}
	}
	return nodes
}

// A crash is the message with which some members ended, and its sentence.
type crash struct {
	nodes         []string
	message, says string
}

func findCrash(g *model.Group) (c crash) {
	for _, m := range deref(g.Accounts).Members {
		if m.Crash != "" && (c.message == "" || m.Crash == c.message) {
			c.nodes, c.message = append(c.nodes, m.Name), m.Crash
		}
	}
	if c.message == "" {
		return c
	}

	v := About(g, c.nodes)
	v.What = strings.TrimRight(phrase.Shorten(c.message), ".:")
	c.says = ToSentence(fill("{who} crashed: {what}", v))
	return c
}

// isAllOf reports whether an episode states only that these members have crashed.
func (c crash) isAllOf(e *model.Episode) bool {
	owed := deref(e.Overdue)
	areSame := slices.Equal(slices.Sorted(slices.Values(owed.Nodes)), slices.Sorted(slices.Values(c.nodes)))
	return c.message != "" && owed.What == model.OwedMember && areSame
}

// isExplainedBy reports whether d, which may be nil, has the message already.
func (c crash) isExplainedBy(d *model.Deviation) bool {
	return d != nil && d.Rule == "panic" && slices.Contains(c.nodes, d.Node)
}

// ListCrash returns the crash of a member as a finding, unless the given findings have its message already.
func ListCrash(g *model.Group, found *model.Findings) []model.Finding {
	c, lines := findCrash(g), found.Lines()
	isCause := !found.Symptom.IsUnsafe && slices.ContainsFunc(found.Deviations, func(d model.Deviation) bool { return c.isExplainedBy(&d) })
	isQuoted := len(lines) > 0 && strings.Contains(lines[0].Text, c.message) // the screen always has that line
	isListed := slices.ContainsFunc(found.Others, func(f model.Finding) bool { return f.Rule == "panic" && slices.Equal(f.Nodes, c.nodes) })
	isStated := isCause || isListed || found.Symptom.Summary == c.says
	if c.message == "" || isStated || isQuoted {
		return nil
	}

	var evidence []model.Quote
	for _, e := range g.LastErrors {
		if strings.Contains(e.Line.Text, c.message) {
			evidence = append(evidence, e.Line)
		}
	}
	return []model.Finding{{Rule: "panic", Basis: model.ObservedBasis, Nodes: c.nodes, Summary: c.says, Lines: evidence}}
}
