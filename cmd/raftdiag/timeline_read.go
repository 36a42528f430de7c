package main

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"
	"strconv"

	library "github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/hypotheses"
	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/base/privacy/secrets"
	"github.com/raftdiag/raftdiag/internal/base/process/exit"
	"github.com/raftdiag/raftdiag/internal/base/process/interrupt"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/command/analysis"
	"github.com/raftdiag/raftdiag/internal/command/testrun"
	"github.com/raftdiag/raftdiag/internal/input/gotest"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report"
	"github.com/raftdiag/raftdiag/report/chart"
	"github.com/raftdiag/raftdiag/report/screen"
	"github.com/raftdiag/raftdiag/timeline"
)

// A timelineRequest holds the flags of the timeline command.
type timelineRequest struct {
	query    analysis.Query
	window   window
	index    model.Index    // read sets it for --line and --slowest
	line     model.Position // zero without --line
	term     model.Term     // 0 without --term
	from, to string
	key      string       // empty without --key
	topics   chart.Topics // of --columns

	hasIndex, isSlowest, isFull, isOfColumns, hasText, hasJSON bool

	warnings io.Writer

	ofTests *model.Report // on the runs, if the output of tests is read as one log
}

// A timelineResult has what the outputs of a request need.
type timelineResult struct {
	view        report.TimelineView
	transcripts []model.Transcript // one for each life of each group
	sayings     []model.Saying     // of the lines that are no Raft messages or states
	names       model.NodeNames
	scenes      []*report.SceneView // of --term, --line or --key, or of each group for --columns
}

// hasView reports whether the request prints the stuck write.
func (x *timelineRequest) hasView() bool { return x.hasText && !x.isOfColumns }

// listsMessages reports whether an output needs each message, which takes far more memory than their counts.
func (x *timelineRequest) listsMessages() bool {
	return x.hasJSON || x.isFull || x.index != 0
}

// read reads the inputs and selects what the flags ask for.
func (x *timelineRequest) read(ctx context.Context, m *meter) (*timelineResult, error) {
	// As for analyze, the output of a test beside its trace says how the test failed. JSON keeps reading it as a log.
	if x.hasView() && !x.hasJSON {
		if err := testrun.TakeTestOutput(&x.query); err != nil {
			return nil, err
		}
	}

	x.query.Progress = m.progress()
	logs, release, err := x.readLogs(ctx)
	defer release()
	m.clear()
	if err != nil {
		return nil, err
	}
	defer logs.Close()
	defer interrupt.KillOnInterrupt(ctx)()
	warn(x.warnings, slices.Concat(logs.Inputs, logs.PassedOver), logs.Notes)

	all := logs.Timelines
	if _, isOfStress := logs.StagedFaults(); !isOfStress && len(all.Groups())+len(all.Speakers())+len(all.Answers()) == 0 {
		return nil, analysis.NoEventError()
	}
	if err := checkGroups(x.query.Groups, slices.Concat(all.Groups(), all.SymptomGroups(), hypotheses.StatusGroups(all.Answers()))); err != nil {
		return nil, err
	}

	if logs.ShiftsIndexes() && x.hasIndex {
		x.index++
	}

	line, err := x.selectLine(logs)
	if err != nil {
		return nil, err
	}

	f := timeline.Filter{Index: x.index}
	if f.Since, f.Until, err = x.window.resolve(end(logs.Inputs)); err != nil {
		return nil, err
	}

	rep, err := x.diagnose(ctx, logs)
	if err != nil {
		return nil, err
	}

	if line != nil && line.Index == 0 {
		return describeLine(logs, rep, line, x.query.ShowsPayloads), nil
	}

	names := screen.WithHexIDs(all.Names, rep)
	f.From, f.To = parseNode(x.from, names), parseNode(x.to, names)

	var groups [][]*timeline.Timeline
	chosen := x.chooseGroups(all.Groups(), rep)
	for _, name := range all.Groups() {
		if slices.Contains(chosen, name) {
			groups = append(groups, all.Build(name))
		}
	}
	if err := x.checkNodes(slices.Concat(groups...), names); err != nil {
		return nil, err
	}

	switch {
	case x.term != 0:
		return x.describeTerm(logs, rep, groups)
	case x.key != "":
		return x.describeKey(logs, rep, groups, f)
	case x.isOfColumns:
		return x.describeAll(logs, rep, groups, f, names), nil
	}

	// The range of --slowest selects the write, whose messages may lie outside of it.
	heading := ""
	if x.isSlowest {
		var life *timeline.Timeline
		if life, heading, err = x.selectSlowest(slices.Concat(groups...), f); err != nil {
			return nil, err
		}
		groups, f = [][]*timeline.Timeline{{life}}, timeline.Filter{Index: x.index, From: f.From, To: f.To}
	} else if line != nil {
		groups = [][]*timeline.Timeline{{line.Life}}
	}

	found := &timelineResult{transcripts: []model.Transcript{}, names: names}
	if x.listsMessages() {
		found.transcripts = x.listTranscripts(buildListings(logs, groups), rep, f)
	}
	if line != nil {
		found.scenes = append(found.scenes, logs.DescribeLine(rep, line, x.query.ShowsPayloads))
		found.transcripts[0].Scene = found.scenes[0].Scene
	}
	if len(all.Groups()) <= 1 {
		chosen = x.query.Groups // server logs may name groups that have no messages
	}
	found.sayings = listSayings(all, chosen, f)

	if x.hasView() {
		hypotheses.Between(rep, f.Since, f.Until)
		found.view = x.buildView(logs, rep, groups, found, f)
		found.view.Heading = heading
	}

	x.dropSilent(found, all, f)
	return found, nil
}

