package main

import (
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/modelcontextprotocol/go-sdk/mcp"

	"github.com/raftdiag/raftdiag/internal/dev/sweep"
)

// planted matches any part of the payloads that plantPayloads puts into logs: a text, a number, and bytes as %v prints them.
var planted = regexp.MustCompile(`(?i)zebra|quokka|4111111|211 212`)

// plantPayloads returns logs of stuck clusters with a payload in each place where the statements can have one.
func plantPayloads(t *testing.T) map[string]string {
	sample := func(name string) string {
		return string(readUnpacked(t, filepath.Join(releasedStatements, "statements", name+".log.gz")))
	}

	// Each payload has another number in place of #, since the digest lists the values that differ.
	plant := func(log, pattern, with string) string {
		n := 0
		return regexp.MustCompile(pattern).ReplaceAllStringFunc(log, func(string) string {
			n++
			return strings.ReplaceAll(with, "#", fmt.Sprint(n))
		})
	}

	logs := map[string]string{
		"whole as JSON":      plant(sample("whole-json-h3"), `"Data":"[^"]*"`, `"Data":"zebra#quokka"`),
		"whole as %+v":       plant(sample("whole-text-h3"), `Data:\[\d[^\]]*\]`, `Data:[211 212 #]`),
		"whole as protobuf":  plant(sample("whole37-default-h3"), `Data:\\"\w+\\"`, `Data:\"zebra # quokka\"`),
		"described":          plant(sample("described-json-h3"), `EntryNormal`, `EntryNormal \"zebra # quokka\"`),
		"described, as text": plant(sample("described-text-h3"), `EntryNormal`, `EntryNormal zebra # quokka`),
	}

	// Each write is also logged as proposed, and one that commits as done. The fault begins after two seconds.
	withOutcomes := func(log string) string {
		return regexp.MustCompile(`(?m)^.*proposing.*\n`).ReplaceAllStringFunc(log, func(line string) string {
			lines := line + strings.Replace(line, "proposing", "proposed", 1)
			if strings.Contains(line, "10:00:00.") {
				lines += strings.Replace(line, "proposing", "proposal done", 1)
			}
			return lines
		})
	}

	asJSON := withOutcomes(plant(sample("own-json-h1"), `"proposing","node":1`,
		`"proposing","node":1,"user":"zebra # quokka","card":4111111#,"doc":{"a":"zebra# quokka"}`))
	logs["proposals as JSON"] = asJSON
	logs["proposals as text and JSON"] = regexp.MustCompile(`\{"time":"([^"]*)","level":"INFO","msg":"([^"]*)",`).
		ReplaceAllString(asJSON, "$1 INFO $2 {")
	logs["proposals as key=value"] = regexp.MustCompile(`"(\w+)":`).ReplaceAllString(
		strings.NewReplacer(`{"time"`, `"time"`, `,"`, ` "`, "}\n", "\n").Replace(asJSON), "$1=")
	return logs
}

// No output for people has a payload, and neither has SARIF.
func TestPayloadsAreMasked(t *testing.T) {
	logs := plantPayloads(t)
	for _, name := range sweep.Every(len(logs), slices.Sorted(maps.Keys(logs))) {
		log := logs[name]
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			dir := writePlanted(t, log)
			call := checkOutputs(t, dir, log)

			// check quotes lines only for a finding. So each message with a payload gets the wrong text, and each entry a bad index.
			invalid := regexp.MustCompile(`(?m)^.*(?:zebra|211 212).*$`).ReplaceAllStringFunc(log, func(line string) string {
				if strings.Contains(line, "proposed") {
					return strings.NewReplacer(`"user":`, `"index":"x","user":`, `user=`, `index=x user=`).Replace(line)
				}
				return strings.Replace(line, "sending message", "received message", 1)
			})
			mistaken := writePlanted(t, invalid)
			outputs := map[string]string{"the tool check": connectMCP(t, filepath.Join(mistaken, "logs"))("check", nil)}
			for _, command := range []string{"check logs", "check --full logs", "check -o json logs"} {
				result := Run(t, mistaken, nil, strings.Fields(command)...)
				outputs[command] = string(result.Out) + string(result.Err)
			}
			for what, output := range outputs {
				if !regexp.MustCompile(`name it as their|invalid value for index`).MatchString(strings.Join(strings.Fields(output), " ")) {
					t.Errorf("%s quotes no line with a payload:\n%s", what, output)
				}
				checkMasked(t, what+", with a mistake,", output)
			}

			before, _, _ := strings.Cut(log, planted.FindString(log))
			place := fmt.Sprint("logs/app.log:", strings.Count(before, "\n")+1)
			result := Run(t, dir, nil, "timeline", "logs", "--line", place)
			checkMasked(t, "timeline --line", string(result.Out)+string(result.Err))
			if strings.Contains(before[strings.LastIndex(before, "\n")+1:], " message") {
				checkMasked(t, "the tool timeline with a line", call("timeline", map[string]any{"line": strings.TrimPrefix(place, "logs/")}))
			}
		})
	}
}

