package owed

import (
	"cmp"
	"regexp"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/recent"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/rules"
	"github.com/raftdiag/raftdiag/internal/catalog/errclass"
	"github.com/raftdiag/raftdiag/internal/catalog/rule"
	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/internal/input/crash"
	"github.com/raftdiag/raftdiag/model"
)

// A program's own error often names the bug. It counts if it begins with the symptom, so only the lines around that start are read:
//
//	received message node=2 type=AppendEntries entries=1
//	error: unhandled rejection: TypeError: Cannot read properties of undefined
//	    at applyCommitted (/app/raft.js:212:71)

// An ownError is a line that no rule reads, and that reports an error.
type ownError struct {
	line      model.Quote
	count     int          // of its shape, among the lines that were read
	follows   *recent.Line // the last event before it in its file, or nil
	isCrash   bool         // an exception or a panic that nothing handled
	isHandled bool         // a panic from which a handler recovered
	isLast    bool         // the log of a dead node ends with it
	isOlder   bool         // it was also logged long before the symptom
	isOnPath  bool         // it repeats on the node at which writes stop
	node      model.NodeID // 0 if several nodes log to its file
	crash.Stack
}

// errorWindow is how many lines are read after the start of the symptom, and before it to tell new errors from routine ones.
const errorWindow = 300

// findOwnError returns the error that begins with a symptom, or nil. f is the finding that explains it, and may be nil.
func (j *Judge) findOwnError(s *rules.Symptom, f *rules.Finding) (best *ownError) {
	if j.options.Text == nil {
		return nil
	}

	for _, file := range listFiles(s) {
		found := j.scanErrors(s, file)
		if found == nil || !found.isCrash {
			found = cmp.Or(j.findLastWords(s, file.writer), found)
		}
		if found == nil || !j.checkOnset(found, file) {
			continue
		}

		found.node = file.writer
		found.isOnPath = found.count >= repeated && classify(found.line.Text) >= anError && stopsWrites(s, found.node)
		if found.isHandled && found.count >= repeated && found.follows != nil {
			// The handlers of a node that is not at fault, and a single panic, may be about anything.
			n := found.follows.Node
			isAtFault := slices.Contains(s.Followers, n) && (f == nil || slices.Contains(f.Nodes, n))
			found.isCrash = found.isCrash || isAtFault
		}
		if found.reachesSymptom(s, f) && (best == nil || found.outranks(best)) {
			best = found
		}
	}

	// A single line at error level may be about anything.
	if best != nil && f == nil && best.rank() == singleError {
		return nil
	}
	return best
}

// explainByErrors returns an explanation that rests only on the program's own errors, or nil. It serves the logs of a library's helper,
// whose rules the checks of that library test. Those of a Ready loop also read its crashes and its other errors. e may be nil.
func (j *Judge) explainByErrors(e *model.Episode) (x *model.Explanation, says string) {
	if e == nil || j.options.Test != model.NoTest {
		return nil, ""
	}

	// With several groups, an error may be about another. The screen still quotes the crash with which a log ends.
	hasOwnChecks := j.shows.IsOnReadyLibrary()
	if hasOwnChecks && j.t.Group != "" {
		return nil, ""
	}

	s := j.newSymptom(e, nil)
	if !hasOwnChecks {
		if c := s.Test(rules.Panic); c != nil {
			return j.explainCrash(c, s)
		}
	}

	switch own := j.findOwnError(s, nil); {
	case own != nil && own.rank() >= lastWords:
		return &model.Explanation{Errors: own.quote()}, ""
	case own != nil && own.isOnPath && !hasOwnChecks:
		return &model.Explanation{Errors: own.quote(), NextStep: own.advise(s)}, ""
	}
	return nil, ""
}

// reachesSymptom reports whether more than its time ties an error to a symptom. A warning counts only on a node that the symptom is
// about, since the others rightly warn of that node. f may be nil.
func (e *ownError) reachesSymptom(s *rules.Symptom, f *rules.Finding) bool {
	isBlamed := f != nil && slices.Contains(f.Nodes, e.node)
	mayBeInvolved := e.node == 0 || s.Tenure == nil || isBlamed || stopsWrites(s, e.node)
	return mayBeInvolved || e.rank() >= errorOnPath || classify(e.line.Text) >= anError
}

