package journal

import (
	"path/filepath"
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

const traceSuffix = ".trace"

// TraceOf returns the folder to which a traced node records.
func TraceOf(dir, node string) string { return filepath.Join(dir, node+traceSuffix) }

// ListSegments returns the files of a node's recording, if it has one.
func ListSegments(dir, node string) []string { return listSegments(Disk, dir, node) }

func listSegments(files Files, dir, node string) (paths []string) {
	for _, path := range files.List(TraceOf(dir, node)) {
		isSegment, _ := filepath.Match("calls-*.jsonl*", filepath.Base(path)) // the pattern is valid
		isMark := strings.Contains(filepath.Base(path), ".failed")            // an empty file of the recorder
		if isSegment && !isMark {
			paths = append(paths, path)
		}
	}
	return paths
}

// LogBeside returns the log of the node that has recorded a file, or else the path itself.
func LogBeside(path string) string {
	if stem, isTrace := strings.CutSuffix(filepath.Dir(path), traceSuffix); isTrace {
		return LogOf(filepath.Dir(stem), filepath.Base(stem))
	}
	return path
}

// PreferTrace returns the function that takes the events of a file of a run, and passes them on to next. If the file is the log of a
// node that has a trace, only its crashes and errors are passed on: its other lines would show each message a second time.
func PreferTrace(path string, next func(*model.Event)) func(*model.Event) {
	return preferTrace(Disk, path, next)
}

// PreferTrace is the function of that name for the files among which the journal was found.
func (j *Journal) PreferTrace(path string, next func(*model.Event)) func(*model.Event) {
	return preferTrace(j.files, path, next)
}

func preferTrace(files Files, path string, next func(*model.Event)) func(*model.Event) {
	if LogBeside(path) != path || len(listSegments(files, filepath.Dir(path), NodeOf(path))) == 0 {
		return next
	}

	return func(e *model.Event) {
		if e.Kind == model.Panicked || e.Kind == model.SymptomSeen {
			next(e)
		}
	}
}
