package lab_test

import (
	"cmp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/internal/dev/ordinary"
	"github.com/raftdiag/raftdiag/internal/dev/paperraft"
	"github.com/raftdiag/raftdiag/internal/dev/sweep"
	"github.com/raftdiag/raftdiag/model"
)

// No report or diagram contradicts the journal of a run of raftdiag stress on which processes ran, whether writes succeeded, or the
// step in which a quoted line was logged.
func TestJournalIsRight(t *testing.T) {
	seeds := seedRange{quick: 1, full: 40, nightly: 200}.list()
	forSeeds(t, "correct", seeds, func(t *testing.T, seed uint64) {
		o := checkJournal(t, ordinary.Flaw{}, seed)
		if o.hasFailed() {
			t.Fatalf("the simulated Raft fails a step: %s", o.end.Summary)
		}
		if alarms := listAlarms(o.report); alarms != nil {
			t.Errorf("staged-fault-is-alarm: %q", alarms)
		}
	})
	forSeeds(t, "fault", seeds, func(t *testing.T, seed uint64) { checkJournal(t, ordinary.Flaw{HasFault: true}, seed) })

	for i, bug := range paperraft.Bugs() {
		// Hardly any other bug ends in a lost write or an exit.
		seeds := seedRange{quick: 1, full: 2, nightly: 10}.list()
		if bug.Rule == "log-lost" || bug.Rule == "panic" {
			seeds = seedRange{quick: 3, full: 12, nightly: 50}.list()
		} else if i%sweep.Size(15, 1) != 0 {
			continue
		}
		forSeeds(t, string(bug.Rule), seeds, func(t *testing.T, seed uint64) { checkJournal(t, ordinary.Flaw{Bug: bug}, varySeed(seed, i)) })
	}
}

func checkJournal(t *testing.T, flaw ordinary.Flaw, seed uint64) *journalOracle {
	o := analyzeJournaled(t, flaw, seed)
	for _, c := range o.listContradictions() {
		t.Error(c)
	}
	t.Logf("outcome %s in %s; got %s: %s\n%s", o.end.Outcome, o.step.Step, o.report.Answer.State, o.report.Answer.Headline, o.Story)
	return o
}

// analyzeJournaled writes the folder of a run, and reads it as raftdiag analyze does.
func analyzeJournaled(t *testing.T, flaw ordinary.Flaw, seed uint64) *journalOracle {
	run, err := ordinary.RunJournaled(flaw, seed)
	if err != nil {
		t.Fatal(err)
	}

	dir := writeLogs(t, strings.ReplaceAll(t.Name(), "/", "-"), run.Files)

	logs, err := diagnose.Open(t.Context(), []string{dir}, diagnose.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer logs.Close()

	r, err := logs.Report(diagnose.Options{})
	if err != nil {
		t.Fatal(err)
	}
	if len(r.Groups) != 1 || r.Groups[0].Stress == nil {
		t.Fatalf("got %d groups, want one with the run", len(r.Groups))
	}
	return newJournalOracle(run, r, logs.Scenes(r, diagnose.Options{}))
}

// The oracle notices each kind of false statement about a run that has passed.
func TestJournalOracle(t *testing.T) {
	passed := analyzeJournaled(t, ordinary.Flaw{}, 1)
	if !passed.isServing() {
		t.Fatalf("writes do not succeed at the end of %s", passed.Story)
	}
	start := passed.Journal[0].Time.Format(time.RFC3339)

	type answer = model.Answer
	for class, g := range map[string]model.Group{
		"running-called-down":  {Members: model.Members{{Name: "1", Status: model.MemberDown}}},
		"majority-called-down": {Answer: &answer{Claim: &model.Claim{Kind: model.ClaimMajorityDown}}},
		"crash-without-exit":   {Accounts: &model.Accounts{Members: []model.MemberAccount{{Name: "1", Standing: model.StandingCrashed}}}},
		"down-while-serving":   {Answer: &answer{State: model.Down, Scope: model.ClusterScope}},
		"pass-is-not-ok":       {Answer: &answer{State: model.Recovered}},
		"outage-has-successes": {Episodes: []model.Episode{{Impact: model.Blocked, Start: &start}}},
		"wrong-run":            {Stress: &model.StressRun{Step: "steady"}},
		"wrong-quote":          {Answer: &answer{Proof: []model.Quote{{Source: "node1.log", Line: 50, Time: start}}}},
	} {
		g.Answer, g.Stress = cmp.Or(g.Answer, &answer{State: model.Fine}), cmp.Or(g.Stress, passed.group.Stress)
		r := &model.Report{Answer: g.Answer, Groups: []model.Group{g}}

		found := newJournalOracle(passed.JournaledRun, r, nil).listContradictions()
		if !slices.ContainsFunc(found, func(c string) bool { return strings.HasPrefix(c, class) }) {
			t.Errorf("got %q, want %s", found, class)
		}
	}
}
