package screen

import (
	"cmp"
	"path"
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

// NamesFailure reports whether s.Lines[i] has the step or the test that failed, or the caveat that the lines may be another test's.
func (s *Screen) NamesFailure(i int) bool { return s.kinds[i] == testLine || s.kinds[i] == failureLine }

// Abridge returns the form of s.Lines[i] for a screen that is short of rows.
func (s *Screen) Abridge(i int) string {
	if s.kinds[i] != testLine {
		return s.Lines[i]
	}
	return cmp.Or(s.shortTest, s.Lines[i])
}

// abridgeTest returns the line of a test's failure without the message if the first evidence quotes it, and otherwise without the
// package. It is empty if that line has no message.
func (b *builder) abridgeTest(s *Screen) string {
	o := b.describeTest()
	isQuoted := len(s.Evidence) > 0 && !s.IsOfCall && strings.TrimSpace(s.Evidence[0].Text) == o.message
	switch {
	case o.message == "":
		return ""
	case isQuoted:
		o.message = ""
	default:
		o.place = ""
	}
	return o.String()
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
