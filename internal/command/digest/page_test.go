package digest_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/internal/command/digest"
)

func page(t *testing.T, files map[string]string, o digest.Options) string {
	t.Helper()
	text, err := digest.Page(t.Context(), writeLogs(t, files), o)
	if err != nil {
		t.Fatal(err)
	}
	return text
}

// Values are listed without the words that make them secrets, and are still redacted.
func TestRedact(t *testing.T) {
	log := logOf(func(i int) string {
		return []string{
			fmt.Sprintf("WARN login failed, password is canary%d", i%3),
			fmt.Sprintf("WARN dial tcp 10.9.8.%d:2380 failed host=canarydb%d", i%3, i%3),
			fmt.Sprintf("INFO join with --certificate-key %d", 777000+i),
			fmt.Sprintf("INFO applied index %d", i),
		}[i%4]
	})
	text := page(t, map[string]string{"canaryfile.log": log}, digest.Options{Redact: true})
	for _, secret := range []string{"canary", "10.9.8.", "777"} {
		if strings.Contains(text, secret) {
			t.Errorf("%q is on the page:\n%s", secret, text)
		}
	}
	if !strings.Contains(text, "values: index 3..599") {
		t.Errorf("the indexes are missing:\n%s", text)
	}
}

// In a bundle, the errors of other programs displace neither the servers nor their warnings.
func TestBundle(t *testing.T) {
	const start = `{"level":"info","ts":"2025-03-04T10:00:00Z","logger":"raft","msg":"a1a1a1a1a1a1a1a1 became leader at term 2"}` + "\n"
	const slow = `{"level":"warn","ts":"2025-03-04T10:00:01Z","caller":"wal/wal.go:1","msg":"slow fdatasync","took":"1.5s"}` + "\n"
	files := map[string]string{"server/etcd.log": start + slow}
	for _, name := range []string{"billing", "ingress", "mail", "queue", "search", "web"} {
		files[name+"/"+name+".log"] = logOf(func(i int) string {
			return fmt.Sprintf("ERROR %s cannot %s the order", name, strings.Repeat("re", i/30)+"try")
		})
	}
	text := page(t, files, digest.Options{Budget: digest.MinBudget})
	nodes, _, _ := strings.Cut(text, "KINDS OF LINES")
	if !strings.Contains(text, "WARN slow fdatasync") || !strings.Contains(nodes, "6 logs of other programs") ||
		strings.Contains(nodes, "billing") {
		t.Error(text)
	}
}

// A server that logs in another time zone gets the times that the diagnosis gives it.
func TestClockOffset(t *testing.T) {
	files := map[string]string{}
	for name, hour := range map[string]int{"n1": 10, "n2": 12, "n3": 10} {
		elected := "JetStream cluster new metadata leader: n1/c1"
		if name == "n1" {
			elected = "Self is new JetStream cluster metadata leader"
		}
		for _, line := range []string{"00:00.100000 [INF] Starting nats-server", "00:00.100100 [INF]   Name:     " + name,
			"00:01.200000 [INF] " + elected, "03:00.000000 [INF] Reloaded server configuration"} {
			files[name+".log"] += fmt.Sprintf("[7] 2025/03/04 %d:%s\n", hour, line)
		}
	}
	if text := page(t, files, digest.Options{Since: "5m"}); !strings.Contains(text, "DIGEST of 12 lines") || strings.Contains(text, "12:0") {
		t.Error(text)
	}
}
