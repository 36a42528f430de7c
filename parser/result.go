package parser

import (
	"cmp"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/text/logpath"
	"github.com/raftdiag/raftdiag/internal/base/text/shell"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/stamp"
)

// summarize fills in Inputs and Notes.
func (r *Result) summarize(all []*source, cancelled bool) {
	for _, res := range r.streams {
		r.hasExactLog = r.hasExactLog || res.census.hasExactRaft && !res.isProse()
		for _, parts := range res.writers {
			for _, w := range parts.list {
				w.isComplete, w.sends = true, w.findSelf()
			}
		}
	}

	r.zeros = map[string]bool{}
	for _, s := range all {
		if n := s.nameNumber(); n.ok && n.n == 0 {
			r.zeros[n.stem] = true
		}
		if res := r.streams[s]; res != nil {
			for name := range res.writers {
				if n := writerNumber(name); n.ok && n.n == 0 {
					r.zeros[n.stem] = true
				}
			}
		}
	}

	r.numberUnnamedLogs(all)
	all = r.passOver(all, cancelled)
	for _, s := range all {
		r.Inputs = append(r.Inputs, r.input(s, cancelled))
	}
	r.listOwnOutputs()

	r.Notes = slices.Concat(r.Notes, r.mappingNotes(all), r.readingNotes())
	for i, s := range all {
		r.addNotes(s, r.Inputs[i])
	}
	r.noteDisjointTimes(all)
}

// isZoneOffset reports whether two timestamps d apart may be the same instant in different time zones.
func isZoneOffset(d time.Duration) bool {
	return d > 55*time.Minute && d < 15*time.Hour && (d-d.Round(30*time.Minute)).Abs() < 2*time.Minute
}

func (r *Result) input(s *source, cancelled bool) model.Input {
	in := model.Input{Source: s.name, Format: s.fullFormat(), Lines: s.originalLines(), Events: s.events,
		Garbled: s.garbled, Incarnation: 0, System: s.system()}
	if res := r.streams[s]; res != nil {
		in.IsHeuristic = res.isHeuristicOnly()
	}

	if s.stamped > 0 && !r.IsLeftOut(s.name) {
		first, last := s.first.String(), s.last.String()
		in.First, in.Last = &first, &last
		in.IsDateGuessed = s.yearless > 0 && r.streams[s] != nil && r.streams[s].calendar.LatestWithYear == model.NoStamp
		if s.lastOther > max(s.last, 0) && !isZoneOffset(time.Duration(s.lastOther-s.last)) {
			in.LastLine = s.lastOther.String()
		}
	}

	if s.events > 0 {
		in.Incarnation = 1
	}

	in.Unknown = s.orphans
	if res := r.streams[s]; res != nil {
		no := slices.Index(res.st.sources, s)
		nodes := map[model.NodeID]bool{}
		for _, all := range res.writers {
			if all.isBystander {
				continue
			}

			for _, n := range all.nodes() {
				nodes[n] = true
			}

			for _, w := range all.list {
				in.Incarnation = max(in.Incarnation, w.panics+1)
				for _, id := range w.idents {
					in.Incarnation = max(in.Incarnation, min(id.runs, 1<<20)+1)
					n, _ := r.node(s, w.name, id.group)
					if n != 0 {
						nodes[n] = true
					}
					if no < len(id.zero) && n == 0 {
						in.Unknown += id.zero[no]
					}
				}
			}

			if all.merged {
				nodes[0] = true
			}
		}

		if s.events == 0 {
			in.Incarnation = 0
		}

		if len(nodes) == 1 && !nodes[0] && s.events > 0 {
			for n := range nodes {
				in.Node = new(n.String())
			}
		}
	}

	err := s.err
	isMostlyUnrecognised := s.events*3 < s.lines && !s.hasBystanders
	if s.err == nil && !cancelled && isMostlyUnrecognised {
		if s.restored == nil && s.coverage == nil {
			s.coverage = r.survey(s)
		}
		if s.coverage != nil {
			in.Missed = s.coverage.Missed
			if p := s.coverage.Program; p != nil {
				in.WithoutRaft = &model.WithoutRaft{Program: p.Name, Says: p.Says, Hint: p.Hint}
			}
		}
	}

	if err == nil && s.hasBystanders && r.streams[s].hasOnlyBystanders() {
		err = fmt.Errorf("read %s: none of its containers was recognised as a Raft server (hint: pass the servers' logs, "+
			"such as etcd's; they may run outside the cluster)", s.name)
	}

	foundNothing := err == nil && s.events == 0 && !cancelled
	if foundNothing && (s.isBinary() || !r.hasEvents(s)) {
		err = s.explainNoEvents()
	}
	if err != nil {
		in.Error = new(err.Error())
	}
	return in
}

