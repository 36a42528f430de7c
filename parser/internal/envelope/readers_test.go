package envelope

import (
	"bytes"
	"slices"
	"testing"

	"github.com/tidwall/gjson"

	"github.com/raftdiag/raftdiag/internal/dev/sweep"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/packtest"
)

// envelopesOf must never skip a reader that would match. Every suffix of every sample is tried, with and without a
// timestamp.
func TestEnvelopesOf(t *testing.T) {
	p := newReader()
	var lines [][]byte
	for _, sample := range packtest.SampleLines(t) {
		lines = append(lines, []byte(sample))
	}
	for _, s := range slices.Concat(packtest.CollectorSamples(t), packtest.LoggerSamples(t)) {
		lines = append(lines, []byte(s.Line))
	}
	for _, line := range sweep.Every(20, lines) {
		for from := range line {
			msg := bytes.TrimSpace(line[from:])
			if len(msg) == 0 {
				continue
			}
			for stamped, time := range []model.Stamp{model.NoStamp, 1} {
				for i, e := range envelopeReaders {
					if envelopesOf[stamped][msg[0]]&(1<<i) != 0 {
						continue
					}
					r := Record{Msg: bytes.Clone(msg), Time: time}
					if e.read(p, &r) {
						t.Errorf("%s %d reads %s", e.name, i, msg)
					}
				}
			}
		}
	}
}

// ParseMembers must agree with gjson on every object that it accepts.
func FuzzJSONMembers(f *testing.F) {
	for _, s := range []string{
		`{"time":"2024-05-06T10:11:12Z","level":"INFO","msg":"http request","status":200,"ok":true,"none":null}`,
		`{ "msg" : "a \"quoted\" word" , "n" : -1.5e3, "list":[1,{"a":[]}], "o":{} }`,
		`{"é":"ü","msg":"b\u0041"}`, `{"a\u0041":1}`, `{}`, `{"a":01}`, `{"a":1}x`, `{"a":1,}`, `{"a" 1}`, "{\"a\":\"\x01\"}",
	} {
		f.Add([]byte(s))
	}
	f.Fuzz(func(t *testing.T, s []byte) {
		type pair struct{ key, value string }
		var got, want []pair
		members, ok := newReader().ParseMembers(s)
		if !ok {
			return
		}
		for _, m := range members {
			v := WithNumber(&m.Value)
			got = append(got, pair{m.Key, v.Type.String() + v.String()})
		}
		if !gjson.ValidBytes(s) {
			t.Fatalf("%q is not valid", s)
		}
		gjson.ParseBytes(s).ForEach(func(k, v gjson.Result) bool {
			want = append(want, pair{k.String(), v.Type.String() + v.String()})
			return true
		})
		if len(got) != len(want) {
			t.Fatalf("%q: %v, want %v", s, got, want)
		}
		for i := range got {
			if got[i] != want[i] {
				t.Fatalf("%q: %v, want %v", s, got[i], want[i])
			}
		}
	})
}
