package hypotheses

import (
	"fmt"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/timeline"
)

// byWords reports whether all that a group's logs say was told by their words: no
// dialect knows them, and what was not understood may be what matters.
func (j *judgement) byWords() bool {
	if j.o.ByWords == nil {
		return false
	}
	for _, l := range j.t.Lanes {
		if lo, hi := l.Bounds(); hi > lo && !j.o.ByWords(l.Position(lo).Source) {
			return false
		}
	}
	return len(j.t.Lanes) > 0
}

// understood keeps a group whose logs are read by their words from passing for
// healthy where no line shows that entries commit.
func (j *judgement) understood() {
	if len(j.episodes) > 0 || len(j.group.Violations) > 0 || !j.byWords() {
		return
	}
	n, at := 0, timeline.Proof{}
	for _, l := range j.t.Lanes {
		lo, hi := l.Bounds()
		n += hi - lo
		if !at.OK() && hi > lo {
			at = l.Proof(hi - 1)
		}
		if r := l.CommitRange(); len(r) > 1 && r[0] < r[len(r)-1] {
			return
		}
	}
	summary := fmt.Sprintf("of what these logs say %s understood, by their words, and nothing in it shows that entries commit", wasOrWere(n))
	ep := j.plain(noQuorum, timeline.Matched, at, 0, summary)
	ep.Impact, ep.Start, ep.StartAt = raftdiag.SlowedBy, nil, nil // no line shows a write that failed, or when
	j.settle(ep, nil)
	const ask = "describe the log in a format file (raftdiag formats learn LOG writes a draft), or log more (raftdiag explain logging)"
	ep.Suspects = []raftdiag.Suspect{}
	for i := range ep.Hypotheses {
		ep.Hypotheses[i] = finding(hypotheses[i], raftdiag.Unknown, "too little of these logs was understood")
		ep.Hypotheses[i].Ask, ep.Hypotheses[i].Missing = ask, append([]string{}, hypotheses[i].Lines...)
	}
	ep.FailurePoint, ep.Gate = nil, nil
	toDecide(&ep.Episode, ask)
}

func wasOrWere(n int) string {
	if n == 1 {
		return "1 fact was"
	}
	return fmt.Sprintf("%d facts were", n)
}