// explainNoEvents returns the reason why a source has no events.
func (s *source) explainNoEvents() error {
	switch {
	case s.lines == 0 && s.isBinary():
		return fmt.Errorf("read %s: skipped, because it contains only zero bytes", s.name)
	case s.lines == 1 && s.capped == 1 && !s.isBinary():
		return fmt.Errorf("read %s: skipped, because it is a single line of more than %d KiB (hint: pass a log with one record per line)",
			s.name, maxLine>>10)
	case s.lines == 0:
		return fmt.Errorf("read %s: the file is empty (hint: check that it is the right file and that it was flushed)", s.name)
	case s.isBinary():
		return fmt.Errorf("read %s:1: not recognised as text (hint: pass a text log, which may be compressed or archived)", s.name)
	case s.damage == CutEnds && s.coverage != nil && s.coverage.Missed > 0:
		return fmt.Errorf("read %s: its lines are truncated, and what remains is not recognised (hint: %s)", s.name, wholeLinesHint)
	case s.recordStats.Unread.Lines > 0:
		return fmt.Errorf("read %s", s.describeUnreadMessages())
	case s.describeDroppedFields() != "":
		return fmt.Errorf("read %s", s.describeDroppedFields())
	case s.flawed.Count > 0:
		return fmt.Errorf("read %s", s.describeFlaw())
	case s.garbled > 0:
		return fmt.Errorf("read %s:%d: none of its %d lines can be parsed, although %d start like Raft log lines",
			s.name, max(s.firstLine, 1), s.lines, s.garbled)
	}

	if s.coverage != nil {
		if err := s.explainUnknownFormat(); err != nil {
			return err
		}
	}

	return fmt.Errorf("read %s:%d: %s not recognised (hint: check that it is the log of a Raft server; "+
		"raftdiag explain logging shows what to log)", s.name, max(s.firstLine, 1), count(s.lines, "line"))
}

func count(n int64, what string) string {
	if n == 1 {
		return "1 " + what
	}
	return fmt.Sprintf("%d %ss", n, what)
}

func verb(n int64, one, many string) string {
	if n == 1 {
		return one
	}
	return many
}

// format lists the source's formats, most frequent first: "etcd, etcd raft in JSON".
func (s *source) format() string {
	type share struct {
		name, env string
		n         int64
	}

	var list []share
	for d := range s.formats {
		best, at, sum := int64(0), 0, int64(0)
		for e, n := range s.formats[d] {
			sum += n
			if n > best {
				best, at = n, e
			}
		}
		if sum == 0 || sum*100 < s.events {
			continue
		}
		list = append(list, share{s.nameDialect(dialect.ID(d)), envelope.Names[at], sum})
	}

	slices.SortStableFunc(list, func(a, b share) int { return cmp.Compare(b.n, a.n) })
	var b strings.Builder
	for i, x := range list {
		if i > 0 {
			b.WriteString(", ")
		}
		b.WriteString(x.name)
		if x.env != "" && (i == len(list)-1 || list[i+1].env != x.env) {
			b.WriteString(" in " + x.env)
		}
	}
	return b.String()
}

// addRoutineNote adds a note that says how an input was read, and limits no answer.
func (r *Result) addRoutineNote(format string, args ...any) {
	text := fmt.Sprintf(format, args...)
	r.Notes, r.RoutineNotes = append(r.Notes, text), append(r.RoutineNotes, text)
}

