package gotest

import (
	"bytes"
	"regexp"
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

var (
	// cargoTarget matches the line that names the next test binary, with or without its source file.
	cargoTarget = regexp.MustCompile(`^ +(?:Running [^` + "`" + `]*[/\\](\w+)-[0-9a-f]{16}\b|Doc-tests (\S+))`)
	cargoBegins = regexp.MustCompile(`^(?:running (\d+) tests?$| +Starting \d+ tests? across \d+ binar)`)
	cargoEnds   = regexp.MustCompile(`^(test result: (ok|FAILED)\. |error: test (run )?failed| +Summary \[.*\] [\d/]+ tests? run)`)
	// cargoBuilds matches the first line of a build, and buildLine any line of it.
	cargoBuilds = regexp.MustCompile(`^( +(Compiling|Finished|Updating|Locking|Downloading|Blocking)\b|warning\b)`)
	buildLine   = regexp.MustCompile(`^($| |\d+ +[|+~-]|\.\.\.|───|---|(warning|note|help)\b)`)
)

// A cargoReader reads the output of cargo test and cargo nextest.
type cargoReader struct {
	t       tracker
	target  string         // the crate name of the next test binary
	binary  *libtestReader // nil before the first one, and under nextest
	nextest *nextestReader

	hasBuildFailed bool
}

// plainText returns a line without a CI system's prefix, colours and its end.
func plainText(line []byte) string {
	return string(bytes.TrimRight(withoutColour(trimCIPrefix(line)), "\r\n"))
}

func withoutColour(line []byte) []byte {
	if bytes.IndexByte(line, 0x1b) < 0 {
		return line
	}
	return colorCode.ReplaceAll(line, nil)
}

// hasLine reports whether re matches the plain text of some line.
func hasLine(text []byte, re *regexp.Regexp) bool {
	for line := range bytes.Lines(text) {
		if re.MatchString(plainText(line)) {
			return true
		}
	}
	return false
}

// IsCargoBuild reports whether head shows that cargo is still building, so that tests may follow.
func IsCargoBuild(head []byte) bool {
	first, _, _ := bytes.Cut(head, []byte("\n"))
	whole := head[:max(bytes.LastIndexByte(head, '\n'), 0)]
	last := whole[bytes.LastIndexByte(whole, '\n')+1:]
	runsProgram := bytes.Contains(head, []byte("Running `")) || bytes.Contains(head, []byte("Running\x1b[0m `"))
	return cargoBuilds.MatchString(plainText(first)) && buildLine.MatchString(plainText(last)) && !runsProgram
}

// line keeps a binary open until the next begins: cargo writes to standard error and the tests to standard output,
// so cargo's lines may overtake theirs.
func (c *cargoReader) line(at span, text string) {
	begins, target := cargoBegins.FindStringSubmatch(text), cargoTarget.FindStringSubmatch(text)
	switch {
	case begins != nil && begins[1] == "":
		c.flush()
		c.nextest = &nextestReader{newest: map[[2]string]*Run{}}
	case c.nextest != nil && c.nextest.line(at, text):
	case begins != nil:
		c.flush()
		c.binary = &libtestReader{crate: c.target, isAlone: begins[1] == "1", byName: map[string]*Run{}}
		c.target = ""
	case target != nil:
		c.target = target[1] + target[2]
	case strings.HasPrefix(text, "error: could not compile "), strings.HasPrefix(text, "error: failed to run custom build command"):
		c.hasBuildFailed = true
	case c.binary != nil:
		c.binary.line(at, text)
	}
}

// flush passes on the runs of the current test binary, or of nextest.
func (c *cargoReader) flush() {
	if c.binary != nil {
		c.t.runs = append(c.t.runs, c.binary.finish()...)
	}
	if c.nextest != nil {
		c.t.runs = append(c.t.runs, c.nextest.finish()...)
	}
	c.binary, c.nextest = nil, nil
	c.t.release(func(*Run) bool { return true })
}

func newRustRun(crate, name string) *Run {
	return &Run{TestRun: model.TestRun{Package: crate, Name: name, Outcome: model.TestUnfinished, IsRust: true}}
}
