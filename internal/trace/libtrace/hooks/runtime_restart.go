//go:build ignore

// This file takes over the segments that earlier processes of a node have recorded, so that all share one size limit.
// It uses package os, so the runtime's lock must not be held.

package hooks

import (
	"os"
	"regexp"
	"strconv"
	"strings"
	"time"
)

// raftdiagStableRun is how long a process must have run for its end to be a new failure, and not part of a crash loop.
const raftdiagStableRun = time.Hour

// A raftdiagRun is the segments of an earlier process.
type raftdiagRun struct {
	name     string
	segments map[uint64]*raftdiagSegment
	last     uint64
	lasted   time.Duration
}

// raftdiagInherit returns the oldest segment of a node in the folder of the recording, or nil.
func raftdiagInherit(id uint64) (oldest *raftdiagSegment, err error) {
	entries, err := os.ReadDir(raftdiagRecordDir)
	if cause, ok := err.(*os.PathError); ok {
		return nil, cause.Err
	}

	ownName := regexp.MustCompile(`^` + regexp.QuoteMeta(raftdiagStem(id)) + `((\d+)-\d+)-(\d+)\` + raftdiagExtension + `$`)
	var runs []*raftdiagRun
	link := &oldest
	for _, e := range entries {
		parts := ownName.FindStringSubmatch(e.Name())
		info, err := e.Info()
		if parts == nil || err != nil || !info.Mode().IsRegular() {
			continue
		}
		s := &raftdiagSegment{path: raftdiagRecordDir + "/" + e.Name(), size: info.Size()}
		*link = s
		link = &s.next

		if len(runs) == 0 || runs[len(runs)-1].name != parts[1] {
			runs = append(runs, &raftdiagRun{name: parts[1], segments: map[uint64]*raftdiagSegment{}})
		}
		r := runs[len(runs)-1]
		started, _ := strconv.ParseInt(parts[2], 10, 64) // both are digits
		r.last, _ = strconv.ParseUint(parts[3], 10, 64)
		r.segments[r.last] = s
		r.lasted = info.ModTime().Sub(time.Unix(0, started))
	}

	raftdiagKeepFirstFailure(runs)
	return oldest, err
}

// raftdiagKeepFirstFailure keeps the end of the last stable run, or else of the oldest. That one may have been killed on purpose, as
// for an upgrade, so the first crash after it is kept too.
func raftdiagKeepFirstFailure(runs []*raftdiagRun) {
	first := 0
	for i, r := range runs {
		if r.lasted >= raftdiagStableRun {
			first = i
		}
	}
	runs = runs[first:]

	for i, r := range runs {
		waitingIn, isStopped := r.readEnd()

		// A program may stop its node on the way to a crash, which only further restarts show.
		startsLoop := i == 0 && len(runs) > 1
		if isStopped && !startsLoop {
			continue
		}

		for number, s := range r.segments {
			s.hasFailure = raftdiagIsNear(number, r.last) || raftdiagIsNear(number, waitingIn)
		}
		if i > 0 {
			return
		}
	}
}

// readEnd returns the segment in which the run's last wait began, and whether it stopped its node without being stuck.
func (r *raftdiagRun) readEnd() (waitingIn uint64, isStopped bool) {
	s := r.segments[r.last]
	f, err := os.Open(s.path)
	if err != nil {
		return 0, false
	}
	defer f.Close()

	b := make([]byte, raftdiagBlock)
	n, _ := f.Read(b) // what cannot be read counts as a crash
	_, number, _ := strings.Cut(string(b[:n]), `"waiting_in":`)
	number, _, _ = strings.Cut(number, "}")
	waitingIn, _ = strconv.ParseUint(number, 10, 64)

	// Under load, some write is in flight at the start of each segment.
	isStuck := waitingIn != 0 && waitingIn+1 < r.last
	n, _ = f.ReadAt(b, s.size-int64(n))
	end := string(b[:n])
	return waitingIn, !isStuck && strings.Contains(end, `"op":"drop"`) && !strings.Contains(end, `"panic`)
}
