package contract

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/internal/calltrace"
	"github.com/raftdiag/raftdiag/internal/phrase"
)

// mostListed is how many deviations a report has, apart from violations.
const mostListed = 10

// A level is a [raftdiag.DeviationLevel], the gravest first.
type level int

const (
	fault level = iota
	latent
	hint
)

var levelNames = [...]raftdiag.DeviationLevel{raftdiag.FaultLevel, raftdiag.LatentLevel, raftdiag.HintLevel}

func faultIf(isHarmful bool, otherwise level) level {
	if isHarmful {
		return fault
	}
	return otherwise
}

// A Result is what the calls of one cluster show.
type Result struct {
	*calltrace.Cluster
	IsLeaderless bool // it was bootstrapped, and no node ever knew a leader

	found   []*deviation
	byPlace map[place]*deviation
}

type place struct {
	rule, call string
	site       *raftdiag.Location
}

// A deviation is one rule that was broken at one place. It describes the first of the gravest occurrences.
type deviation struct {
	occurrence
	nodes []nodeID
	count int
}

type occurrence struct {
	rule  *Rule
	level level
	node  nodeID
	at    *call
	args  []any
	proof []*call // may contain nil
	blockage
}

// deviate records that n broke a rule. at gives the location, and args fill in the rule's sentence.
func (n *node) deviate(rule *Rule, l level, at *call, args ...any) *occurrence {
	g, o := n.cluster, occurrence{rule: n.worded(rule), level: l, node: n.ID, at: at, args: args, proof: []*call{at}}
	// Without the start of the trace, the call that seems to be missing may have come before it.
	if g.IsHeadless && !rule.isDirect {
		return &o
	}
	// The instances may be of different clusters, which need not agree.
	if g.IsGuessed && rule.isOfPeers && at.Panic == "" {
		o.level = hint
	}
	key := place{rule.Name, rule.call, at.Site}
	if rule.Name == notTaken.Name { // its location is whichever accessor was called last
		key.site = nil
	}
	d := g.byPlace[key]
	if d == nil {
		d = &deviation{}
		g.byPlace[key], g.found = d, append(g.found, d)
	}
	if d.count++; !slices.Contains(d.nodes, n.ID) {
		d.nodes = append(d.nodes, n.ID)
	}
	if d.count > 1 && o.rank() >= d.rank() {
		return &o
	}
	d.occurrence = o
	return &d.occurrence
}

// because adds calls to the proof.
func (o *occurrence) because(calls ...*call) { o.proof = append(o.proof, calls...) }

// only replaces the proof, where the call that gives the location proves nothing.
func (o *occurrence) only(calls ...*call) { o.proof = calls }

var rankedRules = slices.Concat(HashicorpRules, Rules)

// rank orders faults first, then what can stop writes, then the rest; each by level, and causes before effects.
func (o *occurrence) rank() int {
	class := int(o.level)
	if o.level != fault && !o.rule.mayStall {
		class += len(levelNames)
	}
	return class*len(rankedRules) + slices.IndexFunc(rankedRules, func(r *Rule) bool { return r.Name == o.rule.Name })
}

// Report returns the deviations, best first, or nil if the library's contract is not known.
// Hints are listed only if the run has failed. A passing test may skip steps on purpose, so its faults become hints,
// unless they have led to a safety violation.
func (r *Result) Report(o check.Options, hasFailed bool) *raftdiag.Replay {
	library := cmp.Or(raftdiag.System(r.Library), raftdiag.RaftRs) // only the creation of a node names it
	if libraries[library] == nil {
		return nil
	}
	out := &raftdiag.Replay{Deviations: []raftdiag.Deviation{}, Contract: string(library), IsIncomplete: r.IsHeadless || r.Gap != nil}
	if r.Gap != nil {
		out.Cut = &raftdiag.Where{Source: r.Gap.Pos.Source, Line: r.Gap.Pos.Line}
	}
	isSafe := !slices.ContainsFunc(r.found, (*deviation).isUnsafe)
	isExcused := isSafe && o.Test == raftdiag.TestPassed
	// The trace does not say which of its tests failed, and this one may break the rule on purpose.
	mayHavePassed := isSafe && o.Test == raftdiag.NoTest && r.IsAmongTests
	for _, d := range slices.SortedStableFunc(slices.Values(r.found), func(a, b *deviation) int { return a.rank() - b.rank() }) {
		if d.level == hint && !hasFailed || len(out.Deviations) >= mostListed && !d.isUnsafe() {
			continue
		}
		x := d.report(library, o)
		if x.IsSuspect = hasFailed && d.level != fault && d.rule.mayStall; isExcused {
			x.Level, x.Explains = raftdiag.HintLevel, false
		} else if x.Explains && mayHavePassed {
			x.Explains, x.IsSuspect = false, true
		}
		out.Deviations = append(out.Deviations, x)
	}
	return out
}

// HasSilentStall reports whether a hint can stop writes without any stuck entry, so that H1 to H5 find nothing.
func (r *Result) HasSilentStall() bool {
	return r.Library == string(raftdiag.EtcdRaft) && slices.ContainsFunc(r.found, func(d *deviation) bool {
		return slices.Contains([]*Rule{noVoters, confNotApplied, separateGroups, proposalsLost}, d.rule)
	})
}

func (d *deviation) isUnsafe() bool { return d.rule.IsUnsafe && d.level == fault }

func (d *deviation) report(library raftdiag.System, o check.Options) raftdiag.Deviation {
	rule, words := d.rule, libraries[library]
	says := strings.Join(strings.Fields(words.Replace(fmt.Sprintf(rule.says, d.args...))), " ") // a panic may have several lines
	out := raftdiag.Deviation{Rule: rule.Name, Parts: []string{rule.Part}, Node: d.node.String(), Must: rule.IsMust, Count: d.count,
		Unsafe: d.isUnsafe(), Explains: d.level == fault, Level: levelNames[d.level], IsNear: rule.isNear,
		Call: words.Replace(cmp.Or(rule.call, method(d.at))), NextStep: rule.NextStep(library),
		Summary: phrase.Subject([]string{d.node.String()}) + " " + strings.TrimSuffix(says, ".") + "."}
	if d.at.Site != nil {
		out.Location = new(*d.at.Site)
	}
	d.blockage.addTo(&out)
	if d.at.Panic != "" && rule.Part != libraryPanic.Part {
		out.Parts = append(out.Parts, libraryPanic.Part)
	}
	if rule.cause != "" {
		out.Cause = new(rule.cause)
	}
	for _, id := range slices.Sorted(slices.Values(d.nodes)) {
		out.Nodes = append(out.Nodes, id.String())
	}
	proof := slices.DeleteFunc(slices.Clone(d.proof), func(c *call) bool { return c == nil })
	slices.SortFunc(proof, func(a, b *call) int { return cmp.Or(cmp.Compare(a.Time, b.Time), cmp.Compare(a.Pos.Line, b.Pos.Line)) })
	for _, c := range slices.Compact(proof) {
		q := raftdiag.Quote{Source: c.Pos.Source, Line: c.Pos.Line, Node: c.Instance.ID.String(), Time: c.Time.String()}
		if o.Text != nil {
			q.Text = o.Text(c.Pos)
		}
		out.Proof = append(out.Proof, q)
	}
	return out
}
