package contract

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/catalog/rule"
	"github.com/raftdiag/raftdiag/internal/trace/calltrace"
	"github.com/raftdiag/raftdiag/model"
)

// A level is a [model.DeviationLevel], the gravest first.
type level int

const (
	fault level = iota
	latent
	hint
)

var levelNames = [...]model.DeviationLevel{model.FaultLevel, model.LatentLevel, model.HintLevel}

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

	progress   check.Progress // without its obligations
	owed       []obligation
	hasElected bool
}

type place struct {
	rule, call  string
	site        *model.Location
	messageType model.MessageType
}

// A deviation is one rule that was broken at one place. It describes the first of the gravest occurrences.
type deviation struct {
	occurrence
	nodes   []nodeID
	count   int
	touches check.Reach
}

type occurrence struct {
	rule   *libraryRule
	level  level
	node   nodeID
	at     *call
	values values
	proof  []*call      // may contain nil
	reach  *check.Reach // of its deviation
	blockage
}

// deviate records that n broke a rule. at gives the location, and v fills in the rule's sentence.
func (n *node) deviate(r *libraryRule, l level, at *call, v values) *occurrence {
	g := n.cluster
	o := occurrence{rule: n.worded(r), level: l, node: n.ID, at: at, values: v, proof: []*call{at}}

	// Without the start of the trace, the call that seems to be missing may have come before it.
	if g.IsHeadless && !r.isDirect || g.IsWindow && r.needsStart && at.Panic == "" {
		o.reach = &check.Reach{}
		return &o
	}

	// The checkpoint of a loop has the line that created the node, and not that of its last call.
	if at.IsCheckpoint && at.Op == calltrace.New && !n.IsHashicorp() {
		o.at = new(*at)
		o.at.Site = nil
	}

	// The instances may be of different clusters, which need not agree.
	if g.IsGuessed && r.isOfPeers && at.Panic == "" {
		o.level = hint
	}

	d := g.deviationAt(r, at.Site)
	d.count++
	if !slices.Contains(d.nodes, n.ID) {
		d.nodes = append(d.nodes, n.ID)
	}
	o.reach = &d.touches
	d.extendReach(n, &o)

	// Only the first of the gravest occurrences is reported. The caller may still add to the reach of any other.
	if d.count > 1 && o.rank() >= d.rank() {
		return &o
	}
	d.occurrence = o
	return &d.occurrence
}

// deviationAt returns the deviation from a rule at a site, which it creates on first use.
func (r *Result) deviationAt(broken *libraryRule, site *model.Location) *deviation {
	key := place{rule: broken.Name, call: broken.call, site: site, messageType: broken.messageType}
	if broken.Name == notTaken.Name { // its location is whichever accessor was called last
		key.site = nil
	}

	d := r.byPlace[key]
	if d == nil {
		d = &deviation{}
		r.byPlace[key] = d
		r.found = append(r.found, d)
	}
	return d
}

// AddWindow adds the safety violations of another window of the trace. If the same write has waited since then, it also adds the
// faults, apart from a stopped loop: that would show in r unless it has resumed.
func (r *Result) AddWindow(other *Result, isSameStall bool) {
	for _, d := range other.found {
		mayLast := isSameStall && d.level == fault && d.touches.Effect != check.StopsLoop
		isKnown := slices.ContainsFunc(r.found, func(o *deviation) bool { return o.rule.Name == d.rule.Name && o.level == fault })
		if (d.isUnsafe() || mayLast) && !isKnown {
			r.found = append(r.found, d)
		}
	}
}

// because adds calls to the proof.
func (o *occurrence) because(calls ...*call) { o.proof = append(o.proof, calls...) }

// only replaces the proof, where the call that gives the location proves nothing.
func (o *occurrence) only(calls ...*call) { o.proof = calls }

var rankedRules = slices.Concat(hashicorpRules, readyRules)

// rank orders faults first, then what can stop writes, then the rest; each by level, and causes before effects.
func (o *occurrence) rank() int {
	class := int(o.level)
	if o.level != fault && !o.rule.mayStall {
		class += len(levelNames)
	}
	return class*len(rankedRules) + slices.IndexFunc(rankedRules, func(r *libraryRule) bool { return r.Name == o.rule.Name })
}

// Describe returns the deviations and the progress of the cluster, or nil if the library's contract is not known.
func (r *Result) Describe(o check.Options) *check.Calls {
	library := cmp.Or(model.System(r.Library), model.RaftRs) // only the creation of a node names it
	if Rules(library) == nil {
		return nil
	}

	out := &check.Calls{Contract: library, Leads: r.listLeads(library, o), Progress: r.describeProgress(library, o),
		IsIncomplete: r.IsWindow || r.IsHeadless || r.Gap != nil, IsAmongTests: r.IsAmongTests, MayBeNew: r.IsRestartedEmpty}
	if r.Gap != nil {
		out.Cut = &model.Where{Source: r.Gap.Pos.Source, Line: r.Gap.Pos.Line}
		out.IsAtLimit = r.Gap.IsAtLimit
	}
	return out
}

func (r *Result) listLeads(library model.System, o check.Options) (leads []check.Lead) {
	for _, d := range slices.SortedStableFunc(slices.Values(r.found), func(a, b *deviation) int { return a.rank() - b.rank() }) {
		lead := check.Lead{Deviation: d.report(library, o), Reach: d.touches, MayStall: d.rule.mayStall}
		lead.StopsWrites = r.stopsWrites(d)
		lead.IsBrief = d.rule.isBrief
		lead.IsFatal = d.at.Panic != "" || hasPanickedWith(d.at, o.Failure)
		leads = append(leads, lead)
	}
	return leads
}

