package gotest

import (
	"bufio"
	"cmp"
	"fmt"
	"io"
	"path"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/internal/input/godump"
	"github.com/raftdiag/raftdiag/model"
)

var (
	timeoutPanic = regexp.MustCompile(`^panic: test timed out after (\S+)`)
	runningTest  = regexp.MustCompile(`^[\t ]+(?:Test|Fuzz|Example)\S* \(([0-9a-zµ.]+)\)$`)
)

// ReadTimeout reads the panic with which go test ends a test binary at its -timeout. It returns nil if output has none.
func ReadTimeout(output io.Reader) (t *model.TestTimeout) {
	var dump godump.Reader
	in := bufio.NewReader(output)
	for isMore := true; isMore; {
		line, err := in.ReadString('\n')
		line, isMore = strings.TrimRight(line, "\r\n"), err == nil
		t = readTimeoutLine(t, line)
		if t != nil {
			dump.Read(model.Quote{Text: line})
		}
	}

	if t != nil && dump.Err == nil {
		t.Blocked = groupBlocked(dump.Goroutines)
	}
	return t
}

// readTimeoutLine adds a line to t, which is nil until the panic.
func readTimeoutLine(t *model.TestTimeout, line string) *model.TestTimeout {
	if t == nil {
		if m := timeoutPanic.FindStringSubmatch(line); m != nil {
			limit, _ := time.ParseDuration(m[1])
			t = &model.TestTimeout{Limit: limit, Ran: limit}
		}
	} else if strings.TrimSpace(line) == "running tests:" { // since Go 1.20
		t.Ran = 0
	} else if m := runningTest.FindStringSubmatch(line); m != nil {
		ran, _ := time.ParseDuration(m[1])
		t.Ran = max(t.Ran, ran)
	}
	return t
}

// groupBlocked counts the goroutines by the call in the program's own code at which they wait. The test's own
// come first, then those that wait for a lock or to send: in a healthy program these waits are short.
func groupBlocked(all []*godump.Goroutine) (calls []model.BlockedCall) {
	places := map[model.BlockedCall]int{} // in calls
	for _, g := range all {
		// After a panic, it is the deferred call that waits.
		frames := slices.DeleteFunc(slices.Concat(g.Deferred, g.Frames),
			func(f godump.Frame) bool { return strings.HasPrefix(path.Base(f.File), "raftdiag_") })
		k := slices.IndexFunc(frames, func(f godump.Frame) bool { return !f.IsStandard() })
		if k < 0 || g.IsRunning() || g.Calls("testing.(*M).Run") {
			continue
		}

		c := model.BlockedCall{Call: g.State, Function: path.Base(frames[k].Name), Goroutines: 1, IsTest: g.IsTest(),
			Position: fmt.Sprint(path.Base(frames[k].File), ":", frames[k].Line)}
		if k > 0 && !strings.HasPrefix(frames[k-1].Name, "runtime.") {
			c.Call = frames[k-1].Name
		}
		if c.Call == "testing.(*T).Run" || c.Call == "testing.(*T).Parallel" { // it waits for another test
			continue
		}

		if i, ok := places[c]; ok {
			calls[i].Goroutines++
		} else {
			places[c] = len(calls)
			calls = append(calls, c)
		}
	}

	rank := func(c model.BlockedCall) int {
		switch {
		case c.IsTest:
			return 0
		case strings.HasSuffix(c.Call, "Lock"), strings.HasPrefix(c.Call, "chan send"), c.Call == "select (no cases)":
			return 1
		}
		return 2
	}

	slices.SortStableFunc(calls, func(a, b model.BlockedCall) int { return cmp.Or(rank(a)-rank(b), b.Goroutines-a.Goroutines) })
	return calls
}
