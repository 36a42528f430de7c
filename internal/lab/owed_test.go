package lab_test

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report"
)

// commitOneBehind commits each entry with the next write, because the match index is one too low.
func commitOneBehind(s *script) {
	for range 8 {
		s.propose()
		s.replicate(s.last - 1)
		s.commitTo(s.last - 1)
		s.idle(3)
	}
}

func campaignInVain(s *script, lastIndex int, isAnswered bool) {
	for range 12 {
		s.now += 500 * time.Millisecond
		s.term++
		for _, n := range []int{1, 2} {
			s.deliver(3, n, "type=RequestVote term=%d last_log_index=%d last_log_term=1", s.term, lastIndex)
			if isAnswered {
				s.deliver(n, 3, "type=RequestVoteReply term=%d granted=false", s.term)
			}
		}
	}
}

// commitEarlyOnly plays a program that logs no proposals, and whose followers log only the given keys of an append.
func commitEarlyOnly(keys string) func(*script) {
	return func(s *script) {
		s.log(1, "role changed", "role=leader term=1")
		for i := range 16 {
			for _, n := range s.followers {
				s.log(1, "sending message", "peer=%d type=AppendEntries term=1", n)
				s.log(n, "received message", "peer=1 type=AppendEntries term=1 %s", keys)
			}
			if i < 6 {
				s.commitTo(i + 1)
			}
			s.now += 3 * scriptBeat
		}
	}
}

// serveWithMuteHeartbeats plays a program that answers only entries, and whose leader does not log what an append has.
func serveWithMuteHeartbeats(s *script) {
	for i := range 60 {
		s.now += scriptBeat
		entries := 0
		if i < 24 && i%6 == 5 {
			entries = 1
			s.propose()
		}

		for _, n := range s.followers {
			s.log(1, "sending message", "peer=%d type=AppendEntries term=1", n)
			s.log(n, "received message", "peer=1 type=AppendEntries term=1 entries=%d", entries)
			if entries > 0 {
				s.deliver(n, 1, "type=AppendEntriesReply term=1 success=true")
			}
		}
		if entries > 0 {
			s.commitTo(s.last)
		}
	}
}

// withholdEntries plays a leader that stops sending entries, and never logs how many an append has. Its followers log that number with
// the given format, if it has a verb.
func withholdEntries(count string, answersHeartbeats bool) func(*script) {
	return func(s *script) {
		for i := range 70 {
			s.now += scriptBeat
			entries := 0
			if i%3 == 0 {
				s.propose()
				entries = min(1, max(0, 30-i))
			}

			for _, n := range s.followers {
				s.log(1, "sending message", "peer=%d type=AppendEntries term=1", n)
				s.log(n, "received message", "peer=1 type=AppendEntries term=1 %s", strings.ReplaceAll(count, "%d", fmt.Sprint(entries)))
				if entries > 0 || answersHeartbeats {
					s.deliver(n, 1, "type=AppendEntriesReply term=1 success=true")
				}
				if entries > 0 {
					s.log(1, "progress", "peer=%d match=%d", n, s.last)
				}
			}
			if entries > 0 {
				s.commitTo(s.last)
			}
		}
	}
}

// beatAsLibrary sends rounds of heartbeats of etcd's raft, as a program logs its whole messages.
func beatAsLibrary(s *script, rounds int) {
	const heartbeat, response = 8, 9
	deliver := func(from, to, kind int) {
		for i, text := range []string{"sending message", "received message"} {
			node := []int{from, to}[i]
			s.print(node, fmt.Sprintf(`INFO %s {"node":%d,"raft":{"type":%d,"to":%d,"from":%d,"term":%d,"logTerm":0,"index":0,"commit":0}}`,
				text, node, kind, to, from, s.term))
		}
	}

	for range rounds {
		s.now += scriptBeat
		for _, n := range []int{2, 3} {
			deliver(1, n, heartbeat)
			deliver(n, 1, response)
		}
	}
}

