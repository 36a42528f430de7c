package instrument

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
)

// A command is what the user runs: go test, or something that calls it, such as make.
type command struct {
	dir        string
	isGoTest   bool
	patterns   []string
	buildFlags []string
	goFlags    string // as configured
}

var (
	// The flags of go test that select what is compiled.
	buildFlags = strings.Fields("race msan asan trimpath tags mod modfile gcflags")
	// The flags of go test that take no value.
	switches = strings.Fields("a n x v c race msan asan trimpath work json short failfast fullpath benchmem artifacts " +
		"modcacherw linkshared buildvcs")
)

func parseCommand(ctx context.Context, dir string, args []string) (*command, error) {
	c := &command{dir: dir}
	flags, err := c.goTool(ctx, "env", "GOFLAGS")
	if err != nil {
		return nil, err
	}
	c.goFlags = flags
	program := strings.TrimSuffix(filepath.Base(args[0]), ".exe")
	words := slices.Concat(strings.Fields(flags), args[1:])
	for i := 0; i < len(words) && words[i] != "-args"; i++ {
		flag, isFlag := strings.CutPrefix(words[i], "-")
		if !isFlag {
			if c.isGoTest {
				c.patterns = append(c.patterns, flag)
			}
			c.isGoTest = c.isGoTest || program == "go" && flag == "test"
			continue
		}
		name, value, hasValue := strings.Cut(strings.TrimPrefix(strings.TrimPrefix(flag, "-"), "test."), "=")
		takesValue := name == "C" || program == "go" && !slices.Contains(switches, name)
		if !hasValue && takesValue && i+1 < len(words) {
			i++
			value, flag = words[i], name+"="+words[i]
		}
		switch {
		case strings.HasPrefix(name, "cover") && value != "false":
			return nil, errors.New("go test cannot measure the coverage of rewritten source (hint: omit -" + name + ")")
		case name == "overlay":
			return nil, errors.New("the command has its own -overlay")
		case name == "C" && filepath.IsAbs(value):
			c.dir = value
		case name == "C":
			c.dir = filepath.Join(dir, value)
		case slices.Contains(buildFlags, name):
			c.buildFlags = append(c.buildFlags, "-"+flag)
		}
	}
	if !c.isGoTest {
		c.patterns = []string{"./..."}
	}
	return c, nil
}

// goTool runs the go command. Its error has the first diagnostic.
func (c *command) goTool(ctx context.Context, args ...string) (string, error) {
	var stderr bytes.Buffer
	cmd := exec.CommandContext(ctx, "go", args...)
	cmd.Dir, cmd.Stderr = c.dir, &stderr
	out, err := cmd.Output()
	if err == nil {
		return strings.TrimSpace(string(out)), nil
	}
	for line := range strings.Lines(stderr.String()) {
		if !strings.HasPrefix(line, "#") {
			return "", errors.New(strings.TrimSpace(line))
		}
	}
	return "", fmt.Errorf("go %s: %w", args[0], err)
}
