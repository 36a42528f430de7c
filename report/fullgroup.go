package report

import (
	"cmp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report/screen"
)

// writeGroup writes the details of one group, which represents its class unless that is healthy.
func (f *fullReport) writeGroup(g *model.Group, k groupClass) {
	f.group = g
	h, isOnly := f.main.forGroup(g), len(f.main.report.Groups) == 1
	if isOnly { // its verdict is the report's
		f.rule(cmp.Or(g.Group, "Details"), "")
	} else {
		f.rule(groupName(g.Group), g.Verdict)
	}

	if others := k.size() - 1; others > 0 && g.Verdict != model.Healthy {
		f.paragraph(styledf(faint, "Same finding in %s. Select one with --group NAME.", countOf(others, "more group")))
	}
	if g != f.main.group && g.Verdict != model.Healthy {
		f.writeOtherAnswer(h)
	}

	e := describedEpisode(h)
	if e == nil && len(g.Violations) == 0 {
		f.writeSentence(g.Summary)
	}

	for _, v := range g.Violations {
		f.title("Impossible state: " + v.Name + answer.DescribeNodes(v.Nodes))
		f.writeSentence(v.Summary)
		f.writeEvidence(v.Evidence, maxQuotes)
		f.writeRule(v.Rule)
		if !h.hasStepFor(v.Name) {
			f.writeRemedy("Fix:", v.Remedy)
		}
	}

	for _, allowed := range g.Allowed {
		f.title("Allowed: " + allowed.Rule + answer.DescribeNodes(allowed.Nodes))
		f.writeSentence(allowed.Summary)
		f.writeEvidence(allowed.Evidence, maxQuotes)
	}

	if f.isOnFirstPage(h, e) {
		f.writeRestOfEpisode(h, e)
	} else if e != nil {
		f.writeEpisode(h, e)
	}

	if g.Verdict != model.Healthy || isOnly {
		f.writeHypotheses(h)
		f.writeEpisodeList(h)
		f.writeLeaders(g)
		f.writeNodes(g)
		f.writeBreaches(g)
	}

	asksForLogs := !f.isBelowFirstPage || !isSettled(h.answer)
	if asksForLogs && (g.Verdict != model.Healthy || isOnly) {
		f.writeUntested(g)
	}

	if g.Verdict != model.Healthy || g == f.main.group || g.Latency != nil && g.Latency.Slowdown != nil {
		f.writeLatency(screen.ListLatencies(g))
	}

	if asksForLogs {
		f.writeMissingEvidence(g)
	}
	for i, n := range g.Notes[:min(len(g.Notes), maxNotes)] {
		if i == 0 {
			f.title("Notes")
		}
		f.paragraph(styled(strong, n.Name+":"), styled(normal, n.Summary))
		f.writeEvidence(n.Evidence, 2)
	}
	f.leftOut(len(g.Notes) - maxNotes)
}

// isSettled reports whether no further statement would change an answer, which may be nil: it is a breach, or a fault at a known point.
func isSettled(a *model.Answer) bool {
	return a != nil && (a.Unsafe || a.FailurePoint != nil && a.State != model.Open)
}

// isOnFirstPage reports whether e, which may be nil, is the stall that the headline and the rows of a post-mortem locate.
func (f *fullReport) isOnFirstPage(h head, e *model.Episode) bool {
	isOfHeadline := e != nil && h.group == f.main.group && e == answer.FindStall(h.answer, h.group)
	return f.isBelowFirstPage && isOfHeadline && isSettled(h.answer) && answer.FollowsEntry(e)
}

// writeRestOfEpisode is writeEpisode for that stall: its start, the lines that are not quoted yet, and the other causes.
func (f *fullReport) writeRestOfEpisode(h head, e *model.Episode) {
	if len(h.group.Episodes) > 1 { // it follows the list of all
		f.title("Incident: " + episodeTitle(e))
	}
	f.paragraph(append([]span{styled(strong, "Impact:"), styled(normal, describeImpact(e)+", from")}, describeSpan(e)...)...)

	var lines []model.Quote
	for _, x := range sortedPlaces(e.Followers) {
		lines = append(lines, x.Evidence...)
	}

	isAnswers := func(c model.Cause) bool { return c.Name == deref(h.answer.Cause) }
	if i := slices.IndexFunc(e.Causes, isAnswers); i >= 0 {
		lines = slices.Concat(e.Causes[i].Evidence, lines)
		if e.Stretch == nil { // otherwise the first page has these details
			f.writeSentence(e.Causes[i].Summary)
		}
	}
	f.writeEvidence(lines, 2*maxQuotes)

	for i, c := range e.Causes {
		if !isAnswers(c) {
			f.writeCause(h, e, &e.Causes[i])
		}
	}
}