// A scriptCase is a scripted run, and its answer.
type scriptCase struct {
	name    string
	omitted []string
	play    func(*script)
	state   model.AnswerState
	says    string // on the first screen
	rule    string // empty if none may be blamed
}

// Each case is one row of the table of what is owed, or one rule, that no bug of the simulator reaches.
var owedCases = []scriptCase{
	{name: "healthy", play: func(s *script) { s.serve(8) }, state: model.Fine},
	{name: "no results", omitted: []string{"proposal done"}, play: func(s *script) { s.serve(8) },
		state: model.Fine, says: "until they are applied, and do not show the clients' results"},
	{name: "only a failure", omitted: []string{"proposal done"}, state: model.Fine, says: "do not show a client's success",
		play: func(s *script) {
			s.log(2, "proposal failed", `error="not the leader"`)
			s.serve(8)
		}},
	{name: "no applies", omitted: []string{"proposal done", "applied"}, play: func(s *script) { s.serve(8) },
		state: model.Fine, says: "show neither applying nor the clients' results"},

	{name: "commit one behind", play: commitOneBehind, state: model.Impaired, says: "← should be 8", rule: "ack-not-counted"},
	{name: "own lines with a role", state: model.Impaired, says: "← should be 8", rule: "ack-not-counted", play: func(s *script) {
		for range 4 {
			s.print(1, "INFO LeaderState - replication round |Term: 1 |lastCommitted: 0")
		}
		commitOneBehind(s)
	}},
	{name: "ignored accepts", omitted: []string{"proposed"}, state: model.Down, says: "although nodes 2 and 3 acknowledged",
		rule: "ack-not-counted", play: func(s *script) {
			for range 8 {
				s.propose()
				for _, n := range s.followers {
					s.append(n, 0, s.last)
					s.log(1, "progress", "peer=%d match=0", n)
				}
				s.now += 3 * scriptBeat
			}
		}},
	{name: "growing backlog", state: model.Impaired, says: "commits more slowly than writes arrive", play: func(s *script) {
		for range 30 {
			for range 3 {
				s.propose()
			}
			for _, n := range s.followers {
				s.append(n, s.commit, 1)
				s.log(1, "progress", "peer=%d match=%d", n, s.commit+1)
			}
			s.commitTo(s.commit + 1)
			s.now += 2 * scriptBeat
		}
		for _, n := range s.followers {
			s.append(n, s.commit, 1)
		}
	}},
	{name: "heartbeats end", omitted: []string{"type=RequestVote"}, state: model.Open, says: "Heartbeats end", play: func(s *script) {
		s.serve(4)
		for i := range 120 {
			s.now += scriptBeat / 2
			s.print(1+i%3, "INFO still waiting")
		}
	}},
	{name: "short teardown", state: model.Fine, play: func(s *script) {
		s.serve(4).now += 10 * time.Second
		for n := 1; n <= 3; n++ {
			s.print(n, "INFO removing the data folder")
		}
	}},
	{name: "entries without an index", state: model.Open, says: "after the last commit", play: commitEarlyOnly("entries=1")},
	{name: "hidden writes", state: model.Open, says: "whether writes are waiting", play: commitEarlyOnly("")},
	{name: "heartbeats are never answered", state: model.Fine, play: serveWithMuteHeartbeats},
	{name: "unanswered appends may be heartbeats", state: model.Down, says: "H1 or H2", play: withholdEntries("", false)},
	{name: "only followers count entries", state: model.Down, says: "H1 no broadcast", play: withholdEntries("entries=%d", true)},
	{name: "cut off until they campaign", state: model.Down, says: "H3 no delivery", play: func(s *script) {
		for range 30 {
			s.serve(1)
		}
		for i := range 40 {
			s.now += scriptBeat
			if i%3 == 0 {
				s.propose()
			}
			for _, n := range s.followers {
				s.log(1, "sending message", "peer=%d type=AppendEntries term=1 prev_log_index=30 entries=%d commit=30", n, s.last-30)
				if i > 30 {
					s.deliver(n, 1, "type=PreVote term=2 last_log_index=30 last_log_term=1")
				}
			}
		}
	}},
	{name: "one refusal before a lasting error", state: model.Down, says: "TLS handshake", play: func(s *script) {
		s.serve(4).propose()
		failure := "dial tcp 10.0.0.2:7000: connect: connection refused"
		for i := range 30 {
			for _, n := range s.followers {
				s.log(1, "sending message", "peer=%d type=AppendEntries term=1 prev_log_index=4 entries=1 commit=4", n)
				s.log(1, "send failed", "peer=%d error=%q", n, failure)
				s.log(n, "sending message", "peer=1 type=PreVote term=2 last_log_index=4 last_log_term=1")
			}
			s.now += scriptBeat
			failure = fmt.Sprint("tls: failed to verify certificate: x509: certificate has expired, attempt ", i)
		}
	}},
	{name: "only leaders log commits", omitted: []string{"starting node", "applied"}, state: model.Fine, play: func(s *script) {
		s.log(2, "role changed", "role=leader term=2")
		s.log(2, "committed", "commit=1")
		s.log(2, "role changed", "role=follower term=3")
		s.term, s.last, s.commit = 2, 1, 1
		s.elect(1)
		for range 12 {
			s.propose()
			s.replicate(s.last)
			s.commit = s.last
			s.log(1, "committed", "commit=%d", s.last)
			s.idle(3)
		}
	}},
	{name: "hung majority", state: model.Down, says: "stopped sending anything", rule: "loop-blocked", play: func(s *script) {
		campaignInVain(s.serve(2), s.last, false)
	}},

	{name: "last index after a restart", state: model.Down, says: "should be at least 6", rule: "wrong-last-entry", play: func(s *script) {
		s.serve(6).start()
		campaignInVain(s, 1, true)
		s.log(3, "proposing", "")
	}},
	{name: "last index one too low", state: model.Down, says: "should be at least 6", rule: "wrong-last-entry", play: func(s *script) {
		campaignInVain(s.serve(6), 5, true)
		s.log(3, "proposing", "")
	}},
	{name: "stored term of entries", state: model.Down, says: "proposed in term 1", rule: "wrong-entry-term", play: func(s *script) {
		s.serve(2).propose()
		s.replicate(s.last)
		for range 20 {
			s.now += scriptBeat
			s.performAll("1=2 append term=1 prev=3/2 entries=0 commit=2", "1=3 append term=1 prev=3/2 entries=0 commit=2")
		}
	}},
	{name: "snapshot without its term", state: model.Impaired, says: "give that entry another term", rule: "snapshot-not-installed",
		play: func(s *script) { s.rejectAfterSnapshot(0, 1) }},
	{name: "snapshot with another term", state: model.Impaired, says: "give that entry another term", rule: "snapshot-not-installed",
		play: func(s *script) { s.rejectAfterSnapshot(2, 1) }},
	{name: "other term after a snapshot", state: model.Impaired, says: "sent prevLogTerm 2", rule: "wrong-prev-term",
		play: func(s *script) { s.rejectAfterSnapshot(1, 2) }},
	{name: "failed lookup of a term", state: model.Down, says: "did not commit entry 3", rule: "no-commit", play: func(s *script) {
		s.serve(2).propose()
		s.replicate(s.last)
		for range 20 {
			s.now += scriptBeat
			s.performAll("1=2 append term=1 prev=3/0 entries=0 commit=2", "1=3 append term=1 prev=3/0 entries=0 commit=2")
		}
	}},
	{name: "match too high from index 0", state: model.Down, says: "should be at most 1", rule: "match-too-high",
		play: (*script).overcountFromZero},
	{name: "wrong term after a snapshot", state: model.Impaired, says: "sent prevLogTerm 0", rule: "wrong-prev-term",
		play: func(s *script) { s.rejectAfterSnapshot(1, 0) }},
	{name: "adopted term too high", state: model.Down, says: "to exactly that term", rule: "vote-refused", play: func(s *script) {
		s.serve(2).start()
		for range 12 {
			s.now += 500 * time.Millisecond
			s.term += 2
			for _, n := range []int{1, 2} {
				s.deliver(3, n, "type=RequestVote term=%d last_log_index=%d last_log_term=1", s.term, s.last)
				s.deliver(n, 3, "type=RequestVoteReply term=%d granted=false", s.term+1)
			}
		}
	}},
	{name: "term of entries", state: model.Down, says: "term should be 1", rule: "wrong-entry-term", play: func(s *script) {
		s.idle(2)
		for range 8 {
			s.last++
			s.log(1, "proposing", "")
			s.log(1, "proposed", "index=%d term=2", s.last)
			s.replicate(s.last)
			s.idle(3)
		}
	}},
	{name: "term of appends", state: model.Down, says: "after campaigning in term", rule: "wrong-request-term", play: func(s *script) {
		for range 8 {
			s.term++
			s.idle(1)
			s.log(1, "role changed", "role=follower term=%d", s.term)
			s.now += time.Second
			s.log(1, "proposing", "")
			s.log(1, "proposal failed", `error="not the leader"`)
			s.elect(1)
			s.log(1, "role changed", "role=leader term=%d", s.term)
		}
	}},
	{name: "commits of unsent entries", state: model.Down, rule: "commit-unacknowledged", play: func(s *script) {
		for range 8 {
			s.propose()
			s.replicate(s.last + 1)
			s.log(1, "committed", "commit=%d", s.last+1)
			s.commit = s.last + 1
			s.idle(3)
			s.log(1, "proposal failed", "index=%d error=timeout", s.last)
		}
	}},
	{name: "each committed write fails", state: model.Down, says: "8 writes in a row failed, although leader 1 commits entries",
		omitted: []string{"proposal done"}, play: func(s *script) {
			for range 8 {
				s.serve(1)
				s.log(1, "proposal failed", `index=%d error="no space left on device"`, s.last)
				s.idle(3)
			}
		}},
	{name: "voters lost in a restart", omitted: []string{"starting node"}, state: model.Down, rule: "conf-not-applied",
		play: func(s *script) {
			for n := 1; n <= 3; n++ {
				s.log(n, "membership changed", "voters=[1,2,3]")
			}
			beatAsLibrary(s, 20)
			s.omitted = nil
			s.start()
			for i := range 30 {
				s.now += 2 * scriptBeat
				s.log(1+i%3, "proposing", "")
			}
		}},
	{name: "voters lost beside a stopped leader", state: model.Down, rule: "conf-not-applied", says: "no candidate is logged after term 1",
		play: func(s *script) {
			beatAsLibrary(s, 20)
			s.perform("23 starting node: term=1 last_index=0 voters=[]")
			beatAsLibrary(s, 20)
			for i := range 30 {
				s.now += 2 * scriptBeat
				s.log(2+i%2, "proposing", "")
			}
		}},

	{name: "missing statement", omitted: []string{"progress", "proposed"}, state: model.Down, says: `"progress"`, rule: "no-commit",
		play: func(s *script) { s.serve(3).stall(8, func() {}) }},
	{name: "source position", state: model.Down, says: "replication.go:88", rule: "no-commit", play: func(s *script) {
		s.position = "replication.go:88 "
		s.serve(3).stall(8, func() {})
	}},
	{name: "exception", state: model.Down, says: "TypeError: log is undefined", rule: "panic", play: func(s *script) {
		s.serve(3).stall(8, func() { s.print(1, "ERROR unhandled rejection: TypeError: log is undefined") })
	}},
	{name: "new warning", state: model.Down, says: "entry has no checksum", rule: "no-commit", play: func(s *script) {
		s.serve(3).stall(8, func() { s.print(1, "WARN entry has no checksum") })
	}},
}

