package pace

import (
	"time"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

// The newest bytes of a fast pipe are read for [IsCurrent]. No preview reads fewer.
const (
	SampleSize  = 128 << 10
	SampleEvery = time.Second
)

// mostDelay allows for a log shipper that flushes once a second, and for clocks that differ a little.
const mostDelay = 3 * time.Second

// IsCurrent reports whether a report, which may be nil, has dated lines, and all of those have just been written. That tells a busy
// cluster from a backlog, which its rate does not.
func IsCurrent(r *model.Report, now time.Time) (isCurrent bool) {
	if r == nil {
		return false
	}

	isRecent := func(stamp *string) bool { return now.Sub(phrase.ParseTime(stamp)).Abs() <= mostDelay }
	for _, in := range r.Inputs {
		if in.First == nil {
			continue
		}
		if !isRecent(in.First) || !isRecent(in.Last) {
			return false
		}
		isCurrent = true
	}
	return isCurrent
}
