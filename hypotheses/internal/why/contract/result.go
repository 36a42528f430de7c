package contract

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/shows"
	"github.com/raftdiag/raftdiag/internal/catalog/rule"
	"github.com/raftdiag/raftdiag/internal/trace/calltrace"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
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

	names   model.NodeNames
	found   []*deviation
	byPlace map[place]*deviation

	progress   check.Progress // without its obligations
	owed       []obligation
	hasElected bool
	isStaged   bool // the program forged a message or a leader, as tests of a library do
}

// NodeName implements [model.Namer].
func (r *Result) NodeName(id model.NodeID) string { return r.names.NodeName(id) }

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
	lacking map[nodeID]shows.MissingCall // on each of its nodes, if it is an omission
}

type occurrence struct {
	rule    *libraryRule
	level   level
	node    nodeID
	at      *call
	values  values
	proof   []*call           // besides the calls of its values; may contain nil
	missing shows.MissingCall // if it is an omission
	blockage

	// These are of its deviation.
	reach     *check.Reach
	missingOn map[nodeID]shows.MissingCall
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
	o.reach, o.missingOn = &d.touches, d.lacking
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
		d = &deviation{lacking: map[nodeID]shows.MissingCall{}}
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

// Describe returns the deviations and the progress of the cluster, or nil if the library's contract is not known. lives are its
// timelines.
func (r *Result) Describe(lives []*timeline.Timeline, o check.Options) *check.Calls {
	library := cmp.Or(model.System(r.Library), model.RaftRs) // only the creation of a node names it
	if Rules(library) == nil {
		return nil
	}

	out := &check.Calls{Contract: library, Names: r.names,
		Leads: r.listLeads(library, lives, o), Progress: r.describeProgress(library, lives, o),
		IsIncomplete: r.IsWindow || r.IsHeadless || r.Gap != nil, IsAmongTests: r.IsAmongTests, MayBeNew: r.IsRestartedEmpty}
	if r.Gap != nil {
		out.Cut = &model.Where{Source: r.Gap.Pos.Source, Line: r.Gap.Pos.Line}
		out.IsAtLimit = r.Gap.IsAtLimit
	}
	return out
}

func (r *Result) listLeads(library model.System, lives []*timeline.Timeline, o check.Options) (leads []check.Lead) {
	for _, d := range slices.SortedStableFunc(slices.Values(r.found), func(a, b *deviation) int { return a.rank() - b.rank() }) {
		lead := d.newLead(r, library, lives, o.Text)
		lead.StopsWrites = r.stopsWrites(d)
		lead.MayBeUnsafe = d.rule.IsUnsafe && d.level == hint && !r.isStaged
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

func (r *Result) describeProgress(library model.System, lives []*timeline.Timeline, o check.Options) check.Progress {
	p := r.progress
	for _, x := range r.owed {
		if owed, isOwed := x.describe(r, library, lives, o.Text); isOwed {
			p.Owed = append(p.Owed, owed)
		}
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

// findBasis returns how the calls of a deviation support it.
func (d *deviation) findBasis(lives []*timeline.Timeline) model.Basis {
	_, hasError := d.values["error"]
	isInStacks := slices.Contains([]string{loopBlocked.Name, callbackBlocked.Name, notifyUnread.Name}, d.rule.Name)

	switch {
	case d.missing.Due != nil:
		return d.missing.Prove(lives).Basis()
	case d.level == hint:
		return model.InferredBasis
	case d.at.Panic != "", hasError, isInStacks:
		return model.ObservedBasis
	}
	return model.ProvenBasis
}

func (d *deviation) newLead(namer model.Namer, library model.System, lives []*timeline.Timeline, text lineText) check.Lead {
	lead := check.Lead{Deviation: d.report(namer, library, text), Reach: d.touches, MayStall: d.rule.mayStall}
	lead.Basis, lead.IsBrief = d.findBasis(lives), d.rule.isBrief

	w := say.Wording{Template: d.rule.Says, Fallback: "{Node} broke the rule to " + d.rule.Title, Library: library,
		Nodes: say.NodeNames(namer, d.node), Values: d.values}
	nodes := d.nodes

	switch {
	case lead.Basis == model.AbsentBasis:
		nodes = generic.Filter(nodes, func(id nodeID) bool {
			other, isOmission := d.lacking[id]
			return id == d.node || !isOmission || other.Prove(lives).OK()
		})
	case d.missing.Due != nil: // it may be a suspect, but nothing can establish it as the cause
		w, nodes = d.wordUnproven(namer, library), []nodeID{d.node}
		lead.Level, lead.Effect = model.HintLevel, check.OtherEffect
	}

	lead.Nodes, lead.Summary, lead.Clause = say.NodeNames(namer, nodes...), w.Sentence(), w.Clause()
	return lead
}

// report returns the parts of a deviation that do not depend on its basis.
func (d *deviation) report(namer model.Namer, library model.System, text lineText) model.Deviation {
	r := d.rule
	out := model.Deviation{
		Rule:     r.Name,
		Parts:    []string{string(r.Part)},
		Node:     namer.NodeName(d.node),
		Count:    d.count,
		Must:     r.IsMust,
		Unsafe:   d.isUnsafe(),
		Level:    levelNames[d.level],
		IsNear:   r.isNear,
		Call:     rule.Facts{Library: library}.Fill(cmp.Or(r.call, method(d.at))),
		NextStep: r.NextStep(library),
		Proof:    quoteCalls(namer, slices.Concat(d.proof, d.values.Calls(r.Says)), text),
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

// lineText returns the line at a position. It may be nil.
type lineText = func(model.Position) string

// quoteCalls returns some calls, which may be nil or repeated, in the order of the trace.
func quoteCalls(namer model.Namer, calls []*call, text lineText) (quotes []model.Quote) {
	calls = generic.Filter(calls, func(c *call) bool { return c != nil })
	slices.SortFunc(calls, func(a, b *call) int { return cmp.Or(cmp.Compare(a.Time, b.Time), cmp.Compare(a.Pos.Line, b.Pos.Line)) })

	// A call may also be there as a copy with another location.
	for _, c := range slices.CompactFunc(calls, func(a, b *call) bool { return a.Pos == b.Pos }) {
		quotes = append(quotes, say.QuoteCall(namer, c, c.Instance.ID, text))
	}
	return quotes
}
