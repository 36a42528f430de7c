package payload

import (
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"
)

func TestMask(t *testing.T) {
	for line, want := range map[string]string{
		`{"msg":"sent","entries":[{"Term":2,"Index":9,"Data":"c2Vj\"cmV0"}],"commit":8}`: `{"msg":"sent",` +
			`"entries":[{"Term":2,"Index":9,"Data":"***"}],"commit":8}`,
		`{"msg":"append {\"Command\":\"secret\",\"Term\":1}"}`:           `{"msg":"append {\"Command\":\"***\",\"Term\":1}"}`,
		`{"msg":"proposed","command":{"op":"put","key":"a}"},"index":3}`: `{"msg":"proposed","command":"***","index":3}`,

		`{"data":{"type":"AppendEntries","term":3,"user":"ann","pin":41,"entries":[{"term":3,"sql":"x"}]},"to":2}`: `{"data":` +
			`{"type":"AppendEntries","term":3,"user":"***","pin":"***","entries":[{"term":3,"sql":"***"}]},"to":2}`,
		`{"msg":"append","data":{"term":3,"card":4111}}`: `{"msg":"append","data":"***"}`,

		`1->2 MsgApp Entries:[2/5 EntryNormal "put k v", 2/6 EntryNormal "x"]`: `1->2 MsgApp ` +
			`Entries:[2/5 EntryNormal "***", 2/6 EntryNormal "***"]`,
		`sent {Entries:[{Term:8 Command:set x 1 Index:4}] LeaderCommit:3}`: `sent {Entries:[{Term:8 Command:*** Index:4}] LeaderCommit:3}`,
		`sent entries=[{1 set x} {2 7 EntryNormal [107 49]}] commit=3`:     `sent entries=[{1 ***} {2 7 EntryNormal ***}] commit=3`,
		`sent entries=["put a","put b","put c"] commit=3`:                  `sent entries=["***","***","***"] commit=3`,
		`entries: [Entry { term: 1, data: [107, 49], context: [] }]`:       `entries: [Entry { term: 1, data: "***", context: [] }]`,
		`entries: [Entry { term: 1, data: b"secret" }]`:                    `entries: [Entry { term: 1, data: b"***" }]`,
		`entries=[{'term': 1, 'key': 'a', 'value': 'b'}]`:                  `entries=[{'term': 1, 'key': '***', 'value': '***'}]`,
		`proposed command="put k v" index=4`:                               `proposed command="***" index=4`,
		`sent entries=[{"Data":"c2VjcmV0c2Vj…`:                             `sent entries=[{"Data":"***"`,
	} {
		if got := Mask(line); got != want {
			t.Errorf("got  %s\nwant %s", got, want)
		}
	}
}

