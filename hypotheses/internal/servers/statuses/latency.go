package statuses

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// scrapeLifetime is the greatest age, at the end of the logs, at which a scrape still counts.
const scrapeLifetime = 10 * time.Minute

const sinceStart = "A single scrape gives the mean since the process started. Scrape twice, 30 s apart, for the current latency."

// judgeLatency returns a claim about the members' disks and the links between them, or nil without metrics.
func (s *Outputs) judgeLatency(g *model.Group, logs *check.Result, changedAt model.Stamp) *check.Result {
	from := findScrapeHorizon(g, logs, changedAt)
	all := s.measureAll(func(e *model.Event) bool { return !isBefore(e, from) })
	if len(all) == 0 {
		return nil
	}

	slices.SortStableFunc(all, func(a, b measure) int { return cmp.Compare(b.mean, a.mean) })
	disks := preferCurrent(generic.Filter(all, func(x measure) bool { return x.peer == nil }))
	links := preferCurrent(generic.Filter(all, func(x measure) bool { return x.peer != nil }))
	a, other := s.claimSlowDisk(disks), s.claimSlowLink(links)
	isProven := func(x *model.Answer) bool { return x != nil && x.Certainty == model.Proven }
	if a == nil || isProven(other) && !isProven(a) {
		a, other = other, a
	}

	switch {
	case a == nil && logs != nil && slices.ContainsFunc(all, func(x measure) bool { return isBefore(x.scrape, logs.Began) }):
		return check.NewClaim(check.NormalMetrics, model.Answer{Headline: "The metrics are normal, but predate this incident.",
			Unknown: []string{"These metrics do not show what is slow now. Scrape again while requests are slow."}})
	case a == nil:
		return check.NewClaim(check.NormalMetrics, s.claimNormal(g, disks, links))
	case other != nil:
		a.Also = []string{other.Headline}
	case *a.Cause == causes.SlowDisk:
		a.Detail = strings.TrimSpace(a.Detail + " " + describeSlowest(links, ""))
	default:
		a.Detail = strings.TrimSpace(a.Detail + " " + describeSlowest(disks, ""))
	}

	a.State, a.Nodes = model.Impaired, a.CauseNodes
	if s.isAnyLeaderless() {
		a.State, a.Unknown = model.Open, append(a.Unknown, "A member reports no leader, so writes may fail.")
	}
	return check.NewClaim(check.SlowMetrics, *a)
}

func isBefore(e *model.Event, at model.Stamp) bool {
	return e.Time != model.NoStamp && e.Time < at
}

// findScrapeHorizon returns the time before which a scrape is too old to describe the end of the logs.
func findScrapeHorizon(g *model.Group, logs *check.Result, changedAt model.Stamp) model.Stamp {
	if logs == nil {
		return model.NoStamp
	}

	from := model.NoStamp
	if answer.IsAllClear(&logs.Claim.Answer) {
		from = changedAt
	}

	for _, m := range g.Members {
		if m.LastLine != nil && !m.LastLine.Time.IsZero() {
			from = max(from, model.Stamp(m.LastLine.Time.Add(-scrapeLifetime).UnixNano()))
		}
	}
	return from
}

func (s *Outputs) isAnyLeaderless() bool {
	return slices.ContainsFunc(s.listFinalStates(), func(x finalState) bool { return x.LacksLeader != nil })
}

// preferCurrent drops the means since the start for the disks and links that also have a current one.
func preferCurrent(all []measure) []measure {
	return generic.Filter(all, func(x measure) bool {
		return x.isCurrent || !slices.ContainsFunc(all, func(o measure) bool { return o.isCurrent && o.hasSameEnds(&x) })
	})
}

// findSlow returns the slow measures: the current ones if there are any.
func findSlow(all []measure) []measure {
	slow := generic.Filter(all, func(x measure) bool { return x.isSlow() })
	if current := generic.Filter(slow, func(x measure) bool { return x.isCurrent }); len(current) > 0 {
		return current
	}
	return slow
}

