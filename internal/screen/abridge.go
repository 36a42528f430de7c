package screen

import "strings"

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
	return strings.TrimSuffix(test, ", in package "+s.testRun.Package) + ": " + failure.Message
}
