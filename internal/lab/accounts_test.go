package lab_test

import (
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// fail makes writes that a node answers with an error at once.
func (s *script) fail(node, writes int, err string) *script {
	for range writes {
		s.log(node, "proposing", "")
		s.log(node, "proposal failed", "error=%q", err)
		s.idle(3)
	}
	return s
}

// commitWith makes writes that commit, and then get an error, or no result if that is empty.
func (s *script) commitWith(writes int, err string) *script {
	for range writes {
		s.propose()
		s.replicate(s.last)
		s.commitTo(s.last)
		if err != "" {
			s.log(1, "proposal failed", "index=%d error=%q", s.last, err)
		}
		s.idle(3)
	}
	return s
}

// serveBeside makes writes that succeed through node 2. third plays node 3 after each.
func (s *script) serveBeside(writes int, third func()) *script {
	s.followers = []int{2}
	for range writes {
		s.serve(1)
		third()
	}
	return s
}

// repeat plays a part several times.
func repeat(times int, play func(*script)) func(*script) {
	return func(s *script) {
		for range times {
			play(s)
		}
	}
}

const fullDisk = "write wal: no space left on device"

// Each fault is followed by the routine that looks most like it.
func TestAccountOfWrites(t *testing.T) {
	const down, impaired, open, fine = model.Down, model.Impaired, model.Open, model.Fine
	noSuccesses := []string{"proposal done"}

	runScripts(t, []scriptCase{
		{name: "all succeed", state: fine, says: "8 of 8 writes succeeded, and all 3 nodes are level", play: func(s *script) { s.serve(8) }},
		{name: "all commit", omitted: noSuccesses, state: fine, says: "8 of 8 writes committed", play: func(s *script) { s.serve(8) }},
		{name: "an empty entry is no write", omitted: noSuccesses, state: fine, says: "8 of 8 writes committed", play: func(s *script) {
			s.last++
			s.log(1, "proposed", "index=1 term=1")
			s.replicate(1)
			s.serve(8)
		}},
		{name: "idle", state: fine, says: "no write is logged", play: func(s *script) { s.idle(20) }},
		{name: "results on both nodes", state: fine, says: "8 of 8 writes", play: repeat(8, func(s *script) {
			s.log(2, "proposing", "")
			s.serve(1).log(2, "proposal done", "index=%d", s.last)
		})},
		{name: "a forwarded write has only the follower's result", state: fine, says: "8 of 8 writes", play: repeat(4, func(s *script) {
			s.serve(1).log(2, "proposing", "")
			s.last++
			s.replicate(s.last)
			s.commitTo(s.last)
			s.log(2, "proposal done", "index=%d", s.last)
		})},

		{name: "full disk", state: down, says: "the disk of node 1 is full", play: func(s *script) { s.serve(4).fail(1, 8, fullDisk) }},
		{name: "unknown error", state: down, says: "E1042", play: func(s *script) { s.serve(4).fail(1, 8, "E1042") }},
		{name: "only failures are logged", omitted: noSuccesses, state: down, play: func(s *script) { s.serve(4).fail(1, 8, "E1042") }},
		{name: "leader redirects", state: down, rule: "command-refused", play: func(s *script) { s.serve(4).fail(1, 8, "not the leader") }},
		{name: "lone failure", state: fine, says: "4 of 5 writes", play: func(s *script) { s.serve(4).fail(1, 1, fullDisk).idle(30) }},
		{name: "brief failures", state: fine, says: "3 writes failed", play: func(s *script) { s.serve(4).fail(1, 3, fullDisk).serve(8) }},
		{name: "failures begin", state: open, says: "too briefly", play: func(s *script) { s.serve(4).fail(1, 3, fullDisk) }},
		{name: "past failures", state: model.Recovered, says: "no space left", play: func(s *script) { s.serve(4).fail(1, 8, fullDisk).serve(8) }},
		{name: "bad requests", state: fine, says: "application's own", play: func(s *script) { s.serve(4).fail(1, 8, "invalid key") }},
		{name: "failed comparisons", state: fine, play: func(s *script) { s.serve(4).commitWith(8, "compare failed") }},
		{name: "errors after commits", state: open, says: "E1042", play: func(s *script) { s.serve(4).commitWith(8, "E1042") }},

		{name: "no results", state: down, says: "no result", play: func(s *script) { s.serve(4).commitWith(8, "") }},
		{name: "results end", state: open, says: "no result", play: func(s *script) { s.serve(4).commitWith(3, "") }},
		{name: "one still waits", state: down, play: func(s *script) { s.fail(2, 1, "not leader").serve(4).commitWith(1, "").idle(20) }},
		{name: "one in flight", state: fine, says: "1 write is still in flight", play: func(s *script) {
			s.fail(2, 1, "not leader").serve(4).commitWith(1, "")
		}},
		{name: "one may be rejected", state: fine, says: "1 write has no result", play: func(s *script) { s.serve(4).commitWith(1, "").idle(20) }},
		{name: "retries", state: fine, play: func(s *script) {
			s.serve(4)
			for range 12 {
				s.log(1, "proposing", "")
				s.log(1, "proposal done", "")
				s.idle(3)
			}
		}},

		{name: "refusals", state: impaired, says: "Node 3 refused the last 8", play: func(s *script) { s.serve(4).fail(3, 8, "not leader") }},
		{name: "clients retry", state: fine, says: "refused 8 attempts", play: repeat(8, func(s *script) { s.fail(3, 1, "not leader").serve(1) })},
		{name: "refusals without the leader's log", state: open, play: func(s *script) { s.serve(4).fail(3, 8, "not leader").logs[1].Reset() }},
		{name: "retries without the leader's log", state: fine, play: func(s *script) {
			repeat(8, func(s *script) { s.fail(3, 1, "not leader").serve(1) })(s)
			s.logs[1].Reset()
		}},
		{name: "retries after the end of the leader's log", state: fine, play: func(s *script) {
			head := s.serve(4).logs[1].String()
			repeat(8, func(s *script) { s.fail(3, 1, "not leader").serve(1) })(s)
			s.logs[1].Reset()
			s.logs[1].WriteString(head)
		}},
		{name: "followers alone", state: fine, says: "No write is logged", play: func(s *script) {
			s.serve(4).idle(30)
			s.logs[1].Reset()
		}},
		{name: "elected after the last write", state: open, says: "no write has succeeded", play: func(s *script) {
			s.serve(4).fail(1, 8, "E1042").elect(1)
			s.idle(20)
		}},

		{name: "no results under the next leader", state: down, says: "no result", play: func(s *script) {
			s.serve(4).fail(1, 8, "E1042").elect(1)
			s.idle(2)
			s.commitWith(8, "")
		}},
		{name: "never ticked", state: down, says: "this assumes that the program logs", rule: "no-campaign", play: func(s *script) {
			s.logs = [4]strings.Builder{}
			s.start()
			s.commitTo(3)
			for i := range 5 {
				s.now += 2 * time.Second
				s.log(1+i%3, "proposing", "")
			}
		}},

		{name: "a share fails", state: impaired, says: "writes failed", play: repeat(8, func(s *script) { s.serve(2).fail(1, 1, "E1042") })},
		{name: "a share is rejected", state: fine, play: repeat(8, func(s *script) { s.serve(2).commitWith(1, "E1042") })},
		{name: "a share is unanswered", state: impaired, play: repeat(8, func(s *script) { s.commitWith(1, "").fail(2, 1, "not leader").serve(1) })},
		{name: "a share may be rejected", state: open, play: repeat(8, func(s *script) { s.commitWith(1, "").serve(1) })},
		{name: "a share has ended", state: fine, play: func(s *script) {
			repeat(8, func(s *script) { s.serve(1).fail(1, 1, "E1042") })(s)
			s.serve(4)
		}},
		{name: "earlier writes time out", state: fine, play: repeat(8, func(s *script) { s.serve(1).log(2, "proposal failed", "error=timeout") })},
	})
}

func TestAccountOfMembers(t *testing.T) {
	const impaired, fine = model.Impaired, model.Fine
	const crash = "panic: runtime error: index out of range [7] with length 7\n\ngoroutine 9 [running]:\nmain.apply()\n\t/app/raft.go:40 +0x1d\n"
	commitOnly := func(s *script) {
		s.append(3, s.last-1, 1)
		s.log(3, "committed", "commit=%d", s.last)
	}
	leadAlone := func(writes int) func(*script) {
		return func(s *script) {
			s.logs, s.followers = [4]strings.Builder{}, nil
			s.log(1, "starting node", "term=0 last_index=0 voters=[1]")
			s.log(2, "starting node", "term=0 last_index=0 voters=[]")
			s.log(1, "role changed", "role=leader term=1")
			s.serve(writes)
		}
	}

	runScripts(t, []scriptCase{
		{name: "crash in the last line", state: impaired, says: "out of range [7]", rule: "panic", play: func(s *script) {
			s.serve(6).logs[3].WriteString(crash)
		}},
		{name: "majority crashes", state: model.Down, says: "out of range [7]", rule: "panic", play: func(s *script) {
			s.serve(6).logs[3].WriteString(crash)
			s.logs[2].WriteString(crash)
		}},
		{name: "only errors follow", state: model.Open, says: "logs errors and no Raft message", play: func(s *script) {
			s.serve(6)
			for range 20 {
				s.now += 2 * scriptBeat
				s.print(1, "ERROR code 17")
			}
		}},
		{name: "handler panics", state: impaired, says: "nil map ←", rule: "panic", play: func(s *script) {
			s.serve(4).serveBeside(16, func() {
				commitOnly(s)
				s.print(3, `http: panic serving 10.0.0.1:4000: assignment to entry in nil map\ngoroutine 7 [running]:\nmain.apply()`)
			})
		}},

		{name: "another node's handler panics", state: impaired, rule: "no-apply", play: func(s *script) {
			s.serve(4).serveBeside(16, func() {
				commitOnly(s)
				s.print(2, "http: panic serving 10.0.0.1:4000: assignment to entry in nil map")
			})
		}},

		{name: "no commits", omitted: []string{"applied"}, state: impaired, says: "does not commit", rule: "commit-not-learned", play: func(s *script) {
			s.serve(4).serveBeside(16, func() { s.append(3, s.last-1, 1) })
		}},
		{name: "catching up", state: fine, says: "Node 3 is catching up", play: func(s *script) {
			s.serve(4).serveBeside(16, func() {
				s.append(3, s.last-1, 1)
				s.log(3, "committed", "commit=%d", 2+s.last/2)
				s.log(3, "applied", "index=%d", 2+s.last/2)
			})
		}},
		{name: "may be a witness", state: impaired, says: "witness", play: func(s *script) { s.serveBeside(16, func() { commitOnly(s) }) }},

		{name: "silent", omitted: []string{"sending message"}, state: impaired, says: "no longer hears from node 3", play: func(s *script) {
			s.log(1, "role changed", "role=leader term=1")
			s.serve(2).serveBeside(16, func() {})
		}},
		{name: "removed", state: fine, says: "both nodes are level", play: func(s *script) {
			s.serve(4).log(1, "membership changed", "voters=[1,2]")
			s.serveBeside(16, func() {})
		}},
		{name: "quiesced", state: fine, play: func(s *script) {
			s.serve(4).now += time.Minute
			s.print(1, "INFO compacting")
		}},
		{name: "outside", state: impaired, says: "Node 2 runs outside the configuration", play: leadAlone(16)},
		{name: "about to join", state: fine, play: leadAlone(5)},

		{name: "campaigns beside a working leader", state: impaired, says: "sends node 3", rule: "no-heartbeat", play: func(s *script) {
			s.serve(4).serveBeside(16, func() {
				for _, n := range []int{1, 2} {
					s.deliver(3, n, "type=RequestVote term=%d last_log_index=4 last_log_term=1", s.last)
					s.deliver(n, 3, "type=RequestVoteReply granted=false")
				}
			})
		}},
	})
}

// Later writes refute what was still open when an earlier run of the cluster ended.
func TestEarlierRunIsOver(t *testing.T) {
	s := newScript().serve(6)
	s.serveBeside(4, func() { s.log(1, "send failed", `peer=3 error="connect: connection refused"`) })
	s.term, s.last, s.commit, s.followers = 0, 0, 0, []int{2, 3}
	s.now += 2 * time.Minute
	s.start()
	s.elect(1)

	r := analyze(t, "earlier-run", s.serve(8).files())
	if screen := render(t, r, "screen"); r.Ongoing || strings.Contains(screen, "is down") {
		t.Errorf("the earlier run's incident is not over:\n%s", screen)
	}
}

// In a teardown, the thread that reads from a peer ends as that peer does.
func TestLostConnectionIsNoCrash(t *testing.T) {
	s := newScript().serve(6)
	s.logs[3].WriteString("Exception in thread Thread-4:\nTraceback (most recent call last):\n" +
		"  File \"link.py\", line 9, in read\nOSError: short read\n")

	r := analyze(t, "lost-connection", s.files())
	if r.Answer.State != model.Open || *r.Verdict != model.Undecided || len(r.Groups[0].Episodes) > 0 {
		t.Errorf("got the verdict %s:\n%s", *r.Verdict, render(t, r, "screen"))
	}
}

// A crash is on the screen even if another finding leads.
func TestCrashBesideLostLog(t *testing.T) {
	s := newScript().serve(6)
	s.log(3, "starting node", "term=0 last_index=0 voters=[1,2,3]")
	s.logs[3].WriteString("panic: no entry 6\n\ngoroutine 9 [running]:\n")

	screen := render(t, analyze(t, "crash-beside-loss", s.serveBeside(8, func() {}).files()), "screen")
	if !strings.Contains(screen, "lost entries") || !strings.Contains(screen, "no entry 6") {
		t.Errorf("want the loss and the panic:\n%s", screen)
	}
}

// A follower that keeps rejecting is not why an entry with a majority is stuck.
func TestRejectionsBesideMajority(t *testing.T) {
	runScripts(t, []scriptCase{{name: "commit rule", state: model.Down, rule: "no-commit", omitted: []string{"proposed"},
		play: func(s *script) {
			s.serve(4).followers = []int{2}
			s.stall(10, func() {
				s.deliver(1, 3, "type=AppendEntries term=1 prev_log_index=5 prev_log_term=1 entries=%d commit=4", s.last-5)
				s.deliver(3, 1, "type=AppendEntriesReply term=1 success=false")
			})
		}}})
}

func TestBacklogWithRareCommits(t *testing.T) {
	s := newScript("proposal done")
	s.serve(4).stall(80, func() {
		if s.last%8 == 4 {
			s.commitTo(s.commit + 1)
		}
	})

	if a := analyze(t, "backlog", s.files()).Answer; a.State != model.Impaired {
		t.Errorf("got %s: %s", a.State, a.Headline)
	}
}
