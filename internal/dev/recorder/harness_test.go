//go:build long && linux

package recorder

import (
	"bufio"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/tidwall/gjson"

	"github.com/raftdiag/raftdiag/internal/trace/inject/segment"
)

const (
	limit      = 1 << 20 // of each recording, in bytes
	ringSize   = 16
	keptOfWait = 3 // the segment in which it began, and its neighbours
)

// A server is a traced build.
type server struct {
	raftdiag, source, binary string
	stall                    string // the patterns of the screen after that step
}

// A trial is one test of a server, with a folder of its own.
type trial struct {
	*testing.T
	server
	dir string
	env []string // all that the server gets, so it has no PATH in which to find raftdiag
}

func (s server) trial(t *testing.T) *trial {
	dir := t.TempDir()
	return &trial{t, s, dir, []string{"RAFTDIAG_RECORD=" + dir, "RAFTDIAG_TRACE_MIB=1", "GORACE=halt_on_error=1"}}
}

func (t *trial) check(err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// expect checks text against regular expressions, separated by "; ". One that starts with "!" must not match.
func (t *trial) expect(text, patterns string) {
	t.Helper()
	for want := range strings.SplitSeq(patterns, "; ") {
		if pattern, isAbsent := strings.CutPrefix(want, "!"); regexp.MustCompile(pattern).MatchString(text) == isAbsent {
			t.Fatalf("want %s in:\n%s", want, text[max(0, len(text)-3000):])
		}
	}
}

// shell runs a script beside the source. Its output ends with the exit code.
func (t *trial) shell(script string) string {
	cmd := exec.CommandContext(t.Context(), "sh", "-c", `raftdiag() { "$RAFTDIAG" "$@"; }; `+script+`; echo "exit $?"`)
	cmd.Dir = t.source
	cmd.Env = append(cmd.Environ(), "RAFTDIAG="+t.raftdiag, "RAFTDIAG_ARTIFACTS="+t.TempDir(), "server="+t.binary, "dir="+t.dir)
	out, err := cmd.CombinedOutput()
	t.check(err)
	return string(out)
}

// run returns the output of the server. It calls one function during each step idle.
func (t *trial) run(steps string, whileIdle ...func()) string {
	t.Helper()
	var output, stderr strings.Builder
	cmd := exec.CommandContext(t.Context(), t.binary, strings.Fields(steps)...)
	cmd.Dir, cmd.Env, cmd.Stderr = filepath.Dir(t.dir), t.env, &stderr
	in, err := cmd.StdinPipe()
	t.check(err)
	out, err := cmd.StdoutPipe()
	t.check(err)
	t.check(cmd.Start())

	for lines := bufio.NewScanner(out); lines.Scan(); {
		if lines.Text() != "idle" {
			output.WriteString(lines.Text() + "\n")
			continue
		}
		whileIdle[0]()
		whileIdle = whileIdle[1:]
		_, _ = io.WriteString(in, "\n") // Wait reports a crash
	}

	if err := cmd.Wait(); err != nil && err.Error() != "signal: killed" {
		t.Fatalf("%s: %v\n%s", steps, err, &stderr)
	}
	return output.String() + stderr.String()
}

func (t *trial) await(holds func() bool) {
	for deadline := time.Now().Add(2 * time.Minute); !holds(); time.Sleep(20 * time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatalf("the recording is stuck at %v", t.numbers())
		}
	}
}

func (t *trial) awaitSegments(count int) {
	start := t.newest()
	t.await(func() bool { return t.newest() >= start+count })
}

// wrap waits until each segment that nothing keeps is replaced.
func (t *trial) wrap() { t.awaitSegments(ringSize + 2) }

func (t *trial) files() []string {
	paths, err := filepath.Glob(filepath.Join(t.dir, "*"))
	t.check(err)
	return paths
}

func (t *trial) numbers() (numbers []int) {
	for _, path := range t.files() {
		numbers = append(numbers, segment.Parse(path).Number)
	}
	return numbers
}

func (t *trial) newest() int { return last(append([]int{0}, t.numbers()...), 1)[0] }

// beforeHole returns the segments of a single process that have outlived newer ones.
func (t *trial) beforeHole() []string {
	numbers := t.numbers()
	for i := len(numbers) - 1; i > 0; i-- {
		if numbers[i] != numbers[i-1]+1 {
			return t.files()[:i]
		}
	}
	return nil
}

func (t *trial) read(paths ...string) (text string) {
	t.Helper()
	for _, path := range paths {
		content, err := os.ReadFile(path)
		t.check(err)
		text += string(content)
	}
	return text
}

func (t *trial) lines(paths ...string) (lines []gjson.Result) {
	for line := range strings.Lines(t.read(paths...)) {
		if !strings.HasSuffix(line, "\n") { // a kill may cut off the last
			break
		}
		if !gjson.Valid(line) {
			t.Fatalf("a line is damaged: %s", line)
		}
		lines = append(lines, gjson.Parse(line))
	}
	return lines
}

func (t *trial) expectFull() {
	t.Helper()
	if size := len(t.read(t.files()...)); size > limit || size < limit*3/4 {
		t.Errorf("the folder has %d bytes for a limit of %d", size, limit)
	}
}

func last[T any](list []T, count int) []T { return list[max(0, len(list)-count):] }
