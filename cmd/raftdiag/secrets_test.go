package main

import (
	"bytes"
	"compress/gzip"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"testing"

	"github.com/modelcontextprotocol/go-sdk/mcp"
	"github.com/spf13/cobra"

	"github.com/raftdiag/raftdiag/internal/base/process/exit"
	"github.com/raftdiag/raftdiag/internal/base/text/shell"
	"github.com/raftdiag/raftdiag/internal/command/analysis"
	"github.com/raftdiag/raftdiag/internal/command/watch"
	"github.com/raftdiag/raftdiag/internal/dev/sweep"
)

const (
	reportFormats = "text summary json markdown html junit github sarif"
	exportFormats = " perfetto mermaid shiviz csv"
)

// A searchedCommand says how TestSecretsStayOut gets all outputs of a command.
type searchedCommand struct {
	name    string
	formats string   // of -o; "EACH" in a line writes each of them to a file
	lines   []string // the arguments of each call, in a folder of plantedInput.write
	search  func(*testing.T, *plantedFolder)
	exempt  string // why it is not searched
}

// searchedCommands has every command, in an order in which each finds its inputs.
var searchedCommands = []searchedCommand{
	{name: "analyze", formats: reportFormats + exportFormats, search: searchEvidence,
		lines: []string{"logs EACH", "logs --full", "logs --redact -o html=out/redacted.html", "logs --group none", "- --keep-input out/kept.log"}},
	{name: "run", formats: reportFormats, search: searchTestRun, lines: []string{"--full --logs logs/app.log EACH -- false"}},
	{name: "stress", formats: reportFormats + exportFormats, search: searchStress},
	{name: "watch", formats: "text json", search: searchServer, lines: []string{"--plain -", "-o json --exec cat -"}},
	{name: "timeline", formats: "text json", search: searchLine,
		lines: []string{"logs EACH", "logs --full", "logs --columns", "logs --index 6 EACH", "logs --term 1 EACH"}},
	{name: "digest", lines: []string{"logs"}},
	{name: "diff", formats: "text json", lines: []string{"logs - EACH"}},
	{name: "formats", lines: []string{"logs", "learn logs", "learn --prompt logs"}},
	{name: "check", formats: "text json", search: searchMistakes, lines: []string{"logs EACH", "logs --full"}},
	{name: "explain", lines: []string{""}},
	{name: "scan", lines: []string{"logs -o out/scan --parts 1 --keep-lines"}},
	{name: "judge", lines: []string{"out/scan --part 0 -o out/part"}},
	{name: "merge", formats: reportFormats, lines: []string{"out/part EACH"}},
	{name: "mcp", search: searchTools},
	{name: "kube", search: searchPods},
	{name: "collect", search: searchCollected},

	{name: "events", exempt: "it is a plain conversion"},
	{name: "data", exempt: "it reads no keys or values"},
	{name: "demo", formats: reportFormats + exportFormats, exempt: "it reads only its own cluster's logs"},
	{name: "cluster", exempt: "it reads nothing"},
	{name: "grade", formats: "text json markdown", exempt: "it reads only its own simulations"},
	{name: "version", exempt: "it reads nothing"},
	{name: "man", exempt: "it reads nothing"},
}

// No output of a command or of the action has a secret. Only files that their owner alone can read do.
func TestSecretsStayOut(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("needs permissions and a shell")
	}

	inputs := plantSecrets(t)
	for i, in := range sweep.Every(len(inputs), inputs) {
		t.Run(in.name, func(t *testing.T) {
			t.Parallel()
			searchAll(t, &plantedFolder{plantedInput: in, dir: in.write(t), isFirst: i == 0})
		})
	}
}

// searchAll searches all outputs of all commands.
func searchAll(t *testing.T, f *plantedFolder) {
	for _, c := range searchedCommands {
		for n, line := range c.lines {
			if f.needsMapping && strings.HasPrefix(line, "learn") {
				continue
			}
			f.run(t, c.name+" "+strings.Replace(line, "EACH", c.toFiles(n), 1))
		}
		if c.search != nil {
			c.search(t, f)
		}
	}
	if f.isFirst {
		searchAction(t, f)
	}
	searchFiles(t, filepath.Join(f.dir, "out"))
}

// A new command or format has to be listed in searchedCommands.
func TestEachOutputIsSearched(t *testing.T) {
	for _, cmd := range newRoot().Commands() {
		i := slices.IndexFunc(searchedCommands, func(c searchedCommand) bool { return c.name == cmd.Name() })
		if i < 0 {
			t.Errorf("%s is not in searchedCommands", cmd.Name())
		} else if got, want := listFormats(cmd), strings.Fields(searchedCommands[i].formats); !slices.Equal(got, want) {
			t.Errorf("%s writes %v, but searchedCommands has %v", cmd.Name(), got, want)
		}
	}
}

