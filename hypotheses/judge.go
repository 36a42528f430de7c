package hypotheses

import (
	"cmp"
	"fmt"
	"runtime"
	"runtime/debug"
	"slices"
	"sync"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/answer/latency"
	"github.com/raftdiag/raftdiag/hypotheses/internal/decision"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/hypotheses/remedies"
	"github.com/raftdiag/raftdiag/internal/catalog/tested"
	"github.com/raftdiag/raftdiag/internal/trace/calltrace"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/systems"
	"github.com/raftdiag/raftdiag/timeline"
)

// Options configure the judges.
type Options struct {
	Patience int                         // rounds; 0 means the default of three
	Complete bool                        // the logs are complete, so an entry still pending at their end is stuck
	Quiet    time.Duration               // for how long no line has followed the last one; 0 if unknown
	Test     model.TestRun               // the run of a Go test that wrote the logs; zero for other logs
	Text     func(model.Position) string // the line at a position, for quotes; nil leaves them out
	Groups   []string                    // only these; nil means all
	Workers  int                         // 0 means one for each processor

	// Allowed names the rules and the impossible states that the program breaks by design; see [AllowableNames].
	Allowed []string

	// Search is a faster way than Text to find errors, such as the method of that name in package parser. It may be nil.
	Search func(source string, from, to int64, has func(text string) bool) map[int64]string

	// IsOneRun says that the logs are of one run of separate processes, so an empty restart of all nodes is a loss, and no new run.
	IsOneRun bool

	// System and SystemOf select the remedies, for all logs and for one source. Both are optional.
	System   model.System
	SystemOf func(source string) model.System
	Packs    systems.Set              // a user's packs, whose timeouts and advice come before the built-in
	ByWords  func(source string) bool // whether any line of a source was parsed heuristically; may be nil
	Unread   []Unread                 // logs with too many unrecognised lines to support a healthy verdict
	Errors   []UnknownError           // the errors that go on, then the last unrecognised one of each log; the most informative first
	Alarms   []model.Alarm            // lines that look alarming; the report names those that are harmless

	// LibraryOf returns the Raft library whose own lines an input has beside its trace. It may be nil.
	LibraryOf func(source string) model.System
	Eventless []string // inputs in which no line was recognised

	// HasUnreadMember is set if one of those may be the log of a member, so that the members that are seen may not be all.
	HasUnreadMember bool

	// LastVersion returns the last version of a system that a writer states in the log of a source. It may be nil.
	LastVersion func(system model.System, source, writer string) systems.Version

	// IsHeuristic reports whether no line of a source matched an exact rule. Such a source cannot prove a safety
	// violation. It may be nil.
	IsHeuristic func(source string) bool

	// HasRecords reports whether a source's messages come from a program's own structured records, and MayOmitTypes whether
	// a type that they never show may still have been sent. Both may be nil.
	HasRecords, MayOmitTypes func(source string) bool

	// GuessesMessages reports whether the messages of a source were read by their wording, or any line if it has none. If it is nil,
	// ByWords decides.
	GuessesMessages func(source string) bool

	// HasUnreadMessages reports whether lines of a source look like messages, and were not read. It may be nil.
	HasUnreadMessages func(source string) bool

	// Trust returns the stages at which the statements of a source miss messages, and those at which they log any type. It may be nil.
	Trust func(source string) (untrusted, generic timeline.Gates)

	// UnreadLines returns the lines of a source that may be about Raft, and gave no event. It may be nil.
	UnreadLines func(source string) []timeline.UnreadLines

	// MapsProposals is set if a mapping has a rule for the line of a write.
	MapsProposals bool

	// EndOf returns the last timestamp of a source, even if that line was not recognised. It may be nil.
	EndOf func(source string) model.Stamp

	// HasPaperNames reports whether a source logs messages, and not as etcd's raft or raft-rs print them. SpellType then returns
	// the word with which one of its lines names a type of message, or the empty string. Both may be nil.
	HasPaperNames func(source string) bool
	SpellType     func(line string, t model.MessageType) string

	// Stress is the run of raftdiag stress that wrote the logs, or nil. What it has staged is no finding.
	Stress *model.StressRun

	// MayStemFromBlindLoss reports whether a power loss of that run can explain what some lines show, since it did not see sync and
	// syncfs. It may be nil.
	MayStemFromBlindLoss func([]model.Quote) bool

	// SkipsExplainers leaves out the search for the causes of incidents in logs with messages. The states, the incidents and their
	// times stay the same.
	SkipsExplainers bool

	// Calls are the calls into a library from which groups were derived. Package diagnose sets it; it may be nil.
	Calls *calltrace.Trace

	names model.NodeNames // of the timelines that are judged
}

