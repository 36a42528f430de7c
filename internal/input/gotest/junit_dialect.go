package gotest

import (
	"encoding/xml"
	"regexp"
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

// A junitDialect is how one runner fills in JUnit XML.
type junitDialect struct {
	name      func(class, name string) model.TestRun // from the attributes of a testcase
	toCapture string                                 // see Run.ToCapture
}

var (
	plainDialect = &junitDialect{nameAnyTest,
		"have the runner write each test's output to its JUnit report (Gradle: reports.junitXml.outputPerTestCase = true)"}
	pytestDialect = &junitDialect{namePytest, "run pytest without -s, and with -o junit_logging=all --log-level=INFO"}

	surefireDialect = &junitDialect{nameMavenTest(false), "let the nodes log to standard output"}
	failsafeDialect = &junitDialect{nameMavenTest(true), surefireDialect.toCapture}

	vitestDialect = &junitDialect{func(file, name string) model.TestRun {
		return nameScript(name, rerunByPattern(strings.ReplaceAll(name, " > ", " "), "npx", "vitest", "run", file, "-t"))
	}, "let the nodes log with console.log"}
	jestDialect = &junitDialect{func(_, name string) model.TestRun {
		return nameScript(name, rerunByPattern(strings.TrimSpace(name), "npx", "jest", "-t"))
	}, "run the test alone, with --verbose=false and JEST_JUNIT_INCLUDE_CONSOLE_OUTPUT=true"}
	nodeDialect = &junitDialect{func(_, name string) model.TestRun {
		return nameScript(name, rerunByPattern(name, "node", "--test", "--test-name-pattern"))
	}, "let the nodes log with t.diagnostic, or run the test alone under raftdiag run"}
	ctestDialect = &junitDialect{func(_, name string) model.TestRun {
		return nameScript(name, rerunByPattern(name, "ctest", "--output-on-failure", "-R"))
	}, "let the nodes log to standard output, and raise ctest's --test-output-size-failed"}
)

// findDialect returns the dialect that an element shows.
func findDialect(e xml.StartElement) *junitDialect {
	name, schema := attribute(e, "name"), attribute(e, "noNamespaceSchemaLocation")
	isSuite := strings.HasPrefix(e.Name.Local, "testsuite")
	isCase := e.Name.Local == "testcase"

	switch status := attribute(e, "status"); {
	case isSuite && name == "pytest":
		return pytestDialect
	case isSuite && name == "vitest tests":
		return vitestDialect
	case isSuite && name == "jest tests":
		return jestDialect
	case strings.Contains(schema, "failsafe"):
		return failsafeDialect
	case strings.Contains(schema, "surefire"):
		return surefireDialect
	case isCase && attribute(e, "classname") == "test":
		return nodeDialect
	case isCase && attribute(e, "classname") == name && (status == "run" || status == "fail"):
		return ctestDialect
	}
	return plainDialect
}

func nameAnyTest(class, name string) model.TestRun {
	if strings.Contains(name, class) {
		class = ""
	}

	// Gradle's report has no mark of its own, so its runner is not known.
	return nameJavaTest(model.JUnitReport, class, name)
}

func nameScript(name, rerun string) model.TestRun {
	return model.TestRun{Runner: model.JUnitReport, Name: strings.TrimSpace(name), Rerun: rerun}
}

func nameMavenTest(isFailsafe bool) func(class, name string) model.TestRun {
	return func(class, name string) model.TestRun {
		run := nameJavaTest(model.Maven, class, name)
		run.Rerun = rerunMaven(class, name, "", isFailsafe)
		return run
	}
}

// pytestClass splits tests.test_log.TestAppend into its module and its classes, whose names begin with a capital.
var pytestClass = regexp.MustCompile(`^(.*?)((?:\.[A-Z]\w*)*)$`)

func namePytest(class, name string) model.TestRun {
	run := model.TestRun{Runner: model.Pytest, Name: name}
	if m := pytestClass.FindStringSubmatch(class); m != nil && class != "" { // a module that could not be imported has no class
		run.Package = strings.ReplaceAll(m[1], ".", "/") + ".py"
		run.Name = strings.TrimPrefix(strings.ReplaceAll(m[2]+".", ".", "::")+name, "::")
		run.Rerun = rerunPytest(run.Package, run.Name)
	}
	return run
}
