package rusttrace

import (
	"bufio"
	"cmp"
	"errors"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"strconv"
	"strings"
)

// splitLogs copies the lines that hooks/openraft.rs wrote to the directories of their tests, one file for each process.
// dirOf returns "" for a test that is not wanted.
func splitLogs(paths []string, tests *Tests, dirOf func(program, test string) string) error {
	// Beside longer logs, one that is cut looks like a node that died. So all end at the first cut.
	end := ""
	for _, path := range paths {
		if at, isCut := strings.CutPrefix(cutLine(path), "cut "); isCut && (end == "" || at < end) {
			end = at
		}
	}

	for _, path := range paths {
		if err := splitLog(path, end, tests, dirOf); err != nil {
			return fmt.Errorf("split openraft's log by test: %w", err)
		}
	}
	return nil
}

// splitLog copies one process's lines up to the timestamp end, or all if that is empty.
func splitLog(path, end string, tests *Tests, dirOf func(program, test string) string) (err error) {
	in, err := os.Open(path)
	if err != nil {
		return err
	}
	defer in.Close()

	byOwner := map[string]*bufio.Writer{} // nil for an owner that is not wanted
	byDir := map[string]*bufio.Writer{}

	lines := bufio.NewScanner(in)
	lines.Buffer(nil, math.MaxInt)
	for lines.Scan() {
		owner, text, _ := strings.Cut(lines.Text(), " ")

		// Timestamps have a fixed width, so they compare as text. Headers and continued lines have none.
		if stamp, _, _ := strings.Cut(text, " "); len(stamp) == len(end) && strings.HasSuffix(stamp, "Z") && stamp >= end {
			break
		}

		if w, isKnown := byOwner[owner]; isKnown {
			if w != nil {
				fmt.Fprintln(w, text) // Flush returns the error
			}
			continue
		}

		// The first line of an owner is its header.
		header := strings.SplitN(text, "\t", 4)
		if len(header) < 4 {
			continue // the process died during the write
		}
		pid, _ := strconv.Atoi(header[0])
		program, test, thread := header[1], header[2], header[3]
		number, _ := strconv.Atoi(owner)

		dir := dirOf(program, cmp.Or(test, tests.of(pid, number, thread)))

		if dir != "" && byDir[dir] == nil {
			_ = os.MkdirAll(dir, 0o777) // Create returns the error
			out, cause := os.Create(filepath.Join(dir, fmt.Sprintf("pid%d.log", pid)))
			if cause != nil {
				return cause
			}
			byDir[dir] = bufio.NewWriter(out)
			defer func() { err = errors.Join(err, byDir[dir].Flush(), out.Close()) }()
		}
		byOwner[owner] = byDir[dir]
	}
	return lines.Err()
}
