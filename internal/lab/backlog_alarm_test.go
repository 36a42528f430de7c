package lab_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/internal/dev/ordinary"
	"github.com/raftdiag/raftdiag/internal/dev/simapp"
)

// Once its backlogs have drained, a correct cluster has no fault and no breach.
func TestBacklogsRaiseNoAlarm(t *testing.T) {
	forBacklogs(t, func(t *testing.T, truth *ordinary.StressTruth, logs simapp.Logs) {
		r := reportOnLogs(t, logs)

		// The partitions did stop writes for a while.
		isOfPast := func(alarm string) bool { return strings.HasPrefix(alarm, "hypothesis") }
		if alarms := slices.DeleteFunc(listAlarms(r), isOfPast); len(alarms) > 0 {
			t.Errorf("false %q: %s: %s\n%s", alarms, r.Answer.State, r.Answer.Headline, truth.Story)
		}
	})
}
