package screen

import (
	"path"
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

// NamesFailedTest reports whether s.Lines[i] has the name and the message of a test that failed, or the caveat that the lines may be
// another test's.
func (s *Screen) NamesFailedTest(i int) bool {
	isCaveat := s.testRun.Unsplit != "" && i == s.testLine+1
	return s.testRun.Outcome == model.TestFailed && (i == s.testLine || isCaveat)
}

// Abridge returns a shorter form of one of s.Lines, for a screen that is short of rows. The line with a test's failure loses
// the message if the first evidence quotes it, and otherwise the package.
func (s *Screen) Abridge(line string) string {
	failure := s.testRun.Failure
	if failure == nil {
		return line
	}

	test, hasMessage := strings.CutSuffix(line, ": "+failure.Message)
	isEvidenceShown := len(s.Evidence) > 0 && !s.IsOfCall
	switch {
	case !hasMessage:
		return line
	case isEvidenceShown && strings.TrimSpace(s.Evidence[0].Text) == failure.Message:
		return test + "."
	}
	return strings.TrimSuffix(test, describePackage(s.testRun)) + ": " + failure.Message
}

// describePackage returns the words that say where a test is, after its outcome.
func describePackage(run model.TestRun) string {
	switch {
	case run.Name == "" || run.Package == "":
		return ""
	case run.Runner == model.Pytest && strings.HasPrefix(deref(run.Failure).Message, path.Base(run.Package)+":"):
		return ""
	case run.Runner == model.Pytest:
		return ", in " + run.Package
	case run.IsRust:
		return ", in target " + run.Package
	}
	return ", in package " + run.Package
}
