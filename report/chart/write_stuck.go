package chart

import (
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// A stuckWrite draws the write that an episode is about.
type stuckWrite struct {
	*writeBuilder
	leader string
	links  []Link // in the order of Write.Nodes
	faults []fault
	places map[string]*model.Place // what the episode says about each follower
}

// newStuckWrite returns nil if the episode has no leader or no follower to draw.
func (b *writeBuilder) newStuckWrite() *stuckWrite {
	e := b.Stall
	if e == nil {
		return nil
	}

	s := &stuckWrite{writeBuilder: b, places: map[string]*model.Place{}}
	switch {
	case b.Stuck != nil:
		s.leader, s.links = b.Stuck.Leader, slices.Clone(b.Stuck.Links)
	case e.Leader != nil && len(e.Followers) > 0:
		s.leader = *e.Leader
	case b.Committed != nil && e.Index == nil: // no line shows the entry, or no write was tried
		s.leader = b.Committed.Leader
		for _, link := range b.Committed.Links {
			s.links = append(s.links, Link{Node: link.Node})
		}
	}

	isListed := map[string]bool{s.leader: true}
	for _, link := range s.links {
		isListed[link.Node] = true
	}

	for i, p := range e.Followers {
		if s.places[p.Node] == nil {
			s.places[p.Node] = &e.Followers[i]
		}
		if !isListed[p.Node] {
			isListed[p.Node] = true
			s.links = append(s.links, Link{Node: p.Node})
		}
	}
	if s.leader == "" || len(s.links) == 0 {
		return nil
	}
	s.links = sortLinks(s.links)
	return s
}

func (s *stuckWrite) draw() Write {
	w := s.newWrite(s.title(), s.leader)
	w.Index, w.IsStuck = s.index(), true
	if s.Stuck != nil {
		w.Times = s.Stuck.Times
	}

	var responses []model.SceneStep
	for i := range s.links {
		w.Nodes = append(w.Nodes, model.SceneNode{Node: s.names.Replace(s.links[i].Node)})
		request, response := s.drawLink(&s.links[i])
		w.Steps, responses = append(w.Steps, request), append(responses, response)
	}

	quorum, commit := s.drawLeader()
	quorum.From, commit.From = w.Leader(), w.Leader()
	w.Steps = slices.Concat(w.Steps, responses, []model.SceneStep{quorum, commit}, s.drawApply())
	return w
}

// index returns that of the entry, or 0 if the episode follows none.
func (s *stuckWrite) index() uint64 {
	if s.Stall.Index == nil {
		return 0
	}
	return *s.Stall.Index
}

func (s *stuckWrite) title() string {
	e := s.Stall
	if s.Stall.Index == nil {
		return "The next write"
	}

	outcome := "is stuck"
	switch {
	case s.IsWaiting:
		outcome = "is waiting"
	case e.Impact == model.Lost:
		outcome = "was replaced"
	case !e.IsOngoing():
		outcome = "was delayed"
	}
	return fmt.Sprintf("Entry %d %s", *e.Index, outcome)
}

// drawLeader returns the leader's two steps after the responses: H4 and H5.
func (s *stuckWrite) drawLeader() (quorum, commit model.SceneStep) {
	quorum = model.SceneStep{Label: "quorum", Text: "expected", State: model.StepExpected}
	commit = model.SceneStep{Label: "commit", Text: "expected", State: model.StepExpected}
	hasCommitted := s.Stuck != nil && s.Stuck.Committed != nil
	if hasCommitted || s.Stall.MemberPoint != "" || s.Point == causes.ApplyStalled {
		quorum, commit = model.SceneStep{Label: "quorum", State: model.StepDone}, s.drawCommit(s.Stuck)
	}

	switch isOpen := func(point string) bool { return slices.Contains(s.OpenPoints, point) }; {
	case s.Stall.MemberPoint != "":
	case s.Point == causes.NoQuorum && hasCommitted:
		quorum.Text, quorum.State, quorum.Lines = "late", model.StepLate, s.listEvidence(s.Point)
	case s.Point == causes.NoQuorum:
		quorum = model.SceneStep{Label: "no quorum", Text: s.describeMatch(), State: model.StepBlocked, Lines: s.listEvidence(s.Point)}
		if s.isDown(s.leader) && s.Stall.Index == nil {
			quorum.Text = "(node down)"
			s.blameAbsence(s.leader, "down")
		}
	case s.Point == causes.NoCommitAdvance && hasCommitted:
		commit.Text, commit.State = "late", model.StepLate
		s.blame(s.Point, "committed late by {leader}", s.leader)
	case s.Point == causes.NoCommitAdvance:
		quorum = model.SceneStep{Label: "quorum", State: model.StepDone}
		commit = model.SceneStep{Label: "not committed", State: model.StepBlocked, Lines: s.listEvidence(s.Point)}
		s.blame(s.Point, "on a majority, but not committed by {leader}", s.leader)
	case hasCommitted && len(s.faults) > 0 && s.Point != causes.ApplyStalled: // not by the messages above it
		quorum.Text = "later"
	case hasCommitted, s.Point == causes.ApplyStalled:
	case isOpen(causes.NoQuorum), isOpen(causes.NoCommitAdvance), s.Point == "" && len(s.OpenPoints) == 0:
		quorum = model.SceneStep{Label: "quorum", Text: "undecided", State: model.StepNotLogged, Lines: s.listEvidence(causes.NoQuorum)}
		commit = model.SceneStep{Label: "commit", Text: "undecided", State: model.StepNotLogged, Lines: s.listEvidence(causes.NoCommitAdvance)}
	}

	// Without a fault on any link, the entry stops where the leader counts the responses.
	if quorum.State.IsFault() && !slices.ContainsFunc(s.faults, func(f fault) bool { return f.point == s.Point }) {
		clause := "no majority counted by {leader}"
		if quorum.State == model.StepLate {
			clause = "majority counted late by {leader}"
		}
		s.blame(s.Point, clause, s.leader)
	}
	return quorum, commit
}

// describeMatch returns the highest match index of the followers, if each is known and none covers the entry.
func (s *stuckWrite) describeMatch() string {
	var matches []uint64
	for _, link := range s.links {
		p := s.places[link.Node]
		if p == nil || p.Traffic == nil || p.Traffic.Match == nil || *p.Traffic.Match >= s.index() {
			return ""
		}
		matches = append(matches, *p.Traffic.Match)
	}
	return fmt.Sprintf("(match %d)", slices.Max(matches))
}

// isDown reports whether a node is down at the end of the logs, and the episode lasts until then.
func (s *stuckWrite) isDown(node string) bool {
	isDown := func(m model.MemberState) bool { return m.Name == node && m.Status == "down" }
	return s.Stall.IsOngoing() && slices.ContainsFunc(s.Group.Members, isDown)
}

// drawApply marks the nodes that do not apply the committed entry.
func (s *stuckWrite) drawApply() (steps []model.SceneStep) {
	if s.Point != causes.ApplyStalled || len(s.Stall.Causes) == 0 {
		return nil
	}

	for _, node := range s.Stall.Causes[0].Nodes {
		if node != s.leader && !slices.ContainsFunc(s.links, func(l Link) bool { return l.Node == node }) {
			continue
		}

		step := model.SceneStep{From: s.names.Replace(node), Label: "not applied", State: model.StepBlocked, Lines: s.listEvidence(s.Point)}
		if !s.Stall.IsOngoing() {
			step.Label, step.State = "applied late", model.StepLate
		}
		s.blame(s.Point, "committed, but "+step.Label+" on {nodes}", node)
		steps = append(steps, step)
	}
	return steps
}

// listEvidence returns the lines that the episode quotes for a hypothesis.
func (s *stuckWrite) listEvidence(point string) []model.Quote {
	if k := slices.IndexFunc(s.Stall.Hypotheses, func(f model.HypothesisResult) bool { return f.Name == point }); k >= 0 {
		return slices.Clone(s.Stall.Hypotheses[k].Evidence)
	}
	return nil
}
