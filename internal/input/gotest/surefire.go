package gotest

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

// The lines of Maven's Surefire and Failsafe. Before Surefire 2.20 they have no level, and the name of a failed test has had three forms:
//
//	write(example.ClusterTest)  Time elapsed: 3.1 sec  <<< FAILURE!
//	write  Time elapsed: 3.1 s  <<< FAILURE!
//	example.ClusterTest.write -- Time elapsed: 3.1 s <<< ERROR!
var (
	mavenLevel     = regexp.MustCompile(`^\[(?:INFO|WARNING|ERROR)\] ?`)
	mavenPlugin    = regexp.MustCompile(`^--- (?:maven-)?(surefire|failsafe)(?:-plugin)?:\S+ \(.*\) @ (\S+) ---$`)
	surefireClass  = regexp.MustCompile(`^(?:\w+\.)*[A-Z][\w$]*$`)
	surefireCounts = regexp.MustCompile(`^Tests run: (\d+), Failures: (\d+), Errors: (\d+), Skipped: (\d+)` +
		`(, Time elapsed: .*?(?:- in (.+))?)?(, Flakes: \d+)?$`)
	surefireFailed = regexp.MustCompile(`^(\S.*?)(?: --| ) Time elapsed: [\d.,]+ s(?:ec)? +<<< (?:FAILURE|ERROR)!$`)
	surefireOld    = regexp.MustCompile(`^(.+)\(((?:\w+\.)+[A-Z][\w$]*)\)$`)
	surefireFull   = regexp.MustCompile(`^((?:[a-z_]\w*\.)*[A-Z][\w$]*)(?:\.(.+))?$`)
)

// A surefireReader reads the console of Maven. That shows where each class begins and ends, but not each of its tests.
type surefireReader struct {
	runs  []*Run
	loose Run // the lines outside of classes; with -q, all

	open   []string // classes that have begun and not ended, by their names or display names: they nest, or run in parallel
	class  string   // that began or ended last
	block  *Run     // the lines since the first of those began; nil before that
	tests  int      // that ran in the block
	failed []*Run   // among them

	failures []surefireFailure // of all blocks

	thrown *exception // whose stack trace is read; may be nil

	total      int // the tests of all modules, by their totals
	isOver     bool
	isReactor  bool // the build has several modules
	module     string
	isFailsafe bool
	hasBanner  bool // and no totals since
	hasRetried bool
}

// A surefireFailure gets its command at the end, since that depends on the stack trace.
type surefireFailure struct {
	*Run
	test       javaTest
	module     string
	isFailsafe bool
}

func (s *surefireReader) line(at span, line string) {
	level := mavenLevel.FindString(line)
	text := line[len(level):]

	if class, ok := strings.CutPrefix(text, "Running "); ok && s.isBeginning(class, level) {
		s.begin(class)
	} else if m := surefireCounts.FindStringSubmatch(text); m != nil {
		s.count(m)
	} else if m := match(surefireFailed, "<<< ", []byte(text)); m != nil {
		s.fail(string(m[1]))
	} else if level != "" || s.thrown == nil || !s.thrown.readJava(model.Quote{Line: at.line, Text: line}) {
		s.thrown = nil
		s.print(at, text, level != "")
	}

	if len(s.open) > 0 && strings.HasPrefix(text, "BUILD FAILURE") {
		s.crash()
	}
}

// isBeginning reports whether "Running" and a name begin a class. Since Surefire 3.5.4, that may be its display name.
func (s *surefireReader) isBeginning(name, level string) bool {
	if surefireClass.MatchString(name) {
		return s.hasBanner || level != "" && strings.Contains(name, ".")
	}
	isTesting := s.hasBanner || s.block != nil
	return isTesting && level == "[INFO] "
}

// print reads any other line. One with a level may be Maven's, or a node's.
func (s *surefireReader) print(at span, text string, hasLevel bool) {
	if m := mavenPlugin.FindStringSubmatch(text); m != nil {
		s.isFailsafe, s.module = m[1] == "failsafe", m[2]
	}
	s.isReactor = s.isReactor || text == "Reactor Build Order:"
	s.hasBanner = s.hasBanner || text == " T E S T S"
	s.hasRetried = s.hasRetried || hasLevel && strings.HasPrefix(text, "  Run 2: ")

	// The results repeat the messages of the tests, and the build's own errors follow them.
	hasResults := s.isOver || len(s.failed) > 0
	switch {
	case len(s.open) > 0:
		s.block.add(at)
	case !hasLevel || !hasResults:
		s.loose.add(at)
	}
}

func (s *surefireReader) begin(class string) {
	if len(s.open) == 0 {
		s.flush()
		s.block = &Run{TestRun: nameJavaTest(model.Maven, class, ""), ToCapture: s.toCapture()}
	}
	s.class, s.thrown, s.isOver = class, nil, false
	s.open = append(s.open, class)
}

