package journal

import (
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

func TestMayRefuse(t *testing.T) {
	for _, c := range []struct {
		found []string
		reply string
		want  bool
	}{
		{[]string{`{"success":true}`}, `{"success":false,"error":"not the leader"}`, true},
		{[]string{`{"code":0}`, `{"code":0}`}, `{"code":1}`, true},
		{[]string{`{"status":200}`, `{"status":200}`}, `{"status":503}`, true},
		{[]string{"17", "18"}, "-1", true},
		{[]string{"", ""}, "ask node 2", true},
		{[]string{"已写入", "已写入"}, "不是领导者", true},
		{[]string{`{"error":""}`, `{"error":""}`, `{"error":"timeout"}`}, `{"error":"timeout"}`, true},

		{[]string{"OK", "OK"}, "", false},
		{nil, "not the leader", false},
		{[]string{`{"index":7,"term":1,"error":null}`, `{"index":8,"term":1,"error":null}`}, `{"index":404,"term":2,"error":null}`, false},
		{[]string{"OK k1ab101 at 2025-01-01T10:00:00Z", "OK k1ab102 at 2025-01-01T10:00:01Z"}, "OK k1ab109 at 2025-01-01T10:00:02Z", false},
		{[]string{"stored by east", "stored by east", "stored by west"}, "stored by west", false},
		{[]string{"id=qwe", "id=rty"}, "id=uio", false},
	} {
		found := Successes{}
		for _, text := range c.found {
			found[NewReply(text)]++
		}
		if got := found.MayRefuse(NewReply(c.reply)); got != c.want {
			t.Errorf("%q beside %q: got %v", c.reply, c.found, got)
		}
	}
}

func TestRefusedPutIsNoStaleRead(t *testing.T) {
	for reply, want := range map[string]model.StressOutcome{"OK": model.StressNonlinearizable, "not the leader": model.StressUnfinished} {
		s := newScript()
		first := s.call(Put, 101, 0)
		first.Reply, first.Output = 1, "OK"
		second := s.call(Put, 102, 0)
		second.Reply, second.Output = 2, reply
		s.call(Got, 101, 0)

		if got := s.read(t).Run.Outcome; got != want {
			t.Errorf("%s: got %s, want %s", reply, got, want)
		}
	}
}
