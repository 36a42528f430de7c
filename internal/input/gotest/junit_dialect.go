package gotest

import (
	"encoding/xml"
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

// A junitDialect is how one runner names its tests in JUnit XML, and so how it selects one. It has no say in where their output is.
type junitDialect struct {
	name      func(junitName, *exception) model.TestRun
	toCapture string // see Run.ToCapture
}

var (
	plainDialect = &junitDialect{nameAnyTest,
		"have the runner write each test's output to its JUnit report (Gradle: reports.junitXml.outputPerTestCase = true)"}
	pytestDialect = &junitDialect{namePytest, "run pytest without -s, and with -o junit_logging=all --log-level=INFO"}
	goDialect     = &junitDialect{nameGoTest, "run go test with -parallel 1, or let the nodes log to t.Output()"}

	surefireDialect = &junitDialect{nameMavenTest(false), "let the nodes log to standard output"}
	failsafeDialect = &junitDialect{nameMavenTest(true), surefireDialect.toCapture}

	vitestDialect = &junitDialect{nameWith(rerunVitest), "let the nodes log with console.log"}
	jestDialect   = &junitDialect{nameWith(rerunJest), "run the test alone, with --verbose=false and JEST_JUNIT_INCLUDE_CONSOLE_OUTPUT=true"}
	nodeDialect   = &junitDialect{nameWith(rerunNode), "let the nodes log with t.diagnostic, or run the test alone under raftdiag run"}
	ctestDialect  = &junitDialect{nameWith(rerunCTest), "let the nodes log to standard output, and raise ctest's --test-output-size-failed"}
)

// findDialect returns the dialect that an element shows.
func findDialect(e xml.StartElement) *junitDialect {
	name, schema := attribute(e, "name"), attribute(e, "noNamespaceSchemaLocation")
	isSuite := strings.HasPrefix(e.Name.Local, "testsuite")
	isCase := e.Name.Local == "testcase"

	switch status := attribute(e, "status"); {
	case isSuite && (name == "pytest" || name == "pytest tests"):
		return pytestDialect
	case isSuite && name == "vitest tests":
		return vitestDialect
	case isSuite && name == "jest tests":
		return jestDialect
	case strings.Contains(schema, "failsafe"):
		return failsafeDialect
	case strings.Contains(schema, "surefire"):
		return surefireDialect
	case isCase && (attribute(e, "classname") == "test" || attribute(e, "failure") != ""):
		return nodeDialect
	case isCase && attribute(e, "classname") == name && (status == "run" || status == "fail"):
		return ctestDialect
	}
	return plainDialect
}

func nameAnyTest(n junitName, _ *exception) model.TestRun {
	if strings.Contains(n.name, n.class) {
		n.class = ""
	}

	// Gradle's report has no mark of its own, so its runner is not known.
	return nameJavaTest(model.JUnitReport, n.class, n.name)
}

func nameWith(rerun func(junitName) string) func(junitName, *exception) model.TestRun {
	return func(n junitName, _ *exception) model.TestRun {
		return model.TestRun{Runner: model.JUnitReport, Name: strings.TrimSpace(n.name), Rerun: rerun(n)}
	}
}

// suite returns the name of the innermost suite, or "".
func (n junitName) suite() string {
	if len(n.suites) == 0 {
		return ""
	}
	return n.suites[len(n.suites)-1]
}

func nameGoTest(n junitName, _ *exception) model.TestRun {
	run := model.TestRun{Runner: model.JUnitReport, Package: n.class, Name: n.name}

	// The converters can shorten an import path, which then lacks its host.
	pkg := ""
	if host, _, _ := strings.Cut(n.suite(), "/"); strings.Contains(host, ".") {
		pkg = n.suite()
	}

	if n.name == "TestMain" { // gotestsum's name for a failure outside of all tests
		n.name = ""
	}
	run.Rerun = rerunGo(pkg, n.name)
	return run
}

func nameMavenTest(isFailsafe bool) func(junitName, *exception) model.TestRun {
	return func(n junitName, thrown *exception) model.TestRun {
		test := javaTest{class: n.class, method: n.name, thrown: thrown}
		if !javaClass.MatchString(n.class) && n.suite() != "" && n.suite() != n.class { // a display name, of that class or of one within it
			test.class, test.mayBeNested = n.suite(), true
		}

		run := nameJavaTest(model.Maven, test.class, n.name)
		run.Rerun = rerunMaven(test, "", isFailsafe)
		return run
	}
}

var (
	// pytestClass splits tests.test_log.TestAppend into its module and its classes, whose names usually begin with a capital.
	pytestClass  = regexp.MustCompile(`^(.*?)((?:\.[A-Z]\w*)*)$`)
	pytestModule = regexp.MustCompile(`^test_|_test$`)
)

func namePytest(n junitName, thrown *exception) model.TestRun {
	run := model.TestRun{Runner: model.Pytest, Name: n.name}
	if n.class == "" { // a module that could not be imported
		return run
	}

	file, isKnown := findPytestFile(n.class, n.file, thrown.file)
	classes := n.class[len(strings.TrimSuffix(file, ".py")):]
	run.Package, run.Name = file, strings.TrimPrefix(strings.ReplaceAll(classes+".", ".", "::")+n.name, "::")
	if isKnown {
		run.Rerun = rerunPytest(run.Package, run.Name)
	}
	return run
}

// findPytestFile returns the file that a classname begins with. That has a dot for each slash, and before each class. The file is known
// if it is one of the candidates, or if it has a name that pytest collects by default.
func findPytestFile(class string, candidates ...string) (file string, isKnown bool) {
	for _, file := range candidates {
		module, isModule := strings.CutSuffix(strings.ReplaceAll(file, "/", "."), ".py")
		if isModule && strings.HasPrefix(class+".", module+".") {
			return file, true
		}
	}

	parts := strings.Split(class, ".")
	for i, part := range slices.Backward(parts) {
		if pytestModule.MatchString(part) {
			return strings.Join(parts[:i+1], "/") + ".py", true
		}
	}

	if m := pytestClass.FindStringSubmatch(class); m != nil {
		class = m[1]
	}
	return strings.ReplaceAll(class, ".", "/") + ".py", false
}
