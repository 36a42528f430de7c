package main

import (
	"encoding/json"
	"fmt"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"mvdan.cc/sh/v3/syntax"

	"github.com/raftdiag/raftdiag/hypotheses"
	"github.com/raftdiag/raftdiag/hypotheses/remedies"
	"github.com/raftdiag/raftdiag/internal/base/text/shell"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report/redact"
	"github.com/raftdiag/raftdiag/report/screen"
)

// parseShell returns the syntax tree of a command without its literal text.
func parseShell(command string) (string, error) {
	file, err := syntax.NewParser().Parse(strings.NewReader(command), "")
	if err != nil {
		return "", err
	}

	var tree strings.Builder
	syntax.Walk(file, func(node syntax.Node) bool {
		fmt.Fprintf(&tree, "%T ", node)
		switch n := node.(type) {
		case *syntax.ParamExp:
			tree.WriteString(n.Param.Value)
		case *syntax.BinaryCmd:
			tree.WriteString(n.Op.String())
		case *syntax.Redirect:
			tree.WriteString(n.Op.String())
		}
		return true
	})
	return tree.String(), nil
}

func checkSameStructure(t *testing.T, what, command, shown string) {
	t.Helper()
	want, err := parseShell(command)
	if err != nil {
		t.Errorf("%s is invalid: %v", command, err)
	} else if got, err := parseShell(shown); err != nil || got != want {
		t.Errorf("%s changes a command:\n%s\n%s", what, command, shown)
	}
}

// listPackCommands returns the commands of all procedures and status queries, with names in place of their placeholders.
func listPackCommands() map[string]bool {
	path := regexp.MustCompile(`\b(?:DATA_DIR|STORAGE_PATH|STORE_DIR)\b`)
	name := regexp.MustCompile(`\b(?:SUCCESSOR_ID|NODE_ID|NODE_ADDR|NODE|HEALTHY|PEER_HOST|PEER_URL|MEMBERS|JOINED|PEERS)\b`)
	commands := map[string]bool{}
	add := func(command string) {
		commands[command] = true
		for _, value := range []string{"m2", "db7.acme.com", "10.1.2.3:2380", "https://bob:hunter2@db7.acme.com"} {
			commands[name.ReplaceAllString(path.ReplaceAllString(command, "/srv/acme/m2"), value)] = true
		}
	}

	for _, s := range append(model.Systems(), model.SystemInfo{}) {
		for _, c := range remedies.Commands(s.System) {
			add(c.Run)
		}
		for _, cause := range hypotheses.Catalogue() {
			for _, r := range (remedies.Advisor{}).All(cause.Name, s.System) {
				for _, step := range r.Steps {
					add(step.Run)
				}
			}
		}
	}

	delete(commands, "")
	return commands
}

func TestProceduresStayValidShell(t *testing.T) {
	commands := listPackCommands()
	if len(commands) < 200 {
		t.Fatalf("only %d commands", len(commands))
	}

	r := redact.New("key")
	r.LearnNode("m2")
	r.LearnNode("db7.acme.com")
	for command := range commands {
		step, laidOut := &model.RemedyStep{Run: command}, &screen.Step{Run: []string{command}}
		checkSameStructure(t, "masking", command, redact.Mask(step).Run)
		checkSameStructure(t, "redacting a report", command, redact.Copy(r, step).Run)

		shown := redact.Copy(r, laidOut).Run[0]
		checkSameStructure(t, "redacting a screen", command, shown)
		if strings.Contains(shown, "acme") || strings.Contains(shown, "hunter2") {
			t.Errorf("not redacted: %s", shown)
		}
	}
}

func TestBackupSurvivesRedaction(t *testing.T) {
	logs, err := filepath.Abs("../../fixtures/real/etcd-two-killed")
	if err != nil {
		t.Fatal(err)
	}

	for _, format := range []string{"text", "markdown", "html", "json"} {
		count := func(flags ...string) int {
			out := Run(t, logs, nil, append([]string{"analyze", logs, "--full", "-o", format}, flags...)...).Out
			return strings.Count(string(out), "$(date")
		}
		if got, want := count("--redact"), count(); got != want || format == "text" && want == 0 {
			t.Errorf("%s has %d substitutions, want %d", format, got, want)
		}
	}

	var plain, redacted model.Report
	_ = json.Unmarshal(Run(t, logs, nil, "analyze", logs, "-o", "json").Out, &plain) // the steps below are missing otherwise
	_ = json.Unmarshal(Run(t, logs, nil, "analyze", logs, "-o", "json", "--redact").Out, &redacted)
	for i, step := range plain.Answer.Steps {
		checkSameStructure(t, "--redact", strings.Join(step.Run, "\n"), strings.Join(redacted.Answer.Steps[i].Run, "\n"))
	}
}

func TestOtherCommandsStayValidShell(t *testing.T) {
	const odd = "/srv/acme (old)/it's $5.log"
	r := redact.New("key")
	r.LearnReport(&model.Report{Inputs: []model.Input{{Source: odd}}})

	repeat := "raftdiag stress " + shell.Join([]string{"/srv/acme/Procfile", "--put", `curl -d "value=$V" http://db7.acme.com:$PORT/acme/$K | tee /srv/acme/$(id -u)`})
	shown := redact.Copy(r, &model.StressRun{Repeat: repeat}).Repeat
	checkSameStructure(t, "--redact", repeat, shown)

	// The user's command is one word of it.
	before, _ := shell.Split(repeat)
	if after, ok := shell.Split(shown); !ok || strings.Contains(shown, "acme") {
		t.Errorf("got %s", shown)
	} else {
		checkSameStructure(t, "--redact", before[len(before)-1], after[len(after)-1])
	}

	withPassword := &model.StressRun{Repeat: "raftdiag stress Procfile --put 'put --password=hunter2 $K'", RepeatFrom: "raftdiag stress --from out"}
	if got := redact.Copy(r, withPassword).Repeat; got != withPassword.RepeatFrom {
		t.Errorf("got %s, want the command without the password", got)
	}

	step := &model.AnswerStep{Run: []string{"raftdiag check " + shell.Quote(odd) + ` >"$HOME"/acme.txt 2>&1`}}
	shown = redact.Copy(r, step).Run[0]
	if _, err := parseShell(shown); err != nil || strings.Contains(shown, "acme") || !strings.Contains(shown, `>"$HOME"/`) {
		t.Errorf("got %s", shown)
	}

	// These are left out where a name could stay in them.
	more := []string{"raftdiag --full /srv/acme/node*.log", "raftdiag --full " + shell.Quote(odd)}
	s := redact.Copy(r, &screen.Screen{More: more, Rerun: "go test -run '^TestPut$' ./acme"})
	checkSameStructure(t, "--redact", more[0], s.More[0])
	if s.More[1] != "" || s.Rerun != "" || redact.Copy(r, &model.TestRun{Rerun: "go test ./acme"}).Rerun != "" {
		t.Errorf("got %q and %q", s.More[1], s.Rerun)
	}
}