// stopsWrites reports whether the step at which writes stop is one of a node's.
func stopsWrites(s *rules.Symptom, n model.NodeID) bool {
	if s.Tenure != nil && n == s.Tenure.Leader {
		return s.Steps&(rules.Appended|rules.Sent|rules.Committed) != 0
	}
	return slices.Contains(s.Followers, n) && s.Steps&(rules.Answered|rules.Counted|rules.Applied) != 0
}

// advise returns the next step for an error on the failing path.
func (e *ownError) advise(s *rules.Symptom) string {
	node := say.ID(s, e.node)
	if s.IsOnLibrary {
		return say.Format("Find where the quoted error arises on node {}. If the library logs it, look at what your code returns to it.", node)
	}
	return say.Format("Find where the quoted error arises on node {}.", node)
}

// The ranks of errors, by how much they say.
const (
	singleError = iota
	repeatedError
	errorOnPath
	lastWords
	uncaughtError
)

func (e *ownError) rank() int {
	switch {
	case e.isCrash:
		return uncaughtError
	case e.isLast:
		return lastWords
	case e.isOnPath:
		return errorOnPath
	case e.count >= repeated:
		return repeatedError
	}
	return singleError
}

// outranks prefers the earlier of two errors of one rank, since the later one may be its consequence.
func (e *ownError) outranks(other *ownError) bool {
	if e.rank() != other.rank() || e.follows == nil || other.follows == nil {
		return e.rank() > other.rank()
	}
	return e.follows.At < other.follows.At
}

func (j *Judge) readerOf(source string) func(int64) string {
	return func(line int64) string { return j.options.Text(model.Position{Source: source, Line: line}) }
}

var failure = regexp.MustCompile(`(?i)\b(?:fail|fatal|error|cannot|can't|could not|unable|invalid|corrupt|unexpected)`)

// findLastWords returns the failure with which the log of a dead node ends, as Go's log.Fatal prints it without a level, or nil.
func (j *Judge) findLastWords(s *rules.Symptom, n model.NodeID) *ownError {
	const mostLines = 10 // after its last statement; a node that logs more has outlived it

	last := s.Of(n).Last()
	if last == nil || s.Runs(n) || last.Kind == model.Stopped || last.Kind == model.Panicked {
		return nil
	}

	end := last.Proof.Lane.End().Position()
	read, q := j.readerOf(end.Source), model.Quote{Source: end.Source}
	for line := end.Line + 1; line <= end.Line+mostLines; line++ {
		if text := read(line); text != "" {
			q.Line, q.Text = line, text
		}
	}
	if q.Line == end.Line+mostLines || !failure.MatchString(q.Text) || errclass.IsAboutNetwork(q.Text) {
		return nil
	}

	// A node does not die of an error that it has survived in the same run.
	shape, start := shapeOf(q.Text), s.Run(n)[0].Proof.Position().Line
	for line := max(start, q.Line-errorWindow); line < q.Line; line++ {
		if shapeOf(read(line)) == shape {
			return nil
		}
	}
	return &ownError{line: q, count: 1, follows: last, isLast: true}
}

// stopsSending reports whether a node has messages to send after a line, and sends none. last may be nil.
func stopsSending(s *rules.Symptom, last *recent.Line) bool {
	if last == nil {
		return false
	}

	later := s.Of(last.Node).After(last)
	callsForMessage := func(l *recent.Line) bool {
		isRequest := l.Kind == model.Received && !l.Type.IsResponse()
		return l.At < s.Due() && (isRequest || l.Kind == model.Proposed)
	}
	return s.Facts.Has(stage.Sends) && len(later.Sent()) == 0 && slices.ContainsFunc(later, callsForMessage)
}