// addNotes adds the warnings about a source.
func (r *Result) addNotes(s *source, in model.Input) {
	res := r.streams[s]
	if res == nil || s.events == 0 {
		return
	}

	add := func(format string, args ...any) { r.Notes = append(r.Notes, fmt.Sprintf(format, args...)) }
	if res.hasOnlyBystanders() {
		return
	}

	if r.IsLeftOut(s.name) {
		add("%s was skipped: its format is unknown, and the other logs have known formats (hint: "+
			"analyze it separately, or see raftdiag explain format-files)", s.name)
		return
	}

	if s.flawed.Count > 0 {
		r.Notes = append(r.Notes, s.describeFlaw())
	}

	r.Notes = append(r.Notes, s.recordNotes()...)
	r.Notes = append(r.Notes, s.badValueNotes()...)
	if s.freeformLines > 0 {
		r.addRoutineNote("%s", s.freeformNote(res)) // an answer that rests on a guess says so itself
		if res.st.sources[0] == s {
			r.Notes = append(r.Notes, r.unnamedLogNotes(res, s)...)
		}
	}

	for _, c := range s.copies {
		r.addRoutineNote("%s is identical to %s and was read only once", c, s.name)
	}

	if s.log != nil && s.log.Turned {
		r.addRoutineNote("%s is sorted newest first; it was read in reverse", s.name)
	}
	if s.log != nil && s.log.Counted {
		add("%s has all its records on one line: positions such as %s:2 count records", s.name, filepath.Base(s.name))
	}

	first := res.st.sources[0] == s
	merged := false
	writers := sortedWriters(res)
	for _, w := range writers {
		switch nodes := w.all.nodes(); {
		case !w.all.merged && (len(nodes) < 2 || res.node != 0):
			continue
		case !first:
		case res.node != 0:
			add("%s is labelled node %s, but contains messages sent by other nodes%s; the label takes precedence (hint: "+
				"omit the label to separate the nodes)", s.name, res.node, byWriter(w))
		case !w.all.merged:
			add("%s contains the concatenated logs of %d nodes%s; a new log is assumed wherever the clock jumps back (hint: "+
				"pass one log per node to avoid ambiguity)", s.name, len(nodes), byWriter(w))
		case s.system() == model.Etcd: // it logs no messages, and a restore changes its ID
			add("%s has several member IDs%s: the member was restored or replaced, or the file mixes logs", s.name, byWriter(w))
		case w.all.hasUnnamed:
			r.addRoutineNote("%s contains lines from several nodes%s; they were attributed by sender and recipient (hint: pass one log per node, "+
				"or prefix each line, to avoid ambiguity)", s.name, byWriter(w))
		}
		merged = res.node == 0
	}

	switch {
	case in.Unknown > 0 && merged:
		add("%s of %s could not be attributed to a node; skipped", count(in.Unknown, "event"), s.name)
	case s.held != nil && in.Events == 1: // the panic that ends a test's output, which has no file to label
	case in.Unknown-s.orphans > 0:
		add("%s of %s %s no node (hint: label it, as in 2=%s)",
			count(in.Unknown-s.orphans, "event"), s.name, verb(in.Unknown-s.orphans, "names", "name"), s.name)
	}

	if s.orphans > 0 && !merged {
		add("%s of %s %s no group and had no group header; skipped", count(s.orphans, "line"), s.name, verb(s.orphans, "names", "name"))
	}
	if s.undirected > 0 {
		add("%s of %s %s not marked as sent or received, and the log does not identify its node; skipped (hint: label it, as in 2=%s)",
			count(s.undirected, "message"), s.name, verb(s.undirected, "is", "are"), s.name)
	}
	if s.dayOrder == stamp.AmbiguousOrder && s.stamped > 0 {
		add("%s has dates such as 05/06/2024, which are ambiguous; month first was assumed", s.name)
	}

	switch s.damage {
	case CutEnds:
		add("lines of %s are truncated at the end (hint: %s)", s.name, wholeLinesHint)
	case CutStarts:
		add("lines of %s are truncated at the start (hint: %s)", s.name, wholeLinesHint)
	}

	if s.erased > 0 {
		add("%s: %s of raftdiag's own output skipped", s.name, count(s.erased, "line"))
	}
	if s.capped > 0 {
		add("%s: %s longer than %d KiB; only the beginning was read", s.name, count(s.capped, "line"), maxLine>>10)
	}

	if res.calendar.LatestWithYear == model.NoStamp && s.yearless > 0 && s.stamped > 0 {
		switch {
		case s.written().IsZero():
			r.addRoutineNote("%s has no year in its timestamps; %d was assumed", s.name, stamp.UnknownYear)
		default:
			r.addRoutineNote("%s has incomplete dates; the missing part was taken from the file's time, %s",
				s.name, s.written().UTC().Format("2006-01-02"))
		}
	}

	if s.coverage != nil && s.coverage.countDoubtful(s.system()) > s.events && !r.isVerified(s) {
		add("%s: %s with Raft terms %s not recognised%s (hint: raftdiag formats %s lists them)", s.name, count(s.coverage.Missed, "line"),
			verb(s.coverage.Missed, "is", "are"), s.quoteCommonShape(), shell.Files(s.name))
		r.UnreadNotes = append(r.UnreadNotes, r.Notes[len(r.Notes)-1])
	}
	if s.stamped == 0 && (s.held == nil || len(s.outputs) == 0) { // a data directory has no time
		add("no timestamps were recognised in %s, so its events are undated", s.name)
	}
	if !first {
		return
	}

	for _, w := range writers {
		if w.all.merged || len(w.all.nodes()) > 1 {
			continue
		}

		reported := map[model.NodeID]bool{}
		for _, group := range slices.Sorted(maps.Keys(w.idents)) {
			id := w.idents[group]
			if id.self == 0 || reported[id.self] {
				continue
			}

			reported[id.self] = true
			by, how := r.nodeByName(s, w.name)
			what := s.name
			if how == "prefix" {
				what = "the prefix " + w.name + " of " + s.name
			}
			if res.node != 0 {
				by, how, what = res.node, "label", "the label of "+s.name
			}

			// Compose appends the number of the replica to the name of a service, as in kv2-1.
			isReplicaNumber := how == "prefix" && numberIn(strings.TrimSuffix(w.name, "-1")) == id.self
			isNamed := how != "label" && res.reading != nil && res.reading.NameOf(id.self) != "" // so the number only counts the logs
			if by != 0 && by != id.self && !isReplicaNumber && !isNamed {
				self := cmp.Or(id.selfName, id.self.String())
				if how == "label" {
					add("%s indicates node %s, but its messages are sent as node %s; the label takes precedence "+
						"(hint: check that it is on the right file)", what, by, self)
				} else {
					add("%s suggests node %s, but its messages are sent as node %s; the messages take precedence", what, by, self)
				}
			}
		}
	}
}

