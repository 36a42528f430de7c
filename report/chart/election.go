package chart

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// mostElectionRows is the room for one node's lines of a term: the requests and responses of two rounds among seven voters.
const mostElectionRows = 26

func isPreVote(e *model.Event) bool {
	return e.Type == model.MsgPreVote || e.Type == model.MsgPreVoteResp
}

func isVote(e *model.Event) bool {
	return isMessage(e) && (isPreVote(e) || e.Type == model.MsgVote || e.Type == model.MsgVoteResp)
}

// OfTerm returns the election of a term, in the newest life that shows it. Both results are nil if none does. The lines that findings
// quote get their captions.
func OfTerm(in Input, term model.Term, findings []Finding) (*model.Election, *model.Scene) {
	for _, t := range slices.Backward(in.Lives) {
		b := newBuilder(in)
		x := &model.Election{Term: uint64(term), Candidates: []model.Candidacy{}, Winners: []model.Winner{}}
		isCut := b.addVotes(x, t)
		b.addWinners(x, t)
		if len(b.rows) == 0 {
			continue
		}

		b.alignClocks(b.rows[0].at.Lane)
		b.sortRows()
		start := b.rows[max(slices.IndexFunc(b.rows, func(r *row) bool { return isVote(&r.event) }), 0)]
		b.addCaptions(findings)
		b.addProcesses()
		b.sortRows()

		s := &model.Scene{Title: describeElection(x), Nodes: b.listStates(start, true)}
		s.Notes = []string{"Drawn: the election of this term."}
		if isCut {
			s.Notes = append(s.Notes, "Later requests are left out.")
		}
		if t.Lives > 1 {
			s.Notes = append(s.Notes, fmt.Sprintf("The cluster was bootstrapped %s. This is number %d.", phrase.Times(t.Lives), t.Life+1))
		}
		b.addLogs(s, start)
		return x, b.finish(s)
	}
	return nil, nil
}

// addVotes counts and draws the votes. A message is drawn where it is sent, or else where it is received.
func (b *builder) addVotes(x *model.Election, t *timeline.Timeline) (isCut bool) {
	for _, l := range t.Lanes {
		var rows []*row
		for _, p := range listElectionLines(l, model.Term(x.Term)) {
			if r := b.newRow(p); r.event.Kind != model.Received || !r.other.OK() {
				b.countVote(x, &r.event)
				rows = append(rows, r)
			}
		}

		groups := foldRepeats(rows)
		isCut = isCut || len(groups) > mostElectionRows
		b.insertGroups(groups[:min(len(groups), mostElectionRows)])
	}

	for k := range x.Candidates {
		c := &x.Candidates[k]
		decided := slices.Concat(c.Granted, c.Refused)
		c.Unanswered = slices.DeleteFunc(c.Unanswered, func(n string) bool { return slices.Contains(decided, n) })
	}
	slices.SortStableFunc(x.Candidates, func(c, d model.Candidacy) int { return compareNames(c.Node, d.Node) })
	return isCut
}

// listElectionLines returns a node's roles in a term, the requests for votes in it, and their responses.
//
// A response has its sender's term, which in a refusal or a faulty program is not that of its request. It belongs to an unanswered request
// with its term, or else to the newest one.
func listElectionLines(l *timeline.Lane, term model.Term) (lines []timeline.Proof) {
	type dialogue struct {
		peer               model.NodeID
		isOwn, isOfPreVote bool
	}
	const remembered = 16 // of the requests to a peer that does not respond
	unanswered := map[dialogue][]model.Term{}

	var e model.Event
	for i, hi := l.Bounds(); i < hi; i++ {
		l.ReadEvent(i, &e)
		of := e.Term
		key := dialogue{peerOf(&e), (e.Kind == model.Sent) != e.Type.IsResponse(), isPreVote(&e)}

		switch {
		case e.Kind == model.RoleChanged && e.Role == model.PreCandidate:
			of++
		case e.Kind == model.RoleChanged && e.Role != model.Follower:
		case !isVote(&e):
			continue
		case !e.Type.IsResponse():
			open := unanswered[key]
			unanswered[key] = append(open[max(0, len(open)-remembered):], e.Term)
		case len(unanswered[key]) > 0:
			open := unanswered[key]
			k := slices.Index(open, e.Term)
			if k < 0 {
				k = len(open) - 1
			}
			of = open[k]
			unanswered[key] = slices.Delete(open, k, k+1)
		}

		if of == term {
			lines = append(lines, l.Proof(i))
		}
	}
	return lines
}

