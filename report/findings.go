package report

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/model"
)

// A Locator knows which inputs are files of the repository that CI has checked out.
type Locator interface {
	// Path is the file's path in the repository, with slashes, or empty.
	Path(source string) string
}

// A head is the answer with which every output begins.
type head struct {
	report *model.Report
	source *answer.Source
	answer *model.Answer // nil if nothing was read
	group  *model.Group  // nil if the report has none
}

func headOf(r *model.Report) head {
	h := head{report: r, source: answer.NewSource(r)}
	h.answer, h.group = answer.OfReport(r)
	return h
}

// forGroup returns the head of one group of the same report.
func (h head) forGroup(g *model.Group) head {
	if g != h.group {
		h.answer, h.group = h.source.OfGroup(g), g
	}
	return h
}

// statedCause returns the name of the cause that the answer states as proven or likely, or "".
func (h head) statedCause() string {
	if h.answer.Certainty == model.Possible {
		return ""
	}
	return deref(h.answer.Cause)
}

// isOfDeviation reports whether the answer is about a rule that the program broke, or is suspected to have broken.
func (h head) isOfDeviation() bool {
	list := h.answer.Deviations
	return len(list) > 0 && (list[0].IsSuspect || h.group != nil && answer.MainDeviation(h.group) != nil)
}

// hasStepFor reports whether the answer's next step is the advice for a cause or a violation.
func (h head) hasStepFor(name string) bool {
	return h.isOfDeviation() || name == h.statedCause() && len(h.answer.Steps) > 0
}

// describeFailure returns a failed test's name and message, or "" if the message is unknown.
func describeFailure(r model.TestRun) string {
	if r.Failure == nil {
		return ""
	}
	return cmp.Or(r.Name, r.Package, "The test") + " failed: " + r.Failure.Message
}

// listFailures describes each distinct failure of a test in the report.
func listFailures(r *model.Report) (texts []string) {
	for i := range r.Groups {
		if text := describeFailure(r.Groups[i].TestRun); text != "" && !slices.Contains(texts, text) {
			texts = append(texts, text)
		}
	}
	return texts
}
