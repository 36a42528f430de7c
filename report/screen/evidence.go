package screen

import (
	"cmp"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/base/privacy/secrets"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/input/logtext"
	"github.com/raftdiag/raftdiag/internal/input/payload"
	"github.com/raftdiag/raftdiag/model"
)

// Evidence is a quoted log line.
type Evidence struct {
	Source string `json:"source"`
	File   string `json:"file"` // Source without the directory that all inputs share
	Line   int64  `json:"line"`
	Text   string `json:"text"`           // the message and its error, without the timestamp and the level
	Note   string `json:"note,omitempty"` // what it shows, if the text does not say so

	// IsDecisive marks a line that an output shows before the others, if it has no room for all.
	IsDecisive bool `json:"-"`

	// IsLastError marks the last fatal or storage error of a node, which an output shows whole if it has the room.
	IsLastError bool `json:"-"`
}

// evidence quotes the answer's proof, and the last error of each node.
func (b *builder) evidence() (title string, list []Evidence) {
	dir := SharedDir(b.report.Inputs)
	title, list = b.quoteProof(dir)

	all := b.addLastErrors(list, dir)
	if len(all) == 0 {
		return title, list // which the page needs as an empty array
	}
	if len(all) > len(list) {
		title = "Evidence"
	}
	return title + b.dateBreach(), all
}

// quoteProof quotes the answer's proof. Where nothing else is known, that is the last unrecognised error.
func (b *builder) quoteProof(dir string) (title string, list []Evidence) {
	a := b.answer
	title, list = "Evidence", []Evidence{}
	for _, q := range a.Proof {
		list = append(list, QuoteIn(b.group, q, dir))
		x := &list[len(list)-1]
		if f := b.group.TestRun.Failure; f != nil && x.File == f.Shown.Source && strings.HasPrefix(dir, filepath.Dir(x.File)) {
			x.File = filepath.Base(x.File) // run keeps a test's output one level above its trace
		}
		if x.Note == "" {
			x.Note = b.nameID(x.Text)
		}
	}

	e := a.UnknownError
	if e == nil {
		return title, list
	}

	last := Quote(e.Last, dir)
	last.Text = shownMessage(e.Last, e.Message)
	i := slices.IndexFunc(list, func(x Evidence) bool { return x.Source == last.Source && x.Line == last.Line })
	isOnlyEvidence := len(list) == 0 || len(list) == 1 && i == 0
	switch isUnexplained := a.State == model.Open && (a.Cause == nil || a.Certainty == model.Possible); {
	case isUnexplained && isOnlyEvidence:
		return "Last error (not recognised)", []Evidence{last}
	case i >= 0:
		list[i].Text = last.Text
	case isUnexplained:
		last.Note = "last unrecognised error"
		list = slices.Insert(list, 1, last)
	}
	return title, list
}

// dateBreach returns the time of a breach's line, for the title of the evidence. It is empty for any other answer.
func (b *builder) dateBreach() string {
	a := b.answer
	since := phrase.ParseTime(a.Since)
	if since.IsZero() || !b.isOfBreach() {
		return ""
	}

	i := slices.IndexFunc(a.Proof, func(q model.Quote) bool { return q.IsDecisive && q.Time != "" })
	if i < 0 {
		i = slices.IndexFunc(a.Proof, func(q model.Quote) bool { return phrase.ParseTime(&q.Time).Equal(since) })
	}
	if i < 0 {
		return ""
	}
	return " (" + position(a.Proof[i]) + " at " + b.Clock(phrase.ParseTime(&a.Proof[i].Time)) + ")"
}

// ShownText returns a line as the outputs for people quote it.
func ShownText(q model.Quote) string {
	if q.ShowsPayload {
		return q.Text
	}
	return secrets.Hide(cmp.Or(q.Masked, payload.Mask(q.Text)))
}

// shownMessage is ShownText for the message that was extracted from the line q.
func shownMessage(q model.Quote, message string) string {
	q.Text, q.Masked = message, ""
	return ShownText(q)
}

// escapedStack is the stack that Go prints after a recovered panic. A structured logger puts it on the same line, where it would
// displace the message.
var escapedStack = regexp.MustCompile(`(?:\\n|\s)goroutine \d+ \[running\]:(?s:.*)`)

// Quote returns a line as evidence. dir is the result of SharedDir.
func Quote(q model.Quote, dir string) Evidence {
	x := Evidence{Source: q.Source, File: strings.TrimPrefix(q.Source, dir), Line: q.Line, Text: logtext.Essence(ShownText(q))}
	x.Text = escapedStack.ReplaceAllString(x.Text, "")
	x.Text, x.IsDecisive = renameHeld(q, x.Text), q.IsDecisive
	if !answer.IsExcerpt(q.Says, x.Text) {
		x.Note = q.Says
	}
	return x
}

// QuoteIn is [Quote] with the node names of a group, and in the paper's words for a program that uses them.
func QuoteIn(g *model.Group, q model.Quote, dir string) Evidence {
	x, names, hasNodeZero := Quote(q, dir), model.NodeNames{}, false
	for _, n := range g.Nodes {
		names.Add(n.Node)
		hasNodeZero = hasNodeZero || n.Node == model.NodeZero.String()
	}
	if answer.IsHandWritten(g) {
		x.Text = cmp.Or(logtext.InPaperTerms(ShownText(q), hasNodeZero && !slices.Contains(g.Replay.Untraced, "vote")), x.Text)
	} else if answer.UsesPaperNames(g) && strings.Contains(q.Text, `"type":"Msg`) { // an adapter's message
		x.Text = cmp.Or(logtext.InPaperTerms(ShownText(q), false), x.Text)
	}
	x.Text = TidyMessage(g.Library, renameHeld(q, x.Text))
	x.Text = names.Replace(x.Text)
	return x
}

// renameHeld corrects the verb in the text of an event line whose message was never sent. The kind "sent" is logged for each
// message of a Ready. A program's own words stay as they are.
func renameHeld(q model.Quote, text string) string {
	rest, isSent := strings.CutPrefix(text, "sent ")
	if isSent && q.Says == answer.HeldCaption && strings.Contains(q.Text, `"kind":"sent"`) {
		return "created " + rest
	}
	return text
}

// SharedDir returns the directory that holds all logs with Raft events, with its separator, or the empty string.
func SharedDir(inputs []model.Input) (dir string) {
	parent := func(name string) string { return name[:strings.LastIndexAny(name, `/\`)+1] }
	isFirst := true
	for _, in := range inputs {
		if in.IsPassedOver {
			continue
		}
		if isFirst {
			dir, isFirst = parent(in.Source), false
		}
		for !strings.HasPrefix(in.Source, dir) {
			dir = parent(dir[:len(dir)-1])
		}
	}
	return dir
}

// memberID matches etcd's member IDs and UUIDs.
var memberID = regexp.MustCompile(`\b[0-9a-f]{8}(?:[0-9a-f]{6,8}|(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})\b`)

// nameID names the member whose ID is the first in a text, or returns the empty string.
func (b *builder) nameID(text string) string {
	id := memberID.FindString(text)
	for _, n := range b.group.Nodes {
		if id != "" && slices.Contains(n.Also, id) && !strings.Contains(text, n.Node) {
			return id[:8] + " is " + n.Node
		}
	}
	return ""
}
