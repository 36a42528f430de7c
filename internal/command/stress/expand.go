package stress

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// To learn which ports and files the commands name, this file expands their variables without running them.

// unknown stands for a value that only the run has. It keeps the digits around it from being read as a number.
const unknown = "_"

var (
	// variable matches $NAME, ${NAME} and ${NAME:-DEFAULT}.
	variable = regexp.MustCompile(`\$([A-Za-z_]\w*)|\$\{([A-Za-z_]\w*)(?::?[-=]([^{}]*))?\}`)

	arithmetic = regexp.MustCompile(`\$\(\(((?:[^()]|\([^()]*\))*)\)\)`)
	onlyMath   = regexp.MustCompile(`^[\d\s()*/%+-]+$`)
)

// expandCommands returns each command once for each $I that it can get. ports are the values of $PORT, and may be nil.
func (o *Options) expandCommands(ports []int) (expanded []Command) {
	for _, command := range o.ListCommands() {
		for i, name := range o.Procfile.Names {
			if command.isOfProcess() && command.Name != name+":" {
				continue
			}

			env := slices.Concat(os.Environ(), o.Env)
			for _, own := range append(slices.Clone(ownVariables), portVariable) {
				env = append(env, own+"="+unknown)
			}
			expanded = append(expanded, Command{command.Name, expand(command.Text, append(env, listNodeVariables(i, ports)...))})
		}
	}
	return expanded
}

// mapVariables returns the values of an environment. The last pair of a name counts.
func mapVariables(env []string) map[string]string {
	values := map[string]string{}
	for _, pair := range env {
		name, value, _ := strings.Cut(pair, "=")
		values[name] = value
	}
	return values
}

// expand replaces the variables and the arithmetic in a command.
func expand(command string, env []string) string {
	values := mapVariables(env)

	// The command itself may set a variable, so one that is unset is not empty.
	valueOf := func(name, fallback string) string {
		if values[name] != "" {
			return values[name]
		}
		if fallback != "" {
			return fallback
		}
		return unknown
	}
	replace := func(text string) string {
		m := variable.FindStringSubmatch(text)
		return valueOf(m[1]+m[2], m[3])
	}

	// The second pass is for the variables in a default.
	for range 2 {
		command = variable.ReplaceAllStringFunc(command, replace)
	}
	return arithmetic.ReplaceAllStringFunc(command, func(text string) string {
		expression := arithmetic.FindStringSubmatch(text)[1]
		return calculate(variableName.ReplaceAllStringFunc(expression, func(name string) string { return valueOf(name, "") }))
	})
}

// calculate has the shell evaluate an expression, if that has only numbers and operators.
func calculate(expression string) string {
	if !onlyMath.MatchString(expression) {
		return unknown
	}

	result, err := exec.Command("/bin/sh", "-c", "echo $(("+expression+"))").Output()
	if err != nil {
		return unknown
	}
	return strings.TrimSpace(string(result))
}

var (
	// A path with blanks is quoted. One without them may be a part of an option or of a quoted command, as in --config=kv.yaml.
	quotedPath = regexp.MustCompile(`"([^"]+)"|'([^']+)'`)
	plainPath  = regexp.MustCompile("[^\\s\"'`=,:;|&<>()@]+")
)

// ListFiles returns the .env beside the Procfile, and the files that the commands name, such as scripts and configuration files.
func (o *Options) ListFiles() []string {
	return selectRegular(append(o.listNamedFiles(), o.Procfile.envFile()))
}

func (o *Options) listNamedFiles() (files []string) {
	for _, command := range o.expandCommands(o.listPorts(o.firstPort)) {
		dir := o.Origin.Folder
		if command.isOfProcess() || command.Name == buildFlag {
			dir = o.Procfile.Dir
		}

		paths := plainPath.FindAllString(command.Text, -1)
		for _, m := range quotedPath.FindAllStringSubmatch(command.Text, -1) {
			paths = append(paths, m[1]+m[2])
		}
		for _, path := range paths {
			if !filepath.IsAbs(path) {
				path = filepath.Join(dir, path)
			}
			files = append(files, path)
		}
	}
	return selectRegular(files)
}

// selectRegular returns the paths of regular files, sorted and once each.
func selectRegular(files []string) []string {
	slices.Sort(files)
	return filter(slices.Compact(files), func(path string) bool {
		info, err := os.Stat(path)
		return err == nil && info.Mode().IsRegular()
	})
}
