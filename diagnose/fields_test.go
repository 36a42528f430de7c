package diagnose_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/report"
)

// idleCluster returns the records of two nodes that commit three entries, and then exchange heartbeats for 30 s. In each of those
// seconds, they also log the given records.
func idleCluster(records ...string) string {
	var b strings.Builder
	now := time.Date(2026, 1, 1, 10, 0, 0, 0, time.UTC)
	log := func(record string) {
		now = now.Add(time.Millisecond)
		fmt.Fprintf(&b, `{"time":%q,"level":"INFO",%s}`+"\n", now.Format(time.RFC3339Nano), record)
	}
	pass := func(kind string, from, index, entries, commit int) {
		m := fmt.Sprintf(`"type":%q,"from":%d,"to":%d,"term":1,"index":%d,"entries":%d,"commit":%d,"reject":false`,
			kind, from, 3-from, index, entries, commit)
		log(fmt.Sprintf(`"msg":"sending message","node":%d,%s`, from, m))
		log(fmt.Sprintf(`"msg":"received message","node":%d,%s`, 3-from, m))
	}

	for i := range 3 {
		pass("MsgApp", 1, i, 1, i)
		pass("MsgAppResp", 2, i+1, 0, 0)
		log(fmt.Sprintf(`"msg":"status","node":1,"role":"leader","term":1,"commit":%d`, i+1))
	}

	for range 30 {
		now = now.Add(time.Second)
		pass("MsgHeartbeat", 1, 0, 0, 3)
		pass("MsgHeartbeatResp", 2, 0, 0, 0)
		for _, record := range records {
			log(record)
		}
	}
	return b.String()
}

func TestOKNeedsEvidence(t *testing.T) {
	const campaign = `{"time":"2026-01-01T10:01:00Z","msg":"status","role":"candidate","term":2}` + "\n"
	for name, c := range map[string]struct {
		log  string
		isOK bool
		says string
	}{
		"idle":              {idleCluster(), true, "last commit was at 10:00:00 UTC; if later writes hang, log each proposal"},
		"redirect":          {idleCluster(`"msg":"proposing","node":2`, `"msg":"proposal redirected","node":2,"leader":1`), true, ""},
		"application error": {idleCluster(`"msg":"proposing","node":1`, `"msg":"proposal failed","node":1,"error":"bad key"`), true, ""},
		"timeouts":          {idleCluster(`"msg":"proposal timed out","node":1`), false, ""},
		"waiting":           {idleCluster(`"msg":"proposal still waiting","node":1`), false, ""},
		"no append":         {idleCluster(`"msg":"proposing","node":1`), false, "type=MsgHeartbeat from=1 to=2"},
		"unread":            {idleCluster(`"msg":"sending message","node":1,"type":"PUSH","to":2,"term":1`), false, "30 lines"},
		"nodeless timeouts": {idleCluster(`"msg":"proposal timed out"`), false, "30 lines show a proposal that timed out"},
		"nodeless states":   {idleCluster() + strings.Repeat(campaign, 20), false, "without a leader"},
		"missing field":     {strings.ReplaceAll(idleCluster(), `"commit"`, `"c"`), false, `"commit" with each append`},
	} {
		screen := firstScreen(t, c.log)
		if strings.HasPrefix(screen, "OK") != c.isOK || !strings.Contains(screen, c.says) {
			t.Errorf("%s: want OK=%t and %q, got\n%s", name, c.isOK, c.says, screen)
		}
	}
}

// In compose's output, the follower's clock is an hour ahead, and each prefix ends with the number of a replica.
func TestComposeWithTwoClocks(t *testing.T) {
	const message = `"type":"MsgApp","from":1,"to":2,"term":1,"index":3,"entries":1,"commit":3`
	var b strings.Builder
	for line := range strings.Lines(idleCluster(`"msg":"sending message","node":1,` + message)) {
		if strings.Contains(line, `"node":2`) {
			b.WriteString("kv2-1  | " + strings.Replace(line, "T10:", "T11:", 1))
		} else {
			b.WriteString("kv1-1  | " + line)
		}
	}

	if screen := firstScreen(t, b.String()); !strings.Contains(screen, "stuck at 3 for 29 s") || strings.Contains(screen, "suggests") {
		t.Error(screen)
	}
}

// The leader appends on a timer. Each round has an entry until entry 5 sticks, and the later ones are its heartbeats.
func TestAppendsOnATimer(t *testing.T) {
	var b strings.Builder
	b.WriteString("time=2026-01-01T10:00:00Z level=INFO msg=started node=1 term=0 voters=[1,2]\n")
	b.WriteString("time=2026-01-01T10:00:00Z level=INFO msg=\"became leader\" node=1 term=1\n")
	for round := range 30 {
		head := fmt.Sprintf("time=2026-01-01T10:00:%02dZ level=INFO node=1 peer=2 term=1", round+1)
		prev, last := min(round, 5), min(round+1, 5)
		fmt.Fprintf(&b, "%s msg=sent type=AppendEntries prev_log_index=%d prev_log_term=%d entries=%d commit=%d\n",
			head, prev, min(prev, 1), last-prev, min(round, 4))
		fmt.Fprintf(&b, "%s msg=received type=AppendEntriesResponse success=true match_index=%d\n", head, last)
	}

	if screen := firstScreen(t, b.String()); !strings.HasPrefix(screen, "DOWN H4 or H5") || !strings.Contains(screen, "log the match index") {
		t.Error(screen)
	}

	// A response does not show that the leader counts it. Its own match index does.
	b.WriteString("time=2026-01-01T10:00:31Z level=INFO msg=progress node=1 peer=2 match_index=5 next_index=6\n")
	if screen := firstScreen(t, b.String()); !strings.HasPrefix(screen, "DOWN H5") {
		t.Error(screen)
	}
}

