package hypotheses

import (
	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/serverlogs/conditions"
	"github.com/raftdiag/raftdiag/systems"
)

// An Explanation says in whole sentences what one line or one error means, whether it matters
// and what to do first.
type Explanation = conditions.Explanation

// ExplainEvent explains the event of a line without the lines around it. packs are the user's, or nil.
func ExplainEvent(e *raftdiag.Event, packs systems.Set) Explanation {
	return conditions.ExplainEvent(e, packs)
}

// ExplainError explains a class of errors. Means is empty if the class tells nothing.
func ExplainError(t raftdiag.Trouble) Explanation { return conditions.ExplainError(t) }

// DescribeExcuse says why a line is often harmless, and when it counts. Both are clauses.
func DescribeExcuse(why, unless string) string { return conditions.DescribeExcuse(why, unless) }
