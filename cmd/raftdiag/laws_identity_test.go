package main_test

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/rogpeppe/go-internal/txtar"
)

// summarizeAnswer returns the state, the cause and the member count of the first group.
func summarizeAnswer(t *testing.T, files []txtar.File) string {
	t.Helper()
	d := analyze(t, caseFile{files: files}.write(t), nil, ".")
	if d.report == nil || d.report.Answer == nil {
		t.Fatalf("no answer: %s", d.stderr)
	}
	a, cause := d.report.Answer, "no cause"
	if a.Cause != nil {
		cause = *a.Cause
	}
	return fmt.Sprintf("%s, %s, %d members", a.State, cause, len(d.report.Groups[0].Members))
}

// cutLogs cuts each log into as many files as there are names, in a directory of its own.
func cutLogs(logs []txtar.File, names ...string) (pieces []txtar.File) {
	for _, log := range logs {
		lines := slices.Collect(bytes.Lines(log.Data))
		for i, name := range names {
			part := lines[i*len(lines)/len(names) : (i+1)*len(lines)/len(names)]
			pieces = append(pieces, txtar.File{Name: strings.TrimSuffix(log.Name, ".log") + "/" + name, Data: bytes.Join(part, nil)})
		}
	}
	return pieces
}

func TestPiecesKeepTheAnswer(t *testing.T) {
	for _, name := range []string{"consul-follower-paused", "nats-leader-paused", "ovsdb-crash-loop", "rabbitmq-two-killed"} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			logs, _ := readRecording(t, name)
			whole := summarizeAnswer(t, logs)
			for _, names := range [][]string{{"upload-zq", "upload-Ak", "upload-m7"}, {"previous.log", "current.log"}} {
				if got := summarizeAnswer(t, cutLogs(logs, names...)); got != whole {
					t.Errorf("whole: %s; as %v: %s", whole, names, got)
				}
			}
		})
	}
}

func TestUnrelatedLogsKeepTheAnswer(t *testing.T) {
	for _, name := range []string{"consul-all-partitioned", "hraft-two-killed-healed"} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			logs, fault := readRecording(t, name)
			var kernel, client bytes.Buffer
			for i := range 10 {
				at := fault.UTC().Add(time.Duration(i) * 10 * time.Second)
				fmt.Fprintf(&kernel, "kern: warning: [%s]: clocksource: timekeeping watchdog timed out\n", at.Format(time.RFC3339Nano))
				fmt.Fprintf(&client, "W%s grpc: addrConn.createTransport failed to connect to {192.0.2.9:443}. Err: connection refused\n",
					at.Format("060102 15:04:05.000000"))
			}
			more := append(slices.Clone(logs), txtar.File{Name: "dmesg.log", Data: kernel.Bytes()}, txtar.File{Name: "shop.log", Data: client.Bytes()})
			if want, got := summarizeAnswer(t, logs), summarizeAnswer(t, more); got != want {
				t.Errorf("alone: %s; beside other logs: %s", want, got)
			}
		})
	}
}