// describedEpisode returns the episode that the full report describes, or nil: that of the screen if a list has the others, and else
// the one behind the verdict.
func describedEpisode(h head) *model.Episode {
	if len(h.group.Incidents) > 1 {
		return answer.ShownEpisode(h.answer, h.group)
	}
	return h.group.WorstEpisode()
}

// writeOtherAnswer writes the answer of a group other than that of the report's.
func (f *fullReport) writeOtherAnswer(h head) {
	s := f.screenOf(h, screen.Options{IsAlone: true})
	f.blank()
	f.head(s)
	f.writeMembers(s.AllMembers)

	if evidence := f.takeEvidence(s.Evidence); len(evidence) > 0 {
		f.title(s.EvidenceTitle)
		f.quotes(evidence[:min(len(evidence), maxQuotes)])
		f.leftOut(len(evidence) - maxQuotes)
	}

	// No repair is offered without its warnings about data.
	if warnings := slices.DeleteFunc(slices.Clone(s.Notes), func(n screen.Note) bool { return !n.IsWarning() }); len(warnings) > 0 {
		f.blank()
		f.notes(warnings)
	}

	for _, p := range s.Procedures {
		f.addProcedure(p)
	}
	f.otherProcedures(h)
}

// writeSentence writes a summary, unless the group has one in the same words.
func (f *fullReport) writeSentence(text string) {
	if f.take(text) {
		f.paragraph(styled(normal, text))
	}
}

func (f *fullReport) writeRule(rule string) {
	if f.take(rule) {
		f.paragraph(styled(strong, "Raft rule:"), styled(normal, rule))
	}
}

// writeRemedy writes a generic remedy, unless a procedure has it.
func (f *fullReport) writeRemedy(label, remedy string) {
	isWritten := func(p screen.Procedure) bool { return f.sentenceOf(p.Title) == f.sentenceOf(remedy) }
	if !slices.ContainsFunc(f.procedures, isWritten) && f.take(remedy) {
		f.paragraph(styled(strong, label), styled(normal, remedy))
	}
}

func (f *fullReport) writeEpisode(h head, e *model.Episode) {
	f.title("Incident: " + episodeTitle(e))
	f.writeSentence(e.Summary)
	f.paragraph(append([]span{styled(strong, "Impact:"), styled(normal, describeImpact(e)+", from")}, describeSpan(e)...)...)

	hasNextStep := h.isOfDeviation() || e == answer.FindIncident(h.answer, h.group) && len(h.answer.Steps) > 0
	if len(e.Causes) == 0 && len(e.Remedies) == 0 && !hasNextStep {
		f.writeRemedy("Fix:", e.Remedy)
	}

	for i := range e.Causes {
		f.writeCause(h, e, &e.Causes[i])
	}

	// Equal scores rank nothing, and the hypotheses say which are undecided.
	isRanked := slices.ContainsFunc(e.Suspects, func(x model.Suspect) bool { return x.Score != e.Suspects[0].Score })
	if e.FailurePoint == nil && isRanked {
		var rows [][]span
		for _, x := range e.Suspects {
			rows = append(rows, []span{styled(normal, answer.WithID(x.Name)), styledf(normal, "%.2f", x.Score)})
		}
		f.title("Suspects, most likely first")
		f.table([]string{"hypothesis", "score"}, rows)
	}

	f.writeFollowers(e)
}

// writeCause writes one cause of an episode. It gives no advice that competes with the answer's next step.
func (f *fullReport) writeCause(h head, e *model.Episode, c *model.Cause) {
	isViolation := slices.ContainsFunc(h.group.Violations, func(v model.Violation) bool { return v.Name == c.Name && v.Summary == c.Summary })
	isNew := f.take(c.Summary)
	if isViolation || h.isOfDeviation() && !isNew {
		return
	}

	label := labelCause(h, e, c)
	if c.Kind != "" && c.Kind != model.ProvenCause && !h.isOfDeviation() { // that kind would read as a second certainty
		label += " (" + string(c.Kind) + ")"
	}

	f.title(label + ": " + c.Name + answer.DescribeNodes(c.Nodes))
	if isNew {
		f.paragraph(styled(normal, c.Summary))
	}
	f.writeEvidence(c.Evidence, maxQuotes)

	// The catalogue's rule and remedy are for the usual reason behind a symptom, and the trace has shown the real one.
	if h.isOfDeviation() {
		return
	}
	f.writeRule(c.Rule)

	hasProcedure := slices.ContainsFunc(e.Remedies, func(m model.Remedy) bool { return m.Cause == c.Name && len(m.Steps) > 0 })
	if !hasProcedure && !h.hasStepFor(c.Name) {
		f.writeRemedy("For this cause:", c.Remedy)
	}
}