func byWriter(w *writer) string {
	if w.name == "" {
		return ""
	}
	return " under the one name " + w.name
}

func sortedWriters(res *resolver) []*writer {
	var out []*writer
	for _, all := range res.writers {
		out = append(out, all.list[0])
	}
	slices.SortFunc(out, func(a, b *writer) int { return strings.Compare(a.name, b.name) })
	return out
}

// A disjointNote warns that two inputs do not overlap in time.
type disjointNote struct {
	text    string
	sources [2]string
}

// DoubtsTimeOf reports whether note is the warning that source does not overlap in time with another input.
func (r *Result) DoubtsTimeOf(note, source string) bool {
	return slices.ContainsFunc(r.disjoint, func(n disjointNote) bool { return n.text == note && slices.Contains(n.sources[:], source) })
}

// noteDisjointTimes points out logs whose times have nothing in common with the
// others'. The files of one stream follow one another and are not compared.
func (r *Result) noteDisjointTimes(all []*source) {
	type times struct {
		name        string
		first, last model.Stamp
	}

	var list []times
	at := map[*resolver]int{}
	for _, s := range all {
		res := r.streams[s]
		hasTimes := res != nil && s.stamped > 0 && s.segment == nil       // the reader of a ring relates its times
		if !hasTimes || r.IsLeftOut(s.name) || logpath.IsOfHost(s.name) { // a host seldom logs about Raft
			continue
		}
		i, ok := at[res]
		if !ok {
			i = len(list)
			at[res] = i
			list = append(list, times{s.name, s.first, s.last})
		}
		list[i].first, list[i].last = min(list[i].first, s.first), max(list[i].last, s.last)

		// An idle node logs nothing about Raft, while its other lines go on.
		if !isZoneOffset(time.Duration(s.lastOther - s.last)) {
			list[i].last = max(list[i].last, s.lastOther)
		}
	}

	// The order of the inputs does not matter.
	slices.SortFunc(list, func(a, b times) int { return cmp.Or(cmp.Compare(a.first, b.first), strings.Compare(a.name, b.name)) })
	reported := 0
	for i, a := range list {
		alone, near := len(list) > 1, times{}
		for j, b := range list {
			if i == j {
				continue
			}
			const printed = model.Stamp(time.Second) // the note has no finer times, and a node may crash before its peer starts
			if a.first/printed <= b.last/printed && b.first/printed <= a.last/printed {
				alone = false
				break
			}
			if near.name == "" {
				near = b
			}
		}

		if !alone || i == 1 && reported > 0 { // the first note names the first two
			continue
		}

		reported++
		if reported > 5 {
			continue
		}

		note := fmt.Sprintf("the recognised times of %s (%s) and %s (%s) do not overlap "+
			"(hint: check that they cover the same incident and that the clocks are correct)",
			a.name, formatTimeRange(a.first, a.last), near.name, formatTimeRange(near.first, near.last))
		r.Notes, r.disjoint = append(r.Notes, note), append(r.disjoint, disjointNote{note, [2]string{a.name, near.name}})
	}

	if reported > 5 {
		r.Notes = append(r.Notes, fmt.Sprintf("%d more inputs do not overlap in time with the others", reported-5))
	}
}
