package main_test

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

var memberIDs = map[string]string{"m1": "1a1a09e2b4a86f35", "m2": "2b2b60c2d7e1a840", "m3": "3c3c7714c9d2f688"}

// etcdScrape writes what grep leaves of a scrape: the totals after n WAL fsyncs and n round trips to each peer, in seconds.
// Peers and totals alternate.
func etcdScrape(n int, fsyncs float64, trips ...any) string {
	text := fmt.Sprintf("etcd_disk_wal_fsync_duration_seconds_sum %v\netcd_disk_wal_fsync_duration_seconds_count %d\n", fsyncs, n)
	for i := 0; i < len(trips); i += 2 {
		text += fmt.Sprintf("%[1]s_sum{To=%[2]q} %[3]v\n%[1]s_count{To=%[2]q} %[4]d\n",
			"etcd_network_peer_round_trip_time_seconds", memberIDs[trips[i].(string)], trips[i+1], n)
	}
	return text
}

func etcdState(member string, isLeader, commit int) string {
	return fmt.Sprintf("etcd_server_id{server_id=%q} 1\netcd_server_is_leader %d\netcd_server_proposals_committed_total %d\n",
		memberIDs[member], isLeader, commit)
}

func TestMetrics(t *testing.T) {
	const first, second = "2026-03-02T10:14:00Z\n", "2026-03-02T10:14:30Z\n"
	// twice is a member's scrapes, with the totals of the 10 samples between them.
	twice := func(member string, isLeader int, fsyncs float64, a string, toA float64, b string, toB float64) string {
		return first + etcdScrape(1000, 1, a, 1, b, 1) + etcdState(member, isLeader, 50) +
			second + etcdScrape(1010, 1+fsyncs, a, 1+toA, b, 1+toB) + etcdState(member, isLeader, 60)
	}
	normal := map[string]string{"m1.txt": twice("m1", 1, .01, "m2", .01, "m3", .01), "m2.txt": twice("m2", 0, .01, "m1", .01, "m3", .01),
		"m3.txt": twice("m3", 0, .01, "m1", .01, "m2", .01)}
	with := func(base map[string]string, more ...string) map[string]string {
		files := maps.Clone(base)
		for i := 0; i < len(more); i += 2 {
			files[more[i]] = more[i+1]
		}
		return files
	}
	slowLink := with(normal, "m1.txt", twice("m1", 1, .01, "m2", 5, "m3", 5))
	logOf := func(msg, fields string) (text string) {
		for s := 10; s < 30; s += 4 {
			text += fmt.Sprintf(`{"level":"warn","ts":"2026-03-02T10:14:%d.000Z","caller":"etcdserver/raft.go:1",`+
				`"msg":%q,"local-member-id":%q,%s}`+"\n", s, msg, memberIDs["m1"], fields)
		}
		return text
	}
	slowRequests := logOf("request stats", `"time spent":"520ms","response type":"/etcdserverpb.KV/Put"`)
	lateHeartbeats := logOf("leader failed to send out heartbeat on time; took too long, leader is overloaded likely from slow disk",
		`"heartbeat-interval":"100ms","expected-duration":"200ms","exceeded-duration":"400ms"`)
	slowFsync := logOf("slow fdatasync", `"took":"1.4s","expected-duration":"1s"`)
	vault := func(host string) string {
		return "root@" + host + ":~# vault read -format=raw sys/metrics\n" +
			`{"Timestamp":"2026-03-02 10:14:10 +0000 UTC","Gauges":[],"Samples":[` +
			`{"Name":"vault.raft.leader.dispatchLog","Count":16,"Sum":9600},{"Name":"vault.raft.replication.heartbeat.v1","Count":9,"Sum":9},` +
			`{"Name":"vault.raft.replication.heartbeat.v3","Count":9,"Sum":9}]}` + "\n"
	}
	id := memberIDs["m1"] // its log has no name
	type files = map[string]string
	for _, c := range []struct {
		name        string
		files       files
		want        string // the state, the cause, its certainty and its nodes
		says, lacks string
	}{
		{"one scrape of the disk", files{"m2-metrics.txt": etcdScrape(100, 30)}, "impaired slow-disk likely m2", "since the process started", ""},
		{"two scrapes without times", files{"m2.txt": etcdScrape(1000, 1) + etcdScrape(1010, 4)}, "impaired slow-disk proven m2", "300 ms", ""},
		{"two files in any order", files{"m2-after.txt": etcdScrape(1010, 4), "m2-before.txt": etcdScrape(1000, 1)},
			"impaired slow-disk proven m2", "", ""},
		{"it was slow before", files{"m2.txt": etcdScrape(100, 30) + etcdScrape(110, 30.01)}, "open - proven", "round trip times", ""},
		{"a restart is no difference", files{"m1.txt": first + etcdScrape(100, 1) + etcdState("m1", 1, 5) + second + etcdScrape(110, .9) +
			etcdState("m1", 1, 9)}, "open - proven", "since the process started", ""},
		{"a loop over members is no difference", files{"all.txt": first + etcdScrape(1000, 5) + first + etcdScrape(1003, 7)},
			"open - proven", "", ""},
		{"no fsync returns", files{"m2.txt": first + etcdScrape(100, .1) + second + etcdScrape(100, .1)}, "open - proven", "", ""},
		{"members by their peers", files{"all.txt": etcdScrape(10, .1, "m2", .01, "m3", 4) + etcdScrape(10, .1, "m1", .01, "m3", 4)},
			"impaired slow-network likely " + memberIDs["m3"], "", ""},
		{"one slow link", with(normal, "m2.txt", twice("m2", 0, .01, "m1", .01, "m3", 5)),
			"impaired slow-network proven m2 m3", "", "move-leader"},
		{"the leader's link", slowLink, "impaired slow-network proven m1", "etcdctl move-leader " + memberIDs["m2"], ""},
		{"a follower's disk", with(normal, "m3.txt", twice("m3", 0, 3, "m1", .01, "m2", .01)), "impaired slow-disk proven m3", "", "move-leader"},
		{"all is normal", normal, "fine - proven", "", ""},
		{"one member of three", files{"m2.txt": normal["m2.txt"]}, "open - proven", "do not include the disk latency of", ""},
		{"a member without a leader", files{"m2.txt": etcdScrape(100, 30) + "etcd_server_has_leader 0\n"}, "open slow-disk likely m2", "", ""},
		{"standbys return the active server's", files{"a.txt": vault("v1"), "b.txt": vault("v2"), "c.txt": vault("v3")},
			"impaired slow-disk proven v2", "vault operator step-down", ""},

		{"slow requests alone", files{"m1.log": slowRequests}, "impaired - proven", "network_peer_round", ""},
		{"slow requests and a slow link", with(slowLink, "m1.log", slowRequests), "impaired slow-network proven " + id, "one took 520 ms", ""},
		{"slow requests and normal metrics", with(normal, "m1.log", slowRequests), "impaired - proven", "no slow disk or link", "peer_round"},
		{"late heartbeats and a normal disk", with(normal, "m1.log", lateHeartbeats), "impaired overloaded likely " + id, "", "disk is slow"},
		{"a slow fsync alone", files{"m1.log": slowFsync}, "impaired slow-disk proven " + id, "", ""},
		{"a slow fsync and a slow link", with(slowLink, "m1.log", slowFsync), "impaired slow-disk proven " + id, "The network between", ""},
		{"normal scrapes just before", with(normal, "m1.log", strings.ReplaceAll(slowRequests, "T10:14", "T10:16")),
			"impaired - proven", "predate this incident", ""},
		{"old scrapes", with(slowLink, "m1.log", strings.ReplaceAll(slowRequests, "T10:", "T12:")), "impaired - proven", "", ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			dir := t.TempDir()
			for name, text := range c.files {
				if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
					t.Fatal(err)
				}
			}
			d := analyze(t, dir, nil, slices.Sorted(maps.Keys(c.files))...)
			if d.report == nil || d.report.Answer == nil {
				t.Fatalf("no answer: %s", d.stderr)
			}
			a, cause := d.report.Answer, "-"
			if a.Cause != nil {
				cause = *a.Cause
			}
			if got := strings.TrimSpace(fmt.Sprint(a.State, " ", cause, " ", a.Certainty, " ", strings.Join(a.CauseNodes, " "))); got != c.want {
				t.Errorf("got %q, want %q: %s", got, c.want, a.Headline)
			}
			text := fmt.Sprint(a.Headline, a.Also, a.Unknown)
			for _, step := range a.Steps {
				text += fmt.Sprint(step.Run)
			}
			if !strings.Contains(text, c.says) || c.lacks != "" && strings.Contains(text, c.lacks) || len(a.Withdrawn) > 0 {
				t.Errorf("want %q and no %q, and no withdrawn claim %v: %s", c.says, c.lacks, a.Withdrawn, text)
			}
		})
	}
}
