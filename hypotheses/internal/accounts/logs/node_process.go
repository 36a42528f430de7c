package logs

import (
	"fmt"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/internal/catalog/errclass"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// findFinalPanic looks for a panic in the last process. The span stays open, since the other nodes may have kept working.
func (in *input) findFinalPanic(l *timeline.Lane) []*span {
	p, ok := l.Panic()
	if !ok || in.hasResults() || len(l.Incarnations) > 0 && l.Incarnations[len(l.Incarnations)-1].Begin > p.I {
		return nil
	}

	summary := fmt.Sprintf("%s crashed: %s", describeProcess(l.Node), p.Event().Text)
	role, _ := l.RoleAt(p.I)
	if exit, _ := l.Exit(); exit != p {
		summary = fmt.Sprintf("a thread of %s panicked, and the process kept running: %s", phrase.NodeID(l.Node), p.Event().Text)
		line := in.cite(p, "the panic")
		r := in.newSpan(check.Open, p, role.Term, summary, in.panicCauses(l.Node)...)
		r.SuspectAny(catalogue.Points, line, "fix the panic first; RUST_BACKTRACE=1 shows its callers")
		return one(r)
	}

	who := []model.NodeID{l.Node}
	if l.Node == 0 {
		who = nil // the log does not identify its node
	}

	line := in.cite(p, "it crashed here")
	r := in.newSpan(check.Open, p, role.Term, summary, append(in.panicCauses(l.Node), cause{causes.NodeDown, who, summary, line})...)
	r.SuspectAny(catalogue.Points, line,
		"fix the reason for the panic first. The logs of the other nodes show whether a majority is still working")
	return one(r)
}

// findRestartAfterPanic looks for the first panic after which a process was started again.
func (in *input) findRestartAfterPanic(l *timeline.Lane) []*span {
	if len(l.Incarnations) < 2 {
		return nil
	}

	p, ok := l.First(model.Panicked, l.Incarnations[0].Begin, l.Incarnations[len(l.Incarnations)-1].Begin)
	if !ok {
		return nil
	}

	found := []cause{{causes.NodeRestart, []model.NodeID{l.Node}, fmt.Sprintf("node %s crashed and was restarted", l.Node),
		in.quote(p, "it crashed here")}}
	r := in.newDegraded(p, append(found, in.panicCauses(l.Node)...), fmt.Sprintf("node %s panicked and was restarted", l.Node))
	if commit := in.findCommitSince(l.Proof(l.Incarnations[len(l.Incarnations)-1].Begin)); commit.Lane == l {
		r.To = momentAt(commit)
	}
	return one(r)
}

// findOverload looks for a node that repeatedly reports late ticks or a lack of CPU.
func (in *input) findOverload(l *timeline.Lane) []*span {
	lo, hi := l.Bounds()
	var late []timeline.Proof
	for _, p := range l.All(model.Slow, lo, hi) {
		if mentions(p.Event().Text, "overload", "tick", "cpu", "starv") {
			late = append(late, p)
		}
	}

	if len(late) < in.patience.Rounds {
		return nil
	}

	first, last := late[0], late[len(late)-1]
	return one(in.newDegraded(first,
		[]cause{{causes.Overloaded, []model.NodeID{l.Node},
			fmt.Sprintf("node %s is running late (%s): %s", l.Node, phrase.Times(len(late)), first.Event().Text),
			check.AddQuotes(in.quote(first, "first occurrence"), in.quote(last, "last occurrence")...)}},
		fmt.Sprintf("node %s cannot keep up", l.Node)))
}

// findPause looks for a node that paused and resumed without a restart, while others waited for it.
func (in *input) findPause(l *timeline.Lane) []*span {
	gap, ok := in.timeline.Pause(l, in.patience)
	if !ok || l.Event(gap.Last+1).Kind == model.Stopped { // a node whose next line is its stop has not resumed
		return nil
	}

	meanwhile := "a quorum kept working"
	if role, _ := l.RoleAt(gap.Last + 1); role.Role == model.Leader {
		meanwhile = fmt.Sprintf("node %s replaced it as the leader", gap.Witness.Lane.Node)
	} else if gap.Deposed {
		meanwhile = fmt.Sprintf("leader %s stepped down meanwhile", gap.Witness.Lane.Node)
	}

	r := in.newDegraded(l.Proof(gap.Last),
		[]cause{{causes.ProcessPaused, []model.NodeID{l.Node},
			fmt.Sprintf("node %s's log pauses for %s and resumes without a restart, while node %s keeps logging", l.Node,
				gap.Silence.Round(time.Millisecond), gap.Witness.Lane.Node),
			check.AddQuotes(in.quote(l.Proof(gap.Last), "the last line before the gap"),
				in.quote(l.Proof(gap.Last+1), "the first line after the gap")...)}},
		fmt.Sprintf("node %s logged nothing for %s, and %s", l.Node, phrase.Duration(gap.Silence), meanwhile))

	r.To = momentAt(l.Proof(gap.Last + 1))
	return one(r)
}

// panicCauses returns the log or storage fault that n's panic message identifies, if any.
func (in *input) panicCauses(n model.NodeID) []cause {
	l := in.timeline.Lane(n)
	if l == nil {
		return nil
	}

	p, ok := l.Panic()
	if !ok {
		return nil
	}

	text := strings.ToLower(p.Event().Text)
	who := []model.NodeID{n}
	switch {
	case mentions(text, "tocommit(", "[committed(") && strings.Contains(text, "out of range"):
		return []cause{{causes.LogLost, who, fmt.Sprintf("node %s's log is shorter than what it acknowledged", n), in.cite(p, p.Event().Text)}}
	case errclass.OfPanic(text) == model.Corrupted:
		return []cause{{causes.LogCorrupt, who, fmt.Sprintf("node %s read invalid data from its storage", n), in.cite(p, p.Event().Text)}}
	case errclass.OfPanic(text) == model.DiskFull:
		return []cause{{causes.DiskFull, who, fmt.Sprintf("node %s's disk is full", n), in.cite(p, p.Event().Text)}}
	}
	return nil
}

// describeProcess names a node as the subject of a sentence. Its ID is 0 if no line shows it.
func describeProcess(n model.NodeID) string {
	if n == 0 {
		return "the process"
	}
	return phrase.NodeID(n)
}
