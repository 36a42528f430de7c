package meaning

import (
	"bytes"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/record"
	v "github.com/raftdiag/raftdiag/parser/internal/vocabulary"
)

// A wordList has the words of a text and of the keys in it.
type wordList []string

func (l wordList) has(words ...string) bool {
	return slices.ContainsFunc(words, func(w string) bool { return slices.Contains(l, w) })
}

func (s *shape) allWords() wordList {
	words := v.Split([]byte(s.Text))
	for _, x := range s.example.Slots {
		if x.Key.Origin == record.InField && x.Key.Field != v.Ignored && !s.example.HasFields {
			words = append(words, v.Split([]byte(x.Key.Name))...)
		}
	}
	return words
}

// planViolation plans the event of a line that reports a broken Raft invariant. Its text is the rule's name, marked as inferred.
//
//	panic: matchIndex 382 is higher than nextIndex 381
//
// isFailure says that the line is already known to report a failure.
func (s *shape) planViolation(isFailure bool) bool {
	words := s.allWords()
	truncates := words.has("rollback", "truncate", "truncating", "roll", "rolling")
	if !isFailure && !s.Says(v.Asserts) && !truncates || s.mapped != nil {
		return false
	}

	p := s.newPlan(model.RuleBroken)
	e := &p.event
	e.Set = model.HasText | model.InferredText
	isAboutEntry := words.has("entry", "entries", "index", "log")
	isMisordered := words.has("order") && words.has("out") || words.has("twice")

	switch {
	case truncates && s.isInProse(v.To) && s.has(v.Commit): // "roll back to 440, commitIndex 441"; see finishViolation
		e.Text = causes.LogLost
		take(p, &e.Last, model.HasLast, indexForm, v.To)
		take(p, &e.Commit, model.HasCommit, indexForm, v.Commit)
	case !isFailure && !s.Says(v.Asserts):
		return false
	case s.Says(v.Applies) && isAboutEntry && isMisordered:
		e.Text = causes.AppliedOutOfOrder
	case isAboutEntry && strings.Contains(s.Text, "!=") && s.Says(v.Applies|v.Commits),
		words.has("conflict", "conflicts", "overwrite", "truncate", "overwriting", "truncating") && words.has("committed"):
		e.Text = causes.CommittedConflict
	case words.has("match", "matched") && words.has("next") && s.Says(v.Compares):
		e.Text = causes.ProgressBroken
	case words.has("leaders") && words.has("term") && words.has("two", "multiple", "both", "has"):
		e.Text = causes.TwoLeaders
	default:
		return false
	}

	if !s.has(v.Self) {
		take(p, &e.Node, 0, writerForm, v.ID)
	}
	take(p, &e.Index, model.HasIndex, indexForm, v.Index)
	take(p, &e.Term, model.HasTerm, termForm, v.Term, v.OwnTerm)
	s.plans = append(s.plans, p)
	return true
}

// finishViolation drops a truncation that keeps the committed entries.
func finishViolation(e *model.Event) {
	if e.Has(model.HasLast) && e.Last >= e.Commit {
		e.Kind = model.NoKind
	}
	e.Last, e.Commit = 0, 0
	e.Set &^= model.HasLast | model.HasCommit
}

// planSymptom plans the event of a line about a node that has only a host's address: "Node 10.7.0.3 is now the leader". The
// writer may be any node, so the line is a symptom and no state.
func (s *shape) planSymptom() bool {
	at := slices.IndexFunc(s.example.Slots, func(x record.Slot) bool {
		isHost := bytes.Count(x.Value, []byte(".")) == 3 && len(bytes.Trim(x.Value, "0123456789.")) == 0
		return isHost && x.Key.Origin != record.InField && x.Key.Field.IsNode()
	})
	if at < 0 || s.mapped != nil || s.Naming > v.Generic {
		return false
	}

	var sign model.Sign
	switch words := s.allWords(); {
	case words.has("quorum") && words.has("lost", "lose"):
		sign = model.QuorumLost
	case words.has("leader") && words.has("demoting", "demoted", "lost", "stepping", "stepped", "down"):
		sign = model.LeaderLost
	case s.Says(v.Elects) && s.Says(v.Starts):
		sign = model.CampaignBegun
	case words.has("leader") && (s.Says(v.Becomes) || words.has("now", "new", "following", "follow")):
		sign = model.LeaderKnown
	default:
		return false
	}

	p := s.newPlan(model.SymptomSeen)
	p.steps, p.subject = nil, slot(at+1)
	p.event.Set, p.event.Symptom = model.HasSymptom, &model.Symptom{Sign: sign}
	take(p, &p.event.Term, model.HasTerm, termForm, v.Term)
	s.plans = append(s.plans, p)
	return true
}

func (p *Reader) finishSymptom(e *model.Event, plan *plan, r *record.Record) {
	node := []string{string(r.Slots[plan.subject-1].Value)}
	e.Symptom = &model.Symptom{Sign: e.Symptom.Sign, Level: p.level, Peer: node}
	if e.Symptom.Sign == model.CampaignBegun {
		e.Symptom.Self, e.Symptom.Peer = node, nil
	}
}