// labelCause says how a cause of an episode relates to the answer, and is never more certain than that.
func labelCause(h head, e *model.Episode, c *model.Cause) string {
	isAnswers := c.Name == deref(h.answer.Cause) && e == answer.FindIncident(h.answer, h.group)
	switch {
	case h.isOfDeviation():
		return "Symptom"
	case causes.Has(c.Name, causes.IsObservation) && h.group.IsInstrumented, isAnswers && len(h.answer.PossibleCauses) > 0 && !c.Suggested:
		return "Observed"
	case c.Suggested, isAnswers && h.answer.Certainty == model.Possible:
		return "Possible cause"
	case isAnswers && h.answer.Certainty == model.Likely:
		return "Likely cause"
	case isAnswers:
		return "Cause"
	case c.Proven, c.Kind == model.StatedCause, c.Kind == model.ProvenCause:
		return "Other cause"
	}
	return "Possible cause"
}

// describeSpan gives the start and the end of an episode.
func describeSpan(e *model.Episode) (out []span) {
	if e.Start != nil {
		out = append(out, keepTogether(normal, formatTime(*e.Start)))
	}
	if e.StartAt != nil {
		out = append(out, positionSpan(e.StartAt.Source, e.StartAt.Line))
	}
	if len(out) == 0 {
		out = append(out, styled(normal, "the start of the log"))
	}

	switch took := formatTimeRange(e.Start, e.End); {
	case e.IsOngoing():
		return append(out, styled(normal, "to the end of the log"))
	case e.Start != nil && deref(e.End) == *e.Start:
		return out
	case took != "":
		return append(out, styled(normal, "for "+took))
	case e.EndAt != nil:
		return append(out, styled(normal, "until"), positionSpan(e.EndAt.Source, e.EndAt.Line))
	}
	return append(out, styled(normal, "until "+formatTime(*e.End)))
}

// writeFollowers writes how far the entry got on each node.
func (f *fullReport) writeFollowers(e *model.Episode) {
	for i, x := range sortedPlaces(e.Followers)[:min(len(e.Followers), maxInputs)] {
		if i == 0 {
			f.title("Progress of the entry on each node")
		}

		name := phrase.Node(x.Node)
		if x.Leader {
			name = "leader " + x.Node
		}

		t, status := bad, x.Status
		switch x.Status {
		case "passed":
			t, status = good, "acknowledged it"
			if x.Leader {
				status = "stored it"
			}
		case "blocked":
			status = "stopped before \"" + phrase.Stage(x.Gate) + "\""
		case "down":
			status = "down, stopped before \"" + phrase.Stage(x.Gate) + "\""
		case "late":
			t, status = warn, "late at "+x.Gate
		case "unknown":
			t, status = warn, "unknown from "+x.Gate+" on"
		}

		line := []span{styled(strong, name+":"), styled(t, status+"."), styled(normal, answer.ToSentence(x.Summary))}
		if !x.Logged && x.Status != "unknown" { // where it is unknown, the summary says why
			line = append(line, styled(faint, "(its log is missing)"))
		}

		f.paragraph(line...)
		f.writeEvidence(x.Evidence, 4)
	}
	f.leftOut(len(e.Followers) - maxInputs)
}

// writeHypotheses writes the verdict on each hypothesis that has no row in the answer, with its reason.
func (f *fullReport) writeHypotheses(h head) {
	verdicts := map[screen.Mark]string{screen.Failed: "confirmed", screen.Passed: "ruled out"}

	var rows [][]span
	before := ""
	for _, x := range markHypotheses(h.answer, h.group) {
		if x.isRow {
			continue
		}

		verdict, reason := cmp.Or(verdicts[x.mark], string(x.mark)), x.reason
		if x.Verdict == model.Unknown {
			verdict = "unknown"
		}
		if reason == before && reason != "" {
			reason = "same reason"
		}
		before = x.reason

		t, _ := markTones(x.mark)
		rows = append(rows, []span{styled(t, verdict), styled(normal, answer.WithID(x.Name)), styled(normal, reason)})
	}

	title := "Hypotheses"
	if len(rows) < len(h.group.Hypotheses) {
		title = "Other hypotheses"
	}
	if len(rows) > 0 {
		f.title(title)
		f.table([]string{"verdict", "hypothesis", "reason"}, rows)
	}
}

