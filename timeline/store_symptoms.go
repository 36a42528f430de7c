package timeline

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/raftdiag/raftdiag/internal/catalog/errclass"
	"github.com/raftdiag/raftdiag/model"
)

// A Speaker is one process, identified by its source and line prefix, with its symptoms in log order.
type Speaker struct {
	Source  string   // the first of its sources
	Later   []string // the later files of a rotated log
	Writer  string   // the log collector's name for it, or empty
	Node    model.NodeID
	Seen    []Sighting
	Hints   []Sighting // see model.Hint; also the errors of harmless lines
	Spans   []Span     // the periods in which it logged, in order
	Dropped int        // number of old sightings discarded to bound memory

	Openraft *OpenraftLog // nil if it has no line of openraft

	fold  model.Stamp // repeats up to this far apart are one sighting; it grows with the log
	full  int         // the length of Seen that triggers condense
	total int         // number of symptoms logged, including those not kept

	symptoms bool // it wrote more than starts, stops and configurations
}

// A Sighting is a symptom or a run of identical symptoms. Event is the first occurrence; Until and LastPos describe the
// last.
//
// The longer the log, the further apart the occurrences in a run may be.
type Sighting struct {
	model.Event
	Until   model.Stamp
	LastPos model.Position
	Times   int // number of occurrences

	// Recurrences counts how often the symptom returned after a recovery within the run. It is 0 unless the run aggregates
	// flapping in a long log.
	Recurrences int
}

// HasHexID reports whether the line calls its own node by this ID, in hexadecimal as etcd's raft does. In a merged log, the speaker has
// no node.
func (s *Sighting) HasHexID(n model.NodeID) bool {
	return s.Symptom != nil && slices.Contains(s.Symptom.Self, strconv.FormatUint(uint64(n), 16))
}

// A Span is a period in which a log was never silent for more than half a second.
type Span struct {
	From, To       model.Stamp
	FromPos, ToPos model.Position
}

const (
	pause     = model.Stamp(5e8) // the longest silence within a Span
	runGap    = model.Stamp(2e9) // the initial interval for aggregating repeats in a long log
	exactSeen = 1 << 10          // the newest sightings, which keep their terms and indexes
	someSeen  = 1 << 12          // sightings after which routine symptoms are aggregated
	manySeen  = 1 << 14          // sightings after which all repeats are aggregated
	maxSeen   = 1 << 18          // maximum sightings per process

	fewLogs = 8  // manySeen is halved for each further fewLogs logs,
	fewSeen = 64 // down to this many sightings

	// A log with Raft messages may start many groups and never show a symptom. Until it does, only this many of the newest
	// sightings are kept.
	manyStarts = 1 << 10

	firstLines = 3 // a panic this early is treated as the log's whole content

	maxSpans = 1 << 16 // maximum spans per process
)

// A processSet collects the processes of one log.
type processSet struct {
	mu     sync.Mutex
	full   int // see Speaker.full
	list   []*Speaker
	by     map[string]*openProcess
	newest *openProcess
}

// An openProcess is a process whose log is still being read.
type openProcess struct {
	*Speaker
	feed  *sourceFeed
	names map[nameKey]bool // the names already recorded from harmless lines
	runs  openRuns

	folded bool // it was condensed
}

// A nameKey is the only useful content of a harmless line: the names of the node and its peer.
type nameKey struct{ group, self, peer string }

// processOf returns the process that logged e. The next file of a rotated log continues a process unless its timestamps jump
// back.
func (s *processSet) processOf(f *sourceFeed, e *model.Event) *openProcess {
	proc := s.newest
	if proc == nil || proc.Writer != e.Writer {
		proc = s.by[e.Writer]
	}
	if proc != nil && proc.feed != f && proc.continuesAt(e.Time) {
		proc.feed, proc.Later = f, append(proc.Later, f.name)
	}

	if proc == nil || proc.feed != f || proc.startsAnotherLog(e.Time) && !proc.Openraft.mayBeLate(e) {
		if s.by == nil {
			s.by = map[string]*openProcess{}
		}
		process := &Speaker{Source: f.name, Writer: strings.Clone(e.Writer), fold: runGap, full: s.full}
		proc = &openProcess{Speaker: process, feed: f, names: map[nameKey]bool{}, runs: openRuns{}}
		s.by[proc.Writer] = proc
		s.list = append(s.list, proc.Speaker)
	}

	s.newest = proc
	return proc
}

