// Package diagnose reads the logs of a Raft cluster and returns what is wrong
// with it. It is what the command raftdiag analyze does, for Go programs:
//
//	r, err := diagnose.Files(ctx, "node1.log", "node2.log", "node3.log")
//
// The report's Answer says whether the cluster is down, why, and what to do; its Groups
// hold the findings with the log lines that prove them. Package report writes it
// as text, JSON, Markdown or JUnit.
package diagnose

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"runtime/debug"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses"
	"github.com/raftdiag/raftdiag/internal/base/ownoutput"
	"github.com/raftdiag/raftdiag/internal/base/text/logpath"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/input/gotest"
	"github.com/raftdiag/raftdiag/internal/input/journal"
	"github.com/raftdiag/raftdiag/internal/input/payload"
	"github.com/raftdiag/raftdiag/internal/trace/calltrace"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser"
	"github.com/raftdiag/raftdiag/timeline"
)

// ErrNothingRead is returned, with a report that has no verdict, if no Raft line was recognised. The report gives the reason
// for each input.
var ErrNothingRead = errors.New("no Raft events found in the input")

// A GroupError is returned for a wanted group that no line names.
type GroupError struct {
	Group  string
	Groups []string // that the logs name
}

func (e *GroupError) Error() string { return fmt.Sprintf("group %q not found in the logs", e.Group) }

// An InternalError is a panic of this module. It is a bug; please report it with
// the lines that lead to it.
type InternalError struct {
	Panic any
	Stack []byte
}

func (e *InternalError) Error() string {
	return fmt.Sprintf("internal error: %v (hint: raftdiag analyze on the same logs prints the stack for a bug report)", e.Panic)
}

// Options say how to read and to judge. The zero value is what Files uses.
type Options struct {
	// Stdin is read for the path "-".
	Stdin io.Reader
	// Groups are the Raft groups to judge; nil means all.
	Groups []string
	// Patience is how many rounds of heartbeats, resends or elections something
	// may wait before it counts as stuck; 0 means three.
	Patience int
	// Complete marks the logs as complete, so an entry still pending at their end is stuck.
	Complete bool
	// IsOneRun says that the logs are of one run of separate processes, so an empty restart of all nodes is a loss, and no new run.
	IsOneRun bool
	// Allowed names the rules that the program breaks by design. Their findings move to [model.Group.Allowed].
	Allowed []string

	// SkipsExplainers reports the incidents of logs with messages without a search for their causes.
	SkipsExplainers bool
	// Quiet is how long live logs have stayed silent since their last line. If a server's logs end with a recovery,
	// this time counts as free of errors.
	Quiet time.Duration
	// Test is the run of a Go test that wrote the logs. The answer is then for its author.
	// The default is the run that the logs record; see [Logs.Test].
	Test model.TestRun
	// IsLive says that the logs are still being written, so a test without a result is running, and was not cut off.
	IsLive bool
	// MaxGroups is how many Raft groups the logs may have; 0 means [DefaultMaxGroups]. With more, [Open] stops and returns an error.
	MaxGroups int
	// Workers is how many processors to use; 0 means all.
	Workers int
	// Formats are log formats of your own (parser.ReadFormats).
	Formats *parser.Described
	// Held are in-memory logs. They are read in addition to the paths, which may then be empty.
	Held []parser.Held
	// Intercept may take over the inputs before they are parsed; see [parser.Options].
	Intercept func([]parser.Held) bool
	// Progress is called with the bytes read so far and the total, which is 0 if unknown.
	Progress func(done, total int64)
	// Tap, if set, is called for each source and returns a function that is called
	// with its events, in the order of the lines, and passes them on to next.
	Tap func(source string, order int, next func(*model.Event)) func(*model.Event)
	// TapCall, if set, is called with each traced call into a library, from several goroutines. Tap gets only the events that
	// are derived from those.
	TapCall func(*model.Event)
}

// Files reads logs and diagnoses the cluster that wrote them. A path is a file, a directory, a glob, or NODE=FILE to name
// the node that wrote a file. Compressed files are unpacked. A problem with one input is recorded in the report's Inputs
// rather than returned.
//
// If ctx is cancelled, reading stops and the report covers the lines read so far.
func Files(ctx context.Context, paths ...string) (*model.Report, error) {
	return Read(ctx, paths, Options{})
}

