package main

import (
	"encoding/json"
	"fmt"
	"html"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// planted matches each secret of these inputs by its first letters, so also after a cut: a text, a number, and bytes as %v prints them.
// The last two are "zebra" in the numbers of journald, and in base64.
var planted = regexp.MustCompile(`(?i)zebra|quokka|4111111|211 212|122, ?101, ?98, ?114, ?97|emVicm`)

// plantedError is an error within a string of JSON.
const plantedError = `Post \"https://bob:zebra4711zebra@n2/raft?token=quokka4711\" with Bearer zebra0815: connection refused`

// A plantedInput is a folder of logs with secrets.
type plantedInput struct {
	name  string
	log   string            // the file app.log, which is also piped in
	files map[string]string // the others
	flags []string          // that reading it needs

	hasEvidence bool // some of its lines reproduce its verdict
}

// plantSecrets returns inputs with a secret in each place from which one can reach an output.
func plantSecrets(t *testing.T) []plantedInput {
	payloads, sends := plantPayloads(t), plantSendErrors(t, plantedError)
	inGroup := func(name string) string { return strings.ReplaceAll(sends, `"node":`, `"group":"`+name+`","node":`) }
	mappings := releasedFolder(t, releasedMappings, "meanings")
	mapped := string(readUnpacked(t, filepath.Join(mappings, "all-h2.log.gz")))

	inputs := []plantedInput{
		{name: "failed sends", log: sends},
		{name: "failed writes", log: strings.ReplaceAll(sends, "send failed", "proposal failed")},
		{name: "a panic", log: sends + "panic: " + strings.ReplaceAll(plantedError, `\`, "") + "\n"},
		{name: "names of groups", log: inGroup("kv://bob:zebra1@a") + inGroup("kv://bob:zebra2@a")},
		{name: "names of nodes", log: regexp.MustCompile(`"(node|peer)":(\d)`).ReplaceAllString(sends, `"$1":"kv://bob:zebra@n$2"`)},
		{name: "failed Go tests", log: failGoTest("TestPut/https://bob:zebra1@n1", sends) + failGoTest("TestPut/https://bob:zebra2@n1", sends)},
		{name: "failed tests of pytest", log: failPytests(sends, "test_put[https://bob:zebra1@n1]", "test_put[https://bob:zebra2@n1]")},
		{name: "bytes of journald", log: toJournalBytes(sends)},
		{name: "an error cut in its password",
			log: plantInEtcd("warn", "prober detected unhealthy status", strings.Repeat("so ", 24)+plantedError)},
		{name: "an unknown error", log: plantInEtcd("error", "cannot frob", plantedError)},
		{name: "a payload in an unknown error", log: plantInEtcd("error", "cannot frob", `Entries:[2/5 EntryNormal \"zebra\"]`)},
		{name: "a long fatal error", log: plantInEtcd("fatal", "discovery failed", strings.Repeat("Bearer zebra0815zebra0815zebra0815 ", 200))},
		{name: "mapped lines", log: regexp.MustCompile(`(?m) f=\d+$`).ReplaceAllString(mapped, "$0 data=zebra"),
			flags: []string{"--format-file", filepath.Join(mappings, "mapping.yaml")}},
	}
	for _, name := range slices.Sorted(maps.Keys(payloads)) {
		inputs = append(inputs, plantedInput{name: name, log: payloads[name]})
	}
	for i := range inputs {
		inputs[i].hasEvidence = true
	}

	const journal = `{"schema":"raftdiag/stress/v1","time":"2026-03-04T10:00:00Z","what":"began","processes":["app"],` +
		`"arguments":["Procfile","--write","put --password='zebra quokka' k$N"]}
{"time":"2026-03-04T10:00:01Z","what":"step","step":"steady"}
{"time":"2026-03-04T10:00:16Z","what":"ended","outcome":"lost","summary":"1 acknowledged write was lost on app."}
`
	return append(inputs, plantedInput{name: "a stress run", log: sends, files: map[string]string{"journal.jsonl": journal}})
}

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

// plantSendErrors returns the log of a leader whose appends fail.
func plantSendErrors(t *testing.T, text string) string {
	log := string(readUnpacked(t, filepath.Join(releasedStatements, "statements", "own-json-healthy.log.gz")))
	for i := range 30 {
		head := fmt.Sprintf(`{"time":"2026-03-04T10:00:%02d.%dZ","level":"INFO","node":1,"msg":`, 10+i/5, i%5)
		log += head + `"proposing"}` + "\n"
		for peer := 2; peer <= 3; peer++ {
			log += fmt.Sprintf(`%s"sending message","peer":%d,"type":"AppendEntries","term":1,"prev_log_index":90,"entries":1}`+"\n", head, peer)
			log += fmt.Sprintf(`%s"send failed","peer":%d,"type":"AppendEntries","error":"%s"}`+"\n", head, peer, text)
		}
	}
	return log
}

// plantInEtcd returns the log of a leader that repeats an error.
func plantInEtcd(level, message, text string) string {
	log := `{"level":"info","ts":"2026-03-04T10:00:00.000Z","logger":"raft","caller":"etcdserver/zap_raft.go:77",` +
		`"msg":"8e9e05c52164694d became leader at term 2"}` + "\n"
	for i := range 9 {
		log += fmt.Sprintf(`{"level":"%s","ts":"2026-03-04T10:00:1%d.000Z","caller":"rafthttp/probing_status.go:68","msg":"%s",`+
			`"remote-peer-id":"91bc3c398fb3c146","error":"%s"}`+"\n", level, i, message, text)
	}
	return log
}

func failGoTest(name, log string) string {
	return "=== RUN   TestPut\n=== RUN   " + name + "\n" + log + "    put_test.go:9: " + plantedError + "\n" +
		"--- FAIL: TestPut (9.00s)\n    --- FAIL: " + name + " (9.00s)\nFAIL\nFAIL\tkv\t9.1s\n"
}

// failPytests returns JUnit XML in which each test has the same log.
func failPytests(log string, names ...string) string {
	xml := `<?xml version="1.0" encoding="utf-8"?>` + "\n" + `<testsuites><testsuite name="pytest">` + "\n"
	for _, name := range names {
		xml += `<testcase classname="tests.test_kv" name="` + name + `"><failure message="TimeoutError">TimeoutError</failure>` + "\n" +
			"<system-out>" + html.EscapeString(log) + "</system-out></testcase>\n"
	}
	return xml + "</testsuite></testsuites>\n"
}

// toJournalBytes returns a log as journalctl -o json prints messages that have a colour code.
func toJournalBytes(log string) (records string) {
	for line := range strings.Lines(log) {
		var numbers []int
		for _, c := range []byte("\x1b[0m" + strings.TrimSpace(line)) {
			numbers = append(numbers, int(c))
		}
		message, _ := json.Marshal(numbers) // numbers always marshal
		records += `{"__REALTIME_TIMESTAMP":"1772618400000000","_HOSTNAME":"h","MESSAGE":` + string(message) + "}\n"
	}
	return records
}

// write returns a directory with the input in logs/, and an empty out/. It is a repository, since SARIF quotes only those files.
func (in plantedInput) write(t *testing.T) string {
	dir := t.TempDir()
	for _, name := range []string{"logs", "out", ".git"} {
		if err := os.Mkdir(filepath.Join(dir, name), 0o777); err != nil {
			t.Fatal(err)
		}
	}

	files := map[string]string{"app.log": in.log}
	maps.Copy(files, in.files)
	for name, text := range files {
		if err := os.WriteFile(filepath.Join(dir, "logs", name), []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}
