package main_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/internal/catalog/tested"
	"github.com/raftdiag/raftdiag/model"
)

// The steps are matched by their wording, independently of the code that chooses them.
var (
	assumesAbsence = regexp.MustCompile(`^Start .* with (the|its) existing|(is|are) (not running|permanently lost)`)
	assumesOutage  = regexp.MustCompile(`(?i)restore (a|the) (quorum|majority)|force a new cluster|peers\.json`)
	article        = regexp.MustCompile(`\ba (quorum|majority)`) // some cases have a node named a
	fatalRecord    = regexp.MustCompile(`^panic: |panicked at|<Fatal>|\[FATAL\]|"level":"(fatal|panic)"`)
)

// checkPreconditions fails if a procedure assumes what the rest of the answer contradicts. r may be nil.
func checkPreconditions(t *testing.T, r *model.Report) {
	t.Helper()
	if r == nil || r.Answer == nil {
		return
	}
	a := r.Answer
	if r.System != model.UnknownSystem && tested.Versions(r.System) == "" && a.Untested == "" {
		t.Errorf("the answer does not say that %s is untested", r.System)
	}
	// Once the members have formed different clusters, forcing is how the reader chooses whose data to keep.
	isSplit := a.Data != nil && a.Data.Risk != model.NoRisk || a.Cause != nil && *a.Cause == "forced-new-cluster"
	hasLeader := slices.ContainsFunc(a.Members, func(m model.MemberState) bool { return m.Role != nil && *m.Role == "leader" })
	lacksQuorum := a.Members.LacksQuorum() || a.State == model.Down && (!hasLeader || a.Scope == model.ClusterScope)
	hasCrashed := a.Cause != nil && *a.Cause == "node-down" && len(a.Proof) > 0 && fatalRecord.MatchString(a.Proof[0].Text)
	for i, step := range a.Steps {
		if step.Heading == nil {
			continue
		}
		title, when := step.Heading.Title, ""
		if step.When != nil {
			when = *step.When
		}
		for _, text := range []string{title, when} {
			for word := range strings.FieldsSeq(article.ReplaceAllString(text, "")) {
				if assumesAbsence.MatchString(text) && a.Members.StatusOf(strings.TrimRight(word, ",.")) == model.MemberRunning {
					t.Errorf("%s is running: %s", word, text)
				}
			}
		}
		if assumesOutage.MatchString(title) && !lacksQuorum && !isSplit {
			t.Errorf("nothing shows a lost quorum: %s", title)
		}
		isFixed := slices.ContainsFunc(a.Steps[:i], func(s model.AnswerStep) bool { return contains(s.Says, "fix the") })
		if hasCrashed && (strings.HasPrefix(title, "Start ") && !isFixed || strings.HasPrefix(title, "Remove ")) {
			t.Errorf("the fatal error is not dealt with: %s", title)
		}
	}
}