// Read is Files with options.
func Read(ctx context.Context, paths []string, o Options) (*model.Report, error) {
	l, err := Open(ctx, paths, o)
	if err != nil {
		return nil, err
	}
	r, err := l.Report(o)
	return r, errors.Join(err, l.Close())
}

// Logs are logs that were read. Files and Read are enough to diagnose them; Logs
// also give the timelines, and the lines at the positions that a report names.
type Logs struct {
	*parser.Result
	Timelines *timeline.Timelines

	Calls *calltrace.Trace // from which timelines were derived; may be nil

	journal *journal.Journal // of raftdiag stress; may be nil
	crashes *crashTally      // set if journal is
}

// Open reads logs. They must be closed.
func Open(ctx context.Context, paths []string, o Options) (l *Logs, err error) {
	defer recovered(&err)

	var run journalSearch
	paths, err = run.replaceFolder(paths)
	if err != nil {
		return nil, err
	}

	store := timeline.New()
	open, resume := store.Open, store.Continue
	if o.Tap != nil {
		open = func(source string, order int) func(*model.Event) {
			return o.Tap(source, order, store.Open(source, order))
		}
		resume = func(source string, order int) func(*model.Event) {
			return o.Tap(source, order, store.Continue(source, order))
		}
	}

	open, resume = run.preferTraces(open), run.preferTraces(resume)

	crashes := &crashTally{kinds: map[crashKind]*model.StressCrash{}}
	open, resume = crashes.counting(&run, open), crashes.counting(&run, resume)

	ctx, stop := context.WithCancelCause(ctx)
	defer stop(nil)

	counts := newCensus(o.MaxGroups, stop)
	open, resume = counts.counting(open), counts.counting(resume)

	calls := &calltrace.Trace{}
	result, err := parser.Read(ctx, paths, parser.Options{
		Stdin:    o.Stdin,
		Open:     divertCalls(calls, open, o.TapCall),
		Continue: divertCalls(calls, resume, o.TapCall),
		Workers:  o.Workers,
		Formats:  o.Formats,
		Held:     o.Held,
		Progress: o.Progress,

		Skip:      run.skipFolder,
		Intercept: o.Intercept,
	})

	if err != nil {
		return nil, err
	}

	notes, err := calls.Finish()
	if err := cmp.Or(counts.err, err); err != nil {
		return nil, errors.Join(err, result.Close(), calls.Close())
	}
	result.Notes = append(result.Notes, notes...)

	store.Discard(result.IsLeftOut)
	store.DiscardSpeakers(result.IsBystander)
	return &Logs{result, store.Finish(result.Node), calls, run.found, crashes}, nil
}

// Report judges the logs. Of o it uses Groups, Patience, Complete, IsOneRun, Allowed, Test, Workers and
// Formats.
func (l *Logs) Report(o Options) (r *model.Report, err error) {
	defer recovered(&err)
	if err := l.checkSize(); err != nil {
		return nil, err
	}
	if err := l.checkGroups(o.Groups); err != nil {
		return nil, err
	}
	r = l.Judge(o)
	l.finish(r, o.Formats)
	if r.Verdict == nil {
		return r, ErrNothingRead
	}
	return r, nil
}

// Judge is a cheaper Report for repeated calls: it omits the answers, the headlines, titles and the times of quotes. It
// does not recover from panics or validate o.Groups.
func (l *Logs) Judge(o Options) *model.Report {
	return l.addInputs(hypotheses.Judge(l.Timelines, l.judgeOptions(o)), o)
}

