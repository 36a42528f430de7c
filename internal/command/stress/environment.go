package stress

import (
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"
)

// ownVariables are set by the runner, whatever the environment has.
var ownVariables = []string{"I", "N", "K", "V", "DATA"}

// A mention is $NAME, ${NAME...}, or $((... NAME ...)), where a name needs no dollar sign.
var (
	mention      = regexp.MustCompile(`\$\{?[A-Za-z_]\w*|\$\(\(.*?\)\)`)
	variableName = regexp.MustCompile(`\b[A-Za-z_]\w*`)
)

// listMentioned returns the variables that some commands mention, apart from our own.
func listMentioned(commands []string) (names []string) {
	for _, text := range mention.FindAllString(strings.Join(commands, "\n"), -1) {
		names = append(names, variableName.FindAllString(text, -1)...)
	}
	slices.Sort(names)
	return filter(slices.Compact(names), func(name string) bool { return !slices.Contains(ownVariables, name) })
}

func (o *Options) listVariables() []string {
	return listMentioned(slices.Concat(o.Procfile.Commands, []string{o.Write, o.Read, o.Setup, o.Build}))
}

// ListUnset returns those of some variables that the commands mention, and that are not set for them.
func (o *Options) ListUnset(names []string) []string {
	return filter(o.listVariables(), func(name string) bool {
		isLoaded := slices.ContainsFunc(o.Env, func(pair string) bool { return strings.HasPrefix(pair, name+"=") })
		return slices.Contains(names, name) && !isSet(name) && !isLoaded
	})
}

func isSet(name string) bool {
	_, ok := os.LookupEnv(name)
	return ok
}

// LoadEnvironment sets o.Env, the first $PORT and the variables of o.Origin, and returns what the user should know about them.
//
// It loads all of file. If that is empty, it takes from the .env beside the Procfile only the unset variables that the Procfile
// mentions, since a project's .env may name production servers.
func (o *Options) LoadEnvironment(file string) (notes []string, err error) {
	mentioned := o.listVariables()

	var values map[string]string
	if file != "" {
		values, err = readEnvFile(file, func(string) bool { return true })
	} else {
		file = o.Procfile.envFile()
		values, err = readMentioned(file, listMentioned(o.Procfile.Commands))
	}
	if err != nil {
		return nil, err
	}

	for _, name := range slices.Sorted(maps.Keys(values)) {
		o.Env = append(o.Env, name+"="+values[name])
	}
	if len(values) > 0 {
		notes = append(notes, fmt.Sprintf("From %s: %s", file, strings.Join(slices.Sorted(maps.Keys(values)), ", ")))
	}

	o.Origin.Variables = filter(mentioned, func(name string) bool {
		_, isInFile := values[name]
		return isSet(name) && !isInFile
	})

	base, hasBase := values[portVariable]
	if !hasBase {
		base, hasBase = os.LookupEnv(portVariable)
	}

	switch {
	case slices.Contains(mentioned, portVariable):
		err = o.setFirstPort(base)
	case hasBase: // a server may read it itself
		_ = o.setFirstPort(base) // one that is no port is meant for another program
	}
	return notes, err
}

// listNodeVariables returns the variables of the i-th process and its clients. ports may be nil.
func listNodeVariables(i int, ports []int) []string {
	variables := []string{fmt.Sprint("I=", i+1)}
	if len(ports) > 0 {
		variables = append(variables, fmt.Sprint(portVariable, "=", ports[i]))
	}
	return variables
}

func readMentioned(file string, mentioned []string) (map[string]string, error) {
	needed := filter(mentioned, func(name string) bool { return !isSet(name) })

	// Python's virtual environments are often a folder of that name.
	if info, err := os.Stat(file); len(needed) == 0 || errors.Is(err, fs.ErrNotExist) || err == nil && info.IsDir() {
		return nil, nil
	}

	values, err := readEnvFile(file, func(name string) bool { return slices.Contains(needed, name) })
	maps.DeleteFunc(values, func(name, _ string) bool { return !slices.Contains(needed, name) })
	return values, err
}
