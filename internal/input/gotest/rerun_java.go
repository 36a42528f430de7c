package gotest

import (
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/base/text/shell"
)

// Maven and Gradle select tests by the names in the source, but print display names. One of a single word looks like an identifier.

var (
	// javaMethod matches the name of a method, and the bracket before its parameters or its number.
	javaMethod = regexp.MustCompile(`^([a-zA-Z_]\w*)($|[(\[{])`)
	// javaTestClass matches a name that has a package, or that follows the conventions for test classes.
	javaTestClass = regexp.MustCompile(`^((?:[a-z_]\w*\.)+[A-Z][\w$]*|Test[\w$]+|\w+(Tests?|TestCase|IT|Spec)(\$[\w$]+)?)$`)

	// notMethods are the names under which a failure of a whole class is reported.
	notMethods = []string{"initializationError", "executionError", "classMethod"}
)

// A javaTest is a failed test as its runner names it.
type javaTest struct {
	class, method string // the method is empty for a whole class
	mayBeNested   bool   // the method may be in a class within that one
	thrown        *exception
}

// hasKnownClass reports whether the class is named as in the source.
func (t javaTest) hasKnownClass() bool {
	return javaTestClass.MatchString(t.class) || t.thrown.passes(t.class, "") || strings.HasPrefix(t.thrown.site, t.class+".")
}

// isDeclaredElsewhere reports whether the stack trace does not have the method in the class itself.
func (t javaTest) isDeclaredElsewhere() bool {
	m := javaMethod.FindStringSubmatch(t.method)
	return m != nil && len(t.thrown.calls) > 0 && !slices.Contains(t.thrown.calls, javaCall{t.class, m[1]})
}

// selectMethod returns the pattern for the method, or "" if that is no test. In JUnit 4, the name includes a parameter's number.
func (t javaTest) selectMethod() string {
	m := javaMethod.FindStringSubmatch(t.method)
	isSetUpOfTestNG := t.thrown.passes("", "invokeConfigurationMethod")
	switch {
	case m == nil || slices.Contains(notMethods, m[1]) || isSetUpOfTestNG:
		return ""
	case m[2] == "[":
		return m[1] + "*"
	}
	return m[1]
}

// rerunMaven takes the artifact ID of a module, or "" if the build has only one.
func rerunMaven(t javaTest, module string, isFailsafe bool) string {
	if !t.hasKnownClass() {
		return ""
	}

	filter := t.class
	if t.mayBeNested {
		filter += "*"
	}
	if method := t.selectMethod(); method != "" {
		filter += "#" + method
	}

	words, plugin := []string{"mvn", "test", "-Dtest=" + filter}, "surefire"
	if isFailsafe {
		words, plugin = []string{"mvn", "verify", "-Dit.test=" + filter}, "failsafe"
	}
	if module != "" { // the modules that it depends on have no such test
		words = append(words, "-pl", ":"+module, "-am", "-D"+plugin+".failIfNoSpecifiedTests=false")
	}
	return shell.Join(words)
}

// rerunGradle takes the parts of a test's name: its class, any nested classes, its method, and any parameters.
func rerunGradle(task string, path []string, thrown *exception) string {
	// A method has its parentheses, except in JUnit 4. There, only the stack trace tells it from a display name.
	i := slices.IndexFunc(path[1:], func(part string) bool {
		m := javaMethod.FindStringSubmatch(part)
		return m != nil && (m[2] == "(" || thrown.passes("", m[1]))
	})

	t := javaTest{class: path[0], mayBeNested: len(path) > 2, thrown: thrown}
	if i >= 0 {
		t.method, t.mayBeNested = path[1+i], i > 0
	}

	filter := t.class
	if !t.hasKnownClass() {
		filter = "*"
	} else if t.mayBeNested {
		filter += "*"
	}
	if method := t.selectMethod(); method != "" {
		filter += "." + method
	}
	if filter == "*" {
		return ""
	}

	if task == ":test" || task == "" {
		task = "test"
	}
	return shell.Join([]string{"gradle", task, "--info", "--tests", filter})
}
