package main_test

import (
	"cmp"
	"encoding/json"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"

	program "github.com/raftdiag/raftdiag/cmd/raftdiag"
	"github.com/raftdiag/raftdiag/internal/dev/sweep"
	"github.com/raftdiag/raftdiag/model"
)

// identifyingPatterns find sensitive words in a log, independently of package redact. Each capture group is such a word, or
// the whole match if the pattern has no groups.
var identifyingPatterns = []*regexp.Regexp{
	regexp.MustCompile(`\b[0-9]{1,3}(?:\.[0-9]{1,3}){3}\b`),
	regexp.MustCompile(`\[([0-9a-f]*:[0-9a-f:]*:[0-9a-f]*)\]`),
	regexp.MustCompile(`\b[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}\b`),
	regexp.MustCompile(`\b(?:[0-9a-f]{14,64}|[A-Z0-9]{56})\b`),
	regexp.MustCompile(`(?:^|[\s,="'])([A-Za-z0-9][\w.-]*)=https?:`),                   // a member of etcd, not a flag
	regexp.MustCompile(`\bhttps?://(?:([^\s/"'@]+)@)?([A-Za-z][A-Za-z0-9.-]+):[0-9]+`), // credentials and host
	regexp.MustCompile(`\b([\w.+-]+)@([\w-]+(?:\.[\w-]+)*\.[a-z]{2,})\b`),
	regexp.MustCompile(`(?i)\b(?:key|value|data|name|host(?:name)?|user(?:name)?)\\*"?[:=] ?\\*"([^"\\]{3,})`),
	regexp.MustCompile(`(?m)^\[?pod/([^/\s]+)/`),
	regexp.MustCompile(`(?m)^[A-Z][a-z]{2} [ 0-9]{2} [0-9:]{8} (\S+) \w+\[[0-9]+\]: `),
}

// common matches the generic words, numbers and Unix times in nanoseconds that identifyingPatterns find but --redact keeps.
var common = regexp.MustCompile(`^(?i:0\.0\.0\.0|localhost(:\d+)?|default|true|false|0*|go\.etcd\.io.*|node|server|cluster|` +
	`leader|follower|_*(etcd|raft|meta|db)[-_]*\d*|consul|nomad|k3s|keeper|nats|rabbit|` +
	`agent|RabbitMQ metadata store|OVN_(North|South)bound|ovsdb-server(-[ns]b)?|::1)$|` +
	`^([nsr]|(store|broker|region|tikv-peer|space-\d+-part)-)\d+(/\d+)?$|` +
	`^([A-Z][a-z]+){2,}$|^[A-Z]+(_[A-Z]+)+$|^\d{1,15}$|^1[78]\d{17}$|^\d{5}:\d{5}$`)

var shortHost = regexp.MustCompile(`^[A-Za-z]{1,2}:\d+$`)

// dependOnNameSyntax lists the cases whose verdict depends on the form of a name or an address.
var dependOnNameSyntax = []string{"one-of-many-groups-deposed", "ovsdb-follower-disk-full", "peer-at-loopback", "status-cockroach-in-error"}

// A redactCase is a set of logs to redact.
type redactCase struct {
	caseFile
	secrets []string // words that must not appear, besides those that identifyingPatterns find
}

// redactCases returns the given fixtures and a sample of the text cases, taken with a stride of every.
func redactCases(t *testing.T, fixtures []string, every int) (list []redactCase) {
	for _, dir := range fixtures {
		s := redactCase{caseFile: caseFile{name: filepath.Base(dir)}}
		logs, err := filepath.Glob(filepath.Join(dir, "*.log*"))
		if err != nil || len(logs) == 0 {
			t.Fatalf("%s has no logs: %v", dir, err)
		}
		for _, path := range logs {
			name, data := program.Unpacked(t, path)
			s.files, s.args = append(s.files, txtar.File{Name: name, Data: data}), append(s.args, name)
		}
		words, err := os.ReadFile(filepath.Join(dir, "secret.txt"))
		if err != nil && !os.IsNotExist(err) {
			t.Fatal(err)
		}
		s.secrets = strings.Fields(string(words))
		list = append(list, s)
	}
	paths, err := filepath.Glob("testdata/cases/*.txtar")
	if err != nil || len(paths) == 0 {
		t.Fatalf("no cases: %v", err)
	}
	for i, path := range paths {
		if i%every == 0 || slices.Contains(dependOnNameSyntax, strings.TrimSuffix(filepath.Base(path), ".txtar")) {
			list = append(list, redactCase{caseFile: readCase(t, path)})
		}
	}
	return list
}

