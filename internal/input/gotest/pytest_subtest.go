package gotest

import (
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

// A subtest is described by a message and by parameters, either of which may be missing. pytest 9 and the plugin pytest-subtests print:
//
//	___ test_put [round] (i=1) ___
//	SUBFAILED[round] (i=1) kv.py::test_put - AssertionError
//	[round] (i=1) SUBFAIL kv.py::test_put - AssertionError
const subtestDescription = `(?:\[.*?\])? ?(?:\(.*?\))?`

var (
	headingSubtest = regexp.MustCompile(`^([\w.]+(?:\[.*?\])?) [\[(].*$`)
	subtestListed  = regexp.MustCompile(`^(` + subtestDescription + `) ?SUBFAIL(?:ED)?(` + subtestDescription + `) ` +
		pytestNode + `(?: - (.*))?$`)
	subtestResult = regexp.MustCompile(`^SUB(?:PASS|FAIL|SKIP|XFAIL)(?:P?ED)?` + subtestDescription + ` *(?:\[ *[\d/%]+\])?`)
	subtestMarks  = regexp.MustCompile(`^[u,]+(\d\d[\d:]|[{\[])`)
)

// trimSubtestResult returns a line without the result of the subtest before it. pytest captures that with the output of their test.
func trimSubtestResult(text string) string {
	if m := subtestMarks.FindStringSubmatchIndex(text); m != nil {
		return text[m[2]:]
	}
	return text[len(subtestResult.FindString(text)):]
}

// findSubtest returns a failed subtest, which no ID selects. Its command runs its test.
func (p *pytestReader) findSubtest(file, name, description string) *Run {
	description = " " + strings.TrimSpace(description)
	parent := p.findByID(file, name, func(*Run) bool { return true })
	r := p.find(headingOf(name)+description, func(r *Run) bool { return r.Package == "" })
	r.Package, r.Name, r.Rerun = file, name+description, parent.Rerun

	p.parents[r], parent.IsRepeated = parent, true
	return r
}

// shareWithSubtests makes the lines of a test the last resort of its failed subtests. The test stays a run only if it has an exception of
// its own: pytest otherwise fails it for theirs, or even lets it pass.
func (p *pytestReader) shareWithSubtests() {
	isReplaced := map[*Run]bool{}
	for r, parent := range p.parents {
		hasOwnFailure := parent.Outcome == model.TestFailed && parent.thrown != nil && parent.thrown.text != "" &&
			!strings.HasPrefix(parent.thrown.text, "contains ")
		if !hasOwnFailure {
			r.Shared, isReplaced[parent] = parent, true
			parent.ToCapture = "give each subtest a test of its own, as with parametrize"
		}
		r.IsRepeated = false
	}
	p.runs = slices.DeleteFunc(p.runs, func(r *Run) bool { return isReplaced[r] })
}
