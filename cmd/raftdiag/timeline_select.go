package main

import (
	"cmp"
	"maps"
	"slices"

	"github.com/spf13/pflag"

	library "github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/internal/base/process/exit"
	"github.com/raftdiag/raftdiag/internal/command/analysis"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report"
	"github.com/raftdiag/raftdiag/report/chart"
	"github.com/raftdiag/raftdiag/timeline"
)

// timelineExclusions lists the flags that cannot be combined with each flag that selects one key, write, exchange or term.
var timelineExclusions = []struct {
	flag   string
	others []string
}{
	{"key", []string{"line", "term", "slowest", "index", "columns", "full", "from", "to"}},
	{"line", []string{"slowest", "index", "columns", "full", "group", "from", "to", "since", "until"}},
	{"term", []string{"line", "slowest", "index", "columns", "full", "from", "to"}},
	{"slowest", []string{"index", "columns"}},
}

func checkSelection(flags *pflag.FlagSet) error {
	for _, x := range timelineExclusions {
		if k := slices.IndexFunc(x.others, flags.Changed); flags.Changed(x.flag) && k >= 0 {
			return exit.Usagef("--%s cannot be combined with --%s", x.flag, x.others[k])
		}
	}
	return nil
}

// selectLine looks up the line of --line, and selects its group and its entry. It returns nil without that flag.
func (x *timelineRequest) selectLine(logs *analysis.Logs) (*library.Line, error) {
	if x.line.IsZero() {
		return nil, nil
	}

	line, err := logs.FindLine(x.line)
	if err != nil {
		return nil, exit.Usagef("--line: %s", report.Safe(err.Error()))
	}
	x.query.Groups, x.index = []string{line.Life.Group}, line.Index
	return line, nil
}

// newSceneResult returns the result for a term, a line or a key of a group.
func newSceneResult(life *timeline.Timeline, view *report.SceneView) *timelineResult {
	t := model.Transcript{Group: life.Group, Names: life.Names, Election: view.Election, Scene: view.Scene,
		Passages: []model.Passage{}, Proposals: []model.ProposalPath{}, Clocks: []model.ClockRow{}, Notes: []string{}}
	return &timelineResult{transcripts: []model.Transcript{t}, scenes: []*report.SceneView{view}}
}

// describeLine returns the result for a line that belongs to no entry.
func describeLine(logs *analysis.Logs, rep *model.Report, line *library.Line, showsPayloads bool) *timelineResult {
	found := newSceneResult(line.Life, logs.DescribeLine(rep, line, showsPayloads))
	if line.Exchange == nil {
		return found
	}

	t := &found.transcripts[0]
	t.Exchange = line.Exchange
	for _, p := range []*model.Passage{line.Exchange.Request, line.Exchange.Response} {
		if p != nil {
			t.Passages = append(t.Passages, *p)
		}
	}
	return found
}

// describeTerm returns the result for --term.
func (x *timelineRequest) describeTerm(logs *analysis.Logs, rep *model.Report, groups [][]*timeline.Timeline) (*timelineResult, error) {
	if len(groups) > 1 || x.ofTests != nil {
		return nil, exit.Usagef("--term needs the lines of one cluster (hint: choose one group or test run with --group)")
	}

	lives := slices.Concat(groups...)
	view, err := logs.DescribeTerm(rep, lives, x.term)
	if err != nil {
		return nil, exit.Usagef("--term: %w", err)
	}
	return newSceneResult(lives[0], view), nil
}

// describeKey returns the result for --key.
func (x *timelineRequest) describeKey(logs *analysis.Logs, rep *model.Report, groups [][]*timeline.Timeline,
	f timeline.Filter) (*timelineResult, error) {
	// Among several groups, any may have taken the write.
	life, lives := &timeline.Timeline{}, []*timeline.Timeline(nil)
	if len(logs.Timelines.Groups()) == 1 && len(groups[0]) > 0 {
		life, lives = groups[0][0], groups[0]
	}

	view, err := logs.DescribeKey(rep, lives, x.key, f)
	if err != nil {
		return nil, exit.Usagef("--key: %s", report.Safe(err.Error()))
	}
	return newSceneResult(life, view), nil
}

// parseTopics returns the topics with some names, or 0 for none.
func parseTopics(names []string) (topics chart.Topics, err error) {
	for _, name := range names {
		t, ok := chart.TopicByName(name)
		if !ok {
			hint := cmp.Or(didYouMean(name, chart.TopicNames()), " (hint: choose from "+quoteFirstFew(chart.TopicNames())+")")
			return 0, exit.Usagef("unknown topic %q%s", name, hint)
		}
		topics |= t
	}
	return topics, nil
}

// describeAll returns the result for --columns: a scene for each group. A line of a server without a group appears in every one.
func (x *timelineRequest) describeAll(logs *analysis.Logs, rep *model.Report, groups [][]*timeline.Timeline, f timeline.Filter,
	names model.NodeNames) *timelineResult {
	livesOf, chosen := map[string][]*timeline.Timeline{}, slices.Clone(x.query.Groups)
	for _, group := range buildListings(logs, groups) {
		for _, t := range group.lives {
			livesOf[t.Group] = group.lives
		}
	}
	if len(logs.Timelines.Groups()) > 1 {
		chosen = slices.Collect(maps.Keys(livesOf))
	}

	sayings := listSayings(logs.Timelines, chosen, f)
	for _, s := range sayings {
		if name := s.Event.Group; name != "" || len(livesOf) == 0 {
			livesOf[name] = slices.Clip(livesOf[name])
		}
	}
	if len(livesOf) == 0 {
		livesOf[""] = nil
	}

	found := &timelineResult{names: names}
	for _, name := range slices.Sorted(maps.Keys(livesOf)) {
		own := slices.DeleteFunc(slices.Clone(sayings), func(s model.Saying) bool { return s.Event.Group != "" && s.Event.Group != name })
		selection := chart.Selection{Topics: x.topics, Since: f.Since, Until: f.Until}
		found.scenes = append(found.scenes, logs.DescribeAll(rep, name, livesOf[name], own, selection))
	}
	return found
}

// selectSlowest selects the entry of the slowest write in the time range of f, and returns its life with a line that introduces it.
func (x *timelineRequest) selectSlowest(lives []*timeline.Timeline, f timeline.Filter) (*timeline.Timeline, string, error) {
	w, life, count := library.SlowestWrite(lives, f)
	if w == nil {
		return nil, "", exit.Usagef("--slowest: %w", library.ErrNoTimedWrite)
	}

	x.index = w.Index
	return life, report.IntroduceSlowest(count), nil
}
