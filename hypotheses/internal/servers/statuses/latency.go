package statuses

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// scrapeLifetime is the greatest age, at the end of the logs, at which a scrape still counts.
const scrapeLifetime = 10 * time.Minute

const sinceStart = "A single scrape gives the mean since the process started. Scrape twice, 30 s apart, for the current latency."

// judgeLatency returns a claim about the members' disks and the links between them, or nil without metrics.
func (s *outputSet) judgeLatency(g *model.Group, logs *check.Result, changedAt model.Stamp) *check.Result {
	from := findScrapeHorizon(g, logs, changedAt)
	all := s.measureAll(func(e *model.Event) bool { return !isBefore(e, from) })
	if len(all) == 0 {
		return nil
	}

	slices.SortStableFunc(all, func(a, b measure) int { return cmp.Compare(b.mean, a.mean) })
	disks := preferCurrent(generic.Filter(all, func(x measure) bool { return x.peer == nil }))
	links := preferCurrent(generic.Filter(all, func(x measure) bool { return x.peer != nil }))
	worst, other := s.findSlowDisk(disks), s.findSlowLink(links)
	if worst == nil || other != nil && other.isCurrent && !worst.isCurrent {
		worst, other = other, worst
	}

	switch {
	case worst != nil && worst.cause == causes.SlowDisk:
		return s.claimSlowness(worst, other, links)
	case worst != nil:
		return s.claimSlowness(worst, other, disks)
	case logs != nil && slices.ContainsFunc(all, func(x measure) bool { return isBefore(x.scrape, logs.Began) }):
		const says = "The metrics are normal, but predate this incident"
		return check.NewClaim(check.NormalMetrics, says, model.Findings{
			Cause:  check.NewCause("", model.ProvenBasis, says+".", nil, s.quoteSlowest(disks, links)),
			Limits: []string{"These metrics do not show what is slow now. Scrape again while requests are slow."}})
	}
	return s.claimNormal(g, disks, links)
}

// A slowness is a disk or a link that the metrics show to be slow.
type slowness struct {
	cause     string
	nodes     []string
	says      string   // without a full stop
	detail    []string // sentences
	lines     []model.Quote
	isCurrent bool // it is no mean since the process started
	limits    []string
}

// claimSlowness returns the claim for the worst slowness. other is that of the other kind, or nil, and ofOtherKind are its measures.
func (s *outputSet) claimSlowness(worst, other *slowness, ofOtherKind []measure) *check.Result {
	symptom := check.NewSymptom(model.Impaired, model.ProvenBasis, worst.says+".", worst.nodes, worst.lines)
	cause := check.NewCause(worst.cause, model.ProvenBasis, "", worst.nodes, worst.lines)
	found := model.Findings{Symptom: symptom, Cause: cause, Limits: worst.limits}
	if !worst.isCurrent {
		cause.Certainty, found.Limits = model.Likely, slices.Concat([]string{sinceStart}, worst.limits)
	}

	detail := worst.detail
	if other != nil {
		found.Others = []model.Finding{{Rule: other.cause, Basis: model.ProvenBasis, Nodes: other.nodes, Summary: other.says + ".",
			Lines: other.lines}}
	} else {
		detail, symptom.Lines = slices.Concat(detail, describeSlowest(ofOtherKind)), slices.Concat(worst.lines, s.quoteSlowest(ofOtherKind))
	}
	symptom.Detail = strings.Join(detail, " ")

	if s.isAnyLeaderless() {
		symptom.State, found.Limits = model.Open, append(found.Limits, "A member reports no leader, so writes may fail.")
	}
	return check.NewClaim(check.SlowMetrics, worst.says, found)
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
	if logs.Claim.IsAllClear() {
		from = changedAt
	}

	for _, m := range g.Members {
		if m.LastLine != nil && !m.LastLine.Time.IsZero() {
			from = max(from, model.Stamp(m.LastLine.Time.Add(-scrapeLifetime).UnixNano()))
		}
	}
	return from
}