func TestEachReportTakesPayloadsFlag(t *testing.T) {
	for _, cmd := range newRoot().Commands() {
		hasReport := len(listFormats(cmd)) > 0 && cmd.Name() != "grade" // which quotes no line
		if hasReport && cmd.Flags().Lookup("payloads") == nil {
			t.Errorf("%s has no --payloads", cmd.Name())
		}
	}
}

// listFormats returns the values of a command's -o.
func listFormats(cmd *cobra.Command) (names []string) {
	if complete, ok := cmd.GetFlagCompletionFunc("output"); ok {
		names, _ = complete(cmd, nil, "")
	}
	return names
}

// toFiles returns the flags that write each format of a command's nth call.
func (c searchedCommand) toFiles(n int) (flags string) {
	for format := range strings.FieldsSeq(c.formats) {
		flags += fmt.Sprintf(" -o %s=out/%s%d.%[1]s", format, c.name, n)
	}
	return flags
}

// A plantedFolder is an input on disk. Commands write into its folder out.
type plantedFolder struct {
	plantedInput
	dir     string
	isFirst bool // commands that start processes, and then call analyze, need only one input

	needsMapping bool // without one, as in formats learn, nothing shows which parts of its lines are data
}

// run searches the standard output and error of a command.
func (f *plantedFolder) run(t *testing.T, command string) string {
	t.Helper()
	args := strings.Fields(command)
	if cmd, rest, _ := newRoot().Find(args); cmd.Flag("format-file") != nil {
		args = slices.Insert(args, len(args)-len(rest), f.flags...)
	}

	result := Run(t, f.dir, []byte(f.log), args...)
	output := string(result.Out) + string(result.Err)
	checkMasked(t, command, output)

	// Not each input has what each call selects, but the first does.
	isWrongCall := f.isFirst && result.Code == exit.Usage && !strings.Contains(command, "--group none")
	if isWrongCall || result.Code == exit.Internal {
		t.Errorf("%s: exit code %d: %s", command, result.Code, result.Err)
	}
	return output
}

// shell runs a script with stand-ins for programs, each as NAME=SCRIPT, and searches its standard output and error.
func (f *plantedFolder) shell(t *testing.T, script string, standIns ...string) string {
	t.Helper()
	bin := t.TempDir()

	// The shell writes them, since a file that this process had open while another test forked could not be run.
	const install = `for p; do printf '#!/bin/sh\n%s\n' "${p#*=}" >"$0/${p%%=*}" && chmod +x "$0/${p%%=*}"; done; `
	cmd := exec.Command("sh", append([]string{"-c", install + script, bin}, standIns...)...)
	cmd.Dir = f.dir
	cmd.Env = append(os.Environ(), "PATH="+bin+":"+os.Getenv("PATH"), "LOG="+filepath.Join(f.dir, "logs", "app.log"))

	output, err := cmd.CombinedOutput()
	if _, hasExited := errors.AsType[*exec.ExitError](err); err != nil && !hasExited {
		t.Fatal(err)
	}
	checkMasked(t, script, string(output))
	return string(output)
}

func checkMasked(t *testing.T, what, output string) {
	t.Helper()
	if at := planted.FindStringIndex(output); at != nil {
		t.Errorf("%s is not masked: %s", what, output[max(at[0]-160, 0):min(at[1]+40, len(output))])
	}
}

// searchFiles searches the names of all files, and the contents of those that others can read.
func searchFiles(t *testing.T, dir string) {
	err := filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		name := strings.TrimPrefix(path, dir)
		checkMasked(t, "the name of a file", name)

		info, err := d.Info()
		if err != nil || d.IsDir() {
			return err
		}

		// These are compressed, so a search would find nothing.
		isPacked := strings.HasPrefix(name, "/scan/") || name == "/part" || strings.HasSuffix(name, ".gz")
		isShared := info.Mode().Perm()&0o077 != 0
		if isShared && isPacked {
			t.Errorf("%s has the mode %v", name, info.Mode())
		} else if isShared {
			text := readUnpacked(t, path)
			checkMasked(t, name, string(text)+unpackModel(t, text))
		}
		return nil
	})
	if err != nil {
		t.Error(err)
	}
}

var packedModel = regexp.MustCompile(`<script type="application/gzip" id="model">([^<]*)`)

