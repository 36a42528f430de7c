package logs

import (
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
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

	summary := say.Format("{} crashed[[: {}]]", sayProcess(in, l.Node), sayText(p))
	role, _ := l.RoleAt(p.I)
	if exit, _ := l.Exit(); exit != p {
		summary = say.Format("a thread of {} panicked, and the process kept running[[: {}]]", say.Node(in, l.Node), sayText(p))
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

	found := []cause{{causes.NodeRestart, []model.NodeID{l.Node}, say.Format("node {} crashed and was restarted", say.ID(in, l.Node)),
		in.quote(p, "it crashed here")}}
	r := in.newDegraded(p, append(found, in.panicCauses(l.Node)...), say.Format("node {} panicked and was restarted", say.ID(in, l.Node)))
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
			say.Format("node {} is running late ({})[[: {}]]", say.ID(in, l.Node), say.Times(len(late)), sayText(first)),
			check.AddQuotes(in.quote(first, "first occurrence"), in.quote(last, "last occurrence")...)}},
		say.Format("node {} cannot keep up", say.ID(in, l.Node))))
}

// findPause looks for a node that paused and resumed without a restart, while others waited for it.
func (in *input) findPause(l *timeline.Lane) []*span {
	gap, ok := in.timeline.Pause(l, in.patience)
	if !ok || l.Event(gap.Last+1).Kind == model.Stopped { // a node whose next line is its stop has not resumed
		return nil
	}

	meanwhile := "a quorum kept working"
	if role, _ := l.RoleAt(gap.Last + 1); role.Role == model.Leader {
		meanwhile = say.Format("node {} replaced it as the leader", say.ID(in, gap.Witness.Lane.Node))
	} else if gap.Deposed {
		meanwhile = say.Format("leader {} stepped down meanwhile", say.ID(in, gap.Witness.Lane.Node))
	}

	silence := say.Elapsed(l.Proof(gap.Last), l.Proof(gap.Last+1), gap.Silence)
	r := in.newDegraded(l.Proof(gap.Last),
		[]cause{{causes.ProcessPaused, []model.NodeID{l.Node},
			say.Format("node {}'s log pauses for {} and resumes without a restart, while node {} keeps logging", say.ID(in, l.Node),
				silence, say.ID(in, gap.Witness.Lane.Node)),
			check.AddQuotes(in.quote(l.Proof(gap.Last), "the last line before the gap"),
				in.quote(l.Proof(gap.Last+1), "the first line after the gap")...)}},
		say.Format("node {} logged nothing for {}, and {}", say.ID(in, l.Node), silence, say.Part(meanwhile)))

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
		return []cause{{causes.LogLost, who,
			say.Format("node {}'s log is shorter than what it acknowledged", say.ID(in, n)), in.cite(p, p.Event().Text)}}
	case errclass.OfPanic(text) == model.Corrupted:
		return []cause{{causes.LogCorrupt, who, say.Format("node {} read invalid data from its storage", say.ID(in, n)),
			in.cite(p, p.Event().Text)}}
	case errclass.OfPanic(text) == model.DiskFull:
		return []cause{{causes.DiskFull, who, say.Format("node {}'s disk is full", say.ID(in, n)), in.cite(p, p.Event().Text)}}
	}
	return nil
}

// sayProcess names a node as the subject of a sentence. Its ID is 0 if no line shows it.
func sayProcess(namer model.Namer, n model.NodeID) say.Value {
	if n == 0 {
		return say.Words("the process")
	}
	return say.Node(namer, n)
}
