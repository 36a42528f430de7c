package hypotheses

import (
	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/conditions"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/systems"
)

// An Explanation says in whole sentences what one line or one error means, whether it matters
// and what to do first.
type Explanation = conditions.Explanation

// ExplainEvent explains the event of a line without the lines around it. packs are the user's, or nil.
func ExplainEvent(e *model.Event, packs systems.Set) Explanation {
	return conditions.ExplainEvent(e, packs)
}

// ExplainError explains a class of errors. Means is empty if the class has no specific meaning.
func ExplainError(t model.Trouble) Explanation { return conditions.ExplainError(t) }

// DescribeExcuse builds the sentence on a line that is usually harmless from two clauses: the reason and the exception.
func DescribeExcuse(why, unless string) string { return conditions.DescribeExcuse(why, unless) }
