package rusttrace

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/trace/calltrace"
)

// failedExtension follows the name of a trace in that of an empty file, which the hooks create after a failed write.
const failedExtension = ".failed"

// MarkGaps marks the end of each trace that a process could not write in full, and returns an error if there is one.
// Call it once, after the command has ended.
func (s *Session) MarkGaps() error {
	marks := s.files(failedExtension)
	if len(marks) == 0 {
		return nil
	}
	s.hasFailedWrite = true

	errs := []error{fmt.Errorf("a write to %s failed, so a trace is incomplete (hint: if its disk is full, set TMPDIR)", os.TempDir())}
	for _, mark := range marks {
		path := strings.TrimSuffix(mark, failedExtension)
		if filepath.Ext(path) == callsExtension {
			errs = append(errs, calltrace.MarkGap(path))
		} else {
			errs = append(errs, calltrace.ReplaceLastLine(path, cutLog(path)))
		}
	}
	return errors.Join(errs...)
}

// cutLog returns a function that gives the line which ends openraft's log at the time of its last write.
func cutLog(path string) func(string) string {
	return func(string) string {
		info, err := os.Stat(path)
		if err != nil {
			return "cut "
		}
		return "cut " + info.ModTime().UTC().Format("2006-01-02T15:04:05.000000000Z")
	}
}

// IsLogCut reports whether a part is openraft's log and lacks its end. A trace of calls says that itself.
func (s *Session) IsLogCut(p Part) bool {
	// All logs end at the first cut; see splitLogs.
	isCut := func(path string) bool { return cutLine(path) != "" }
	return filepath.Base(p.Path) == logsDir && slices.ContainsFunc(s.files(logExtension), isCut)
}