// isInPlaceOfSend reports whether a leader that sends to no peer logs an error without the words of a failed call. That it mentions a
// message then does not make it the error of a missing peer. last may be nil.
func isInPlaceOfSend(s *rules.Symptom, last *recent.Line, text string) bool {
	isOfLeader := last != nil && s.HasLeader() && last.Node == s.Tenure.Leader
	return isOfLeader && !hasRoutineWord(text) && stopsSending(s, last)
}

// isOfLeaderlessClient reports whether an error directly follows a client's write that has failed while nobody led, and its node runs
// on. That is the handler's way to fail for want of a leader. last may be nil.
func isOfLeaderlessClient(s *rules.Symptom, last *recent.Line) bool {
	hasFailed := last != nil && last.Kind == model.Replied && last.Text != ""
	if !hasFailed || s.HasLeader() {
		return false
	}

	wasLedSince := s.Tenure != nil && s.Tenure.Lines.Last().At >= last.At
	return !wasLedSince && s.Runs(last.Node)
}

// A logFile is a source with recent lines.
type logFile struct {
	source string
	writer model.NodeID // 0 for several
	start  int64        // the line at which the symptom begins
	lines  recent.Lines
}

// listFiles returns the sources of the recent lines, in the order of their first.
func listFiles(s *rules.Symptom) (files []*logFile) {
	bySource := map[string]*logFile{}
	var file *logFile
	for _, l := range s.All {
		at := l.Proof.Position()
		if file == nil || file.source != at.Source {
			file = bySource[at.Source]
		}
		if file == nil {
			file = &logFile{source: at.Source, writer: l.Node}
			bySource[at.Source], files = file, append(files, file)
		}

		file.lines = append(file.lines, l)
		if file.writer != l.Node {
			file.writer = 0
		}
		if l.At < s.Since-s.Grace/2 || file.start == 0 {
			file.start = at.Line
		}
	}
	return files
}

// scanErrors returns the first new crash of a file from its start on, or else its first new error.
func (j *Judge) scanErrors(s *rules.Symptom, file *logFile) (best *ownError) {
	source, start := file.source, file.start
	from, to := max(1, start-errorWindow), start+errorWindow
	events := make(recent.Lines, to-from)
	for _, l := range file.lines {
		if line := l.Proof.Position().Line; from <= line && line < to {
			events[line-from] = l
		}
	}

	readError := j.options.ReadErrors(source)

	servedUntil := findLastService(s)

	byShape := map[string]*ownError{} // nil for a routine one
	var last *recent.Line
	for line := from; line < to; line++ {
		// A symptom is only a guess at what an error means.
		if e := events[line-from]; e != nil && e.Kind != model.SymptomSeen {
			last = e

			// An error is routine if writes have committed since. A handler's panic never is, and counts if it keeps coming.
			if e.Kind == model.Committed && line < start && e.At <= servedUntil {
				for shape, known := range byShape {
					if known == nil || !known.isHandled {
						byShape[shape] = nil
					}
				}
				best = nil
			}
			continue
		}

		// This spares most lines the regular expressions, which are a hundred times slower.
		text := readError(line)
		if text == "" {
			continue
		}

		class := classify(text)
		if class == noError {
			continue
		}

		isHandled, isException, isError := class == handledPanic, class >= anException, class >= anError
		shape := shapeOf(text)
		switch known, isSeen := byShape[shape]; {
		case known != nil:
			known.count++
			if best == nil && known.count >= repeated { // a warning counts only if it keeps coming
				best = known
			}
		case !isSeen:
			found := &ownError{line: model.Quote{Source: source, Line: line, Text: text}, count: 1, follows: last}
			if isException {
				found.Stack = crash.FindStack(line, j.readerOf(source))
			}

			// The thread of one connection may end with its peer. The thread that sends to all peers must not.
			endsSender := found.EndsThread && stopsSending(s, last)

			isRoutine := !isHandled && !endsSender && isRoutineError(text) && !isInPlaceOfSend(s, last, text)
			if isRoutine || isOfLeaderlessClient(s, last) {
				continue
			}

			endsWorker := found.EndsThread && !crash.MayBeOfConnection(text)
			found.isCrash, found.isHandled = endsSender || endsWorker || isError && unhandled.MatchString(text), isHandled
			byShape[shape] = found
			if isError && (best == nil || found.isCrash && !best.isCrash) {
				best = found
			}
		}
	}
	return best
}

