package calltrace

import (
	"bufio"
	"compress/gzip"
	"os"
	"path/filepath"
	"reflect"
	"strconv"
	"strings"
	"testing"

	"github.com/tidwall/gjson"

	"github.com/raftdiag/raftdiag/model"
)

// wellFormed has every key, and the spellings that a tracer or another tool may choose.
var wellFormed = []string{
	`{"pid":7,"instance":1,"op":"new","library":"raft-rs","program":"kv","thread":"a::b","test":"b","applied":3,"last":4,"last_term":2,` +
		`"election_tick":99999999999,"async":true,"first":1,"conf":[[1,2],[3],[4]],"state":["Follower",1,2,3,4,5,6,7,8,9]}`,
	`{"op":"ready","number":3,"late":true,"messages":[["MsgApp",1,2,3,4,5,6,7,true,8,9,[[1,2,1,18446744073709551615,4]],null],` +
		`[7,1,2,3,0,0,0,0,false,0,0,[],[5,6,[[1],[],[]],7,8]]],"persisted_messages":[["MsgForked",1,2,3,0,0,0,0,false,0,0,[],[5,6,[[],[],[]]]]],` +
		`"entries":[[1,2,0,3,4],[2,2,0,0,0]],"committed_entries":[[1,2,0,3,4]],"read_states":[1,2],"hard_state":[1,2,3],` +
		`"snapshot":[5,6,[[1],[2],[3]],7,8],"progress":[[1,2,3,"Probe",true],[2,2,3,"Forked",false]]}`,
	`{"op":"advance","stored_for":3,"stored_log":[1,2,3],"stored_hard_state":[1,2,3],"stored_conf":[[1],[],[]],"panic":"a\n\"b\" \u00e9\\"}`,
	`{"op":"take","method":"take_messages","part":"messages","light":true,"polls":5,"peer":2,"failed":true,"panicking":true,"error":"]},"}`,
	`{"op":"overdue","waited_ms":1500,"goroutine":7,"stacks":"goroutine 7 [select]:\n","polling":true,"partial":true}`,
	`{"op":"start","name":"a","address":"b:1","servers":[{"id":1,"name":"a","address":"b:1"}],"index":1,"command":2,"term":3,` +
		`"role":"Leader","size":4,"anonymous":true,"teardown":true}`,
	`{"of":1,"op":"followed","sites":["forward 1 2 f a.go:3","exit 1 0 f a.go:4"],"errors":[{"site":"error 1 0 f a.go:5","content":"EOF"}],` +
		`"headers":[["MsgApp",1,2,3,4,5,6,true,7,8,9]],"commands":[1,2],"stepped":"MsgApp","inbound":true,"shared":true}`,
	`{"of":1,"op":"followed","unidentified":3,"sites":["take 1 0 f a.go:4"]}`,
	`{"of":1,"op":"probed","unread":"Snapshot ReadStates"}`,
	`{"of":1,"op":"apply_error","commands":[4],"errors":[{"content":"no such key"}]}`,
	`{"of":1,"op":"followed","sites":["malformed"]}`, // it is dropped, and is no gap
	` { "op" : "step" , "message" : [ "MsgApp" , 1, 2, 3, 4, 5, 6, 7, false, 8, 9, [ [ 1, 2, 0, 3, 4 ] ], null ] , "error" : null } `,
	`{"\u006fp":"tick","later":{"a":["}",{"op":"x"}]},"state":["Forked",1,2,3,4,5,6,7,8,9,"later",[1]],"hard_state":[1,2,3,4],"method":5}`,
}

var malformed = []string{
	`{}`,
	`{"op":7}`,
	`{"op":"step"}`,
	`{"op":"tick","pid":"7"}`,
	`{"op":"tick","number":-1}`,
	`{"op":"tick","late":1}`,
	`{"op":"tick","state":["Follower",1],"number":2}`,
	`{"op":"ready","entries":[[1,2,0,3,4,5]]}`,
	`{"op":"ready","entries":[1]}`,
	`{"op":"ready","snapshot":[1,2,[[],[],[]],3]}`,
	`{"op":"new","conf":[[1],[]]}`,
}

