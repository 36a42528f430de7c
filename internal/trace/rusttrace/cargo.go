package rusttrace

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/trace/shim"
)

var (
	// The subcommands that build programs and accept --config.
	building = []string{"build", "b", "test", "t", "run", "r", "bench", "rustc",
		"nextest run", "nextest r", "nextest list", "nextest archive"}
	// Those that build programs without running them, and those that run tests.
	onlyBuilding = []string{"build", "b", "rustc", "install", "nextest list", "nextest archive"}
	runningTests = []string{"test", "t", "bench", "nextest run", "nextest r"}
	// Common subcommands that link no program. All others, such as aliases, may do so.
	notBuilding = []string{"", "check", "c", "clippy", "doc", "d", "fmt", "metadata", "tree", "fetch", "clean", "locate-project", "pkgid"}
)

// runCargo runs the real cargo so that it does not reuse a plain build of a library. Cargo's fingerprints ignore the wrapper.
func runCargo(args []string) error {
	cargo := realCargo()
	if cargo == "" {
		return errors.New("cargo is not in PATH")
	}

	c := parseCargo(args)
	env := c.wrapperEnv(sessionDir()) // a script may have changed the directory or the wrapper
	if slices.Contains(runningTests, c.subcommand) && sessionDir() != "" {
		note(testNotes, c.subcommand)
		env = append(env, dirVariable+"="+filepath.Join(sessionDir(), testsDir))
	}

	isSeparate := slices.Contains(notBuilding, c.subcommand)
	if !isSeparate {
		overrides := c.separateBuild()
		args = slices.Insert(args, c.configAt, overrides...)
		isSeparate = len(overrides) > 0
	}

	if c.subcommand == "install" {
		c.noteInstall()
	}

	for _, setting := range append(env, fmt.Sprint(separateVariable, "=", isSeparate)) {
		name, value, _ := strings.Cut(setting, "=")
		os.Setenv(name, value)
	}

	os.Unsetenv("CARGO_MANIFEST_DIR") // see isBuildSeparate
	return shim.Become(slices.Concat([]string{cargo}, args)...)
}

// separateBuild returns the options that keep the traced build apart. If there are none, it deletes the plain build instead.
func (c cargoCommand) separateBuild() (options []string) {
	w, err := c.workspace()
	if err != nil { // the command reports the error, or needs no workspace
		return nil
	}

	options = c.overrides(w)
	if len(options) == 0 {
		w.evictPlain()
	}
	return options
}

// isBuildSeparate reports whether the shim has kept the cargo that calls the wrapper from the plain build. A program under
// cargo run or cargo test, which has CARGO_MANIFEST_DIR, inherits the shim's variable but can bypass it through $CARGO.
func isBuildSeparate() bool {
	return os.Getenv(separateVariable) == "true" && os.Getenv("CARGO_MANIFEST_DIR") == ""
}

// realCargo returns the first cargo in PATH that is not a shim, or "".
func realCargo() string {
	for _, dir := range filepath.SplitList(os.Getenv("PATH")) {
		// A directory that also has the wrapper belongs to a session, perhaps an outer one. Its cargo would call itself.
		if _, err := os.Stat(shim.Path(dir, wrapperName)); err == nil || !filepath.IsAbs(dir) {
			continue
		}
		if path, err := exec.LookPath(shim.Path(dir, shimName)); err == nil {
			return path
		}
	}
	return ""
}

// A cargoCommand is a command line of cargo.
type cargoCommand struct {
	args       []string // up to "--"
	subcommand string
	configAt   int // where more --config options can go
}

func parseCargo(args []string) cargoCommand {
	if end := slices.Index(args, "--"); end >= 0 {
		args = args[:end]
	}

	c := cargoCommand{args: args}
	for i := 0; i < len(args) && (c.subcommand == "" || c.subcommand == "nextest"); i++ {
		switch arg := args[i]; {
		case slices.Contains([]string{"--config", "--color", "--manifest-path", "-Z", "-C"}, arg): // their values are no subcommands
			i++
		case !strings.HasPrefix(arg, "-") && !strings.HasPrefix(arg, "+"):
			c.subcommand = strings.TrimSpace(c.subcommand + " " + arg)
			c.configAt = i + 1

			// A --config after cargo's own subcommand would replace the user's before it.
			if c.subcommand == arg && option(args[:i], "--config") != "" && option(args[i:], "--config") == "" {
				c.configAt = i
			}
		}
	}
	return c
}

// onlyBuilds reports whether the command runs none of the programs that it builds.
func (c cargoCommand) onlyBuilds() bool {
	return slices.Contains(onlyBuilding, c.subcommand) || slices.Contains(c.args, "--no-run")
}

// query runs another subcommand with the same toolchain, manifest and configuration.
func (c cargoCommand) query(args ...string) ([]byte, error) {
	for i, arg := range c.args {
		switch name, _, _ := strings.Cut(arg, "="); {
		case i == 0 && strings.HasPrefix(arg, "+"):
			args = slices.Insert(args, 0, arg)
		case name == "--manifest-path", name == "--config":
			args = append(args, name, option(c.args[i:], name))
		case arg == "--offline", arg == "--locked", arg == "--frozen":
			args = append(args, arg)
		}
	}

	cmd := exec.Command(cmp.Or(realCargo(), os.Getenv("CARGO")), args...)
	cmd.Env = append(os.Environ(), "RUSTC_WRAPPER=") // the wrapper makes queries itself, and would recurse
	return cmd.Output()
}

// overrides returns options that give each library a profile of its own. The traced build of the library and its dependents
// then has other file names than the plain one, and both stay in the target directory.
func (c cargoCommand) overrides(w workspace) (options []string) {
	if !slices.Contains(building, c.subcommand) {
		return nil
	}

	if _, err := os.Stat(filepath.Join(w.Root, "Cargo.lock")); errors.Is(err, os.ErrNotExist) {
		_, _ = c.query("generate-lockfile") // the command would write the same file, and reports any error
	}

	for _, name := range lockedLibraries(readText(w.Root, "Cargo.lock")) {
		if c.hasQualifiedOverride(w, name) {
			return nil
		}
		for _, profile := range []string{"dev", "release"} { // all others inherit from these
			// The number is unusual, and does not affect the program's behaviour.
			options = append(options, "--config", fmt.Sprintf("profile.%s.package.%s.codegen-units=15", profile, name))
		}
	}
	return options
}

// lockedLibraries returns the packages in a Cargo.lock that may be libraries. It knows forks by their dependencies.
// A wrong guess costs one more build of that package.
func lockedLibraries(lock string) (names []string) {
	for _, block := range strings.Split(lock, "[[package]]")[1:] {
		block, _, _ = strings.Cut(block, "[[") // unused patches follow the last package
		_, rest, _ := strings.Cut(block, `name = "`)
		name, rest, _ := strings.Cut(rest, `"`)

		needs := func(crate string) bool {
			return strings.Contains(rest, `"`+crate+`"`) || strings.Contains(rest, `"`+crate+" ")
		}

		// raft-rs depends on getset and slog, and openraft on anyerror and validit.
		isFork := needs("getset") && (needs("slog") || strings.Contains(name, "raft")) || needs("anyerror") && needs("validit")
		if name == "raft" || name == "openraft" || isFork {
			names = append(names, name)
		}
	}
	return slices.Compact(names)
}
