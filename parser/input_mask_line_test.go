package parser

import (
	"slices"
	"testing"

	"github.com/raftdiag/raftdiag/internal/input/payload"
)

func TestMaskMappedLine(t *testing.T) {
	f, err := ParseFormats("my.yaml", []byte(`mapping:
  every: ['me={node}']
  rules:
    - {is: append_sent, text: 'out to={peer} epoch={term} after={prev} n={entries}'}
    - {is: append_received, text: 'in src={peer} data=Ship(epoch={term}, after={prev}, n={entries}'}
    - {is: append_received, text: 'src={peer} data.epoch={term}'}
    - {is: proposal, text: 'order taken'}
    - {is: proposal, text: 'cmd=SET'}
    - {is: proposal_failed, text: 'order lost spot={index} why={error}$'}
    - {is: applied, text: 'ran {} at {index}'}
    - {is: commit, text: 'saw {_} {_} upto {commit}'}
    - {is: applied, text: 're:did \w+ at (?P<index>\d+)'}
    - {is: append_sent, text: 'ship to={peer} load.len={entries}'}
`))
	if err != nil {
		t.Fatal(err)
	}

	for _, c := range [][2]string{
		{`me=1 out to=2 epoch=1 after=5 n=1 data=ann via=tcp`, `me=1 out to=2 epoch=1 after=5 n=1 data=*** via=***`},
		{`me=1 out to=2 epoch=1 after=5 n=1 payload=64 entries=["ann"]`, `me=1 out to=2 epoch=1 after=5 n=1 payload=*** entries=["***"]`},
		{`me=2 in src=1 data=Ship(epoch=1, after=5, n=1, 'ann', 41)`, `me=2 in src=1 data=Ship(epoch=1, after=5, n=1, '***', ***)`},
		{`{"me":2,"src":1,"data":{"epoch":1,"pin":41,"a":true}}`, `{"me":2,"src":1,"data":{"epoch":1,"pin":"***","a":"***"}}`},
		{`level=INFO me=1 order taken user="a b" card=4111 took=2ms`, `level=INFO me=1 order taken user="***" card=*** took=***`},
		{`{"me":1,"msg":"order taken","doc":{"a":1}}`, `{"me":1,"msg":"order taken","doc":"***"}`},
		{`me=1 cmd=SET k v`, `me=1 cmd=SET ***`},
		{`me=1 order lost spot=4 why=disk full`, `me=1 order lost spot=4 why=disk full`},
		{`me=1 opened data=/var/lib/kv`, `me=1 opened data=/var/lib/kv`},
		{`me=1 order lost spot=4 why=disk full user=ann`, `me=1 order lost spot=4 why=disk full user=***`},
		{`10:00:01.250 INFO kv.Store: order taken from ann, 41 [x] me=1`, `10:00:01.250 INFO kv.Store: order taken *** [***] me=1`},
		{`me=1 ran set ann 41 at 7`, `me=1 ran *** at 7`},
		{`me=1 saw ann 41 upto 7`, `me=1 saw *** *** upto 7`},
		{`me=1 did ann at 7`, `me=1 did xxx at 7`},
		{`{"me":1,"msg":"ship","to":2,"load":[{"ann":1},41]}`, `{"me":1,"msg":"ship","to":2,"load":[{"ann":"***"},"***"]}`},
	} {
		if got := NewMasker(f).Line(c[0]); got != c[1] {
			t.Errorf("got  %s\nwant %s", got, c[1])
		}
	}
}

// A field that the parser reads in place of a documented one is evidence too.
func TestMaskKeepsWhatIsRead(t *testing.T) {
	f, err := ParseFormats("my.yaml", []byte("fields: {keys: {tenant: group}}"))
	if err != nil {
		t.Fatal(err)
	}

	for _, c := range [][2]string{
		{`sending message node=1 to=2 type=AppendEntries leader_commit=4 shard=3 n=4`,
			`sending message node=1 to=2 type=AppendEntries leader_commit=4 shard=3 n=***`},
		{`proposing node=1 tenant=a to=2 user.group=b`, `proposing node=1 tenant=a to=*** user.group=***`},
		{`{"msg":"committed","kv":{"node":1,"commit":4,"a":1},"cmd":{"node":1}}`, `{"msg":"committed","kv":{"node":1,"commit":4,"a":"***"},"cmd":"***"}`},
		{`{"log":"proposing node=1","kubernetes":{"pod_name":"kv-0","team":"a"}}`, `{"log":"proposing node=1","kubernetes":{"pod_name":"kv-0","team":"***"}}`},
		{`[10:00:06.401] INFO (7): sending message node: 1 peer: 2 type: "Heartbeat" amount: 41`,
			`[10:00:06.401] INFO (7): sending message node: 1 peer: 2 type: "Heartbeat" amount: ***`},
		{`{"msg":"proposing","node":1,"host":"ann"}`, `{"msg":"proposing","node":1,"host":"***"}`},
	} {
		if got := NewMasker(f).Line(c[0]); got != c[1] {
			t.Errorf("got  %s\nwant %s", got, c[1])
		}
	}
}

func TestErrorEndsAtNextField(t *testing.T) {
	const line = `Mar 04 10:00:06.415 INFO send failed, node: 1, peer: 2, error: timed out, user: ann`
	fields := NewMasker(nil).readStatement(line).Fields
	if !slices.Contains(fields, payload.ReadField{Path: "error", Value: "timed out"}) {
		t.Errorf("got %q", fields)
	}
}

func TestMaskUnknown(t *testing.T) {
	const line = `10:00:01 INFO sent dst=beta kind=Ship epoch=3 ok=true user=ann card=4111111111 args={Term:3 Note:hello} msg="to ann sql=x" via=n2:7000`
	const want = `10:00:01 INFO sent dst=beta kind=Ship epoch=3 ok=true user=*** card=*** args={Term:3 Note:***} msg="to ann sql=***" via=n2:7000`
	if got := MaskUnknown(line); got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
}
