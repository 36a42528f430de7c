package journal

import (
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/raftdiag/raftdiag"
)

const traceSuffix = ".trace"

// TraceOf returns the folder to which a traced node records.
func TraceOf(dir, node string) string { return filepath.Join(dir, node+traceSuffix) }

// ListSegments returns the files of a node's recording, if it has one.
func ListSegments(dir, node string) (paths []string) {
	folder := TraceOf(dir, node)
	names, _ := fs.Glob(os.DirFS(folder), "calls-*.jsonl*") // the pattern is valid
	for _, name := range names {
		if !strings.HasSuffix(name, ".failed") { // an empty mark of the recorder
			paths = append(paths, filepath.Join(folder, name))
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
func PreferTrace(path string, next func(*raftdiag.Event)) func(*raftdiag.Event) {
	if LogBeside(path) != path || len(ListSegments(filepath.Dir(path), NodeOf(path))) == 0 {
		return next
	}

	return func(e *raftdiag.Event) {
		if e.Kind == raftdiag.Panicked || e.Kind == raftdiag.SymptomSeen {
			next(e)
		}
	}
}
