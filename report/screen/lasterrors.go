package screen

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

// A screen never says less than the end of each log: it quotes every node's last fatal or storage error, or if its state is OK, only
// the crashes.

// An error that precedes the incident by more than unrelatedError is probably not part of it, and one that does so by more than
// forgottenError is left to the full report.
const (
	unrelatedError = 10 * time.Minute
	forgottenError = 24 * time.Hour
)

// addLastErrors adds the last errors to the evidence, right after its first line. Those that it has already are completed.
func (b *builder) addLastErrors(list []Evidence, dir string) []Evidence {
	// A trace has the panics and errors of its program in its findings, and a test has them in its failure.
	failure := b.group.TestRun.Failure
	if b.group.Replay != nil || b.deviation != nil || failure != nil && failure.IsPanic {
		return list
	}

	// Nodes with equal disks or settings fail alike, and one quote stands for them all.
	var current, earlier []Evidence
	alike := map[string][]string{}
	for _, e := range b.listLastErrors() {
		x := QuoteError(e, dir)
		if mergeError(list, x) {
			continue
		}

		isNamed := slices.Contains(b.answer.Nodes, e.Line.Node) || slices.Contains(b.answer.CauseNodes, e.Line.Node)
		isSame := func(o Evidence) bool { return shapeOf(o.Text) == shapeOf(x.Text) }
		switch age := b.ageOf(e.Line); {
		case age <= unrelatedError && e.Line.Node != "" && slices.ContainsFunc(slices.Concat(list, current), isSame):
			alike[shapeOf(x.Text)] = append(alike[shapeOf(x.Text)], e.Line.Node)
		case age <= unrelatedError:
			x.Note = b.describeLastError(e.Line)
			current = append(current, x)
		case isNamed && age <= forgottenError:
			x.Note, x.IsLastError = b.describeLastError(e.Line)+", "+phrase.Duration(age)+" earlier", false
			earlier = append(earlier, x)
		}
	}

	list = slices.Concat(list, current, earlier)
	for i := range list {
		x, shape := &list[i], shapeOf(list[i].Text)
		if len(alike[shape]) > 0 {
			x.Note, x.IsLastError = "also on "+phrase.SomeNodes(alike[shape], ""), true
			delete(alike, shape)
		}
	}

	// A safety violation is proven only by all of its lines together.
	if len(list) == 0 || b.answer.Unsafe {
		return list
	}

	errors := slices.DeleteFunc(slices.Clone(list[1:]), func(x Evidence) bool { return !x.IsLastError })
	others := slices.DeleteFunc(slices.Clone(list[1:]), func(x Evidence) bool { return x.IsLastError })
	return slices.Concat(list[:1], errors, others)
}

// listLastErrors returns the last errors of the group's nodes, and of the inputs in which nothing was recognised.
func (b *builder) listLastErrors() []model.LastError {
	list := slices.Clone(b.group.LastErrors)
	for _, in := range b.report.Inputs {
		if in.LastError != nil && !b.group.IsOfTest() { // the output of a test is quoted as its failure
			list = append(list, *in.LastError)
		}
	}
	if b.answer.State == model.Fine {
		return slices.DeleteFunc(list, func(e model.LastError) bool { return !e.IsCrash })
	}
	return list
}

// QuoteError returns a last error as evidence. dir is the result of SharedDir.
func QuoteError(e model.LastError, dir string) Evidence {
	x := Quote(e.Line, dir)
	x.Text, x.IsLastError = cmp.Or(shownMessage(e.Line, e.Message), x.Text), true
	return x
}

var figures = regexp.MustCompile(`[0-9]+`)

// shapeOf returns an error without the figures that differ between its repeats.
func shapeOf(text string) string {
	return figures.ReplaceAllString(strings.TrimRight(text, " …"), "")
}

// mergeError completes the evidence that already is the error x, or a repeat of it. It reports false if there is none.
func mergeError(list []Evidence, x Evidence) bool {
	isSame := func(o Evidence) bool { return o.Source == x.Source && o.Line == x.Line }
	isPart := func(o Evidence) bool {
		return o.Source == x.Source && o.Text != "" && strings.Contains(shapeOf(x.Text), shapeOf(o.Text))
	}

	i := slices.IndexFunc(list, isSame)
	if i < 0 {
		i = slices.IndexFunc(list, isPart)
	}
	if i < 0 {
		return false
	}

	// The exception below an error may be evidence of its own, and is then not printed twice.
	list[i].IsLastError = true
	for k := range list {
		if list[k].Line > list[i].Line && isPart(list[k]) && shapeOf(list[k].Text) != shapeOf(list[i].Text) {
			list[k].IsLastError = true
			return true
		}
	}

	if isSame(list[i]) || shapeOf(list[i].Text) != shapeOf(x.Text) {
		list[i].Line, list[i].Text = x.Line, x.Text
	}
	if answer.IsExcerpt(list[i].Note, x.Text) {
		list[i].Note = ""
	}
	return true
}

// ageOf returns by how much an error precedes the incident or, if its start is unknown, the end of the logs. It is 0 for
// an error without a time, and for that of a node which has been down since.
func (b *builder) ageOf(q model.Quote) time.Duration {
	at, since := phrase.ParseTime(&q.Time), phrase.ParseTime(b.answer.Since)
	if at.IsZero() || b.group.Members.StatusOf(q.Node) == model.MemberDown {
		return 0
	}
	if since.IsZero() {
		since = b.To
	}
	return since.Sub(at)
}

func (b *builder) describeLastError(q model.Quote) string {
	isUnread := func(in model.Input) bool { return in.Source == q.Source && in.LastError != nil }
	switch {
	case slices.ContainsFunc(b.report.Inputs, isUnread):
		return "last error of a log that is not recognised"
	case q.Node != "" && len(b.group.Members) > 1 && b.Logs == 1: // otherwise the file shows whose it is
		return "last error of " + q.Node
	}
	return "last error"
}
