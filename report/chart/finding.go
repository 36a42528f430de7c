package chart

import (
	"cmp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/internal/input/journal"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report/screen"
	"github.com/raftdiag/raftdiag/timeline"
)

// A Finding is a statement of a report, with its lines.
type Finding struct {
	Title string
	Rule  string // that is broken; may be empty
	Proof []model.Quote

	// IsOfEntries is set if entries may be lost or in conflict.
	IsOfEntries bool
	// HasStates asks for the states of the nodes even without their logs. That takes a pass over all lines.
	HasStates bool
}

// mostEvidence is how many lines of a proof get the lines around them: two or three for a cause, and as many for its harm.
const mostEvidence = 6

// wrongWords has, for each rule that a logged value breaks, the beginning of that word in the label of the decisive line. Of several, the
// first that the label has applies. Any other rule is broken by the line as a whole, or by what fails to follow it.
var wrongWords = map[string][]string{
	"accept-retracted":        {"success=false"},
	"ack-not-counted":         {"match="},
	"apply-again":             {"index="},
	"apply-gap":               {"index="},
	"apply-out-of-order":      {"index="},
	"apply-uncommitted":       {"index="},
	"commit-lowered":          {"commit="},
	"commit-unacknowledged":   {"commit="},
	"commit-unconfirmed":      {"commit="},
	"commit-without-majority": {"commit="},
	"conflict-kept":           {"entry_term="},
	causes.DoubleVote:         {"granted=true"},
	"entries-withheld":        {"entries="},
	"index-reused":            {"index="},
	causes.LogLost:            {"last_index=", "last="},
	"match-overstated":        {"match="},
	"match-rejected":          {"success=false"},
	"match-too-high":          {"match="},
	"mismatch-accepted":       {"success=true"},
	"next-not-advanced":       {"prev="},
	"no-back-off":             {"prev="},
	"no-new-term":             {"term="},
	"old-term-accepted":       {"success=true"},
	causes.OldTermCommitted:   {"commit="},
	"old-term-kept":           {"term="},
	"prev-is-next":            {"prev="},
	"restarted-empty":         {"last_index="},
	"sent-beyond-log":         {"entries="},
	causes.StaleLogVote:       {"granted=true"},
	"term-forgotten":          {"term="},
	"term-lowered":            {"term="},
	"unelected-leader":        {"term="},
	"vote-refused":            {"granted=false", "term="},
	"wrong-entry-term":        {"term="},
	"wrong-index":             {"index="},
	"wrong-last-entry":        {"last="},
	"wrong-leader-commit":     {"commit="},
	"wrong-prev-term":         {"prev="},
	"wrong-reply-term":        {"term="},
	"wrong-request-term":      {"term="},
}

// MessageChanged is the rule whose proof is the two ends of one message, which differ.
const MessageChanged = "message-changed"

// OfFinding draws the lines of a finding with those around them. It returns nil if none of them belongs to a node of the group.
func OfFinding(in Input, f Finding) *model.Scene {
	b := newBuilder(in)
	for _, q := range f.Proof {
		b.addEvidence(q)
	}
	b.markWrongValue(f.Rule)

	// The clients of raftdiag stress can prove a failure that no node's line shows. If it is about no key, the last fault stands for it.
	hasLine := slices.ContainsFunc(b.rows, func(r *row) bool { return r.at.OK() })
	if !hasLine && len(b.Faults) > 0 && len(journal.ListMarked(b.Operations)) == 0 {
		b.insert(b.newFaultRow(b.Faults[len(b.Faults)-1]))
	}

	// The decisive lines choose their context first.
	evidence := slices.DeleteFunc(slices.Clone(b.rows), func(r *row) bool { return !r.at.OK() })
	if len(evidence) == 0 {
		return nil
	}
	if k := slices.IndexFunc(evidence, isOffending); k > 0 {
		evidence[0], evidence[k] = evidence[k], evidence[0]
	}

	b.alignClocks(evidence[0].at.Lane)
	b.chooseFilter(evidence)
	if f.Rule == MessageChanged { // its messages cannot be paired, and would be drawn from both logs
		evidence = evidence[:1]
	}
	b.addContext(evidence[:min(len(evidence), mostEvidence)])
	b.addVotesOf(evidence)
	b.addResults(evidence)
	b.addMarkedOperations()
	b.addProcesses()
	b.sortRows()
	b.markGaps(evidence)

	s := &model.Scene{Title: b.hexIDs.Replace(f.Title), Notes: b.describeFilter(evidence)}
	slices.SortFunc(evidence, func(x, y *row) int { return slices.Index(b.rows, x) - slices.Index(b.rows, y) })
	last := evidence[len(evidence)-1]
	isOfMismatch := hasRejectedAppend(evidence) || b.nodes != nil && hasRejectedAppend(b.rows)
	hasLogs := f.IsOfEntries && !isOfElection(evidence) || isOfMismatch
	s.Nodes = b.listStates(last, hasLogs || f.HasStates)
	if hasLogs {
		b.addLogs(s, last)
		b.addLostEntries(s, b.rows[slices.IndexFunc(b.rows, func(r *row) bool { return r.at.OK() })], last)
	}
	return b.finish(s)
}

