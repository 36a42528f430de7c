package main

import (
	"bytes"
	"os"
	"path/filepath"
	"testing"

	"github.com/raftdiag/raftdiag/internal/input/journal"
)

// 0.13 could not see sync and syncfs, and called this run UNSAFE.
func TestReleasedPowerLossIsUnproven(t *testing.T) {
	result := Run(t, unpackReleased(t, filepath.Join(releasedPowerLoss, "unsynced", "*.gz")), nil, "analyze", ".")
	namesLoss := bytes.HasPrefix(result.Out, []byte("UNKNOWN  9 acknowledged writes"))
	if result.Code != 2 || !namesLoss || !bytes.Contains(result.Out, []byte("syncfs")) {
		t.Errorf("exit code %d:\n%s", result.Code, result.Out)
	}
}

// unpackRun unpacks a stored run of paperkv. That calls neither sync nor syncfs, so its journal may say that none went unseen.
func unpackRun(t *testing.T, folder string) string {
	dir := unpackReleased(t, filepath.Join(folder, "*.gz"))
	path := filepath.Join(dir, journal.FileName)
	records, err := os.ReadFile(path)
	if err == nil {
		err = os.WriteFile(path, bytes.ReplaceAll(records, []byte(`"files":[`), []byte(`"sees_syncs":true,"files":[`)), 0o600)
	}
	if err != nil {
		t.Fatal(err)
	}
	return dir
}
