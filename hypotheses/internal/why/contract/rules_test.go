package contract_test

import (
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"

	"github.com/raftdiag/raftdiag/hypotheses/internal/why/contract"
	"github.com/raftdiag/raftdiag/internal/trace/calltrace"
	"github.com/raftdiag/raftdiag/model"
)

var alternatives = regexp.MustCompile(`\{([^|]*)\|([^}]*)\}`)

// With the left side of each {broken|legal} a script must break its rule. With the right side it must not, and must have no fault.
// In a passing test, only a safety violation may be more than a hint.
func TestRules(t *testing.T) {
	tested := map[string]bool{}
	check := func(t *testing.T, d *datadriven.TestData) string {
		run := func(side string, outcome model.TestOutcome) (all []model.Deviation) {
			for _, g := range judge(t, outcome, save(t, expand(alternatives.ReplaceAllString(d.Input, side)))).Groups {
				all = append(all, g.Replay.Deviations...)
			}
			return all
		}
		for _, x := range run("$2", model.TestFailed) {
			if x.Rule == d.Cmd || x.Explains {
				t.Errorf("%s: the legal side breaks %s: %s", d.Pos, x.Rule, x.Summary)
			}
		}
		for _, x := range run("$1", model.TestPassed) {
			if !x.Unsafe && (x.Explains || x.IsSuspect || x.Level != model.HintLevel) {
				t.Errorf("%s: a passing test is accused: %+v", d.Pos, x)
			}
		}
		for _, x := range run("$1", model.TestFailed) {
			if x.Rule == d.Cmd {
				if strings.Contains(x.Call+x.Summary+x.NextStep, "{") {
					t.Errorf("%s: a placeholder is left: %+v", d.Pos, x)
				}
				tested[x.Rule] = true
				return fmt.Sprintf("%s, %s, %s, line %d: %s", x.Level, x.Basis, x.Call, x.Location.Line, x.Summary)
			}
		}
		return "not broken"
	}
	datadriven.RunTest(t, "testdata/rules", check)
	datadriven.RunTest(t, "testdata/hashicorp", check)
	for _, r := range contract.Rules(model.HashicorpRaft) {
		if !tested[r.Name] {
			t.Errorf("%s has no script", r.Name)
		}
	}
	for _, r := range contract.Rules(model.EtcdRaft) {
		if step := r.NextStep(model.EtcdRaft); strings.ContainsAny(step, "{_") {
			t.Errorf("%s: next step for etcd's raft: %s", r.Name, step)
		}
	}
	for _, r := range contract.Rules(model.RaftRs) {
		if step := r.NextStep(model.RaftRs); !tested[r.Name] || strings.Contains(step, "{") {
			t.Errorf("%s: has a script: %v; next step: %s", r.Name, tested[r.Name], step)
		}
	}
}

// write returns a script in which a leader reaches a follower with a message of some term, and both commit an entry.
func write(leader, follower string, term, data int) string {
	return fmt.Sprintf(`%[1]s ready number=1 messages=[MsgApp(1,2,%[3]d,0)] committed_entries=[[1,1,0,%[4]d,0]]
		%[1]s take number=1 part="messages"; %[2]s step message=MsgApp(1,2,%[3]d,0); %[2]s ready number=1 committed_entries=[[1,1,0,%[4]d,0]]
		`, leader, follower, term, data)
}

const parallelTests = `1 new thread="a"; 1b new thread="b"; 2b new thread="b"; 2 new thread="a";`

func TestClustersWithTheSameIDs(t *testing.T) {
	for name, script := range map[string]string{
		"parallel tests":  parallelTests + write("1", "2", 1, 5) + write("1b", "2b", 1, 6),
		"groups":          "1 new; 1b new; 2b new; 2 new;" + write("1", "2", 1, 5) + write("1b", "2b", 2, 6),
		"one after other": "1 new; 2 new;" + write("1", "2", 1, 5) + "1b new; 2b new;" + write("1b", "2b", 1, 6),
		"processes":       "1 new pid=1; 1b new pid=1; 2b new pid=2; 2 new pid=2;" + write("1", "2", 1, 5) + write("1b", "2b", 2, 6),
		"wrongly guessed": "1 new; 1b new; 2b new; 2 new; 1b ready messages=[MsgApp(1,2,1,0)];" + write("1", "2", 1, 5) + write("1b", "2b", 1, 6),
	} {
		r := judge(t, model.TestFailed, save(t, expand(script)))
		if len(r.Groups) != 2 || slices.ContainsFunc(r.Groups, func(g model.Group) bool { return g.Replay.IsExplained() }) {
			t.Errorf("%s: %d groups; %s", name, len(r.Groups), r.Answer.Headline)
		}
	}
}

