package screen_test

import (
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

func TestAbridgeKeepsTheFailureOnce(t *testing.T) {
	const message = "kv_test.go:9: no agreement"
	g := &model.Group{TestRun: model.TestRun{Name: "TestPut", Package: "kv", Outcome: model.TestFailed,
		Failure: &model.TestFailure{Message: message}}}
	for quote, want := range map[string]string{message: "TestPut failed, in package kv.", "n1 leads": "TestPut failed: " + message} {
		s := layOut(&model.Answer{State: model.Impaired, Proof: []model.Quote{{Source: "out", Line: 1, Text: quote}}}, g)
		if got := s.Abridge(0); got != want {
			t.Errorf("with the evidence %q: got %q, want %q", quote, got, want)
		}
	}
}
