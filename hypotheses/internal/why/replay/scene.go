package replay

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/rules"
	"github.com/raftdiag/raftdiag/model"
)

// How many messages a scene has before and after the offending step.
const stepsBefore, stepsAfter = 14, 6

// A watcher follows a second replay, and records what happens around one deviation.
// That spares the first replay from keeping the state of every moment.
type watcher struct {
	model.Scene
	r        *replay
	d        *deviation
	messages []*message // of Steps; nil for an action
	after    int        // how many steps follow the offending one
	commit   index      // of the deviating node, before its step
	traffic  map[route]int

	since, until time.Duration // when traffic is counted
	concerned    nodeSet       // the nodes that the deviation and its repeats are about
}

// A route is a kind of line about the messages from one node to another.
type route struct {
	kind       model.Kind
	from, to   model.NodeID
	isResponse bool
}

func (r *replay) watch(d *deviation) *watcher {
	w := &watcher{r: newReplay(r.trace, r.options), d: d, traffic: map[route]int{}, since: d.time, until: d.until}
	// The answer says how often the deviation was seen, so the counts cover its repeats under the same leader.
	for _, o := range r.found[d.rule] {
		if o.group == d.group && o.term == d.term {
			w.since = min(w.since, o.time)
			w.until = max(w.until, o.until)
			w.concerned = w.concerned.with(cmp.Or(o.peer, o.node))
		}
	}

	w.r.run(w.observe)
	for i, m := range w.messages {
		w.Steps[i].IsLost = m != nil && !m.isDelivered
	}
	return w
}

func (w *watcher) observe(n *node) {
	e := &n.head
	step := w.r.line.step
	isDuring := w.r.now >= w.since-slack && w.r.now <= w.until
	if isDuring || w.d.rule.IsMust && step > w.d.at.step { // damage outlasts the step that does it
		w.count(e)
	}

	var m *message
	if e.Kind == model.Sent && n.isUp && isValid(e) {
		m = n.link(w.r.node(e.To)).find(headerOf(e))
	}

	switch {
	case step == w.d.at.step:
		w.addStep(e, m)
		w.addNodes(n)
	case m == nil || e.From != w.d.node.id && e.To != w.d.node.id:
	case step < w.d.at.step:
		w.addStep(e, m)
		if len(w.Steps) > stepsBefore {
			w.Steps = w.Steps[1:]
			w.messages = w.messages[1:]
		}
	case w.after < stepsAfter:
		w.after++
		w.addStep(e, m)
	}

	if n.id == w.d.node.id {
		w.commit = n.commit
	}
}

func (w *watcher) count(e *model.Event) {
	if e.Type == model.MsgApp || e.Type == model.MsgSnap || e.Type == model.MsgAppResp {
		w.traffic[route{e.Kind, e.From, e.To, e.Type == model.MsgAppResp}]++
	}
}

func (w *watcher) addStep(e *model.Event, m *message) {
	s := model.SceneStep{From: w.r.NodeName(e.Node), Label: w.r.line.label(e), At: model.Where{Source: e.Pos.Source, Line: e.Pos.Line},
		IsRejection: e.Reject, IsOffending: w.r.line.step == w.d.at.step}
	if m != nil {
		s.To = w.r.NodeName(e.To)
	}
	w.Steps, w.messages = append(w.Steps, s), append(w.messages, m)
}

func (w *watcher) addNodes(actor *node) {
	for _, n := range w.r.nodes {
		if !n.isTraced {
			continue
		}

		before, role := n.commit, w.r.roleOf(n)
		if n == actor {
			before = w.commit
		}

		// A scene cannot hold the -1 of a program that counts from 0.
		commit := w.r.logged(n.commit)
		s := model.SceneNode{Node: n.name, Term: uint64(n.term),
			Commit: uint64(max(commit, 0)), CommitBefore: uint64(max(w.r.logged(before), 0)), IsCommitUnknown: commit == -1,
			Role:     cmp.Or(textIf(!n.isUp, "stopped"), strings.ToLower(role.String())),
			Injected: cmp.Or(textIf(n.isCrashed, "crashed"), textIf(n.isDisconnected, "disconnected"))}
		if n == actor && (w.d.rule == rules.OldTermKept || w.d.rule == rules.TermLowered) {
			s.Term = uint64(w.d.got.term)
		}

		log := n.log
		if w.r.covers(rules.CoversLog) {
			// The model has the log that the node should have.
			if tip := cmp.Or(n.unexplainedTip, n.assignedTip); tip != nil && !log.endsAt(*tip) {
				log = w.r.likeliestLog(n, *tip)
			}
			s.Log = w.r.listRuns(log)
		}
		w.Nodes = append(w.Nodes, s)
	}
	slices.SortFunc(w.Nodes, func(a, b model.SceneNode) int { return compareNames(a.Node, b.Node) })
}