// diagnose returns the report on the logs, or nil if no output depends on it.
func (x *timelineRequest) diagnose(ctx context.Context, logs *analysis.Logs) (*model.Report, error) {
	choosesGroup := len(x.query.Groups) == 0 && len(logs.Timelines.Groups()) > 1
	mayHaveLosses := logs.Calls != nil && len(logs.Calls.Clusters) > 0
	selectsOne := x.index != 0 || x.term != 0 || x.isSlowest || !x.line.IsZero() || x.key != ""
	if !x.hasText && !choosesGroup && !mayHaveLosses && !selectsOne {
		return nil, nil
	}

	x.query.Module = gotest.FindModule(".")
	return logs.DiagnoseThen(ctx, x.query, func(*analysis.Logs, *model.Report) error { return nil })
}

// chooseGroups returns the groups of --group, or else the one that the answer is about.
func (x *timelineRequest) chooseGroups(groups []string, rep *model.Report) []string {
	if len(x.query.Groups) > 0 {
		return x.query.Groups
	}
	if len(groups) <= 1 {
		return groups
	}

	worst := answer.MainGroup(rep)
	others := slices.DeleteFunc(slices.Clone(groups), func(g string) bool { return g == worst.Group })
	fmt.Fprintf(x.warnings, "raftdiag: group %s (%s); other groups: %s (hint: --group)\n",
		report.Safe(strconv.Quote(secrets.Hide(worst.Group))), worst.Verdict, report.Safe(quoteFirstFew(others)))
	return []string{worst.Group}
}

// parseNode returns the ID of a node that is given by number or by name, and 0 for the empty string.
func parseNode(node string, names model.NodeNames) model.NodeID {
	if n, err := strconv.ParseUint(node, 16, 64); err == nil && names[model.NodeID(n).String()] == node {
		return model.NodeID(n)
	}

	n, err := strconv.ParseUint(node, 0, 64)
	switch {
	case node == "":
		return 0
	case err != nil:
		return model.HashName(node)
	case n == 0:
		return model.NodeZero
	}
	return model.NodeID(n)
}

// checkNodes returns an error if --from or --to is no node of the timelines.
func (x *timelineRequest) checkNodes(lives []*timeline.Timeline, names model.NodeNames) error {
	var ids []model.NodeID
	for _, t := range lives {
		if slices.ContainsFunc(t.Lanes, hasMessages) {
			ids = append(ids, t.Nodes...)
		}
	}

	var known []string
	for _, id := range ids {
		known = append(known, names.NodeName(id))
	}
	slices.SortFunc(known, func(a, b string) int { return cmp.Or(cmp.Compare(len(a), len(b)), cmp.Compare(a, b)) })
	known = slices.Compact(known)

	for _, node := range []string{x.from, x.to} {
		id := parseNode(node, names)
		if node == "" || slices.Contains(ids, id) {
			continue
		}

		isNumber := id != model.HashName(node)
		if len(known) == 0 && (isNumber || names[id.String()] != "") {
			continue // dropSilent warns that there is nothing to filter
		}

		hint := "--from and --to need logs with Raft messages"
		if len(known) > 0 {
			hint = "choose from " + phrase.SomeNodes(known, "")
		}
		if meant := findMeantWindow(node, node == x.from); meant != "" {
			hint = "--from and --to take nodes; did you mean " + meant + "?"
		}
		err := exit.Usagef("there is no node %s in these logs (hint: %s)", report.Safe(node), report.Safe(hint))

		// Scripts rely on an empty list for an ID that sent nothing.
		if !isNumber || !x.hasJSON {
			return err
		}
		fmt.Fprintf(x.warnings, "raftdiag: warning: %s\n", secrets.Hide(err.Error()))
	}
	return nil
}

