package traced

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/audit"
	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/members"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/recent"
	"github.com/raftdiag/raftdiag/internal/catalog/msgname"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// How many messages a scene has before and after the offending step.
const stepsBefore, stepsAfter = 14, 6

// drawScene returns the messages of a node around one of its lines, and the state of all nodes at that moment.
func (r *run) drawScene(offending timeline.Proof) *model.Scene {
	life := slices.IndexFunc(r.lives, func(t *timeline.Timeline) bool { return slices.Contains(t.Lanes, offending.Lane) })
	t := r.lives[life]

	scene := &model.Scene{}
	var before, after []timeline.Proof
	for _, l := range t.Lanes {
		place := r.placeAfter(l, offending)
		scene.Nodes = append(scene.Nodes, r.describeNode(r.audits[life], l, place, offending))

		for _, c := range l.Channels(timeline.Out) {
			if c.From != offending.Lane.Node && c.To != offending.Lane.Node {
				continue
			}

			sends := l.Sends(c)
			k, _ := slices.BinarySearch(sends, int32(place))
			for _, i := range sends[max(0, k-stepsBefore-1):k] {
				before = append(before, l.Proof(int(i)))
			}
			for _, i := range sends[k:min(len(sends), k+stepsAfter)] {
				after = append(after, l.Proof(int(i)))
			}
		}
	}
	slices.SortFunc(scene.Nodes, func(a, b model.SceneNode) int { return compareNames(a.Node, b.Node) })

	before = slices.DeleteFunc(before, func(p timeline.Proof) bool { return p == offending })
	slices.SortFunc(before, r.compareOrder)
	slices.SortFunc(after, r.compareOrder)
	before, after = before[max(0, len(before)-stepsBefore):], after[:min(len(after), stepsAfter)]
	for _, p := range slices.Concat(before, []timeline.Proof{offending}, after) {
		scene.Steps = append(scene.Steps, describeStep(t, p, p == offending))
	}
	return scene
}

func describeStep(t *timeline.Timeline, p timeline.Proof, isOffending bool) model.SceneStep {
	e := p.Event()
	step := model.SceneStep{From: t.NodeName(e.Node), Label: label(p), At: model.Where{Source: e.Pos.Source, Line: e.Pos.Line},
		IsRejection: e.Reject, IsOffending: isOffending}
	if e.Kind == model.Sent && e.To != 0 {
		step.To, step.IsLost = t.NodeName(e.To), !t.IsReceived(p)
	}
	return step
}

// describeNode returns the state of a node before a position of its lane.
func (r *run) describeNode(a *audit.Result, l *timeline.Lane, place int, offending timeline.Proof) model.SceneNode {
	commit, _ := l.CommitAt(place)
	before := commit
	if l == offending.Lane {
		before, _ = l.CommitAt(offending.I)
	}

	// A scene cannot hold the -1 of a program that counts from 0.
	role, _ := l.RoleAt(place)
	n := model.SceneNode{Node: r.NodeName(l.Node), Term: uint64(role.Term), Role: *members.NameRole(cmp.Or(role.Role, model.Follower)),
		Commit: uint64(max(l.Logged(commit), 0)), CommitBefore: uint64(max(l.Logged(before), 0)), IsCommitUnknown: l.Logged(commit) < 0,
		Log: a.ListEntries(l, place), Injected: recent.FindInjected(l, place)}
	if findStop(l, place).OK() {
		n.Role = "stopped"
	}
	return n
}

// label describes a line in the paper's words.
func label(p timeline.Proof) string {
	e := p.Event()
	index := func(i model.Index) say.Value { return say.Index(p, int64(i)) }
	values := say.Values{"term": say.Field(p, model.HasTerm), "index": index(e.Index), "last": index(max(e.Index, e.Last)),
		"request": say.Message(msgname.Names{IsHandWritten: true}, e.Type), "prev": say.Field(p, model.HasIndex),
		"prevTerm": say.Term(p, int64(e.LogTerm)), "end": index(max(e.LastIndex(), e.Snapshot)), "entries": say.Count(int(e.Entries)),
		"commit": say.Field(p, model.HasCommit)}

	text, _ := values.Fill(templateOfLabel(&e))
	return text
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
		return "log[[ ends at index {last}]]"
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
