package logcheck

import (
	"slices"
	"strings"
	"sync"

	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser"
)

// A Collector counts the events of any number of sources. Its zero value is ready for use.
type Collector struct {
	// Selects, if set, chooses the events that are checked. It is called from several goroutines.
	Selects func(*model.Event) bool

	// Diagnoses has the events stored and judged too, as by analyze. Otherwise memory does not grow with the length of a log.
	Diagnoses bool

	// ShowsPayloads leaves the payloads in the lines that the result quotes.
	ShowsPayloads bool

	mu      sync.Mutex
	feeds   []*feed
	mapping *parser.MappingOutcome // nil without a mapping
	report  *model.Report          // may be nil
}

// A feed has the counts of one source. Only the goroutine that reads the source changes it.
type feed struct {
	source string
	order  int
	lanes  []*lane // in the order of their first lines
	byKey  map[laneKey]*lane
	names  map[string]bool // of the nodes whose IDs are hashes

	lines     tally // of statements
	timed     int64 // lines that have a time
	subsecond int64 // lines whose time has a fraction of a second
	counted   model.Position
	facts     stage.Facts

	tracer                   string
	hasReadies               bool
	showsLeader, showsCommit bool
}

// tap returns the function that takes the events of a source, in the order of its lines.
func (c *Collector) tap(source string, order int, next func(*model.Event)) func(*model.Event) {
	c.mu.Lock()
	defer c.mu.Unlock()

	f := &feed{source: source, order: order, byKey: map[laneKey]*lane{}, names: map[string]bool{}}
	c.feeds = append(c.feeds, f)
	return func(e *model.Event) {
		if c.Selects != nil && !c.Selects(e) {
			return
		}

		f.add(e)
		if c.Diagnoses {
			next(e)
		}
	}
}

func (f *feed) add(e *model.Event) {
	f.hasReadies = f.hasReadies || e.Kind == model.Ready
	if e.Trace.Tracer != nil {
		f.tracer = e.Trace.Tracer.Name
	}

	s := statementOf(e)
	if s == nil {
		return
	}

	f.countLine(e)
	if s.Level == stage.OnLibrary { // its fields are those of a message, which the rules examine at the transport
		f.laneOf(e).statements[s]++
		return
	}

	f.showsLeader = f.showsLeader || e.Role == model.Leader || e.Type == model.MsgApp || e.Type == model.MsgAppResp

	// A library commits its bootstrap entries without a leader.
	isCommit := e.Commit > 0 || slices.Contains([]*stage.Stage{stage.Committed, stage.Applied, stage.ProposalDone}, s)
	f.showsCommit = f.showsCommit || isCommit && f.showsLeader

	f.facts |= stage.FactsOf(e)

	if e.Trace.Names != nil {
		for _, name := range *e.Trace.Names {
			if !f.names[name] {
				f.names[strings.Clone(name)] = true
			}
		}
	}
	f.laneOf(e).add(e, s)
}

// countLine counts the line of an event once. That of a broadcast or a table has several.
func (f *feed) countLine(e *model.Event) {
	if e.Pos == f.counted {
		return
	}

	f.counted = e.Pos
	f.lines.add(e)
	if e.Time != model.NoStamp {
		f.timed++
	}
	if e.Time.Time().Nanosecond() != 0 {
		f.subsecond++
	}
}

func (f *feed) laneOf(e *model.Event) *lane {
	l := f.byKey[laneKey{e.Writer, e.Group, e.Node}]
	if l == nil {
		l = newLane(laneKey{strings.Clone(e.Writer), strings.Clone(e.Group), e.Node}) // the names may be part of a large buffer
		l.isSampled = len(f.lanes) < sampledLanes
		f.byKey[l.laneKey], f.lanes = l, append(f.lanes, l)
	}
	return l
}

// statementOf returns the statement that logs the same fact as e, or nil.
func statementOf(e *model.Event) *stage.Stage {
	switch {
	case e.Kind == model.ProposalTimedOut, e.Kind == model.Replied && e.Has(model.HasText):
		return stage.ProposalFailed
	case e.Kind == model.StepFailed && e.Has(model.InferredOrder):
		return stage.Stepped
	case e.Kind == model.State && e.Has(model.HasRole):
		return stage.RoleChanged
	case e.Kind == model.EntryCommitted && !e.Has(model.InferredIndex):
		return stage.Committed
	}
	return stage.OfKind(e.Kind)
}
