package hypotheses

import "github.com/raftdiag/raftdiag/hypotheses/internal/replay"

// A Rule is a requirement of the Raft paper that traces of a hand-written Raft are checked against.
type Rule struct {
	Name     string // as in a deviation
	Part     string // the handler or loop that implements it, such as vote or commit
	Title    string // the requirement, as an imperative
	NextStep string // how to meet it, with its place in the paper
	IsMust   bool   // it protects safety; any other rule is needed for progress
	IsUnsafe bool   // a proven deviation makes the run unsafe
}

// Rules lists all rules, by part.
func Rules() (rules []Rule) {
	for _, r := range replay.Rules {
		rules = append(rules, Rule{r.Name, string(r.Part), r.Title, r.NextStep(), r.IsMust, r.IsUnsafe})
	}
	return rules
}
