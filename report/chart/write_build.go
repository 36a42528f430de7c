package chart

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report/screen"
)

// An WriteInput is what a diagram is built from.
type WriteInput struct {
	Group *model.Group
	Subject

	// Committed and Stuck are the lines of the two writes. Either is nil if the logs do not show it, or are no longer at hand.
	Committed, Stuck *EntryLines
	Resolution       time.Duration // of the timestamps
}

// A Subject is a stuck write as it was judged. The hypotheses are those of its answer or its incident, which may leave more open
// than the episode does.
type Subject struct {
	Stall      *model.Episode // nil if no write is stuck
	Point      string
	OpenPoints []string
	IsWaiting  bool // the entry is not known to be overdue
}

// EntryLines has the lines of one leader's replication of one entry.
type EntryLines struct {
	Index            uint64
	Leader           string
	Start, Committed *model.Event // on the leader; may be nil
	Links            []Link
	Times            *Times // may be nil
}

// A Link is one exchange between the leader and a follower.
type Link struct {
	Node       string
	Lines      [numStages]*model.Event // nil where a stage has no line
	Ends       [numStages]*model.Event // the last line of an exchange that ends at each stage; may be nil
	Counts     [numStages]int          // of all exchanges that concern the entry
	IsRejected bool

	// Skew bounds the difference between the two nodes' clocks. It is nil if they are known to differ, or cannot be compared.
	Skew *time.Duration
}

// A stage is one of the four lines of an exchange.
type stage int

const (
	sent stage = iota
	received
	responded
	responseReceived
	numStages // also where an entry stops whose exchanges are complete
)

// gates are the names of the stages in JSON.
var gates = [numStages]string{"sent", "received", "answered", "heard"}

type writeBuilder struct {
	WriteInput
	names model.NodeNames

	// What the labels use, and the notes must explain.
	hasRepeats, hasRoundTrip, hasUnseenSend bool
	skew                                    time.Duration
}

// OfWrite returns the diagram, or nil if there is no write with a follower to draw.
func OfWrite(in WriteInput) *Diagram {
	b := &writeBuilder{WriteInput: in, names: screen.HexIDs(in.Group)}
	d := &Diagram{}
	if in.Committed != nil && len(in.Committed.Links) > 0 {
		d.Writes = append(d.Writes, b.drawCommitted(in.Committed))
	}

	if s := b.newStuckWrite(); s != nil {
		w := s.draw()
		d.Finding, d.IsOpen = s.describe(&w)
		for i := range w.Steps {
			if step := &w.Steps[i]; step.State == model.StepExpected && len(d.Writes) > 0 {
				step.State = model.StepOmitted
			}
		}
		d.Writes = append(d.Writes, w)
	} else if in.Stall != nil {
		return nil // the committed write alone would read as an all-clear
	}

	if len(d.Writes) == 0 {
		return nil
	}
	d.Notes = b.listNotes()
	return d
}

// OfTimedWrite returns the diagram of in.Committed alone, even if no message of it is logged.
func OfTimedWrite(in WriteInput) *Diagram {
	b := &writeBuilder{WriteInput: in, names: screen.HexIDs(in.Group)}
	write := b.drawCommitted(in.Committed)
	return &Diagram{Writes: []Write{write}, Notes: b.listNotes()}
}

// drawCommitted draws a write that no judge has looked at, so by its lines alone.
func (b *writeBuilder) drawCommitted(e *EntryLines) Write {
	w := b.newWrite(fmt.Sprintf("Entry %d committed", e.Index), e.Leader)
	w.Index, w.Times = e.Index, e.Times

	var responses []model.SceneStep
	for _, link := range sortLinks(e.Links) {
		w.Nodes = append(w.Nodes, model.SceneNode{Node: b.names.Replace(link.Node)})
		request, response := b.newArrows(&link, e.Leader, nil)
		w.Steps = append(w.Steps, request.byLines())
		responses = append(responses, response.byLines())
	}

	quorum, commit := model.SceneStep{Label: "quorum", State: model.StepDone}, b.drawCommit(e)
	quorum.From, commit.From = w.Leader(), w.Leader()
	w.Steps = append(append(w.Steps, responses...), quorum, commit)
	return w
}

func (b *writeBuilder) newWrite(title, leader string) Write {
	return Write{Scene: model.Scene{Title: title, Nodes: []model.SceneNode{{Node: b.names.Replace(leader), Role: nameRole(model.Leader)}}}}
}

// drawCommit returns the leader's commit. Without a line of its own, it is shown by a later message, which gives only an upper bound.
func (b *writeBuilder) drawCommit(e *EntryLines) model.SceneStep {
	s := model.SceneStep{Label: "committed", State: model.StepDone}
	if e == nil || e.Committed == nil {
		return s
	}

	s.Lines = []model.Quote{b.quote(e.Committed, "committed")}
	if e.Times != nil && e.Times.latency >= 0 {
		s.Text = "after " + phrase.Span(e.Times.latency, b.Resolution)
	} else if d, ok := b.between(e.Start, e.Committed); ok && d > 0 {
		s.Text = "within " + phrase.Span(max(d+b.Resolution, phrase.FinestSpan), b.Resolution)
	}
	return s
}

func sortLinks(links []Link) []Link {
	return slices.SortedStableFunc(slices.Values(links), func(a, b Link) int { return compareNames(a.Node, b.Node) })
}

func (b *writeBuilder) quote(e *model.Event, gate string) model.Quote {
	return model.Quote{Source: e.Pos.Source, Line: e.Pos.Line, Says: phrase.Stage(gate)}
}

func (b *writeBuilder) listNotes() []string {
	notes := []string{}
	if b.hasRepeats {
		notes = append(notes, "×N: one of N such messages while the entry waited.")
	}
	if b.skew > 0 {
		skew := max(b.skew, b.Resolution, phrase.FinestSpan)
		notes = append(notes, "~: measured across nodes, with a clock error of up to "+phrase.Span(skew, b.Resolution)+".")
	}
	if b.hasRoundTrip {
		notes = append(notes, "RTT: round trip, by the leader's clock.")
	}
	if b.hasUnseenSend {
		notes = append(notes, "Messages are seen when Raft creates them, not when they are sent.")
	}
	if b.Resolution >= time.Second {
		notes = append(notes, "The timestamps have whole seconds, too coarse for latencies.")
	}
	return notes
}

// join joins the words that are not empty.
func join(words ...string) string {
	return strings.Join(slices.DeleteFunc(words, func(w string) bool { return w == "" }), " ")
}
