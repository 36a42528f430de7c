package shows

import (
	"cmp"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/internal/catalog/msgname"
	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// A Group is what the logs of one life of a group show.
type Group struct {
	Library model.System // the first that a log identifies

	lanes   []*timeline.Lane
	logs    []Log // of each lane
	options *check.Options

	mayBeLibrary bool           // see logOf
	names        *msgname.Names // nil until Names is called
}

// Of returns what the lanes of a group show.
func Of(lanes []*timeline.Lane, o *check.Options) *Group {
	g := &Group{lanes: lanes, logs: make([]Log, len(lanes)), options: o, mayBeLibrary: slices.ContainsFunc(lanes, showsLibrary)}
	for k, l := range lanes {
		g.logs[k] = logOf(l, o, g.mayBeLibrary)
		g.Library = cmp.Or(g.Library, g.logs[k].Library)
	}
	return g
}

// Log returns what a lane shows. It may be one of another window of the group.
func (g *Group) Log(l *timeline.Lane) Log {
	if k := slices.Index(g.lanes, l); k >= 0 {
		return g.logs[k]
	}
	return logOf(l, g.options, g.mayBeLibrary)
}

// Any reports whether a condition holds for some log.
func (g *Group) Any(holds func(Log) bool) bool { return slices.ContainsFunc(g.logs, holds) }

// IsAllGuessed reports whether every log was read by its wording, so that important lines may have been missed.
func (g *Group) IsAllGuessed() bool {
	for k, l := range g.lanes {
		if l.Len() > 0 && !g.logs[k].IsGuessed {
			return false
		}
	}
	return len(g.lanes) > 0 && g.options.ByWords != nil
}

// IsGuessedAt reports whether the file of a line was read by its wording. A node may have files of both kinds.
func (g *Group) IsGuessedAt(p timeline.Proof) bool {
	return ask(g.options.ByWords, p.Position().Source)
}

// EndAfter returns the last time in the file of a line, whether or not that last line was recognised.
func (g *Group) EndAfter(p timeline.Proof) (end model.Stamp, isKnown bool) {
	return ask(g.options.EndOf, p.Position().Source), g.options.EndOf != nil
}

// Spell returns the word with which a line names a type of message, or the empty string.
func (g *Group) Spell(p timeline.Proof, t model.MessageType) string {
	if g.options.Text == nil || g.options.SpellType == nil {
		return ""
	}
	return g.options.SpellType(g.options.Text(p.Position()), t)
}

// IsOwnRaft reports whether the logs identify no library, and name their messages as none does.
func (g *Group) IsOwnRaft() bool {
	return g.Library == model.UnknownSystem && g.Any(func(log Log) bool { return log.HasPaperNames })
}

// IsOnReadyLibrary reports whether the program runs on etcd's raft or raft-rs, as their lines or the names of its messages show.
func (g *Group) IsOnReadyLibrary() bool {
	if g.Library != model.UnknownSystem {
		return g.Library == model.EtcdRaft || g.Library == model.RaftRs
	}
	return !g.HasEachStep() && !g.IsOwnRaft()
}

// HasEachStep reports whether the lines are the trace of a hand-written Raft, which has each of its steps.
func (g *Group) HasEachStep() bool { return g.options.Trace == check.PaperTrace }

// LogEndKind returns the kind of line that shows the last entry of a log: the change in memory if that is traced, and otherwise the save.
func (g *Group) LogEndKind() model.Kind {
	if g.options.Traced.Has(stage.Assignments) {
		return model.LogRow
	}
	return model.Appended
}

// HasEachCall reports whether the lines are derived from every call into a library.
func (g *Group) HasEachCall() bool { return g.options.Trace == check.CallTrace }

// Patience returns how long the judges wait for a line, and what they may conclude from one that is missing.
func (g *Group) Patience() timeline.Patience {
	o, p := g.options, timeline.DefaultPatience
	if o.Patience > 0 {
		p.Rounds = o.Patience
	}
	p.Complete, p.Probes = o.Complete, o.Probes
	p.Whole, p.OneProcess = o.Test.IsFinished(), o.Test.IsFinished()
	p.MayUseCalls, p.HasHeartbeatType = g.IsOwnRaft(), g.IsOnReadyLibrary()
	p.Reading = g.reading()
	return p
}

func (g *Group) reading() timeline.Reading {
	r := timeline.Reading{Names: g.Names(), IsTrace: g.HasEachStep(), IsOfTest: g.options.Test != model.NoTest,
		Unread: g.options.UnreadLines, MapsProposals: g.options.MapsProposals}

	hasOnlyBuiltInRules := len(g.options.Packs) == 0 // a user's pack may read some messages and not others
	r.InfersTypes = hasOnlyBuiltInRules && !g.Any(func(log Log) bool { return log.IsSelective })
	r.InfersStages = hasOnlyBuiltInRules && !r.InfersTypes && !g.Any(func(log Log) bool { return log.mayHideMessages })

	for _, log := range g.logs {
		r.Untrusted |= log.untrusted
		r.Generic |= log.generic
	}

	if g.options.Hidden.Has(stage.Commits) {
		r.Hidden = append(r.Hidden, model.Committed)
	}
	if g.options.Hidden.Has(stage.Applies) {
		r.Hidden = append(r.Hidden, model.Applied)
	}
	return r
}

// longestTeardown is for how long a process that has stopped its Raft may still log.
const longestTeardown = model.Stamp(2 * time.Second)

// MarkOutlasted sets GoesOn for each lane whose file is its own, and continues with the program's other lines.
func (g *Group) MarkOutlasted() {
	lanes := map[string][]*timeline.Lane{}
	for _, l := range g.lanes {
		if l.Len() > 0 && l.End().Time() != model.NoStamp {
			source := l.End().Position().Source
			lanes[source] = append(lanes[source], l)
		}
	}

	o := g.options
	for source, list := range lanes {
		isOfProgram := o.HasRecords != nil && (o.HasRecords(source) || ask(o.ByWords, source))
		if o.EndOf != nil && len(list) == 1 && isOfProgram {
			list[0].GoesOn = o.EndOf(source)-list[0].End().Time() > longestTeardown
		}
	}
}

// IsOfProgram reports whether a lane has the exactly read lines of a program, and not those of a server.
func (g *Group) IsOfProgram(l *timeline.Lane) bool {
	log := g.Log(l)
	return log.IsExact && !answer.IsProduct(log.System)
}

// HasLibraryLoop reports whether a lane has the inner steps of a library's loop.
func (g *Group) HasLibraryLoop(l *timeline.Lane) bool {
	if g.HasEachStep() {
		return false
	}

	// Beside an author's statements, a state is read from one of the program's other lines.
	showsState := l.Shows(model.State) > 0 && !g.Log(l).IsLoose
	return showsState || l.Shows(model.Ready)+l.Shows(model.LogRow) > 0 || l.Tracer() != ""
}
