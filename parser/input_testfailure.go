package parser

import (
	"bytes"
	"regexp"
	"slices"

	"github.com/raftdiag/raftdiag/model"
)

// testFailure matches the lines in which a test runner reports a failure, behind any prefix and inside any JSON string:
//
//	--- FAIL: TestElection (2.10s)
//	FAIL	example.com/raft	12.310s
//	test result: FAILED. 3 passed; 1 failed
//	        FAIL [   0.512s] kv::cluster elects_a_leader
//	FAILED tests/test_kv.py::test_put
//	Tests run: 3, Failures: 1, Errors: 0, Skipped: 0, Time elapsed: 3.1 s <<< FAILURE!
//	ClusterTest > put() FAILED
//	FAIL src/kv.test.ts
//
// The tabs may have become spaces or escapes.
var testFailure = regexp.MustCompile(`--- FAIL: (?:Test|Fuzz|Example|Benchmark)` +
	`|\bFAIL(?:\s|\\t|#011)+\S+?(?:\s|\\t|#011)+\d+\.\d{3}s` +
	`|test result: FAILED\. \d|\bFAIL \[ *[\d.]+s\] ` +
	`|\bFAILED \S+\.py::|<<< FAILURE!|Tests? > \S.* FAILED|\bFAIL +\S+\.(?:test|spec)\.[cm]?[jt]sx?\b|following tests FAILED:`)

// longerWords are on each such line in which a letter follows FAIL.
var longerWords = []string{"test result: ", ".py::", "<<< ", " > ", "tests "}

// colourCode matches a terminal's code for a colour, also as JSON escapes it.
var colourCode = regexp.MustCompile(`(?:\x1b|\\u001[bB])(?:\[[0-9;]*m\x0f?|\(B)`)

// findTestFailure returns the number of the first line of a block that reports a failed test, or 0.
func findTestFailure(data []byte) int64 {
	const reach = 256 // bytes on either side; it bounds the work on a long line
	for from := 0; ; {
		at := indexByLast(data[from:], "FAIL") // each INFO has its first letter
		if at < 0 {
			return 0
		}

		at += from
		from = at + len("FAIL")
		before, after := data[max(at-reach, 0):at], data[from:min(from+reach, len(data))]
		before = before[bytes.LastIndexByte(before, '\n')+1:]
		after, _, _ = bytes.Cut(after, []byte{'\n'})

		// Servers log FAILED and FAILURE on many lines, and the patterns are slow.
		isLongerWord := len(after) > 0 && 'A' <= after[0] && after[0] <= 'Z'
		line := data[at-len(before) : from+len(after)]
		if isLongerWord && !slices.ContainsFunc(longerWords, func(word string) bool { return bytes.Contains(line, []byte(word)) }) {
			continue
		}
		if testFailure.Match(colourCode.ReplaceAll(line, nil)) {
			return int64(bytes.Count(data[:at], []byte{'\n'})) + 1
		}
	}
}

// FailedTest returns the first line of the inputs in which a test runner reports a failure, if there is one.
func (r *Result) FailedTest() (at model.Position, ok bool) {
	for _, in := range slices.Concat(r.Inputs, r.PassedOver) {
		if s := r.sources[in.Source]; s != nil && s.failedTest > 0 {
			return model.Position{Source: s.name, Line: s.failedTest}, true
		}
	}
	return at, false
}
