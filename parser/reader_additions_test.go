package parser

import (
	"fmt"
	"strings"
	"testing"
)

const additionsMapping = `mapping:
  every: ['^{time}', 'node={node}', 'peer={peer}', ' index={index}', 'entry_term={entry_term}', 'hash={hash}', 'done={done}']
  rules:
    - {is: applied, text: APPLIED}
    - {is: snapshot_sent, text: InstallSnapshot}
    - {is: timeout_now_received, text: TimeoutNow}
    - {is: membership, text: 'voters={voters} outgoing_voters={outgoing_voters}'}
    - {is: match, text: 'match={match}'}
`

// Each addition gives the same event as a statement, as a mapped line and as an event line.
func TestOptionalAdditions(t *testing.T) {
	formats, err := ParseFormats("my.yaml", []byte(additionsMapping))
	if err != nil {
		t.Fatal(err)
	}

	for _, c := range []struct{ text, fields, want string }{
		{"applied", "index=4 entry_term=2 hash=00c0ffee", "EntryTerm:2 (inferred: order) hash=c0ffee"},
		{"applied", "index=4 hash=12e45678", "hash=12e45678"},
		{"applied", "index=4 hash=-1", "hash=7d00b07b497d12b"},
		{"applied", "index=4 hash=None", "hash=0"},
		{"sending message", "peer=2 type=InstallSnapshot done=false", "Done:false"},
		{"sending message", "peer=2 type=InstallSnapshot done=True", "Done:true"},
		{"received message", "peer=2 type=TimeoutNow", "2->1 MsgTimeoutNow"},
		{"membership changed", "voters=[1,2,4] outgoing_voters=[1,2,3]", "(1 2 4)&&(1 2 3)"},
		{"progress", "peer=1 match=7", "Peer:1 Match:7"},
	} {
		check := func(line string, o Options) string {
			_, events := collect(t, []string{write(t, "kv.log", []byte(beats(1, 1)+line+"\n"))}, o)
			e := events[len(events)-1]
			if got := fmt.Sprintf("%v hash=%x", &e, e.Trace.Hash); !strings.Contains(got, c.want) {
				t.Errorf("%s: got %s, want %s", line, got, c.want)
			}
			return string(e.AppendJSON(nil))
		}

		const layout = "2026-04-01T10:00:04.000Z INFO %s node=1 %s"
		eventLine := check(fmt.Sprintf(layout, c.text, c.fields), Options{})
		check(eventLine, Options{})
		check(fmt.Sprintf(layout, strings.ToUpper(c.text), c.fields), Options{Formats: formats})
	}
}