func (s *outputSet) isAnyLeaderless() bool {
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

// findSlowDisk returns the slowness of the disks, or nil.
func (s *outputSet) findSlowDisk(disks []measure) *slowness {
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
	found := s.newSlowness(causes.SlowDisk, members, shown, others)
	figure := say.Format("mean {} time is {}", say.Words(limits[worst.kind].name), say.Latency(worst.mean))
	if worst.tail.Slow > 0 {
		figure = say.Format("{} of {} WAL fsyncs took over 500 ms",
			say.Stated(worst.scrape.Pos, worst.tail.Slow), say.Stated(worst.scrape.Pos, worst.tail.Count))
	}

	found.says = "The disk of " + phrase.Nodes(found.nodes) + " is slow: " + figure
	if len(members) > 1 {
		found.says = "The disks of " + phrase.Nodes(found.nodes) + " are slow: " + figure + " on " + phrase.Node(worst.by.Name)
	}
	return found
}

// findSlowLink returns the slowness of the links, or nil. It blames a member that is an end of every slow link
// and of no other. Once one link is slow, any link that reaches half the limit counts as slow too.
func (s *outputSet) findSlowLink(links []measure) *slowness {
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

	found := s.newSlowness(causes.SlowNetwork, blamed, slow[:min(len(slow), 2)], others)
	found.says = say.Format("The network {} is slow: mean round trip time is {}", say.Input(where), say.Latency(worst.mean))
	if len(blamed) == 1 && len(others) == 0 {
		found.limits = []string{"The links between the other members were not measured, and may be as slow."}
	}
	return found
}

// newSlowness quotes the slow measures, and one of the others for comparison.
func (s *outputSet) newSlowness(cause string, blamed []*history.Member, slow, others []measure) *slowness {
	found := &slowness{cause: cause, nodes: listNames(blamed), isCurrent: slow[0].isCurrent}
	for _, x := range slow[:min(len(slow), 2)] {
		found.lines = append(found.lines, s.quoteMeasure(x)...)
	}

	if len(others) > 0 {
		found.detail = []string{say.Format("Elsewhere it is at most {}.", say.Latency(findSlowest(others).mean))}
		found.lines = append(found.lines, s.quoteSlowest(others)...)
	}
	return found
}

// claimNormal returns the claim that no measure is slow. Its nodes are those whose disk is currently normal.
//
// It has a symptom only if the scrapes are the whole input and do not show a healthy cluster. Otherwise it only narrows down why
// requests are slow, as a cause without a name.
func (s *outputSet) claimNormal(g *model.Group, disks, links []measure) *check.Result {
	says := "These metrics show no slow disk or link"
	if len(disks) == 0 {
		says = "These metrics show no slow link"
	} else if len(links) == 0 {
		says = "These metrics show no slow disk"
	}

	var nodes []string
	for _, n := range g.Nodes {
		if i := findMeasure(disks, n.Node); i >= 0 && disks[i].isCurrent {
			nodes = append(nodes, n.Node)
		}
	}

	var steps []model.AnswerStep
	gaps := listUnmeasured(g, disks, links)
	if len(gaps) == 0 {
		steps = []model.AnswerStep{{Run: []string{"vmstat 1 5", "ping -c 10 -M do -s 1472 PEER_HOST"},
			Says: "If requests are slow, check CPU limits and large requests, and test the links with full-size packets."}}
	}

	figures, lines := strings.Join(describeSlowest(disks, links), " "), s.quoteSlowest(disks, links)
	_, commits := s.findMovement()
	if showsHealth := commits && len(gaps) == 0; showsHealth || !s.hasOnlyScrapes(g) || s.isAnyLeaderless() {
		cause := check.NewCause("", model.ProvenBasis, says+". "+figures, nodes, lines)
		cause.Steps = steps
		return check.NewClaim(check.NormalMetrics, says, model.Findings{Cause: cause, Limits: gaps})
	}

	symptom := check.NewSymptom(model.Open, model.ProvenBasis, says+".", nodes, lines)
	symptom.Detail, symptom.Steps = figures, steps
	if len(gaps) > 0 {
		symptom.Claim = &model.Claim{Kind: model.ClaimDuration}
	}
	return check.NewClaim(check.NormalMetrics, says, model.Findings{Symptom: symptom, Limits: gaps})
}

// findMeasure returns the index of the first measure of a node's disk or links, or -1.
func findMeasure(all []measure, node string) int {
	return slices.IndexFunc(all, func(x measure) bool { return x.by.Name == node || x.peer != nil && x.peer.Name == node })
}

// listUnmeasured returns the limits of some measures: what they lack, and whether they are current.
func listUnmeasured(g *model.Group, disks, links []measure) (gaps []string) {
	describe := func(all []measure, what string) []string {
		var lacking []string
		for _, n := range g.Nodes {
			if findMeasure(all, n.Node) < 0 {
				lacking = append(lacking, n.Node)
			}
		}

		switch {
		case len(all) == 0:
			return []string{what}
		case len(lacking) > 0:
			return []string{"the " + what + " of " + phrase.Nodes(lacking)}
		}
		return nil
	}

	if missing := slices.Concat(describe(disks, "disk latency"), describe(links, "round trip times")); len(missing) > 0 {
		gaps = []string{"The metrics do not include " + strings.Join(missing, " or ") + "."}
	}
	if slices.ContainsFunc(slices.Concat(disks, links), func(x measure) bool { return !x.isCurrent }) {
		gaps = append(gaps, sinceStart)
	}
	return gaps
}

// quoteSlowest quotes the measures that describeSlowest states.
func (s *outputSet) quoteSlowest(lists ...[]measure) (lines []model.Quote) {
	for _, list := range lists {
		if len(list) > 0 {
			lines = append(lines, s.quoteMeasure(findSlowest(list))...)
		}
	}
	return lines
}

func (s *outputSet) hasOnlyScrapes(g *model.Group) bool {
	hasLogs := slices.ContainsFunc(g.Nodes, func(n model.NodeState) bool { return n.Logged })
	return !hasLogs && !slices.ContainsFunc(s.snapshots, func(l *snapshot) bool {
		return slices.ContainsFunc(l.outputs, func(e *model.Event) bool { return len(e.Status.Timings) == 0 })
	})
}

// findSlowest returns the highest mean in all, which must be sorted and not empty. For disks it prefers the Raft log's latency to the
// backend's.
func findSlowest(all []measure) measure {
	return all[max(slices.IndexFunc(all, func(x measure) bool { return x.kind != model.BackendCommitTime }), 0)]
}

// describeSlowest returns a sentence for each list that is not empty.
func describeSlowest(lists ...[]measure) (sentences []string) {
	for _, list := range lists {
		if len(list) > 0 {
			x := findSlowest(list)
			sentences = append(sentences, say.Format("Mean {} time is at most {}.", say.Words(limits[x.kind].name), say.Latency(x.mean)))
		}
	}
	return sentences
}

func (s *outputSet) quoteMeasure(x measure) []model.Quote {
	says := say.Format("{}: {}, mean {}", nameOf(x.by), say.Words(limits[x.kind].name), say.Latency(x.mean))
	if x.peer != nil {
		says = say.Format("{} to {}: mean {}", nameOf(x.by), nameOf(x.peer), say.Latency(x.mean))
	} else if x.tail.Slow > 0 {
		says = say.Format("{}: {} slow fsyncs since the previous scrape", nameOf(x.by), say.Stated(x.scrape.Pos, x.tail.Slow))
	}
	return s.cite(x.scrape.Pos.Source, x.line, says)
}

func listNames(members []*history.Member) (names []string) {
	for _, m := range members {
		names = append(names, m.Name)
	}
	slices.Sort(names)
	return slices.Compact(names)
}
