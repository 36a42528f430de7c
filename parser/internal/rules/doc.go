// Package rules applies the rules of packs (package systems) and of format files to records.
// docs/FORMATS.md describes them for their authors.
//
// [Load] reads a user's files, check.go validates them, and packs.go and rule.go compile them along with the built-in packs.
// [Reader.Match] finds the rule for a record (index.go, respell.go) and builds its event: apply.go runs the steps,
// conditions.go the tests, and holes.go and facts.go fill the fields. detect.go identifies the system that wrote a log.
//
// A hook is a function that a rule calls by name for what YAML cannot express. hooks.go lists them,
// and each system has a file hooks_NAME.go.
package rules