// writeMissingEvidence writes what the logs lack, and how to get it.
func (f *fullReport) writeMissingEvidence(g *model.Group) {
	var texts []string
	for _, h := range g.Hypotheses {
		if h.Verdict != model.Unknown {
			continue
		}
		texts = append(append(texts, h.Missing...), h.Ask)
	}

	if g.Verdict == model.Healthy && !g.Short() {
		texts = listUnlogged(g)
	}

	var items [][]span
	for i, text := range texts {
		if text != "" && !slices.Contains(texts[:i], text) {
			items = append(items, []span{styled(normal, text)})
		}
	}
	f.writeItems("Missing from these logs", items)
}

// listUnlogged returns what the logs of a healthy group do not show.
func listUnlogged(g *model.Group) (out []string) {
	var nodes []string
	var hasRole, hasApplied bool
	for _, n := range g.Nodes {
		if !n.Logged {
			nodes = append(nodes, n.Node)
		}
		hasRole = hasRole || n.Role != "" && n.Role != model.UnknownRole.String()
		hasApplied = hasApplied || n.Applied != nil
	}

	add := func(is bool, text string) {
		if is {
			out = append(out, text)
		}
	}

	add(len(nodes) > 0, phrase.Plural(len(nodes), "the log of ", "the logs of ")+phrase.SomeNodes(nodes, ""))
	add(len(g.Ledgers.Pairs) == 0, "Raft messages")
	add(!answer.SeesCommits(g), "commits")
	add(len(g.Voters) == 0, "the list of voters")
	add(!hasRole, "roles")
	add(!hasApplied, "applied indexes")
	return out
}

// writeIncidents writes the table of a group's incidents, and records it as written.
func (f *fullReport) writeIncidents(t *screen.IncidentTable) {
	var rows [][]span
	for _, x := range t.Rows {
		var row []span
		for _, cell := range x.Cells {
			row = append(row, styled(map[bool]tone{true: strong, false: normal}[x.IsMain], cell))
		}
		rows = append(rows, row)
	}

	f.take(t.Title)
	f.table(t.Columns, rows)
}

// writeEpisodeList lists the incidents of a group that has several. If it has no such list, it lists the episodes, the newest first.
func (f *fullReport) writeEpisodeList(h head) {
	g := h.group
	if t := screen.ListIncidents(h.source, g, h.answer); t != nil {
		if f.take(t.Title) {
			f.title(t.Title)
			f.writeIncidents(t)
		}
		return
	}

	var items [][]span
	for i := len(g.Episodes) - 1; i >= 0 && len(items) < maxEpisodes && len(g.Episodes) > 1; i-- {
		e := &g.Episodes[i]
		var facts []string
		if e.Leader != nil {
			facts = append(facts, "leader "+*e.Leader)
		}
		if e.Term != nil {
			facts = append(facts, "term "+formatNumber(e.Term))
		}
		if e.Index != nil {
			facts = append(facts, "entry "+formatNumber(e.Index))
		}
		facts = append(facts, describeImpact(e), "from")
		items = append(items, append([]span{styled(strong, episodeTitle(e)+":"), styled(normal, strings.Join(facts, ", "))}, describeSpan(e)...))
	}

	if len(items) > 0 {
		f.title(countOf(len(g.Episodes), "incident") + ", newest first")
		f.list(items)
		f.leftOut(len(g.Episodes) - len(items))
	}
}

// writeLeaders lists who led in which term. Of a long list it has the first and the last terms.
func (f *fullReport) writeLeaders(g *model.Group) {
	const first, last = 3, 9
	terms := g.Ledgers.Leadership
	var rows [][]span
	for i, t := range terms {
		if left := len(terms) - first - last; left > 1 && i >= first && i < first+left {
			if i == first {
				rows = append(rows, []span{styled(faint, "..."), {}, styled(faint, countOf(left, "more term"))})
			}
			continue
		}

		term, text := formatNumber(&t.Term), describeTenure(&t)
		if t.Term == 0 { // the log prints none
			term = "?"
		}
		if t.Leader == nil && len(t.Candidates) > 0 {
			text = "candidates: " + strings.Join(t.Candidates, ", ")
		}
		rows = append(rows, []span{styled(normal, term), styled(normal, cmp.Or(deref(t.Leader), "none")), styled(normal, text)})
	}

	if len(rows) > 0 {
		f.title("Leaders")
		f.table([]string{"term", "leader", "led"}, rows)
	}
}

