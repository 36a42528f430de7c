package watch

import (
	"fmt"
	"net"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// Each case is the answer of each second, as STATE[/CAUSE][*SECONDS], with a ! in front
// while the logs are silent; and the alerts, as SECOND:PREVIOUS>STATE/CAUSE.
func TestAlerts(t *testing.T) {
	for _, c := range []struct{ name, answers, want string }{
		{"nothing changes", "fine*30", "10:>fine/"},
		{"an outage and its end", "fine*12 down/a*20 recovered/a*20", "10:>fine/ 14:fine>down/a 42:down>recovered/a"},
		{"an election is no alert", "fine*12 down fine*12", "10:>fine/"},
		{"a short calm is no all-clear", "down/a*5 recovered/a*8 down/a*5", "2:>down/a"},
		{"the cause becomes clear", "down*5 down/a*5", "2:>down/ 7:down>down/a"},
		{"a cause that wavers delays nothing", "fine*12 down/a impaired/b down/b", "10:>fine/ 14:fine>down/b"},
		{"a stage of a recovery is no alert", "down/a*5 impaired/b*4 recovered/a*12", "2:>down/a 19:down>recovered/a"},
		{"a lasting improvement is one", "down/a*5 impaired/b*12", "2:>down/a 15:down>impaired/b"},
		{"silence is not fine", "fine*12 !fine*5 fine*12", "10:>fine/ 14:fine>silent/ 27:silent>fine/"},
		{"silence does not end an outage", "down/a*5 !down/a*20", "2:>down/a"},
	} {
		var alerts alerter
		var got []string
		second := int64(0)
		for word := range strings.FieldsSeq(c.answers) {
			word, times, _ := strings.Cut(word, "*")
			word, isSilent := strings.CutPrefix(word, "!")
			state, cause, _ := strings.Cut(word, "/")
			var silence *incident
			if isSilent {
				silence = &incident{}
			}
			n := 1
			_, _ = fmt.Sscan(times, &n)
			for range n {
				now := time.Unix(second, 0)
				alerts.observe(&model.Answer{State: model.AnswerState(state), Cause: &cause, Headline: now.String()}, silence, now)
				if a := alerts.takeDue(now, false); a != nil {
					got = append(got, fmt.Sprintf("%d:%s>%s/%s", a.Time.Unix(), a.Previous, a.State, causeOf(a.Answer)))
				}
				second++
			}
		}
		if got := strings.Join(got, " "); got != c.want {
			t.Errorf("%s: got %s, want %s", c.name, got, c.want)
		}
	}
}

func TestMetrics(t *testing.T) {
	s := newServer(&net.TCPAddr{IP: net.IPv4(127, 0, 0, 1), Port: 8080}, "127.0.0.1")
	cause := "node-down"
	down := &Alert{State: model.Down, Answer: &model.Answer{Cause: &cause, Certainty: model.Proven, Scope: model.ClusterScope, Group: "a\"b\\\n\x1b\a\xff", CauseNodes: []string{"m1", "m2"}}}
	fine := &Alert{State: model.Fine, Answer: &model.Answer{}}
	for _, c := range []struct {
		update      Update
		state, want string
	}{
		{Update{}, "", "raftdiag_answer_changes_total 0\n"},
		{Update{Alert: down}, "down", `raftdiag_answer_info{cause="node-down",certainty="proven",scope="cluster",group="a\"b\\\n` + "\uFFFD\uFFFD\uFFFD" + `",nodes="m1,m2"} 1` + "\n"},
		{Update{Newest: time.Unix(1_800_000_000, 0)}, "down", "raftdiag_last_line_timestamp_seconds 1800000000\n"},
		{Update{Alert: fine}, "fine", "raftdiag_answer_changes_total 2\n"},
		{Update{Final: true}, "silent", "# TYPE raftdiag_state gauge\n"},
	} {
		s.Show(c.update)
		w := httptest.NewRecorder()
		s.ServeHTTP(w, httptest.NewRequest("GET", "http://127.0.0.1:8080/metrics", nil))
		state := ""
		for line := range strings.Lines(w.Body.String()) {
			if rest, ok := strings.CutPrefix(line, `raftdiag_state{state="`); ok && strings.HasSuffix(rest, " 1\n") {
				state += strings.TrimSuffix(rest, "\"} 1\n")
			}
		}
		if state != c.state || !strings.Contains(w.Body.String(), c.want) || !strings.Contains(w.Header().Get("Content-Type"), "version=0.0.4") {
			t.Errorf("want the state %q and %q, got\n%s", c.state, c.want, w.Body)
		}
	}
}
