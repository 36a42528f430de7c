// Package pace decides when growing logs are diagnosed again, for watch and for a pipe on a terminal.
//
// A diagnosis is followed by a pause, which keeps the CPU time below a fifth of a core. With a full buffer, that pause is seconds
// long. So most of it goes to previews, and a preview that shows a change ends the pause. A preview is a diagnosis of the newest
// lines alone. It is never shown: it only decides when the whole buffer is diagnosed.
package pace

import (
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/model"
)

// PreviewShare is the part of each log that a preview reads, as a divisor.
const PreviewShare = 16

// These are pauses, as multiples of the cost of what precedes them.
const (
	shortPause = 4  // after a diagnosis, if no previews follow
	longPause  = 12 // after a preview, and after a diagnosis that previews follow
)

const (
	minGap        = time.Second // between diagnoses
	minPreviewGap = 400 * time.Millisecond
)

// A Schedule says when the buffer is diagnosed or previewed next. The zero value has a diagnosis due.
type Schedule struct {
	due        time.Time // of the next diagnosis, if no preview shows a change
	earliest   time.Time // of that diagnosis, if one does
	previewDue time.Time // zero if no previews precede that diagnosis

	outline      outline   // of the newest lines, as last seen
	hasPreviewed bool      // since the last diagnosis
	changedAt    time.Time // when the preview began that showed a change; zero if none has since the last diagnosis
}

// IsDiagnosisDue reports whether the whole buffer may be diagnosed now.
func (s *Schedule) IsDiagnosisDue(now time.Time) bool {
	if s.changedAt.IsZero() {
		return now.After(s.due)
	}
	return now.After(s.earliest)
}

// IsPreviewDue reports whether the newest lines may be previewed now.
func (s *Schedule) IsPreviewDue(now time.Time) bool {
	return !s.previewDue.IsZero() && s.changedAt.IsZero() && now.After(s.previewDue)
}

// FirstSeen returns since when the findings of a diagnosis that ends now have been in the logs, as far as that is known.
func (s *Schedule) FirstSeen(now time.Time) time.Time {
	if s.changedAt.IsZero() {
		return now
	}
	return s.changedAt
}

// NoteDiagnosis starts the pause after a diagnosis. r may be nil. mayPreview says whether previews can stand in for the next diagnoses.
func (s *Schedule) NoteDiagnosis(r *model.Report, c Cost, mayPreview bool, now time.Time) {
	// A few lines may show less than all, so a preview is compared with a diagnosis only if there is no recent preview.
	if !s.hasPreviewed {
		s.outline = outlineOf(r)
	}

	// A preview that changes all the time must not take up a core.
	s.earliest = now
	if wasEarly := !s.changedAt.IsZero(); wasEarly {
		s.earliest = now.Add(c.pause(shortPause, minGap))
	}

	s.due, s.previewDue = now.Add(c.pause(shortPause, minGap)), time.Time{}
	if long := c.pause(longPause, minGap); mayPreview && long > minGap {
		s.due, s.previewDue = now.Add(long), now
	}
	s.hasPreviewed, s.changedAt = false, time.Time{}
}

// NotePreview starts the pause after a preview. r may be nil.
func (s *Schedule) NotePreview(r *model.Report, c Cost, now time.Time) {
	// A stall is undecided until its patience has passed, and a diagnosis before that would only delay the one that shows it.
	if o := outlineOf(r); o != s.outline && o.state != model.Open {
		s.outline, s.changedAt = o, c.At
	}
	s.hasPreviewed, s.previewDue = true, now.Add(c.pause(longPause, minPreviewGap))
}

// An outline is what a report says about the end of its logs, without any count or time. It is zero for an all-clear.
type outline struct {
	state               model.AnswerState
	group, point, nodes string
}

func outlineOf(r *model.Report) outline {
	if r == nil || r.Answer == nil || answer.IsAllClear(r.Answer) {
		return outline{}
	}

	a := r.Answer
	o := outline{state: a.State, group: a.Group, nodes: strings.Join(a.Nodes, " ")}
	if a.FailurePoint != nil {
		o.point = *a.FailurePoint
	}
	return o
}
