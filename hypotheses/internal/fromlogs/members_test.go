package fromlogs

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/model"
)

// The status of member b, from hashicorp/raft's lines. Each line is a second and a message.
func TestMemberStatus(t *testing.T) {
	const (
		start = `0 [INFO]  raft: initial configuration: index=1 servers="[{Suffrage:Voter ID:a Address:10.0.0.1:7000} ` +
			`{Suffrage:Voter ID:b Address:10.0.0.2:7000} {Suffrage:Voter ID:c Address:10.0.0.3:7000}]"`
		leads   = `1 [INFO]  raft: entering leader state: leader="Node at 10.0.0.1:7000 [Leader]"`
		follows = `[INFO]  raft: entering follower state: follower="Node at 10.0.0.2:7000 [Follower]" leader-address=10.0.0.1:7000 leader-id=a`
		fails   = `[ERROR] raft: failed to heartbeat to: peer=10.0.0.2:7000 error="dial tcp 10.0.0.2:7000: %s"`
		reaches = `[INFO]  raft: pipelining replication: peer="{Voter b 10.0.0.2:7000}"`
	)
	refused, timesOut := fmt.Sprintf(fails, "connect: connection refused"), fmt.Sprintf(fails, "i/o timeout")
	for _, c := range []struct {
		name string
		a, b []string
		want model.MemberStatus
	}{
		{"only listed", nil, nil, model.MemberUnknown},
		{"refused", []string{"10 " + refused, "12 " + refused}, nil, model.MemberDown},
		{"timed out", []string{"10 " + timesOut, "12 " + timesOut}, nil, model.MemberUnreachable},
		{"reached again", []string{"10 " + refused, "12 " + reaches}, nil, model.MemberRunning},
		{"its log ends before the refusals", []string{"10 " + refused, "12 " + refused}, []string{"1 " + follows}, model.MemberDown},
		{"it logs after the refusals", []string{"10 " + refused, "12 " + refused}, []string{"1 " + follows, "14 " + follows}, model.MemberRunning},
		{"it logs during the timeouts", []string{"10 " + timesOut, "20 " + timesOut}, []string{"1 " + follows, "18 " + follows}, model.MemberRunning},
	} {
		t.Run(c.name, func(t *testing.T) {
			dir := t.TempDir()
			for name, lines := range map[string][]string{"a.log": append([]string{start, leads}, c.a...), "b.log": c.b} {
				var text strings.Builder
				for _, line := range lines {
					second, message, _ := strings.Cut(line, " ")
					fmt.Fprintf(&text, "2026-03-02T16:00:%02s.000Z %s\n", second, message)
				}
				if len(lines) > 0 {
					if err := os.WriteFile(filepath.Join(dir, name), []byte(text.String()), 0o600); err != nil {
						t.Fatal(err)
					}
				}
			}
			r, err := diagnose.Files(t.Context(), dir)
			if err != nil {
				t.Fatal(err)
			}
			table := r.Answer.Members
			if b := table.Find("b"); b == nil || b.Status != c.want || (b.Evidence == nil) != (c.want == model.MemberUnknown) ||
				(b.LastLine == nil) != (c.b == nil) || table.CountVoters() != 3 {
				t.Errorf("want b %s among 3 voters, got %+v", c.want, table)
			}
		})
	}
}

// Two killed voters are down, in logs of servers and in logs with Raft messages.
func TestMembersOfFixtures(t *testing.T) {
	for dir, want := range map[string]string{"real/etcd-two-killed": "m1 down, m2 running, m3 down", "two-of-three-dead": "1 down, 2 stopped, 3 down"} {
		paths, _ := filepath.Glob("../../../fixtures/" + dir + "/*.log*")
		r, err := diagnose.Files(t.Context(), paths...)
		if err != nil {
			t.Fatal(err)
		}
		var rows []string
		for _, m := range r.Answer.Members {
			rows = append(rows, m.Name+" "+string(m.Status))
		}
		if got := strings.Join(rows, ", "); got != want || !r.Answer.Members.LacksQuorum() {
			t.Errorf("%s: got %s, want %s and no quorum", dir, got, want)
		}
	}
}
