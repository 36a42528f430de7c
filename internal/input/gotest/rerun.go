package gotest

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/base/text/shell"
	"github.com/raftdiag/raftdiag/model"
)

// A command that selects no test often succeeds, and its user then believes in a fix. So each function here selects a test only by what
// the output proves of its name. Otherwise it selects more, such as the class or the file, or returns "".

var (
	goTestName = regexp.MustCompile(`^(Test|Fuzz|Example)\S*$`)
	scriptFile = regexp.MustCompile(`\.[cm]?[jt]sx?$`)

	// pytestRepetition matches the parameters to which pytest-repeat has added its own, as in [a-2-10]. Those exist only with its --count.
	pytestRepetition = regexp.MustCompile(`\[(.*-)?\d+-\d+\]$`)

	// suiteSeparator matches what reports put between the names of a suite and its test. A filter may want a space there.
	suiteSeparator = regexp.MustCompile(` [>›] `)
)

// Rerun returns the command that runs a failed test alone, or "" if that is not known.
func Rerun(r model.TestRun) string {
	switch {
	case r.Outcome != model.TestFailed || r.Name == "":
		return ""
	case r.Runner != "":
		return r.Rerun
	case r.IsRust && strings.Contains(r.Name, " - "): // a doctest, whose name is no filter
		return ""
	case r.IsRust:
		return shell.Join([]string{"cargo", "test", "--workspace", r.Name, "--", "--exact"})
	case !goTestName.MatchString(r.Name):
		return ""
	}

	if r.Package == "command-line-arguments" { // go test was given files
		r.Package = ""
	}
	return rerunGo(r.Package, r.Name)
}

// rerunGo runs a test, or all if its name is empty. pkg is empty if unknown.
func rerunGo(pkg, name string) string {
	pkg = cmp.Or(pkg, "./...")
	if name == "" {
		return shell.Join([]string{"go", "test", pkg})
	}

	parts := strings.Split(name, "/")
	for i, part := range parts {
		parts[i] = matchWhole(part)
	}
	return shell.Join([]string{"go", "test", "-run", strings.Join(parts, "/"), pkg})
}

func matchWhole(name string) string { return "^" + regexp.QuoteMeta(name) + "$" }

func rerunPytest(file, name string) string {
	return shell.Join([]string{"pytest", file + "::" + pytestRepetition.ReplaceAllString(name, "")})
}

// matchPath returns a pattern for a test within its suites. Vitest 5 joins their names by " > ", and earlier versions by a space.
func matchPath(name string) string {
	return suiteSeparator.ReplaceAllLiteralString(matchWhole(strings.TrimSpace(name)), `\W+`)
}

func rerunVitest(n junitName) string {
	file := cmp.Or(n.file, n.class)
	words := []string{"npx", "vitest", "run", file}
	switch {
	case !scriptFile.MatchString(file): // an unhandled error, or a template of the user's
		return ""
	case n.name == file: // it has failed outside of all suites
		return shell.Join(words)
	case n.hasSubtests: // a suite whose hook has failed
		return shell.Join(append(words, "-t", strings.TrimSuffix(matchPath(n.name), "$")))
	}
	return shell.Join(append(words, "-t", matchPath(n.name)))
}

// rerunJest needs the default templates of jest-junit, by which both attributes have the whole name.
func rerunJest(n junitName) string {
	isOfHook := strings.Contains(n.name, "Test execution failure: ")
	if isOfHook || n.class != "" && n.class != n.name {
		return ""
	}
	return shell.Join([]string{"npx", "jest", "-t", matchPath(n.name)})
}

// rerunNode has a pattern for each suite too. The report does not tell a suite from a parent test, which must match for its
// subtests to run.
func rerunNode(n junitName) string {
	words := []string{"node", "--test"}
	if len(n.suites) == 0 && scriptFile.MatchString(n.name) { // the file has failed outside of all tests
		return shell.Join(append(words, n.name))
	}

	for _, name := range append(slices.Clone(n.suites), n.name) {
		words = append(words, "--test-name-pattern", matchWhole(name))
	}
	if n.file != "" {
		words = append(words, n.file)
	}
	return shell.Join(words)
}

// rerunCTest fails in a folder without the test, where ctest would succeed.
func rerunCTest(n junitName) string {
	return shell.Join([]string{"ctest", "--output-on-failure", "--no-tests=error", "-R", matchWhole(n.name)})
}
