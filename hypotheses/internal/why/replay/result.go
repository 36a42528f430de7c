package replay

import (
	"cmp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/rules"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// mostListed is how many deviations a report has, apart from violations.
const mostListed = 10

// A Result is what the replay of a group found.
type Result struct {
	model.Replay
	Violations []model.Violation
	Roles      map[string]model.Role // at the end of the trace, by node
	// Stall is the incident that the first deviation causes. It is nil for damage and for a panic.
	Stall      *check.Result
	StallBasis model.Basis // that of its deviation
	// Ending is set for a failed test.
	Ending Ending
}

// Judge replays a group whose [Profile] is replayable, and explains why its test failed. Outside a test the run is not known
// to have failed, so Judge explains only the failure point stuckAt, which may be nil.
func Judge(lives []*timeline.Timeline, o check.Options, stuckAt *catalogue.Hypothesis) *Result {
	result := &Result{Replay: model.Replay{Deviations: []model.Deviation{}}, Roles: map[string]model.Role{}}
	if f := o.Failure; f != nil && f.IsPanic {
		result.addPanic(f)
	}

	traces := splitRuns(lives, o.Test)
	for i, t := range slices.Backward(traces) {
		r := newReplay(t, o)
		if i == len(traces)-1 && o.Test == model.TestFailed {
			result.addFailure(r)
			continue
		}
		r.run(nil)
		all := r.listDeviations()
		f := failure{}
		if i == len(traces)-1 && stuckAt != nil {
			f = r.explainStall(generic.Filter(all, func(d *deviation) bool { return d.rule.Point == stuckAt }), r.now-longestWait)
		}
		result.add(r, r.rank(all, f))
	}
	return result
}

// addFailure replays the cluster with which a test failed.
func (result *Result) addFailure(r *replay) {
	p := &progress{r: r}
	r.run(p.observe)
	p.conclude()

	all := r.listDeviations()
	result.Ending = r.ending()
	result.Replay.Ending = r.describeEnding(p)
	result.add(r, r.rank(all, r.explainFailure(all, p)))

	// Without a cause, the trace may still clear Raft, or show where a write is stuck.
	if !result.IsExplained() {
		result.Agreed = uint64(max(r.logged(r.findAgreed(all, p)), 0))
		if d := r.findStuckWrite(all); d != nil {
			x := ranked{deviation: d, effect: d, stall: rules.StuckWrite}
			result.Stall, result.StallBasis = r.describeStall(x, new(r.report(x)), r.watch(d)), r.findBasis(d)
		}
	}

	result.addStacks(r, p)
}

func (result *Result) addPanic(f *model.TestFailure) {
	message := strings.TrimSuffix(strings.TrimPrefix(f.Message, "panic: "), ".")
	result.Deviations = append(result.Deviations, model.Deviation{
		Rule:     rules.Panic.Name,
		Basis:    model.ObservedBasis,
		Parts:    []string{string(rules.PanicPart)},
		Nodes:    []string{},
		Count:    1,
		Must:     true,
		Explains: true,
		Location: cloneLocation(f.Location),
		Proof:    []model.Quote{f.Shown},
		Summary:  "The process panicked: " + message + ".",
		NextStep: rules.Panic.NextStep(),
	})
}

// add takes the replay of one run, with its ranked deviations. Later runs come first.
func (result *Result) add(r *replay, best []ranked) {
	result.Untraced = r.untraced
	result.IsIncomplete = result.IsIncomplete || r.isIncomplete
	for _, n := range r.nodes {
		if _, isOfLaterRun := result.Roles[n.name]; n.isTraced && !isOfLaterRun {
			result.Roles[n.name] = r.roleOf(n)
		}
	}

	for _, x := range best {
		violation := r.findViolation(x)
		if violation == nil && len(result.Deviations) >= mostListed {
			continue
		}

		d := r.report(x)
		if violation != nil {
			d.Unsafe = x.rule.IsUnsafe
			result.addViolation(r, violation)
		}

		result.Deviations = append(result.Deviations, d)
		if len(result.Deviations) == 1 {
			result.addHeadline(r, x, &d)
		}
	}
}

// addHeadline adds the scene and the stall of the first deviation. Beside a failure that it does not explain, only a safety
// violation is the headline.
func (result *Result) addHeadline(r *replay, x ranked, d *model.Deviation) {
	hasFailed := r.options.Test == model.TestFailed
	isHeadline := x.explains || r.isUnsafe(x.effect) || r.isViolation(x.effect) && !hasFailed
	if !isHeadline {
		return
	}

	w := r.watch(x.deviation)
	result.Scene = &w.Scene
	if x.stall != 0 {
		result.Stall, result.StallBasis = r.describeStall(x, d, w), d.Basis
	}
}

// findViolation returns an occurrence in the group of x that is a proven violation, or nil.
func (r *replay) findViolation(x ranked) *deviation {
	for _, d := range append([]*deviation{x.deviation}, r.found[x.rule]...) {
		if d.group == x.group && r.isViolation(d) {
			return d
		}
	}
	return nil
}

func (result *Result) addViolation(r *replay, d *deviation) {
	// The rival of these two rules is the candidate that got the vote, which did nothing wrong.
	nodes := nodeSet(0).with(d.node)
	if d.rival != nil && d.rule != rules.DoubleVote && d.rule != rules.VoteForgotten {
		nodes = nodes.with(d.rival)
	}

	result.Violations = append(result.Violations, model.Violation{
		Name:     d.rule.Violation,
		Nodes:    r.names(nodes),
		Unsafe:   d.rule.IsUnsafe,
		Summary:  r.word(d, d.node.name).Clause(),
		Evidence: r.quoteProof(d),
		Remedy:   cmp.Or(d.step, d.rule.NextStep()),
	})
}

// findBasis returns how the lines of a deviation support it.
func (r *replay) findBasis(d *deviation) model.Basis {
	switch {
	case r.isIncomplete && !r.isViolation(d):
		return model.InferredBasis
	case d.rule.IsOmission || d.owesLine():
		return d.absence.Basis()
	}
	return model.ProvenBasis
}

// wordGroup returns the wording of d, with all the nodes of its group of which the same is true.
func (r *replay) wordGroup(d *deviation) say.Wording {
	own := r.word(d, d.node.name)
	alike := nodeSet(0).with(d.node)
	for _, o := range r.found[d.rule] {
		if o.group == d.group && !alike.has(o.node) && r.word(o, d.node.name).IsLike(own) {
			alike = alike.with(o.node)
		}
	}
	return r.word(d, r.names(alike)...)
}

func (r *replay) report(x ranked) model.Deviation {
	d, rule := x.deviation, x.rule
	out := model.Deviation{
		Rule:     rule.Name,
		Basis:    r.findBasis(d),
		Parts:    []string{string(d.mainPart())},
		Node:     d.node.name,
		Nodes:    r.names(d.group.nodes),
		Count:    d.group.count,
		Must:     rule.IsMust,
		Explains: x.explains,
		Location: cloneLocation(r.locate(d)),
		Proof:    r.quoteProof(d),
		Summary:  r.wordGroup(d).Sentence(),
		NextStep: cmp.Or(d.step, rule.NextStep()),
	}

	if x.explains {
		out.Certainty = x.certainty
	}
	if d.also != "" && d.also != d.mainPart() {
		out.Parts = append(out.Parts, string(d.also))
	}
	if first := d.group.first; r.isViolation(first) && !r.word(first, d.node.name).IsLike(r.word(d, d.node.name)) {
		out.Earlier = r.word(first, first.node.name).Sentence()
	}

	// The cause of a rule with a failure point describes a stall, and does not fit damage.
	ownCause := textIf(rule.Point == nil || x.stall != 0, rule.Cause)
	effectCause := textIf(x.effect != d, x.effect.rule.Cause)
	if cause := cmp.Or(ownCause, effectCause); cause != "" {
		out.Cause = &cause
	}
	return out
}

func (d *deviation) mainPart() rules.Part { return cmp.Or(d.part, d.rule.Part) }

// names returns the names of some nodes, numbers in their numeric order.
func (r *replay) names(s nodeSet) (names []string) {
	for _, n := range generic.Filter(r.nodes, s.has) {
		names = append(names, n.name)
	}
	slices.SortFunc(names, compareNames)
	return names
}

// logged returns an index as the program counts.
func (r *replay) logged(i index) int64 { return r.lanes[0].Logged(i) }

func compareNames(a, b string) int { return cmp.Or(len(a)-len(b), cmp.Compare(a, b)) }

// locate returns the code that acted, or that should have. It is nil if the trace does not say.
func (r *replay) locate(d *deviation) *model.Location {
	if d.rule.IsOmission && !d.site.OK() {
		return cmp.Or(r.tracer.Sites[string(d.mainPart())], r.lastSites[d.mainPart()])
	}
	if at := cmp.Or(d.site, d.at); at.OK() {
		return at.Event().Trace.Site
	}
	return nil
}

func cloneLocation(l *model.Location) *model.Location {
	if l == nil {
		return nil
	}
	return new(*l)
}

// quoteProof returns the lines that prove a deviation, in the order of the trace.
func (r *replay) quoteProof(d *deviation) []model.Quote {
	quotes := []model.Quote{}
	for _, l := range d.listLines() {
		e := l.Event()
		q := model.Quote{Source: e.Pos.Source, Line: e.Pos.Line, Node: r.NodeName(e.Node), Time: generic.Deref(phrase.Stamp(e.Time)),
			Says: textIf(l == d.because && l != d.at, d.rule.Proof)}
		if r.options.Text != nil {
			q.Text = r.options.Text(e.Pos)
		}
		quotes = append(quotes, q)
	}
	return quotes
}
