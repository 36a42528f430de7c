package main_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// listClusterLines returns the statements of a correct cluster that elects leader at once, and then commits a write every 100 ms.
func listClusterLines(leader int, start time.Duration) (lines []string) {
	now := time.Date(2026, 3, 2, 8, 0, 0, 0, time.UTC).Add(start)
	log := func(node int, format string, args ...any) {
		now = now.Add(time.Millisecond)
		stamp := now.Format("2006-01-02T15:04:05.000Z")
		lines = append(lines, fmt.Sprintf("%s INFO %s node=%d\n", stamp, fmt.Sprintf(format, args...), node))
	}
	exchange := func(request, response string) {
		for _, peer := range []int{leader%3 + 1, (leader+1)%3 + 1} {
			log(leader, "sending message %s peer=%d", request, peer)
			log(peer, "received message %s peer=%d", request, leader)
			log(peer, "sending message %s peer=%d", response, leader)
			log(leader, "received message %s peer=%d", response, peer)
		}
	}

	for node := 1; node <= 3; node++ {
		log(node, "starting node term=0 last_index=0 voters=[1,2,3]")
	}
	exchange("type=RequestVote term=1 last_log_index=0 last_log_term=0", "type=RequestVoteReply term=1 granted=true")
	log(leader, "role changed role=leader term=1")

	for i := range 8 {
		now = now.Add(100 * time.Millisecond)
		log(leader, "proposing")
		log(leader, "proposed index=%d term=1", i+1)
		exchange(fmt.Sprintf("type=AppendEntries term=1 prev_log_index=%d prev_log_term=%d entries=1 commit=%[1]d", i, min(i, 1)),
			fmt.Sprintf("type=AppendEntriesReply term=1 success=true match=%d", i+1))
		for node := 1; node <= 3; node++ {
			log(node, "committed commit=%d", i+1)
			log(node, "applied index=%d", i+1)
		}
		log(leader, "proposal done index=%d", i+1)
	}
	return lines
}

// The second cluster starts after the first one's election, so only the results show that the tests run in parallel.
func TestParallelCargoTests(t *testing.T) {
	const (
		results = "test a ... ok\ntest b ... ok\n"
		stops   = "stopping node node=1\nstopping node node=2\nstopping node node=3\n"
	)

	first := listClusterLines(1, 0)
	merge := func(leader int) []string {
		return slices.Sorted(slices.Values(slices.Concat(first, listClusterLines(leader, 30*time.Millisecond))))
	}
	join := func(lines []string) string { return strings.Join(lines, "") }
	mixed, healthy, later := merge(2), join(first), join(listClusterLines(2, time.Minute))
	const elected, midway = 12, 100 // lines

	// Node 3 leads the term of node 2 as well.
	unsafe := later + join(listClusterLines(3, 62*time.Second)[3:])

	for _, c := range []struct {
		name, output string
		want         string
	}{
		{"parallel", join(mixed) + results, "UNKNOWN"},
		{"parallel with the same leader", join(merge(1)) + results, "UNKNOWN"},
		{"parallel and quiet", join(mixed) + "..\n", "UNKNOWN"},
		{"another test ends between the starts", join(mixed[:elected]) + "test c ... ok\n" + join(mixed[elected:]) + results, "UNKNOWN"},
		{"the same, and quiet", join(mixed[:elected]) + "." + join(mixed[elected:midway]) + "." + join(mixed[midway:]) + ".\n", "UNKNOWN"},
		{"in turn", healthy + "test a ... ok\n" + later + "test b ... ok\n", "OK"},
		{"in turn, with stops", healthy + stops + unsafe + results, "UNSAFE"},
		{"one thread", "test a ... " + healthy + "ok\ntest b ... " + unsafe + "ok\n", "UNSAFE"},
		{"one thread, and quiet", healthy + "." + unsafe + ".\n", "UNSAFE"},
		{"one cluster", unsafe + results, "UNSAFE"},
	} {
		output := "running 2 tests\n" + c.output + "\ntest result: ok. 2 passed; 0 failed; 0 ignored\n"
		a := analyze(t, t.TempDir(), []byte(output), "-").report.Answer

		got := map[model.AnswerState]string{model.Open: "UNKNOWN", model.Fine: "OK"}[a.State]
		if a.Unsafe {
			got = "UNSAFE"
		}
		if got != c.want {
			t.Errorf("%s: want %s, got %s: %s", c.name, c.want, a.State, a.Headline)
		}
	}
}
