package lab_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/diagnose"
)

// The lines with a minus are those of a stopped instance, and are in no lane. Each line follows the previous one by 40 ms.
func TestLateLines(t *testing.T) {
	const (
		start = `
			starting node node=1 term=0 last_index=0 voters=[1,2]
			starting node node=2 term=0 last_index=0 voters=[1,2]`
		elect = `
			role changed node=1 role=candidate term=1
			sending message node=1 peer=2 type=RequestVote term=1 last_log_index=0
			received message node=2 peer=1 type=RequestVote term=1 last_log_index=0
			sending message node=2 peer=1 type=RequestVoteReply term=1 granted=true`
		beat = `
			sending message node=1 peer=2 type=AppendEntries term=1 prev_log_index=0 entries=2 commit=2
			received message node=2 peer=1 type=AppendEntries term=1 prev_log_index=0 entries=2 commit=2
			sending message node=2 peer=1 type=AppendEntriesReply term=1 success=true`
		led = start + elect + beat
	)

	for name, text := range map[string]string{
		"before the start": `
			-applied node=1 index=9` + led,
		"a node that only the earlier test had": start + `
			-sending message node=5 peer=2 type=AppendEntries term=4` + elect,
		"the earlier test's leader": start + `
			-send failed node=2 peer=1 type=RequestVote error=closed
			-send failed node=2 peer=1 type=AppendEntries error=closed
			-progress node=2 peer=1 match=7
			-sending message node=2 peer=1 type=AppendEntries term=1 prev_log_index=7
			-committed node=2 commit=7` + elect,
		"both instances lead the same term": start + `
			-sending message node=1 peer=2 type=AppendEntries term=1 prev_log_index=7 commit=7` + elect + beat + `
			-sending message node=1 peer=2 type=AppendEntries term=1 prev_log_index=7 commit=7
			-send failed node=1 peer=2 type=AppendEntries error=closed
			sending message node=1 peer=2 type=AppendEntries term=1 prev_log_index=2 commit=2`,
		"the earlier leader of the same term has committed nothing": start + `
			-sending message node=1 peer=2 type=AppendEntries term=1 prev_log_index=7 commit=0` + elect + beat + `
			-sending message node=1 peer=2 type=AppendEntries term=1 prev_log_index=7 commit=0`,
		"the earlier leader steps down": start + `
			-role changed node=1 role=follower term=2` + elect,
		"both instances campaign in the same term": start + `
			-sending message node=1 peer=2 type=RequestVote term=1 last_log_index=7` + elect + beat + `
			-role changed node=1 role=candidate term=1
			-sending message node=1 peer=2 type=RequestVote term=1 last_log_index=7`,
		"a leader restarts": led + `
			starting node node=1 term=1 last_index=2 voters=[1,2]
			-sending message node=1 peer=2 type=AppendEntries term=1 prev_log_index=2`,
		"a delivered message is the successor's": led + `
			starting node node=1 term=1 last_index=2 voters=[1,2]` + beat,
		"a campaign after the stop": led + `
			stopping node node=2
			-role changed node=2 role=candidate term=2
			starting node node=2 term=1 last_index=2 voters=[1,2]`,
		"a campaign beside a successor that follows": led + `
			starting node node=2 term=1 last_index=2 voters=[1,2]
			-role changed node=2 role=candidate term=2
			-sending message node=2 peer=1 type=RequestVote term=2` + beat,
		"a campaign beside a successor that votes": start + `
			-role changed node=2 role=candidate term=1` + elect,
		"two instances keep campaigning": led + `
			-role changed node=2 role=candidate term=20
			-role changed node=2 role=candidate term=40
			starting node node=2 term=1 last_index=2 voters=[1,2]
			-sending message node=2 peer=1 type=RequestVote term=21
			-sending message node=2 peer=1 type=RequestVote term=41`,
		"a campaign that fits both": led + `
			starting node node=2 term=1 last_index=2 voters=[1,2]
			sending message node=2 peer=1 type=RequestVote term=2`,
		"an entry is applied during the replay": led + `
			applied node=2 index=1
			starting node node=2 term=1 last_index=2 voters=[1,2]
			-applied node=2 index=2
			applied node=2 index=1
			applied node=2 index=2`,
	} {
		t.Run(name, func(t *testing.T) {
			lines := strings.Split(strings.ReplaceAll(strings.TrimSpace(text), "\t", ""), "\n")
			var output strings.Builder
			for i, line := range lines {
				fmt.Fprintf(&output, "2026-03-02T08:00:00.%03dZ INFO %s\n", 40*i, strings.TrimPrefix(line, "-"))
			}

			isKept := listLinesInLanes(t, output.String())
			for i, line := range lines {
				if isKept[int64(i+1)] == (line[0] == '-') {
					t.Errorf("line %d is given to the wrong instance: %s", i+1, line)
				}
			}
		})
	}
}

func listLinesInLanes(t *testing.T, output string) map[int64]bool {
	logs, err := diagnose.Open(t.Context(), []string{"-"}, diagnose.Options{Stdin: strings.NewReader(output)})
	if err != nil {
		t.Fatal(err)
	}
	defer logs.Close()

	lines := map[int64]bool{}
	for _, life := range logs.Timelines.Build("") {
		for _, l := range life.Lanes {
			for i, end := l.Bounds(); i < end; i++ {
				lines[l.Position(i).Line] = true
			}
		}
	}
	return lines
}
