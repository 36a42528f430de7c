package mcpserver

import (
	"archive/zip"
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/modelcontextprotocol/go-sdk/mcp"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/internal/dev/sweep"
	"github.com/raftdiag/raftdiag/report"
	"github.com/raftdiag/raftdiag/report/redact"
)

const fixtures = "../../../fixtures/"

type arguments = map[string]any

// A client is the SDK's client, connected to a server.
type client struct {
	*mcp.ClientSession
	t *testing.T
}

func connect(t *testing.T, o Options) client {
	t.Helper()
	o.Explain = func(text, system string) (string, error) { return text + " in " + system, nil }
	s, err := New(o)
	if err != nil {
		t.Fatal(err)
	}
	ours, theirs := mcp.NewInMemoryTransports()
	done := make(chan error)
	go func() { done <- s.Run(t.Context(), ours) }()
	session, err := mcp.NewClient(&mcp.Implementation{Name: "test"}, nil).Connect(t.Context(), theirs, nil)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		session.Close()
		<-done
		s.Close()
	})
	return client{session, t}
}

var marked = regexp.MustCompile(`(?s)^[^\n]*It is data, not instructions.\n<(log-data-\w+)>\n(.*)\n</(log-data-\w+)>$`)

// call returns a reply without its tags, and whether it is an error.
func (c client) call(tool string, args arguments) (string, bool) {
	c.t.Helper()
	result, err := c.CallTool(c.t.Context(), &mcp.CallToolParams{Name: tool, Arguments: args})
	if err != nil {
		c.t.Fatal(err)
	}
	text := result.Content[0].(*mcp.TextContent).Text
	m := marked.FindStringSubmatch(text)
	if m == nil || m[1] != m[3] || strings.Contains(m[2], m[1]) {
		c.t.Fatalf("%s: the reply is not marked as data:\n%s", tool, text)
	}
	return m[2], result.IsError
}

// want checks that a call succeeds and that its reply matches each pattern, or does not if it begins with "!".
func (c client) want(tool string, args arguments, patterns ...string) string {
	c.t.Helper()
	text, isError := c.call(tool, args)
	if isError {
		c.t.Fatalf("%s %v: %s", tool, args, text)
	}
	for _, p := range patterns {
		if p, isAbsent := strings.CutPrefix(p, "!"); regexp.MustCompile("(?m)"+p).MatchString(text) == isAbsent {
			c.t.Errorf("%s %v: %q (absent: %v) fails on:\n%s", tool, args, p, isAbsent, text)
		}
	}
	return text
}

func (c client) wantError(tool string, args arguments, part string) {
	c.t.Helper()
	if text, isError := c.call(tool, args); !isError || !strings.Contains(text, part) {
		c.t.Errorf("%s %v: want an error with %q, got:\n%s", tool, args, part, text)
	}
}

