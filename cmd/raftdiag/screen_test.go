package main_test

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/command/mcpserver"
	"github.com/raftdiag/raftdiag/internal/dev/agree"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report"
	"github.com/raftdiag/raftdiag/report/screen"
)

// destroys matches commands that delete or move data, or that change the membership by force.
var destroys = regexp.MustCompile(`(?i)(^|[;&|] *|sudo )(rm|mv) |` +
	`force.new.cluster|member remove|remove-peer|> *\S*peers\.json|restore |cluster-reset`)

// checkScreen fails if the first screen takes more than 22 rows of 80 columns, shows a destructive command or a part of a
// procedure, does not end with the command for the full report, or disagrees with another output. r may be nil.
func checkScreen(t *testing.T, r *model.Report) {
	t.Helper()
	if r == nil {
		return
	}
	var b strings.Builder
	if err := report.Brief(&b, r, report.Options{Width: 80, Arguments: "logs/"}); err != nil {
		t.Fatal(err)
	}
	out, rows := b.String(), 0
	var lines []string
	for line := range strings.Lines(out) {
		rows += max(utf8.RuneCountInString(line)-2, 0)/80 + 1
		lines = append(lines, strings.TrimSpace(line))
	}
	if dir := os.Getenv("RAFTDIAG_SCREENS"); dir != "" { // for reading them all
		if err := os.WriteFile(filepath.Join(dir, filepath.Base(t.Name())+".txt"), []byte(out), 0o644); err != nil {
			t.Error(err)
		}
	}
	ending := " raftdiag analyze --full logs/\n"
	if s := screen.New(r, r.Answer, answer.MainGroup(r), screen.Options{}); s != nil && s.Narrow != "" {
		ending += "      raftdiag " + s.Narrow + " logs/\n"
	}
	if rows > 22 || r.Answer != nil && !strings.HasSuffix(out, ending) {
		t.Errorf("the screen has %d rows, or lacks its last:\n%s", rows, out)
	}
	if r.Answer == nil {
		return
	}
	checkValues(t, r.Answer)
	if err := agree.CheckOutputs(r, mcpserver.Describe); err != nil {
		t.Error(err)
	}

	// Only the first procedure may be shown. Its commands may recur in later ones.
	steps := r.Answer.Steps
	end := 1
	for end < len(steps) && steps[end].IsPart {
		end++
	}
	var first, shown []string
	for i, s := range steps {
		for _, command := range s.Run {
			if i < end {
				first = append(first, command)
			}
			if !slices.Contains(lines, command) || i >= end && slices.Contains(first, command) {
				continue
			}
			if s.Destroys || destroys.MatchString(command) || i >= end && s.IsPart {
				t.Errorf("the screen shows %q:\n%s", command, out)
			}
			if i < end {
				shown = append(shown, command)
			}
		}
	}
	if len(shown) > 0 && len(shown) < len(first) {
		t.Errorf("the screen shows %d of the %d commands of a procedure:\n%s", len(shown), len(first), out)
	}
}

var (
	// emptyValue matches what a missing value leaves in a sentence.
	emptyValue = regexp.MustCompile(`(?i)\b(on|of|from|to|nodes?|start|remove) none\b|\S  \S| [,.:;]( |$)|\s\(\)|\{\w+(\|\w+)?\}|<nil>|%!`)
	// emptyArgument matches the same in a command.
	emptyArgument = regexp.MustCompile(`(--[\w-]+|\b[A-Z_]+)=( |$)|\S  \S| $|://(:| |$)|\{(host|port|address)\}|\bnone\b`)
)

// checkValues checks that no sentence or command of an answer has an empty value, and that a guess destroys no data.
func checkValues(t *testing.T, a *model.Answer) {
	t.Helper()
	texts := slices.Concat([]string{a.Headline, a.Because, a.Detail}, a.Also, a.Unknown)
	for _, s := range a.Steps {
		texts = append(texts, s.Says)
		if s.When != nil {
			texts = append(texts, *s.When)
		}
		if slices.ContainsFunc(s.Run, emptyArgument.MatchString) {
			t.Errorf("a command has an empty value: %q", s.Run)
		}
		if s.Destroys && a.Certainty == model.Possible {
			t.Errorf("a possible cause leads to a step that destroys data: %s", s.Says)
		}
	}
	for _, text := range texts {
		if found := emptyValue.FindString(text); found != "" {
			t.Errorf("%q is an empty value: %s", found, text)
		}
	}
}
