package catalogue

// A Trait is a property of a cause or of an impossible state. Code asks for a trait, and
// keeps no list of names.
type Trait uint8

// The traits.
const (
	NodeIsDown    Trait = 1 << iota // the processes of its nodes do not run
	IsConsequence                   // any loss of a quorum leads to it, so it does not say which fault it was
	BreaksSafety                    // a program's own check that names it shows that state machines differ
	IsOfIdentity                    // it is about which process has an id or an address
)

var traits = map[string]Trait{
	"node-down":            NodeIsDown,
	"dead-voters":          NodeIsDown,
	"election-storm":       IsConsequence,
	"quorum-lost":          IsConsequence,
	"two-leaders":          BreaksSafety,
	"committed-conflict":   BreaksSafety,
	"double-vote":          BreaksSafety,
	"applied-out-of-order": BreaksSafety,
	"duplicate-id":         IsOfIdentity,
	"wrong-peer-address":   IsOfIdentity,
}

// HasTrait reports whether the cause or impossible state of that name has the trait.
func HasTrait(name string, t Trait) bool { return traits[name]&t != 0 }