// In each case, the text between « and » is masked. A mask in place of a number, a list or an object of JSON has quotes.
func TestMaskAnyField(t *testing.T) {
	marked := regexp.MustCompile(`«[^»]*»|‹[^›]*›`)
	for _, c := range []string{
		`{"time":"10:00:00","level":"INFO","msg":"proposing","node":1,"user":"«ann»","card":‹4111›,"ok":‹true›}`,
		`{"level":"info","node":1,"req":‹{"node":"a}","4111":1}›,"index":4,"took":"«1.5ms»","message":"proposal done"}`,
		`{"timestamp":"10:00:00","fields":{"message":"proposed","sql":"«a \" b»"},"spans":[{"user":"«ann»","node":1}]}`,
		`{"msg":"NodeImpl - proposing","node":1,"from":"«ann»","to":‹2›,"id":‹4111111111111111›}`,
		`{"log":"{\"msg\":\"proposing\",\"node\":1,\"sql\":\"«a b»\"}\n","stream":"«stdout»"}`,
		`{"log":"INFO proposing node=1 sql=«a b»","stream":"«stdout»"}`,
		`time=10:00:00 level=INFO msg=proposing node=1 user=«ann» sql="«a b»" card=«4111»`,
		`time=10:00:00 msg="proposal failed" node=1 error=not the leader, try 2 sql=«a, "b" c: d» index=4`,
		`10:00:00 INFO put{user=«ann»}: kv::raft: proposed node=1 index=4 last_log_term=2 doc=‹{a=b c=d}›`,
		`10:00:00 tenant=«acme» NodeImpl - proposal done: node=1, index=4, größe=«x y», term=2`,
		`10:00:00 |info |proposing {"node":1,"sql":"«a b»","n":‹[1,2]›}`,
		"10:00:00\tINFO\tkv/main.go:12\tproposing\t{\"node\": 1, \"sql\": \"«a»\"}",
		`INFO:root:proposing {'node': 1, 'sql': '«a b»'}`,
		`INFO applied node=1 upto=4 result=«ann»`,
		`INFO applied node=1 index=4 entry_term=2 hash=00c0ffee key=«ann»`,
		`INFO proposing node=1 hash=«00c0ffee»`,
		`proposing sql="«say "hi" now»" node=1`,
		`INFO committed node=1 commit=4 sql="«cut sho»"`,
		`INFO starting node node=1 term=0 voters=[1, 2, 3] learners=[] cluster_key=«abc» dir=«/var/kv»`,
		`10:00:00 INFO applied node=1 index=4 value=«987654321» ts=«987654321» type=«put» role=«admin» term=2`,
		`10:00:00 WARN send failed node=1 error=dial tcp: refused addr=«n2:70»`,
		`10:00:00 INFO committed node=1 commit=4 «set ann» {"user":"«ann»"}`,
		`10:00:00 INFO committed, node: 1, user: «ann lee», commit: 4`,
		`10:00:00 INFO committed { node: 1, commit: 4, user: '«ann»' }`,
		`[10:00:00] [INFO] [raft.rs:12] ["committed"] [node=1] [user="«ann»"] [commit=4]`,
		`{"time":"10:00:00","level":"INFO","source":{"function":"kv.(*N).run","file":"kv/n.go","line":7},"msg":"progress","node":1,` +
			`"peer":2,"match":3,"logger":"kv","log":‹{"ann":1}›,"file":"«ann.txt»","message":"«applied x=1»"}`,
		`{"jsonPayload":{"msg":"stopping node","node":1,"why":"«ann»"},"labels":‹{"team":"a"}›,"severity":"INFO"}`,
		`{"msg":"send failed","node":1,"err":{"message":"refused","query":"«ann»"}}`,
		`{"msg":"sending message","node":1,"type":"AppendEntries","entries":[{"term":2,"n":‹41›},‹41›,"«a»",‹[1,2]›]}`,
		`sending message node=1 type=AppendEntries entries=[{1 «41»} {Term:1 Op:«set a»}] commit=3`,
		`{"msg":"sending message","node":1,"raft":{"type":3,"to":2,"context":"«YQ»","own":‹41›,"entries":[{"Index":5,"Pin":‹41›}]}}`,
		`msg="received message" node=1 raft="type:MsgApp to:1 entries:<Term:2 Pin:«41» > context:\"«a»\""`,
		`sending message node=1 raft=Message { msg_type: MsgAppend, to: 2, entries: [Entry { term: 1, pin: «41» }], tag: «41» } x=«1»`,
		`sending message node=1 raft=1->2 MsgSnap Term:2 Log:0/0 Snapshot: Index:5 Term:2 ConfState:Voters:[1 2] AutoLeave:false x=«1»`,
		`node 1 proposes a write key=«ann» value="«a b»"`,
		`{"msg":"sending message","raft":{"type":7,"to":2,"snapshot":{"data":"«c2Vj»"}}}`,
		`sent {"entries":[{"term":"2","Type":"EntryNormal","sql":"«a b»","id": "«ann»"}],"to":"n2"}`,
		`1->2 MsgApp Entries:[2/5 EntryNormal «put [k] v», 2/6 EntryNormal «x]y»] node=1`,
		`raft="1->2 MsgApp Entries:[\n  2/5 EntryNormal «put k»\n  2/6 EntryNormal \"«x»\"\n]"`,
	} {
		line := strings.NewReplacer("«", "", "»", "", "‹", "", "›", "").Replace(c)
		want := marked.ReplaceAllStringFunc(c, func(part string) string {
			if strings.HasPrefix(part, "‹") {
				return `"` + Hidden + `"`
			}
			return Hidden
		})
		if got := Mask(line); got != want || Mask(got) != got {
			t.Errorf("got  %s\nthen %s\nwant %s", got, Mask(got), want)
		}
	}
}

