package logcheck

import (
	"cmp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/catalog/snippet"
	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/model"
)

// hypotheses lists what it takes to decide each of H1 to H5, whatever the fault. With less, some faults are still located.
var gates = []struct {
	id, step   string
	steps      []step
	statements []*stage.Stage
}{
	{"H1", "broadcast", []step{requestSent}, []*stage.Stage{stage.Proposing}},
	{"H2", "response", []step{requestReceived, replySent}, nil},
	{"H3", "delivery", []step{requestSent, requestReceived, replySent, replyReceived}, nil},
	{"H4", "quorum", []step{requestSent, replyReceived}, []*stage.Stage{stage.Progress}},
	{"H5", "commit", []step{requestSent}, []*stage.Stage{stage.Progress, stage.Committed}},
}

func (in *logs) listHypotheses(mistakes []Finding) (list []Hypothesis) {
	for _, h := range gates {
		needs := []string{}
		need := func(what ...string) {
			needs = append(needs, slices.DeleteFunc(what, func(w string) bool { return slices.Contains(needs, w) })...)
		}

		for _, s := range h.steps {
			if !in.hasStep(s) {
				need(describe(s.statement(), in.typeIfOthersAreLogged(s)))
			}
			need(in.lackedKeys(s)...)
		}
		for _, s := range h.statements {
			if !in.shows(s) {
				need(describe(s, nil))
			}
		}

		for i := range needs {
			if in.isMapped() {
				needs[i] = inWordsOfMapping.Replace(needs[i])
			}
		}

		rules := []string{}
		for _, f := range mistakes {
			if f.affects(h.statements) && !slices.Contains(rules, f.Rule) {
				rules = append(rules, f.Rule)
			}
		}
		list = append(list, Hypothesis{h.id, h.step, len(needs)+len(rules) == 0, needs, rules})
	}
	return list
}

// affects reports whether a mistake concerns a hypothesis that rests on some statements. Each also rests on the messages, which
// are paired across nodes, and on the voters.
func (f Finding) affects(statements []*stage.Stage) bool {
	return f.statements == nil || slices.ContainsFunc(f.statements, func(s *stage.Stage) bool {
		// H1 compares the appends with the index of a proposal, and with the next index.
		if (s == stage.Proposed || s == stage.Progress && f.Rule == offByOne.name) && slices.Contains(statements, stage.Proposing) {
			return true
		}
		return s.IsMessage() || s == stage.Starting || s == stage.MembershipChanged || slices.Contains(statements, s)
	})
}

// typeIfOthersAreLogged returns the type of a step, or nil if its statement is missing for both appends and their replies.
func (in *logs) typeIfOthersAreLogged(s step) *stage.Type {
	if !in.hasStep(s.counterpart().otherEnd()) {
		return nil
	}
	return s.appendType()
}

func (in *logs) hasStep(s step) bool { return in.hasMessage(s.appendType().Message, s) }

func (in *logs) hasMessage(m model.MessageType, s step) bool {
	_, ok := in.fields[channelKey{message: m, step: s}]
	return ok
}

// shows reports whether the logs have a statement, or another that tells a diagnosis the same.
func (in *logs) shows(s *stage.Stage) bool {
	switch {
	case in.lines[s] > 0:
		return true
	case s == stage.Proposing:
		return in.lines[stage.Proposed] > 0
	case s == stage.Committed:
		return in.fields[channelKey{message: model.MsgApp, step: requestSent}].Has(model.HasCommit)
	}
	return false
}

// findMissing returns the most useful statement that the logs lack, or have only in other words.
// It never asks for one that this run has no reason to log, or that the program's library has no hook for.
func (in *logs) findMissing() *Missing {
	hidden := in.findLibrary().Hidden
	isDue := func(s *stage.Stage, t *stage.Type) bool { return in.reaches(s, t) && !slices.Contains(hidden, s) }

	for s := range numSteps {
		if (!in.hasStep(s) || in.guessed[s.statement()]) && isDue(s.statement(), s.appendType()) {
			return in.describeMissing(s.statement(), s.appendType(), placeOf(s))
		}
	}

	for _, s := range []*stage.Stage{stage.Proposing, stage.Progress, stage.Committed, stage.Starting} {
		isProposal := s == stage.Proposing && in.isMapped() && in.shows(s) // a mapping has one meaning for both statements
		if (in.lines[s] == 0 && !isProposal || in.guessed[s]) && isDue(s, nil) {
			return in.describeMissing(s, nil, s.Where)
		}
	}

	for s := range numSteps {
		vote := model.MsgVoteResp
		if s.isRequest() {
			vote = model.MsgVote
		}
		if (!in.hasMessage(vote, s) || in.areVotesGuessed) && isDue(s.statement(), typeOf(vote)) {
			m := in.describeMissing(s.statement(), typeOf(vote), placeOf(s))
			m.Adds = "why an election fails"
			return m
		}
	}

	for _, s := range []*stage.Stage{stage.Applied, stage.RoleChanged, stage.Proposed, stage.ProposalDone} {
		if (in.lines[s] == 0 || in.guessed[s]) && isDue(s, nil) {
			return in.describeMissing(s, nil, s.Where)
		}
	}

	// Only a program that logs a library's messages with the statements has a place for these.
	for _, s := range []*stage.Stage{stage.Created, stage.Stepped} {
		if in.lines[s] == 0 && in.findLibrary().Code[s] != "" && !in.isMapped() && in.implied[stage.Sending.Text] == 0 {
			return in.describeMissing(s, nil, s.Where)
		}
	}
	return nil
}

func (in *logs) describeMissing(s *stage.Stage, t *stage.Type, where string) *Missing {
	library := in.findLibrary()
	m := &Missing{Statement: s.Text, Where: where, Adds: s.Adds, Language: cmp.Or(library.Language, in.chooseLanguage())}
	m.Guide = cmp.Or(library.Guide, m.Language)
	if t != nil {
		m.Type = t.Name
	}

	m.Code = snippet.Code(m.Language, s, t)
	if slices.ContainsFunc(in.groups, func(g *group) bool { return g.name != "" }) {
		m.Code = snippet.CodeWithGroup(m.Language, s, t)
	}
	m.Code = cmp.Or(library.Code[s], m.Code)
	return m
}

// placeOf returns the part of a statement's place that is about a request, or about a reply.
func placeOf(s step) string {
	request, reply, _ := strings.Cut(s.statement().Where, "; for a reply, ")
	if s.isRequest() {
		return request
	}
	return reply
}
