package decision

import (
	"cmp"
	"fmt"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/model"
)

// claimOf reads a claim such as "down node-down likely m1": state, cause, certainty and nodes. A dash stands for none.
func claimOf(source check.ClaimSource, text string) check.Claim {
	words := strings.Split(strings.ReplaceAll(" "+text, " -", " ")[1:], " ")
	c := flatClaim{Basis: source, IsAtStart: strings.HasSuffix(text, " start")}
	c.State, c.Certainty, c.CauseNodes, c.Headline = model.AnswerState(words[0]), model.Certainty(words[2]), words[3:], text
	if words[1] != "" {
		c.Cause = &words[1]
	}
	return c.claim()
}

func describeClaim(c check.Claim) string {
	text := fmt.Sprint(c.State(), " ", cmp.Or(c.CauseName(), "-"), " ", c.Certainty(), " ", strings.Join(generic.Deref(c.Cause).Nodes, " "))
	return strings.TrimSpace(text) + strings.Repeat(" +also", len(c.Others))
}

// Each row of precedence decides one of these, and some claims have none that fits.
func TestRank(t *testing.T) {
	const fine, unknown, sealed = "fine - proven", "open - proven", "impaired sealed proven m2"
	const damage, absent, full = "impaired log-corrupt proven m2", "down node-down likely m2", "down disk-full proven m1"
	const slowLink = "impaired slow-network proven m1"
	used := map[string]bool{}
	for _, c := range []struct {
		logs  string
		basis check.ClaimSource
		claim string
		want  string
	}{
		{fine, check.UnknownError, unknown, unknown},
		{"open - likely", check.UnknownError, unknown, unknown},
		{full, check.UnknownError, unknown, full},
		{"down sealed proven m1", check.Sealed, sealed, "down sealed proven m1 +also"},
		{full, check.Sealed, sealed, full + " +also"},
		{absent, check.Sealed, sealed, "down sealed proven m2"},
		{fine, check.Sealed, sealed, sealed},
		{"recovered node-down proven m1", check.NoLeaderStatus, unknown, unknown},
		{full, check.NoLeaderStatus, unknown, full},
		{absent, check.NeverJoined, "- ghost-voters proven m2", "down ghost-voters proven m2"},
		{absent, check.NeverJoined, "- ghost-voters proven m3", absent},
		{"open - proven start", check.AllLed, "recovered - proven", fine},
		{absent, check.AllLed, "recovered - proven", "recovered node-down likely m2"},
		{"down partition possible m2", check.AllLed, "recovered - proven", "recovered - proven"},
		{full, check.AllLed, "recovered - proven", full},
		{absent, check.Responding, "- unreachable proven m2", "down unreachable proven m2"},
		{absent + " m3", check.Responding, "- unreachable proven m2", absent + " m3"},
		{"down node-down proven m2", check.Responding, "- unreachable proven m2", "down node-down proven m2"},
		{"impaired overloaded likely m2", check.SlowMetrics, slowLink, slowLink + " +also"},
		{fine, check.SlowMetrics, slowLink, slowLink},
		{"recovered node-down proven m2", check.SlowMetrics, "impaired slow-disk likely m2", "recovered node-down proven m2 +also"},
		{"down election-storm likely", check.SlowMetrics, slowLink, "down slow-network likely m1"},
		{"impaired slow-disk proven m2", check.SlowMetrics, slowLink, "impaired slow-disk proven m2 +also"},
		{full, check.SlowMetrics, slowLink, full + " +also"},
		{"impaired slow-disk possible m2", check.NormalMetrics, "- - proven", "impaired slow-disk possible m2 +also"},
		{fine, check.NormalMetrics, unknown, unknown},
		{fine, check.NormalMetrics, "- - proven", fine},
		{fine, check.DataRisk, "impaired log-lost proven m1", "impaired log-lost proven m1"},
		{absent, check.DataRisk, "impaired log-lost proven m1", "down log-lost proven m1 +also"},
		{"down member-removed proven m2", check.Forced, "- forced-new-cluster proven m1", "down forced-new-cluster proven m1"},
		{fine, check.Forced, "- forced-new-cluster proven m1", fine},
		{fine, check.Reverted, "- log-lost proven m1", fine + " +also"},
		{full, check.Damage, damage, full + " +also"},
		{absent, check.Damage, damage, "down log-corrupt proven m2"},
		{fine, check.Damage, damage, damage},
		{fine, check.Unread, unknown, unknown},
		{full, check.Unread, unknown, full},
		{absent, check.CutLines, "- - -", "down node-down possible m2"},
		{full, check.CutLines, "- - -", full},
		{fine, check.CutLines, "- - -", unknown},
	} {
		g := &model.Group{Verdict: model.Healthy}
		claims := []check.Claim{claimOf(c.basis, c.claim), claimOf(check.LogEnd, c.logs)}
		if r := findRule(&pair{g, claims[1], claims[0]}); r != nil {
			used[r.name] = true
		}
		if got, _ := New(&model.Report{}).rank(g, claims); describeClaim(got) != c.want {
			t.Errorf("%q with %q of basis %d: got %q, want %q", c.logs, c.claim, c.basis, describeClaim(got), c.want)
		}
	}
	// A fatal line decides only where the episodes do not.
	undecided, fatal := &model.Group{Verdict: model.Undecided}, claimOf(check.FatalLine, "down - proven")
	used[findRule(&pair{undecided, claimOf(check.Episodes, unknown), fatal}).name] = true
	for logs, want := range map[string]string{unknown: "down - proven", full: full} {
		if got, _ := New(&model.Report{}).rank(undecided, []check.Claim{fatal, claimOf(check.Episodes, logs)}); describeClaim(got) != want {
			t.Errorf("%q with a fatal line: got %q, want %q", logs, describeClaim(got), want)
		}
	}

	// An error outweighs a recovery only if it goes on.
	for isOngoing, want := range map[bool]string{true: unknown, false: "recovered - proven"} {
		g, recovered, e := &model.Group{Verdict: model.Fault}, claimOf(check.LogEnd, "recovered - proven"), claimOf(check.UnknownError, unknown)
		e.Symptom.UnknownError = &model.ErrorLine{IsOngoing: isOngoing}
		if r := findRule(&pair{g, recovered, e}); r != nil {
			used[r.name] = true
		}
		if got, _ := New(&model.Report{}).rank(g, []check.Claim{e, recovered}); describeClaim(got) != want {
			t.Errorf("a recovery with an error that is ongoing (%t): got %q, want %q", isOngoing, describeClaim(got), want)
		}
	}

	for _, r := range precedence {
		if !used[r.name] {
			t.Errorf("no case for %q", r.name)
		}
	}
}