// describeTenure gives the period of a leadership, if the logs have timestamps, and how it ended.
func describeTenure(t *model.TermRow) string {
	from, to := phrase.ParseTime(t.From), phrase.ParseTime(t.To)
	switch {
	case from.IsZero():
		return describeEnd(t.Ended)
	case to.IsZero():
		return "from " + phrase.Moment(from) + " to the end of the log"
	}
	return strings.TrimSuffix("from "+phrase.Moment(from)+" for "+phrase.Duration(max(to.Sub(from), 0))+", "+describeEnd(t.Ended), ", ")
}

// describeEnd puts the value of TermRow.Ended into words. The other values are words already.
func describeEnd(ended string) string {
	switch ended {
	case model.LogEnd, "log ends":
		return "to the end of the log"
	case "stop":
		return "until it shut down"
	case "restart":
		return "until it restarted"
	case "stepped down":
		return "until it stepped down"
	case "panic":
		return "until it panicked"
	}

	if strings.HasPrefix(ended, "higher term ") || strings.HasPrefix(ended, "transfer to ") {
		return "until a " + ended
	}
	return ended
}

// writeNodes writes the state of each node at the end of its log, without the columns that no node fills.
func (f *fullReport) writeNodes(g *model.Group) {
	head := []string{"node", "role", "term", "commit", "last", "applied"}
	var rows, remarks [][]span
	for _, n := range g.Nodes[:min(len(g.Nodes), maxInputs)] {
		row := []span{styled(normal, n.Node), styled(normal, "no log")}
		if n.Logged {
			row[1].text = strings.Replace(strings.ToLower(n.Role), "precandidate", "pre-candidate", 1)
		}
		for _, figure := range []*uint64{n.Term, n.Commit, n.Last, n.Applied} {
			row = append(row, styled(normal, formatNumber(figure)))
		}
		rows = append(rows, row)
		if describeNode(&n) != "" {
			remarks = append(remarks, []span{styled(strong, phrase.Node(n.Node)+":"), styled(normal, describeNode(&n))})
		}
	}

	for i := len(head) - 1; i >= 2; i-- {
		if !slices.ContainsFunc(rows, func(row []span) bool { return row[i].text != "?" }) {
			head = slices.Delete(head, i, i+1)
			for k := range rows {
				rows[k] = slices.Delete(rows[k], i, i+1)
			}
		}
	}

	if len(rows) > 0 {
		f.title("Nodes at the end of their logs")
		f.table(head, rows)
		f.list(remarks)
		f.leftOut(len(g.Nodes) - len(rows))
	}
}

// describeNode returns a node's summary and its other names.
func describeNode(n *model.NodeState) string {
	const most = 4 // a store has a name in each of its regions
	if len(n.Also) == 0 {
		return n.Summary
	}

	also := "also known as " + strings.Join(n.Also[:min(len(n.Also), most)], ", ")
	if more := len(n.Also) - most; more > 0 {
		also += " and " + phrase.Count(more) + " more"
	}
	return joinClauses(n.Summary, also)
}

// joinClauses joins those that are not empty.
func joinClauses(clauses ...string) string {
	return strings.Join(slices.DeleteFunc(clauses, func(c string) bool { return c == "" }), "; ")
}

// writeBreaches gives the names of the broken invariants, which explain and --allow take.
func (f *fullReport) writeBreaches(g *model.Group) {
	var names []string
	for _, d := range g.Breaches() {
		names = append(names, d.Rule)
	}

	if len(names) > 0 {
		f.title("Broken invariants")
		f.paragraph(styled(normal, phrase.List(names)+". If the program breaks one by design, pass --allow with its name."))
	}
}

// writeUntested lists the invariants that the audit could not test.
func (f *fullReport) writeUntested(g *model.Group) {
	if g.Audit != nil && len(g.Audit.Untested) > 0 {
		f.title("Invariants that these logs cannot test")
		for _, text := range answer.SayUntestedInvariants(g.Audit.Untested) {
			f.writeSentence(text)
		}
	}
}

// sortedPlaces has the leader first.
func sortedPlaces(places []model.Place) []model.Place {
	isLeader := func(p model.Place) bool { return p.Leader }
	k := slices.IndexFunc(places, isLeader)
	if k < 0 {
		return places
	}
	return slices.Concat(places[k:k+1], places[:k], places[k+1:])
}
