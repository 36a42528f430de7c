package audit

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/rules"
	"github.com/raftdiag/raftdiag/internal/catalog/rule"
	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// A change that is not saved is harmless until a restart loses it. So these invariants explain such a loss, from a trace of the saves.

// termNotSaved is broken where a node responds in a term, and restarts without having saved it:
//
//	hardstate term=2
//	sent      type=MsgAppResp term=3 reject=false
//	boot      term=2
var termNotSaved = &invariant{
	Rule: &rule.Rule{
		Name: "term-not-saved", Part: rules.PersistPart, IsMust: true,
		Title: "save the term before responding",
		Step:  "Save currentTerm whenever it changes, before responding",
		Paper: "figure 2, persistent state",
	},
	Needs: stage.Saves | stage.States,
	Says:  "{node} responded in term {term} without saving that term",
}

// voteNotSaved is the same for a vote.
var voteNotSaved = &invariant{
	Rule: &rule.Rule{
		Name: "vote-not-saved", Part: rules.PersistPart, IsMust: true,
		Title: "save the vote before sending it",
		Step:  "Save votedFor whenever it changes, before responding or asking for votes",
		Paper: "figure 2, persistent state",
	},
	Needs: stage.Saves | stage.States,
	Says:  "{node} voted in term {term} without saving the vote",
}

// logNotSaved is the same for an entry that it has acknowledged or committed.
var logNotSaved = &invariant{
	Rule: &rule.Rule{
		Name: "log-not-saved", Part: rules.PersistPart, IsMust: true,
		Title: "save entries before acknowledging them",
		Step:  "Append the entries and save the log before responding",
		Paper: "figure 2, persistent state",
	},
	Needs: stage.Saves | stage.LogEnds,
	Says:  "{node} accepted entry {index} without saving it",
}

// savedLogLost is a [LogLost] of saved entries that no leader is known to rely on. A test may have copied the storage before that save.
var savedLogLost = &invariant{
	Rule: LogLost.Rule, Needs: stage.Saves | stage.LogEnds, onlyExplains: true,
	Says: "{node} restarted with a log that {got}, although it had saved one that {want}",
}

// checkSavedLog compares the log with which a process starts with the last that its predecessor has saved.
func (n *node) checkSavedLog(old *process, last sighting) {
	stop, hasStopped := n.lane.First(model.Stopped, old.Begin, old.End)
	if !hasStopped {
		stop = n.lane.Proof(old.End)
	}

	save, hasSaved := n.lane.Last(model.Appended, stop.I)
	if n.lineage == nil || !hasSaved || !last.at.OK() || n.found[accusation{LogLost, n.id, n.id}] != nil {
		return
	}

	if saved := new(lineAt(save)).lastEntry(); saved.index != unknown && saved.index != last.value {
		n.blameLog(savedLogLost, last.at, save, entry{unknown, last.value, last.at}, saved)
	}
}

// checkSaves looks for the save that is missing before each restart that has lost something. The first line of such a breach is the
// promise.
func (r *run) checkSaves() {
	if !r.options.Traced.Has(stage.Saves) {
		return
	}

	for _, loss := range slices.Clone(r.Breaches) {
		if len(loss.Lines) == 0 {
			continue
		}

		promise := lineAt(loss.Lines[0].At)
		switch loss.invariant {
		case termForgotten:
			r.checkSave(termNotSaved, &promise, model.HardStateSaved, func(save *line) bool { return save.term() >= promise.term() })
		case voteForgotten, voteRepeated:
			r.checkSave(voteNotSaved, &promise, model.HardStateSaved, func(save *line) bool {
				return save.term() > promise.term() || save.term() == promise.term() && !save.isWithoutVote()
			})
		case LogLost:
			r.checkSave(logNotSaved, &promise, model.Appended, func(save *line) bool { return save.last() >= promise.index() })
		}
	}
}

// checkSave blames a promise if the last save of its process does not cover it.
func (r *run) checkSave(broken *invariant, promise *line, kind model.Kind, covers func(save *line) bool) {
	lane := promise.at.Lane
	_, end := lane.Bounds()
	for _, ending := range [...]model.Kind{model.Booted, model.Stopped} {
		if at, ok := lane.First(ending, promise.at.I, end); ok {
			end = at.I
		}
	}

	save, hasSaved := lane.Last(kind, end)
	if hasSaved && covers(new(lineAt(save))) {
		return
	}

	e := timeline.Expectation{Due: promise.at, Log: lane, From: save.I, To: promise.at.I}
	values := say.Values{"term": promise.field(model.HasTerm), "index": promise.field(model.HasIndex)}
	b := newBreach(broken, promise.at, unknown, values, mark(save, "its last save"), mark(promise.at, "no save covers this"))
	r.report(b.given(r.proveEach(e, r.patience, kind)))
}
