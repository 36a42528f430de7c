package gotest

import (
	"bufio"
	"cmp"
	"io"
	"path"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag"
)

var (
	timeoutPanic  = regexp.MustCompile(`^panic: test timed out after (\S+)`)
	runningTest   = regexp.MustCompile(`^\t+(?:Test|Fuzz|Example)\S* \(([0-9a-zµ.]+)\)$`)
	goroutineHead = regexp.MustCompile(`^goroutine \d+ [^[]*\[([^,\]]+)`)
	framePosition = regexp.MustCompile(`^\t(.+:\d+)(?: |$)`)
	standardCall  = regexp.MustCompile(
		`^(bufio|bytes|container|context|crypto|encoding|fmt|internal|io|iter|log|maps|math|net|os|reflect|runtime|slices|sort|` +
			`strconv|strings|sync|syscall|testing|time)[./]`)
)

// A goroutine is the state and the stack of one goroutine, innermost call first.
type goroutine struct {
	state            string
	calls, positions []string
}

// ReadTimeout reads the panic with which go test ends a test binary at its -timeout. It returns nil if output has none.
func ReadTimeout(output io.Reader) *raftdiag.TestTimeout {
	var t *raftdiag.TestTimeout
	var all []goroutine
	in, call := bufio.NewReader(output), ""
	for isMore := true; isMore; {
		line, err := in.ReadString('\n')
		line, isMore = strings.TrimRight(line, "\r\n"), err == nil
		if t == nil {
			if m := timeoutPanic.FindStringSubmatch(line); m != nil {
				limit, _ := time.ParseDuration(m[1])
				t = &raftdiag.TestTimeout{Limit: limit, Ran: -1}
			}
		} else if m := runningTest.FindStringSubmatch(line); m != nil {
			ran, _ := time.ParseDuration(m[1])
			t.Ran = max(t.Ran, ran)
		} else if m := goroutineHead.FindStringSubmatch(line); m != nil {
			all = append(all, goroutine{state: m[1]})
		} else if m := framePosition.FindStringSubmatch(line); m != nil && len(all) > 0 && isCallFrame(call) {
			g := &all[len(all)-1]
			g.calls, g.positions = append(g.calls, call[:max(strings.LastIndexByte(call, '('), 0)]), append(g.positions, path.Base(m[1]))
		}
		call = line
	}
	if t != nil {
		if t.Ran < 0 { // before Go 1.20 the running tests are not listed
			t.Ran = t.Limit
		}
		t.Blocked = groupBlocked(all)
	}
	return t
}

func isCallFrame(line string) bool {
	return strings.HasSuffix(line, ")") && !strings.HasPrefix(line, "created by ")
}

// groupBlocked counts the goroutines by the call in the program's own code at which they wait. The test's own
// come first, then those that wait for a lock or to send: in a healthy program these waits are short.
func groupBlocked(all []goroutine) (calls []raftdiag.BlockedCall) {
	for _, g := range all {
		k := slices.IndexFunc(g.calls, func(call string) bool { return !standardCall.MatchString(call) })
		isRunning := g.state == "running" || g.state == "runnable"
		if k < 0 || isRunning || slices.Contains(g.calls, "testing.(*M).Run") {
			continue
		}
		c := raftdiag.BlockedCall{Call: g.state, Function: path.Base(g.calls[k]), Position: g.positions[k], Goroutines: 1,
			IsTest: slices.Contains(g.calls, "testing.tRunner")}
		if k > 0 && !strings.HasPrefix(g.calls[k-1], "runtime.") {
			c.Call = g.calls[k-1]
		}
		if c.Call == "testing.(*T).Run" || c.Call == "testing.(*T).Parallel" { // it waits for another test
			continue
		}
		i := slices.IndexFunc(calls, func(o raftdiag.BlockedCall) bool { o.Goroutines = 1; return o == c })
		if i < 0 {
			calls = append(calls, c)
		} else {
			calls[i].Goroutines++
		}
	}
	rank := func(c raftdiag.BlockedCall) int {
		switch {
		case c.IsTest:
			return 0
		case strings.HasSuffix(c.Call, "Lock"), strings.HasPrefix(c.Call, "chan send"), c.Call == "select (no cases)":
			return 1
		}
		return 2
	}
	slices.SortStableFunc(calls, func(a, b raftdiag.BlockedCall) int { return cmp.Or(rank(a)-rank(b), b.Goroutines-a.Goroutines) })
	return calls
}