func TestAcceptsWithoutIndexAreNoLag(t *testing.T) {
	var b strings.Builder
	for round := range 30 {
		head := fmt.Sprintf("time=2026-01-01T10:00:%02dZ level=INFO term=1", round)
		prev := min(round, 3)
		request := fmt.Sprintf("type=AppendEntries prev_log_index=%d entries=%d commit=%d", prev, min(round+1, 3)-prev, prev)
		const response = "type=AppendEntriesResponse success=true"

		for peer := 2; peer <= 3; peer++ {
			fmt.Fprintf(&b, "%s msg=sent node=1 peer=%d %s\n", head, peer, request)
			fmt.Fprintf(&b, "%s msg=received node=%d peer=1 %s\n", head, peer, request)
			fmt.Fprintf(&b, "%s msg=sent node=%d peer=1 %s\n", head, peer, response)
			fmt.Fprintf(&b, "%s msg=received node=1 peer=%d %s\n", head, peer, response)
		}
	}

	if screen := firstScreen(t, b.String()); !strings.HasPrefix(screen, "OK") {
		t.Error(screen)
	}
}

func TestMissingAddressLeads(t *testing.T) {
	var b strings.Builder
	for term := 1; term < 10; term++ {
		head := fmt.Sprintf("time=2026-01-01T10:00:%02dZ level=WARN node=1", 2*term)
		fmt.Fprintf(&b, "%s msg=status role=candidate term=%d\n", head, term)
		for _, peer := range []int{7, 8} {
			fmt.Fprintf(&b, "%s msg=sending type=MsgVote to=%d term=%d\n", head, peer, term)
			fmt.Fprintf(&b, "%s msg=\"send failed\" to=%d err=\"no address for peer\"\n", head, peer)
		}
	}

	if screen := firstScreen(t, b.String()); !strings.Contains(screen, "no address for peer") {
		t.Errorf("the error is not quoted: %s", screen)
	}
}

func TestVotersWithoutAddressAreNotDown(t *testing.T) {
	const dropped = `{"level":"debug","msg":"ignored message send request; unknown remote peer target","unknown-target-peer-id":"%d"}`
	var b strings.Builder
	for node := 1; node <= 2; node++ {
		prefix := fmt.Sprintf("node%d  | ", node)
		fmt.Fprintf(&b, "%sraft2026/01/01 10:00:00 INFO: %d switched to configuration voters=(1 2 3 4)\n", prefix, node)
		for term := 2; term < 12; term++ {
			fmt.Fprintf(&b, "%sraft2026/01/01 10:00:%02d INFO: %d became candidate at term %d\n", prefix, 2*term, node, term)
			fmt.Fprintf(&b, prefix+dropped+"\n"+prefix+dropped+"\n", 3, 4)
		}
	}

	if screen := firstScreen(t, b.String()); !strings.Contains(screen, "no address") {
		t.Error(screen)
	}
}

func TestSourceLinesAreNoMessages(t *testing.T) {
	const state = `{"time":"2026-01-01T10:00:00Z","node":"1","kind":"state","role":"Leader","term":1,"commit":4}` + "\n"
	if screen := firstScreen(t, state+strings.Repeat("    mustSendAppendEntries = self.step()\n", 3)); strings.Contains(screen, "Raft messages") {
		t.Error(screen)
	}
}

func TestDebugLevelIsNotAskedForAgain(t *testing.T) {
	const info = `2026-01-01T10:00:00Z INFO raft::raft: newRaft, last term: 1, last index: 5, applied: 5, commit: 5, term: 1, raft_id: 1
2026-01-01T10:00:01Z INFO raft::raft: became candidate at term 2, term: 2, raft_id: 1
2026-01-01T10:00:01Z INFO raft::raft: became leader at term 2, term: 2, raft_id: 1
`
	const debug = "2026-01-01T10:00:02Z DEBUG raft::raft_log: committing index 6, index: 6, raft_id: 1\n"
	for log, asks := range map[string]bool{info: true, info + debug: false} {
		if screen := firstScreen(t, log); strings.Contains(screen, "RUST_LOG") != asks {
			t.Errorf("asks for the debug level: want %t, got %s", asks, screen)
		}
	}
}

func TestOpenraftWithoutModules(t *testing.T) {
	const log = `2026-01-01 10:00:00 INFO vote is changing from <T0-N0:-> to <T4-N2:->
2026-01-01 10:00:01 INFO vote is changing from <T4-N2:-> to <T4-N2:Q>
`
	if screen := firstScreen(t, log); !strings.Contains(screen, "openraft") {
		t.Errorf("the library is not recognised: %s", screen)
	}
}

// firstScreen returns the diagnosis of a log on one line.
func firstScreen(t *testing.T, log string) string {
	r, err := diagnose.Read(t.Context(), []string{"-"}, diagnose.Options{Stdin: strings.NewReader(log)})
	if err != nil {
		t.Fatal(err)
	}

	var b strings.Builder
	if err := report.Brief(&b, r, report.Options{}); err != nil {
		t.Fatal(err)
	}
	return strings.Join(strings.Fields(b.String()), " ")
}
