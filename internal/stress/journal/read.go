package journal

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/text/phrase"
	"github.com/raftdiag/raftdiag/internal/text/shell"
)

// longestLine allows for a record that lists a million lost writes.
const longestLine = 8 << 20

// A Journal is a journal that was read.
type Journal struct {
	Run    raftdiag.StressRun // its evidence has positions, and no text
	Logs   []string           // of the nodes that were started, or of all if none was
	Faults []raftdiag.Saying  // the staged ones, for a timeline

	path      string
	arguments []string
	isRunning map[string]bool
	staged    []string // in the present step
}

// Find returns the path of the journal that an input is or contains, or the empty string.
func Find(input string) string {
	path := input
	if filepath.Base(input) != FileName {
		path = filepath.Join(input, FileName)
	}

	// Reading a pipe would take its first bytes from the parser.
	if info, err := os.Stat(path); err != nil || !info.Mode().IsRegular() {
		return ""
	}
	file, err := os.Open(path)
	if err != nil {
		return ""
	}
	defer file.Close()

	var header struct{ Schema string }
	if json.NewDecoder(io.LimitReader(file, longestLine)).Decode(&header) != nil || !strings.HasPrefix(header.Schema, schemaFamily) {
		return ""
	}
	return path
}

// Read reads the journal at path. One that breaks off is that of an unfinished run.
func Read(path string) (*Journal, error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer file.Close()

	j := &Journal{path: path, isRunning: map[string]bool{}, Run: raftdiag.StressRun{Outcome: raftdiag.StressUnfinished, Passed: []string{}}}
	lines := bufio.NewScanner(file)
	lines.Buffer(nil, longestLine)
	for line := int64(1); lines.Scan(); line++ {
		var r Record
		err := json.Unmarshal(lines.Bytes(), &r)
		if err != nil && !lines.Scan() {
			break
		}
		if err == nil {
			err = j.add(r, line)
		}
		if err != nil {
			return nil, fmt.Errorf("read %s:%d: %w", path, line, err)
		}
	}
	if err := lines.Err(); err != nil {
		return nil, fmt.Errorf("read %s: %w", path, err)
	}

	j.finish()
	return j, nil
}

func (j *Journal) add(r Record, line int64) error {
	if i := slices.IndexFunc(r.Nodes, func(name string) bool { return !NodeName.MatchString(name) }); i >= 0 {
		return fmt.Errorf("%q is not the name of a node", r.Nodes[i])
	}
	if line == 1 && r.Schema != schema {
		return fmt.Errorf("unknown version %q (hint: upgrade raftdiag, or pass only the logs)", r.Schema)
	}

	run := &j.Run
	switch r.Kind {
	case Began:
		run.Nodes, j.arguments = r.Nodes, r.Arguments
	case StepBegan:
		run.Step, j.staged = r.Step, nil
	case StepPassed:
		run.Passed = append(run.Passed, r.Step)
	case Started, Killed, Paused, Resumed:
		j.addAction(r, line)
	case Wrote:
		if r.OK {
			run.Acknowledged++
		}
	case Ended:
		run.Outcome, run.Summary, run.Output, run.ReadBack = r.Outcome, r.Summary, r.Output, r.ReadBack
		if r.Line > 0 && len(r.Nodes) > 0 {
			run.Evidence = []raftdiag.Quote{{Source: LogOf(filepath.Dir(j.path), r.Nodes[0]), Line: r.Line, Says: "its last line"}}
		}
	}
	return nil
}

func (j *Journal) addAction(r Record, line int64) {
	j.staged = append(j.staged, string(r.Kind)+" "+phrase.List(r.Nodes))

	at := raftdiag.Stamp(r.Time.UnixNano())
	for _, node := range r.Nodes {
		j.isRunning[node] = r.Kind == Started || r.Kind == Resumed
		if r.Kind == Started { // its own log shows that
			continue
		}

		event := &raftdiag.Event{Kind: raftdiag.Injected, Time: at, Pos: raftdiag.Position{Source: j.path, Line: line}}
		j.Faults = append(j.Faults, raftdiag.Saying{Node: node, Says: fmt.Sprintf("is %s by the step %s", r.Kind, j.Run.Step),
			Mood: raftdiag.Routine, Times: 1, Event: event, Until: at})
	}
}

func (j *Journal) finish() {
	run := &j.Run
	for _, node := range run.Nodes {
		log := LogOf(filepath.Dir(j.path), node)
		if _, wasStarted := j.isRunning[node]; wasStarted || len(j.isRunning) == 0 {
			j.Logs = append(j.Logs, log)
		}
		if !j.isRunning[node] {
			run.Stopped = append(run.Stopped, log)
		}
	}

	if run.Outcome == raftdiag.StressPassed || run.Step == "" {
		run.Step = ""
		return
	}

	run.Staged, run.Repeat = strings.Join(j.staged, ", "), "raftdiag stress"
	for _, word := range append(j.arguments, "--steps", run.Step) {
		run.Repeat += " " + shell.Quote(word)
	}
}