func (l *Logs) judgeOptions(o Options) hypotheses.Options {
	libraries := l.findLibraries()
	detected := map[string]model.System{} // the judges ask several times for each group
	isHeuristic := map[string]bool{}
	for _, in := range l.Inputs {
		isHeuristic[in.Source] = isHeuristic[in.Source] || in.IsHeuristic || l.Verification(in.Source).Problem != ""
		detected[in.Source] = l.SystemOf(in.Source)
	}

	test := l.Test(o.Test)
	test.IsRunning = o.IsLive && test.IsCutOff()

	return hypotheses.Options{
		Calls:           l.Calls,
		Patience:        o.Patience,
		Complete:        o.Complete,
		IsOneRun:        o.IsOneRun,
		Allowed:         o.Allowed,
		SkipsExplainers: o.SkipsExplainers,
		Quiet:           o.Quiet,
		Test:            test,
		Stress:          l.stressRun(),
		Text:            l.Text,
		Search:          l.Search,
		Groups:          o.Groups,
		Workers:         o.Workers,
		System:          l.System(),
		SystemOf:        func(source string) model.System { return detected[source] },
		LibraryOf:       func(source string) model.System { return libraries[source] },
		Packs:           o.Formats.Packs(),
		Alarms:          l.Alarms(),
		LastVersion:     l.LastVersion,
		ByWords:         func(source string) bool { return isHeuristic[source] || l.ByWords(source) },
		GuessesMessages: func(source string) bool {
			stats := l.Records(source)
			hasOtherLines := stats.Guessed > 0 || stats.Unread.Lines > 0 // than statements, which need no verification
			guessesAny := l.ByWords(source) || isHeuristic[source] && hasOtherLines
			return stats.GuessedMessages > 0 || stats.Messages == 0 && !stats.IsStated && guessesAny
		},
		Trust:             l.trust,
		UnreadLines:       l.indexUnread(),
		MapsProposals:     o.Formats.MapsProposals(),
		EndOf:             l.EndOf,
		HasRecords:        func(source string) bool { return l.Records(source).Messages > 0 },
		MayOmitTypes:      func(source string) bool { return l.Records(source).MayOmitTypes() },
		HasUnreadMessages: func(source string) bool { return l.Records(source).Unread.Lines > 0 },
		HasPaperNames:     l.hasPaperNames,
		SpellType:         parser.SpellType,
		Unread:            listUnread(l.Result),
		Eventless:         listEventless(l.Result),
		HasUnreadMember:   l.hasUnreadMember(),
		Errors:            append(l.listOngoingErrors(o.Formats), l.listUnknownErrors(l.Inputs, o.Formats, true)...),
		IsHeuristic:       func(source string) bool { return isHeuristic[source] },

		MayStemFromBlindLoss: l.doubtPowerLoss(o.Formats),
	}
}

func (l *Logs) addInputs(r *model.Report, o Options) *model.Report {
	l.withdrawBadGuess(r)
	l.withdrawMixedGroups(r)
	r.Inputs = append(append(r.Inputs, l.Inputs...), l.PassedOver...)
	nameWriters(r, l.Timelines.Names)
	r.Notes, r.RoutineNotes = append(r.Notes, l.Notes...), append(r.RoutineNotes, l.RoutineNotes...)
	r.UnreadNotes = append(r.UnreadNotes, l.UnreadNotes...)
	r.Notes = append(r.Notes, l.testNotes(l.Test(o.Test))...)

	if slices.ContainsFunc(l.Inputs, func(in model.Input) bool {
		return in.Format == "events" && phrase.ParseTime(in.First).Year() == 1970
	}) {
		r.Notes = append(r.Notes, "these logs use simulated time; a tick count is shown as milliseconds")
	}

	l.removeZones(r)

	for i := range r.Groups {
		g := &r.Groups[i]
		if g.TestRun.Outcome == model.TestFailed {
			g.Test = cmp.Or(g.TestRun.Name, g.TestRun.Package, "The test")
		}
		g.TestRun.Rerun = gotest.Rerun(g.TestRun)
	}
	return r
}

// hasPaperNames reports whether a source has messages, and none that is printed as etcd's raft or raft-rs print theirs.
func (l *Logs) hasPaperNames(source string) bool {
	stats := l.Records(source)
	return stats.OfPaper == stats.Messages && (stats.Messages > 0 || l.ByWords(source))
}

// listEventless returns the inputs of which no line is judged.
func listEventless(r *parser.Result) (sources []string) {
	for _, in := range slices.Concat(r.Inputs, r.PassedOver) {
		if in.Format == ownoutput.Format {
			continue
		}

		// A single line without a node, such as a banner, matches some rule by chance and says nothing of the log's node.
		isChanceMatch := in.Node == nil && in.Events == 1
		if in.Events == 0 || r.IsLeftOut(in.Source) || isChanceMatch {
			sources = append(sources, in.Source)
		}
	}
	return sources
}

