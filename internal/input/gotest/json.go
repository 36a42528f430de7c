package gotest

import (
	"bytes"
	"slices"
	"strings"

	"github.com/tidwall/gjson"

	"github.com/raftdiag/raftdiag/model"
)

// An event is a line of go test -json.
type event struct{ action, pkg, test, text, seconds string }

func readEvent(line []byte) (e event, ok bool) {
	line = trimCIPrefix(line)
	if len(line) < 2 || line[0] != '{' || !bytes.Contains(line, []byte(`"Action":"`)) {
		return e, false
	}
	v := gjson.GetManyBytes(line, "Action", "Package", "Test", "Output", "Elapsed")
	e = event{action: v[0].Str, pkg: v[1].Str, test: v[2].Str, text: v[3].Str, seconds: v[4].Raw}
	return e, e.action != "" && e.pkg != ""
}

// A jsonReader reads the output of go test -json, in which packages are interleaved.
type jsonReader struct {
	packages []*jsonPackage
	open     map[string]*jsonPackage
	ended    func(*Run)   // see Splitter
	rest     func([]byte) // likewise
}

type jsonPackage struct {
	tracker
	name    string
	outcome model.TestOutcome
	result  string // its last line, such as "ok  \tNAME\t0.1s"

	isMidLine bool // go test -json splits a long line into several events
	named     *Run // of the current line
}

// line reports whether text is an event.
func (j *jsonReader) line(at span, text []byte) bool {
	e, ok := readEvent(text)
	if !ok {
		return false
	}

	p := j.open[e.pkg]
	if p == nil || e.action == "start" {
		p = &jsonPackage{tracker: tracker{isJSON: true, pkg: e.pkg, ended: j.ended}, name: e.pkg, outcome: model.TestUnfinished}
		if j.open == nil {
			j.open = map[string]*jsonPackage{}
		}
		j.open[e.pkg], j.packages = p, append(j.packages, p)
	}

	switch {
	case e.action == "output":
		if p.output(at, e) && j.rest != nil {
			j.rest([]byte(e.text))
		}
	case e.test == "" && slices.Contains([]string{"pass", "fail", "skip"}, e.action):
		j.end(p, e.action)
	case e.test == "":
	case e.action == "run":
		p.begin(e.test)
	case e.action == "pause":
		p.pause(p.find(e.test))
	case e.action == "cont":
		p.resume(p.find(e.test))
	case e.action == "pass", e.action == "fail", e.action == "skip":
		p.end(p.find(e.test), e.action, e.seconds)
	}
	return true
}

// end records the result of a package.
func (j *jsonReader) end(p *jsonPackage, action string) {
	switch action {
	case "pass":
		p.outcome = model.TestPassed
	case "fail":
		p.outcome = model.TestFailed
	}

	if j.ended != nil {
		p.finish(p.name, p.outcome)
		p.tracker, p.outcome = tracker{isJSON: true, ended: j.ended}, model.TestUnfinished
	}
	if j.rest != nil {
		j.rest([]byte(p.result))
	}
}

// output assigns a line to its run, and reports whether it was printed outside of any test.
func (p *jsonPackage) output(at span, e event) (isLoose bool) {
	text := []byte(e.text)
	if !p.isMidLine {
		switch {
		case match(progress, "=== ", text) != nil, match(result, "--- ", text) != nil:
			return false
		case e.test != "":
		case e.text == "PASS\n", e.text == "FAIL\n", strings.HasPrefix(e.text, "coverage: "): // the tests have ended
			p.last = nil
			return strings.HasPrefix(e.text, "coverage: ") // the result line of a single directory lacks it
		case match(pkgResult, "\t", text) != nil:
			p.result = e.text
			return false
		}

		if e.test != "" && isLogged(text) {
			p.named = p.find(e.test)
		} else {
			p.named = p.findOwner(text)
		}
	}

	p.isMidLine = !strings.HasSuffix(e.text, "\n")
	return p.print(at, text, p.named) == &p.loose
}

func (j *jsonReader) finish() []*Run {
	var runs []*Run
	for _, p := range j.packages {
		runs = append(runs, p.finish(p.name, p.outcome)...)
	}
	return runs
}
