package parser

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// A statement with a known layout gives the same event as on the general path, whatever its numbers are.
func TestDirectPlans(t *testing.T) {
	const request = `"msg":"sending message","node":@,"peer":@,"type":"AppendEntries","term":#,"prev_log_index":#,"entries":#,"commit":#`
	const reply = `"msg":"received message","node":@,"peer":@,"type":"AppendEntriesReply","term":#,"match":#,"success":`
	logs := map[string][]string{
		"replies":         {request, reply + "true", reply + "false"},
		"numbered flags":  {request, reply + "@"},
		"listed entries":  {strings.Replace(request, `"entries":#`, `"entries":[{"term":#},{"term":#}]`, 1)},
		"first index 0":   {request, strings.Replace(request, `index":#`, `index":-1`, 1)},
		"hexadecimal IDs": {strings.ReplaceAll(request, "@", `"1@"`), strings.Replace(request, `@,"peer":@`, `"1a","peer":"1b"`, 1)},
		"groups":          {request + `,"group":"g-@"`, `"msg":"applied","node":@,"group":"g-@","index":#,"entry_term":#,"hash":"a#"`},
		"a library":       {`"msg":"sending message","node":1,"raft":{"type":"MsgApp","from":@,"to":3,"term":#,"index":#,"commit":#}`},
	}

	var rng *rand.Rand
	hole := regexp.MustCompile("[@#]")
	draw := func(kind string) string {
		if kind == "@" {
			return fmt.Sprint(rng.IntN(3))
		}
		return fmt.Sprint(rng.Uint64() >> rng.IntN(70))
	}

	for name, statements := range logs {
		rng = rand.New(rand.NewPCG(1, 1))
		var log strings.Builder
		for i := range 300 {
			at := time.Date(2026, 1, 2, 0, 0, i, 0, time.UTC).Format(time.RFC3339)
			fmt.Fprintf(&log, "{\"time\":%q,%s}\n", at, hole.ReplaceAllStringFunc(statements[i%len(statements)], draw))
		}

		path := write(t, "app.log", []byte(log.String()))
		slow := readRecords(t, path, Options{parsesAll: true}, (*model.Event).Line)
		fast := readRecords(t, path, Options{}, (*model.Event).Line)
		if len(slow) < 100 || len(fast) != len(slow) {
			t.Fatalf("%s: %d events on the general path, and %d on the fast one", name, len(slow), len(fast))
		}
		for i := range slow {
			if fast[i] != slow[i] {
				t.Errorf("%s: got\n%s\nwant\n%s", name, fast[i], slow[i])
				break
			}
		}
	}
}

func TestIsPrintable(t *testing.T) {
	for c := range 256 {
		for at := range 10 {
			line := []byte(" ~ ~~  ~~ ")
			line[at] = byte(c)
			if got := isPrintable(line); got != (' ' <= c && c <= '~') {
				t.Errorf("%q: %v", line, got)
			}
		}
	}
}
