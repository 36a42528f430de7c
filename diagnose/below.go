package diagnose

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/input/crash"
	"github.com/raftdiag/raftdiag/model"
)

// Some errors say where or why they happened only several lines further down. Each line may have a collector's prefix.
//
//	panic: log not found                              Error joining the node: Error making API request.
//
//	goroutine 1 [running]:                            URL: POST http://127.0.0.1:8200/v1/sys/storage/raft/join
//	example.com/kv.(*Store).Open(0xc000112000)        Code: 500. Errors:
//		/src/kv/store.go:45 +0x14
//	                                                  * the reason
var (
	goPanic    = regexp.MustCompile(`(?:^|\s)panic: `)
	goCall     = regexp.MustCompile(`([^\s/]+)\([^()]*\)$`)
	goLocation = regexp.MustCompile(`([^\s/]+\.go:\d+)(?: \+0x.*)?$`)
	apiReason  = regexp.MustCompile(`(?:^|\s)\* \S`)

	// relaysPanic matches the functions that raise a panic for their caller, or raise it again.
	relaysPanic = regexp.MustCompile(`^(?:runtime|testing|log|zap|zapcore|logrus)\.|(?i:panic|fatal)`)
)

// addLinesBelow notes the frame of the first Go panic among quotes, and adds the reason of a failed request to Vault's API.
func (l *Logs) addLinesBelow(quotes []model.Quote) []model.Quote {
	all := []model.Quote{}
	firstPanic := slices.IndexFunc(quotes, func(q model.Quote) bool { return goPanic.MatchString(q.Text) })
	for i, q := range quotes {
		if i == firstPanic && q.Says == "" {
			q.Says = findPanicFrame(l.linesBelow(q, 30)) // a logger's frames take up to half of these
		}
		all = append(all, q)

		if strings.HasSuffix(q.Text, "Error making API request.") {
			lines := l.linesBelow(q, 6) // the example, and a line for the namespace
			n := slices.IndexFunc(lines, apiReason.MatchString)
			if n >= 0 && !slices.ContainsFunc(quotes, func(o model.Quote) bool { return o.Text == lines[n] }) {
				all = append(all, model.Quote{Source: q.Source, Line: q.Line + 1 + int64(n), Text: lines[n], Says: "the reason"})
			}
		}
	}
	return all
}

func (l *Logs) linesBelow(q model.Quote, count int64) (lines []string) {
	for n := range count {
		lines = append(lines, strings.TrimSpace(l.Text(model.Position{Source: q.Source, Line: q.Line + 1 + n})))
	}
	return lines
}

// findPanicFrame describes the frame that caused a panic, from the lines below its message: the first outside the dependencies, or else
// the first. It is empty if they have none.
func findPanicFrame(lines []string) (first string) {
	const longestMessage = 5 // lines; a later stack is that of another panic
	start := slices.IndexFunc(lines, func(line string) bool {
		return strings.Contains(line, "goroutine ") && strings.Contains(line, "[running")
	})
	if start < 0 || start > longestMessage {
		return ""
	}

	for frames := lines[start+1:]; len(frames) >= 2; frames = frames[2:] {
		call := goCall.FindStringSubmatch(frames[0])
		location := goLocation.FindStringSubmatch(frames[1])
		if call == nil || location == nil {
			break
		}

		// A deferred function that panics again is listed above the first panic.
		isDeferred := len(frames) > 2 && strings.Contains(" "+frames[2], " panic(")
		if relaysPanic.MatchString(call[1]) || isDeferred {
			continue
		}

		frame := "in " + call[1] + ", " + location[1]
		if !crash.IsOfDependency(frames[1]) {
			return frame
		}
		first = cmp.Or(first, frame)
	}
	return first
}
