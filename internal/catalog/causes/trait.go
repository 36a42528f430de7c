package causes

import "slices"

// A Trait is a property of a row of causes.yaml. Code tests traits, and keeps no list of names.
type Trait uint32

// The traits.
const (
	NodeIsDown      Trait = 1 << iota // the processes of its nodes do not run
	LooksLikeDown                     // to a single observer, it looks like a node that is down
	NeedsStart                        // its remedy is to start the node
	PreventsStart                     // starting the node alone does not help while it lasts
	LacksQuorum                       // too few voters are left to change the members
	NamesObservers                    // its nodes are those that noticed it, not those to be repaired
	IsConsequence                     // any loss of quorum leads to it, so it does not identify the fault
	BreaksSafety                      // if a program's own check reports it, state machines have diverged
	IsOfIdentity                      // it is about which process has an id or an address
	IsInferred                        // messages imply it without stating it
	EndsProcess                       // a process ends, for whatever reason
	StopsNode                         // its nodes cannot continue until it is repaired
	RemedyMovesData                   // the catalogue's remedy moves or deletes data
	IsInjectable                      // a test that stops nodes or cuts links causes it on purpose
	IsOfLeader                        // the leader is at fault, and its nodes are the followers that it affects
	NeedsBothEnds                     // one node's log can only suggest it
	IsGeneric                         // it fits almost any outage, so it is no answer where the state is unknown
	MayBeLatency                      // a slow disk or network produces its symptoms, so metrics outrank it
	BlamesNetwork                     // it is inferred from timeouts, so a stated cause or a node that is down outranks it
	RestsOnSilence                    // unless a line states it, messages show it only by what is missing
	IsObservation                     // it says what happens to messages, and not why
	NeedsSecondLine                   // an assertion alone does not support it
	IsOutsideData                     // it keeps a node from working, and leaves its data as it was
)

// FromSymptoms are the traits of the causes that can be inferred without a line that states them.
const FromSymptoms = IsInferred | IsGeneric | NodeIsDown | NeedsBothEnds

// NeedsExactLines are the traits of the causes that one misread node or term would produce.
const NeedsExactLines = IsOfIdentity | BreaksSafety

// traitsByName has the traits as causes.yaml spells them.
var traitsByName = map[string]Trait{
	"node-is-down":      NodeIsDown,
	"looks-like-down":   LooksLikeDown,
	"needs-start":       NeedsStart,
	"prevents-start":    PreventsStart,
	"lacks-quorum":      LacksQuorum,
	"names-observers":   NamesObservers,
	"is-consequence":    IsConsequence,
	"breaks-safety":     BreaksSafety,
	"is-of-identity":    IsOfIdentity,
	"is-inferred":       IsInferred,
	"ends-process":      EndsProcess,
	"stops-node":        StopsNode,
	"remedy-moves-data": RemedyMovesData,
	"is-injectable":     IsInjectable,
	"is-of-leader":      IsOfLeader,
	"needs-both-ends":   NeedsBothEnds,
	"may-be-latency":    MayBeLatency,
	"blames-network":    BlamesNetwork,
	"is-generic":        IsGeneric,
	"rests-on-silence":  RestsOnSilence,
	"is-observation":    IsObservation,
	"needs-second-line": NeedsSecondLine,
	"is-outside-data":   IsOutsideData,
}

// Has reports whether name has any of the traits in t.
func Has(name string, t Trait) bool {
	return slices.ContainsFunc(Get(name).Traits, func(own string) bool { return traitsByName[own]&t != 0 })
}