// forChecks returns the options that the judges need.
func (o Options) forChecks() check.Options {
	return check.Options{Names: o.names, Patience: o.Patience, Complete: o.Complete, Test: o.Test.Outcome, Text: o.Text, Groups: o.Groups,
		System: o.System, SystemOf: o.SystemOf, Packs: o.Packs, ByWords: o.ByWords, Failure: o.Test.Failure, LibraryOf: o.LibraryOf,
		HasRecords: o.HasRecords, MayOmitTypes: o.MayOmitTypes, HasPaperNames: o.HasPaperNames, SpellType: o.SpellType,
		HasUnreadMessages: o.HasUnreadMessages, GuessesMessages: o.GuessesMessages, Trust: o.Trust, EndOf: o.EndOf,
		UnreadLines: o.UnreadLines, MapsProposals: o.MapsProposals,
		Quiet: o.Quiet, HasUnreadMember: o.HasUnreadMember, LastVersion: o.LastVersion, ErrorLines: &check.ErrorLines{},
		IsOneRun: o.IsOneRun || o.Stress != nil, Journal: o.journal(), SkipsExplainers: o.SkipsExplainers, Search: o.Search,
		HasCutEnds: slices.ContainsFunc(o.Unread, func(u Unread) bool { return u.CutEnds })}
}

func (o Options) journal() *check.Journal {
	if o.Stress == nil {
		return nil
	}
	return &check.Journal{StressRun: o.Stress}
}

// Judge evaluates every group. The caller then adds the report's inputs and notes, and calls [Decide].
func Judge(t *timeline.Timelines, o Options) *model.Report {
	return Conclude(t, Alone(t, o, len(t.Groups())), o)
}

// MostNodes is the largest group that is judged by its messages. The cost grows with the cube of its nodes.
const MostNodes = 500

// Alone evaluates each group by its messages and states: the part of Judge that can be distributed. atLeast is a lower bound
// on the cluster's number of groups; above [model.MostWhole], healthy groups may be shortened.
func Alone(t *timeline.Timelines, o Options, atLeast int) []model.Group {
	o.names = t.Names
	names := t.Groups()
	if o.Groups != nil {
		names = slices.DeleteFunc(slices.Clone(names), func(n string) bool { return !slices.Contains(o.Groups, n) })
		atLeast = len(names)
	}
	if o.Workers <= 0 {
		o.Workers = runtime.GOMAXPROCS(0)
	}

	groups := make([]model.Group, len(names))
	// Shortening early saves memory, but Conclude needs whole groups if it has other evidence to merge.
	alone := atLeast > model.MostWhole && len(t.Speakers())+len(t.Answers())+len(o.Unread)+len(o.Errors) == 0
	calls := checkCalls(o.Calls, t.Names)
	laterUnsafe := judgeUncut(o)
	checks := o.forChecks()
	checks.Speakers = t.Speakers()
	runParallel(names, o.Workers, func(i int) {
		if n := t.CountNodes(names[i]); n > MostNodes {
			groups[i] = check.NewGroup(names[i])
			says := say.Format("this group has lines from {} nodes, and groups of more than {} are not analyzed",
				say.Count(n), say.Count(MostNodes))
			decision.LeaveUndecided(&groups[i],
				newDoubt(says, "pass the logs of a single cluster, and check which field is parsed as the node (see raftdiag events LOG)"))
			return
		}

		isCutOff := false
		t.Visit(names[i], func(lives []*timeline.Timeline) {
			if g, ok := judgeSameIDs(lives); ok {
				groups[i] = g
				return
			}

			isCutOff = lives[0].IsCutOff
			switch c := calls[names[i]]; {
			case c != nil:
				groups[i] = judgeCalls(lives, checks, c)
			case followsPaths:
				groups[i] = judgeByPaths(lives, checks, o.Allowed)
			default:
				groups[i] = judgeMessages(lives, checks)
			}

			if i == 0 || atLeast <= model.MostTables || groups[i].Verdict != model.Healthy {
				groups[i].Latency = latency.Measure(lives[len(lives)-1], &groups[i], timeline.Filter{})
			}
		})
		if isCutOff {
			preferLaterViolation(&groups[i], t, o)
		}

		if len(t.Names) > 0 {
			sortByName(&groups[i])
		}
		if g, ok := laterUnsafe[names[i]]; ok && groups[i].Verdict != model.Unsafe {
			groups[i] = g
		}
		if alone && i > 0 {
			shortenHealthy(&groups[i])
		}
	})
	return groups
}

