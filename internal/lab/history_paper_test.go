package lab_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/raftdiag/raftdiag/internal/dev/paperraft"
	"github.com/raftdiag/raftdiag/internal/lab/simlog"
)

func simulatePaperHistory(t *testing.T, seed uint64, kinds []*faultKind) *history {
	conf := paperraft.Draw(seed)
	h := &history{phases: drawPhases(rand.New(rand.NewPCG(seed, 0)), kinds, conf.LongestElection())}
	schedulePaper(&conf, h.phases)

	run := paperraft.Simulate(conf)
	h.takePaperTruth(t, run)

	conf.Faults = nil
	h.description = conf.String()
	files := make([]simlog.File, conf.Nodes)
	h.logsAfter = func(p phase) []simlog.File {
		part := *run
		part.Records = slices.DeleteFunc(slices.Clone(run.Records), func(r paperraft.Record) bool { return r.At < p.start || r.At >= p.end })
		for i, f := range part.Logs() {
			files[i].Name, files[i].Data = f.Name, append(files[i].Data, f.Data...)
		}
		return files
	}
	return h
}

// schedulePaper replaces the faults and the writes of a configuration.
func schedulePaper(conf *paperraft.Config, phases []phase) {
	appends, replies := []paperraft.Type{paperraft.Append}, []paperraft.Type{paperraft.AppendReply}
	faults := map[*faultKind]paperraft.Fault{
		withheldAppends:   {Effect: paperraft.DropBeforeSend, Types: appends, OnlyFull: true},
		withheldResponses: {Effect: paperraft.DropBeforeSend, Types: replies},
		lostAppends:       {Effect: paperraft.DropOnWire, Types: appends, OnlyFull: true},
		lostResponses:     {Effect: paperraft.DropOnWire, Types: replies},
		killedMajority:    {Effect: paperraft.Kill, On: paperraft.Majority},
		ignoredAcks:       {Effect: paperraft.IgnoreAcks},
		frozenCommit:      {Effect: paperraft.FreezeCommit},
		killedFollower:    {Effect: paperraft.Kill, On: paperraft.OneFollower},
		killedLeader:      {Effect: paperraft.Kill, On: paperraft.TheLeader},
		pausedFollower:    {Effect: paperraft.Pause, On: paperraft.OneFollower},
		pausedLeader:      {Effect: paperraft.Pause, On: paperraft.TheLeader},
		starvedNode:       {Effect: paperraft.DropOnWire, To: paperraft.OneFollower, Types: appends, OnlyFull: true},
		cleanRestart:      {Effect: paperraft.ShutDown, On: paperraft.OneFollower},
	}

	conf.Faults, conf.WritesUntil, conf.WriteEvery = nil, 0, conf.Election/2
	for _, p := range phases {
		conf.Duration = p.end
		if p.isIdle {
			conf.IdleFrom, conf.IdleUntil = p.start, p.end
		} else if f := faults[p.fault]; p.fault != nil {
			f.At, f.For = p.start, p.lasts()
			conf.Faults = append(conf.Faults, f)
		}
	}
}

// takePaperTruth sets the commits, the nodes of each fault and the error of the clocks.
func (h *history) takePaperTruth(t *testing.T, run *paperraft.Run) {
	var commit paperraft.Index
	for _, r := range run.Records {
		if r.Commit > commit {
			commit, h.commits = r.Commit, append(h.commits, r.At)
		}
	}

	for _, x := range run.Injections {
		i := slices.IndexFunc(h.phases, func(p phase) bool { return p.start == x.At })
		if i < 0 {
			t.Fatalf("a fault had to wait for a leader until %v", x.At)
		}

		switch p := &h.phases[i]; {
		case p.fault == starvedNode:
			p.nodes = []string{fmt.Sprint(x.To[0])}
		case p.fault.isOfNode:
			p.nodes = []string{fmt.Sprint(x.On[0])}
		}
	}

	for _, offset := range run.Logging.ClockOffsets {
		h.clockError = max(h.clockError, 2*offset.Abs())
	}
}