func hasMessages(l *timeline.Lane) bool {
	return len(l.Channels(timeline.In))+len(l.Channels(timeline.Out)) > 0
}

// listTranscripts returns the transcript of each life of each group. The last of a group has the statements at which its
// messages end. rep may be nil.
func (x *timelineRequest) listTranscripts(groups []listing, rep *model.Report, f timeline.Filter) []model.Transcript {
	list := []model.Transcript{}
	for _, group := range groups {
		lives := group.lives
		if len(lives) == 0 {
			continue
		}

		judged := findJudged(rep, lives[0].Group)
		for _, t := range lives {
			transcript := t.Transcript(f)
			if transcript.Entry != nil {
				transcript.Entry.Time = library.WriteTime(t, judged, f.Index)
			}
			if group.note != "" {
				transcript.Notes = append(transcript.Notes, group.note)
			}
			list = append(list, transcript)
		}
		if judged != nil {
			list[len(list)-1].Losses = answer.ListLosses(judged)
		}
	}
	return list
}

// findJudged returns the group of a report that has a name, or nil. rep may be nil.
func findJudged(rep *model.Report, name string) *model.Group {
	if rep == nil {
		return nil
	}
	if k := slices.IndexFunc(rep.Groups, func(g model.Group) bool { return g.Group == name }); k >= 0 {
		return &rep.Groups[k]
	}
	return nil
}

func selectsMessages(f timeline.Filter) bool { return f.Index != 0 || f.From != 0 || f.To != 0 }

// listSayings returns the chronology of the servers' own lines and status outputs, unless f selects particular messages.
func listSayings(all *timeline.Timelines, groups []string, f timeline.Filter) []model.Saying {
	if selectsMessages(f) {
		return nil
	}
	return sortInRange(slices.Concat(hypotheses.Chronology(all.Speakers(), groups), hypotheses.StatusSayings(all.Answers(), groups)), f)
}

// sortInRange sorts sayings by time, and drops those outside the time range of f.
func sortInRange(list []model.Saying, f timeline.Filter) []model.Saying {
	slices.SortStableFunc(list, func(a, b model.Saying) int { return cmp.Compare(a.Event.Time, b.Event.Time) })
	return slices.DeleteFunc(list, func(s model.Saying) bool {
		endsBefore := f.Since != model.NoStamp && s.Until < f.Since
		startsAfter := f.Until != model.NoStamp && s.Event.Time > f.Until
		return endsBefore || startsAfter
	})
}

