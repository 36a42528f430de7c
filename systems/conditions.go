package systems

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
	"sync"

	"github.com/raftdiag/raftdiag/model"
)

// conditionsFile holds a pack's conditions by name. Those of CommonPack hold for any
// system; another pack's are called PACK/NAME. docs/FORMATS.md is the reference.
const conditionsFile = "conditions.yaml"

// Layers are the layers of conditions. A condition explains those in later layers.
var Layers = []string{"storage", "identity", "process", "link", "election", "request"}

// Effects are what a condition does to its node, the worst first.
var Effects = []string{"stopped", "leaderless", "blocked", "impaired", "none"}

// signals are the recoveries that a line can report.
var signals = []string{"leader", "started", "ready", "joined", "unsealed", "alarm-off", "memory-freed", "snapshot-saved",
	"snapshot-sent", "snapshot-installed", "peer-answers", "peer-gossips", "peer-removed", "members-changed", "commits"}

// IsSignal reports whether name is a signal: a recovery that ends conditions.
func IsSignal(name string) bool { return slices.Contains(signals, name) }

// A NodeCondition is one thing that can be wrong with a node, or between a node and a peer.
type NodeCondition struct {
	At          Position     `yaml:"-"`
	Like        string       `yaml:"like" doc:"A condition of this pack or of the pack common, whose keys hold where this one has none."`
	Layer       string       `yaml:"layer" doc:"storage, identity, process, link, election or request. A condition explains those in later layers."`
	Effect      string       `yaml:"effect" doc:"What it does to its node: stopped, leaderless, blocked, impaired or none."`
	About       string       `yaml:"about" doc:"peer if there is one for each peer."`
	Rank        int          `yaml:"rank" doc:"From 0 to 100, how much it tells of the fault."`
	Needs       int          `yaml:"needs" doc:"How often it must be seen to count."`
	Every       int          `yaml:"every" doc:"Its period in election timeouts. It lapses after three periods without a line; without one, never."`
	TooLong     int          `yaml:"too_long" doc:"One line is enough if it states a duration of more election timeouts than this."`
	Until       List[string] `yaml:"until" doc:"The signals that end it."`
	Takes       List[string] `yaml:"takes" doc:"The families of errors that give it their cause: disk, host, tls, answer, net, access."`
	Follows     List[string] `yaml:"follows" doc:"The classes of errors whose advice replaces its step: too_large, timed_out, peer_removed."`
	CostsVote   bool         `yaml:"costs_vote" doc:"The peer's vote is missing while it lasts."`
	EndsProcess bool         `yaml:"ends_process" doc:"It explains an exit that follows it."`
	Recurs      string       `yaml:"recurs" doc:"The condition that it raises when it ends and comes again."`
	OnMajority  string       `yaml:"on_majority" doc:"The condition, as NAME or PACK/NAME, that it raises when a majority of the voters have it."`
	Harmless    Excuse       `yaml:"harmless" doc:"What to say while it does not count."`
	Meaning     `yaml:",inline"`

	ancestors []string // the conditions that it inherits from through Like
	ownStep   bool     // it does not inherit its step
}

// HasOwnStep reports whether the condition has a step that it does not inherit.
func (c *NodeCondition) HasOwnStep() bool { return c.ownStep }

// IsLike reports whether the condition inherits from the named one.
func (c *NodeCondition) IsLike(name string) bool { return slices.Contains(c.ancestors, name) }

// A Meaning is how a report explains a condition or an error.
type Meaning struct {
	Cause     string          `yaml:"cause" doc:"A name that raftdiag explain knows."`
	Certainty model.Certainty `yaml:"certainty" doc:"proven, likely or possible."`
	Says      string          `yaml:"says" doc:"Whole sentences, with {Node}, {peer}, {count} and {one|several}."`
	Step      FirstStep       `yaml:"step" doc:"What to do first. It destroys nothing."`
	Unknown   string          `yaml:"unknown" doc:"What its lines do not show."`
}

