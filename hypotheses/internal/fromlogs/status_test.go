package fromlogs

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/hypotheses"
	"github.com/raftdiag/raftdiag/internal/input/datadir"
	"github.com/raftdiag/raftdiag/model"
)

func writeFile(t *testing.T, name, text string) string {
	path := filepath.Join(t.TempDir(), name)
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

// Each status output is a row of the chronology. Metrics that name no member take the name of their file.
func TestStatusChronology(t *testing.T) {
	const (
		debugVars = `"raft.status": {"id":"7c1d09e2b4a86f35","term":7,"vote":"0","commit":51,"lead":"0",` +
			`"raftState":"StatePreCandidate","applied":50,"progress":{},"leadtransferee":"0"}` + "\n"
		metrics = "$ curl -s http://127.0.0.1:2379/metrics\netcd_server_has_leader 1\netcd_server_is_leader 1\n" +
			"etcd_server_proposals_committed_total 60\n"
	)
	for _, c := range []struct {
		file, text, node, says string
		mood                   model.Mood
	}{
		{"vars.txt", debugVars, "7c1d09e2b4a86f35", "status: is precandidate, term 7, commit 51, has no leader", model.Ailing},
		{"status-cp2.txt", metrics, "cp2", "status: is leader, commit 60", model.Routine},
	} {
		logs, err := diagnose.Open(t.Context(), []string{writeFile(t, c.file, c.text)}, diagnose.Options{Workers: 1})
		if err != nil {
			t.Fatal(err)
		}
		defer logs.Close()

		rows := hypotheses.StatusSayings(logs.Timelines.Answers(), nil)
		if len(rows) != 1 || rows[0].Node != c.node || rows[0].Says != c.says || rows[0].Mood != c.mood {
			t.Errorf("%s: got %+v, want %s: %s", c.file, rows, c.node, c.says)
		}
	}
}

// Only the forced member has a log. The other's data directory still lists it, and has more commits.
func TestForcedMemberLeavesDirectoryBehind(t *testing.T) {
	const (
		directories = "../../../internal/input/datadir/testdata/"
		forced      = `{"level":"info","ts":"2025-03-04T10:01:00.000Z","caller":"etcdserver/server.go:1","msg":"forcing restart member",` +
			`"cluster-id":"cc351eb851f33287","local-member-id":"3f33512cc3fc4028","wal-commit-index":28,"commit-index":30}` + "\n"
	)
	inputs := []string{writeFile(t, "m3.log", forced)}
	for _, name := range []string{"old", "forced"} {
		d, err := datadir.Read(t.Context(), directories+name+"/member")
		if err != nil {
			t.Fatal(err)
		}
		inputs = append(inputs, writeFile(t, name+".txt", d.String()))
	}

	r, err := diagnose.Files(t.Context(), inputs...)
	if err != nil {
		t.Fatal(err)
	}

	if want := "m1 had committed up to 47"; !strings.Contains(r.Answer.Because, want) {
		t.Errorf("got %q because %q, want %q", r.Answer.Headline, r.Answer.Because, want)
	}
}
