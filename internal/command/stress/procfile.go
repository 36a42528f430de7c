package stress

import (
	"bufio"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/input/journal"
	"github.com/raftdiag/raftdiag/parser/intake"
)

// leastVoters is the smallest cluster that keeps a majority without one node.
const leastVoters = 3

// A Procfile lists the nodes of a cluster.
type Procfile struct {
	Dir             string // in which the commands run
	Names, Commands []string
}

// ReadProcfile reads lines of the form NAME: COMMAND. It skips blank lines and comments.
func ReadProcfile(path string) (*Procfile, error) {
	text, err := readTextFile(path)
	if err != nil {
		return nil, err
	}

	p := &Procfile{Dir: filepath.Dir(path)}
	lines, number := bufio.NewScanner(strings.NewReader(text)), 1
	for ; lines.Scan(); number++ {
		line := strings.TrimSpace(lines.Text())
		if line == "" || line[0] == '#' {
			continue
		}
		if err := p.add(line); err != nil {
			return nil, fmt.Errorf("%s:%d: %w", path, number, err)
		}
	}
	if err := lines.Err(); err != nil {
		return nil, fmt.Errorf("%s:%d: %w", path, number, err)
	}

	if len(p.Names) < leastVoters {
		return nil, fmt.Errorf("%s has %s, and a cluster needs %d to survive a failure (hint: write one line for each node)",
			path, phrase.CountOf(len(p.Names), "node"), leastVoters)
	}
	return p, nil
}

// lineEnds has those of Windows and of the classic Mac OS.
var lineEnds = strings.NewReplacer("\r\n", "\n", "\r", "\n")

// readTextFile returns the text of a file in UTF-8, with a line feed at the end of each line.
func readTextFile(path string) (string, error) {
	data, err := os.ReadFile(path)
	if err != nil {
		return "", err
	}

	text, err := intake.DecodeText(data)
	if err != nil {
		return "", fmt.Errorf("read %s: %w", path, err)
	}
	return lineEnds.Replace(string(text)), nil
}

func (p *Procfile) envFile() string { return filepath.Join(p.Dir, ".env") }

// CheckMembers returns an error unless names is empty, or selects enough processes for a cluster.
func (p *Procfile) CheckMembers(names []string) error {
	for _, name := range names {
		if !slices.Contains(p.Names, name) {
			return fmt.Errorf("the Procfile has no %q (hint: it has %s)", name, phrase.List(p.Names))
		}
	}

	if count := len(slices.Compact(slices.Sorted(slices.Values(names)))); count > 0 && count < leastVoters {
		return fmt.Errorf("a cluster needs %d nodes to survive a failure", leastVoters)
	}
	return nil
}

func (p *Procfile) add(line string) error {
	name, command, hasColon := strings.Cut(line, ":")
	command = strings.TrimSpace(command)

	// Some file systems ignore case, and each node needs a log of its own.
	isSame := func(other string) bool { return strings.EqualFold(other, name) }
	switch {
	case !hasColon || !journal.NodeName.MatchString(name) || strings.ContainsRune(command, 0):
		return fmt.Errorf("want NAME: COMMAND, got %.60q (hint: a name has letters, digits, _ and -)", line)
	case command == "":
		return fmt.Errorf("%s has no command", name)
	case slices.ContainsFunc(p.Names, isSame):
		return fmt.Errorf("the name %s is used twice", name)
	}

	p.Names, p.Commands = append(p.Names, name), append(p.Commands, command)
	return nil
}
