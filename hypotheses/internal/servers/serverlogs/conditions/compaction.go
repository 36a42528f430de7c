package conditions

import (
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/model"
)

// The end of a compaction is logged as a success, however long it took.

const slowCompaction = "slow-compaction"

// How long a compaction may take, in election timeouts.
const (
	longestLogCompaction   = history.Quiet // it holds the log store's write lock, and normally for less than one timeout
	longestStoreCompaction = 300           // etcd's pauses between batches; by then Kubernetes requests the next one
)

// measureCompaction raises a condition if f ends a compaction that took too long.
func (j *Judge) measureCompaction(f *history.Fact) {
	if f.What() == "compaction" && f.Sign == model.NoiseLine && model.Stamp(f.Duration) > j.Timeouts(longestStoreCompaction) {
		j.raise(slowCompaction, f, 0)
		return
	}

	start := j.findCompactionStart(f)
	if start == nil || f.End-start.End <= j.Timeouts(longestLogCompaction) {
		return
	}

	end, line := *f, *f.Sighting
	end.Sighting, line.Duration = &line, time.Duration(f.End-start.End)
	c := j.raise(slowCompaction, &end, 0)
	c.isMeasured = true
	if c.first == &end {
		c.first = start
	}
}

// findCompactionStart returns the start of the log compaction that a completed snapshot ends, or nil.
func (j *Judge) findCompactionStart(end *history.Fact) *history.Fact {
	if end.Sign != model.SnapshotMade || !j.HasStamps {
		return nil
	}

	// Of two runs of equal lines, only the last ones are known to be a pair, and only if both runs are as long.
	c := j.newest[key{scope: scope{end.By, end.Group}, name: "compacting"}]
	if c == nil || c.endedBy != nil || c.last.Times != end.Times {
		return nil
	}

	// A compaction that fails is not followed by the end of its own snapshot.
	between := history.Between(j.FactsBy[end.By.Index], c.last.End, end.End)
	if slices.ContainsFunc(between, history.WithSign(model.StorageBroken)) {
		return nil
	}
	return c.last
}
