package main_test

import (
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	program "github.com/raftdiag/raftdiag/cmd/raftdiag"
	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/internal/dev/corpus"
	"github.com/raftdiag/raftdiag/model"
)

// checkClaims fails if the verifier had to withdraw a claim of any group. r may be nil.
func checkClaims(t *testing.T, r *model.Report) {
	t.Helper()
	for i := 0; r != nil && i < len(r.Groups); i++ {
		if g := &r.Groups[i]; g.Answer != nil {
			for _, breach := range corpus.CheckRows(g.Answer, g) {
				t.Errorf("group %q: %s", g.Group, breach)
			}
			for _, c := range g.Answer.Withdrawn {
				t.Errorf("group %q: a judge made the claim %q about %v, but %s", g.Group, c.Kind, c.Nodes, c.Reason)
			}
			checkHeadline(t, g)
			checkCause(t, g)
		}
	}
}

// headlineClaims gives the claim that a headline about servers needs for each statement about the leader or the quorum.
var headlineClaims = map[string]model.ClaimKind{
	"The cluster has a leader, but": model.ClaimLeader,
	"so writes through":             model.ClaimNoLeader,
	"The errors stopped at":         model.ClaimCeased,
	"no leader when the log ends":   model.ClaimUnled,
	"before a leader is known":      model.ClaimUnled,
	"No line identifies a leader":   model.ClaimUnled,
	"each the leader":               model.ClaimLed,
	"each led a single-node":        model.ClaimLed,
	"replaced as the leader, and":   model.ClaimLed,
	"failed and restarted":          model.ClaimRestarted,
	"has just restarted":            model.ClaimRestarted,
	"end after a restart":           model.ClaimRestarted,
}

// checkHeadline reads a headline as a user does, and compares it with the member table below it. Unlike the verifier, it also
// notices a sentence that has lost its claim.
func checkHeadline(t *testing.T, g *model.Group) {
	t.Helper()
	a := g.Answer
	says := func(text string) bool { return strings.Contains(a.Headline, text) }
	isOfServerLogs := a.Hypotheses == nil && g.History != nil
	for text, kind := range headlineClaims {
		if isOfServerLogs && says(text) && (a.Claim == nil || a.Claim.Kind != kind) {
			t.Errorf("group %q: %q lacks the claim %q", g.Group, a.Headline, kind)
		}
	}

	// The verifier checks an all-clear by its state, and any other headline by its claim or by its quoted lines.
	isChecked := a.Claim != nil || len(a.Proof) > 0 || a.State == model.Fine || a.State == model.Recovered
	if isOfServerLogs && !isChecked && (a.State != model.Open || slices.ContainsFunc(a.Nodes, says)) {
		t.Errorf("group %q: %q has no claim, and quotes no line", g.Group, a.Headline)
	}

	mayLead := len(g.Members) == 0
	for _, m := range g.Members {
		leads := m.Role != nil && *m.Role == "leader"
		mayLead = mayLead || leads || m.Role == nil && m.Status != model.MemberDown && m.Status != model.MemberUnreachable

		isNamed := slices.Contains(a.Nodes, m.Name)
		deniesLead := says("No leader:") || isNamed && (says("no leader, so") || says("no leader when"))
		deniesLife := isNamed && (says("not running") || says(") are down") || says(") are unavailable"))
		if leads && deniesLead || m.Status == model.MemberRunning && deniesLife {
			t.Errorf("group %q: %q contradicts the row of %s", g.Group, a.Headline, m.Name)
		}
	}

	if says("has a leader") && !mayLead {
		t.Errorf("group %q: %q, but no member of the table can be that leader", g.Group, a.Headline)
	}
}

// statusSentences match what a cause or a second fault says about the present status of the nodes that it names.
var statusSentences = []struct {
	pattern   *regexp.Regexp
	refutedBy model.MemberStatus
}{
	{regexp.MustCompile(`^(.+?) (?:(?:is|are) (?:down|not running)|(?:does|do) not respond: )`), model.MemberRunning},
	{regexp.MustCompile(`partitions? separates? (.+?) from`), model.MemberDown},
}

// checkCause compares the cause of an ongoing fault with the member table, even if it is marked as a guess.
func checkCause(t *testing.T, g *model.Group) {
	t.Helper()
	a := g.Answer
	if a.State == model.Recovered || a.Until != nil {
		return
	}

	for _, sentence := range append([]string{a.Because}, a.Also...) {
		for _, s := range statusSentences {
			match := s.pattern.FindStringSubmatch(sentence)
			if match == nil || strings.Contains(match[1], ". ") {
				continue
			}

			for name := range strings.FieldsSeq(strings.ReplaceAll(match[1], ",", "")) {
				if m := g.Members.Find(name); m != nil && m.Status == s.refutedBy {
					t.Errorf("group %q: %q contradicts the row of %s", g.Group, sentence, name)
				}
			}
		}
	}
}

// No judge makes a claim about a fixture or a recording that the events do not support. TestCases checks the text cases.
func TestClaimsOfFixtures(t *testing.T) {
	program.OnlyLong(t)
	logs := map[string][]string{}
	for _, pattern := range []string{"*/*.log*", "real/*/*.log*", "real/aged/*/*.log*"} {
		paths, err := filepath.Glob("../../fixtures/" + pattern)
		if err != nil || len(paths) == 0 {
			t.Fatalf("no fixtures match %s: %v", pattern, err)
		}
		for _, path := range paths {
			logs[filepath.Dir(path)] = append(logs[filepath.Dir(path)], path)
		}
	}
	for dir, paths := range logs {
		t.Run(filepath.Base(dir), func(t *testing.T) {
			t.Parallel()
			r, err := diagnose.Read(t.Context(), paths, diagnose.Options{Workers: 1})
			if r == nil {
				t.Fatal(err)
			}
			checkClaims(t, r)
			checkScreen(t, r)
			checkPreconditions(t, r)
		})
	}
}
