// Package conditions says how logs without Raft messages end: the state, its cause and
// the first step. It knows no system and no log text.
//
//	signs.yaml      which conditions a line raises, and which it ends (track.go)
//	conditions.yaml what each condition means; in the pack systems/common
//	derived.go      the conditions that only several lines show
//	root.go         which condition explains the others
//	judge.go        the state, and answer.go its sentences (sentences.yaml)
//	prefer.go       when a pattern across logs names the cause instead
//	result.go       the result, which claims all that
//
// docs/FORMATS.md is the reference of these tables.
package conditions
