package lab_test

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/hypotheses"
	"github.com/raftdiag/raftdiag/internal/command/watch"
	"github.com/raftdiag/raftdiag/internal/lab/simlog"
	"github.com/raftdiag/raftdiag/model"
)

var auditWords = strings.NewReplacer(
	"append ", "type=AppendEntries ", "accept ", "type=AppendEntriesReply success=true ", "reject ", "type=AppendEntriesReply success=false ",
	"ask ", "type=RequestVote ", "grant ", "type=RequestVoteReply granted=true ", "refuse ", "type=RequestVoteReply granted=false ")

var auditEntry = regexp.MustCompile(`(prev|last)=(-?\d+)/(\d+)`)

// perform logs one line of testdata/audit.txt, whose head describes the notation.
func (s *script) perform(line string) {
	who, rest, _ := strings.Cut(line, " ")
	number, _ := strconv.Atoi(rest)
	keys := auditEntry.ReplaceAllString(auditWords.Replace(rest), "${1}_log_index=$2 ${1}_log_term=$3")
	node, peer := int(who[0]-'0'), int(who[len(who)-1]-'0')
	term := regexp.MustCompile(`\bterm=\d+`).FindString(keys)

	switch link := strings.Trim(who, "123"); link {
	case "serve":
		s.serve(number)
	case "idle":
		s.idle(number)
	case "wait":
		s.now += time.Duration(number) * time.Second
	case "without":
		s.followers = slices.DeleteFunc(s.followers, func(n int) bool { return n == number })
	case "-":
		s.log(node, "sending message", "%s peer=%d", keys, peer)
	case "<":
		s.log(node, "received message", "%s peer=%d", keys, peer)
	case ">", "=":
		s.deliver(node, peer, "%s", keys)
		if link == "=" && strings.HasPrefix(rest, "ask") {
			s.deliver(peer, node, "type=RequestVoteReply granted=true %s", term)
		} else if link == "=" {
			s.deliver(peer, node, "type=AppendEntriesReply success=true %s", term)
		}
	default:
		text, keys, _ := strings.Cut(rest, ": ")
		for _, n := range who {
			s.log(int(n-'0'), text, "%s", keys)
		}
	}
}

// playAudit performs the lines of a case, without those that have the given mark.
func playAudit(lines []string, leftOut string) *script {
	s := newScript()
	for _, line := range lines {
		if line = strings.TrimSpace(line); !strings.HasPrefix(line, leftOut) {
			s.perform(strings.TrimLeft(line, "!+ "))
		}
	}
	return s
}

func listBreaches(r *model.Report) (names []string) {
	for _, d := range r.Groups[0].Breaches() {
		names = append(names, d.Rule)
	}
	return names
}

func TestAudit(t *testing.T) {
	data, err := os.ReadFile("testdata/audit.txt")
	if err != nil {
		t.Fatal(err)
	}

	// TestSharedID, TestLostWriteHistory and TestSuccessNeedsEntry have these.
	tested := []string{"shared-id", "snapshot-not-loaded", "state-not-restored", "success-without-entry"}
	for _, text := range strings.Split(strings.TrimSpace(string(data)), "\n\n")[1:] {
		lines := strings.Split(text, "\n")
		names, says, _ := strings.Cut(lines[1], ": ")
		want := strings.Fields(names)
		tested = append(tested, want...)

		t.Run(lines[0][2:], func(t *testing.T) {
			if r := analyze(t, "audit-legal", playAudit(lines[2:], "!").files()); listBreaches(r) != nil || r.Answer.Unsafe {
				t.Errorf("the legal run breaks %v:\n%s", listBreaches(r), render(t, r, "screen"))
			}
			if names != "legal" {
				checkBreaches(t, analyze(t, "audit-broken", playAudit(lines[2:], "+").files()), want, says)
			}
		})
	}

	for _, v := range hypotheses.UntestedInvariants(nil) {
		if !slices.Contains(tested, v.Rule) {
			t.Errorf("no case breaks %s", v.Rule)
		}
	}
}

