package parser

import (
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag/internal/base/text/logpath"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
)

// Unread returns the number of unrecognised Raft lines in a source if there are too many to conclude that the cluster is
// healthy, and otherwise 0. That means more such lines than events, or more than a few garbled raftdiag events: each of
// those is a lost fact, and a truncated capture accounts for only one.
func (r *Result) Unread(source string) int64 {
	const few, share = 3, 100
	s := r.sources[source]
	if s == nil {
		return 0
	}

	// The first piece of a log may end before Raft starts, and before any line identifies the system.
	events, system := s.events, s.system()
	for _, piece := range r.listLaterPieces(s) {
		events += piece.events
		if system == model.UnknownSystem {
			system = piece.system()
		}
	}

	lost := s.garbled
	isStatusOutput := s.formats[dialect.Status] != [envelope.Count]int64{}        // its other lines are more fields
	if s.coverage != nil && s.events > 0 && !r.isVerified(s) && !isStatusOutput { // without an event, it may be the log of anything
		lost += s.coverage.countDoubtful(system)
	}
	if lost > events || s.lostEvents >= few && s.lostEvents*share >= s.events {
		return lost
	}
	return 0
}

// longLines counts the lines that are too long to be read whole, and whose beginning is no documented statement or event.
type longLines struct{ Lines, Last int64 }

// CutLines returns how many lines of a source are too long to be read, and the number of the last one.
func (r *Result) CutLines(source string) (count, last int64) {
	if s := r.sources[source]; s != nil {
		return s.lostToCap.Lines, s.lostToCap.Last
	}
	return 0, 0
}

// listLaterPieces returns the files that continue the log of a source.
func (r *Result) listLaterPieces(s *source) []*source {
	if res := r.streams[s]; res != nil {
		return res.st.sources[slices.Index(res.st.sources, s)+1:]
	}
	return nil
}

// countDoubtful returns how many of the missed lines may report a fault. A system with a pack logs its faults as warnings or
// errors, or in lines that the pack recognises.
func (c *Coverage) countDoubtful(system model.System) int64 {
	if system == model.UnknownSystem {
		return c.Missed
	}
	return c.Missed - c.Routine
}

// FailedStart returns the number of a source's last line, if that reports a failure and the source has no line
// about Raft although it is named like the log of a server. Otherwise it returns 0.
func (r *Result) FailedStart(source string) int64 {
	s := r.sources[source]
	endsInError := s != nil && s.coverage != nil && s.coverage.LastError != 0
	if !endsInError || r.hasEvents(s) {
		return 0
	}

	_, container := logpath.Container(s.name, "")
	isLikeServer := false
	for other := range r.streams {
		_, c := logpath.Container(other.name, "")
		switch {
		case other.events == 0 || c != container:
		case c != "" && logpath.Dir(other.name) == logpath.Dir(s.name) && logpath.Program(other.name) != logpath.Program(s.name):
			return 0 // another run of the container
		case c != "" || logpath.Program(other.name) == logpath.Program(s.name):
			isLikeServer = true
		}
	}

	if !isLikeServer {
		return 0
	}
	return s.originalLine(s.coverage.LastError)
}

// AddDamaged adds inputs that the caller has found, and could not read. Each needs its Error.
func (r *Result) AddDamaged(inputs ...model.Input) {
	for _, in := range inputs {
		r.Inputs, r.damaged = append(r.Inputs, in), append(r.damaged, in.Source)
	}
}

// Incomplete returns the inputs that may be logs of nodes, and could not be read to their end or at all.
func (r *Result) Incomplete() []string {
	names := slices.Clone(r.damaged)
	for _, in := range r.Inputs {
		// What is readable of a damaged file may be too little to show whose log it is.
		s := r.sources[in.Source]
		if in.Error != nil && (in.Events > 0 || s != nil && s.isDamaged) {
			names = append(names, in.Source)
		}
	}

	for _, h := range r.archives {
		if h.found.Err != nil {
			names = append(names, h.name)
		}
	}
	return names
}

// Unreadable returns the errors of the inputs that could not be read as text, or not to their end.
func (r *Result) Unreadable() []error {
	var errs []error
	for _, s := range r.all {
		if s.err != nil {
			errs = append(errs, s.err)
		} else if s.isBinary() {
			errs = append(errs, s.explainNoEvents())
		}
	}

	for _, h := range r.archives {
		if h.found.Err != nil {
			errs = append(errs, fmt.Errorf("read %s: %w", h.name, h.found.Err))
		}
	}
	return errs
}

// isBinary reports whether the source is binary data.
func (s *source) isBinary() bool { return s.events == 0 && s.binary*20 > min(s.sniffed, 8192) }
