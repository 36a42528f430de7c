package parser

import (
	"fmt"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/logpath"
)

// Unread is how many lines about Raft of a source were not understood, if they are so
// many that the rest does not show whether all is well, else 0: more lines than events
// were read, or more than a few events of our own. Those are facts each, and a capture
// that was cut leaves one of them behind, no more.
func (r *Result) Unread(source string) int64 {
	const few, share = 3, 100
	s := r.sources[source]
	if s == nil {
		return 0
	}
	lost := s.garbled
	if s.coverage != nil && s.events > 0 { // without an event, it may be the log of anything
		lost += s.coverage.countDoubtful(s.system())
	}
	if lost > s.events || s.lostEvents >= few && s.lostEvents*share >= s.events {
		return lost
	}
	return 0
}

// countDoubtful returns how many of the missed lines may tell of a fault. A system
// that has a pack logs its faults as warnings or errors, or in lines that the pack knows.
func (c *Coverage) countDoubtful(system raftdiag.System) int64 {
	if system == raftdiag.UnknownSystem {
		return c.Missed
	}
	return c.Missed - c.calm
}

// FailedStart returns the number of a source's last line, if that reports a failure and the source has no line
// about Raft although it is named like the log of a server. Otherwise it returns 0.
func (r *Result) FailedStart(source string) int64 {
	s := r.sources[source]
	if s == nil || s.coverage == nil || s.coverage.LastError == 0 || r.hasEvents(s) {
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
	return s.place(s.coverage.LastError)
}

// Incomplete returns the logs about Raft, and the archives, that could not be read to
// their end.
func (r *Result) Incomplete() []string {
	var names []string
	for _, in := range r.Inputs {
		if in.Error != nil && in.Events > 0 {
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

// isBinary reports whether the source is data and no text.
func (s *source) isBinary() bool { return s.events == 0 && s.binary*20 > min(s.sniffed, 8192) }