func TestOwed(t *testing.T) { runScripts(t, owedCases) }

func runScripts(t *testing.T, cases []scriptCase) {
	verdicts := map[model.AnswerState]model.RunVerdict{model.Fine: model.Healthy, model.Impaired: model.Degraded,
		model.Down: model.Fault, model.Open: model.Undecided, model.Recovered: model.Fault}

	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			s := newScript(c.omitted...)
			c.play(s)
			r := analyze(t, "owed-"+strings.ReplaceAll(c.name, " ", "-"), s.files())

			var rule string
			if list := r.Answer.Deviations; len(list) > 0 {
				rule = list[0].Rule
			}
			screen := render(t, r, "screen")
			if r.Answer.State != c.state || rule != c.rule || !strings.Contains(strings.ToLower(screen), strings.ToLower(c.says)) {
				t.Errorf("got %s with the rule %q, want %s with %q and %q on the screen:\n%s", r.Answer.State, rule, c.state, c.rule, c.says, screen)
			}
			if *r.Verdict != verdicts[c.state] {
				t.Errorf("the state %s has the verdict %s", c.state, *r.Verdict)
			}
		})
	}
}

// An error that also came while writes committed, or that any cluster logs without a peer, says nothing about a stall.
func TestRoutineErrorsAreNotQuoted(t *testing.T) {
	s := newScript()
	for range 6 {
		s.serve(1).print(1, "ERROR metrics are disabled")
	}
	s.stall(8, func() {
		s.print(1, "ERROR metrics are disabled")
		s.print(1, "ERROR connection refused by the collector")
	})

	isError := func(q model.Quote) bool { return strings.Contains(q.Text, "ERROR") }
	if a := analyze(t, "routine", s.files()).Answer; a.State != model.Down || slices.ContainsFunc(a.Proof, isError) {
		t.Errorf("got %s with the proof %v", a.State, a.Proof)
	}
}