// roleOf prefers a node's own role field to its behaviour, because a faulty follower may act as a leader.
func (r *replay) roleOf(n *node) model.Role {
	if r.tracesMemory() && n.leads != nil && n.assignedRole != model.UnknownRole {
		return n.assignedRole
	}
	return n.role()
}

func (n *node) role() model.Role {
	hasLed := n.lastLeadership != nil && n.lastLeadership.term == n.term
	switch {
	case n.leads != nil:
		return model.Leader
	case n.campaignsIn(n.term) && n.timerResetBy == nil && !hasLed:
		return model.Candidate
	}
	return model.Follower
}

func (r *replay) listRuns(log termLog) []model.EntryRange {
	runs := []model.EntryRange{}
	for _, first := range log.runs {
		t, last := log.runAt(first.index)
		run := model.EntryRange{First: uint64(r.logged(first.index)), Last: uint64(r.logged(last))}
		if t != unknownTerm {
			run.Term = new(uint64(t))
		}
		runs = append(runs, run)
	}
	return runs
}

// label describes the event of l in the paper's words.
func (l line) label(e *model.Event) string {
	h := headerOf(e)
	values := say.Values{"term": l.sayTerm(e.Term), "index": l.sayIndex(e.Index), "last": l.sayIndex(max(e.Index, e.Last)),
		"ends": l.sayEnd(entry{max(e.Index, e.Last), cmp.Or(e.LogTerm, e.Term, unknownTerm)}),

		"request": sayRPC(h.kind), "prev": l.sayIndex(h.prev.index), "prevTerm": l.sayTerm(h.prev.term), "end": l.sayIndex(h.end),
		"entries": say.Count(int(h.entries())), "commit": say.Field(l.Proof, model.HasCommit)}

	label, _ := values.Fill(templateOfLabel(e))
	return label
}

func templateOfLabel(e *model.Event) string {
	kind, role := e.Kind, e.Role
	switch kind {
	case model.Sent:
		return templateOfMessage(e)
	case model.Received:
		return "receives " + templateOfMessage(e)
	case model.Booted:
		return "starts[[ in term {term}]]"
	case model.State, model.HardStateSaved:
		return "currentTerm[[ = {term}]]"
	case model.LogRow, model.Appended:
		return "log[[ {ends}]]"
	case model.EntryCommitted, model.Committed:
		return "commitIndex[[ = {last}]]"
	case model.Applied:
		return "applies[[ index {index}]]"
	case model.Proposed:
		return "returns[[ index {index}]]"
	case model.ProposalDropped:
		return "refuses a command"
	case model.RoleChanged:
		return "becomes " + role.String()
	}
	return kind.String()
}

func templateOfMessage(e *model.Event) string {
	const term = "[[ term={term}]]"
	switch e.Type {
	case model.MsgVote, model.MsgPreVote:
		return "{request}" + term + "[[ last_index={prev}]][[ last_term={prevTerm}]]"
	case model.MsgApp:
		return "{request}" + term + "[[ prev_index={prev}]][[ prev_term={prevTerm}]] entries={entries}[[ commit={commit}]]"
	case model.MsgSnap:
		return "{request}" + term + "[[ index={end}]]"
	case model.MsgAppResp:
		return cmp.Or(textIf(e.Reject, "rejected"), "success") + term + "[[ index={end}]]"
	case model.MsgVoteResp, model.MsgPreVoteResp:
		return "vote " + cmp.Or(textIf(e.Reject, "refused"), "granted") + term
	}
	return "{request}" + term
}
