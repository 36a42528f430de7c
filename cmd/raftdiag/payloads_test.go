package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/internal/dev/sweep"
)

// --payloads, events and the kept input have the lines whole. TestSecretsStayOut covers the default.
func TestPayloadsFlagShowsSecrets(t *testing.T) {
	sweep.OnlyFull(t)
	ofReport := []string{"analyze logs --full", "analyze logs -o json", "analyze logs -o markdown", "analyze logs -o html",
		"run --full --logs logs -- false", "merge part -o json", "merge part -o html"}
	commands := map[string][]string{
		"failed sends": append([]string{"analyze logs -o csv", "timeline logs -o json", "timeline logs --full", "timeline logs --columns",
			"watch -o json -", "digest logs"}, ofReport...),
		"proposals as JSON":      append([]string{"analyze logs -o sarif", "digest logs"}, ofReport...),
		"names of groups":        {"diff healthy.log logs -o json", "analyze logs --group kv://bob:zebra1@a"},
		"failed tests of pytest": {"analyze logs -o junit", "run --logs logs/app.log -- false"},
		"a stress run":           {"analyze logs -o json"},
	}

	for _, in := range plantSecrets(t) {
		if commands[in.name] == nil {
			continue
		}
		dir := in.write(t)
		output := func(args ...string) string {
			result := Run(t, dir, []byte(in.log), args...)
			return string(result.Out) + string(result.Err)
		}

		healthy := readUnpacked(t, filepath.Join(releasedStatements, "statements", "own-json-healthy.log.gz"))
		if err := os.WriteFile(filepath.Join(dir, "healthy.log"), healthy, 0o666); err != nil {
			t.Fatal(err)
		}

		output("scan", "logs", "-o", "scan", "--parts", "1")
		output("judge", "scan", "--part", "0", "-o", "part")
		for _, command := range commands[in.name] {
			got := output(strings.Fields(strings.Replace(command, " ", " --payloads ", 1))...)
			if !planted.MatchString(got) || strings.Contains(got, "***@") {
				t.Errorf("%s: %s is masked", in.name, command)
			}
		}
	}
}

func TestWholeLinesOnRequest(t *testing.T) {
	sweep.OnlyFull(t)
	log := plantPayloads(t)["proposals as JSON"] + plantSendErrors(t, plantedError)
	dir := plantedInput{log: log}.write(t)

	Run(t, dir, []byte(log), "analyze", "-", "--keep-input", "kept.log")
	if kept, _ := os.ReadFile(filepath.Join(dir, "kept.log")); string(kept) != log {
		t.Error("the kept input differs")
	}
	if !planted.Match(Run(t, dir, nil, "events", "logs").Out) {
		t.Error("events is masked")
	}

	dir = plantedInput{log: plantPayloads(t)["proposals as JSON"]}.write(t)
	Run(t, dir, nil, "analyze", "logs", "--payloads", "--evidence-out", "out")
	if !planted.Match(readUnpacked(t, filepath.Join(dir, "out", "logs", "app.log"))) {
		t.Error("the evidence is masked")
	}

	_, call := connectMCP(t, "--payloads", filepath.Join(dir, "logs"))
	for tool, arguments := range map[string]map[string]any{"lines": {"pattern": "zebra"}, "diagnose": nil, "digest": nil} {
		if !planted.MatchString(call(tool, arguments)) {
			t.Errorf("the tool %s is masked", tool)
		}
	}
}

// An unrecognised error is evidence if nothing else is known, and otherwise a note.
func TestPayloadInUnknownError(t *testing.T) {
	const failure = `{"time":"2026-03-04T10:00:09Z","level":"ERROR","msg":"cannot frob Entries:[2/5 EntryNormal \"zebra\"]","node":1}`
	for _, log := range []string{
		`{"time":"2026-03-04T10:00:00Z","level":"INFO","msg":"proposing","node":1}` + "\n",
		string(readUnpacked(t, filepath.Join(releasedStatements, "statements", "own-json-h3.log.gz"))),
	} {
		text := Run(t, t.TempDir(), []byte(log+failure+"\n"), "analyze", "--full", "-").Out
		if planted.Match(text) || !strings.Contains(string(text), "cannot frob") {
			t.Errorf("want the error without its payload, got\n%s", text)
		}
	}
}

func TestOrdinaryErrorIsNotMasked(t *testing.T) {
	log := plantSendErrors(t, "renew token: connection refused")
	out := string(Run(t, t.TempDir(), []byte(log), "analyze", "-o", "junit", "-").Out)
	if !strings.Contains(out, "token: connection refused") || strings.Contains(out, "***") {
		t.Errorf("got\n%s", out)
	}
}
