package lab_test

import "testing"

func TestHangAfterCommitAppliedInPart(t *testing.T) {
	for _, isAnyApplied := range []bool{false, true} {
		s := newScript().serve(4)
		for range 2 {
			s.propose()
			s.replicate(s.last)
		}
		s.log(1, "committed", "commit=6")
		if isAnyApplied {
			s.log(1, "applied", "index=5")
		}

		leadMutely(s, func() {})
		expectOnScreen(t, s, isAnyApplied, `"applied" stops before this index`)
		expectOnScreen(t, s, !isAnyApplied, `no "applied" follows`)
	}
}

func TestFollowerRespondsToHeartbeatsOnly(t *testing.T) {
	s := newScript().serve(4)
	s.retry(20, func(n int) {
		s.log(n, "received message", "%s peer=1", s.offer(n, 4))
		s.append(n, 4, 0)
	})
	expectOnScreen(t, s, true, "AppendEntries with entries")
}
