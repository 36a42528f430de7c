// Package trait holds what code needs to know of a cause, an impossible state or a failure
// point beside its name. Code asks for a trait, and keeps no list of names.
package trait

// A Trait is a property of a name in the catalogue of package hypotheses.
type Trait uint16

// The traits.
const (
	NodeIsDown     Trait = 1 << iota // the processes of its nodes do not run
	LooksLikeDown                    // one observer cannot tell it from a node that is down
	NeedsStart                       // its remedy is to start the node
	PreventsStart                    // starting the node alone does not help while it lasts
	LacksQuorum                      // too few voters are left to change the members
	NamesObservers                   // its nodes are those that noticed it, not those to be repaired
	IsConsequence                    // any loss of a quorum leads to it, so it does not say which fault it was
	BreaksSafety                     // a program's own check that names it shows that state machines differ
	IsOfIdentity                     // it is about which process has an id or an address
)

var traits = map[string]Trait{
	"address-changed":      IsOfIdentity,
	"applied-out-of-order": BreaksSafety,
	"bad-config":           PreventsStart,
	"cluster-id-mismatch":  PreventsStart,
	"committed-conflict":   BreaksSafety,
	"connection-refused":   LooksLikeDown,
	"data-dir-missing":     PreventsStart,
	"dead-voters":          NodeIsDown | PreventsStart | LacksQuorum,
	"disk-failed":          PreventsStart,
	"disk-full":            PreventsStart,
	"dns-failure":          LooksLikeDown,
	"double-vote":          BreaksSafety,
	"duplicate-id":         PreventsStart | IsOfIdentity,
	"election-storm":       IsConsequence,
	"log-corrupt":          PreventsStart,
	"log-lost":             PreventsStart,
	"member-removed":       PreventsStart,
	"no-address":           LooksLikeDown,
	"no-leader":            NamesObservers,
	"no-quorum":            NamesObservers,
	"node-down":            NodeIsDown | NeedsStart,
	"node-restart":         NeedsStart,
	"one-way-partition":    LooksLikeDown,
	"packet-loss":          LooksLikeDown,
	"partition":            LooksLikeDown,
	"port-in-use":          PreventsStart,
	"quorum-lost":          PreventsStart | LacksQuorum | NamesObservers | IsConsequence,
	"two-leaders":          BreaksSafety,
	"unreachable":          LooksLikeDown,
	"version-mismatch":     PreventsStart,
	"wrong-peer-address":   LooksLikeDown | IsOfIdentity,
}

// Has reports whether name has the trait t.
func Has(name string, t Trait) bool { return traits[name]&t != 0 }
