package mapped

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/model"
)

// A Flaw is something about the values of a rule that no Raft logs in a healthy run.
type Flaw struct {
	Kind  FlawKind
	Hole  string // that it is about; may be empty
	Value string // likewise
	Line  Line   // the first that has it
}

// A FlawKind is a kind of flaw.
type FlawKind uint8

// The kinds of flaw.
const (
	LacksHole      FlawKind = iota + 1 // so the line gives no event
	UnknownRole                        // likewise
	UnknownPeer                        // no line is of a node with that name
	NegativeIndex                      // of an append or a commit
	NoDefault                          // an optional hole has no value under set, and some line lacks it
	OnlyRejections                     // no response of the rule accepts, although the commit index rises
	NoEntries                          // no append has any, although the commit index rises
	BeyondAppends                      // a commit or match index is above the last entry that any append has
	ManyProposers                      // three or more nodes log the same index as a proposal
)

// A valueTrial has what the facts of a trial show together.
type valueTrial struct {
	files     map[string]bool
	writers   map[model.NodeID]string
	peers     map[ruleValue]Line
	proposers map[string][]string // by index, for the first ones

	first, last    model.Stamp
	hasNumericTime bool

	commit, lastEntry int64
	rises             int
	hasSnapshots      bool
	hasUncounted      bool                   // some append does not say how many entries it has
	highest           map[ruleValue]*highest // by hole
	rejections        map[*Rule]*highest     // whose n is the number of accepting responses
	emptyAppend       *highest               // likewise, of appends with entries
}

type ruleValue struct {
	rule *Rule
	text string
}

// A highest is a number, with the rule and the line that have it.
type highest struct {
	n    int64
	rule *Rule
	line Line
}

func (t *Trial) addFlaw(r *Rule, kind FlawKind, hole, value string, line func() Line) {
	flaws := &t.rules[r.Number-1].Flaws
	if !slices.ContainsFunc(*flaws, func(f Flaw) bool { return f.Kind == kind && f.Hole == hole }) {
		*flaws = append(*flaws, Flaw{kind, hole, strings.Clone(value), line()})
	}
}

func (t *Trial) addValues(f *Fact, at model.Position, stamp model.Stamp, line func() Line) {
	v := &t.values
	if v.files == nil {
		v.files, v.writers, v.peers = map[string]bool{}, map[model.NodeID]string{}, map[ruleValue]Line{}
		v.proposers, v.highest, v.rejections = map[string][]string{}, map[ruleValue]*highest{}, map[*Rule]*highest{}
	}

	v.files[at.Source] = true
	if stamp != model.NoStamp {
		v.first, v.last = min(cmp.Or(v.first, stamp), stamp), max(v.last, stamp)
	}
	if text := f.Values[stage.TimeHole]; text != "" && !strings.Contains(text, ":") {
		v.hasNumericTime = true
	}

	t.addMissing(f, line)
	t.addNodes(f, line)
	t.addIndexes(f, line)
	if f.isMessage() && f.Meaning.Type.Message == model.MsgAppResp && f.Values[stage.OKHole] != "" {
		if v.rejections[f.Rule] == nil {
			v.rejections[f.Rule] = &highest{rule: f.Rule, line: line()}
		}
		if f.Values[stage.OKHole] == "true" {
			v.rejections[f.Rule].n++
		}
	}
}

func (t *Trial) addMissing(f *Fact, line func() Line) {
	switch h, lacks := f.Lacks(); {
	case lacks && f.oddRole != "":
		t.addFlaw(f.Rule, UnknownRole, "", f.oddRole, line)
	case lacks:
		t.addFlaw(f.Rule, LacksHole, h.String(), "", line)
	case f.Values[stage.NodeHole] == "":
		t.addFlaw(f.Rule, LacksHole, stage.NodeHole.String(), "", line)
	}

	// Protobuf and JSON encoders omit zeros.
	for _, h := range [...]stage.Hole{stage.OKHole, stage.EntriesHole} {
		isOptional := func(p *placed) bool { return p.Fills(h) || h == stage.OKHole && p.Fills(stage.RejectHole) }
		if f.Values[h] == "" && slices.ContainsFunc(f.Rule.maybe, isOptional) {
			t.addFlaw(f.Rule, NoDefault, h.String(), "", line)
		}
	}
}

