package lab_test

import (
	"strings"
	"testing"
	"time"
)

// Node 3 asks node 2 for its vote without stating its log, is refused, and node 2 then campaigns itself.
func TestVoterKeepsItsTerm(t *testing.T) {
	for name, c := range map[string]struct {
		reply, campaign int // their terms, from that of the request
		hearsLeader     bool
		isElected       bool
		isBlamed        bool
	}{
		"kept":                     {reply: -1, isBlamed: true},
		"adopted after the reply":  {reply: -1, campaign: 1},
		"a rival of the same term": {},
		"elected by another":       {reply: -1, isElected: true},
		"beside a leader":          {reply: -1, hearsLeader: true},
	} {
		s := newScript().serve(3)
		for range 12 {
			s.now += 500 * time.Millisecond
			s.term++
			if c.hearsLeader {
				s.append(2, s.last, 0)
				s.term++
			}

			s.deliver(3, 2, "type=RequestVote term=%d", s.term)
			s.deliver(2, 3, "type=RequestVoteReply term=%d granted=false", s.term+c.reply)
			if c.isElected {
				s.deliver(3, 1, "type=RequestVote term=%d", s.term)
				s.deliver(1, 3, "type=RequestVoteReply term=%d granted=true", s.term)
				s.log(3, "role changed", "role=leader term=%d", s.term)
				s.log(3, "proposing", "")
			}

			s.term += c.campaign
			s.deliver(2, 3, "type=RequestVote term=%d", s.term)
			s.deliver(3, 2, "type=RequestVoteReply term=%d granted=false", s.term)
		}

		screen := render(t, analyze(t, "voter-term", s.files()), "screen")
		if strings.Contains(screen, "node 2 kept using term") != c.isBlamed {
			t.Errorf("%s: %s", name, screen)
		}
	}
}
