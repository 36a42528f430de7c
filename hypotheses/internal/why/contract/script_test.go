package contract_test

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/model"
)

var (
	stateKeys    = []string{"Role", "Term", "Vote", "Lead", "Commit", "Applied", "Persisted", "Last", "Unstable", "Queued"}
	shortMessage = regexp.MustCompile(`(Msg\w+)\((\d+),(\d+),(\d+),(\d+)\)`)
)

// expand converts a script to a trace. A statement is "[COUNTx] INSTANCE OP KEY=JSON..." or "wait", which takes 3 s.
// The instances 1 and 1b have the node ID 1, and are created on first use. Capitalised keys change an instance's state,
// MsgApp(FROM,TO,TERM,INDEX) is a message, and ~ is a space. The location of a call is its line in the script.
// A script that starts with "etcd:" is of etcd's raft.
func expand(script string) string {
	var out strings.Builder
	var names []string
	library := "raft-rs"
	if rest, ok := strings.CutPrefix(script, "etcd:"); ok {
		library, script = "etcd-raft", rest
	} else if rest, ok := strings.CutPrefix(script, "hashicorp;"); ok {
		library, script = "hashicorp-raft", strings.NewReplacer("<", "{", ">", "}").Replace(rest)
	}
	now, seq, states, pids := time.Unix(1_700_000_000, 0).UTC(), map[string]int{}, map[string][]string{}, map[string]string{}
	var write func(line int, name, op string, pairs ...string)
	write = func(line int, name, op string, pairs ...string) {
		if states[name] == nil && op != "new" {
			write(line, name, "new")
		}
		fields := ""
		if op == "new" {
			names, states[name] = append(names, name), strings.Fields(`"Follower" 0 0 0 0 0 0 0 0 0`)
			fields = `,"library":"` + library + `","election_tick":2,"first":1,"last":0,"conf":[[1,2],[],[]]`
		}
		for _, pair := range pairs {
			key, value, _ := strings.Cut(strings.ReplaceAll(pair, "~", " "), "=")
			if i := slices.Index(stateKeys, key); i >= 0 {
				states[name][i] = value
			} else if key == "pid" {
				pids[name] = value
			} else {
				fields += fmt.Sprintf(",%q:%s", key, shortMessage.ReplaceAllString(value, `["$1",$2,$3,$4,0,$5,0,0,false,0,0,[],null]`))
			}
		}
		if !slices.Contains([]string{"take", "borrow", "drop", "overdue", "followed"}, op) && !strings.Contains(fields, `"panic"`) {
			fields += `,"state":[` + strings.Join(states[name], ",") + "]"
		}
		pid, relation := cmp.Or(pids[name], "7"), "instance"
		if op == "followed" { // the record of a probe
			relation = "of"
		}
		now, seq[pid] = now.Add(time.Millisecond), seq[pid]+1
		fmt.Fprintf(&out, `{"time":%q,"node":%q,"kind":"call","seq":%d,"at":"src/node.rs:%d","call":{"pid":%s,%q:%d,"op":%q%s}}`+"\n",
			now.Format(time.RFC3339Nano), name[:1], seq[pid], line, pid, relation, slices.Index(names, name)+1, op, fields)
	}
	for i, line := range strings.Split(script, "\n") {
		for statement := range strings.SplitSeq(line, ";") {
			words, count := strings.Fields(statement), 1
			if len(words) < 2 {
				now = now.Add(time.Duration(len(words)) * 3 * time.Second)
				continue
			}
			if n, ok := strings.CutSuffix(words[0], "x"); ok {
				count, _ = strconv.Atoi(n)
				words = words[1:]
			}
			for range count {
				write(i+1, words[0], words[1], words[2:]...)
			}
		}
	}
	return out.String()
}

func save(t *testing.T, trace string) string {
	path := filepath.Join(t.TempDir(), "trace.jsonl")
	if err := os.WriteFile(path, []byte(trace), 0o666); err != nil {
		t.Fatal(err)
	}
	return path
}

func judge(t *testing.T, outcome model.TestOutcome, paths ...string) *model.Report {
	t.Helper()
	r, err := diagnose.Read(t.Context(), paths, diagnose.Options{Test: model.TestRun{Outcome: outcome}, Workers: 1})
	if err != nil {
		t.Fatal(err)
	}
	if len(r.Answer.Withdrawn) > 0 {
		t.Errorf("withdrawn: %+v", r.Answer.Withdrawn)
	}
	return r
}
