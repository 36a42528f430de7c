package answer

import (
	"cmp"
	"fmt"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag"
)

// claimOf reads a claim such as "down node-down likely m1": state, cause, certainty and nodes. A dash stands for none.
func claimOf(basis Basis, text string) Claim {
	words := strings.Split(strings.ReplaceAll(" "+text, " -", " ")[1:], " ")
	c := Claim{Basis: basis}
	c.State, c.Certainty, c.CauseNodes = raftdiag.AnswerState(words[0]), raftdiag.Certainty(words[2]), words[3:]
	if c.Headline, c.IsAtStart = text, strings.HasSuffix(text, " start"); words[1] != "" {
		c.Cause = &words[1]
	}
	return c
}

func describeClaim(c Claim) string {
	text := fmt.Sprint(c.State, " ", cmp.Or(deref(c.Cause), "-"), " ", c.Certainty, " ", strings.Join(c.CauseNodes, " "))
	return strings.TrimSpace(text) + strings.Repeat(" +also", len(c.Also))
}

// Each row of precedence decides one of these, and some claims have none that fits.
func TestChoose(t *testing.T) {
	const fine, unknown, sealed = "fine - proven", "open - proven", "impaired sealed proven m2"
	const damage, absent, full = "impaired log-corrupt proven m2", "down node-down likely m2", "down disk-full proven m1"
	const slowLink = "impaired slow-network proven m1"
	used := map[string]bool{}
	for _, c := range []struct {
		logs  string
		basis Basis
		claim string
		want  string
	}{
		{fine, UnknownError, unknown, unknown},
		{"open - likely", UnknownError, unknown, unknown},
		{full, UnknownError, unknown, full},
		{"down sealed proven m1", Sealed, sealed, "down sealed proven m2"},
		{full, Sealed, sealed, full + " +also"},
		{absent, Sealed, sealed, "down sealed proven m2"},
		{fine, Sealed, sealed, sealed},
		{"recovered node-down proven m1", NoLeaderStatus, unknown, unknown},
		{full, NoLeaderStatus, unknown, full},
		{absent, NeverJoined, "- ghost-voters proven m2", "down ghost-voters proven m2"},
		{absent, NeverJoined, "- ghost-voters proven m3", absent},
		{"open - proven start", AllLed, "recovered - proven", fine},
		{absent, AllLed, "recovered - proven", "recovered node-down likely m2"},
		{"down partition possible m2", AllLed, "recovered - proven", "recovered - proven"},
		{full, AllLed, "recovered - proven", full},
		{absent, Responding, "- unreachable proven m2", "down unreachable proven m2"},
		{absent + " m3", Responding, "- unreachable proven m2", absent + " m3"},
		{"down node-down proven m2", Responding, "- unreachable proven m2", "down node-down proven m2"},
		{"impaired overloaded likely m2", SlowMetrics, slowLink, slowLink + " +also"},
		{fine, SlowMetrics, slowLink, slowLink},
		{"recovered node-down proven m2", SlowMetrics, "impaired slow-disk likely m2", "recovered node-down proven m2 +also"},
		{"down election-storm likely", SlowMetrics, slowLink, "down slow-network likely m1"},
		{"impaired slow-disk proven m2", SlowMetrics, slowLink, "impaired slow-disk proven m2 +also"},
		{full, SlowMetrics, slowLink, full + " +also"},
		{"impaired slow-disk possible m2", NormalMetrics, "- - proven", "impaired slow-disk possible m2 +also"},
		{fine, NormalMetrics, unknown, unknown},
		{fine, NormalMetrics, "- - proven", fine},
		{fine, DataRisk, "impaired log-lost proven m1", "impaired log-lost proven m1"},
		{absent, DataRisk, "impaired log-lost proven m1", "down log-lost proven m1 +also"},
		{"down member-removed proven m2", Forced, "- forced-new-cluster proven m1", "down forced-new-cluster proven m1"},
		{fine, Forced, "- forced-new-cluster proven m1", fine},
		{fine, Reverted, "- log-lost proven m1", fine + " +also"},
		{full, Damage, damage, full + " +also"},
		{absent, Damage, damage, "down log-corrupt proven m2"},
		{fine, Damage, damage, damage},
		{fine, Unread, unknown, unknown},
		{full, Unread, unknown, full},
		{absent, CutLines, "- - -", "down node-down possible m2"},
		{full, CutLines, "- - -", full},
		{fine, CutLines, "- - -", unknown},
	} {
		g := &raftdiag.Group{Verdict: raftdiag.Healthy}
		claims := []Claim{claimOf(c.basis, c.claim), claimOf(LogEnd, c.logs)}
		if r := findRule(&pair{g, claims[1], claims[0]}); r != nil {
			used[r.name] = true
		}
		if got, _ := NewSource(&raftdiag.Report{}).Choose(g, claims); describeClaim(got) != c.want {
			t.Errorf("%q with %q of basis %d: got %q, want %q", c.logs, c.claim, c.basis, describeClaim(got), c.want)
		}
	}
	// A fatal line decides only where the episodes do not.
	undecided, fatal := &raftdiag.Group{Verdict: raftdiag.Undecided}, claimOf(FatalLine, "down - proven")
	used[findRule(&pair{undecided, claimOf(Episodes, unknown), fatal}).name] = true
	for logs, want := range map[string]string{unknown: "down - proven", full: full} {
		if got, _ := NewSource(&raftdiag.Report{}).Choose(undecided, []Claim{fatal, claimOf(Episodes, logs)}); describeClaim(got) != want {
			t.Errorf("%q with a fatal line: got %q, want %q", logs, describeClaim(got), want)
		}
	}
	for _, r := range precedence {
		if !used[r.name] {
			t.Errorf("no case for %q", r.name)
		}
	}
}