func TestConflictFailsPassingTest(t *testing.T) {
	script := "2 new;" + strings.Replace(write("1", "2", 1, 5), "5,0]]", "6,0]]", 1)
	if r := judge(t, model.TestPassed, save(t, expand(script))); *r.Verdict != model.Unsafe || !r.Answer.Unsafe {
		t.Errorf("verdict %s: %s", *r.Verdict, r.Answer.Headline)
	}
}

func TestMissingLinesAccuseNobody(t *testing.T) {
	lines := slices.Collect(strings.Lines(expand(`1 new; 2 new; 1 ready number=1 entries=[[1,1,0,5,0]] messages=[MsgApp(1,2,1,0)]
		1 take number=1 part="messages"; 1 advance number=1; 1 ready number=2; 1 advance number=2; 1 ready number=3`)))
	for i := 1; i < len(lines)-1; i++ {
		head, tail := strings.Join(lines[:i], ""), strings.Join(lines[i+1:], "")
		for name, trace := range map[string]string{
			"cut: line removed": head + tail,
			"cut: line damaged": head + strings.Replace(lines[i], `"op"`, `"entries":[[1]],"op"`, 1) + tail,
			"cut: size limit":   head + regexp.MustCompile(`"instance".*`).ReplaceAllString(lines[i], `"op":"cut"}}`),
			"killed":            head + lines[i][:len(lines[i])/2],
			"no start":          tail,
			"line repeated":     head + lines[i] + lines[i] + tail,
		} {
			r := judge(t, model.NoTest, save(t, trace))
			replay, isCut := r.Groups[0].Replay, strings.HasPrefix(name, "cut")
			if replay.IsExplained() || (replay.Cut != nil) != isCut || isCut && r.Answer.State != model.Open {
				t.Errorf("%s at line %d: %s %s %+v", name, i+1, r.Answer.State, r.Answer.Headline, replay)
			}
		}
	}
}

// The trace exceeds what is kept in memory.
func TestSplitKeepsEachTestsResult(t *testing.T) {
	dir, script := t.TempDir(), parallelTests+`60x 1 tick padding="`+strings.Repeat("x", 80_000)+`"; 2b step message=MsgApp(1,3,1,0); 1 cut`
	files, err := calltrace.Split([]string{save(t, expand(script))}, calltrace.TestOfThread,
		func(_, test string) string { return filepath.Join(dir, test) })
	if err != nil || len(files) != 2 {
		t.Fatal(files, err)
	}
	for _, f := range files {
		r := judge(t, model.TestFailed, f.Path)
		if replay := r.Groups[0].Replay; len(r.Groups) != 1 || replay.IsExplained() != (f.Test == "b") || replay.Cut == nil {
			t.Errorf("test %s: %d groups, %+v", f.Test, len(r.Groups), replay)
		}
	}
}

func TestIdleLeaderNeedNotReportApplied(t *testing.T) {
	r := judge(t, model.NoTest, save(t, expand(`1 new conf=[[1],[],[]]; 1 campaign Role="Leader" Term=1 Lead=1; 1 propose Last=1
		1 ready number=1 entries=[[1,1,0,5,0]]; 1 advance number=1 committed_entries=[[1,1,0,5,0]] Commit=1
		1 take number=1 light=true part="committed_entries"; wait; 20x 1 tick`)))
	if last := *r.Groups[0].Nodes[0].Last; r.Answer.State != model.Fine || last != 1 {
		t.Errorf("%s: %s Last index: %d", r.Answer.State, r.Answer.Headline, last)
	}
}

// A Node learns that its Ready was taken only afterwards. Without its message, the two clusters could not be told apart.
func TestLateReadyPrecedesItsEffects(t *testing.T) {
	r := judge(t, model.TestPassed, save(t, expand(`etcd: 1 new; 1b new; 2 new; 2 step message=MsgApp(1,2,1,0)
		1b ready late=true number=1 messages=[MsgApp(1,2,1,0)] committed_entries=[[1,1,0,5,0]]; 2 ready committed_entries=[[1,1,0,6,0]]`)))
	if !r.Answer.Unsafe {
		t.Errorf("the conflict is not proven: %s", r.Answer.Headline)
	}
}

