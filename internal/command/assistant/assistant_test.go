package assistant

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/parser"
)

func writeLog(t *testing.T, lines int, line func(n int) string) []string {
	var b strings.Builder
	for n := range lines {
		fmt.Fprintf(&b, "2026-01-01T10:%02d:%02d.250Z %s\n", n/60%60, n%60, line(n))
	}

	path := filepath.Join(t.TempDir(), "all.log")
	if err := os.WriteFile(path, []byte(b.String()), 0o600); err != nil {
		t.Fatal(err)
	}
	return []string{path}
}

func promptFor(t *testing.T, inputs []string) string {
	logs, err := parser.Inspect(t.Context(), inputs, parser.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer logs.Close()
	return Prompt(logs.Kinds(t.Context()), MaskForAssistant(logs))
}

func TestPromptHasALimit(t *testing.T) {
	prompt := promptFor(t, writeLog(t, 900, func(n int) string {
		if n == 899 {
			return "one vote"
		}
		word := strings.Map(func(r rune) rune { return r - '0' + 'k' }, fmt.Sprint(100+n%290))
		return "client " + word + strings.Repeat(" é"+word, 120)
	}))
	if len(prompt) > maxPrompt || !strings.Contains(prompt, "kinds left out") || !strings.Contains(prompt, "one vote") {
		t.Errorf("%d bytes:\n%s", len(prompt), prompt[len(Instruction):])
	}
}

func TestPromptIsMasked(t *testing.T) {
	inputs := writeLog(t, 20, func(n int) string {
		return []string{`push {"prev":4,"entries":[{"d":"zebra"}],"to":2}`, "client put key=zebra n=3", "login password=zebra123 ok",
			"append entries=[{Term:2 Command:zebra}] commit=7 \x1b]0;title\a"}[n%4]
	})

	prompt := promptFor(t, inputs)
	for _, text := range []string{"zebra", "\x1b", filepath.Dir(inputs[0])} {
		if strings.Contains(prompt, text) {
			t.Errorf("%q is in\n%s", text, prompt[len(Instruction):])
		}
	}
	for _, text := range []string{"push prev=4 entries.len=1 to=2", "key=*** n=3", "entries=[{Term:2 Command:***}] commit=7"} {
		if !strings.Contains(prompt, text) {
			t.Errorf("%q is not in\n%s", text, prompt[len(Instruction):])
		}
	}
}

const rightReply = "mapping:\n  every: 'me={node}'\n  rules:\n    - {is: commit, text: 'safe {commit}'}\n"

func TestReplies(t *testing.T) {
	for _, text := range []string{
		rightReply, Instruction + "```\n" + rightReply + "```",
		"Here it is:\r\n```yaml\r\n" + rightReply + "```\r\nGood luck.", "Here it is:\n" + rightReply + "\nThe rules: one.",
		"every: 'me={node}'\nrules:\n  - {is: commit, text: 'safe {commit}'}",
	} {
		if file, _, err := readReply(text); err != nil || file != rightReply {
			t.Errorf("%q: got %q and %v", text, file, err)
		}
	}

	for _, text := range []string{"I cannot.", rightReply + "fields: {texts: {a: ignore}}", rightReply + "dialects: []"} {
		if _, _, err := readReply(text); err == nil {
			t.Errorf("%q is accepted", text)
		}
	}
}

func TestSession(t *testing.T) {
	const broken, silent = "rules: [{is: comit, text: safe}]", ""
	unmatched, hinted := strings.Replace(rightReply, "safe", "safe at", 1), rightReply+"    - {is: stop, text: bye}\n"
	inputs := writeLog(t, 12, func(n int) string { return fmt.Sprintf("me=1 safe %d password=zebra123", n) })

	for name, c := range map[string]struct {
		replies           []string
		findings          string // in the second prompt
		file, keptInstead string
	}{
		"right at once":          {replies: []string{rightReply}, file: rightReply},
		"an invalid reply":       {replies: []string{broken, rightReply}, findings: `cannot be "comit"`, file: rightReply},
		"no match":               {replies: []string{unmatched, broken, rightReply}, findings: "it matches up to 'safe'", file: rightReply},
		"a hint is sent once":    {replies: []string{hinted, hinted}, findings: "'bye' is in no line", file: hinted},
		"a worse revision":       {replies: []string{hinted, broken, unmatched}, file: hinted},
		"three failures":         {replies: []string{broken, broken, unmatched}, keptInstead: unmatched},
		"the command then fails": {replies: []string{broken, silent}, keptInstead: broken},
	} {
		var prompts []string
		s := Session{Inputs: inputs, Prompt: "PROMPT", Progress: func(string) {}, Ask: func(_ context.Context, prompt string) (string, error) {
			prompts = append(prompts, strings.Join(strings.Fields(prompt), " "))
			if len(prompts) > len(c.replies) || c.replies[len(prompts)-1] == silent {
				return "", io.ErrUnexpectedEOF
			}
			return c.replies[len(prompts)-1], nil
		}}

		file, _, err := s.Run(t.Context())
		failure, _ := errors.AsType[*Failure](err)
		if file != c.file || len(prompts) != len(c.replies) || c.file == "" && (failure == nil || failure.Reply != c.keptInstead) {
			t.Fatalf("%s: got %q and %v after the prompts %q", name, file, err, prompts)
		}
		if all := strings.Join(prompts, " "); !strings.Contains(all, c.findings) || strings.Contains(all, "zebra") ||
			strings.Contains(all, filepath.Dir(inputs[0])) {
			t.Errorf("%s: want %q, no secret and no folder in %q", name, c.findings, prompts)
		}
	}
}

func TestCommand(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("the commands are for sh")
	}

	const prompt = "$(exit 1) `exit 1`; '"
	for _, c := range []struct {
		text       string
		timeout    time.Duration
		reply, err string
	}{
		{"cat", time.Minute, prompt, "<nil>"},
		{"printf part; exit 3", time.Minute, "part", "exit status 3"},
		{"sleep 600 | cat", time.Millisecond, "", "no reply within 1ms"},
		{"echo a; sleep 3 &", time.Minute, "a\n", "<nil>"},
		{"yes", time.Minute, strings.Repeat("y\n", maxReply/2), "longer than 1 MiB"},
	} {
		reply, err := Command{Text: c.text, Timeout: c.timeout}.Ask(t.Context(), prompt)
		if reply != c.reply || !strings.Contains(fmt.Sprint(err), c.err) {
			t.Errorf("%s: got %.40q and %v", c.text, reply, err)
		}
	}
}
