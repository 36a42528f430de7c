// Package shared has no code. The packages below it hold what several judges use. None of them finds a fault.
//
//	catalogue  the findings that a report can contain, and their documentation
//	check      results, claims and episodes, and the options of the judges
//	generic    small generic functions that the standard library lacks
//	say        the values that the sentence of a rule may have, each with its line
//	shows      what each node's log shows; a judge of messages asks this, and not which kind of input it has
//
// This is the lowest group of hypotheses/internal, and imports no other.
package shared
