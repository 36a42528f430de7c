package patterns

import "slices"

// IsIdentityFault reports whether a cause is a wrong address, ID, certificate or membership.
func IsIdentityFault(name string) bool {
	return slices.ContainsFunc(identityCauses, func(c *Cause) bool { return c.Name == name })
}

var identityCauses = []*Cause{
	{
		Name: "wrong-peer-address",
		ofMember: []weight{
			{see: movedBefore, yes: proves}, {see: routesToSender, yes: proves}, {see: refuses, yes: strong},
			{see: keepsRunning, yes: strong}, {see: otherNode, yes: weak}, {see: atLoopback, yes: 2 * strong},
			{see: unresolvable, yes: strong}, {see: neverJoins, yes: strong + weak}, {see: closesSince, yes: against},
			{see: restarts, yes: against},
		},
	},
	{Name: "tls-failure", ofMember: []weight{{see: badTLS, yes: proves}, {see: failsHandshakes, yes: strong}}},
	{Name: "cluster-id-mismatch", ofMember: []weight{{see: badCluster, yes: proves}}},
	{Name: "membership-mismatch", ofMember: []weight{{see: badVoterKey, yes: proves}}},
	{Name: "no-address", ofMember: []weight{{see: noAddress, yes: proves}, {see: unresolvable, yes: strong}}},
	{Name: "member-removed", ofMember: []weight{{see: removed, yes: proves}, {see: notListed, yes: strong}}},
	{Name: "duplicate-id", ofMember: []weight{{see: runsTwice, yes: proves + strong}}},
}
