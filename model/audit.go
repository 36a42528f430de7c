package model

// An Audit is the result of checking the invariants of Raft over a whole run, in a program's exactly read logs.
type Audit struct {
	// Breaches are one for each broken invariant, the worst first; the one that explains is the earliest that can have led to the first, or
	// the first itself; those that are worse than a risk are among the group's violations too.
	Breaches []Deviation `json:"breaches,omitzero"`

	Untested []UntestedInvariant `json:"untested,omitzero"` // the invariants for which the logs lack a statement or a field
}

// An UntestedInvariant is an invariant that the logs cannot test, because they lack a statement or a field.
type UntestedInvariant struct {
	Rule  string   `json:"rule"`  // a name that raftdiag explain knows
	Needs []string `json:"needs"` // what to log
}

// An AllowedFinding is a broken rule or an impossible state that a program has by design.
type AllowedFinding struct {
	Rule     string   `json:"rule"`     // the value of --allow
	Nodes    []string `json:"nodes"`    // the nodes that broke it
	Summary  string   `json:"summary"`  // what they did, in whole sentences
	Evidence []Quote  `json:"evidence"` // the lines that show it
}

// Breaches returns those of the group's audit, if it has one.
func (g *Group) Breaches() []Deviation {
	if g.Audit == nil {
		return nil
	}
	return g.Audit.Breaches
}