func TestDecode(t *testing.T) {
	c := newComparison()
	for _, text := range wellFormed {
		if !c.compare(t, text) {
			t.Errorf("malformed: %s", text)
		}
		for end := range strings.LastIndexByte(text, '}') {
			if c.decoder.decode(text[:end]) != nil {
				t.Errorf("well-formed though truncated: %s", text[:end])
			}
		}
	}

	for _, text := range malformed {
		if c.compare(t, text) {
			t.Errorf("well-formed: %s", text)
		}
	}
}

func TestDecodeRecordings(t *testing.T) {
	const mostLines = 200 // of each; the later ones repeat them

	paths, _ := filepath.Glob("../../dev/calls/testdata/traces/*/*/trace.log.gz") // the pattern is valid
	c := newComparison()
	calls := 0
	for _, path := range paths {
		for _, line := range readLines(t, path, mostLines) {
			if text := gjson.Get(line, "call").Raw; text != "" && c.compare(t, text) {
				calls++
			}
		}
	}
	if calls < 1000 {
		t.Errorf("only %d calls were compared", calls)
	}
}

func readLines(t *testing.T, path string, most int) (all []string) {
	f, err := os.Open(path)
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()

	text, err := gzip.NewReader(f)
	if err != nil {
		t.Fatal(err)
	}
	for lines := bufio.NewScanner(text); len(all) < most && lines.Scan(); {
		all = append(all, lines.Text())
	}
	return all
}

func FuzzDecode(f *testing.F) {
	for _, text := range append(wellFormed, malformed...) {
		f.Add(text)
	}

	f.Fuzz(func(t *testing.T, text string) {
		c := newComparison()
		c.decoder.decode(text) // no text may cause a panic, or affect the next

		if v := gjson.Parse(text); gjson.Valid(text) && v.IsObject() && !hasInexactNumber(v) {
			c.compare(t, text)
		}
	})
}

// hasInexactNumber finds the numbers of which the decoder reads only a part. No tracer writes one.
func hasInexactNumber(v gjson.Result) (found bool) {
	if v.Type == gjson.JSON {
		v.ForEach(func(_, item gjson.Result) bool {
			found = hasInexactNumber(item)
			return !found
		})
		return found
	}
	_, err := strconv.ParseUint(strings.TrimPrefix(v.Raw, "-"), 10, 64)
	return v.Type == gjson.Number && err != nil
}

// A comparison checks the way of a call through the decoder, the packer and the unpacker against a plain and slow reference.
type comparison struct {
	dictionary dictionary
	decoder    decoder
}

func newComparison() *comparison {
	c := &comparison{}
	c.decoder.findSite = c.dictionary.findSite
	return c
}

// compare reports whether a text is well-formed.
func (c *comparison) compare(t *testing.T, text string) bool {
	t.Helper()

	want := c.decodeSlowly(text)
	decoded := c.decoder.decode(text)
	if (decoded == nil) != (want == nil) {
		t.Fatalf("%s\ngot  %+v\nwant %+v", text, decoded, want)
	}
	if want == nil {
		return false
	}

	out := packer{dictionary: &c.dictionary}
	out.call(decoded, 0)
	in := unpacker{dictionary: &c.dictionary, data: out.data, room: &room{}}
	got := &Call{pid: decoded.pid} // its process keeps that
	in.call(got, 0)

	if !reflect.DeepEqual(got, want) || !in.isAtEnd() {
		t.Fatalf("%s\ngot  %+v\nwant %+v", text, got, want)
	}
	return true
}