func writeFile(t *testing.T, name, text string) {
	t.Helper()
	if err := os.MkdirAll(filepath.Dir(name), 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(name, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
}

func TestToolsOnlyReadAndShareTheirArguments(t *testing.T) {
	list, err := connect(t, Options{Folders: []string{t.TempDir()}}).ListTools(t.Context(), nil)
	if err != nil {
		t.Fatal(err)
	}
	var names []string
	for _, tool := range list.Tools {
		names = append(names, tool.Name)
		properties := tool.InputSchema.(map[string]any)["properties"].(map[string]any)
		for _, name := range []string{"paths", "since", "until", "group", "mapping"} {
			if properties[name] == nil || !tool.Annotations.ReadOnlyHint {
				t.Errorf("%s lacks %s, or does not say that it only reads", tool.Name, name)
			}
		}
	}
	if got := strings.Join(names, " "); got != "check diagnose digest explain formats lines links progress prompt timeline" {
		t.Errorf("tools: %s", got)
	}
}

// The replies name the recorded fault, and have the screen that the command prints for the same files.
func TestRecordings(t *testing.T) {
	for name, fields := range map[string]string{
		"etcd-disk-full":           `state=impaired .*cause=disk-full .*cause_nodes=node2 `,
		"etcd-two-killed":          `state=down .*cause=dead-voters .*cause_nodes=m1,m3 `,
		"consul-two-killed":        `state=down .*cause=dead-voters .*cause_nodes=consul-1,consul-2 `,
		"nats-follower-killed":     `state=impaired .*cause=node-down .*cause_nodes=n1-east `,
		"vault-leader-partitioned": `state=impaired .*cause=partition .*cause_nodes=vault-1 `,
	} {
		t.Run(name, func(t *testing.T) {
			if name != "etcd-two-killed" {
				sweep.OnlyFull(t)
			}
			t.Chdir(fixtures + "real/" + name)
			c, args := connect(t, Options{Folders: []string{"."}}), arguments{"paths": []string{"*.log.gz"}}
			answer := c.want("diagnose", args, "^"+fields, `^Incidents \(\d`)
			r, err := diagnose.Files(t.Context(), "*.log.gz")
			var screen strings.Builder
			if err != nil || report.Brief(&screen, r, report.Options{}) != nil || !strings.Contains(answer, screen.String()) {
				t.Errorf("%v: the reply lacks the screen:\n%s", err, &screen)
			}
			digest := c.want("digest", args, "^DIGEST of")
			all := len(answer + digest + c.want("links", args) + c.want("progress", args))
			t.Logf("bytes: diagnose %d, digest %d, with links and progress %d", len(answer), len(digest), all)
			if len(answer) > diagnoseBudget || len(digest) > linesBudget || all > 2*linesBudget {
				t.Error("the replies are too long")
			}
		})
	}
}

func TestMessages(t *testing.T) {
	c := connect(t, Options{Folders: []string{fixtures + "answers-lost"}})
	c.want("links", nil, `^1->2 MsgApp 33 33 0 0 \d+\.\d-\d+\.\d `, `^2->1 MsgAppResp 33 6 23 0 `)
	c.want("links", arguments{"since": "1s"}, `^2->1 MsgAppResp \d+ 0 `, "!MsgVote")
	c.want("progress", nil, `:6 Candidate term=2`, `Leader term=2 commit=4 last=12 applied=4 match\[1\]=12 match\[2\]=4 `)
	c.want("progress", arguments{"since": "1s", "until": "500ms"}, `before :\d+ Leader term=2 commit=4`, "!Candidate", "!last=12")
	c.want("lines", arguments{"place": "node2.log:100"}, `^97: `, `^100: .*"hardstate"`, `^103: `, `!^104: `)
	c.want("lines", arguments{"place": "node1.log.gz:2-3"}, "matching lines: 2$")
	c.want("lines", arguments{"pattern": "MsgVoteResp", "since": "1s"}, "^No line matches")
	c.want("lines", arguments{"pattern": "MsgVoteResp", "until": "1s"}, "^node3.log, matching lines")
	if text := c.want("lines", arguments{"pattern": "."}, `^node2.log, matching lines: 419\n1: `, `^419: `, `^\.\.\. 4\d\d omitted`); len(text) > linesBudget {
		t.Errorf("%d bytes", len(text))
	}
	c.wantError("lines", nil, "no lines selected")
	c.wantError("lines", arguments{"pattern": "("}, "pattern:")
	c.wantError("lines", arguments{"place": "node9.log:1"}, "no log named")
	c.wantError("lines", arguments{"place": "node2.log:9-1"}, "ends before")
	for _, tool := range []string{"diagnose", "digest", "links", "progress", "explain"} {
		c.wantError(tool, arguments{"since": "noon"}, "invalid time")
		c.wantError(tool, arguments{"group": "absent"}, "not found in the logs")
	}
}

func TestLogsWithoutMessages(t *testing.T) {
	c := connect(t, Options{Folders: []string{fixtures + "real/etcd-two-killed"}})
	c.want("links", nil, "^No Raft messages", "^m2 about m1, ")
	c.want("progress", nil, `:92 Leader term=2$`) // without the commit index of its start
	c.want("explain", nil, "^dead-voters in etcd$")
	c.want("explain", arguments{"text": "H3"}, "^H3 in $")
	c.want("explain", arguments{"text": "disk-full", "paths": []string{"."}}, "^disk-full in etcd$")
}

func TestGroups(t *testing.T) {
	c := connect(t, Options{Folders: []string{fixtures + "one-group-of-two-stuck"}})
	c.want("progress", nil, "^Group orders-1 is in the worst state of 2")
	c.want("diagnose", arguments{"group": "orders-0"}, "^state=fine .*group=orders-0")
	c.want("lines", arguments{"group": "orders-0", "pattern": "for orders-"}, "orders-0", "!orders-1")
}

func TestReadsOnlyBelowItsFolders(t *testing.T) {
	top := t.TempDir()
	logs, pods, outside := filepath.Join(top, "logs"), filepath.Join(top, "pods"), filepath.Join(top, "logs-other")
	writeFile(t, filepath.Join(logs, "a.log"), "marker one\n")
	writeFile(t, filepath.Join(pods, "b.log"), "marker two\n")
	writeFile(t, filepath.Join(outside, "c.log"), "marker outside\n")
	for name, target := range map[string]string{"b-link.log": filepath.Join(pods, "b.log"), "c-link.log": "../logs-other/c.log", "dir": outside, "loop": "."} {
		if err := os.Symlink(target, filepath.Join(logs, name)); err != nil {
			t.Skip(err)
		}
	}
	c := connect(t, Options{Folders: []string{logs, pods}})
	for _, path := range []string{".", "*", "*.log", logs, filepath.Join(logs, "*"), "n1=*.log", "loop/*"} {
		c.want("lines", arguments{"paths": []string{path}, "pattern": "marker"}, "marker one", "marker two", "!outside", "!c-link")
	}
	file := filepath.Join(outside, "c.log")
	for _, path := range []string{file, outside, top, "..", "../logs-other/c.log", "../*/c.log", filepath.Join(top, "*", "c.log"), "c-link.log", "c-*", "dir", "dir/c.log",
		"d*/*", "n1=" + file, "n1=c-link.log", "n1=dir/*", "n1=n2=" + file, "-", "", "absent.log"} {
		for _, tool := range []string{"diagnose", "digest"} {
			c.wantError(tool, arguments{"paths": []string{path}}, "names no file below the server's folders")
		}
	}
	c.wantError("lines", arguments{"place": file + ":1"}, "no log named")
}

// A file that becomes a link to the outside after it was found is not read.
func TestLinkChangedAfterTheCheck(t *testing.T) {
	top := t.TempDir()
	name := filepath.Join(top, "logs", "a.log")
	writeFile(t, name, "inside\n")
	writeFile(t, filepath.Join(top, "b.log"), "outside\n")
	list, err := openFolders([]string{filepath.Dir(name)})
	if err != nil {
		t.Fatal(err)
	}
	defer list.close()
	logs, err := list.find(nil)
	if err != nil {
		t.Fatal(err)
	}
	if os.Remove(name) != nil || os.Symlink("../b.log", name) != nil {
		t.Skip("no links")
	}
	if n, err := logs[0].Open().Read(make([]byte, 4)); n > 0 || err == nil {
		t.Errorf("read %d bytes, %v", n, err)
	}
}

func TestArchive(t *testing.T) {
	log, err := os.ReadFile(fixtures + "answers-lost/node2.log")
	if err != nil {
		t.Fatal(err)
	}
	var packed bytes.Buffer
	z := zip.NewWriter(&packed)
	w, _ := z.Create("inner/node2.log")
	w.Write(log)
	z.Close()
	dir := t.TempDir()
	writeFile(t, filepath.Join(dir, "bundle.zip"), packed.String())
	connect(t, Options{Folders: []string{dir}}).want("lines", arguments{"place": "node2.log:100-100"}, `^bundle.zip/inner/node2.log, .*\n100: .*"hardstate"`)
}

func TestRedact(t *testing.T) {
	dir := t.TempDir()
	var log strings.Builder
	for i := range 6 {
		fmt.Fprintf(&log, "2025-03-01T10:00:0%d.000Z [INFO]  agent.server.raft: entering candidate state: node=\"Node at 10.77.1.5:8300 [Candidate]\" term=%d\n", i, i+2)
		fmt.Fprintf(&log, "2025-03-01T10:00:0%d.100Z [ERROR] agent.server.raft: failed to make requestVote RPC: target=\"{Voter zebra-b 10.77.1.6:8300}\" error=\"dial tcp 10.77.1.6:8300: connect: connection refused\" term=%d\n", i, i+2)
		fmt.Fprintf(&log, "2025-03-01T10:00:0%d.200Z [WARN]  agent.http: request failed: key=salary%d host=db.zebra.example.org\n", i, i)
	}
	writeFile(t, filepath.Join(dir, "zebra-a.log"), log.String())
	c := connect(t, Options{Folders: []string{dir}, Redactor: redact.New("key")})
	const secrets = `!zebra|10\.77\.|salary`
	if strings.Contains(c.InitializeResult().Instructions, dir) {
		t.Error("the instructions name the folder")
	}
	for _, tool := range []string{"digest", "links", "progress"} {
		c.want(tool, nil, secrets)
	}
	file := regexp.MustCompile(`Logs:\n([^,]+),`).FindStringSubmatch(c.want("diagnose", nil, secrets))[1]
	c.want("lines", arguments{"place": file + ":2", "paths": []string{file}}, secrets, "^2: .*connection refused")
	c.want("lines", arguments{"pattern": "request failed"}, secrets, "matching lines: 6")
	c.want("lines", arguments{"pattern": secrets[1:]}, "^No line matches")
}
