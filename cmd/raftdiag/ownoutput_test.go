package main

import (
	"archive/zip"
	"bytes"
	"compress/gzip"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/internal/base/ownoutput"
	"github.com/raftdiag/raftdiag/internal/dev/sweep"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser"
)

// A savedCommand has the command lines whose output a user may save beside logs, or the reason why that is no concern.
// In a line, LOGS stands for each of savedLogs, and FORMAT for each format of the command's -o.
type savedCommand struct {
	lines  []string
	exempt string
}

var savedLogs = []string{"testdata/logs/stuck", "../../fixtures/answers-lost", "../../fixtures/real/etcd-two-killed"}

const (
	savedStuck  = "../../fixtures/answers-lost"
	savedStress = releasedPowerLoss + "/unsynced"
)

var savedCommands = map[string]savedCommand{
	"analyze": {lines: []string{"LOGS -o FORMAT", "LOGS --full", "LOGS --color always", "main.go", savedStress}},
	"timeline": {lines: []string{"LOGS -o FORMAT", "LOGS --full", "LOGS --columns", "LOGS --color always", savedStuck + " --index 3",
		savedStuck + " --index 9999", savedStuck + " --slowest", savedStress + " --term 1", savedStress + " --line node2.log.gz:130",
		savedStress + " --key kycq4yd412760"}},
	"check":   {lines: []string{"LOGS -o FORMAT", "LOGS --full", releasedMappings + "/check/mistaken.log.gz --color always"}},
	"diff":    {lines: []string{"testdata/logs/healthy testdata/logs/stuck -o FORMAT", "LOGS LOGS"}},
	"digest":  {lines: []string{"LOGS"}},
	"formats": {lines: []string{"", "LOGS", "kinds", "signs", "learn " + savedStress}},
	"watch":   {lines: []string{"--until fault --plain " + savedStuck, "--until fault -o json " + savedStuck}},
	"run":     {lines: []string{"--logs LOGS -- false"}},
	"demo":    {lines: []string{"--for 4s"}},
	"grade":   {lines: []string{"-q --no-baselines --faults drop-responses --seeds 1 -o FORMAT"}},
	"cluster": {lines: []string{"--list-faults"}}, // otherwise it prints logs
	"collect": {lines: []string{"etcd"}},
	"explain": {lines: []string{"", "commands etcd", "logging go", "logging etcd-raft", "logging raft-rs", "NOSPACE"}},

	"stress":  {exempt: "it needs a cluster; the tests of ownoutput have its progress, and the rest is the screen of analyze"},
	"kube":    {exempt: "it needs a cluster; likewise"},
	"scan":    {exempt: "it prints nothing; TestOwnOutputIsNoLog has its files"},
	"judge":   {exempt: "likewise"},
	"merge":   {exempt: "it prints what analyze does"},
	"events":  {exempt: "its output is an input"},
	"data":    {exempt: "its output is an input"},
	"mcp":     {exempt: "it speaks a protocol"},
	"man":     {exempt: "it reads nothing"},
	"version": {exempt: "it reads nothing"},
}

// listSavedLines returns the arguments of all runs whose output is saved.
func listSavedLines(t *testing.T) (runs [][]string) {
	for _, cmd := range newRoot().Commands() {
		saved, ok := savedCommands[cmd.Name()]
		if !ok {
			t.Errorf("add %s to savedCommands", cmd.Name())
		}

		// The flag completes to its formats.
		formats := []string{""}
		if complete, ok := cmd.GetFlagCompletionFunc("output"); ok {
			formats, _ = complete(cmd, nil, "")
		}

		for _, line := range saved.lines {
			for _, logs := range savedLogs {
				for _, format := range formats {
					args := strings.Fields(cmd.Name() + " " + strings.NewReplacer("LOGS", logs, "FORMAT", format).Replace(line))
					if !slices.ContainsFunc(runs, func(other []string) bool { return slices.Equal(other, args) }) {
						runs = append(runs, args)
					}
				}
			}
		}
	}

	for _, s := range explainable() {
		for _, e := range s.topics {
			runs = append(runs, []string{"explain", e.name})
		}
	}
	return runs
}