func (c *comparison) decodeSlowly(text string) *Call {
	var (
		call    = Call{Arguments: &Arguments{}, Work: &Work{}, Stored: &Stored{}, Details: &Details{}, Trouble: &Trouble{}}
		boot    Boot
		tick    uint64
		others  = map[string]gjson.Result{}
		isValid = true
	)
	targets := map[string]any{
		"pid": &call.pid, "instance": &call.instance, "op": &call.Op, "method": &call.Method, "error": &call.Error, "panic": &call.Panic,
		"late": &call.isLate, "state": &call.State, "conf": &call.Conf, "message": &call.Message, "polls": &call.Polls, "peer": &call.Peer,
		"failed": &call.HasFailed, "panicking": &call.IsPanicking, "number": &call.Number, "light": &call.IsLight, "part": &call.Part,
		"messages": &call.Messages, "persisted_messages": &call.PersistedMessages, "entries": &call.Entries,
		"committed_entries": &call.Committed, "read_states": &call.ReadStates, "hard_state": &call.HardState, "snapshot": &call.Snapshot,
		"first": &call.First, "progress": &call.Progress, "stored_for": &call.StoredFor, "stored_log": &call.StoredLog,
		"stored_hard_state": &call.StoredHardState, "stored_conf": &call.StoredConf, "waited_ms": &call.Waited,
		"goroutine": &call.Goroutine, "stacks": &call.Stacks, "polling": &call.IsPolling, "partial": &call.IsPartial,
		"library": &boot.Library, "program": &boot.Program, "thread": &boot.Thread, "test": &boot.Test, "applied": &boot.Applied,
		"last": &boot.Last, "last_term": &boot.LastTerm, "election_tick": &tick, "async": &boot.IsAsync,
		"name": &call.Name, "address": &call.Address, "index": &call.Index, "command": &call.Command, "term": &call.Term,
		"size": &call.Size, "anonymous": &call.IsAnonymous, "teardown": &call.isTeardown,
	}

	gjson.Parse(text).ForEach(func(key, v gjson.Result) bool {
		switch {
		case v.Type == gjson.Null:
		case key.Str == "servers":
			for _, s := range v.Array() {
				call.Servers = append(call.Servers, Server{model.NodeID(s.Get("id").Uint()), s.Get("name").Str, s.Get("address").Str})
			}
		case targets[key.Str] != nil:
			isValid = readValue(v, targets[key.Str])
		default:
			others[key.Str] = v
		}
		return isValid
	})
	if !isValid || call.Op == "" || call.Op.hasMessage() && call.Message == nil {
		return nil
	}

	call.Role, _ = model.RoleByName(others["role"].Str)
	call.Waited *= 1e6
	if call.State != nil {
		call.state = *call.State
	}
	if call.Op == New {
		boot.ElectionTick = int(min(tick, 1<<24))
		call.Boot = &boot
	}
	if call.Op.isRecord() {
		call.record = c.decodeRecordSlowly(call.Op, others)
	}
	return &call
}

func (c *comparison) decodeRecordSlowly(op Op, v map[string]gjson.Result) *Record {
	r := &Record{instance: v["of"].Uint(), Stepped: v["stepped"].Str, IsInbound: v["inbound"].Bool(), IsShared: v["shared"].Bool()}
	r.Unidentified = v["unidentified"].Uint()
	r.Unread = append(r.Unread, strings.Fields(v["unread"].Str)...)

	var sites []string
	for key, target := range map[string]any{"sites": &sites, "headers": &r.Headers, "commands": &r.Commands} {
		if v[key].Exists() && !readValue(v[key], target) {
			return nil
		}
	}

	isValid := true
	findSite := func(text string) *Site {
		s := c.dictionary.findSite(text)
		isValid = isValid && s != nil
		return s
	}
	for _, text := range sites {
		r.Sites = append(r.Sites, findSite(text))
	}
	for _, e := range v["errors"].Array() {
		own := OwnError{Text: e.Get("content").Str}
		if op == Followed {
			own.Site = findSite(e.Get("site").Str)
		}
		r.Errors = append(r.Errors, own)
	}

	if !isValid {
		return nil
	}
	return r
}