func (proc *Speaker) continuesAt(t model.Stamp) bool {
	if n := len(proc.Spans); n > 0 {
		return t == model.NoStamp || t >= proc.Spans[n-1].To-pause
	}
	return proc.isBanner()
}

// isBanner reports whether the process has logged only its start and identity, which servers do before their logger adds
// timestamps.
func (proc *Speaker) isBanner() bool {
	return len(proc.Seen) > 0 && !slices.ContainsFunc(proc.Seen, func(s Sighting) bool {
		return s.Symptom == nil || !slices.Contains([]model.Sign{model.StartedUp, model.NamesItself, model.Serving}, s.Symptom.Sign)
	})
}

func (s *processSet) add(f *sourceFeed, e *model.Event) {
	s.mu.Lock()
	defer s.mu.Unlock()

	proc := s.processOf(f, e)
	proc.noteActivity(e)
	e = proc.followOpenraft(e)
	if e.Kind == model.SymptomSeen && e.Symptom.Sign == model.OtherLine {
		return
	}

	y := e.Symptom
	isHint, isNoise := y != nil && y.What == model.Hint, y != nil && y.Sign == model.NoiseLine
	if isHint || isNoise && y.Trouble != model.NoTrouble {
		proc.addHint(e)
		if isHint {
			return
		}
	}

	proc.total++
	known := proc.symptoms
	proc.symptoms = proc.symptoms || e.Symptom != nil
	if !proc.symptoms && len(proc.Seen) >= manyStarts {
		proc.Seen = slices.Delete(proc.Seen, 0, manyStarts/2)
		clear(proc.runs)
	}
	if len(proc.Seen) >= proc.full {
		proc.condense()
		clear(proc.names)
	}

	// A request that was served is the only evidence of health in the log of a client, and a tally shows how an election was won.
	isEvidence := isNoise && (y.What == model.ClientServed || y.What == model.Tally)
	if isNoise && y.Condition == "" && !isEvidence && len(y.Members) == 0 && e.Node == 0 {
		key := nameKey{e.Group, strings.Join(y.Self, "\x00"), strings.Join(y.Peer, "\x00")}
		if key == (nameKey{}) && known || proc.names[key] {
			return
		}
		proc.names[key] = true
	} else if proc.hasLine(e) || proc.extendsRun(e) {
		return
	}

	kept := *e
	kept.Text, kept.Group = strings.Clone(e.Text), strings.Clone(e.Group)
	kept.Symptom = withoutInvalidNames(e.Symptom)
	if n := len(proc.Seen); n == cap(proc.Seen) && e.Symptom != nil {
		proc.Seen = slices.Grow(proc.Seen, max(min(n, proc.full-n), 1)) // append would copy a long list every few thousand lines
	}
	proc.Seen = append(proc.Seen, Sighting{Event: kept, Until: e.Time, LastPos: e.Pos, Times: 1})
}

// hasLine reports whether e duplicates a recent line with the same timestamp.
func (proc *Speaker) hasLine(e *model.Event) bool {
	if e.Symptom == nil || e.Time == model.NoStamp {
		return false
	}

	late := e.Time < proc.Spans[len(proc.Spans)-1].To || len(proc.Seen) > 0 && e.Time < proc.Seen[len(proc.Seen)-1].Until
	for i := len(proc.Seen) - 1; i >= max(len(proc.Seen)-fewSeen, 0); i-- {
		s := &proc.Seen[i]
		if s.Until < e.Time && !late {
			break
		}
		if s.Until == e.Time && s.Text == e.Text && s.Duration == e.Duration && s.Symptom != nil && s.repeats(e, false) {
			return true
		}
	}
	return false
}

// startsAnotherLog reports whether t is so far in the past that another log must start here, as in
// concatenated files.
func (proc *Speaker) startsAnotherLog(t model.Stamp) bool {
	n := len(proc.Spans)
	if t == model.NoStamp || n == 0 || proc.total < 8 {
		return false
	}
	begin, latest := proc.Spans[0].From, proc.Spans[n-1].To
	return latest-t > 2e9 && t-begin < (latest-begin)/2
}

