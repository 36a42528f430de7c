package rusttrace

import (
	"cmp"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/trace/shim"
)

// A config is TOML that configures cargo. Stable cargo cannot print its settings, so they are searched for in the text.
type config struct {
	text string
	base string // the directory that its relative paths start from
}

// configOptions returns the command's --config options, the strongest first.
func (c cargoCommand) configOptions() (configs []config) {
	dir, _ := os.Getwd() // cargo reports a missing directory
	for i, arg := range slices.Backward(c.args) {
		if name, _, _ := strings.Cut(arg, "="); name != "--config" {
			continue
		}

		value := option(c.args[i:], "--config")
		if text := readText(value); text != "" {
			path, _ := filepath.Abs(value)
			configs = append(configs, config{text, filepath.Dir(filepath.Dir(path))})
		} else {
			configs = append(configs, config{value, dir})
		}
	}
	return configs
}

// configFiles returns the files that cargo reads in the current directory, the strongest first.
func configFiles() (configs []config) {
	var dirs []string
	for dir, _ := os.Getwd(); !slices.Contains(dirs, filepath.Join(dir, ".cargo")); dir = filepath.Dir(dir) {
		dirs = append(dirs, filepath.Join(dir, ".cargo"))
	}
	home, _ := os.UserHomeDir()
	dirs = append(dirs, cmp.Or(os.Getenv("CARGO_HOME"), filepath.Join(home, ".cargo")))

	for _, dir := range dirs {
		configs = append(configs, config{cmp.Or(readText(dir, "config"), readText(dir, "config.toml")), filepath.Dir(dir)})
	}
	return configs
}

// find returns the string that the TOML assigns to a key, in any table.
func (c config) find(key string) (value string, isSet bool) {
	m := regexp.MustCompile(`(?m)^(?:[^#\n]*[\s.{,"])?` + key + `"?\s*=\s*["']([^"'\n]*)`).FindStringSubmatch(c.text)
	if m == nil {
		return "", false
	}
	return m[1], true
}

// configuredWrapper returns the command's build.rustc-wrapper, or "".
func (c cargoCommand) configuredWrapper() string {
	search := func(configs []config) (program string, isSet bool) {
		for _, config := range configs {
			program, isSet = config.find("rustc-wrapper")
			if isRelative := strings.ContainsAny(program, `/\`) && !filepath.IsAbs(program); isRelative {
				program = filepath.Join(config.base, program)
			}
			if isSet {
				break
			}
		}
		return program, isSet
	}

	if program, isSet := search(c.configOptions()); isSet {
		return program
	}
	if program, isSet := os.LookupEnv("CARGO_BUILD_RUSTC_WRAPPER"); isSet {
		return program
	}
	program, _ := search(configFiles())
	return program
}

// wrapperEnv returns the settings that put the wrapper of the session in dir before the one that the command would use.
func (c cargoCommand) wrapperEnv(dir string) []string {
	env := []string{"RUSTC_WRAPPER=" + shim.Path(filepath.Join(dir, toolDir), wrapperName)}

	// The wrapper must not call itself when one cargo runs under another.
	own, isSet := os.LookupEnv("RUSTC_WRAPPER")
	if shim.Name(own) == wrapperName {
		own, isSet = os.LookupEnv(ownWrapperVariable)
	}

	// An empty RUSTC_WRAPPER turns a configured wrapper off, so only an unset one falls back.
	if !isSet {
		return append(env, nextWrapperVariable+"="+c.configuredWrapper())
	}
	return append(env, nextWrapperVariable+"="+own, ownWrapperVariable+"="+own)
}

// hasQualifiedOverride reports whether the user's profiles may select a package by more than its name, as "raft@0.7.0",
// "raft:0.7.0" or "URL#raft" do. Cargo rejects a second override that matches the same package.
func (c cargoCommand) hasQualifiedOverride(w workspace, name string) bool {
	name = regexp.QuoteMeta(name)
	spec := regexp.MustCompile(`["'#]` + name + `[@:]\d|#` + name + `["']|/` + name + `(#[\d.]+)?["']\s*[\].=]`)

	configs := slices.Concat(c.configOptions(), configFiles(), []config{{text: readText(w.Root, "Cargo.toml")}})
	return slices.ContainsFunc(configs, func(c config) bool { return spec.MatchString(c.text) })
}

// WithColor returns a cargo command that keeps its colours although its output goes through a pipe. Other commands, and those
// for which the user has chosen, are unchanged. A variable would also reach the programs that cargo runs.
func WithColor(args []string) []string {
	c := parseCargo(args[1:])
	if shim.Name(args[0]) != shimName || !slices.Contains(building, c.subcommand) {
		return args
	}

	choice := cmp.Or(option(c.args, "--color"), os.Getenv("CARGO_TERM_COLOR"))
	for _, config := range append(c.configOptions(), configFiles()...) {
		value, _ := config.find("color")
		choice = cmp.Or(choice, value)
	}
	if choice != "" {
		return args
	}
	return slices.Insert(slices.Clone(args), 1+c.configAt, "--color=always")
}
