package main

import (
	"encoding/json"
	"path/filepath"
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

// The packages raftlog, raftlog/raft37 and raftdiagtest of 0.12 wrote these files, for three RawNodes. The logs in raftlog/ are named
// after their sink and their fault. examples/bugs/testdata/etcd-* has the traces of etcdtrace. None can be written again.
const releasedLibraries = "testdata/released/2a811da8/libraries"

func TestReleasedRaftlog(t *testing.T) {
	checkReleasedLogs(t, releasedFolder(t, releasedLibraries, "raftlog"), 12)
}

// run finds the logs that raftdiagtest kept by their path in the output of go test.
func TestReleasedTestOutput(t *testing.T) {
	t.Setenv("RAFTDIAG_ARTIFACTS", t.TempDir())
	path := filepath.Join(t.TempDir(), "report.json")
	dir := releasedFolder(t, releasedLibraries, "raftdiagtest")
	result := Run(t, dir, nil, "run", "-o", "json="+path, "--", "sh", "-c", "cat go-test.txt; exit 1")

	var r model.Report
	if err := json.Unmarshal(readUnpacked(t, path), &r); err != nil {
		t.Fatalf("%v: %s", err, result.Err)
	}
	if point := r.Answer.FailurePoint; point == nil || *point != "no-delivery" || len(r.Inputs) != 3 || result.Code != 1 {
		t.Errorf("got %s from %d logs, with exit code %d; want H3 from 3 logs", r.Answer.Headline, len(r.Inputs), result.Code)
	}
}