// withoutInvalidNames returns the symptom without names that are empty or start with the byte reserved for internal names.
func withoutInvalidNames(y *model.Symptom) *model.Symptom {
	odd := func(w string) bool { return w == "" || w[0] == 0 }
	if y == nil {
		return nil
	}
	if !slices.ContainsFunc(y.Self, odd) && !slices.ContainsFunc(y.Peer, odd) &&
		!slices.ContainsFunc(y.Members, func(m model.Member) bool { return slices.ContainsFunc(m.Words, odd) }) {
		return y
	}

	kept := *y
	kept.Self, kept.Peer = slices.DeleteFunc(slices.Clone(y.Self), odd), slices.DeleteFunc(slices.Clone(y.Peer), odd)
	kept.Members = slices.Clone(y.Members)
	for i := range kept.Members {
		kept.Members[i].Words = slices.DeleteFunc(slices.Clone(kept.Members[i].Words), odd)
	}
	return &kept
}

// noteActivity records that the process logged a line.
func (proc *Speaker) noteActivity(e *model.Event) {
	if e.Time == model.NoStamp {
		return
	}

	if n := len(proc.Spans); n > 0 {
		last := &proc.Spans[n-1]
		if e.Time-last.To <= pause && e.Time >= last.From-pause || n >= maxSpans {
			if e.Time < last.From && n < maxSpans { // threads can log out of order
				last.From, last.FromPos = e.Time, e.Pos
			}
			if e.Time >= last.To {
				last.To, last.ToPos = e.Time, e.Pos
			}
			return
		}
	}
	proc.Spans = append(proc.Spans, Span{e.Time, e.Time, e.Pos, e.Pos})
}

// isProcessEvent reports whether events of kind k are recorded per process. Starts, stops and membership changes are
// recorded in the lane as well.
func isProcessEvent(k model.Kind) bool {
	switch k {
	case model.SymptomSeen, model.Panicked, model.Stopped, model.Booted, model.ConfigChanged:
		return true
	}
	return false
}

// isRaftEvidence reports whether a sighting alone makes its log worth analyzing. Any program can crash, so a crash
// line counts only if it identifies the node, the step that failed or the state of the Raft log.
func isRaftEvidence(s Sighting) bool {
	switch y := s.Symptom; {
	case s.Kind == model.Panicked:
		return s.Pos.Line <= firstLines && (s.Has(model.HasLast) || errclass.OfPanic(s.Text) != model.NoTrouble)
	case s.Kind != model.SymptomSeen:
		return false
	case y.Condition != "":
		return true
	case y.Sign == model.Died, y.Sign == model.StorageBroken:
		describesLog := y.Trouble == model.Corrupted || s.Has(model.HasCommit) || s.Has(model.HasLast)
		return describesLog || y.What != "" || len(y.Self) > 0
	default:
		return y.Sign != model.UnknownError
	}
}

// collectProcesses gathers the processes of all sources in input order.
func (t *Timelines) collectProcesses(feeds []*sourceFeed, node func(source, writer, group string) model.NodeID) {
	feeds = slices.Clone(feeds)
	slices.SortStableFunc(feeds, func(a, b *sourceFeed) int { return cmp.Compare(a.order, b.order) })
	for i, f := range feeds {
		if i > 0 && f.processes == feeds[i-1].processes {
			continue
		}

		for _, proc := range f.processes.by {
			proc.endRuns()
		}

		for _, proc := range f.processes.list {
			if !slices.ContainsFunc(proc.Seen, isRaftEvidence) && proc.Openraft == nil {
				if only := proc.hintsOnly(); only != nil {
					t.hintProcesses = append(t.hintProcesses, only)
				}
				continue
			}
			if node != nil {
				proc.Node = node(proc.Source, proc.Writer, "")
			}
			t.processes = append(t.processes, proc)
		}
	}
}

// SymptomGroups returns the sorted names of the groups that symptoms refer to.
func (t *Timelines) SymptomGroups() []string {
	names := map[string]bool{}
	for _, proc := range t.processes {
		for i := range proc.Seen {
			if g := proc.Seen[i].Group; g != "" {
				names[g] = true
			}
		}
	}
	return slices.Sorted(maps.Keys(names))
}

// Speakers are the processes whose logs show symptoms, in the order of the
// inputs.
func (t *Timelines) Speakers() []*Speaker { return t.processes }