// The accept that precedes a series of rejections may be that of a heartbeat.
func TestRejectedEntriesAreNotCalledAccepted(t *testing.T) {
	s := newScript("progress").serve(3)
	s.propose()
	for i := range 30 {
		s.now += scriptBeat
		for _, n := range s.followers {
			s.deliver(1, n, "type=AppendEntries term=1 prev_log_index=3 prev_log_term=1 entries=1 commit=3")
			s.deliver(n, 1, "type=AppendEntriesReply term=1 success=%t", i == 0)
		}
	}

	if text := render(t, analyze(t, "rejected", s.files()), "json"); !strings.Contains(text, "resending entries that node 2 rejects") {
		t.Errorf("the rejections are not named in\n%s", text)
	}
}

func TestOutputsGiveTheSameCause(t *testing.T) {
	s := newScript()
	commitOneBehind(s)
	r := analyze(t, "outputs", s.files())

	for _, format := range []string{"screen", "full", "markdown", "json"} {
		if text := render(t, r, format); !strings.Contains(text, "that was one too low") || !strings.Contains(text, "set matchIndex to") {
			t.Errorf("%s lacks the cause or its step:\n%s", format, text)
		}
	}
}

// render returns a report in a format, with each run of white space as one blank.
func render(t *testing.T, r *model.Report, format string) string {
	var b bytes.Buffer
	var err error
	switch format {
	case "screen":
		err = report.Brief(&b, r, report.Options{})
	case "full":
		err = report.Text(&b, r, report.Options{})
	case "markdown":
		err = report.PostMortem(&b, r, report.Options{})
	case "json":
		err = report.JSON(&b, r)
	}
	if err != nil {
		t.Fatal(err)
	}
	return strings.Join(strings.Fields(b.String()), " ")
}
