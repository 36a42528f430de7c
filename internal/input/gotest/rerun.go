package gotest

import (
	"cmp"
	"regexp"
	"strings"

	"github.com/raftdiag/raftdiag/internal/base/text/shell"
	"github.com/raftdiag/raftdiag/model"
)

var (
	// javaMethod matches the name of a method, which its parameters may follow. A display name selects nothing.
	javaMethod = regexp.MustCompile(`^([a-zA-Z_]\w*)(?:$|[(\[{])`)
	javaName   = regexp.MustCompile(`^[\w.$]+$`)
	goTestName = regexp.MustCompile(`^(Test|Fuzz|Example)\S*$`)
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

	parts := strings.Split(r.Name, "/")
	for i, part := range parts {
		parts[i] = "^" + regexp.QuoteMeta(part) + "$"
	}
	if r.Package == "command-line-arguments" { // go test was given files
		r.Package = ""
	}
	return shell.Join([]string{"go", "test", "-run", strings.Join(parts, "/"), cmp.Or(r.Package, "./...")})
}

func rerunPytest(file, name string) string { return shell.Join([]string{"pytest", file + "::" + name}) }

// rerunMaven takes the artifact ID of a module, or "" if the build has only one.
func rerunMaven(class, method, module string, isFailsafe bool) string {
	m := javaMethod.FindStringSubmatch(method)
	if !javaName.MatchString(class) || m == nil && method != "" {
		return ""
	}
	if m != nil {
		class += "#" + m[1]
	}

	words, plugin := []string{"mvn", "test", "-Dtest=" + class}, "surefire"
	if isFailsafe {
		words, plugin = []string{"mvn", "verify", "-Dit.test=" + class}, "failsafe"
	}
	if module != "" { // the modules that it depends on have no such test
		words = append(words, "-pl", ":"+module, "-am", "-D"+plugin+".failIfNoSpecifiedTests=false")
	}
	return shell.Join(words)
}

// rerunGradle takes the parts of a test's name: its class, any nested classes, its method, and any parameters.
func rerunGradle(task string, path []string) string {
	class := path[0]
	for i, part := range path[1:] {
		isLast := i == len(path)-2
		if !isLast && javaName.MatchString(part) {
			class += "$" + part
			continue
		}

		m := javaMethod.FindStringSubmatch(part)
		if m == nil || !javaName.MatchString(class) {
			break
		}
		if task == ":test" || task == "" {
			task = "test"
		}
		return shell.Join([]string{"gradle", task, "--info", "--tests", class + "." + m[1]})
	}
	return ""
}

// rerunByPattern returns a command whose last argument is a regular expression for a whole name.
func rerunByPattern(name string, words ...string) string {
	return shell.Join(append(words, "^"+regexp.QuoteMeta(name)+"$"))
}
