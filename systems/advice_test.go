package systems

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestCheckNamesMistakesInAdvice(t *testing.T) {
	const (
		probe  = "probes:\n  - {run: x, shows: x, where: x, takes: x"
		remedy = "- causes: [node-down]\n  title: Start it\n"
	)
	for _, c := range []struct{ system, remedies, want string }{
		{"", remedy, "remedies.yaml:1: the remedy has no steps"},
		{"", remedy + "  cluster: big\n  steps: [{does: x}]\n", `remedies.yaml:3: "big" is not one of one-voter, `},
		{"", remedy + "  steps: [{does: x, destroys: all}]\n", "remedies.yaml:1: a step is destructive, so the remedy needs destroys too"},
		{"", remedy + "  errors: [denied]\n  steps: [{does: x}]\n", "a remedy with errors needs if"},
		{"", remedy + "  destroys: all\n  steps: [{does: x}]\n", "needs not_when and keep"},
		{"", remedy + "  steps:\n    - {run: \"ls\\e[8m; reboot\", does: x}\n", `remedies.yaml:4: "ls\x1b[8m; reboot" must be one line of printable text`},
		{probe + "}\n", "", "system.yaml:4: the probe needs decides or hints"},
		{probe + ", decides: no-leader, script: ask x}\n", "", "system.yaml:4: the probe has a script, so the system needs collect"},
		{probe + ", decides: no-leader, group: {match: '(', fill: {A: b}}}\n", "", "system.yaml:4:79: error parsing regexp"},
		{"collect: {via: ssh, unit: x}\n", "", "system.yaml:3: collect needs a probe with a script"},
		{"collect: {via: telnet, unit: x}\n", "", `system.yaml:3: "telnet" is not one of ssh, `},
		{"collect: {via: ssh}\n", "", "collect needs unit, files or logs"},
		{"collect: {via: ssh, files: [{path: a}, {path: b}]}\n", "", "one would overwrite the other"},
		{"client_setup: {does: x}\n", "", "the system needs runs"},
	} {
		dir := t.TempDir()
		for file, content := range map[string]string{SystemFile: "name: ferry\ntitle: Ferry\n" + c.system, RemediesFile: c.remedies} {
			if content == "" {
				continue
			}
			if err := os.WriteFile(filepath.Join(dir, file), []byte(content), 0o600); err != nil {
				t.Fatal(err)
			}
		}
		p, err := Load(dir)
		if err == nil {
			err = p.Check()
		}
		if err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%q: got %v, want %q", c.system+c.remedies, err, c.want)
		}
	}
}
