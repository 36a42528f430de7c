package parser

import (
	"testing"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/item"
)

// Events that other tools have re-encoded are parsed if they are unambiguous.
func TestRespeltEvents(t *testing.T) {
	const plain = `{"time":"2026-03-04T05:06:07.5Z","node":"3","group":"stock","kind":"sent","type":"MsgAppResp","from":"3","to":"2","term":5,"index":70,"reject":true,"source":"b.log","line":12}`
	read := func(line string) (model.Event, item.Outcome) {
		it := item.Item{}
		got := newReader().readLine([]byte(line), &it)
		return it.Event, got
	}
	want, got := read(plain)
	if got != item.Raft || want.Term != 5 || !want.Reject {
		t.Fatalf("the event itself: %v", want)
	}
	for name, line := range map[string]string{
		"text":     `{"time":"2026-03-04T05:06:07.5Z","node":"3","group":"stock","kind":"sent","type":"MsgAppResp","from":"3","to":"2","term":"5","index":"70","reject":"true","source":"b.log","line":"12"}`,
		"floats":   `{"time":"2026-03-04T05:06:07.5Z","node":3.0,"group":"stock","kind":"sent","type":"MsgAppResp","from":3.0,"to":2.0,"term":5.0,"index":70.0,"reject":true,"source":"b.log","line":12.0}`,
		"date":     `{"time":"2026/03/04 05:06:07.5","node":"3","group":"stock","kind":"sent","type":"MsgAppResp","from":"3","to":"2","term":5,"index":70,"reject":true,"source":"b.log","line":12}`,
		"zone":     `{"time":"2026-03-04T06:06:07.5+0100","node":"3","group":"stock","kind":"sent","type":"MsgAppResp","from":"3","to":"2","term":5,"index":70,"reject":true,"source":"b.log","line":12}`,
		"capitals": `{"Line":12,"Source":"b.log","Reject":true,"Index":70,"Term":5,"To":"2","From":"3","Type":"MsgAppResp","Kind":"sent","Group":"stock","Node":"3","Time":"2026-03-04T05:06:07.5Z"}`,
		"names":    `{"time":"2026-03-04T05:06:07.5Z","node":"3","group":"stock","kind":" SENT ","type":"msgappresp","from":"3","to":"2","term":5,"index":70,"reject":true,"source":"b.log","line":12}`,
		"wide":     `{"time":"2026-03-04T05:06:07.5Z","node":"３","group":"stock","kind":"ｓｅｎｔ","type":"MsgAppResp","from":"3","to":"2","term":"５","index":"70","reject":true,"source":"b.log","line":12}`,
		"exponent": `{"time":"2026-03-04T05:06:07.5Z","node":"3","group":"stock","kind":"sent","type":"MsgAppResp","from":"3E+00","to":2e0,"term":"5E+00","index":7.0e1,"reject":true,"source":"b.log","line":12}`,
		"comma":    `{"time":"2026-03-04T05:06:07.5Z","node":"3","group":"stock","kind":"sent","type":"MsgAppResp","from":"3","to":"2","term":5,"index":70,"reject":true,"source":"b.log","line":12,}`,
	} {
		if e, got := read(line); got != item.Raft || e != want {
			t.Errorf("%s: %v, and not %v", name, e, want)
		}
	}
	for name, line := range map[string]string{
		"rounded":  `{"node":"3","kind":"state","term":1.23457e+06}`,
		"no digit": `{"node":"3","kind":"state","term":"five"}`,
		"part":     `{"node":"3","kind":"state","term":5.5}`,
		"either":   `{"node":"3","kind":"state","commit":"5,000"}`,
		"unknown":  `{"time":"2026-03-04T05:06:07.5Z","node":"3","group":"stock","kind":"sent.","term":5,"source":"b.log","line":12}`,
	} {
		if e, got := read(line); got != item.Unreadable {
			t.Errorf("%s is read as %v", name, e)
		}
	}
	if e, got := read(`{"Kind":"State","Group":"apps","Type":"Deployment","Node":"worker-1","Text":"scaled"}`); got == item.Unreadable || got == item.Raft && e.Kind == model.State {
		t.Errorf("an object of another program is an event: %v", e)
	}
}