// listUnread returns the logs that are truncated or mostly unrecognised.
func listUnread(r *parser.Result) []hypotheses.Unread {
	var out []hypotheses.Unread
	// Most lines of a host's log are about other programs, so unknown ones say nothing about the cluster.
	hasServerLog := slices.ContainsFunc(r.Inputs, func(in model.Input) bool { return in.Events > 0 && !logpath.IsOfHost(in.Source) })
	for _, name := range r.Incomplete() {
		out = append(out, hypotheses.Unread{Source: name, Incomplete: true})
	}

	for _, in := range r.Inputs {
		if logpath.IsOfHost(in.Source) && hasServerLog {
			continue
		}
		if d := r.Damage(in.Source); d != parser.NoDamage && !r.IsLeftOut(in.Source) {
			out = append(out, hypotheses.Unread{Source: in.Source, CutEnds: d == parser.CutEnds, CutStarts: d == parser.CutStarts})
		} else if m := r.Records(in.Source).Unread; m.Lines > 0 {
			out = append(out, hypotheses.Unread{Source: in.Source, Lines: m.Lines, Problem: m.Why})
		} else if n, _ := r.CutLines(in.Source); n > 0 && r.Records(in.Source).Messages > 0 {
			out = append(out, hypotheses.Unread{Source: in.Source, Lines: n, Problem: "they are too long because of their payloads"})
		} else if why := r.Verification(in.Source).Problem; why != "" && !r.IsLeftOut(in.Source) {
			out = append(out, hypotheses.Unread{Source: in.Source, Unverified: why})
		} else if n := r.Unread(in.Source); n > 0 && !r.IsLeftOut(in.Source) {
			out = append(out, hypotheses.Unread{Source: in.Source, Lines: n})
		} else if n := r.FailedStart(in.Source); n > 0 {
			out = append(out, hypotheses.Unread{Source: in.Source, LastError: n})
		}
		out = append(out, listNodeless(r, in.Source)...)
	}
	return out
}

// Groups returns the names of the Raft groups in the logs. A system without named groups has the empty name.
func (l *Logs) Groups() []string {
	groups := slices.Concat(l.Timelines.Groups(), l.Timelines.SymptomGroups(), hypotheses.StatusGroups(l.Timelines.Answers()))
	if len(groups) == 0 && len(l.Timelines.Speakers())+len(l.Timelines.Answers()) > 0 {
		return []string{""}
	}
	return groups
}

// checkGroups returns a GroupError for a wanted group that is not in the logs. Logs without any group pass, because the
// report explains that better.
func (l *Logs) checkGroups(wanted []string) error {
	if len(wanted) == 0 {
		return nil
	}

	groups := append(l.Groups(), hypotheses.ClusterGroups(l.Timelines.Speakers(), l.judgeOptions(Options{}))...)
	if len(groups) == 0 {
		return nil
	}

	for _, g := range wanted {
		if !slices.Contains(groups, g) {
			return &GroupError{Group: g, Groups: groups}
		}
	}
	return nil
}

// nameWriters labels each input with the name that the groups use for its node, such as an etcd member's name instead of its
// ID.
func nameWriters(r *model.Report, names model.NodeNames) {
	writers := map[string]string{}
	for _, g := range r.Groups {
		for _, n := range g.Nodes {
			for _, s := range n.Sources {
				if w, ok := writers[s]; ok && w != n.Node {
					writers[s] = "" // the file has lines of several nodes
					continue
				}
				writers[s] = n.Node
			}
		}
	}

	for i := range r.Inputs {
		in := &r.Inputs[i]
		if w := writers[in.Source]; w != "" {
			in.Node = &w
		} else if in.Node != nil { // the reader knows only its ID
			in.Node = new(cmp.Or(names[*in.Node], *in.Node))
		}
	}
}

