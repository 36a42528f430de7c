package traced

import (
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"
	"github.com/raftdiag/raftdiag/model"
)

var indexInWords = regexp.MustCompile(
	`(?i)(entry|index|commit(?:Index =| reached|ted)?|leaderCommit|up to|ends at|, not|index from|index was)[ =]-?\d+( to \d+)?`)

// Promise 33 for traces: if the program's first entry has index 0, each index of a result is one lower, and nothing else changes.
func TestValuesAsTraced(t *testing.T) {
	lower := func(text string) string {
		return regexp.MustCompile(`-?\d+`).ReplaceAllStringFunc(text, func(number string) string {
			n, _ := strconv.Atoi(number)
			return strconv.Itoa(n - 1)
		})
	}

	datadriven.RunTest(t, "testdata/rules", func(t *testing.T, d *datadriven.TestData) string {
		var rec recording
		rec.run(t, alternatives.ReplaceAllString(d.Input, "$1"))
		usual := listTexts(rec.events)

		for i := range rec.events {
			rec.events[i].Set |= model.ShiftedIndexes
		}
		if got, want := listTexts(rec.events), indexInWords.ReplaceAllStringFunc(usual, lower); got != want {
			t.Errorf("%s: got\n%s\nwant\n%s", d.Pos, got, want)
		}
		return d.Expected
	})
}

// listTexts returns the sentences and labels of a failed test.
func listTexts(events []model.Event) string {
	var texts []string
	result := judge(build(events), model.TestFailed, "")
	for _, d := range result.Deviations {
		texts = append(texts, d.Summary, d.Earlier)
	}
	for _, v := range result.Violations {
		texts = append(texts, v.Summary)
	}

	if s := result.Scene; s != nil {
		for _, step := range s.Steps {
			texts = append(texts, step.Label)
		}
		for _, n := range s.Nodes {
			for _, run := range n.Log {
				texts = append(texts, "index "+strconv.FormatUint(run.First, 10)+" to "+strconv.FormatUint(run.Last, 10))
			}
		}
	}
	return strings.Join(texts, "\n")
}
