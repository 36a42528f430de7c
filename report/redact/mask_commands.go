package redact

import (
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/base/privacy/secrets"
	"github.com/raftdiag/raftdiag/internal/base/text/shell"
	"github.com/raftdiag/raftdiag/internal/input/journal"
	"github.com/raftdiag/raftdiag/model"
)

// A command with *** in the place of a credential would run no test, or fail for another reason. So a command is shown whole, or one
// that does not need the credential takes its place.

// shownRepeat returns the Repeat of a run. If that has a credential, it returns the command that reads it from the journal, or "".
func shownRepeat(run model.StressRun) string {
	words, ok := journal.SplitRepeat(run.Repeat)
	if !ok {
		words = []string{run.Repeat}
	}

	// The user's commands are single words, whose quoting would disguise a credential.
	if slices.ContainsFunc(words, hasCredential) {
		return run.RepeatFrom
	}
	return run.Repeat
}

// shownRerun returns the Rerun of a test. If that has a credential, it returns a command for the tests whose names begin alike, or "".
//
//	pytest 'kv.py::test_put[https://bob:pw@n1]'      pytest kv.py::test_put
//	go test -run '^TestPut$/^token=abc1$' ./...      go test -run '^TestPut$' ./...
//	npx jest -t '^puts with token=abc1$'             npx jest -t '^puts with '
func shownRerun(run model.TestRun) string {
	isNameMasked := secrets.Hide(run.Name) != run.Name
	if !isNameMasked && !hasCredential(run.Rerun) {
		return run.Rerun
	}

	words, ok := shell.Split(run.Rerun)
	if !ok {
		return ""
	}

	last := &words[len(words)-1]
	switch {
	case run.Runner == model.Pytest:
		*last = withoutParameters(*last)
	case run.Runner == model.Maven, run.Runner == model.Gradle, run.IsRust: // they select by identifiers
	case words[0] == "go" && len(words) > 3 && words[2] == "-run":
		words[3], _, _ = strings.Cut(words[3], "/")
	case strings.HasPrefix(*last, "^"):
		*last = matchBeforeMask(*last)
	default:
		return ""
	}

	wider := shell.Join(words)
	if *last == "" || hasCredential(wider) || slices.ContainsFunc(words, hasCredential) {
		return ""
	}
	return wider
}

func hasCredential(command string) bool { return secrets.HideInCommand(command) != command }

// withoutParameters takes the ID of a test of pytest, as in kv.py::test_put[a-1].
func withoutParameters(id string) string {
	file, name, ok := strings.Cut(id, "::")
	if !ok {
		return id
	}
	name, _, _ = strings.Cut(name, "[")
	return file + "::" + name
}

var (
	quotedMeta = regexp.MustCompile(`\\(.)`)
	wordBreak  = regexp.MustCompile(` |\\W\+`) // the second follows the name of a suite
)

// matchBeforeMask takes a pattern for a whole name. It returns one for the words before its first credential, or "" if there are none.
func matchBeforeMask(pattern string) string {
	name := quotedMeta.ReplaceAllString(wordBreak.ReplaceAllString(strings.TrimSuffix(pattern[1:], "$"), " "), "$1")
	hidden := secrets.Hide(name)

	same := 0
	for same < min(len(name), len(hidden)) && name[same] == hidden[same] {
		same++
	}

	// The rest of the credential's word, such as token=, would make a credential of whatever follows the pattern.
	words := strings.Count(name[:same], " ")
	breaks := wordBreak.FindAllStringIndex(pattern, words)
	if len(breaks) == 0 {
		return ""
	}
	return pattern[:breaks[len(breaks)-1][1]]
}