// saveOutputs writes each output into dir, alone and after its standard error. It returns the command of each file.
func saveOutputs(t *testing.T, dir string) map[string]string {
	here, err := os.Getwd()
	if err != nil {
		t.Fatal(err)
	}

	commands := map[string]string{}
	for _, args := range listSavedLines(t) {
		result := Run(t, here, nil, args...)
		if result.Code == 64 {
			t.Errorf("%q: %s", args, result.Err)
		}

		for _, text := range slices.CompactFunc([][]byte{result.Out, slices.Concat(result.Err, result.Out)}, bytes.Equal) {
			name := fmt.Sprintf("saved-%d.txt", len(commands))
			if len(text) == 0 {
				continue
			}
			if err := os.WriteFile(filepath.Join(dir, name), text, 0o666); err != nil {
				t.Fatal(err)
			}
			commands[name] = strings.Join(args, " ")
		}
	}
	return commands
}

// No output of any command changes the answer on the logs of another run beside it, and each is named.
func TestOwnOutputIsNoLog(t *testing.T) {
	sweep.OnlyFull(t)
	dir := t.TempDir()
	logs := filepath.Join(dir, "logs")
	if err := os.CopyFS(logs, os.DirFS("testdata/logs/healthy")); err != nil {
		t.Fatal(err)
	}
	want := Run(t, dir, nil, "analyze", "logs")

	commands := saveOutputs(t, logs)
	Run(t, dir, nil, "cluster", "--virtual", "--for", "1s", "--out", "virtual")
	if err := os.Rename(filepath.Join(dir, "virtual", truthFile), filepath.Join(logs, truthFile)); err != nil {
		t.Fatal(err)
	}
	Run(t, dir, nil, "scan", "virtual", "-o", "logs/scan", "--parts", "1")
	Run(t, dir, nil, "judge", "logs/scan", "--part", "0", "-o", "logs/part-0")
	commands[truthFile], commands["part-0"] = "cluster --virtual", "judge"

	// No log has these extensions.
	for format, name := range map[string]string{"markdown": "report.md", "html": "report.html", "junit": "report.xml"} {
		report := Run(t, dir, nil, "analyze", "virtual", "-o", format).Out
		if err := os.WriteFile(filepath.Join(logs, name), report, 0o666); err != nil {
			t.Fatal(err)
		}
		commands[name] = "analyze -o " + format
	}

	got := Run(t, dir, nil, "analyze", "logs")
	if got.Code != want.Code || !bytes.Equal(got.Out, want.Out) {
		t.Errorf("got exit code %d and\n%s\nwant %d and\n%s", got.Code, got.Out, want.Code, want.Out)
	}

	skipped := listSkipped(t, Run(t, dir, nil, "analyze", "logs", "-o", "json"))
	for name, command := range commands {
		if !slices.Contains(skipped, name) || !bytes.Contains(got.Err, []byte(name)) {
			text, _ := os.ReadFile(filepath.Join(logs, name))
			t.Errorf("the output of %q is read as a log (hint: add its start to internal/base/ownoutput):\n%.100q", command, text)
		}
	}
}

// listSkipped returns the base names of the own outputs that a JSON report lists.
func listSkipped(t *testing.T, result Answer) (names []string) {
	t.Helper()
	var r model.Report
	if err := json.Unmarshal(result.Out, &r); err != nil {
		t.Fatalf("%v: %s", err, result.Err)
	}

	for _, in := range r.Inputs {
		if in.Format == ownoutput.Format {
			names = append(names, filepath.Base(in.Source))
		}
	}
	return names
}

