package verify_test

import (
	"testing"

	"github.com/raftdiag/raftdiag/hypotheses/internal/decision/verify"
	"github.com/raftdiag/raftdiag/internal/dev/facts"
	"github.com/raftdiag/raftdiag/model"
)

func TestKindsOfCauses(t *testing.T) {
	const stated, proven, inferred = model.StatedCause, model.ProvenCause, model.InferredCause
	quote := func(texts ...string) (proof []model.Quote) {
		for i, text := range texts {
			proof = append(proof, model.Quote{Source: "log", Line: int64(i + 1), Text: text})
		}
		return proof
	}
	exact, guessed := quote("a line"), []model.Quote{{Source: "log", Line: 1, IsHeuristic: true}}
	const assertion = "slice[3,9) out of bound [5,8]"

	for _, c := range []struct {
		name      string
		writer    string // a program, or a server that is tested or untested
		cause     string
		kind      model.CauseKind
		certainty model.Certainty
		proof     []model.Quote
		fails     model.ClaimKind
	}{
		{"an inference that recordings confirm", "tested", "process-paused", inferred, model.Likely, exact, ""},
		{"an inference as a proof", "tested", "process-paused", inferred, model.Proven, exact, "inferred"},
		{"an inference without recordings", "untested", "process-paused", inferred, model.Possible, exact, "inferred"},
		{"a statement without recordings", "untested", "disk-full", stated, model.Proven, exact, ""},
		{"a likely inference about a program", "program", "no-tick", inferred, model.Likely, exact, "inferred"},
		{"a possible inference about a program", "program", "no-tick", inferred, model.Possible, exact, ""},
		{"a dial that times out", "program", "partition", stated, model.Likely, exact, ""},
		{"a statement without a line", "tested", "disk-full", stated, model.Likely, nil, "stated"},
		{"corruption from an assertion", "tested", "log-corrupt", stated, model.Likely, quote(assertion, "panic: "+assertion), "stated"},
		{"corruption with a second line", "tested", "log-corrupt", stated, model.Proven, quote(assertion, "crc mismatch"), ""},
		{"corruption in the line's own words", "tested", "log-corrupt", stated, model.Proven, quote("wal: slice bounds out of range"), ""},
		{"a heuristic line as a proof", "program", "rejected", proven, model.Proven, guessed, "exact"},
		{"a heuristic line as a hint", "program", "rejected", proven, model.Likely, guessed, ""},
		{"identity from a heuristic line", "program", "duplicate-id", proven, model.Possible, guessed, "exact"},
		{"safety from a heuristic line", "program", "two-leaders", proven, model.Likely, guessed, "exact"},
		{"an answer of an older release", "program", "no-tick", "", model.Likely, guessed, ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			a := &answer{State: model.Down, Cause: &c.cause, CauseKind: c.kind, Certainty: c.certainty, Proof: c.proof}
			g := &model.Group{Verdict: model.Fault, IsInstrumented: c.writer == "program"}
			expect(t, verify.Input{Findings: *facts.FindingsOf(a), Group: g, IsUntested: c.writer == "untested"}, c.fails)
		})
	}
}

func TestNoPartitionWhileHeartbeatsArrive(t *testing.T) {
	for heartbeats, fails := range map[int]model.ClaimKind{1: "", 40: "partition"} {
		follower := model.Place{Node: "2", Gate: "heard", Traffic: &model.Traffic{HeartbeatResponses: heartbeats}}
		g := &model.Group{Verdict: model.Fault, IsInstrumented: true,
			Episodes: []model.Episode{{Gate: new("heard"), Followers: []model.Place{follower}}}}
		a := &answer{State: model.Down, Episode: new(0), Cause: new("one-way-partition"), CauseKind: model.InferredCause,
			Certainty: model.Possible}

		expect(t, verify.Input{Findings: *facts.FindingsOf(a), Group: g}, fails)
	}
}
