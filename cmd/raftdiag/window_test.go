package main

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/tidwall/gjson"

	"github.com/raftdiag/raftdiag/internal/dev/workload"
)

// A time range limits the latencies in the same way, whether the lines come from a log, from test runs or from scans.
func TestWindowLimitsLatencies(t *testing.T) {
	unnamed := string(workload.Incidents(0, 300_000)) // one write a second
	inGroup := func(name string) string { return strings.ReplaceAll(unnamed, `"node"`, `"group":"`+name+`","node"`) }

	for name, log := range map[string]string{"one group": unnamed, "two groups": inGroup("a") + inGroup("b")} {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir() + "/"
			output := func(args ...string) string {
				var stdout, stderr strings.Builder
				if code := run(t.Context(), args, strings.NewReader(""), &stdout, &stderr); code > 2 {
					t.Fatalf("%v: exit code %d: %s", args, code, &stderr)
				}
				return stdout.String()
			}

			asTest := func(name string) string { return fmt.Sprintf("=== RUN   %s\n%s--- PASS: %[1]s (70.00s)\n", name, log) }
			for file, text := range map[string]string{"app.log": log, "tests.log": asTest("TestA") + asTest("TestB") + "PASS\n"} {
				if err := os.WriteFile(dir+file, []byte(text), 0o600); err != nil {
					t.Fatal(err)
				}
			}
			output("scan", dir+"app.log", "--parts", "2", "-o", dir+"scan")
			output("judge", dir+"scan", "--part", "0", "-o", dir+"0")
			output("judge", dir+"scan", "--part", "1", "-o", dir+"1")

			for _, args := range [][]string{{"analyze", dir + "app.log"}, {"analyze", dir + "tests.log"}, {"merge", dir + "0", dir + "1"}} {
				report := output(append(args, "-o", "json", "--since", "2026-03-04T00:00:10.5Z", "--until", "2026-03-04T00:00:40.5Z")...)
				groups := gjson.Get(report, "groups").Array()
				if len(groups) == 0 {
					t.Errorf("%v: no groups", args)
				}
				for _, g := range groups {
					if got := g.Get("latency.writes").Int(); got != 30 {
						t.Errorf("%v, group %q: %d writes in 30 seconds", args, g.Get("group"), got)
					}
				}
			}
		})
	}
}