// findLastService returns the time up to which a commit shows that the nodes of a symptom were served. The others commit without a member
// that is stalled.
func findLastService(s *rules.Symptom) time.Duration {
	if s.IsDown || len(s.Followers) != 1 {
		return s.End
	}
	if _, by := recent.Committed(s.Of(s.Followers[0])); by != nil {
		return by.At
	}
	return 0
}

func (e *ownError) quote() []model.Quote {
	if e == nil {
		return nil
	}

	when := say.Phrase("begins with the symptom")
	if e.isLast {
		when = "its log ends with this line"
	} else if e.isOlder {
		when = "also logged before the symptom"
	}

	q := e.quoteCounted(when + ", {}")
	q.Says = cmp.Or(q.Says, string(when))
	return []model.Quote{q}
}

// quoteCounted returns the line. If it repeats, the caption is a template for how often.
func (e *ownError) quoteCounted(caption say.Phrase) model.Quote {
	q := e.line
	q.IsDecisive = true
	switch {
	case e.count == 2:
		q.Says = say.Format(caption, say.Words("at least twice"))
	case e.count > 2:
		q.Says = say.Format(caption, say.Clause("at least {} times", say.Count(e.count)))
	}
	return q
}

// blame returns the finding for a crash that no other rule explains.
func (e *ownError) blame() *rules.Finding {
	f := &rules.Finding{Count: e.count, Says: "The program logs an unhandled error as the symptom begins", Parts: []rule.Part{rules.PanicPart}}
	f.Basis = model.ObservedBasis
	f.Frame, f.Step = e.Frame, rules.StepForCrash(e.line.Text, e.Frame)
	if e.node != 0 {
		f.Nodes, f.Says = []model.NodeID{e.node}, "{Node} logs an unhandled error as the symptom begins"
		if e.EndsThread {
			f.Says = "{Node} lost a thread to an uncaught exception"
		}
	}

	if e.follows != nil {
		f.Parts = rules.PartsOfCrash(e.follows)
		f.Lines = []rules.Mark{{Line: e.follows, Says: "the last statement before the error"}}
	}
	return f
}

// quoteLastingError returns the error that a running node logs most often in its last lines, if one repeats.
func (j *Judge) quoteLastingError() []model.Quote {
	var most *ownError
	for _, l := range j.t.Lanes {
		if l.Len() == 0 || j.areStopped([]model.NodeID{l.Node}) {
			continue
		}

		end := l.End().Position()
		own := j.findCommonError(end.Source, max(1, end.Line-errorWindow), end.Line+errorWindow)
		if own != nil && own.count >= repeated && (most == nil || own.count > most.count) {
			most = own
		}
	}

	if most == nil {
		return nil
	}
	return []model.Quote{most.quoteCounted("{} at the end of its log")}
}

// findCommonError returns the first of the most frequent errors in some lines, or nil. Those of a missing peer or leader do not count.
func (j *Judge) findCommonError(source string, from, to int64) (most *ownError) {
	const mostLines = 10 * errorWindow // an error that explains a symptom begins with it, or keeps coming

	if j.options.Text == nil {
		return nil
	}

	read, byShape := j.options.ReadErrors(source), map[string]*ownError{}
	for line := from; line < min(to, from+mostLines); line++ {
		text := read(line)
		if text == "" || classify(text) < anError || isRoutineError(text) {
			continue
		}

		shape := shapeOf(text)
		own := cmp.Or(byShape[shape], &ownError{line: model.Quote{Source: source, Line: line, Text: text}})
		byShape[shape] = own
		own.count++
		if most == nil || own.count > most.count {
			most = own
		}
	}
	return most
}
