// Package pace decides when growing logs are diagnosed again, for watch and for a pipe on a terminal.
//
// A diagnosis is followed by a pause, which keeps the CPU time below a fifth of a core. With a full buffer, that pause is seconds
// long, and the updates in it come from previews. A preview is a diagnosis of the newest lines alone. If it shows a change, it ends
// the pause. If it confirms the last diagnosis, it brings the nodes' progress up to date. No change is announced from it.
//
// A healthy cluster that previews confirm needs the whole buffer only for what they are too short to show, such as two commits of
// one index that are far apart. So its pause is longer.
package pace

import (
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/model"
)

// PreviewShare is the part of each log that a preview reads, as a divisor.
const PreviewShare = 16

// These are pauses, as multiples of the cost of what precedes them.
const (
	shortPause   = 4  // after a diagnosis, if no previews follow
	longPause    = 12 // after a preview, and after a diagnosis that previews follow
	healthyPause = 60 // after an all-clear, while previews confirm it
)

const (
	mostUndecided = 5 * time.Second  // that an undecided preview waits for one that decides
	maxHealthyGap = 30 * time.Second // unless longPause is longer
	minGap        = time.Second      // between diagnoses
	minPreviewGap = 400 * time.Millisecond
)

// A Schedule says when the buffer is diagnosed or previewed next. The zero value has a diagnosis due.
type Schedule struct {
	due          time.Time // of the next diagnosis, if no preview shows a change
	dueIfHealthy time.Time // replaces due while previews confirm an all-clear; zero after any other answer
	earliest     time.Time // of that diagnosis, if a preview shows a change
	previewDue   time.Time // zero if no previews precede that diagnosis

	arrived, diagnosed, held int64 // bytes: so far, by the last diagnosis, and in the buffer

	report       *model.Report // of the last diagnosis; may be nil
	outline      outline       // of the newest lines, as last seen
	hasPreviewed bool          // since the last diagnosis
	isDoubted    bool          // one of those previews has not confirmed it
	changedAt    time.Time     // when the preview began that showed a change; zero if none has since the last diagnosis
}

// NoteBytes takes how many bytes have arrived so far, and how many of them the buffer holds. Call it before IsDiagnosisDue.
func (s *Schedule) NoteBytes(arrived, held int64) { s.arrived, s.held = arrived, held }

// IsDiagnosisDue reports whether the whole buffer may be diagnosed now.
func (s *Schedule) IsDiagnosisDue(now time.Time) bool {
	if !s.changedAt.IsZero() {
		return now.After(s.earliest)
	}

	// No line may leave the buffer before it has been diagnosed together with older ones.
	isHalfNew := s.arrived-s.diagnosed >= s.held/2
	mayWait := s.hasPreviewed && !isHalfNew && !now.After(s.dueIfHealthy)
	return now.After(s.due) && !mayWait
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

	s.dueIfHealthy = time.Time{}
	if r != nil && r.Answer != nil && answer.IsAllClear(r.Answer) {
		s.dueIfHealthy = now.Add(min(c.pause(healthyPause, minGap), maxHealthyGap))
	}

	s.report, s.diagnosed = r, s.arrived
	s.hasPreviewed, s.isDoubted, s.changedAt = false, false, time.Time{}
}

// NotePreview starts the pause after a preview, and reports whether it confirms the last diagnosis. r may be nil.
func (s *Schedule) NotePreview(r *model.Report, c Cost, now time.Time) (isConfirmed bool) {
	s.hasPreviewed, s.previewDue = true, now.Add(c.pause(longPause, minPreviewGap))
	s.isDoubted = s.isDoubted || !confirms(r, s.report)

	// A stall is undecided until its patience has passed, and a diagnosis before that would only delay the one that shows it.
	switch o := outlineOf(r); {
	case o.state == model.Open:
		s.shortenHealthyPause(s.previewDue.Add(mostUndecided))
	case o != s.outline:
		s.outline, s.changedAt = o, c.At
	case s.isDoubted:
		s.shortenHealthyPause(now)
	}
	return !s.isDoubted
}

func (s *Schedule) shortenHealthyPause(end time.Time) {
	if end.Before(s.dueIfHealthy) {
		s.dueIfHealthy = end
	}
}