// readValue stores v where target points, and reports whether it has the right form.
func readValue(v gjson.Result, target any) bool {
	items := v.Array()
	tuple := func(targets ...any) bool {
		for i, target := range targets {
			if !v.IsArray() || i == len(items) || !readValue(items[i], target) {
				return false
			}
		}
		return true
	}
	exactTuple := func(targets ...any) bool { return len(items) == len(targets) && tuple(targets...) }

	switch t := target.(type) {
	case *model.Role:
		*t, _ = model.RoleByName(v.Str)
		return v.Type == gjson.String
	case *model.ProgressState:
		*t, _ = model.ProgressStateByName(v.Str)
		return v.Type == gjson.String
	case *model.MessageType:
		*t = messageType(v.Str)
		return v.Type == gjson.String
	case *State:
		return tuple(&t.Role, &t.Term, &t.Vote, &t.Lead, &t.Commit, &t.Applied, &t.Persisted, &t.Last, &t.Unstable, &t.Queued)
	case *HardState:
		return tuple(&t.Term, &t.Vote, &t.Commit)
	case *StoredLog:
		return tuple(&t.First, &t.Last, &t.Term)
	case *Conf:
		return exactTuple(&t.Voters, &t.Learners, &t.Outgoing)
	case *Entry:
		return exactTuple(&t.Index, &t.Term, &t.Type, &t.Data, &t.Context)
	case *Snapshot:
		return exactTuple(&t.Index, &t.Term, &t.Conf) || exactTuple(&t.Index, &t.Term, &t.Conf, &t.Size, &t.Data)
	case *model.Progress:
		return exactTuple(&t.Peer, &t.Match, &t.Next, &t.State, &t.Paused)
	case *Header:
		return exactTuple(&t.Type, &t.From, &t.To, &t.Term, &t.LogTerm, &t.Index, &t.Commit, &t.Reject, &t.Hint, &t.Entries, &t.Data)
	case *Message:
		isValid := exactTuple(&t.Name, &t.From, &t.To, &t.Term, &t.LogTerm, &t.Index, &t.Commit, &t.CommitTerm, &t.Reject, &t.Hint,
			&t.Context, &t.Log, &t.Metadata)
		if isValid && items[0].Type != gjson.String {
			var number uint8
			isValid = readValue(items[0], &number)
			t.Name = model.MessageType(number).String()
		}
		t.Type = messageType(t.Name)
		t.Entries = uint64(len(t.Log))
		t.Key = t.hashFields()
		return isValid
	}
	return readByKind(v, reflect.ValueOf(target).Elem())
}

func readByKind(v gjson.Result, target reflect.Value) bool {
	target.SetZero()
	switch target.Kind() {
	case reflect.String:
		target.SetString(v.Str)
		return true
	case reflect.Bool:
		target.SetBool(v.Bool())
		return v.IsBool()
	case reflect.Pointer:
		if v.Type == gjson.Null {
			return true
		}
		target.Set(reflect.New(target.Type().Elem()))
		return readValue(v, target.Interface())
	case reflect.Slice:
		for _, item := range v.Array() {
			next := reflect.New(target.Type().Elem())
			if !readValue(item, next.Interface()) {
				return false
			}
			target.Set(reflect.Append(target, next.Elem()))
		}
		return v.IsArray()
	}

	n, err := strconv.ParseUint(v.Raw, 10, 64)
	target.Set(reflect.ValueOf(n).Convert(target.Type()))
	return err == nil
}

// Messages that differ in any field have different keys, apart from the data of a snapshot.
func TestKeys(t *testing.T) {
	const (
		prefix = `{"op":"step","message":`
		first  = `[7,1,1,1,1,1,1,1,false,1,1,[[1,1,1,1,1]],[1,1,[[1],[1],[1]],5,5]]`
	)
	var d decoder
	keyOf := func(message string) uint64 { return d.decode(prefix + message + "}").Message.Key }

	others := []string{strings.Replace(first, "7", "3", 1), strings.Replace(first, "false", "true", 1)}
	for i := range first {
		if first[i] == '1' {
			others = append(others, first[:i]+"2"+first[i+1:])
		}
	}

	seen := map[uint64]bool{keyOf(first): true}
	for _, message := range others {
		if seen[keyOf(message)] {
			t.Errorf("%s has the key of another message", message)
		}
		seen[keyOf(message)] = true
	}
	if keyOf(strings.Replace(first, ",5,5", "", 1)) != keyOf(first) {
		t.Error("the key depends on the data of the snapshot")
	}
}