// unpackModel returns the model of a large page, which has its log lines, or "" for any other text.
func unpackModel(t *testing.T, page []byte) string {
	m := packedModel.FindSubmatch(page)
	if m == nil {
		return ""
	}

	z, err := gzip.NewReader(base64.NewDecoder(base64.StdEncoding, bytes.NewReader(m[1])))
	if err != nil {
		t.Fatal(err)
	}
	text, err := io.ReadAll(z)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

var verdictField = regexp.MustCompile(`(?m)^  "verdict": .*`)

// searchEvidence also checks that the masked lines give the same verdict.
func searchEvidence(t *testing.T, f *plantedFolder) {
	status := &statusLine{query: analysis.Query{Inputs: []string{"-"}}}
	piped := status.Diagnose(t.Context(), []byte(f.log), nil)
	if piped != nil && piped.Answer != nil {
		checkMasked(t, "the status of a pipe", fmt.Sprint(piped.Answer.Headline))
	}

	// Pseudonyms alone would leave a field of any name.
	if f.name == "proposals as JSON" {
		f.run(t, "analyze logs --redact -o json --evidence-out out/redacted")
	}

	whole := f.run(t, "analyze logs -o json --evidence-out out/evidence")
	offered := regexp.MustCompile(`reproduce the verdict.*: raftdiag (analyze .*)`).FindAllStringSubmatch(whole, -1)
	if f.hasEvidence && (len(offered) == 0 || strings.Contains(whole, "warning: --evidence-out")) {
		t.Errorf("no evidence: %s", whole[strings.LastIndex(whole, "\n}\n")+1:])
	}
	for _, m := range offered {
		args, _ := shell.Split(m[1])
		again := Run(t, f.dir, nil, append(args, "-o", "json")...).Out
		if got, want := verdictField.FindString(string(again)), verdictField.FindString(whole); got != want {
			t.Errorf("%s gives %s, want %s", m[1], got, want)
		}
	}
}

// searchTestRun has run keep the output of failed tests. What it passes on from the command is not its own.
func searchTestRun(t *testing.T, f *plantedFolder) {
	if !strings.HasPrefix(f.log, "=== RUN") {
		return
	}

	f.shell(t, "RAFTDIAG_ARTIFACTS=out/kept raftdiag run --evidence-out out/tests -o json=out/tests.json -o markdown=out/tests.md "+
		"-- go test -v >/dev/null", `go=cat "$LOG"; exit 1`)
	if kept, _ := filepath.Glob(filepath.Join(f.dir, "out/kept/*/*.log")); len(kept) == 0 || !planted.Match(readUnpacked(t, kept[0])) {
		t.Errorf("no run is kept whole: %v", kept)
	}
}

func searchStress(t *testing.T, f *plantedFolder) {
	if !f.isFirst || !sweep.IsFull() {
		return
	}

	flags := searchedCommand{name: "stress", formats: reportFormats + exportFormats}.toFiles(0)
	output := f.shell(t, `printf 'n%s: node\n' 1 2 3 >Procfile
		raftdiag stress Procfile --no-data --timeout 1s --out out/stress --write 'echo token=zebra1; false --password=zebra2'`+flags,
		`node=cat "$LOG"; exec sleep 60`)
	if !exists(filepath.Join(f.dir, "out", "stress0.json")) {
		t.Errorf("stress wrote no report:\n%s", output)
	}
}

// searchServer searches the pages of watch --serve.
func searchServer(t *testing.T, f *plantedFolder) {
	server, err := watch.Serve(t.Context(), "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	o := watch.Options{Inputs: []string{"-"}, Stdin: strings.NewReader(f.log), Picture: true}
	if o.Formats, err = formatFiles(f.flags[min(1, len(f.flags)):]); err != nil {
		t.Fatal(err)
	}
	server.Show(watch.Run(t.Context(), o, func(u watch.Update) bool {
		server.Show(u)
		return true
	}))

	for _, path := range []string{"report", "metrics", "version"} {
		page := httptest.NewRecorder()
		server.ServeHTTP(page, httptest.NewRequest(http.MethodGet, server.URL()+path, nil))
		if f.isFirst && page.Code != http.StatusOK {
			t.Errorf("/%s: %d %s", path, page.Code, page.Body)
		}
		checkMasked(t, "/"+path, page.Body.String())
	}
}

// findFirstSecret returns the position of the first line with a secret.
func (f *plantedFolder) findFirstSecret() string {
	before := f.log[:planted.FindStringIndex(f.log)[0]]
	return fmt.Sprint("app.log:", strings.Count(before, "\n")+1)
}

func searchLine(t *testing.T, f *plantedFolder) {
	f.run(t, "timeline logs -o text -o json=out/line.json --line logs/"+f.findFirstSecret())
}

// searchMistakes makes check quote lines, which it does only for a finding. Each message with a payload gets the wrong text, and each
// entry a bad index.
func searchMistakes(t *testing.T, f *plantedFolder) {
	mistaken := *f
	mistaken.log = regexp.MustCompile(`(?m)^.*(?:zebra|211 212).*$`).ReplaceAllStringFunc(f.log, func(line string) string {
		if strings.Contains(line, "proposed") {
			return strings.NewReplacer(`"user":`, `"index":"x","user":`, `user=`, `index=x user=`).Replace(line)
		}
		return strings.Replace(line, "sending message", "received message", 1)
	})
	if mistaken.log == f.log || f.flags != nil {
		return
	}

	mistaken.dir = mistaken.write(t)
	_, call := connectMCP(t, filepath.Join(mistaken.dir, "logs"))
	checkMasked(t, "the tool check", call("check", nil))
	mistaken.run(t, "check logs --full")
	mistaken.run(t, "check logs -o json")
	if !planted.Match(Run(t, mistaken.dir, nil, "check", "logs", "-o", "json", "--payloads").Out) {
		t.Error("check quotes no line with a payload")
	}
}

func searchTools(t *testing.T, f *plantedFolder) {
	tools, call := connectMCP(t, append(slices.Clone(f.flags), filepath.Join(f.dir, "logs"))...)
	for _, tool := range tools {
		checkMasked(t, "the tool "+tool, call(tool, nil))
	}
	checkMasked(t, "the tool lines", call("lines", map[string]any{"pattern": "propos|EntryNormal|[Dd]ata|error"}))
	if reply := call("lines", map[string]any{"pattern": "zebra|quokka|4111111"}); strings.Contains(reply, "matching lines") {
		t.Errorf("a pattern finds what is masked: %s", reply)
	}
	checkMasked(t, "the tool timeline with a line", call("timeline", map[string]any{"line": f.findFirstSecret()}))
}

// kubectlWithOnePod stands in for kubectl.
const kubectlWithOnePod = `kubectl=case "$*" in
*"-o json"*) echo '{"items":[{"metadata":{"name":"a","namespace":"n","labels":{"app":"kv"}},"spec":{"containers":[{"name":"etcd"}]}}]}' ;;
*logs*) cat "$LOG"; echo 'proposing node=1 user=zebra' ;;
*" get pods"*) echo a ;;
*) exit 1 ;;
esac`

// noSleep saves the pause between two queries of the status.
const noSleep = `sleep=[ "$1" = 5 ] || exec /bin/sleep "$1"`

func searchPods(t *testing.T, f *plantedFolder) {
	if !f.isFirst || !sweep.IsFull() {
		return
	}
	output := f.shell(t, "KUBECONFIG=none raftdiag kube etcd -l app=kv --full --dir out/pods", kubectlWithOnePod, noSleep)
	if !strings.Contains(output, "***") {
		t.Errorf("kube quotes no line with a secret:\n%s", output)
	}
}

func searchCollected(t *testing.T, f *plantedFolder) {
	if !f.isFirst || !sweep.IsFull() {
		return
	}
	output := f.shell(t, "cd out && raftdiag collect etcd --by kubectl -n n a | KUBECONFIG=none sh", kubectlWithOnePod, noSleep)
	if archives, _ := filepath.Glob(filepath.Join(f.dir, "out", "*.tar.gz")); len(archives) != 1 {
		t.Errorf("the script wrote no archive:\n%s", output)
	}
}

// searchAction searches the log of the GitHub action, and leaves its summary and its artifact in out.
func searchAction(t *testing.T, f *plantedFolder) {
	out := filepath.Join(f.dir, "out")
	env := map[string]string{"RUNNER_TEMP": out}
	for _, file := range []string{"GITHUB_OUTPUT", "GITHUB_STEP_SUMMARY"} {
		env[file] = filepath.Join(out, file)
	}

	inputs := map[string]string{"logs": filepath.Join(f.dir, "logs"), "args": strings.Join(f.flags, "\n"), "fail-on": "never"}
	log, err := readAction(t).step(t, "Diagnose the cluster", inputs, env)
	if err != nil || !exists(env["GITHUB_STEP_SUMMARY"]) {
		t.Errorf("the action: %v\n%s", err, log)
	}
	checkMasked(t, "the log of the action", log)
}

// connectMCP starts raftdiag mcp with args, and returns its tools and a function that calls one.
func connectMCP(t *testing.T, args ...string) (tools []string, call func(tool string, arguments map[string]any) string) {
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

	for tool, err := range session.Tools(t.Context(), nil) {
		if err != nil {
			t.Fatal(err)
		}
		tools = append(tools, tool.Name)
	}

	return tools, func(tool string, arguments map[string]any) string {
		result, err := session.CallTool(t.Context(), &mcp.CallToolParams{Name: tool, Arguments: arguments})
		if err != nil {
			t.Fatal(err)
		}
		return result.Content[0].(*mcp.TextContent).Text
	}
}