func checkBreaches(t *testing.T, r *model.Report, want []string, says string) {
	t.Helper()
	if screen := render(t, r, "screen"); !slices.Equal(listBreaches(r), want) || !strings.Contains(screen, says) {
		t.Errorf("got %v, want %v and %q:\n%s", listBreaches(r), want, says, screen)
	}

	for _, d := range r.Groups[0].Breaches() {
		isListed := slices.ContainsFunc(r.Answer.Deviations, func(o model.Deviation) bool { return o.Rule == d.Rule && o.IsInvariant })
		if d.Basis == "" || strings.Contains(d.Summary, "broke the rule to") {
			t.Errorf("%s lacks its basis or a value: %s", d.Rule, d.Summary)
		}
		if !isListed || len(d.Proof) < 2 || len(d.Proof) > 4 || *r.Verdict == model.Healthy {
			t.Errorf("%s: listed %t, with %d lines and the verdict %s", d.Rule, isListed, len(d.Proof), *r.Verdict)
		}
	}
}

func TestSharedID(t *testing.T) {
	s := newScript()
	twin := &script{now: s.now}
	s.serve(8)
	twin.log(2, "starting node", "term=0 last_index=0 voters=[1,2,3]")
	for range 8 {
		twin.now += 3 * scriptBeat
		twin.log(2, "sending message", "peer=1 type=PreVote term=1")
	}
	files := append(s.files(), simlog.File{Name: "other.log", Data: twin.files()[0].Data})
	checkBreaches(t, analyze(t, "shared-id", files), []string{"shared-id"}, "Two processes run as node 2")

	files[3].Data = []byte(strings.ReplaceAll(string(files[1].Data), "Z ", "4Z "))
	if got := listBreaches(analyze(t, "collected-twice", files)); got != nil {
		t.Errorf("a second copy of a log breaks %v", got)
	}
}

// In a program whose terms start at -1, term 0 has an election and a leader. In any other, a vote of term 0 lacks its term.
func TestTermZero(t *testing.T) {
	newCluster := func(term int) *script {
		s := &script{followers: []int{2, 3}, term: term}
		s.start()
		s.term = -1
		s.elect(1)
		return s.serve(2)
	}
	analyzeWith := func(s *script, lines ...string) *model.Report {
		s.performAll(lines...)
		return analyze(t, "term-zero", s.files())
	}

	early := []string{"1 proposed: index=3 term=0", "1 proposal done: index=3", "1=2 append term=0 prev=2/0 entries=1 commit=2",
		"1=3 append term=0 prev=2/0 entries=1 commit=2"}
	checkBreaches(t, analyzeWith(newCluster(-1), early...), []string{"answered-before-commit"}, "acknowledged write 3")

	const secondVote = "2=3 ask term=0 last=2/1"
	checkBreaches(t, analyzeWith(newCluster(-1), secondVote), []string{"double-vote"}, "in term 0")
	for _, r := range []*model.Report{analyzeWith(newCluster(-1)), analyzeWith(newCluster(0), secondVote)} {
		if got := listBreaches(r); got != nil {
			t.Errorf("a legal run breaks %v", got)
		}
	}
}

// A heartbeat and an append overlap, and the leader commits on the first reply.
func TestWrongReplyCounted(t *testing.T) {
	play := func(delay time.Duration) *model.Report {
		s := newScript().serve(2)
		for range 3 {
			beat := fmt.Sprintf("append term=1 prev=%d/1 entries=0 commit=%[1]d", s.last)
			entry := strings.Replace(beat, "entries=0", "entries=1", 1)
			s.performAll("1>2 "+beat, "2-1 accept term=1")
			s.propose()
			s.performAll("1-2 "+entry, "1<2 accept term=1", fmt.Sprint("1 committed: commit=", s.last))
			s.now += delay
			s.performAll("2<1 "+entry, "2>1 accept term=1", "1=3 "+entry)
			s.commit = s.last
			s.performAll(fmt.Sprint("1 proposal done: index=", s.last), "idle 1")
		}
		return analyze(t, "wrong-reply", s.files())
	}

	if got := play(100 * time.Millisecond).Groups[0].Breaches(); len(got) != 1 || got[0].Rule != "commit-unacknowledged" {
		t.Errorf("the appends arrive after the commits, but got %v", got)
	} else if got[0].Certainty != model.Possible {
		t.Errorf("it assumes an order, but is %s", got[0].Certainty)
	}
	if got := listBreaches(play(0)); got != nil {
		t.Errorf("the second reply may have overtaken the first, but got %v", got)
	}
}

