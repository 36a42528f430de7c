package conditions

import (
	"embed"
	"slices"
	"sync"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/internal/catalog/errclass"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/systems"
)

//go:embed *.yaml
var files embed.FS

// A signRow is a row of signs.yaml: the conditions that matching lines raise, and the signals that they emit (Shows).
type signRow struct {
	Signs   systems.List[string] `yaml:"sign" required:"true"`
	Classes systems.List[string] `yaml:"trouble"`
	Whats   systems.List[string] `yaml:"what"`
	When    string               `yaml:"when"` // a key of tests
	Raises  systems.List[string] `yaml:"raises"`
	Shows   systems.List[string] `yaml:"shows"`
	Until   systems.List[string] `yaml:"until"`  // additional signals that clear the conditions that it raises
	Lags    int                  `yaml:"lags"`   // election timeouts for which such lines may continue after recovery
	Proves  bool                 `yaml:"proves"` // a single such line makes the condition count
}

// tests holds the predicates that a signRow can name in When.
var tests = map[string]func(*history.History, *history.Fact) bool{
	"lacks-acknowledged-entries": (*history.History).LacksAcknowledgedEntries,
	"lacks-leaders-commit":       func(_ *history.History, f *history.Fact) bool { return f.IsLeaderCommitBeyondLog() },
	"lacks-own-commit":           func(_ *history.History, f *history.Fact) bool { return f.IsBeyondLog() && f.Has(model.HasCommit) },
	"lacks-entries":              func(_ *history.History, f *history.Fact) bool { return f.IsBeyondLog() },
	"saved-commit-is-below-log":  func(_ *history.History, f *history.Fact) bool { return f.IsSavedCommitBelowLog() },
	"applies-beyond-commit": func(_ *history.History, f *history.Fact) bool {
		return f.Has(model.HasIndex|model.HasCommit) && f.Index > f.Commit
	},
	"has-full-pool": func(_ *history.History, f *history.Fact) bool { return errclass.IsPoolFull(f.Text) },
	"lacks-hard-state": func(_ *history.History, f *history.Fact) bool {
		return f.Has(model.HasTerm|model.HasCommit|model.HasLast) && f.Term == 0 && f.Commit == 0 && f.Last > 0
	},
	"loses-connection": func(_ *history.History, f *history.Fact) bool { return f.IsConnectionLoss() },
	"outlasts-election": func(h *history.History, f *history.Fact) bool {
		return model.Stamp(f.Duration) > h.Timeouts(history.Missed)
	},
	"is-brief":         (*history.History).IsBriefWait,
	"outlasts-timeout": func(h *history.History, f *history.Fact) bool { return model.Stamp(f.Duration) > h.Timeout },
	"is-short-pause": func(h *history.History, f *history.Fact) bool { // no election starts within it
		return f.Duration > 0 && model.Stamp(f.Duration) < h.Timeout && f.Condition() == ""
	},
	"names-storage": func(_ *history.History, f *history.Fact) bool {
		return (f.Trouble == model.NoTrouble || f.Trouble == model.UnclearTrouble) && errclass.IsAboutStorage(f.Text)
	},
	"is-fatal": func(_ *history.History, f *history.Fact) bool {
		return f.Symptom != nil && f.Symptom.Level == model.Fatal
	},
	"is-inbound":      func(_ *history.History, f *history.Fact) bool { return f.Way() == model.Inbound },
	"names-follower":  func(_ *history.History, f *history.Fact) bool { return f.IsAboutPeer() && !f.IsOwnRefusal() },
	"follows-nobody":  func(_ *history.History, f *history.Fact) bool { return f.View == history.NoView },
	"knows-no-leader": func(_ *history.History, f *history.Fact) bool { return f.View == history.Leaderless },
	"terms-without-leader": func(h *history.History, f *history.Fact) bool {
		return history.ShowsLeaderlessTerms(f) || h.IsFutileCampaign(f)
	},
	"shows-newer-term": func(h *history.History, f *history.Fact) bool {
		l := h.Groups[f.Group]
		knowsLeadersTerm := l != nil && l.LastNamed != nil && l.LastNamed.Has(model.HasTerm)
		return knowsLeadersTerm && f.Term > l.LastNamed.Term
	},
	"has-no-leader-yet": func(h *history.History, f *history.Fact) bool {
		l := h.Groups[f.Group]
		if l == nil {
			return f.View == history.NoView
		}
		isTermUndecided := f.Type == model.MsgPreVote || l.LeaderOfTerm[f.Term] == nil
		isAfterLastLeader := l.LastNamed == nil || f.Seq > l.LastNamed.Seq && f.At > l.LastNamed.End+h.Timeouts(history.AtOnce)
		return f.View == history.NoView && isTermUndecided && isAfterLastLeader
	},
}