// Without a claim, or with one that hides a confirmed fault, the episodes decide; ongoing ones come first.
func TestRankFromEpisodes(t *testing.T) {
	over := model.Episode{Start: early, End: late, Impact: model.Blocked, FailurePoint: new("no-leader")}
	g := &model.Group{Verdict: model.Fault, Episodes: []model.Episode{over, nodeDown("m2")}}
	for _, claims := range [][]check.Claim{nil, {claimOf(check.LogEnd, "fine - proven")}} {
		got, deciding := New(&model.Report{}).rank(g, claims)
		if got.State() != model.Impaired || got.CauseName() != "node-down" || generic.Deref(got.Symptom.Episode) != 1 || deciding != nil {
			t.Errorf("%d claims: %+v", len(claims), got)
		}
	}
}

// A leader that rejects all writes comes before a member that is down.
func TestRankWhatBlocksWrites(t *testing.T) {
	quota := model.Episode{Start: early, Impact: model.Blocked, FailurePoint: new("proposal-dropped"),
		Causes: []model.Cause{{Name: "quota-exceeded", Proven: true}}}
	g := &model.Group{Verdict: model.Fault, Episodes: []model.Episode{quota}}
	got, _ := New(&model.Report{}).rank(g, []check.Claim{claimOf(check.LogEnd, "impaired node-down proven m2")})
	if want := "down quota-exceeded proven +also"; describeClaim(got) != want {
		t.Errorf("got %q, want %q", describeClaim(got), want)
	}
}

func TestLimitCause(t *testing.T) {
	g := &model.Group{Members: model.Members{{Name: "m1", Status: model.MemberDown}, {Name: "m2", Status: model.MemberUnreachable}}}
	for claim, want := range map[string]string{
		"impaired node-down likely m1":  "impaired node-down likely m1",
		"impaired node-down likely m2":  "impaired node-down possible m2",
		"down dead-voters likely m1 m2": "down dead-voters likely m1 m2",
		"open node-down likely m1":      "open node-down likely m1",
		"open node-down likely m2":      "open - proven",
		"open partition possible m2":    "open - proven",
		"open quorum-lost proven m2":    "open quorum-lost proven m2",
		"open dns-failure possible m2":  "open dns-failure possible m2",
		"down partition possible m2":    "down partition possible m2",
	} {
		got, _ := New(&model.Report{}).rank(g, []check.Claim{claimOf(check.LogEnd, claim)})
		if describeClaim(got) != want {
			t.Errorf("%s becomes %s, want %s", claim, describeClaim(got), want)
		}
	}
}

func TestNormalDiskRulesOutGuess(t *testing.T) {
	metrics := claimOf(check.NormalMetrics, "- - proven")
	metrics.Symptom.Nodes = []string{"m2"}
	got, _ := New(&model.Report{}).rank(&model.Group{}, []check.Claim{claimOf(check.LogEnd, "impaired slow-disk possible m2"), metrics})
	if got.Cause != nil {
		t.Errorf("got %q", describeClaim(got))
	}
}
