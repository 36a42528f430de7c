//go:build unix

package stress

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/internal/dev/sweep"
	"github.com/raftdiag/raftdiag/internal/input/journal"
	"github.com/raftdiag/raftdiag/model"
)

// fileClient keeps each key in a file. PUT is the command for a put.
const fileClient = `echo $$ >>pids; echo connecting >&2; while read call key value; do ` +
	`if [ $call = put ]; then PUT; echo ok; elif [ -s $key ] && read value <$key; then echo ok $value; else echo none; fi; done`

func lasting(command string) func(*Options) {
	return func(o *Options) { o.Write, o.Read, o.HasKeys, o.IsLasting, o.Rate = command, command, true, true, 100 }
}

func TestLastingClientsAreChecked(t *testing.T) {
	sweep.OnlyFull(t)
	t.Parallel()
	withPut := func(put string) func(*Options) { return lasting(strings.Replace(fileClient, "PUT", put, 1)) }
	const store = "echo $value >$key"

	checkOutcomes(t, map[string]mockCase{
		"healthy": {edit: withPut(store), steps: "concurrent,all-restart", outcome: passed},
		"lost":    {edit: withPut("{ [ ! -e first ] && mkdir first; } || " + store), timeout: ample / 2, outcome: model.StressLost},
		"stale": {steps: "steady", timeout: short, outcome: model.StressNonlinearizable, edit: func(o *Options) {
			withPut("[ -s $key ] || " + store)(o)
			o.IsLinearizable = true
		}},

		"it exits": {edit: lasting("echo refused >&2"), timeout: short, outcome: model.StressNoWrites, says: "before exit status 0: refused"},
		"a banner": {edit: lasting("echo Welcome; cat"), outcome: unfinished, says: `--client answered "Welcome"`},
		"missing":  {edit: lasting("./missing"), outcome: unfinished, says: "--client cannot be run"},
	})
}

func TestLateAnswerIsDropped(t *testing.T) {
	c, n := startClients(t, lasting(`while read call key; do [ $key = slow ] && sleep 1; echo ok $key $$; done`))

	first := c.call(journal.ReadFrom, n, item{key: "a"}, ample)
	again := c.call(journal.ReadFrom, n, item{key: "a"}, ample)
	if !first.ok || again.text != first.text {
		t.Errorf("the client has not lasted: got %q and %q", first.output, again.output)
	}

	if r := c.call(journal.ReadFrom, n, item{key: "slow"}, time.Millisecond); r.code != noExit {
		t.Errorf("got %s", r.output)
	}
	if r := c.call(journal.ReadFrom, n, item{key: "b"}, ample); !strings.HasPrefix(r.text, "b ") || context.Cause(c.ctx) != nil {
		t.Errorf("got %s, and the error %v", r.output, context.Cause(c.ctx))
	}
}
