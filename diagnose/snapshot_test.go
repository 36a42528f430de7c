package diagnose_test

import (
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

func TestSnapshotReplyIsNoAppendReply(t *testing.T) {
	l := emptyPaperLog()
	l.elect(1, 1, 2, 3)
	l.pass(2, 2, "AppendEntries", "prev_log_index=0 entries=1 commit=0", "") // it is never answered
	l.pass(2, 4, "InstallSnapshot", "last_included_index=9 last_included_term=1", "")
	l.last, l.commit = 9, 9
	l.beat(3)

	logs, err := diagnose.Open(t.Context(), []string{"-"}, diagnose.Options{Stdin: strings.NewReader(l.String())})
	if err != nil {
		t.Fatal(err)
	}
	defer logs.Close()

	r, err := logs.Report(diagnose.Options{})
	if err != nil {
		t.Fatal(err)
	}
	if got := r.Groups[0].MessageNames["MsgAppResp"]; got != "AppendEntriesReply" {
		t.Errorf("the reply to an append is called %q", got)
	}

	life := logs.Timelines.Build("")[0]
	counts := map[bool]int{}
	for _, link := range life.Links(timeline.Filter{From: 2}) {
		if link.Type == model.MsgAppResp {
			counts[link.OfSnapshot] = link.Delivered
		}
	}
	if counts[false] != 3 || counts[true] != 1 {
		t.Errorf("got %d replies to appends and %d to snapshots, want 3 and 1", counts[false], counts[true])
	}

	for _, lane := range life.Lanes {
		for pair := range lane.Pairs(lane.Bounds()) {
			if reply := lane.Proof(pair.Response); reply.Event().OfSnapshot {
				t.Errorf("line %d is paired with an append", reply.Position().Line)
			}
		}
	}
}