// With --redact, no output or evidence file contains an address, name, ID, key or value from the logs. The verdict is
// unchanged, and the evidence still reproduces it.
func TestRedact(t *testing.T) {
	fixtures, every := []string{"testdata/redact", "../../fixtures/real/etcd-dead-voters"}, 48
	if program.Long {
		for _, system := range []string{"consul", "etcd", "hraft", "nats", "nomad", "ovsdb", "rabbitmq", "vault"} {
			fixtures = append(fixtures, "../../fixtures/real/"+system+"-two-killed")
		}
		every = 4
		if os.Getenv("RAFTDIAG_ALL") != "" { // make long sets it; CI takes a fixed quarter
			every = 1
		}
		for _, pattern := range []string{"../../fixtures/*/node1.log*", "../../fixtures/*/*/node1.log*"} {
			more, err := filepath.Glob(pattern)
			if err != nil {
				t.Fatal(err)
			}
			for i := 0; i < len(more); i += every {
				fixtures = append(fixtures, filepath.Dir(more[i]))
			}
		}
		slices.Sort(fixtures)
		fixtures = slices.Compact(fixtures)
	}
	for _, s := range sweep.Every(15, redactCases(t, fixtures, every)) {
		t.Run(s.name, func(t *testing.T) {
			t.Parallel()
			s.check(t)
		})
	}
}

func (s redactCase) check(t *testing.T) {
	dir := s.write(t)
	open := analyze(t, dir, s.stdin, s.args...)
	if open.report == nil || open.report.Verdict == nil {
		return
	}
	var args []string
	out := filepath.Join(t.TempDir(), "out")
	few := filepath.Join(out, "few")
	if err := os.Mkdir(out, 0o700); err != nil {
		t.Fatal(err)
	}
	for _, f := range program.AnalyzeFormats() {
		args = append(args, "-o", f+"="+filepath.Join(out, f))
	}
	args = append(args, "--redact", "--redact-key", "a key", "--evidence-out", few)
	hidden := program.Run(t, dir, s.stdin, slices.Concat([]string{"analyze"}, args, s.args)...)
	if hidden.Code != open.exit {
		t.Errorf("the exit code is %d, not %d: %s", hidden.Code, open.exit, hidden.Err)
	}
	outputs := map[string]string{"the first screen": string(hidden.Out)}
	err := filepath.WalkDir(out, func(path string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		data, err := os.ReadFile(path)
		name, _ := filepath.Rel(out, path)
		outputs[name] = name + "\n" + string(data)
		return err
	})
	if err != nil {
		t.Fatalf("%v: %s", err, hidden.Err)
	}
	var got model.Report
	if err := json.Unmarshal([]byte(strings.TrimPrefix(outputs["json"], "json\n")), &got); err != nil {
		t.Fatal(err)
	}
	if want := pointsAndCauses(open.report); want != pointsAndCauses(&got) {
		t.Errorf("the verdict is %s, with pseudonyms %s", want, pointsAndCauses(&got))
	}
	if _, command, ok := strings.Cut(string(hidden.Err), ": raftdiag analyze "); !ok {
		t.Logf("no evidence: %s", hidden.Err)
		if strings.HasSuffix(s.name, "-two-killed") || slices.Contains(dependOnNameSyntax, s.name) {
			t.Error("the evidence must keep its verdict under pseudonyms")
		}
	} else {
		command, _, _ = strings.Cut(command, "\n")
		if alone := analyze(t, dir, nil, strings.Fields(strings.ReplaceAll(command, "'", ""))...); alone.exit != open.exit {
			t.Errorf("the exit code is %d, that of the evidence %d", open.exit, alone.exit)
		}
	}

	secret := map[string]bool{}
	for _, w := range s.secrets {
		secret[w] = true
	}
	text := string(s.stdin)
	for _, f := range s.files {
		text += string(f.Data)
	}
	text = strings.ReplaceAll(text, `"event":{"name":`, "")             // of a state trace of Raft
	text = strings.ReplaceAll(text, `"__REALTIME_TIMESTAMP":"`, "time") // its 16 digits are no ID
	for _, find := range identifyingPatterns {
		for _, m := range find.FindAllStringSubmatch(text, -1) {
			for _, w := range m[min(1, len(m)-1):] {
				secret[w] = true
			}
		}
	}
	for _, g := range open.report.Groups {
		secret[g.Group] = true
		for _, n := range g.Nodes {
			for _, w := range append(n.Also, n.Node) {
				secret[w] = true
			}
		}
	}
	looked := 0
	for w := range secret {
		// A name of one or two letters cannot be told from the words around it, so it stays, also before a port.
		if len(w) < 3 || shortHost.MatchString(w) || common.MatchString(w) {
			continue
		}
		looked++
		whole := regexp.MustCompile(`(^|[^A-Za-z0-9])` + regexp.QuoteMeta(w) + `($|[^A-Za-z0-9])`)
		for name, text := range outputs {
			if at := whole.FindStringIndex(text); at != nil {
				t.Errorf("%s has %q: %q", name, w, text[max(0, at[0]-60):min(len(text), at[1]+30)])
			}
		}
	}
	t.Logf("%d words, %d outputs", looked, len(outputs))
}

// pointsAndCauses is the verdict of a report with the failure points and causes.
func pointsAndCauses(r *model.Report) string {
	s := str(r.Verdict)
	for _, g := range r.Groups {
		for _, e := range g.Episodes {
			s += " " + str(e.FailurePoint)
			for _, c := range e.Causes {
				s += fmt.Sprint("/", c.Name, len(c.Nodes))
			}
		}
	}
	return cmp.Or(s, "none")
}