// A FirstStep is the step with which an answer begins.
type FirstStep struct {
	Says string       `yaml:"says" doc:"Whole sentences."`
	Run  List[string] `yaml:"run" doc:"Commands that only read, with {host}, {port} and {address} of the peer."`
}

// An Excuse explains why a condition's lines are harmless when it does not count as a fault.
type Excuse struct {
	Kind   string `yaml:"kind" doc:"A few words for such a line."`
	Why    string `yaml:"why" doc:"Why it is harmless."`
	Unless string `yaml:"unless" doc:"When it counts."`
}

// conditionCache holds a pack's conditions once they are read.
type conditionCache struct {
	once   sync.Once
	byName map[string]*NodeCondition
	err    error
}

// Conditions returns the pack's conditions by name, with the keys that they inherit.
// The caller must not change them.
func (p *Pack) Conditions() (map[string]*NodeCondition, error) {
	p.conditions.once.Do(func() {
		var rows map[string]NodeCondition
		_, p.conditions.err = p.Decode(conditionsFile, &rows)
		p.conditions.byName = map[string]*NodeCondition{}
		for _, name := range slices.Sorted(maps.Keys(rows)) {
			c, err := p.inherit(rows, rows[name], len(rows))
			if err = cmp.Or(err, c.check()); err != nil {
				p.conditions.err = errors.Join(p.conditions.err, rows[name].At.Errorf("%s: %v", name, err))
				continue
			}
			c.ownStep = rows[name].Step.Says != ""
			p.conditions.byName[name] = &c
		}
	})
	return p.conditions.byName, p.conditions.err
}

// inherit merges c with the condition named by Like, from the same file or from CommonPack. depth limits the chain.
func (p *Pack) inherit(rows map[string]NodeCondition, c NodeCondition, depth int) (NodeCondition, error) {
	base, isOwn := rows[c.Like]
	var err error
	switch {
	case c.Like == "":
		return c, nil
	case isOwn && depth > 0:
		base, err = p.inherit(rows, base, depth-1)
	case !isOwn && p != Builtin(CommonPack) && Set(nil).Condition(c.Like) != nil:
		base = *Set(nil).Condition(c.Like)
	default:
		return c, fmt.Errorf("like: %q is not another condition of this pack or of the pack common", c.Like)
	}

	for _, k := range keysOf(reflect.TypeFor[NodeCondition]()) {
		if c.At.Has(k.name) {
			reflect.ValueOf(&base).Elem().FieldByIndex(k.Index).Set(reflect.ValueOf(c).FieldByIndex(k.Index))
		}
	}
	base.At = c.At
	base.ancestors = append(slices.Clip(base.ancestors), c.Like)
	return base, err
}

func (c *NodeCondition) check() error {
	switch i := slices.IndexFunc(c.Until, func(s string) bool { return !IsSignal(s) }); {
	case !slices.Contains(Layers, c.Layer):
		return fmt.Errorf("layer: want one of %s", strings.Join(Layers, ", "))
	case !slices.Contains(Effects, c.Effect):
		return fmt.Errorf("effect: want one of %s", strings.Join(Effects, ", "))
	case i >= 0:
		return fmt.Errorf("until: %q is not one of %s", c.Until[i], strings.Join(signals, ", "))
	case !slices.Contains([]model.Certainty{"", model.Proven, model.Likely, model.Possible}, c.Certainty):
		return errors.New("certainty: want proven, likely or possible")
	case c.Says == "" && c.Effect != "none":
		return errors.New("says: want a sentence")
	}
	return nil
}

// Condition returns the condition that a rule names as NAME or PACK/NAME, or nil.
func (s Set) Condition(name string) *NodeCondition {
	p := Builtin(CommonPack)
	if pack, own, ok := strings.Cut(name, "/"); ok {
		p, name = s.Find(model.System(pack)), own
	}
	if p == nil {
		return nil
	}
	all, _ := p.Conditions() // Check reports the error
	return all[name]
}
