package conditions

import (
	"embed"
	"slices"
	"sync"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/serverlogs/history"
	"github.com/raftdiag/raftdiag/internal/causes"
	"github.com/raftdiag/raftdiag/internal/errclass"
	"github.com/raftdiag/raftdiag/systems"
)

//go:embed *.yaml
var files embed.FS

// A signRow says what the lines of some signs raise and show.
type signRow struct {
	Signs    []string `yaml:"sign,required"`
	Troubles []string `yaml:"trouble"`
	Whats    []string `yaml:"what"`
	When     string   `yaml:"when"` // a key of tests
	Raises   []string `yaml:"raises"`
	Shows    []string `yaml:"shows"`
	Until    []string `yaml:"until"`  // what else ends the conditions that it raises
	Lags     int      `yaml:"lags"`   // for how many election timeouts such a line may outlast its trouble
	Proves   bool     `yaml:"proves"` // one such line shows that the trouble lasts
}

// tests are the questions about a line's numbers that a signRow can ask.
var tests = map[string]func(*history.History, *history.Fact) bool{
	"lacks-entries": func(_ *history.History, f *history.Fact) bool {
		return f.Has(raftdiag.HasLast) && f.Trouble != raftdiag.Corrupted && (f.Commit > f.Last || !f.Has(raftdiag.HasCommit) && f.Index > f.Last)
	},
	"lacks-hard-state": func(_ *history.History, f *history.Fact) bool {
		return f.Has(raftdiag.HasTerm|raftdiag.HasCommit|raftdiag.HasLast) && f.Term == 0 && f.Commit == 0 && f.Last > 0
	},
	"loses-connection": func(_ *history.History, f *history.Fact) bool { return f.IsConnectionLoss() },
	"outlasts-election": func(h *history.History, f *history.Fact) bool {
		return raftdiag.Stamp(f.Duration) > h.Timeouts(history.Missed)
	},
	"is-brief":         (*history.History).IsBriefWait,
	"outlasts-timeout": func(h *history.History, f *history.Fact) bool { return raftdiag.Stamp(f.Duration) > h.Timeout },
	"names-storage": func(_ *history.History, f *history.Fact) bool {
		return (f.Trouble == raftdiag.NoTrouble || f.Trouble == raftdiag.UnclearTrouble) && errclass.IsAboutStorage(f.Text)
	},
	"is-fatal": func(_ *history.History, f *history.Fact) bool {
		return f.Symptom != nil && f.Symptom.Level == raftdiag.Fatal
	},
	"follows-nobody":  func(_ *history.History, f *history.Fact) bool { return f.View == history.NoView },
	"knows-no-leader": func(_ *history.History, f *history.Fact) bool { return f.View == history.Leaderless },
	"terms-without-leader": func(h *history.History, f *history.Fact) bool {
		return history.ShowsLeaderlessTerms(f) || h.IsFutileCampaign(f)
	},
	"shows-newer-term": func(h *history.History, f *history.Fact) bool {
		l := h.Groups[f.Group]
		return l != nil && l.LastNamed != nil && l.LastNamed.Has(raftdiag.HasTerm) && f.Term > l.LastNamed.Term
	},
	"has-no-leader-yet": func(h *history.History, f *history.Fact) bool {
		l := h.Groups[f.Group]
		return f.View == history.NoView && (l == nil || f.Type == raftdiag.MsgPreVote || l.LeaderOfTerm[f.Term] == nil) &&
			(l == nil || l.LastNamed == nil || f.Seq > l.LastNamed.Seq && f.At > l.LastNamed.End+h.Timeouts(history.AtOnce))
	},
}

func (r *signRow) fits(h *history.History, f *history.Fact) bool {
	return (r.Troubles == nil || slices.Contains(r.Troubles, f.Trouble.String())) &&
		(r.Whats == nil || slices.Contains(r.Whats, f.What())) && (r.When == "" || tests[r.When](h, f))
}

// A reason is a class of errors that adds to a condition which takes its family.
type reason = errclass.Class

// reasonOf returns the reason in a line, or nil. A timeout says something about the network only in a line about it.
func (t *tables) reasonOf(f *history.Fact) *reason {
	isOfAnyMatter := f.Sign == raftdiag.UnknownError && f.What() != raftdiag.OwnSend || f.Sign == raftdiag.Died || f.Sign == raftdiag.RequestFailed
	if f.Trouble == raftdiag.TimedOut && isOfAnyMatter && f.About == nil && !errclass.IsAboutNetwork(f.Text) {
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
	return systems.Meaning{Cause: cause, Says: r.MemberSentence(), Step: systems.FirstStep(r.Step)}
}

// sentences are those that belong to no condition.
type sentences struct {
	States   map[string]string `yaml:"states"`
	Unknown  map[string]string `yaml:"unknown"`
	Matters  map[string]string `yaml:"matters"`
	Step     systems.FirstStep `yaml:"step"`
	Excluded systems.Meaning   `yaml:"excluded"`
	Returned systems.Meaning   `yaml:"returned"`
}

// tables are the files of this package.
type tables struct {
	signs   map[raftdiag.Sign][]*signRow
	reasons map[string]*reason // by the name of a trouble
	sentences
}

var loadTables = sync.OnceValue(func() *tables {
	t := &tables{signs: map[raftdiag.Sign][]*signRow{}}
	var rows []signRow
	for name, into := range map[string]any{"signs.yaml": &rows, "sentences.yaml": &t.sentences} {
		content, _ := files.ReadFile(name)
		if err := systems.Decode(name, content, into); err != nil {
			panic(err) // a test reads the tables
		}
	}
	for i := range rows {
		for _, name := range rows[i].Signs {
			sign, _ := raftdiag.SignByName(name)
			t.signs[sign] = append(t.signs[sign], &rows[i])
		}
	}
	t.reasons = map[string]*reason{}
	for i, class := range errclass.Table.Classes {
		if class.Family != "" {
			t.reasons[class.Name] = &errclass.Table.Classes[i]
		}
	}
	return t
})
