//go:build long

package guides

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// handOverFaults are the arguments of the programs in testdata, each with its diagnosis.
var handOverFaults = []struct{ name, point, cause, passed, missed string }{
	{"propose", causes.NoBroadcast, causes.NotCreated, "proposing", "created message"},
	{"send-append", causes.NoBroadcast, causes.DroppedBeforeSend, "created message", "sending message"},
	{"deliver-append", causes.NoDelivery, causes.PacketLoss, "sending message", "received message"},
	{"step-append", causes.NoResponse, causes.NotStepped, "received message", "stepped message"},
	{"send-response", causes.NoResponse, causes.AnswerNotSent, "created message", "sending message"},
	{"step-response", causes.NoQuorum, causes.NotStepped, "received message", "stepped message"},
}

func TestEtcdGuide(t *testing.T) {
	bin := findBinary(t)
	program := pasteGuide(t, bin, "etcd-raft", "testdata/etcd.go.txt")

	// These are the differences that the guide lists.
	onOlder := strings.ReplaceAll(regexp.MustCompile(`\.Get(\w+)\(\)`).ReplaceAllString(program, ".$1"), "*raftpb.Message", "raftpb.Message")
	onOlder = strings.NewReplacer("(&change)", "(change)", "proto.Unmarshal(entry.Data, &change)", "change.Unmarshal(entry.Data)",
		`"google.golang.org/protobuf/proto"`, "").Replace(onOlder)

	for _, version := range []struct{ name, module, source string }{
		{"v3.7", filepath.Join(root, "internal/dev/documented/raft37"), program},
		{"v3.6", root, onOlder},
	} {
		t.Run(version.name, func(t *testing.T) {
			dir := t.ArtifactDir()
			write(t, dir, "main.go", version.source)
			run(t, version.module, "go", "vet", filepath.Join(dir, "main.go"))
			run(t, version.module, "go", "build", "-o", filepath.Join(dir, "main"), filepath.Join(dir, "main.go"))
			checkCluster(t, bin, dir, version.source, model.EtcdRaft, "./main")
		})
	}
}

func TestRaftRsGuide(t *testing.T) {
	bin, dir := findBinary(t), t.ArtifactDir()
	program := pasteGuide(t, bin, "raft-rs", "testdata/raft_rs.rs.txt")

	copyFiles(t, dir, "examples/raftrscounter/Cargo.toml", "examples/raftrscounter/Cargo.lock")
	write(t, dir, "src/main.rs", program)
	run(t, dir, "cargo", "build", "--quiet", "--locked")
	checkCluster(t, bin, dir, program, model.RaftRs, "cargo", "run", "--quiet", "--locked")
}

// pasteGuide returns a program with each part of a guide's code in the place of the comment with which that part begins.
func pasteGuide(t *testing.T, bin, topic, path string) string {
	text, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}

	program, code := string(text), codeBlock.FindStringSubmatch(run(t, root, bin, "explain", "logging", topic))[2]
	for _, part := range strings.Split("\n"+code, "\n// ")[1:] {
		comment, _, _ := strings.Cut(part, "\n")
		if strings.Count(program, "// "+comment+"\n") != 1 {
			t.Fatalf("%s has no single place for %q", path, comment)
		}
		program = strings.Replace(program, "// "+comment+"\n", "// "+part+"\n", 1)
	}
	return program
}

// checkCluster runs a program without a fault and with each, and checks the diagnosis of its output.
func checkCluster(t *testing.T, bin, dir, source string, library model.System, command ...string) {
	diagnose := func(t *testing.T, fault string) *model.Report {
		write(t, dir, fault+".log", strings.Join(logOf(t, dir, append(command[:len(command):len(command)], fault)), ""))

		out, _ := exec.Command(bin, "-o", "json", filepath.Join(dir, fault+".log")).Output() // a fault has its exit code
		var r model.Report
		if err := json.Unmarshal(out, &r); err != nil {
			t.Fatal(err)
		}
		return &r
	}

	if r := diagnose(t, "none"); r.Answer.State != model.Fine || r.System != library {
		t.Errorf("the healthy run is of %q, and %s: %s", r.System, r.Answer.State, r.Answer.Headline)
	}
	if out := run(t, dir, bin, "check", "none.log"); !strings.HasPrefix(out, "LOGGING OK") {
		t.Error(out)
	}

	lines := strings.Split(source, "\n")
	for _, f := range handOverFaults {
		t.Run(f.name, func(t *testing.T) {
			r := diagnose(t, f.name)
			a := r.Answer
			if a.FailurePoint == nil || *a.FailurePoint != f.point || a.Cause == nil || *a.Cause != f.cause {
				t.Fatalf("want %s and %s, got: %s %s", f.point, f.cause, a.Headline, a.Because)
			}

			s := r.Groups[0].Episodes[*a.Episode].Stretch
			if s == nil || s.Missed == nil || s.Passed.Statement != f.passed || s.Missed.Statement != f.missed || s.Passed.At == nil {
				t.Fatalf("want the stretch from %q to %q, got %s", f.passed, f.missed, fmt.Sprint(a.Steps))
			}
			for _, site := range []*model.StatementSite{&s.Passed, s.Missed} {
				if site.At != nil && !strings.Contains(lines[site.At.Line-1], site.Statement) {
					t.Errorf("%s is not %s", site, lines[site.At.Line-1])
				}
			}
		})
	}
}