// finish adds titles and the origin of each quote, which the answer copies, and then has the answer decided.
func (l *Logs) finish(r *model.Report, formats *parser.Described) {
	title := func(name string) string {
		d, _ := hypotheses.Lookup(name)
		return d.Title
	}

	var quotes []*model.Quote
	cite := func(list []model.Quote) {
		for i := range list {
			quotes = append(quotes, &list[i])
		}
	}

	findings := func(list []model.HypothesisResult) {
		for i := range list {
			cite(list[i].Evidence)
		}
	}

	explanation := func(x *model.Explanation) {
		for _, list := range x.Quotes() {
			cite(list)
		}
	}

	for i := range r.Groups {
		g := &r.Groups[i]
		if found := g.Server; found != nil {
			cite(found.Symptom.Lines)
			if found.Cause != nil {
				cite(found.Cause.Lines)
			}
			for _, other := range found.Others {
				cite(other.Lines)
			}
		}

		for _, d := range g.Breaches() {
			cite(d.Proof)
		}

		for _, allowed := range g.Allowed {
			cite(allowed.Evidence)
		}

		explanation(g.Explanation)
		findings(g.Hypotheses)
		for k := range g.Violations {
			v := &g.Violations[k]
			v.Title = title(v.Name)
			cite(v.Evidence)
			explanation(v.Explanation)
		}

		for k := range g.Episodes {
			e := &g.Episodes[k]
			findings(e.Hypotheses)
			explanation(e.Explanation)
			if e.Overdue != nil {
				cite(e.Overdue.Evidence)
			}
			for c := range e.Causes {
				e.Causes[c].Title = title(e.Causes[c].Name)
				cite(e.Causes[c].Evidence)
			}
			for f := range e.Followers {
				cite(e.Followers[f].Evidence)
			}
		}

		for k := range g.Notes {
			cite(g.Notes[k].Evidence)
		}
	}

	annotateQuotes(quotes, r.Inputs, formats)
	l.dateBreach(r)
	l.findLeaders(r)
	hypotheses.DecideWith(r, l.describeReading(r, quotes, formats))
	l.addLastErrors(r, formats)
	l.explainNothingRead(r)

	l.maskQuotes(r)
}

// maskQuotes gives each quote the masked text that only the parser can give. Most lines are quoted several times.
func (l *Logs) maskQuotes(r *model.Report) {
	masked := map[string]string{}
	payload.EachQuote(r, func(q *model.Quote) {
		if _, isKnown := masked[q.Text]; !isKnown {
			masked[q.Text] = l.MaskedQuote(q.Text)
		}
		q.Masked = masked[q.Text]
	})
}

// annotateQuotes sets the time and the node of each quote, where they are known.
func annotateQuotes(quotes []*model.Quote, inputs []model.Input, formats *parser.Described) {
	type input struct {
		*model.Input
		first, last model.Stamp
	}

	of := map[string]*input{}
	for i := range inputs {
		in := &inputs[i]
		of[in.Source] = &input{in, phrase.DecodeStamp(in.First), phrase.DecodeStamp(in.Last)}
	}

	// An episode quotes the same line for its hypotheses, its causes and its followers.
	var lines []string
	indexOf := map[string]int{}
	for _, q := range quotes {
		if _, isListed := indexOf[q.Text]; !isListed {
			indexOf[q.Text] = len(lines)
			lines = append(lines, q.Text)
		}
	}

	times := parser.Times(lines, formats)
	for i, q := range quotes {
		t := times[indexOf[q.Text]]
		in := of[quotes[i].Source]
		if in == nil {
			continue
		}
		if in.Node != nil {
			quotes[i].Node = *in.Node
		}
		// A line read alone may lack the year that its log has.
		if t != model.NoStamp && t >= in.first && t <= in.last {
			quotes[i].Time = t.String()
		}
	}
}

// recovered turns a panic into an error.
func recovered(err *error) {
	if p := recover(); p != nil {
		*err = &InternalError{Panic: p, Stack: debug.Stack()}
	}
}

// Between is [hypotheses.Between] for the report on l. It also limits the latencies to the time range, which needs the logs.
func (l *Logs) Between(r *model.Report, since, until model.Stamp) {
	for i := range r.Groups {
		hypotheses.LimitLatency(&r.Groups[i], r.Groups[i].Group, l.Timelines, since, until)
	}
	hypotheses.Between(r, since, until)
}
