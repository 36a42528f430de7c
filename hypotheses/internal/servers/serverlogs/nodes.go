package serverlogs

import (
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/model"
)

func (r *groupBuilder) describeNode(m *history.Member, group string) model.NodeState {
	s := model.NodeState{Node: m.Name, Logged: m.HasLog(), Role: model.UnknownRole.String(), Also: []string{}, Sources: []string{}}
	s.IsUnattributed = m.IsUnattributed
	s.ZoneSeconds = int64(r.Zones[m.Name] / 1e9)
	for _, f := range r.FactsBy[m.Index] {
		if f.Has(model.HasTerm) && (s.Term == nil || uint64(f.Term) > *s.Term) {
			s.Term = new(uint64(f.Term))
		}
		if f.Has(model.HasRole) && f.Sign == model.RoleTaken {
			s.Role = f.Role.String()
		}
		if f.Has(model.HasCommit) && f.Symptom != nil && !f.HasSign(model.Died, model.EntriesLost) {
			s.Commit = new(uint64(f.Commit))
		}
		noteIdentity(&s, f)
	}

	if r.conditions.Table.IsReplaced(m, group) { // a later term retires a leader
		s.Role = model.UnknownRole.String()
	}

	if start, _ := r.FindOutdatedEntry(m); start != nil { // commands need the address in its settings, not the stored one
		noteIdentity(&s, start)
	}

	n := len(r.Runs[m.Index])
	switch status := r.conditions.Table.StatusOf(m); {
	case !m.HasLog():
		s.Summary = "its log was not provided"
	case m.IsUnattributed:
		s.Summary = "not counted as a member: no line shows which node wrote this log"
	case status == model.MemberDown && r.conditions.Table.LoggedExit(m):
		s.Summary = "its process crashed"
	case status == model.MemberStopped:
		s.Summary = "it was shut down"
	case status == model.MemberDown:
		s.Summary = "presumed down: its log ends without a shutdown message"
	case status == model.MemberUnreachable:
		s.Summary = "it is unreachable"
	case status == model.MemberUnknown:
		s.Summary = "no recent line shows whether it is running"
	case n > 1:
		s.Summary = say.Format("running, after {}", say.CountOf(n-1, "restart"))
	default:
		s.Summary = "running"
	}

	if len(m.Aliases) > 1 {
		s.Also = slices.DeleteFunc(slices.Clone(m.Aliases), func(w string) bool { return w == m.Name })
	}

	listed := map[string]bool{}
	for _, log := range m.Logs {
		for _, name := range append([]string{log.Source}, log.Later...) {
			if !listed[name] {
				listed[name], s.Sources = true, append(s.Sources, name)
			}
		}
	}
	return s
}

// noteIdentity records the ID, address and data directory that a line gives for its own node.
func noteIdentity(s *model.NodeState, f *history.Fact) {
	if f.Symptom == nil {
		return
	}

	if dir := f.DataDir(); dir != "" {
		s.DataDir = dir
	} else if scheme, _, isURL := strings.Cut(strings.TrimLeft(f.What(), `["`), "://"); isURL && f.Sign == model.NamesItself {
		s.PeerScheme = scheme
	}

	for _, word := range f.Symptom.Self {
		if n := len(s.OwnWords); (n == 0 || s.OwnWords[n-1] != word) && history.KindOf(word) != history.WildcardAlias {
			s.OwnWords = append(slices.DeleteFunc(s.OwnWords, func(w string) bool { return w == word }), word)
		}
	}
}