// stopsWrites covers the blocked callbacks of hashicorp/raft, where a window may not show the write that waits for them.
func (r *Result) stopsWrites(d *deviation) bool {
	if d.rule.Name != callbackBlocked.Name || d.level != fault {
		return false
	}
	return slices.Contains(d.nodes, r.progress.Leader) || d.at.Method == calltrace.StoreLogs && r.progress.LacksQuorumWithout(d.nodes)
}

// hasPanickedWith reports whether the error of c is in the message of a panic that followed at once.
func hasPanickedWith(c *call, f *model.TestFailure) bool {
	isLast := time.Duration(c.Instance.End-c.Time) <= firstElection
	return f != nil && f.IsPanic && c.Error != "" && strings.Contains(f.Message, c.Error) && isLast
}

func (r *Result) describeProgress(library model.System, o check.Options) check.Progress {
	p := r.progress
	for _, x := range r.owed {
		facts := rule.Facts{Library: library, Nodes: nameNodes(x.nodes), Values: values{"took": x.describeAge()}}
		maps.Copy(facts.Values, x.values)

		owed := check.Owed{Touched: x.nodes, Since: x.Time, IsOverdue: x.isOverdue}
		owed.Obligation = model.Obligation{
			Kind:    x.kind,
			Nodes:   facts.Nodes,
			Age:     x.age.Seconds(),
			Summary: facts.Fill(x.says),
			Proof:   []model.Quote{quote(x.call, o)},
		}
		p.Owed = append(p.Owed, owed)
	}
	return p
}

// HasSilentStall reports whether a hint can stop writes without any stuck entry, so that H1 to H5 find nothing.
func (r *Result) HasSilentStall() bool {
	return r.Library == string(model.EtcdRaft) && slices.ContainsFunc(r.found, func(d *deviation) bool {
		isSilent := slices.Contains([]string{noVoters.Name, confNotApplied.Name, separateGroups.Name}, d.rule.Name)
		losesProposals := d.rule.Name == neverStepped.Name && d.rule.messageType == model.MsgProp
		return d.rule.mayStall && (isSilent || losesProposals)
	})
}

func (d *deviation) isUnsafe() bool { return d.rule.IsUnsafe && d.level == fault }

// omissions are the rules that a missing call breaks.
var omissions = []*libraryRule{noAdvance, notAdvanced, loopStopped, readyHeld, notTaken, onlyBorrowed, noReady, noTick, tickGap,
	noPersistNotice, noAdvanceApply, confNotApplied, confNotReplayed, voterMissing, snapshotPending, noSnapshotReport, neverStepped,
	notBootstrapped}

// findBasis returns how the calls of a deviation support it.
func (d *deviation) findBasis() model.Basis {
	isBlocked := d.rule == loopBlocked || d.rule == callbackBlocked || d.rule == notifyUnread
	switch {
	case d.level == hint:
		return model.InferredBasis
	case d.at.Panic != "" || d.values["error"] != nil || isBlocked || d.rule == loopPanicked || d.rule == loopReturned:
		return model.ObservedBasis
	case slices.Contains(omissions, d.rule):
		return model.AbsentBasis
	}
	return model.ProvenBasis
}

func (d *deviation) report(library model.System, o check.Options) model.Deviation {
	r := d.rule
	facts := rule.Facts{Library: library, Nodes: []string{d.node.String()}, Values: d.values}
	out := model.Deviation{
		Rule:     r.Name,
		Basis:    d.findBasis(),
		Parts:    []string{string(r.Part)},
		Node:     d.node.String(),
		Nodes:    nameNodes(d.nodes),
		Count:    d.count,
		Must:     r.IsMust,
		Unsafe:   d.isUnsafe(),
		Level:    levelNames[d.level],
		IsNear:   r.isNear,
		Call:     facts.Fill(cmp.Or(r.call, method(d.at))),
		Summary:  r.Describe(facts),
		NextStep: r.NextStep(library),
		Proof:    d.quoteProof(o),
	}

	if d.at.Site != nil {
		out.Location = new(*d.at.Site)
	}
	d.blockage.addTo(&out)

	if d.at.Panic != "" && r.Part != libraryPanic.Part {
		out.Parts = append(out.Parts, string(libraryPanic.Part))
	}
	if r.Cause != "" {
		out.Cause = new(r.Cause)
	}
	return out
}

// quoteProof returns the calls that prove d, in the order of the trace.
func (d *deviation) quoteProof(o check.Options) (quotes []model.Quote) {
	proof := generic.Filter(d.proof, func(c *call) bool { return c != nil })
	slices.SortFunc(proof, func(a, b *call) int { return cmp.Or(cmp.Compare(a.Time, b.Time), cmp.Compare(a.Pos.Line, b.Pos.Line)) })

	for _, c := range slices.Compact(proof) {
		quotes = append(quotes, quote(c, o))
	}
	return quotes
}

func quote(c *call, o check.Options) model.Quote {
	q := model.Quote{Source: c.Pos.Source, Line: c.Pos.Line, Node: c.Instance.ID.String(), Time: c.Time.String()}
	if o.Text != nil {
		q.Text = o.Text(c.Pos)
	}
	return q
}

func nameNodes(ids []nodeID) (names []string) {
	for _, id := range slices.Sorted(slices.Values(ids)) {
		names = append(names, id.String())
	}
	return names
}