// checkOutputs wants nothing planted in any output for people. dir is the result of writePlanted. It returns the client of its MCP server.
func checkOutputs(t *testing.T, dir, log string) func(tool string, arguments map[string]any) string {
	files := []string{"analyze", "logs"}
	for _, format := range append(formatNames(), exportNames()...) {
		if format != "json" {
			files = append(files, "-o", format+"=out/"+format)
		}
	}
	Run(t, dir, nil, files...)
	for i := 3; i < len(files); i += 2 {
		_, path, _ := strings.Cut(files[i], "=")
		text, _ := os.ReadFile(filepath.Join(dir, path)) // checkMasked reports a missing file
		checkMasked(t, path, string(text))
	}

	Run(t, dir, nil, "scan", "logs", "-o", "scan", "--parts", "1")
	Run(t, dir, nil, "judge", "scan", "--part", "0", "-o", "part")
	for _, command := range []string{"analyze -", "analyze --full logs", "timeline logs", "timeline --full logs", "timeline --columns logs",
		"timeline --index 6 logs", "digest logs", "formats logs", "formats learn logs", "diff logs -", "watch --plain -", "explain",
		"formats learn --mapping logs", "formats learn --prompt logs",
		"check logs", "check --full logs", "check -o json logs", "merge part -o markdown", "run --full --logs logs -- false"} {
		result := Run(t, dir, []byte(log), strings.Fields(command)...)
		isCovered := strings.Contains(string(result.Err), "known formats already cover") // a server's log needs no draft
		if result.Code > 3 && command != "explain" && !isCovered {
			t.Errorf("%s: exit code %d: %s", command, result.Code, result.Err)
		}
		checkMasked(t, command, string(result.Out)+string(result.Err))
	}

	call := connectMCP(t, filepath.Join(dir, "logs"))
	for _, tool := range []string{"diagnose", "digest", "formats", "prompt", "check", "links", "progress", "timeline", "explain"} {
		checkMasked(t, "the tool "+tool, call(tool, nil))
	}
	checkMasked(t, "the tool lines", call("lines", map[string]any{"pattern": "propos|EntryNormal|Data|error"}))
	return call
}

