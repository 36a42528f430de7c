package contract

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/internal/phrase"
	"github.com/raftdiag/raftdiag/internal/trace/calltrace"
)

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

	progress   check.Progress // without its obligations
	owed       []obligation
	hasElected bool
}

type place struct {
	rule, call string
	site       *raftdiag.Location
	subject    raftdiag.MessageType
}

// A deviation is one rule that was broken at one place. It describes the first of the gravest occurrences.
type deviation struct {
	occurrence
	nodes   []nodeID
	count   int
	touches check.Reach
}

type occurrence struct {
	rule  *Rule
	level level
	node  nodeID
	at    *call
	args  []any
	proof []*call      // may contain nil
	reach *check.Reach // of its deviation
	blockage
}

// deviate records that n broke a rule. at gives the location, and args fill in the rule's sentence.
func (n *node) deviate(rule *Rule, l level, at *call, args ...any) *occurrence {
	g, o := n.cluster, occurrence{rule: n.worded(rule), level: l, node: n.ID, at: at, args: args, proof: []*call{at}}
	// Without the start of the trace, the call that seems to be missing may have come before it.
	if g.IsHeadless && !rule.isDirect {
		o.reach = &check.Reach{}
		return &o
	}
	// The instances may be of different clusters, which need not agree.
	if g.IsGuessed && rule.isOfPeers && at.Panic == "" {
		o.level = hint
	}
	key := place{rule.Name, rule.call, at.Site, rule.subject}
	if rule.Name == notTaken.Name { // its location is whichever accessor was called last
		key.site = nil
	}
	d := g.byPlace[key]
	if d == nil {
		d = &deviation{}
		g.byPlace[key], g.found = d, append(g.found, d)
	}

	d.count++
	if !slices.Contains(d.nodes, n.ID) {
		d.nodes = append(d.nodes, n.ID)
	}
	o.reach = &d.touches
	d.extendReach(n, &o)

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

// Describe returns the deviations and the progress of the cluster, or nil if the library's contract is not known.
func (r *Result) Describe(o check.Options) *check.Calls {
	library := cmp.Or(raftdiag.System(r.Library), raftdiag.RaftRs) // only the creation of a node names it
	if libraries[library] == nil {
		return nil
	}

	out := &check.Calls{Contract: library, Leads: r.listLeads(library, o), Progress: r.describeProgress(library, o),
		IsIncomplete: r.IsHeadless || r.Gap != nil, IsAmongTests: r.IsAmongTests, MayBeNew: r.IsRestartedEmpty}
	if r.Gap != nil {
		out.Cut = &raftdiag.Where{Source: r.Gap.Pos.Source, Line: r.Gap.Pos.Line}
		out.IsAtLimit = r.Gap.IsAtLimit
	}
	return out
}

func (r *Result) listLeads(library raftdiag.System, o check.Options) (leads []check.Lead) {
	for _, d := range slices.SortedStableFunc(slices.Values(r.found), func(a, b *deviation) int { return a.rank() - b.rank() }) {
		lead := check.Lead{Deviation: d.report(library, o), Reach: d.touches, MayStall: d.rule.mayStall}
		lead.IsBrief = d.rule.isBrief
		lead.IsFatal = d.at.Panic != "" || hasPanickedWith(d.at, o.Failure)
		leads = append(leads, lead)
	}
	return leads
}

// hasPanickedWith reports whether the error of c is in the message of a panic that followed at once.
func hasPanickedWith(c *call, f *raftdiag.TestFailure) bool {
	isLast := time.Duration(c.Instance.End-c.Time) <= firstElection
	return f != nil && f.IsPanic && c.Error != "" && strings.Contains(f.Message, c.Error) && isLast
}

func (r *Result) describeProgress(library raftdiag.System, o check.Options) check.Progress {
	p, words := r.progress, libraries[library]
	for _, x := range r.owed {
		values := phrase.Values{Nodes: nameNodes(x.nodes)}
		owed := check.Owed{Touched: x.nodes, Since: x.Time, IsOverdue: x.isOverdue}
		owed.Obligation = raftdiag.Obligation{Kind: x.kind, Nodes: values.Nodes, Age: x.age.Seconds(),
			Summary: values.Fill(words.Replace(strings.Replace(x.says, "{took}", x.describeAge(), 1))), Proof: []raftdiag.Quote{quote(x.call, o)}}
		p.Owed = append(p.Owed, owed)
	}
	return p
}

// HasSilentStall reports whether a hint can stop writes without any stuck entry, so that H1 to H5 find nothing.
func (r *Result) HasSilentStall() bool {
	return r.Library == string(raftdiag.EtcdRaft) && slices.ContainsFunc(r.found, func(d *deviation) bool {
		isSilent := slices.Contains([]string{noVoters.Name, confNotApplied.Name, separateGroups.Name}, d.rule.Name)
		return d.rule.mayStall && (isSilent || d.rule.Name == neverStepped.Name && d.rule.subject == raftdiag.MsgProp)
	})
}

func (d *deviation) isUnsafe() bool { return d.rule.IsUnsafe && d.level == fault }

func (d *deviation) report(library raftdiag.System, o check.Options) raftdiag.Deviation {
	rule, words := d.rule, libraries[library]
	says := strings.Join(strings.Fields(words.Replace(fmt.Sprintf(rule.says, d.args...))), " ") // a panic may have several lines
	out := raftdiag.Deviation{Rule: rule.Name, Parts: []string{rule.Part}, Node: d.node.String(), Must: rule.IsMust, Count: d.count,
		Unsafe: d.isUnsafe(), Level: levelNames[d.level], IsNear: rule.isNear,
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

	out.Nodes = nameNodes(d.nodes)
	proof := slices.DeleteFunc(slices.Clone(d.proof), func(c *call) bool { return c == nil })
	slices.SortFunc(proof, func(a, b *call) int { return cmp.Or(cmp.Compare(a.Time, b.Time), cmp.Compare(a.Pos.Line, b.Pos.Line)) })
	for _, c := range slices.Compact(proof) {
		out.Proof = append(out.Proof, quote(c, o))
	}
	return out
}

func quote(c *call, o check.Options) raftdiag.Quote {
	q := raftdiag.Quote{Source: c.Pos.Source, Line: c.Pos.Line, Node: c.Instance.ID.String(), Time: c.Time.String()}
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
