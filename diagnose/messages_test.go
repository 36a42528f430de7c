package diagnose_test

import (
	"testing"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/model"
)

// A report lists the messages around the start of its incident, each with its outcome.
func TestMessages(t *testing.T) {
	for name, lost := range map[string]string{"answers-lost": "MsgAppResp", "all-well": ""} {
		logs, err := diagnose.Open(t.Context(), []string{"../fixtures/" + name}, diagnose.Options{})
		if err != nil {
			t.Fatal(err)
		}
		r := logs.Judge(diagnose.Options{})
		logs.Messages(r)
		list := r.Groups[0].Messages
		if lost == "" {
			if len(list) > 0 {
				t.Errorf("%s: %d messages of a healthy run", name, len(list))
			}
			continue
		}
		before, gone := 0, 0
		for _, m := range list {
			if m.Sent != nil && *m.Sent < *r.Groups[0].Episodes[0].Start {
				before++
			}
			if m.Type == lost && m.Fate == model.LostOnWay {
				gone++
			}
		}
		if before == 0 || before > len(list)/2 || gone == 0 || len(list) > 200 {
			t.Errorf("%s: %d messages, %d from before the incident, %d lost %s", name, len(list), before, gone, lost)
		}
	}
}
