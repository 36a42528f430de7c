package parser

import (
	"context"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// The statistics that decide whether an alarm is harmless are kept per input.
func TestAlarms(t *testing.T) {
	file := filepath.Join(t.TempDir(), "a.log")
	const log = `{"level":"warn","ts":"2025-03-01T10:00:00Z","caller":"embed/config_logging.go:169","msg":"rejected connection","remote-addr":"10.9.0.7:5012","server-name":"","error":"EOF"}
{"level":"warn","ts":"2025-03-01T10:00:02Z","caller":"etcdserver/util.go:170","msg":"apply request took too long","took":"180.5ms","expected-duration":"100ms","prefix":"read-only range "}
{"level":"warn","ts":"2025-03-01T10:02:32Z","caller":"etcdserver/util.go:170","msg":"apply request took too long","took":"240ms","expected-duration":"100ms","prefix":"read-only range "}
{"level":"info","ts":"2025-03-01T10:09:00Z","caller":"etcdserver/server.go:1400","msg":"saved snapshot","snapshot-index":100001}
`
	if err := os.WriteFile(file, []byte(log), 0o644); err != nil {
		t.Fatal(err)
	}
	r, err := Read(context.Background(), []string{file}, Options{Open: func(string, int) func(*model.Event) { return func(*model.Event) {} }})
	if err != nil {
		t.Fatal(err)
	}
	defer r.Close()
	all := r.Alarms()
	if len(all) != 2 {
		t.Fatalf("%d alarms, not 2: %+v", len(all), all)
	}
	if a := all[0]; a.Kind != "apply request took too long" || a.Times != 2 || a.First.Line != 2 || a.Busiest != 1 ||
		a.Gap != 150*time.Second || a.Longest != 240*time.Millisecond || a.End.Time().Minute() != 9 || a.Level != "warn" {
		t.Errorf("counted as %+v", a)
	}
	if a := all[1]; a.Kind != "rejected connection" || a.Times != 1 || a.Only != model.AnyTime {
		t.Errorf("counted as %+v", a)
	}
}