// countVote enters a line of listElectionLines in the election.
func (b *builder) countVote(x *model.Election, e *model.Event) {
	candidate, voter := e.Node, peerOf(e)
	if isVote(e) && (e.Kind == model.Sent) == e.Type.IsResponse() {
		candidate, voter = voter, candidate
	}
	if candidate == 0 || !isVote(e) && e.Role != model.Candidate {
		return
	}

	name := b.NodeName(candidate)
	k := slices.IndexFunc(x.Candidates, func(c model.Candidacy) bool { return c.Node == name && c.IsPreVote == isPreVote(e) })
	if k < 0 {
		k, x.Candidates = len(x.Candidates), append(x.Candidates, model.Candidacy{Node: name, IsPreVote: isPreVote(e)})
	}

	c := &x.Candidates[k]
	list := &c.Unanswered
	switch {
	case !e.Type.IsResponse():
		index, hasIndex := e.Logged(model.HasIndex)
		term, hasTerm := e.Logged(model.HasLogTerm)
		c.LastIndex, c.LastTerm = cmp.Or(c.LastIndex, numberIf(hasIndex, index)), cmp.Or(c.LastTerm, numberIf(hasTerm, term))
	case e.Reject:
		list = &c.Refused
	case e.Has(model.HasReject):
		list = &c.Granted
	}

	if i, isListed := slices.BinarySearchFunc(*list, b.NodeName(voter), compareNames); !isListed && voter != 0 {
		*list = slices.Insert(*list, i, b.NodeName(voter))
	}
}

func numberIf(isKnown bool, n int64) *uint64 {
	if !isKnown || !isPlausible(uint64(n)) {
		return nil
	}
	return new(uint64(n))
}

// addWinners adds each node that acts as the leader of the term, with its first line as such and its last commit.
func (b *builder) addWinners(x *model.Election, t *timeline.Timeline) {
	for _, c := range t.Leaders() {
		if uint64(c.Term) != x.Term {
			continue
		}

		w, first := model.Winner{Node: b.NodeName(c.Leader)}, c.By
		isOwn := func(ten *timeline.Tenure) bool { return ten.Term == c.Term && ten.Leader == c.Leader }
		if k := slices.IndexFunc(t.Tenures(), isOwn); k >= 0 {
			ten := t.Tenures()[k]

			// A deposed leader may log its old role with the next term.
			hasCampaigned := slices.ContainsFunc(x.Candidates, func(c model.Candidacy) bool { return c.Node == w.Node })
			if ten.IsOnlyClaimed() && !hasCampaigned && len(x.Candidates) > 0 {
				continue
			}

			first = ten.Lane.Proof(ten.Begin)
			before, hasBefore := ten.Lane.CommitAt(ten.Begin + 1)
			after, hasAfter := ten.Lane.CommitAt(ten.End)
			w.CommitBefore, w.Commit = numberIf(hasBefore, t.Logged(before)), numberIf(hasAfter, t.Logged(after))

			if p := ten.Lane.CommitBetween(ten.Begin, ten.End, after); p.OK() && after > before {
				b.add(p).FollowsGap = true
			}
		}
		b.add(first)
		x.Winners = append(x.Winners, w)
	}
}

// addCaptions marks the drawn lines that findings quote.
func (b *builder) addCaptions(findings []Finding) {
	for _, f := range findings {
		for _, q := range f.Proof {
			if r := b.covered[b.findLine(q.Position())]; r != nil && q.IsDecisive && r.Count == 0 {
				r.IsEvidence, r.IsOffending, r.Caption = true, true, b.hexIDs.Replace(q.Says)
			}
		}
	}
}

func describeElection(x *model.Election) string {
	if len(x.Winners) == 0 {
		return fmt.Sprintf("No line shows a leader of term %d.", x.Term)
	}

	var sentences []string
	for _, w := range x.Winners {
		sentences = append(sentences, fmt.Sprintf("%s led term %d%s.", phrase.Subject([]string{w.Node}), x.Term, describeCommits(w)))
	}
	return strings.Join(sentences, " ")
}

func describeCommits(w model.Winner) string {
	switch {
	case w.Commit == nil:
		return ", and no line shows that it committed an entry"
	case w.CommitBefore == nil && *w.Commit > 0:
		return fmt.Sprintf(", and its commit index reached %d", *w.Commit)
	case w.CommitBefore == nil:
		return ", and its commit index ended at 0"
	case *w.Commit <= *w.CommitBefore:
		return fmt.Sprintf(", and its commit index stayed at %d", *w.Commit)
	}
	return fmt.Sprintf(", and raised its commit index from %d to %d", *w.CommitBefore, *w.Commit)
}
