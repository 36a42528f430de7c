// Package guess has the heuristics for lines that no rule knows. Their results have a lower
// certainty, and package parser decides from the whole log whether to use them.
//
// errors.go finds failures by the level of a line, its words (words.go) and the class of its error;
// peerfailure.go adds those of a transport. freeform.go makes items of the messages and states that
// package freeform reads. topic.go tells whether a text is about Raft at all.
package guess
