//go:build unix

package stress

import (
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/internal/dev/sweep"
	"github.com/raftdiag/raftdiag/model"
)

func TestHungNodes(t *testing.T) {
	sweep.OnlyFull(t)
	const (
		// The second node is the follower that is restarted. Only the first one serves clients.
		hangsAfterRestart = onRestart + `: >hung$I; ` + statedNode
		hangs             = `[ -e hung$I ] && sleep 600; `
		refuses           = `[ $I = 1 ] || { echo not the leader; exit 1; }; `

		// A write needs two nodes that are neither hung nor paused.
		commits = `up=0; for i in 1 2 3; do [ ! -e hung$i ] && { cat /proc/$(cat pid$i)/stat || ps -o stat= -p $(cat pid$i); } 2>&- | ` +
			`grep -qw S && up=$((up+1)); done; [ $up -ge 2 ]`
	)
	silentAfterRestart := func(mark string) string {
		return onRestart + `{ echo $$ >pid$I; echo $$ >>pids; ` + mark + `; exec sleep 600; }; ` + mockNode
	}

	checkOutcomes(t, map[string]mockCase{
		"its reads hang": {node: hangsAfterRestart, write: refuses + ": >k$N", read: hangs + refuses + mockRead, steps: "follower-restart",
			outcome: model.StressBehind, says: "process b stopped responding.*no read"},
		"its writes hang after a pause": {node: `trap ': >hung$I' CONT; ` + strings.Replace(statedNode, "exec sleep 600", "while :; do sleep 0.2; done", 1),
			write: hangs + refuses + ": >k$N", steps: "follower-pause", outcome: model.StressBehind, says: "process b stopped responding.*no write"},
		"both followers hang": {node: hangsAfterRestart, write: refuses + ": >k$N", read: "[ $I = 1 ] || { " + hangs + "}; " + refuses + mockRead,
			steps: "all-restart", outcome: model.StressBehind, says: "processes b and c stopped responding"},
		"followers never respond": {node: statedNode, write: refuses + ": >k$N", read: "[ $I = 1 ] || sleep 600; " + mockRead, timeout: short,
			outcome: passed},

		"all errors have one exit code": {node: hangsAfterRestart, write: `[ -e hung$I ] && { echo connection refused; exit 1; }; ` + refuses,
			steps: "follower-restart", timeout: short, outcome: model.StressBehind, says: "process b did not come back"},

		"it hangs before its first line": {node: silentAfterRestart("[ $I = 1 ] || : >hung$I"), write: commits, steps: "follower-restart",
			timeout: short, outcome: model.StressNoWrites, says: "b has logged nothing since its restart"},
		"it only logs nothing": {node: silentAfterRestart(":"), write: "true", steps: "follower-restart", timeout: short, outcome: passed},
	})
}

// The writes stop while the step waits for the reads of followers, which never respond.
func TestWritesStopDuringAnotherWait(t *testing.T) {
	sweep.OnlyFull(t)
	checkOutcomes(t, map[string]mockCase{
		"": {write: "[ ! -e stopped ] && : >k$N", read: "[ $I = 1 ] || { : >stopped; sleep 600; }; " + mockRead, timeout: short,
			outcome: model.StressNoWrites, says: "3 of 3 nodes running"},
	})
}

func TestMajorityIsThatOfTheLogs(t *testing.T) {
	sweep.OnlyFull(t)
	const grows = `log() { echo "$(date -u +%FT%TZ) $1 node=$I $2"; }; log "starting node" "term=0 last_index=0 voters=[1,2,3]"; ` +
		`[ $I != 1 ] || log "role changed" "role=leader term=1"; log committed commit=1; echo $$ >pid$I; echo $$ >>pids; ` +
		`until [ -e grown ]; do sleep 0.1; done; log "membership changed" "voters=[1,2,3,4,5]"; exec sleep 600`
	const isSecondPaused = `{ cat /proc/$(cat pid2)/stat || ps -o stat= -p $(cat pid2); } 2>&- | grep -qw T`

	withJoiners := func(o *Options) {
		o.Procfile.Names = append(o.Procfile.Names, "d", "e")
		o.Procfile.Commands = append(o.Procfile.Commands, "exec sleep 600", "exec sleep 600")
		o.Members = []string{"a", "b", "c"}
	}

	checkOutcomes(t, map[string]mockCase{
		"two of five are stopped": {node: grows, edit: withJoiners, write: isSecondPaused + " && : >grown; true", steps: "majority-pause",
			outcome: passed, says: "a stopped majority .the logs show other voters"},
		"two of five never run": {node: grows, write: isSecondPaused + " && : >grown; [ ! -e grown ]", steps: "follower-pause", timeout: short,
			outcome: unfinished, says: "5 voters, and the Procfile runs no majority of them without b"},
	})
}