// Without a claim, or with one that hides a confirmed fault, the episodes decide: what lasts before what is over.
func TestChooseFromEpisodes(t *testing.T) {
	over := raftdiag.Episode{Start: early, End: late, Impact: raftdiag.Blocked, FailurePoint: ptr("no-leader")}
	g := &raftdiag.Group{Verdict: raftdiag.Fault, Episodes: []raftdiag.Episode{over, nodeDown("m2")}}
	for _, claims := range [][]Claim{nil, {claimOf(LogEnd, "fine - proven")}} {
		got, deciding := NewSource(&raftdiag.Report{}).Choose(g, claims)
		if got.State != raftdiag.Impaired || deref(got.Cause) != "node-down" || deref(got.Episode) != 1 || deciding != nil {
			t.Errorf("%d claims: %+v", len(claims), got)
		}
	}
}

// A leader that rejects all writes comes before a member that is down.
func TestChooseWhatBlocksWrites(t *testing.T) {
	quota := raftdiag.Episode{Start: early, Impact: raftdiag.Blocked, FailurePoint: ptr("proposal-dropped"),
		Causes: []raftdiag.Cause{{Name: "quota-exceeded", Proven: true}}}
	g := &raftdiag.Group{Verdict: raftdiag.Fault, Episodes: []raftdiag.Episode{quota}}
	got, _ := NewSource(&raftdiag.Report{}).Choose(g, []Claim{claimOf(LogEnd, "impaired node-down proven m2")})
	if want := "down quota-exceeded proven +also"; describeClaim(got) != want {
		t.Errorf("got %q, want %q", describeClaim(got), want)
	}
}

func TestLimitCause(t *testing.T) {
	g := &raftdiag.Group{Members: raftdiag.Members{{Name: "m1", Status: raftdiag.MemberDown}, {Name: "m2", Status: raftdiag.MemberUnreachable}}}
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
		got, _ := NewSource(&raftdiag.Report{}).Choose(g, []Claim{claimOf(LogEnd, claim)})
		if describeClaim(got) != want {
			t.Errorf("%s becomes %s, want %s", claim, describeClaim(got), want)
		}
	}
}

func TestNormalDiskRulesOutGuess(t *testing.T) {
	metrics := claimOf(NormalMetrics, "- - proven")
	metrics.Nodes = []string{"m2"}
	got, _ := NewSource(&raftdiag.Report{}).Choose(&raftdiag.Group{}, []Claim{claimOf(LogEnd, "impaired slow-disk possible m2"), metrics})
	if got.Cause != nil {
		t.Errorf("got %q", describeClaim(got))
	}
}
