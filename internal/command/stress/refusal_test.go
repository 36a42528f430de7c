//go:build unix

package stress

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/internal/dev/sweep"
	"github.com/raftdiag/raftdiag/internal/input/journal"
	"github.com/raftdiag/raftdiag/model"
)

func TestRefusalsAreNoLoss(t *testing.T) {
	sweep.OnlyFull(t)
	const (
		// Only the second node takes writes, and the others exit with 0 too.
		refusing = `[ $I = 2 ] || { echo "{\"ok\":false,\"leader\":2}"; exit; }; echo $V >$K; echo "{\"ok\":true,\"index\":$N}"`
		quoted   = `got: {"ok":false,"leader":2}.*got: {"ok":true.*--ok TEXT[^;]*$`
	)
	declared := func(text string) func(*Options) { return func(o *Options) { o.HasKeys, o.OKText = true, &text } }
	checked := func(o *Options) { o.HasKeys, o.IsLinearizable = true, true }

	checkOutcomes(t, map[string]mockCase{
		"refused":  {write: refusing, read: "cat $K", edit: withKeys, timeout: ample, outcome: unfinished, says: quoted},
		"declared": {write: refusing, read: "cat $K", edit: declared("true"), outcome: passed},
		"any reply is declared a success": {write: refusing, read: "cat $K", edit: declared(""), timeout: ample,
			outcome: model.StressLost},
		"only overwrites are refused": {write: `[ -s $K ] && { echo "error: exists"; exit; }; echo $V >$K; echo done`, read: "cat $K",
			edit: checked, steps: "steady", timeout: short, outcome: unfinished, says: "got: error: exists"},
		"all are refused": {write: "echo no leader", read: "cat $K", edit: withKeys, timeout: short,
			outcome: model.StressUnreadable, says: "--ok TEXT.*: no leader"},
		"refused without a majority": {write: "exec 2>&-; " + mockWrite + " && echo done || echo timed out", read: mockRead,
			steps: "majority-restart", outcome: unfinished, says: "got: timed out"},

		"lost with the usual reply": {write: "mkdir first 2>&- || echo $V >$K; echo stored at $N", read: "cat $K", edit: withKeys,
			timeout: ample, outcome: model.StressLost},
	})
}

func TestLongReplyIsSearchedWhole(t *testing.T) {
	const filler = `head -c 3000000 /dev/zero | tr '\0' .`
	var value string
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		fmt.Fprint(w, strings.Repeat(".", 3_000_000), value)
	}))
	defer server.Close()

	for name, edit := range map[string]func(*Options){
		"request": func(o *Options) { o.Write, o.Read = "true", "GET "+server.URL },
		"command": func(o *Options) { o.Write, o.Read = "true", filler+"; echo $V" },
		"client":  lasting(`while read call key; do printf 'ok '; ` + filler + `; echo $key; done`),
	} {
		c, n := startClients(t, edit)
		value = c.workload.value(7)
		if r := c.call(journal.ReadFrom, n, item{value, 7}, ample); !r.ok || !slices.Equal(r.values, []int{7}) {
			t.Errorf("%s: got %v in %.80s", name, r.values, r.output)
		}
	}
}

func TestBrokenReplyIsNoMiss(t *testing.T) {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Length", "100")
		fmt.Fprint(w, "the start")
	}))
	defer server.Close()

	for name, edit := range map[string]func(*Options){
		"request": func(o *Options) { o.Write, o.Read = "true", "GET "+server.URL },
		"curl":    func(o *Options) { o.Write, o.Read = "true", "printf 'the start'; exit 18" },
		"client":  lasting(`read call key; printf 'ok the start'`),
	} {
		c, n := startClients(t, edit)
		r := c.call(journal.ReadFrom, n, item{"key", 7}, ample)
		r.ok = false // it has no value

		if x := (trial{unused: []ending{r.ending()}}); x.isMiss(r) || r.isBlank() {
			t.Errorf("%s: %s counts as a miss", name, r.output)
		}
	}
}
