package model

// An Audit is the result of checking the invariants of Raft over the whole of a program's exactly read logs.
type Audit struct {
	// Breaches has one deviation for each broken invariant, the worst first. The one that explains is the earliest that can have led to
	// the first, or the first itself. Those that are worse than a risk are among the group's violations too.
	Breaches []Deviation `json:"breaches,omitzero"`

	Untested []UntestedInvariant `json:"untested,omitzero"`
}

// An UntestedInvariant is one for which the logs lack a statement or a field.
type UntestedInvariant struct {
	Rule  string   `json:"rule"`
	Needs []string `json:"needs"` // what to log
}

// An AllowedFinding is a broken rule or an impossible state that a program has by design.
type AllowedFinding struct {
	Rule     string   `json:"rule"` // as the user has named it
	Nodes    []string `json:"nodes"`
	Summary  string   `json:"summary"` // one or more whole sentences
	Evidence []Quote  `json:"evidence"`
}

// Breaches returns those of the group's audit, if it has one.
func (g *Group) Breaches() []Deviation {
	if g.Audit == nil {
		return nil
	}
	return g.Audit.Breaches
}