func checkMasked(t *testing.T, what, output string) {
	t.Helper()
	if output == "" {
		t.Errorf("%s is empty", what)
	}
	if at := planted.FindStringIndex(output); at != nil {
		t.Errorf("%s is not masked: %s", what, output[max(at[0]-160, 0):min(at[1]+40, len(output))])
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

// JSON, evidence folders, the kept input and --payloads have the lines whole.
func TestPayloadsStayWhole(t *testing.T) {
	sweep.OnlyFull(t)
	logs := plantPayloads(t)
	for _, name := range []string{"whole as JSON", "proposals as JSON"} {
		dir := writePlanted(t, logs[name])
		check := func(what string, output []byte) {
			t.Helper()
			if !planted.Match(output) {
				t.Errorf("%s: %s has no payload", name, what)
			}
		}

		for _, command := range []string{"analyze logs -o json", "analyze logs --payloads --full", "analyze logs --payloads -o markdown",
			"analyze logs --payloads -o html", "analyze logs --payloads -o sarif"} {
			check(command, Run(t, dir, nil, strings.Fields(command)...).Out)
		}

		Run(t, dir, []byte(logs[name]), "analyze", "-", "--keep-input", "kept.log", "--evidence-out", "out")
		if kept, _ := os.ReadFile(filepath.Join(dir, "kept.log")); string(kept) != logs[name] {
			t.Errorf("%s: the kept input differs", name)
		}
		evidence, _ := filepath.Glob(filepath.Join(dir, "out", "*")) // the pattern is valid
		if len(evidence) != 1 {
			t.Fatalf("%s: the evidence is %v", name, evidence)
		}
		check("the evidence", readUnpacked(t, evidence[0]))

		call := connectMCP(t, "--payloads", filepath.Join(dir, "logs"))
		check("the tool lines", []byte(call("lines", map[string]any{"pattern": "zebra"})))
		check("the tool diagnose", []byte(call("diagnose", nil)))
		if name == "proposals as JSON" { // the digest quotes only the first message, which has no entries
			check("the tool digest", []byte(call("digest", nil)))
			check("the digest", Run(t, dir, nil, "digest", "--payloads", "logs").Out)
		}
	}
}

// A draft keeps the samples that still have their meaning when they are masked, and loses the others.
func TestMaskSamples(t *testing.T) {
	const mapping = "fields:\n  keys: {spot: index}\n  samples:\n"
	sample := func(fields, means string) string {
		line, _ := json.Marshal(`{"msg":"proposed","node":1,` + fields + `}`) // a string cannot fail
		return fmt.Sprintf("    - line: %s\n      means: %q\n", line, means)
	}

	got := maskSamples(mapping + sample(`"index":4,"user":"ann"`, "proposed Index:4") + sample(`"spot":4`, "proposed Index:4"))
	if want := mapping + sample(`"index":4,"user":"***"`, "proposed Index:4"); got != want {
		t.Errorf("got\n%swant\n%s", got, want)
	}
}

// writePlanted returns a directory with the log in logs/, and an empty out/. It is a repository, since SARIF quotes only those files.
func writePlanted(t *testing.T, log string) string {
	dir := t.TempDir()
	for _, name := range []string{"logs", "out", ".git"} {
		if err := os.Mkdir(filepath.Join(dir, name), 0o777); err != nil {
			t.Fatal(err)
		}
	}
	if err := os.WriteFile(filepath.Join(dir, "logs", "app.log"), []byte(log), 0o666); err != nil {
		t.Fatal(err)
	}
	return dir
}

// connectMCP starts raftdiag mcp with args, and returns a function that calls one of its tools.
func connectMCP(t *testing.T, args ...string) func(tool string, arguments map[string]any) string {
	stdin, requests := io.Pipe()
	replies, stdout := io.Pipe()
	go func() {
		defer stdout.Close()
		run(t.Context(), append([]string{"mcp"}, args...), stdin, stdout, io.Discard)
	}()

	client := mcp.NewClient(&mcp.Implementation{Name: "test"}, nil)
	session, err := client.Connect(t.Context(), &mcp.IOTransport{Reader: replies, Writer: requests}, nil)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { session.Close() })

	return func(tool string, arguments map[string]any) string {
		result, err := session.CallTool(t.Context(), &mcp.CallToolParams{Name: tool, Arguments: arguments})
		if err != nil {
			t.Fatal(err)
		}
		return result.Content[0].(*mcp.TextContent).Text
	}
}

// No word of these lines shows that they are about entries.
func TestMappedPayloadsAreMasked(t *testing.T) {
	sweep.OnlyFull(t)
	samples := releasedFolder(t, releasedMappings, "meanings")
	log := readUnpacked(t, filepath.Join(samples, "all-h2.log.gz"))
	dir := writePlanted(t, regexp.MustCompile(`(?m) f=\d+$`).ReplaceAllString(string(log), "$0 data=zebra"))
	output := func(command string) string {
		return string(Run(t, dir, nil, append(strings.Fields(command), "--format-file", filepath.Join(samples, "mapping.yaml"))...).Out)
	}

	output("scan logs -o scan --parts 1")
	output("judge scan --part 0 -o part")
	for _, command := range []string{"analyze logs --full", "analyze logs -o html", "analyze logs -o sarif", "merge part -o markdown", "digest logs"} {
		checkMasked(t, command, output(command))
	}
	if !planted.MatchString(output("analyze logs --full --payloads")) {
		t.Error("--payloads shows none")
	}
}