// Neither of two leaders gets to send an append before their test fails.
func TestTwoLeadersInFailedTest(t *testing.T) {
	for name, c := range map[string]struct {
		lines    []string
		isUnsafe bool
	}{
		"no messages":       {nil, true},
		"delivered":         {[]string{"1=3 ask term=1 last=0/0", "2>3 ask term=1 last=0/0"}, true},
		"stopped instance":  {[]string{"1=3 ask term=1 last=0/0", "2-3 ask term=1 last=0/0"}, false},
		"one has restarted": {[]string{"2 stopping node: ", "2 starting node: term=0 last_index=0 voters=[1,2,3]"}, false},
	} {
		s := &script{}
		s.start()
		s.performAll(c.lines...)
		s.perform("12 became leader: term=1")

		output := "=== RUN   TestElection\n" + s.logs[1].String() + s.logs[2].String() + s.logs[3].String() +
			"    raft_test.go:41: unexpected result\n--- FAIL: TestElection (0.30s)\nFAIL\n"
		if a := answerOn(t, "two-leaders", []simlog.File{{Name: "test.log", Data: []byte(output)}}); a.Unsafe != c.isUnsafe {
			t.Errorf("%s: got %s: %s", name, a.State, a.Headline)
		}
	}
}

func TestOKNamesTheAudit(t *testing.T) {
	r := analyze(t, "audited", newScript().serve(3).files())
	if screen := render(t, r, "screen"); !strings.Contains(screen, "The audit found no broken invariant.") {
		t.Errorf("the audit is not named:\n%s", screen)
	}
	if full := render(t, r, "full"); !strings.Contains(full, `To audit commands-differ, log "applied" with hash.`) {
		t.Errorf("the untested invariants are not listed:\n%s", full)
	}
}

func TestRiskIsAnnouncedOnce(t *testing.T) {
	s := newScript().serve(3)
	s.log(2, "committed", "commit=1")

	var announcer watch.Announcer
	var news []watch.Change
	var r *model.Report
	for i := range 4 {
		now := time.Unix(int64(60*i), 0)
		r = analyze(t, "risk", s.serve(1).files())
		announcer.Observe(r, false, now)
		news = append(news, announcer.Changes(now)...)
	}
	if len(news) != 1 || news[0].Cause != "commit-lowered" || *r.Verdict != model.Fault {
		t.Errorf("got %+v and the verdict %s", news, *r.Verdict)
	}

	hypotheses.DropRisks(r)
	if r.Answer.State != model.Fine || *r.Verdict != model.Healthy || strings.Contains(r.Answer.Detail, "audit") {
		t.Errorf("without its risk, the report is %s and %s: %s", r.Answer.State, *r.Verdict, r.Answer.Detail)
	}
}

func TestEmptyRestartOfOneRunIsALoss(t *testing.T) {
	s := newScript()
	s.idle(1)
	s.serve(3)
	s.term, s.last, s.commit = 0, 0, 0
	s.start()
	s.elect(1)
	dir := writeLogs(t, "one-run", s.serve(1).files())

	for _, isOneRun := range []bool{false, true} {
		r, err := diagnose.Read(t.Context(), []string{dir}, diagnose.Options{IsOneRun: isOneRun})
		if err != nil {
			t.Fatal(err)
		}
		if a := r.Answer; a.Unsafe != isOneRun || strings.HasPrefix(a.Headline, "3 acknowledged writes were lost") != isOneRun {
			t.Errorf("IsOneRun %t: %s: %s", isOneRun, a.State, a.Headline)
		}
	}
}

func TestLaterRestartExplainsNoLoss(t *testing.T) {
	lines := []string{"idle 1", "serve 2", "without 2", "serve 2",
		"3 starting node: term=1 last_index=0 voters=[1,2,3]",
		"! 2=3 ask term=2 last=2/1",
		"+ 2=1 ask term=2",
		"2>3 append term=2 prev=2/1 entries=0 commit=2",
		"2 proposed: index=3 term=2",
		"2=1 append term=2 prev=2/1 entries=1 commit=2",
		"2 committed: commit=3"}
	for leftOut, hasVoted := range map[string]bool{"+": true, "!": false} {
		a := analyze(t, "later-restart", playAudit(lines, leftOut).files()).Answer
		if !strings.Contains(a.Headline, "were lost") || strings.Contains(a.Because, "in a restart") != hasVoted {
			t.Errorf("the restarted node has voted: %t; got %s %s", hasVoted, a.Headline, a.Because)
		}
	}
}