func (s *surefireReader) toCapture() string {
	reports := "target/surefire-reports/TEST-*.xml"
	if s.isFailsafe {
		reports = "target/failsafe-reports/TEST-*.xml"
	}
	if s.isReactor {
		reports = "*/" + reports
	}
	return "pass " + reports + " to analyze, or to run with --logs"
}

// count reads the result of a class, or the totals of a module.
func (s *surefireReader) count(m []string) {
	tests, _ := strconv.Atoi(m[1])
	skipped, _ := strconv.Atoi(m[4])
	s.thrown = nil

	if isOfClass := m[5] != ""; isOfClass {
		s.end(m[6])
		s.tests += tests - skipped
		return
	}

	// A node may also log "Running". If a class has ended since, the JVM has not exited there.
	if slices.Contains(s.open, s.class) || slices.ContainsFunc(s.open, javaClass.MatchString) {
		s.crash()
	}
	s.open = nil
	s.flush()
	s.total, s.isOver, s.hasBanner = s.total+tests-skipped, true, false
	s.hasRetried = s.hasRetried || m[7] != ""
}

// end ends a class. Old versions of Surefire do not name it.
func (s *surefireReader) end(class string) {
	s.class = cmp.Or(class, s.class)
	switch i := slices.Index(s.open, class); {
	case i >= 0:
		s.open = slices.Delete(s.open, i, i+1)
	case len(s.open) > 0:
		s.open = s.open[:len(s.open)-1]
	case s.block != nil: // its beginning is not shown, so those lines are another's
		s.flush()
	}
}

func (s *surefireReader) fail(name string) {
	class, method := s.class, name
	if m := surefireOld.FindStringSubmatch(name); m != nil {
		class, method = m[2], m[1]
	} else if m := surefireFull.FindStringSubmatch(name); m != nil && (m[2] != "" || m[1] == s.class || javaClass.MatchString(m[1])) {
		class, method = m[1], m[2]
	}

	s.thrown = &exception{class: class}
	r := &Run{TestRun: nameJavaTest(model.Maven, class, method), thrown: s.thrown, ToCapture: s.toCapture()}

	s.addFailure(r, javaTest{class: class, method: method, mayBeNested: s.class != class, thrown: s.thrown})
}

func (s *surefireReader) addFailure(r *Run, test javaTest) {
	f := surefireFailure{Run: r, test: test, isFailsafe: s.isFailsafe}
	if s.isReactor {
		f.module = s.module
	}

	r.Outcome = model.TestFailed
	s.failed, s.failures = append(s.failed, r), append(s.failures, f)
}

// crash fails the class during which the forked JVM has exited.
func (s *surefireReader) crash() {
	r := &Run{TestRun: nameJavaTest(model.Maven, s.class, ""), Aborted: true, ToCapture: s.toCapture()}
	s.addFailure(r, javaTest{class: s.class, thrown: &exception{}})
	s.open, s.tests, s.isOver = nil, 0, true
	s.flush()
}

// flush ends the block. Its lines are a test's own only if no other test has run in it.
func (s *surefireReader) flush() {
	block, failed := s.block, s.failed
	switch {
	case block == nil:
	case len(s.open) > 0:
		block.Outcome = model.TestUnfinished
		failed = append(failed, &Run{TestRun: block.TestRun, Aborted: true, Mixed: true})
	case len(failed) == 0:
		block.Outcome = model.TestPassed
		failed = []*Run{{TestRun: block.TestRun, Mixed: s.tests != 1}}
	}

	for _, r := range failed {
		if s.tests == 1 && len(failed) == 1 {
			r.take(block)
		} else {
			r.Shared = block
		}
	}
	s.runs = append(s.runs, failed...)
	s.block, s.failed, s.tests = nil, nil, 0
}

func (s *surefireReader) finish() []*Run {
	s.flush()
	if len(s.runs) == 0 && s.total == 0 {
		return nil
	}

	for _, f := range s.failures {
		// Since Surefire 3.5.4, the tests of a class and of those within it are all named after the outer one. 3.7 has no other sign of them.
		f.test.mayBeNested = f.test.mayBeNested || f.test.selectMethod() != "" && f.test.isDeclaredElsewhere()
		f.Rerun, f.IsRepeated = rerunMaven(f.test, f.module, f.isFailsafe), s.hasRetried
	}

	s.loose.Runner, s.loose.ToCapture = model.Maven, s.toCapture()
	return shareLoose(s.runs, &s.loose, s.total == 1, s.isOver)
}

// nameJavaTest names a method, or a whole class if that is empty.
func nameJavaTest(runner model.TestRunner, class, method string) model.TestRun {
	run := model.TestRun{Runner: runner, Name: class}
	if m := javaClass.FindStringSubmatch(class); m != nil {
		run.Package, run.Name = m[1], m[2]
	}
	if method != "" {
		run.Name = strings.TrimPrefix(run.Name+"."+strings.TrimSuffix(method, "()"), ".")
	}
	return run
}

var javaClass = regexp.MustCompile(`^((?:\w+\.)*\w+)\.([A-Z][\w$]*)$`)
