package hypotheses

import (
	"path/filepath"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// judgeFatalLines adds a result for a server's log that ends in a fatal error, although no rule recognises any of its
// lines. The conditions cover the other logs. With several groups, nothing shows which one the process belongs to.
func judgeFatalLines(groups []model.Group, ends check.Endings, unknown []*timeline.Speaker, o Options) {
	if len(groups) != 1 || o.Text == nil {
		return
	}

	for _, sp := range unknown {
		for i := range sp.Seen {
			if s := &sp.Seen[i]; endsProcess(sp, s, o) {
				ends[groups[0].Group] = append(ends[groups[0].Group], claimFatalLine(s, o.Text(s.LastPos)))
				return
			}
		}
	}
}

// endsProcess reports whether a log ends with a line at level fatal, or with the bare "Error: " that Rust and Go
// programs print when they exit. A crash handler may log for a moment longer.
func endsProcess(sp *timeline.Speaker, s *timeline.Sighting, o Options) bool {
	if len(sp.Spans) == 0 {
		return false
	}
	end := sp.Spans[len(sp.Spans)-1]
	if s.Symptom.Sign == model.Died {
		return time.Duration(end.To-s.Until) < time.Second
	}
	isLast := s.LastPos.Source == end.ToPos.Source && s.LastPos.Line >= end.ToPos.Line
	return isLast && strings.HasPrefix(o.Text(s.LastPos), "Error: ")
}

func claimFatalLine(s *timeline.Sighting, text string) *check.Result {
	says := "The process that wrote " + filepath.Base(s.LastPos.Source) + " exited with an error"
	symptom := check.NewSymptom(model.Down, model.ObservedBasis, says+".", nil,
		[]model.Quote{{Source: s.LastPos.Source, Line: s.LastPos.Line, Text: text}})
	found := model.Findings{Symptom: symptom, Limits: []string{"These logs do not show whether the other members have a leader."}}

	// Only the operating system's errors mean the same in every program.
	switch class := s.Symptom.Trouble; class {
	case model.PortInUse, model.AddressNotLocal, model.DiskFull, model.OutOfMemory:
		x := ExplainError(class)
		cause := check.NewCause(x.Cause, model.ObservedBasis, x.Means, nil, symptom.Lines)
		cause.Certainty, cause.Steps = model.Likely, []model.AnswerStep{{Says: x.Step, Run: x.Run}}
		found.Cause = cause
	default:
		symptom.Steps = []model.AnswerStep{{Run: []string{},
			Says: "Read this error and the lines before it. Back up the data directory before any repair."}}
	}
	return check.NewClaim(check.FatalLine, says, found)
}
