package remedies

import (
	"cmp"
	"regexp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// The author of a program needs to know which part of the code to read, not how to repair a server. This file has
// that advice for logs without Raft messages.

// serverCommand matches the commands that manage a server, or probe its machine or its network.
var serverCommand = regexp.MustCompile(`\b(systemctl|journalctl|kubectl|etcdctl|iostat|vmstat|nc|ping) `)

// isForAuthor reports whether a group's logs come from a test, a bare library or debug prints, and from no known server.
func (a Advisor) isForAuthor(g *model.Group, system model.System) bool {
	if system != model.UnknownSystem {
		return system.IsLibrary() || g.IsOfTest() && !answer.IsProduct(system)
	}
	return g.IsOfTest() || a.isGuessed(g)
}

// isGuessed reports whether one of a group's episodes begins in a log that was parsed heuristically.
func (a Advisor) isGuessed(g *model.Group) bool {
	isGuessed, ok := a.guessed[g]
	if ok {
		return isGuessed
	}

	isGuessed = a.ByWords != nil && slices.ContainsFunc(g.Episodes, func(e model.Episode) bool {
		return e.StartAt != nil && a.ByWords(e.StartAt.Source)
	})
	if a.guessed != nil {
		a.guessed[g] = isGuessed
	}
	return isGuessed
}

// forAuthor returns steps without their server commands, and with the step that points at the code before all but a backup. It leaves
// that out if it is empty, or if a quoted line has given a more exact one.
func forAuthor(steps []model.AnswerStep, code string) []model.AnswerStep {
	steps = slices.Clone(steps)
	for i := range steps {
		s := &steps[i]
		s.Run = slices.DeleteFunc(slices.Clone(s.Run), serverCommand.MatchString)
		if len(s.Run) == 0 {
			s.On = nil
		}
	}

	switch {
	case code == "", len(steps) > 0 && steps[0].IsFromQuote:
		return steps
	case len(steps) > 0 && steps[0].IsBackup:
		return slices.Insert(steps, 1, model.AnswerStep{Says: code})
	}
	return slices.Insert(steps, 0, model.AnswerStep{Says: code})
}

// dropServerSteps removes the steps that run a server command.
func dropServerSteps(list []model.Remedy) {
	for i := range list {
		list[i].Steps = slices.DeleteFunc(list[i].Steps, func(s model.RemedyStep) bool { return serverCommand.MatchString(s.Run) })
	}
}

// askForMessages explains how a program on this library can log its Raft messages.
func askForMessages(system model.System) string {
	const goal = "To see where a write stops, "
	switch system {
	case model.EtcdRaft:
		return goal + "log each message at both ends (see raftdiag explain logging etcd-raft)."
	case model.RaftRs:
		return goal + "log the Ready loop and each call of step (see raftdiag explain logging raft-rs)."
	case model.HashicorpRaft:
		return goal + "replace raft.NewRaft with hashicorptrace.NewRaft (see raftdiag explain logging hashicorp-raft)."
	case model.Dragonboat:
		return goal + "log each proposal, message and applied entry (see raftdiag explain logging go)."
	}
	return "Log Raft messages (see raftdiag explain logging), or add logs from a few minutes before the incident."
}

// askForEvents is the advice for a test whose debug prints decide nothing. Its output already covers every node.
const askForEvents = "These debug prints were parsed heuristically. To see where a write stops, " +
	"add raftdiag's log statements (see raftdiag explain logging)."

// adviseAuthor points at the code for each impossible state.
func adviseAuthor(g *model.Group, library model.System) {
	for i := range g.Violations {
		if v := &g.Violations[i]; v.Mistake == "" {
			v.Remedy = cmp.Or(answer.CodeStep(v.Name, "", library), v.Remedy)
		}
	}
}

// chooseWords gives a group's findings the catalogue's texts for its library, before any advice is composed from them.
// The judges cannot: the library may show only in another judge's evidence. A text that a judge wrote itself stays.
func chooseWords(g *model.Group, library model.System) {
	if !causes.IsRust(library) && !causes.RunsOwnLoop(library) {
		return
	}

	list := func(r *causes.Row) []string { return append([]string{r.Title, r.Remedy, r.Rule, r.Ask}, r.Needs...) }
	choose := func(name string, fields ...*string) {
		for _, field := range fields {
			if i := slices.Index(list(causes.Get(name)), *field); i >= 0 && *field != "" {
				*field = list(causes.For(name, library))[i]
			}
		}
	}

	chooseAsks := func(findings []model.HypothesisResult) {
		for i, f := range findings {
			choose(f.Name, &findings[i].Ask)
			for k := range f.Missing {
				choose(f.Name, &f.Missing[k])
			}
		}
	}

	chooseAsks(g.Hypotheses)
	for i := range g.Violations {
		v := &g.Violations[i]
		choose(v.Name, &v.Title, &v.Remedy, &v.Rule)
	}

	for i := range g.Episodes {
		e := &g.Episodes[i]
		chooseAsks(e.Hypotheses)
		for k := range e.Causes {
			c := &e.Causes[k]
			choose(c.Name, &c.Title, &c.Summary, &c.Remedy, &c.Rule, &e.Remedy)
		}
	}
}
