package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"path/filepath"
	"slices"
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

// The binary of 0.11 ran raftdiag stress on examples/paperkv, and wrote the report NAME.json.gz on each folder NAME. The logs in
// additions/ have every optional addition to the statements, with the events that it read. Never write them again.
const releasedStress = "testdata/released/524daaf8"

// The binary of 0.12 wrote the same, with a stale read across a partition, a shrunk list of steps, and the stacks of hung nodes.
// Its additions/ have the reply to a snapshot.
const releasedClients = "testdata/released/2a811da8"

// The binary of 0.13 wrote the same. The runs synced and unsynced have HTTP requests and a power loss, and client-* have --client.
// The reports have findings. Its additions/ have the statements of a program on a library.
const releasedPowerLoss = "testdata/released/bfef6bbe4"

func TestReleasedStress(t *testing.T) {
	// These have wording, a choice of evidence, or a judgement. Only their type is stable.
	changing := []string{"summary", "next_step", "staged", "repeat", "repeat_from", "says", "text", "source", "line", "time", "standing"}

	// These breaches of the stored reports are false, and must not come back.
	corrected := map[string]string{
		releasedStress + "/lost":    "stale-log-vote",        // the voter had lost its longer log in a restart
		releasedClients + "/shrunk": "success-without-entry", // the write has entry 11, which its leader used again
	}

	for folder, code := range map[string]int{
		releasedStress + "/passed": 0, releasedStress + "/stalled": 1, releasedStress + "/lost": 3,
		releasedClients + "/stale": 3, releasedClients + "/shrunk": 3, releasedClients + "/hung": 1,
		releasedPowerLoss + "/synced": 0, releasedPowerLoss + "/unsynced": 3,
		releasedPowerLoss + "/client-passed": 0, releasedPowerLoss + "/client-stalled": 1,
	} {
		t.Run(filepath.Base(folder), func(t *testing.T) {
			stored := readUnpacked(t, folder+".json.gz")
			decoder := json.NewDecoder(bytes.NewReader(stored))
			decoder.DisallowUnknownFields()
			if err := decoder.Decode(&model.Report{}); err != nil {
				t.Errorf("the stored report: %v", err)
			}

			dir := unpackRun(t, folder)
			result := Run(t, dir, nil, "analyze", ".", "-o", "json")
			var is, was struct{ Groups []map[string]any }
			if err := errors.Join(json.Unmarshal(result.Out, &is), json.Unmarshal(stored, &was)); err != nil || result.Code != code {
				t.Fatalf("exit code %d, want %d: %v: %s", result.Code, code, err, result.Err)
			}

			if rule, ok := corrected[folder]; ok {
				isFalse := func(breach any) bool { return breach.(map[string]any)["rule"] == rule }
				if slices.ContainsFunc(is.Groups[0]["audit"].(map[string]any)["breaches"].([]any), isFalse) {
					t.Errorf("the audit reports %s", rule)
				}
				audit := was.Groups[0]["audit"].(map[string]any)
				audit["breaches"] = slices.DeleteFunc(audit["breaches"].([]any), isFalse)
			}

			for _, key := range []string{"accounts", "audit", "stress"} {
				if got, want := is.Groups[0][key], was.Groups[0][key]; !keepsFields(got, want, key, changing) {
					t.Errorf("%s: got\n%v\nwant the fields of\n%v", key, got, want)
				}
			}
		})
	}
}

// A report's findings keep their fields. Their lines are a choice of evidence.
func TestReleasedFindings(t *testing.T) {
	for _, name := range []string{"unsynced", "client-stalled"} {
		t.Run(name, func(t *testing.T) {
			folder := filepath.Join(releasedPowerLoss, name)
			result := Run(t, unpackRun(t, folder), nil, "analyze", ".", "-o", "json")

			var is, was struct{ Answer struct{ Findings any } }
			if err := errors.Join(json.Unmarshal(result.Out, &is), json.Unmarshal(readUnpacked(t, folder+".json.gz"), &was)); err != nil {
				t.Fatalf("%v: %s", err, result.Err)
			}

			got, want := is.Answer.Findings, was.Answer.Findings
			if want == nil || !keepsFields(got, want, "findings", []string{"says", "text", "source", "line", "time"}) {
				t.Errorf("got\n%v\nwant the fields of\n%v", got, want)
			}
		})
	}
}