// claimSlowDisk returns the cause, without a state, if a disk is slow.
func (s *Outputs) claimSlowDisk(disks []measure) *model.Answer {
	slow := findSlow(disks)
	if len(slow) == 0 {
		return nil
	}

	// Every write waits for the log, so its mean comes first.
	isLogMean := func(x measure) bool { return x.kind != model.BackendCommitTime && x.tail.Slow == 0 }
	worst := slow[max(slices.IndexFunc(slow, isLogMean), 0)]
	members, shown := []*history.Member{worst.by}, []measure{worst}
	for _, x := range slow {
		if !slices.Contains(members, x.by) {
			members, shown = append(members, x.by), append(shown, x)
		}
	}

	others := generic.Filter(disks, func(x measure) bool { return x.kind == worst.kind && !slices.Contains(members, x.by) })
	a := s.newLatencyAnswer(causes.SlowDisk, members, shown, others)
	figure := fmt.Sprintf("mean %s time is %s", limits[worst.kind].name, formatLatency(worst.mean))
	if worst.tail.Slow > 0 {
		figure = fmt.Sprintf("%d of %d WAL fsyncs took over 500 ms", worst.tail.Slow, worst.tail.Count)
	}

	a.Headline = "The disk of " + phrase.Nodes(a.CauseNodes) + " is slow: " + figure + "."
	if len(members) > 1 {
		a.Headline = "The disks of " + phrase.Nodes(a.CauseNodes) + " are slow: " + figure + " on " + phrase.Node(worst.by.Name) + "."
	}

	a.Detail = describeSlowest(others, "Elsewhere")
	return a
}

// claimSlowLink returns the cause, without a state, if a link is slow. It blames a member that is an end of every slow link
// and of no other. Once one link is slow, any link that reaches half the limit counts as slow too.
func (s *Outputs) claimSlowLink(links []measure) *model.Answer {
	slow := findSlow(links)
	if len(slow) == 0 {
		return nil
	}

	isSlow := func(x measure) bool {
		return slices.ContainsFunc(links, func(o measure) bool { return 2*o.mean >= limits[o.kind].slow && o.hasSameEnds(&x) })
	}
	worst, others := slow[0], generic.Filter(links, func(x measure) bool { return !isSlow(x) })
	ends := []*history.Member{worst.by, worst.peer}
	blamed := generic.Filter(ends, func(m *history.Member) bool {
		return !slices.ContainsFunc(links, func(x measure) bool { return (x.by == m || x.peer == m) != isSlow(x) })
	})
	where := "between " + phrase.Node(worst.by.Name) + " and " + phrase.Node(worst.peer.Name)

	switch isElsewhere := func(x measure) bool { return !slices.Contains(ends, x.by) || !slices.Contains(ends, x.peer) }; {
	case len(blamed) == 1 && slices.ContainsFunc(slow, isElsewhere):
		where = "between " + phrase.Node(blamed[0].Name) + " and the other members"
	case len(blamed) == 1:
	case slices.ContainsFunc(slow, isElsewhere):
		where, blamed = "between several members", nil
		for _, x := range slow {
			blamed = append(blamed, x.by, x.peer)
		}
	default:
		blamed = ends
	}

	a := s.newLatencyAnswer(causes.SlowNetwork, blamed, slow[:min(len(slow), 2)], others)
	a.Headline = "The network " + where + " is slow: mean round trip time is " + formatLatency(worst.mean) + "."
	a.Detail = describeSlowest(others, "Elsewhere")
	if len(blamed) == 1 && len(others) == 0 {
		a.Unknown = append(a.Unknown, "The links between the other members were not measured, and may be as slow.")
	}
	return a
}

// newLatencyAnswer quotes the slow measures, and one of the others for comparison.
func (s *Outputs) newLatencyAnswer(cause string, blamed []*history.Member, slow, others []measure) *model.Answer {
	a := &model.Answer{Cause: &cause, Certainty: model.Proven, CauseNodes: listNames(blamed)}
	if !slow[0].isCurrent {
		a.Certainty, a.Unknown = model.Likely, []string{sinceStart}
	}
	for _, x := range slices.Concat(slow[:min(len(slow), 2)], others[:min(len(others), 1)]) {
		a.Proof = append(a.Proof, s.quoteMeasure(x)...)
	}
	return a
}