// A saved timeline is skipped however it gets among the inputs, and by each command that reads logs.
func TestOwnOutputIsSkippedEverywhere(t *testing.T) {
	dir := t.TempDir()
	if err := os.CopyFS(dir, os.DirFS("testdata/logs")); err != nil {
		t.Fatal(err)
	}
	timeline := Run(t, dir, nil, "timeline", "stuck").Out

	var packed, archive bytes.Buffer
	packer, archiver := gzip.NewWriter(&packed), zip.NewWriter(&archive)
	_, err := packer.Write(timeline)
	err = errors.Join(err, packer.Close(), os.WriteFile(filepath.Join(dir, "healthy/node4.log"), timeline, 0o666),
		archiver.AddFS(os.DirFS(filepath.Join(dir, "healthy"))), archiver.Close(),
		os.WriteFile(filepath.Join(dir, "all.zip"), archive.Bytes(), 0o666), os.WriteFile(filepath.Join(dir, "node4.log.gz"), packed.Bytes(), 0o666))
	if err != nil {
		t.Fatal(err)
	}

	Run(t, dir, nil, "scan", "healthy", "-o", "scan", "--parts", "1")
	Run(t, dir, nil, "judge", "scan", "--part", "0", "-o", "part")

	const logs = "healthy/node[123].log"
	for line, name := range map[string]string{
		"analyze healthy":                "node4.log",
		"analyze healthy/*":              "node4.log",
		"analyze all.zip":                "node4.log",
		"analyze node4.log.gz " + logs:   "node4.log.gz",
		"analyze 4=node4.log.gz " + logs: "node4.log.gz",
		"analyze - " + logs:              "-",
		"merge part":                     "node4.log",
	} {
		result := Run(t, dir, timeline, strings.Fields(line+" -o json")...)
		if skipped := listSkipped(t, result); result.Code != 0 || !slices.Equal(skipped, []string{name}) {
			t.Errorf("%s: got exit code %d, and %q skipped", line, result.Code, skipped)
		}
	}

	for _, command := range []string{"timeline", "check", "digest", "events", "formats"} {
		result := Run(t, dir, nil, command, "healthy")
		if all := string(result.Out) + string(result.Err); strings.Count(all, "node4.log") != 1 || !strings.Contains(all, "own output") {
			t.Errorf("%s does not skip and name it:\n%.2000s%s", command, result.Out, result.Err)
		}
	}

	if result := Run(t, dir, nil, "healthy/node4.log"); result.Code != 65 || !bytes.Contains(result.Out, []byte("own output")) {
		t.Errorf("alone: got exit code %d: %s%s", result.Code, result.Out, result.Err)
	}
}

// A log keeps exactly its events if an output about another run is written into the same file, and a note counts those lines.
func TestOutputWithinLog(t *testing.T) {
	here, err := os.Getwd()
	if err != nil {
		t.Fatal(err)
	}
	log := readUnpacked(t, releasedPowerLoss+"/additions/json-healthy.log.gz")

	dir := t.TempDir()
	read := func(command string, parts ...[]byte) Answer {
		if err := os.WriteFile(filepath.Join(dir, "job.log"), slices.Concat(parts...), 0o666); err != nil {
			t.Fatal(err)
		}
		return Run(t, dir, nil, command, "job.log")
	}
	countEvents := func(parts ...[]byte) int { return bytes.Count(read("events", parts...).Out, []byte("\n")) }
	want := countEvents(log)

	// The others print nothing about a run, and the samples of explain are real statements.
	runs := slices.DeleteFunc(listSavedLines(t), func(args []string) bool {
		isAboutRun := slices.Contains([]string{"analyze", "timeline", "check", "diff", "digest", "formats", "run", "watch"}, args[0])
		return !isAboutRun || !strings.Contains(strings.Join(args, " "), "/")
	})
	for _, args := range sweep.Every(10, runs) {
		result := Run(t, here, nil, args...)
		output := slices.Concat(result.Err, result.Out)
		if after, before := countEvents(log, output), countEvents(output, log); after != want || before != want {
			t.Errorf("%q: got %d events with it after the log and %d with it before, want %d", args, after, before, want)
		}
	}

	digest := Run(t, here, nil, "digest", "testdata/logs/stuck").Out
	note := fmt.Sprintf("job.log: %d lines of raftdiag's own output skipped", bytes.Count(digest, []byte("\n")))
	if got := read("analyze", log, digest).Out; !bytes.Contains(got, []byte(note)) {
		t.Errorf("got %q, want %q", got, note)
	}
}

// The binary of 0.13 wrote the outputs of which outputs/ has the first lines. Users keep them when a later release changes its wording.
func TestReleasedOutputIsNoLog(t *testing.T) {
	paths, err := filepath.Glob(releasedPowerLoss + "/outputs/*.gz")
	if err != nil || len(paths) == 0 {
		t.Fatalf("got no samples: %v", err)
	}
	for _, path := range paths {
		if !parser.IsOwnOutput(path) {
			t.Errorf("%s is read as a log", path)
		}
	}
}