// buildView sums up the groups. It takes their messages from found, if those are listed.
func (x *timelineRequest) buildView(logs *analysis.Logs, rep *model.Report, groups [][]*timeline.Timeline, found *timelineResult,
	f timeline.Filter) report.TimelineView {
	view := report.TimelineView{Answer: rep.Answer, Inputs: rep.Inputs, HasTimeRange: x.window != window{}}
	if len(logs.Tests()) > 1 || x.ofTests != nil {
		view.Answer = nil // analyze judges each run by itself, and here they are one log
	}
	if x.ofTests != nil && len(x.query.Groups) == 0 {
		view.Answer = x.ofTests.Answer
		if !x.listsMessages() { // merged clusters would look faulty
			view.IsOnlyAnswer = true
			return view
		}
	}

	var events []model.Saying
	for _, lives := range groups {
		parts, own := logs.Timeline(x.query, rep, lives, f)
		if len(parts) > 0 {
			parts = withTranscripts(parts, lives[0].Group, found.transcripts)
		}
		view.Parts, events = append(view.Parts, parts...), append(events, own...)
	}

	// A server's own lines say more than the states that are derived from them.
	hasLinks := slices.ContainsFunc(view.Parts, func(p report.TimelinePart) bool { return len(p.Links) > 0 })
	if len(found.sayings) > 0 && !hasLinks {
		events = nil
	}
	if slices.ContainsFunc(found.sayings, func(s model.Saying) bool { return s.Mood == model.Ruling }) {
		events = slices.DeleteFunc(events, func(s model.Saying) bool { return s.Mood != model.Ailing })
	}
	isSaid := map[model.Position]bool{}
	for _, s := range found.sayings {
		isSaid[s.Event.Pos] = true
	}
	events = slices.DeleteFunc(events, func(s model.Saying) bool { return isSaid[s.Event.Pos] })

	// Events without a timestamp keep the order of their lines.
	slices.SortStableFunc(events, func(a, b model.Saying) int {
		return cmp.Or(cmp.Compare(a.Event.Pos.Source, b.Event.Pos.Source), cmp.Compare(a.Event.Pos.Line, b.Event.Pos.Line))
	})
	view.Events = sortInRange(slices.Concat(found.sayings, events), f)
	if len(events) > 0 {
		for i := range view.Events {
			view.Events[i].Node = phrase.Node(view.Events[i].Node)
		}
	}

	if faults, ok := logs.StagedFaults(); ok {
		view.Events, view.LeadsWithAnswer = sortInRange(slices.Concat(view.Events, faults, logs.WitnessCalls()), f), true
	}
	if g := answer.MainGroup(rep); g != nil && f == (timeline.Filter{}) {
		view.Stress = g.Stress
		view.Quoted = x.drawQuotes(logs, rep, groups, &view)
	}
	return view
}

// drawQuotes returns the scene of the evidence that a view lacks, or nil. That of another group or of several runs has no place in it.
func (x *timelineRequest) drawQuotes(logs *analysis.Logs, rep *model.Report, groups [][]*timeline.Timeline,
	view *report.TimelineView) *model.Scene {
	isOfOtherGroup := len(x.query.Groups) > 0 && !slices.Equal(x.query.Groups, []string{answer.MainGroup(rep).Group})
	if view.Answer != rep.Answer || isOfOtherGroup {
		return nil
	}

	var drawn []model.Scene
	if len(view.Parts) > 0 {
		drawn = view.Parts[0].MainScenes()
	}
	return logs.DrawQuotes(rep, slices.Concat(groups...), drawn)
}

// withTranscripts gives each life of a group its messages. A life that began after the test had failed has nothing else.
func withTranscripts(parts []report.TimelinePart, group string, all []model.Transcript) []report.TimelinePart {
	own := slices.DeleteFunc(slices.Clone(all), func(t model.Transcript) bool { return t.Group != group })

	// --line and --slowest select one life.
	if len(own) == 1 && len(parts) == 1 {
		parts[0].Transcript = &own[0]
		return parts
	}

	for life := range own {
		i := slices.IndexFunc(parts, func(p report.TimelinePart) bool { return p.Life == life })
		if i < 0 {
			i = len(parts)
			parts = append(parts, report.TimelinePart{Judged: parts[0].Judged, Life: life})
		}
		parts[i].Transcript = &own[life]
		parts[i].Lives = len(own)
	}
	return parts
}

// dropSilent removes the transcripts without messages where the servers' own lines take their place, and warns if a filter
// can match nothing in such logs.
func (x *timelineRequest) dropSilent(found *timelineResult, all *timeline.Timelines, f timeline.Filter) {
	isSilent := func(t model.Transcript) bool { return len(t.Passages) == 0 && len(t.Proposals) == 0 }
	if len(found.sayings) > 0 {
		found.transcripts = slices.DeleteFunc(found.transcripts, isSilent)
	}

	isMatched := slices.ContainsFunc(found.transcripts, func(t model.Transcript) bool { return !isSilent(t) }) ||
		slices.ContainsFunc(found.view.Parts, func(p report.TimelinePart) bool { return len(p.Links) > 0 })
	if selectsMessages(f) && !isMatched && len(all.Speakers())+len(all.Answers()) > 0 {
		fmt.Fprintln(x.warnings,
			"raftdiag: warning: these logs contain no messages or proposals to filter (hint: omit --index, --from and --to to list their events)")
	}
}