// Conclude builds the report from the groups that [Alone] returned, sorted by name. It adds the evidence that spans groups:
// server logs, status outputs, stored data and unrecognised lines. It does not need the lanes of t.
func Conclude(t *timeline.Timelines, groups []model.Group, o Options) *model.Report {
	o.names = t.Names
	ends, latencies := check.Endings{}, listLatencies(groups)
	sameIDs := listSameIDs(groups)
	groups, histories := mergeServerLogs(groups, ends, t.Speakers(), o)
	groups = mergeStatuses(groups, t.Answers(), o)
	completeTables(groups, histories, t.Answers(), o)
	if len(groups)+len(t.Unattributed)+len(o.Groups) == 0 {
		groups, _ = mergeServerLogs(groups, ends, t.HintSpeakers(), o)
	}

	groups, data := judgeStored(groups, ends, histories, t.Answers(), o)
	judgeUnknownErrors(groups, ends, histories, o)
	judgeFatalLines(groups, ends, t.HintSpeakers(), o)
	judgeUnread(groups, ends, o.Unread)
	matchUnreadLogs(groups, o.Eventless)
	if len(t.Speakers()) == 0 {
		judgeLeaderless(groups, ends)
	}

	mergeOpenraft(groups, ends, t.Speakers(), o)
	isTested := tested.HasLogs(o.Packs.Info(o.System))
	verifier := &decision.Verifier{Histories: histories, IsHeuristic: o.IsHeuristic, System: o.System, IsTested: isTested}
	for i := range groups {
		g := &groups[i]

		// Whatever the other evidence has added is about the merged clusters as well.
		if summary := cmp.Or(sameIDs[g.Group], findSameIDs(histories, g.Group)); summary != "" {
			*g = newSameIDsGroup(g.Group, summary)
			delete(ends, g.Group)
			delete(latencies, g.Group)
			delete(data, i)
		}

		g.TestRun = o.Test
		decision.Allow(g, o.Allowed)
		decision.SetAsideUnproven(g, o.Stress, o.MayStemFromBlindLoss)
		restoreLatency(g, latencies[g.Group])
		if j := o.journal(); j != nil {
			g.Members, g.Latency = j.Correct(g.Members), nil // its latencies are those of the staged faults
			ends[g.Group] = decision.AdmitClaims(j, ends[g.Group])
		}
		decision.Weigh(g, ends[g.Group], data[i], verifier)
	}

	dropHealthyTables(groups)
	if len(groups) > model.MostWhole {
		for i := range groups[1:] {
			shortenHealthy(&groups[1+i])
		}
	}

	r := &model.Report{Schema: model.ReportSchema, Groups: groups, Inputs: []model.Input{}, Notes: []string{}}
	decision.SetReportVerdict(r, countUnattributed(t))
	if o.Stress != nil {
		decision.SetStress(r, o.Stress)
	}
	r.System = o.System
	catalogue.CiteRules(r)
	remedies.Advisor{Packs: o.Packs, ByWords: o.ByWords}.Advise(r, o.SystemOf)

	for i := range groups {
		decision.Publish(&groups[i], o.System, isTested)
	}

	r.Harmless = remedies.Harmless(r, o.Alarms)
	for i := range r.Harmless {
		q := &r.Harmless[i].First
		if o.Text != nil {
			q.Text = o.Text(q.Position())
		}
	}
	return r
}

// countUnattributed counts the events that name no node, if there are no others.
func countUnattributed(t *timeline.Timelines) (n int64) {
	if len(t.Groups()) > 0 {
		return 0
	}
	for _, events := range t.Unattributed {
		n += events
	}
	return n
}

// shortenHealthy reduces a healthy group to its summary, to bound the size of a report.
func shortenHealthy(g *model.Group) {
	if g.Verdict == model.Healthy && len(g.Allowed) == 0 {
		*g = model.Group{Group: g.Group, Verdict: g.Verdict, Summary: g.Summary, Alike: g.Alike}
	}
}

// runParallel calls do concurrently for each name. It re-raises a worker's panic after all have finished, so that the caller
// can recover.
func runParallel(names []string, workers int, do func(i int)) {
	var wg sync.WaitGroup
	next := make(chan int)
	var once sync.Once
	var broken any
	for range min(max(workers, 1), max(len(names), 1)) {
		wg.Go(func() {
			for i := range next {
				func() {
					defer func() {
						if p := recover(); p != nil {
							once.Do(func() { broken = fmt.Sprintf("judge group %q: %v\n%s", names[i], p, debug.Stack()) })
						}
					}()
					do(i)
				}()
			}
		})
	}

	for i := range names {
		next <- i
	}

	close(next)
	wg.Wait()
	if broken != nil {
		panic(broken)
	}
}