func TestMaskColouredLine(t *testing.T) {
	if got := Mask("INF \x1b[1mproposing\x1b[0m \x1b[36msql=\x1b[0msecret"); got != "INF proposing sql=***" {
		t.Errorf("got %q", got)
	}
}

func TestOtherLinesStay(t *testing.T) {
	for _, line := range []string{
		`failed to append entries: cannot read data: permission denied`,
		`{"msg":"starting","data":"/var/lib/kv","command":"serve"}`,
		`{"msg":"sent","entries":[{"Term":2,"Type":"EntryNormal","Data":null}],"payload":64}`,
		`sent MsgApp entries=3 data-dir=/x`,
		`sent entries=[{1 5} {1 6}]`,
		`snapshot applied path=/var/lib/kv member=m1`,
		`proposal failed: invalid value: too long`,
		`{"time":"10:00:00","node":"1","kind":"proposed","index":4,"at":"raft.go:12"}`,
		`1->2 MsgApp Entries:[2/5 EntryNormal, 2/6 EntryNormal ]`,
		"\x1b[1mproposing\x1b[0m node=1",
	} {
		if got := Mask(line); got != line {
			t.Errorf("got  %s\nwant %s", got, line)
		}
	}
}

// A cut at the end would remove the text, and the rest would no longer be masked.
func TestShortenKeepsTheStatement(t *testing.T) {
	line := `{"batch":[` + strings.Repeat(`"ann",`, 500) + `0],"node":1,"commit":4,"msg":"committed"}`
	short := Shorten(line, readAlone, 200)
	if want := `{"batch":"***","node":1,"commit":4,"msg":"committed"}`; len(short) > 200 || !strings.Contains(short, "ann") || Mask(short) != want {
		t.Errorf("got %s, which is masked as %s", short, Mask(short))
	}
}

func FuzzMask(f *testing.F) {
	f.Add(`entries=[{"Data":"a\\"}] command=`)
	f.Add(`entry:{data:`)
	f.Add(`{"log":"proposing node=1 a=b\"","entries":[{"a":"`)
	f.Add(`a{b=c}: sending message node=1 raft="type:MsgApp entries:<a:\"b\">" entries=[{1 2}] {"fields":{"x":[1]}}`)
	f.Fuzz(maskInEachWay)
}

// The scanner meets lines that are cut, and payloads with any syntax.
func TestMaskTakesAnyPieces(t *testing.T) {
	pieces := strings.Split(`proposing|sending message|applied|node=1|"node":1|type=Heartbeat|raft=|"raft":|msg=|"msg":|"log":|entries=|`+
		`entries:|"fields":|error=|a=|b: |c.d=|Snapshot: |ConfState:|Entry|<e:|x|1| | | |,|"|"|\"|\\|\n|\u00|'|b'|{|}|[|]|(|)|>|:|=|…|é`, "|")
	r := rand.New(rand.NewPCG(1, 2))
	for range 30_000 {
		line := []string{"", "proposing ", `{"msg":"sending message","node":1,"raft":`, "sending message node=1 raft="}[r.IntN(4)]
		for range r.IntN(16) {
			line += pieces[r.IntN(len(pieces))]
		}
		maskInEachWay(t, line)
	}
}

func maskInEachWay(t *testing.T, line string) {
	defer func() {
		if p := recover(); p != nil {
			t.Errorf("%s: %v", line, p)
		}
	}()

	Shorten(line, readAlone, 20)
	MaskValues(line, func(_, _ string) bool { return false })

	l := Mapped{Line: line, ReadsAlike: func(other string) bool { return strings.Count(other, "node") == strings.Count(line, "node") }}
	l.Read = l.FindRead()
	l.Mask()

	if got := Mask(line); got != line && !strings.Contains(got, Hidden) {
		t.Errorf("%q became %q", line, got)
	}
}
