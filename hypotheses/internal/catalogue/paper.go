package catalogue

import "github.com/raftdiag/raftdiag"

// paperRules name, for findings that are mistakes in code, the rule of the Raft paper
// that is broken, and which part to look at in a program on a Raft library.
var paperRules = map[string]string{
	"two-leaders":          "Raft section 5.2; figure 3, Election Safety. With a library: check your storage of HardState, and your node ids.",
	"double-vote":          "Raft section 5.2; figure 2, State (votedFor is persistent) and RequestVote RPC, step 2. With a library: your Ready loop must store HardState before it sends.",
	"term-regressed":       "Raft section 5.1; figure 2, State (currentTerm is persistent and only rises). With a library: check your storage of HardState.",
	"committed-conflict":   "Raft section 5.4; figure 3, State Machine Safety; figure 2, RequestVote RPC, step 2. With a library: your storage must replace conflicting entries.",
	"old-term-committed":   "Raft section 5.4.2; figure 2, Rules for Servers, Leaders, last rule. A library does this itself.",
	"stale-match":          "Raft section 5.1; figure 2, State (matchIndex is reset after each election). With a library: your transport must not change a message's term.",
	"stale-answer":         "Raft section 5.3; figure 2, Rules for Servers, Leaders (matchIndex comes from the request that succeeded). With a library: check your transport.",
	"commit-regressed":     "Raft section 5.3; figure 2, AppendEntries RPC, step 5 (leaderCommit counts only if it is higher, in heartbeats too). With a library: check your storage of HardState.",
	"log-lost":             "Raft section 5.3; figure 2, State (the log is persistent) and AppendEntries RPC, step 3 (truncate only at a conflict). With a library: your Ready loop must store entries before it sends.",
	"log-regressed":        "Raft section 5.3; figure 3, Leader Append-Only. With a library: check your storage.",
	"rejected":             "Raft section 5.3; figure 2, Rules for Servers, Leaders (lower nextIndex and retry). With a library: check the terms and indexes that your storage returns.",
	"progress-broken":      "Raft section 5.3; figure 2, State (nextIndex and matchIndex). A library keeps both itself.",
	"applied-out-of-order": "Raft section 5.3; figure 2, Rules for Servers, All Servers. With a library: your Ready loop must apply each committed entry once, in order.",
	"applied-ahead":        "Raft section 5.3; figure 2, Rules for Servers, All Servers. With a library: check the applied index that you give it at the start.",
}

// CiteRules gives the findings of a report their rules.
func CiteRules(r *raftdiag.Report) {
	for _, g := range r.Groups {
		for i, v := range g.Violations {
			g.Violations[i].Rule = paperRules[v.Name]
		}
		for _, e := range g.Episodes {
			for i, c := range e.Causes {
				e.Causes[i].Rule = paperRules[c.Name]
			}
		}
	}
}
