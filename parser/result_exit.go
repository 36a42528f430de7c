package parser

import (
	"bytes"
	"cmp"
	"regexp"
	"slices"

	"github.com/raftdiag/raftdiag/internal/catalog/errclass"
	"github.com/raftdiag/raftdiag/model"
)

// exitLines is how many lines at the end of an output are searched for the reason of its end. A compiler prints several errors, each
// with its source.
const exitLines = 200

var (
	// compilerError matches the errors of Go's compiler, of rustc, and of those that follow the form of gcc and javac.
	compilerError = regexp.MustCompile(`^\S+\.go:\d+:\d+: |^error(?:\[E\d+\])?: |^\S+\.\w+:\d+(?::\d+)?: (?:fatal )?error: `)
	// failedRun is what go run prints after the program's last line. An interrupt has another status, or a signal.
	failedRun = regexp.MustCompile(`^exit status [12]$`)
	// lastWords matches the end of a Python traceback, and a shell that cannot start a program.
	lastWords = regexp.MustCompile(`^(?:\w+\.)*\w*(?:Error|Exception): |^(?:ba|da|z)?sh: `)
)

// fatalTroubles are the errors after which a server does not run, whichever program logs them.
var fatalTroubles = []model.Trouble{model.PortInUse, model.AddressNotLocal, model.OutOfMemory}

// FindExit returns the number of the line that says why a program, or its build, has failed, or 0. Such a line usually has no level,
// and no rule reads it. A crash is left to [Result.LastCrash]. A file is only read again if it has a sign of an exit.
func (r *Result) FindExit(source string) (found int64) {
	s := r.sources[source]
	if s == nil || s.isBinary() || source != "-" && !s.ending.HasExit {
		return 0
	}

	p := r.formats.reader()
	var reason, firstCompiled int64 // reason is the line before, if it can be one
	var lastThrown int64
	r.reread(s, max(s.lines-exitLines, 0)+1, func(line int64, raw []byte) bool {
		raw = bytes.TrimSpace(raw)
		level := p.openRecord(raw).Level
		mayBeReason := len(raw) > 0 && !testSummary.Match(raw) && !stackFrame.Match(raw) &&
			(level >= model.Error || level == model.UnknownLevel && raw[0] != '{')

		switch {
		case compilerError.Match(raw):
			firstCompiled = cmp.Or(firstCompiled, line) // the others may follow from it
		case failedRun.Match(raw):
			found = cmp.Or(found, reason)
		case bytes.HasPrefix(raw, []byte("Node.js v")):
			found = cmp.Or(lastThrown, found)
		case line == s.lines && (level == model.Fatal || lastWords.Match(raw)),
			mayBeReason && slices.Contains(fatalTroubles, errclass.Trouble(string(raw))):
			found = line
		case lastWords.Match(raw):
			lastThrown = line
		}

		reason = 0
		if mayBeReason {
			reason = line
		}
		return true
	})

	if found = cmp.Or(firstCompiled, found); found == 0 {
		return 0
	}
	return s.originalLine(found)
}
