package gotest

import (
	"bytes"
	"regexp"

	"github.com/raftdiag/raftdiag/model"
)

// These match go test's lines for the running test, a test's result and a package's result. They are not anchored, because
// the program's last line may lack its newline.
var (
	progress  = regexp.MustCompile(`^(?:\S.*)?=== (RUN|CONT|NAME|PAUSE) +(\S*)\s*$`)
	result    = regexp.MustCompile(`^(?: *|\S.*)--- (FAIL|PASS|SKIP): (\S+) \(([0-9.]+)s\)\s*$`)
	pkgResult = regexp.MustCompile(`^(ok  |FAIL|\?   )\t(\S+)`)

	// A terminal or a web page turns the tabs into spaces. The rest of the line then tells it from one of the program's.
	spacedResult = regexp.MustCompile(`^(ok|FAIL|\?) +(\S+) +(?:\d+\.\d{3}s|\(cached\)|\[(?:build failed|setup failed|no test files)\])`)
)

// matchPackageResult returns the word and the package of a package's result, or nil.
func matchPackageResult(text []byte) [][]byte {
	if m := match(pkgResult, "\t", text); m != nil {
		return m
	}
	return spacedResult.FindSubmatch(text)
}

// A plainReader reads output without -json. With -v a line announces each test. Without it
// only failed tests have a line, at their end, and claim what was printed since the last one.
type plainReader struct {
	done      []*Run  // of the packages that have ended
	t         tracker // of the current one
	named     *Run    // whose t.Log lines follow
	isVerbose bool

	hasTestPanicked bool // in its own goroutine, so the panic follows its result
}

func (p *plainReader) line(at span, text []byte) {
	t := &p.t
	if m := match(progress, "=== ", text); m != nil {
		p.progress(string(m[1]), string(m[2]))
	} else if m := match(result, "--- ", text); m != nil {
		p.named = p.ended(string(m[2]))
		t.end(p.named, string(m[1]), string(m[3]))
	} else if m := match(timedOut, " (", text); t.hasPanicked && m != nil {
		r := p.ended(string(m[1]))
		r.Outcome, t.hasTimedOut, t.hasPanicked = model.TestFailed, true, true
		t.print(at, text, r)
	} else if m := match(exited, exitPrefix, text); m != nil && !p.isVerbose && !t.hasTimedOut {
		r := p.ended(string(m[1]))
		r.Outcome, r.Aborted = model.TestFailed, true
		t.print(at, text, r)
	} else if m := matchPackageResult(text); m != nil {
		outcome := map[string]model.TestOutcome{"ok": model.TestPassed, "FAIL": model.TestFailed}[string(bytes.TrimSpace(m[1]))]
		if buildFailed.Match(text) {
			outcome = model.TestUnfinished
		}
		*p = plainReader{done: append(p.done, t.finish(string(m[2]), outcome)...), t: tracker{ended: t.ended}}
	} else if isLogged(text) {
		t.print(at, text, p.named)
	} else {
		p.hasTestPanicked = p.hasTestPanicked || isPanic(text) && bytes.Contains(text, []byte(" [recovered"))
		if !p.isVerbose && !t.hasTimedOut && !p.hasTestPanicked { // the output of the next test begins
			p.named, t.last = nil, nil
		}

		if p.isVerbose {
			t.print(at, text, t.findOwner(text))
		} else if !t.holdGrouped(at, text) {
			t.print(at, text, nil)
		}
	}
}

func (p *plainReader) progress(verb, name string) {
	p.isVerbose = true
	switch {
	case name == "":
		p.named = nil
	case verb == "RUN":
		p.named = p.t.begin(name)
	case verb == "PAUSE":
		p.t.pause(p.t.find(name))
	case verb == "CONT":
		p.named = p.t.find(name)
		p.t.resume(p.named)
	default:
		p.named = p.t.find(name)
	}
}

// ended returns the run that a result is about. If no line has announced it, it is a new one.
func (p *plainReader) ended(name string) *Run {
	if r := p.t.newest[name]; r != nil && (p.isVerbose || r.Aborted) {
		return r
	}
	r := p.t.begin(name)
	if r.parent == nil {
		p.t.claim(r)
	}
	return r
}

func (p *plainReader) finish() []*Run {
	return append(p.done, p.t.finish("", model.TestUnfinished)...)
}

// match runs the regular expression only on lines that contain literal.
func match(re *regexp.Regexp, literal string, text []byte) [][]byte {
	if !bytes.Contains(text, []byte(literal)) {
		return nil
	}
	return re.FindSubmatch(text)
}

// isLogged reports whether a line is indented as the output of t.Log is.
func isLogged(text []byte) bool { return bytes.HasPrefix(text, []byte("    ")) }
