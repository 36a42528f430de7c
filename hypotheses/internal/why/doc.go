// Package why has no code. The packages below it name the rule that a program breaks, or the place in its code at which it does so.
//
//	rules     the rules of Raft whose breach stops progress, with a file for each step; their tests read logs and traces alike
//	recent    the newest lines of each node on one clock, which those tests read
//	contract  traces of the calls into a library: its Ready contract
//	follow    the probes in the user's code: the line at which a message or a command ends
//	openraft  openraft's own log: the trait method or setting at fault
//
// Of the other groups of hypotheses/internal, it may import shared and where.
//
// # Adding a rule
//
// CONTRIBUTING.md has a worked example of a rule of Raft. For a rule of the Ready contract, declare it in contract/rules.go, and pass its
// values to deviate. contract/reach.go says what a deviation touches, and decision/order.go whether it is the cause. Add a script to
// contract/testdata/rules that breaks the rule, and one case that nearly does. Also break the rule in a program of internal/dev/calls,
// and store the trace as that package's doc says.
package why