func (t *Trial) addNodes(f *Fact, line func() Line) {
	v, node, peer := &t.values, f.Values[stage.NodeHole], f.Values[stage.PeerHole]
	if id := t.cluster.ID(node); node != "" && v.writers[id] == "" && len(v.writers) < maxNamings {
		v.writers[id] = strings.Clone(node)
	}

	hasPeer := peer != "" && (f.isMessage() || f.Meaning.Stage == stage.Progress || f.Meaning.Stage == stage.SendFailed)
	if _, isKnown := v.peers[ruleValue{f.Rule, peer}]; hasPeer && !isKnown && len(v.peers) < maxSpecimens {
		v.peers[ruleValue{f.Rule, strings.Clone(peer)}] = line()
	}

	// Two leaders may propose at one index, one after the other.
	const mostLeaders, mostIndexes = 2, 64
	index := f.Values[stage.GroupHole] + " " + f.Values[stage.IndexHole]
	hasRoom := len(v.proposers) < mostIndexes || v.proposers[index] != nil
	isCounted := f.Meaning == stage.Proposal && f.Values[stage.IndexHole] != "" && hasRoom
	if isCounted && !slices.Contains(v.proposers[index], node) {
		v.proposers[index] = append(v.proposers[index], strings.Clone(node))
		if len(v.proposers[index]) > mostLeaders {
			t.addFlaw(f.Rule, ManyProposers, "", f.Values[stage.IndexHole], line)
		}
	}
}

func (t *Trial) addIndexes(f *Fact, line func() Line) {
	v := &t.values
	uses := func(h stage.Hole) bool {
		return f.Values[h] != "" && slices.ContainsFunc(f.Meaning.Keys(), func(k stage.Key) bool { return k.Hole() == h })
	}

	for _, h := range [...]stage.Hole{stage.PrevHole, stage.CommitHole} {
		if f.Values[h] == "-1" && uses(h) && !t.matcher.StartsAtZero {
			t.addFlaw(f.Rule, NegativeIndex, h.String(), "", line)
		}
	}

	v.hasSnapshots = v.hasSnapshots || f.isMessage() && f.Meaning.Type.Message == model.MsgSnap
	isAppend := f.isMessage() && f.Meaning.Type.Message == model.MsgApp
	v.hasUncounted = v.hasUncounted || isAppend && f.Values[stage.EntriesHole] == ""
	if entries, ok := f.number(stage.EntriesHole); ok && uses(stage.EntriesHole) {
		if v.emptyAppend == nil {
			v.emptyAppend = &highest{rule: f.Rule, line: line()}
		}
		v.emptyAppend.n += entries
		if prev, ok := f.number(stage.PrevHole); ok {
			v.lastEntry = max(v.lastEntry, prev+entries)
		}
	}

	for _, h := range [...]stage.Hole{stage.CommitHole, stage.MatchHole} {
		n, ok := f.number(h)
		key := ruleValue{f.Rule, h.String()}
		isNews := ok && (v.highest[key] == nil || n > v.highest[key].n)
		isOfItself := t.cluster.ID(f.Values[stage.PeerHole]) == t.cluster.ID(f.Values[stage.NodeHole])
		if !isNews || !uses(h) || h == stage.MatchHole && (isOfItself || f.Values[stage.OKHole] == "false") {
			continue
		}

		v.highest[key] = &highest{n, f.Rule, line()}
		if h == stage.CommitHole && n > v.commit {
			v.commit, v.rises = n, v.rises+1
		}
	}
}

// finishValues adds the flaws that only all facts together show.
func (t *Trial) finishValues(o *Outcome) {
	v := &t.values
	o.Files, o.Writers = len(v.files), slices.Sorted(maps.Values(v.writers))
	o.Seconds, o.HasNumericTime = time.Duration(v.last-v.first).Seconds(), v.hasNumericTime

	byRule := func(a, b ruleValue) int { return cmp.Or(a.rule.Number-b.rule.Number, cmp.Compare(a.text, b.text)) }
	for _, peer := range slices.SortedFunc(maps.Keys(v.peers), byRule) {
		if v.writers[t.cluster.ID(peer.text)] == "" && len(v.writers) > 0 {
			t.addFlaw(peer.rule, UnknownPeer, "", peer.text, func() Line { return v.peers[peer] })
		}
	}

	// The first rises may be those of a replay, and a snapshot moves indexes without an append.
	const fewRises = 3
	if v.rises <= fewRises || v.hasSnapshots {
		return
	}

	add := func(x *highest, kind FlawKind, hole string) {
		t.addFlaw(x.rule, kind, hole, "", func() Line { return x.line })
	}
	if x := v.emptyAppend; x != nil && x.n == 0 && !v.hasUncounted {
		add(x, NoEntries, "")
	}
	for r, x := range v.rejections {
		if x.n == 0 && t.cluster.mayFill(r, stage.OKHole) && !t.acceptsElsewhere(r) {
			add(x, OnlyRejections, "")
		}
	}
	for _, key := range slices.SortedFunc(maps.Keys(v.highest), byRule) {
		if x := v.highest[key]; v.lastEntry > 0 && x.n > v.lastEntry {
			add(x, BeyondAppends, key.text)
		}
	}
}

// acceptsElsewhere reports whether another rule with the same meanings has accepting responses.
func (t *Trial) acceptsElsewhere(r *Rule) bool {
	for other, x := range t.values.rejections {
		if x.n > 0 && other.Is[0] == r.Is[0] {
			return true
		}
	}
	return false
}