func (r *signRow) fits(h *history.History, f *history.Fact) bool {
	allows := func(list []string, value string) bool { return list == nil || slices.Contains(list, value) }
	matches := allows(r.Classes, f.Trouble.String()) && allows(r.Whats, f.What())
	return matches && (r.When == "" || tests[r.When](h, f))
}

// A reason is an error class. It refines the cause of the conditions that list its family in Takes.
type reason = errclass.Class

// reasonOf returns the reason in a line, or nil. A timeout implicates the network only if the line is about the network.
func (t *tables) reasonOf(f *history.Fact) *reason {
	isGenericError := f.Sign == model.UnknownError && f.What() != model.OwnSend || f.HasSign(model.Died, model.RequestFailed)
	isVagueTimeout := f.Trouble == model.TimedOut && isGenericError && f.About == nil
	if isVagueTimeout && !errclass.IsAboutNetwork(f.Text) {
		return nil
	}
	return t.reasons[f.Trouble.String()]
}

// statedRank is the rank from which a reason names the fault itself, so that one line is enough.
const statedRank = errclass.FaultRank

// meaningOf returns the sentence and the first step of a cause that several logs show together.
// The step is empty for a cause that only a condition can report.
func meaningOf(cause string) systems.Meaning {
	r := causes.Get(cause)
	return systems.Meaning{Cause: cause, Says: r.MemberSentence(), Step: systems.FirstStep{Says: r.Step.Says, Run: r.Step.Run}}
}

// sentences holds sentences.yaml, the texts that belong to no condition.
type sentences struct {
	States   map[string]string `yaml:"states"`
	Unknown  map[string]string `yaml:"unknown"`
	Matters  map[string]string `yaml:"matters"`
	Step     systems.FirstStep `yaml:"step"`
	Excluded systems.Meaning   `yaml:"excluded"`
	Silent   systems.Meaning   `yaml:"silent"`
	Returned systems.Meaning   `yaml:"returned"`

	Unstarted systems.Meaning `yaml:"unstarted"`
}

// tables holds the decoded YAML files and the error classes.
type tables struct {
	signs   map[model.Sign][]*signRow
	reasons map[string]*reason // by the name of the error class
	advice  map[string]string  // likewise
	sentences
}

var loadTables = sync.OnceValue(func() *tables {
	t := &tables{signs: map[model.Sign][]*signRow{}}
	var rows []signRow
	for name, into := range map[string]any{"signs.yaml": &rows, "sentences.yaml": &t.sentences} {
		content, _ := files.ReadFile(name)
		if err := systems.Decode(name, content, into); err != nil {
			panic(err) // the files are embedded, and tests load them
		}
	}

	for i := range rows {
		for _, name := range rows[i].Signs {
			sign, _ := model.SignByName(name)
			t.signs[sign] = append(t.signs[sign], &rows[i])
		}
	}

	t.reasons = map[string]*reason{}
	t.advice = map[string]string{}
	for i, class := range errclass.Table.Classes {
		t.advice[class.Name] = class.Advice
		if class.Family != "" {
			t.reasons[class.Name] = &errclass.Table.Classes[i]
		}
	}
	return t
})
