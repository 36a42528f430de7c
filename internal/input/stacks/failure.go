package stacks

import (
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/input/godump"
	"github.com/raftdiag/raftdiag/internal/input/testfail"
	"github.com/raftdiag/raftdiag/model"
)

// FailureFile is the name of the file beside a trace that has the goroutines of its failed test, below one or both of the headings.
// A test that ends at its first failure, as with T.Fatal, has only the second.
const (
	FailureFile = "stacks.trace"
	AtFailure   = "At the test's first failure:"
	AtCleanup   = "Before the test's cleanup:"
)

// ParseFailure reads the text of the FailureFile at source, and returns the goroutines of the moment that shows more.
//
// That is the first failure if a goroutine was blocked then, since the test may have stopped its nodes afterwards.
// A goroutine that is elsewhere before the cleanup was not blocked.
func ParseFailure(source, text string) ([]*godump.Goroutine, error) {
	all, err := godump.ParseAll(text)
	if err != nil {
		return nil, fmt.Errorf("read %s: %w", source, err)
	}

	before, _, hasCleanup := strings.Cut(text, AtCleanup)
	cleanupLine := int64(strings.Count(before, "\n"))

	var first, last []*godump.Goroutine
	later := map[int]*godump.Goroutine{}
	for _, g := range all {
		g.Shown.Source = source
		if g.Shown.Line <= cleanupLine {
			first = append(first, g)
		} else {
			last = append(last, g)
			later[g.ID] = g
		}
	}

	for i, g := range first {
		if moved := later[g.ID]; moved != nil && isBlocked(g) && !slices.EqualFunc(moved.Stack("").Frames, g.Stack("").Frames, isSameLine) {
			first[i] = moved
		}
	}
	if !hasCleanup || slices.ContainsFunc(first, isBlocked) {
		return first, nil
	}
	return last, nil
}

// isBlocked reports whether the user's code is in a wait that a healthy program rarely shows at any one instant. A receive,
// a select or a sleep is how every loop waits for work. The watchdog of package locktrace times the waits for a mutex.
func isBlocked(g *godump.Goroutine) bool {
	own := g.Own()
	switch {
	case len(own) == 0 || isTest(own[0]):
		return false
	case own[0].IsClosure(): // such as one that reports a vote to a candidate that has stopped counting
		return false
	case g.Calls("sync.(*WaitGroup).Wait"):
		return len(g.Frames) > 2 && g.Frames[2] == own[0] && !g.IsRunning()
	}

	isEndless := strings.HasSuffix(g.State, "(nil chan)") || g.State == "select (no cases)"
	return g.Frames[0] == own[0] && (isEndless || g.State == "chan send")
}

// Summarize groups the goroutines that are in the user's code by their stacks. It returns nil if there are too many to keep,
// because a part of them would look as if the others had ended.
func Summarize(all []*godump.Goroutine) (groups []model.Stack) {
	const mostGroups = 100

	for _, g := range all {
		s := g.Stack("")
		if isBlocked(g) {
			s.Label = testfail.BlockedLabel
		}
		if g.Calls("sync.(*WaitGroup).Wait") { // older releases print semacquire
			s.State = "sync.WaitGroup.Wait"
		}

		i := slices.IndexFunc(groups, func(o model.Stack) bool {
			return o.State == s.State && slices.EqualFunc(o.Frames, s.Frames, isSameLine)
		})
		switch {
		case len(s.Frames) == 0:
		case i >= 0:
			groups[i].Count++
		case len(groups) == mostGroups:
			return nil
		default:
			groups = append(groups, s)
		}
	}
	return groups
}

// A Channel is what the source says about the channel of a send.
type Channel struct {
	Name      string   // as the send has it
	Receivers []string // all functions that receive from it; each runs as a goroutine
}

// explainUnreadSend finds a call of the test that is blocked on a channel whose receivers have all ended. Other sends are
// ordinary: they wait for a busy receiver, or belong to a node that the test has stopped.
func explainUnreadSend(all []*godump.Goroutine, p Program) *model.Deviation {
	isExamined := map[godump.Frame]bool{}
	for _, g := range all {
		isCallOfTest := g.State == "chan send" && len(g.Own()) > 0 && !isTest(g.Own()[0]) && slices.ContainsFunc(g.Own(), isTest)
		if p.Channel == nil || !isCallOfTest {
			continue
		}
		send := godump.Frame{File: g.Own()[0].File, Line: g.Own()[0].Line}
		if isExamined[send] {
			continue
		}
		isExamined[send] = true

		channel := p.Channel(top(g))
		if channel == nil || slices.ContainsFunc(all, func(o *godump.Goroutine) bool { return runs(o, path.Dir(send.File), channel.Receivers) }) {
			continue
		}

		reason := "no code receives from it"
		if len(channel.Receivers) > 0 {
			reason = "no goroutine runs " + phrase.List(channel.Receivers) + " to receive it"
		}
		d := newDeviation(testfail.BlocksTest, g, "called by the test",
			fmt.Sprintf("A call of %s is blocked on a send to %s, and %s.", top(g).Function, channel.Name, reason))
		d.NextStep = "Send in a select that also ends when the receiver stops, or keep the receiver running."
		d.Certainty = model.Possible // the test may have failed for another reason
		return d
	}
	return nil
}

// runs reports whether one of the functions of the package in dir is on the stack of g.
func runs(g *godump.Goroutine, dir string, functions []string) bool {
	return slices.ContainsFunc(g.Frames, func(f godump.Frame) bool {
		return path.Dir(f.File) == dir && slices.Contains(functions, godump.ShortName(f.Name))
	})
}
