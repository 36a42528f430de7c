package collect

import (
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

// flagVariables are the variables of the script that each flag of the command sets.
var flagVariables = map[string][]string{
	"minutes": {"minutes"}, "group": {"group"}, "url": {"url"}, "cacert": {"cacert"}, "cert": {"cert"}, "key": {"key"},
	"namespace": {"namespace"}, "selector": {"selector"}, "container": {"container", "logged", "name"},
}

// ListUnusedFlags returns the command's flags that have no effect on the script for these options.
func ListUnusedFlags(system model.System, o Options) (unused []string) {
	if o.Unit != "" {
		o.Unit = "the-given-unit"
	}

	script, _ := Script(system, o)
	// What follows mainBegins is the same in all scripts, and only names the minutes.
	requests, _, _ := strings.Cut(script, mainBegins)
	for flag, variables := range flagVariables {
		if !slices.ContainsFunc(variables, func(v string) bool {
			return strings.Contains(requests, "\n"+v+"=") && regexp.MustCompile(`\$\{?`+v+`\b`).MatchString(requests)
		}) {
			unused = append(unused, flag)
		}
	}

	if o.Unit == "" || !strings.Contains(requests, o.Unit) {
		unused = append(unused, "unit")
	}

	slices.Sort(unused)
	return unused
}
