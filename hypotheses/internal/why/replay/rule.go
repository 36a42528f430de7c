package replay

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/catalogue"
	"github.com/raftdiag/raftdiag/internal/phrase"
)

// A Part is a handler or a loop that every Raft has.
type Part string

const (
	votePart     Part = "vote"
	campaignPart Part = "campaign"
	stepDownPart Part = "step-down"
	timerPart    Part = "timer"
	proposePart  Part = "propose"
	sendPart     Part = "send"
	lockPart     Part = "lock"
	appendPart   Part = "append"
	progressPart Part = "progress"
	commitPart   Part = "commit"
	applyPart    Part = "apply"
	snapshotPart Part = "snapshot"
	persistPart  Part = "persist"
	panicPart    Part = "panic"
)

func partIf(applies bool, p Part) Part {
	if applies {
		return p
	}
	return ""
}

// A Rule is one requirement of the Raft paper.
type Rule struct {
	Name     string
	Part     Part
	Title    string // the requirement, as an imperative
	Paper    string // the section or figure of the paper
	Step     string // how to meet it, without a full stop
	IsMust   bool   // it protects safety; any other rule is needed for progress
	IsUnsafe bool   // a proven deviation makes the run unsafe

	says       string // the sentence for a deviation; see describe
	proof      string // what the line deviation.because shows
	needs      coverage
	stalls     stall                 // that breaking it can cause
	point      *catalogue.Hypothesis // where a write then stops; may be nil
	cause      string                // the matching cause in the catalogue; may be empty
	violation  string                // the name under which a proven deviation is listed as a violation
	isRacy     bool                  // a correct program may break it once, when a timer fires as a message arrives
	isOmission bool                  // no code acted, so the location is the loop or handler that should have
}

// NextStep returns the step as a sentence that cites the paper.
func (rule *Rule) NextStep() string {
	if rule.Paper == "" {
		return rule.Step + "."
	}
	return fmt.Sprintf("%s (Raft %s).", rule.Step, rule.Paper)
}

// describe fills in the sentence of a deviation. subjects are the nodes of which it is true.
func (r *replay) describe(d *deviation, subjects ...string) string {
	plural := func(one, more string) string { return phrase.Plural(len(subjects), one, more) }
	values := []string{
		"{Node}", phrase.Subject(subjects), "{Leader}", plural("Leader ", "Leaders ") + phrase.List(subjects),
		"{it}", plural("it", "they"), "{its}", plural("its", "their"), "{peer}", d.peer.phrase(),
		"after {rival}", "after " + cmp.Or(textIf(d.rival == d.node, plural("it", "they")), d.rival.phrase()),
		"{rival}", cmp.Or(textIf(d.rival == d.node, plural("itself", "themselves")), d.rival.phrase()),
		"{term}", formatTerm(d.term), "{count}", phrase.Count(d.count), "{total}", phrase.Count(d.total),
		"{got.index}", fmt.Sprint(d.got.index), "{got.term}", formatTerm(d.got.term), "{got.ends}", describeEnd(d.got),
		"{want.index}", fmt.Sprint(d.want.index), "{want.term}", formatTerm(d.want.term), "{want.ends}", describeEnd(d.want),
		"{delay}", fmt.Sprintf("%d ms", d.elapsed.Milliseconds()),
		"{elapsed}", textIf(r.covers(coversClock), " for "+phrase.Duration(d.elapsed)),
		"{outstanding}", textIf(d.rival != nil, " after a call to "+d.rival.phrase()+" got no response"),
		"{copies}", phrase.Plural(d.count, "before any follower had it", fmt.Sprintf("with %d of %d copies", d.count, d.total)),
	}

	if q := d.request; q != nil {
		values = append(values, "{request}", rpcName(q.kind), "{sender}", q.from.phrase(), "{response}", describeResponse(q),
			"{request.term}", formatTerm(q.term), "{request.prev}", fmt.Sprint(q.prev.index),
			"{entries}", fmt.Sprint(q.entries(), phrase.Plural(q.entries(), " entry", " entries")))
	}
	return strings.NewReplacer(values...).Replace(d.rule.says)
}

func textIf(applies bool, text string) string {
	if applies {
		return text
	}
	return ""
}

func (n *node) name() string { return n.id.String() }

func (n *node) phrase() string {
	if n == nil {
		return ""
	}
	return phrase.Node(n.name())
}

func formatTerm(t term) string {
	if t == unknownTerm {
		return "?"
	}
	return fmt.Sprint(t)
}

func describeEnd(tip entry) string {
	if tip.index == 0 {
		return "is empty"
	}
	return fmt.Sprint("ends at index ", tip.index, textIf(tip.term != unknownTerm, " with term "+formatTerm(tip.term)))
}

func describeResponse(q *request) string {
	switch {
	case q.kind == raftdiag.MsgVote:
		return "voting for"
	case q.isRefused:
		return "rejecting " + rpcName(q.kind) + " of the current term from"
	}
	return "accepting " + rpcName(q.kind) + " from"
}

// rpcName returns the paper's name for a request.
func rpcName(kind raftdiag.MessageType) string {
	switch kind {
	case raftdiag.MsgVote:
		return "RequestVote"
	case raftdiag.MsgPreVote:
		return "PreVote"
	case raftdiag.MsgApp:
		return "AppendEntries"
	case raftdiag.MsgSnap:
		return "InstallSnapshot"
	}
	return kind.String()
}