// claimNormal returns the claim that no measure is slow, listing those that are missing. Its nodes are those whose disk is
// currently normal. It has a state only if the scrapes are the whole input and do not show a healthy cluster.
func (s *Outputs) claimNormal(g *model.Group, disks, links []measure) model.Answer {
	a := model.Answer{Headline: "These metrics show no slow disk or link.",
		Detail: strings.TrimSpace(describeSlowest(disks, "") + " " + describeSlowest(links, ""))}
	var lackDisk, lackLink []string
	for _, n := range g.Nodes {
		isOwn := func(x measure) bool { return x.by.Name == n.Node || x.peer != nil && x.peer.Name == n.Node }
		if i := slices.IndexFunc(disks, isOwn); i < 0 {
			lackDisk = append(lackDisk, n.Node)
		} else if disks[i].isCurrent {
			a.Nodes = append(a.Nodes, n.Node)
		}
		if !slices.ContainsFunc(links, isOwn) {
			lackLink = append(lackLink, n.Node)
		}
	}

	var missing []string
	if len(disks) == 0 {
		missing = append(missing, "disk latency")
	} else if len(lackDisk) > 0 {
		missing = append(missing, "the disk latency of "+phrase.Nodes(lackDisk))
	}

	if len(links) == 0 {
		a.Headline, missing = "These metrics show no slow disk.", append(missing, "round trip times")
	} else if len(lackLink) > 0 {
		missing = append(missing, "the round trip times of "+phrase.Nodes(lackLink))
	}

	if len(missing) > 0 {
		a.Unknown = []string{"The metrics do not include " + strings.Join(missing, " or ") + "."}
	}
	if len(disks) == 0 {
		a.Headline = "These metrics show no slow link."
	}
	if slices.ContainsFunc(slices.Concat(disks, links), func(x measure) bool { return !x.isCurrent }) {
		a.Unknown = append(a.Unknown, sinceStart)
	}

	if len(a.Unknown) > 0 {
		a.Claim = &model.Claim{Kind: model.ClaimDuration}
	} else {
		a.Steps = []model.AnswerStep{{Run: []string{"vmstat 1 5", "ping -c 10 -M do -s 1472 PEER_HOST"},
			Says: "If requests are slow, check CPU limits and large requests, and test the links with full-size packets."}}
	}

	_, commits := s.findMovement()
	showsHealth := commits && len(a.Unknown) == 0
	if !showsHealth && s.hasOnlyScrapes(g) && !s.isAnyLeaderless() {
		a.State = model.Open
		for _, list := range [][]measure{disks, links} {
			if len(list) > 0 {
				a.Proof = append(a.Proof, s.quoteMeasure(list[0])...)
			}
		}
	}
	return a
}

func (s *Outputs) hasOnlyScrapes(g *model.Group) bool {
	hasLogs := slices.ContainsFunc(g.Nodes, func(n model.NodeState) bool { return n.Logged })
	return !hasLogs && !slices.ContainsFunc(s.snapshots, func(l *snapshot) bool {
		return slices.ContainsFunc(l.outputs, func(e *model.Event) bool { return len(e.Status.Timings) == 0 })
	})
}

// describeSlowest returns a sentence with the highest mean in all, which must be sorted. For disks it prefers the Raft log's
// latency to the backend's.
func describeSlowest(all []measure, lead string) string {
	if len(all) == 0 {
		return ""
	}
	x := all[max(slices.IndexFunc(all, func(x measure) bool { return x.kind != model.BackendCommitTime }), 0)]
	if lead != "" {
		return fmt.Sprintf("%s it is at most %s.", lead, formatLatency(x.mean))
	}
	return fmt.Sprintf("Mean %s time is at most %s.", limits[x.kind].name, formatLatency(x.mean))
}

func (s *Outputs) quoteMeasure(x measure) []model.Quote {
	who, figure := x.by.Name, "mean "+formatLatency(x.mean)
	if x.peer != nil {
		who += " to " + x.peer.Name
	} else {
		figure = limits[x.kind].name + ", " + figure
	}
	if x.tail.Slow > 0 {
		figure = fmt.Sprintf("%d slow fsyncs since the previous scrape", x.tail.Slow)
	}
	return s.cite(x.scrape.Pos.Source, x.line, who+": "+figure)
}

// formatLatency keeps one decimal below 10 ms.
func formatLatency(d time.Duration) string {
	if d < 10*time.Millisecond {
		return strings.TrimSuffix(fmt.Sprintf("%.1f", max(d.Seconds()*1000, 0.1)), ".0") + " ms"
	}
	return phrase.Duration(d)
}

func listNames(members []*history.Member) (names []string) {
	for _, m := range members {
		names = append(names, m.Name)
	}
	slices.Sort(names)
	return slices.Compact(names)
}