func TestNoResponseNeedsAnAppend(t *testing.T) {
	script := `2 new; 1 campaign Role="Leader" Term=1 Lead=1; 1 propose Last=1; 2 take part="messages"
		1 ready number=1 entries=[[1,1,0,5,0]] messages=[["MsgApp",1,2,1,0,0,0,0,false,0,0,[[1,1,0,5,0]],null]]
		1 take number=1 part="messages"; 1 advance number=1
		2 ready number=1 messages=[MsgHeartbeatResp(2,3,1,0)]; 2 take number=1 part="messages"; 2 advance number=1;`
	for i := 2; i < 40; i++ {
		script += fmt.Sprintf(`1 ready number=%d messages=[MsgHeartbeat(1,2,1,0)] progress=[[1,1,2,"Replicate",false],[2,0,1,"Probe",true]]
			1 take number=%[1]d part="messages"; 1 advance number=%[1]d; 2 step message=MsgHeartbeat(1,2,1,0) Term=1 Lead=1
			2 ready number=%[1]d persisted_messages=[MsgHeartbeatResp(2,1,1,0)]; 2 advance number=%[1]d; wait;`, i)
	}
	for _, e := range judge(t, model.TestFailed, save(t, expand(script))).Groups[0].Episodes {
		if e.FailurePoint != nil && *e.FailurePoint == "no-response" {
			t.Error(e.Summary)
		}
	}
}

func TestBootstrapIsNoWrite(t *testing.T) {
	r := judge(t, model.TestPassed, save(t, expand(`etcd: 1 new conf=[[],[],[]]; 1 bootstrap conf=[[1],[],[]] Term=1 Commit=1 Last=1
		1 ready number=1 entries=[[1,1,1,5,0]] committed_entries=[[1,1,1,5,0]]; 1 advance number=1 Applied=1`)))
	if r.Answer.State != model.Open {
		t.Errorf("%s: %s", r.Answer.State, r.Answer.Headline)
	}
}

func TestJoinFromSnapshotIsNoBootstrap(t *testing.T) {
	for first, want := range map[int]bool{2: true, 8: false} {
		r := judge(t, model.TestFailed, save(t, expand(fmt.Sprintf(`etcd: 1 new conf=[[],[],[]]; 1 bootstrap conf=[[1],[],[]] Term=1
			1 tick Role="Leader" Term=2 Lead=1 Commit=7 Last=7; 1 apply_conf_change conf=[[1,2],[],[]]; 2 new first=%d; 1 propose Last=8;`, first)+
			strings.Repeat("1 ready messages=[MsgHeartbeat(1,2,2,0)]; 1 advance; 2 tick; wait;", 20))))
		if slices.ContainsFunc(r.Groups[0].Episodes,
			func(e model.Episode) bool { return strings.Contains(e.Summary, "bootstrapped") }) != want {
			t.Errorf("first index %d: %s", first, r.Groups[0].Summary)
		}
	}
}

func TestBlockedQuorumIsDown(t *testing.T) {
	r := judge(t, model.NoTest, save(t, expand(`etcd: 1 new conf=[[1],[],[]]; 1 ready number=1 Role="Leader" Term=1 Lead=1
		1 overdue waited_ms=2000 goroutine=7 stacks="goroutine~7~[select]:\nkv.apply()\n\tkv.go:40\nkv.run()\n\tkv.go:9\n"`)))
	if a := r.Answer; a.State != model.Down || len(a.Deviations[0].Callers) != 1 {
		t.Errorf("%s: %+v", a.State, a.Deviations)
	}
}

func TestSilentStallIsNotOK(t *testing.T) {
	for rule, script := range map[string]string{
		"no-voters":     "1 new conf=[[],[],[]]; 9x 1 tick",
		"never-stepped": "2 new; 1 ready number=1 messages=[MsgProp(1,2,0,0),MsgProp(1,2,0,0),MsgProp(1,2,0,0)]; 1 advance number=1",
	} {
		r := judge(t, model.NoTest, save(t, expand("etcd:"+script)))
		a := r.Answer
		if a.State == model.Fine || r.Groups[0].Verdict == model.Healthy || len(a.Deviations) == 0 || a.Deviations[0].Rule != rule {
			t.Errorf("%s: %s %+v", rule, a.Headline, a.Deviations)
		}
	}
}

func TestServersWithoutPeersAreNotHealthy(t *testing.T) {
	const leads = `%[1]d new pid=%[1]d conf=[[%[1]d],[],[]]; %[1]d start conf=[[%[1]d],[],[]]; %[1]d term term=2; %[1]d role role="Leader";`
	for _, script := range []string{
		fmt.Sprintf(leads, 1) + fmt.Sprintf(leads, 2) + "1 commit index=2; 2 commit index=2",
		"1 new conf=[[],[],[]]; 1 start conf=[[],[],[]]; wait; wait; 1 leaderless",
	} {
		if a := judge(t, model.NoTest, save(t, expand("hashicorp;"+script))).Answer; a.State == model.Fine {
			t.Errorf("%s: %s", script, a.Headline)
		}
	}
}