// OfQuotes draws some lines in their order, without any other. Each is its own label.
func OfQuotes(in Input, title string, quotes []model.Quote) *model.Scene {
	b := newBuilder(in)
	b.addInOrder(quotes)
	for _, r := range b.rows {
		if len(r.Lines) > 0 {
			r.Text, r.Lines = r.Lines[0].Text, nil
		}
		r.Label = ""
	}
	return b.finish(&model.Scene{Title: title, Nodes: []model.SceneNode{}})
}

func (b *builder) addInOrder(quotes []model.Quote) {
	for _, q := range quotes {
		b.addEvidence(q)
	}
	if k := slices.IndexFunc(b.rows, func(r *row) bool { return r.at.OK() }); k >= 0 {
		b.alignClocks(b.rows[k].at.Lane)
	}
	b.sortRows()
}

func isOffending(r *row) bool { return r.IsOffending }

func isOfElection(rows []*row) bool {
	return !slices.ContainsFunc(rows, func(r *row) bool { return !isVote(&r.event) && r.event.Kind != model.RoleChanged })
}

func hasRejectedAppend(rows []*row) bool {
	return slices.ContainsFunc(rows, func(r *row) bool { return r.event.Type == model.MsgAppResp && r.event.Reject })
}

// addEvidence adds a quoted line. The two ends of a message get a row each, since each has its own time and caption.
func (b *builder) addEvidence(q model.Quote) {
	k := slices.IndexFunc(b.rows, func(r *row) bool { return r.event.Pos == q.Position() })
	if k < 0 {
		k = len(b.rows)
		b.insert(b.newQuotedRow(q))
	}

	r := b.rows[k]
	r.IsEvidence, r.IsOffending = true, r.IsOffending || q.IsDecisive
	if !answer.IsExcerpt(q.Says, r.Text) && !slices.Contains(r.captions, q.Says) {
		r.captions = append(r.captions, q.Says)
		r.Caption = b.hexIDs.Replace(strings.Join(r.captions, "; "))
	}
}

func (b *builder) newQuotedRow(q model.Quote) *row {
	p := b.findLine(q.Position())
	text := b.hexIDs.Replace(screen.QuoteIn(b.Group, q, "").Text)

	var r *row
	if p.OK() {
		r = b.newRow(p)
	} else {
		r = b.newTextRow(model.Event{Pos: q.Position(), Time: phrase.DecodeStamp(&q.Time)}, b.writes(q))
		r.From = cmp.Or(r.From, b.hexIDs.Replace(q.Node))
	}

	switch {
	case !p.OK(), r.event.Kind == model.SymptomSeen, r.event.Kind == model.RuleBroken:
		r.Label, r.Text = "logs:", text
		return r
	case b.covered[p] != nil: // one arrow is enough for one message
		r.Label, r.From, r.To = r.event.Kind.String()+" "+r.Label, b.NodeName(p.Lane.Node), ""
	}
	r.Lines = []model.Quote{{Source: q.Source, Line: q.Line, Text: text, ShowsPayload: q.ShowsPayload}}
	return r
}

// writes returns the test for the lane of a quoted line: that of its node, or else any that writes to its log.
func (b *builder) writes(q model.Quote) func(*timeline.Lane) bool {
	isNamed := func(l *timeline.Lane) bool { return b.lifeOf[l].NodeName(l.Node) == q.Node }
	for l := range b.lifeOf {
		if isNamed(l) {
			return isNamed
		}
	}
	return func(l *timeline.Lane) bool { return journal.LogBeside(l.End().Position().Source) == q.Source }
}

// newTextRow returns the row of a line that is in no lane. It belongs to the node whose lane fits, if there is only one.
func (b *builder) newTextRow(e model.Event, fits func(*timeline.Lane) bool) *row {
	r := &row{event: e, isBetween: true}
	for _, t := range b.Lives {
		writers := slices.DeleteFunc(slices.Clone(t.Lanes), func(l *timeline.Lane) bool { return l.Len() == 0 || !fits(l) })
		if len(writers) != 1 {
			continue
		}

		l := writers[0]
		lo, hi := l.Bounds()
		i := hi
		if l.Position(hi-1).Source == e.Pos.Source {
			i = l.PlaceAfterLine(e.Pos)
		} else if e.Time != model.NoStamp {
			i, _ = l.PlaceAt(e.Time)
		}

		if i > lo || !r.at.OK() {
			r.at, r.From, r.event.Node = timeline.Proof{Lane: l, I: i}, b.NodeName(l.Node), l.Node
		}
	}
	return r
}

// markWrongValue marks the value that breaks a rule. The rows are those of the proof, whose later decisive lines show the harm.
func (b *builder) markWrongValue(rule string) {
	k := slices.IndexFunc(b.rows, isOffending)
	if k < 0 {
		return
	}

	r := b.rows[k]
	words := strings.Fields(r.Label)
	if rule == MessageChanged && k > 0 {
		sent := b.rows[k-1]
		sent.IsLost, sent.IsUnconfirmed = false, false
		r.Wrong = cmp.Or(slices.DeleteFunc(words, func(w string) bool {
			return !strings.Contains(w, "=") || slices.Contains(strings.Fields(sent.Label), w)
		})...)
		if r.To != "" {
			r.Label, r.From, r.To = "received "+r.Label, r.To, ""
		}
		return
	}

	for _, prefix := range wrongWords[rule] {
		if i := slices.IndexFunc(words, func(w string) bool { return strings.HasPrefix(w, prefix) }); i >= 0 {
			r.Wrong = words[i]
			return
		}
	}
}
