package payload

import (
	"regexp"
	"strings"
	"testing"
)

// In each case, the text between « and » is masked.
func TestMaskOpenraft(t *testing.T) {
	marked := regexp.MustCompile(`«[^»]*»`)
	for _, c := range []string{
		`next_request: AppendEntries: vote=<T1-N1:Q>, leader_commit=T1-N1.1, entries=[T1-N1.2:normal:«put k»]`,
		`push command: AppendEntries: vote: <T1-N1:Q>, entries: [T1-N1.2:normal:«Set{k:a, v:[b], n:4111}»]`,
		`AppendEntries: [1-2:normal:«4111»,1-3:blank,1-4:normal:«a,b»,..,1-9:normal:«c»]`,
		`prev:None, entries:[T1-N1.2:normal:«a]»], my_vote: <T1-N1:Q>, my_last_log_id: T1-N1.1`,
		`entries=[T1-N1.2:normal:«a»,T1-N1.3:membership:{voters:[{1:Node { addr: "n1" }}], learners:[]},T1-N1.4:normal:«"b»]`,
		`entries=[T1-N1.2:normal:«a»,membership:{voters:[{1:()}], learners:[]}]`,
		`entries=[T1-N1.2:normal:«a] b} c), term=4 "d" [e»]`,
		`entries=[T1-N1.2:normal:«[a] and the rest is cut…»`,
		`entries=[T1-N1.2:normal:«a] unknown=tail»`,
		`span{q="a="}: entries=[T1-N1.2:normal:«Set("a") b»]`,
		`writing T1-N1.2:normal:«put k»`,
		`got Entry { log_id: 4, payload: normal:«Set { k: "a" } }»`,
		`stored payload: «Normal(Set { k: "a)" })» at=4`,
		`{"fields":{"message":"entries=[T1-N1.2:normal:«Set(\"a\")»]"},"spans":[{"id":1}]}`,
		`{"log":"entries=[T1-N1.2:normal:«a\"}»]\n","stream":"stdout"}`,
		`{"log":"{\"message\":\"entries=[T1-N1.2:normal:«\\\"a\\\"»]\",\"spans\":[]}\n","stream":"stdout"}`,
		`{"message":"entries=[T1-N1.2:normal:«cut \"a…»`,
		`level=debug msg="entries=[T1-N1.2:normal:«\"a\"»]" id=1`,
		`about to apply entries=[T2-N1-8:normal,T2-N1-9:normal]`,
		`disk state normal: 4 entries`,
	} {
		line, want := strings.NewReplacer("«", "", "»", "").Replace(c), marked.ReplaceAllString(c, Hidden)
		if got := Mask(line); got != want || Mask(got) != got {
			t.Errorf("got  %s\nthen %s\nwant %s", got, Mask(got), want)
		}
	}
}

// A digest splits a line into values after only this step.
func TestMaskFieldsMasksOpenraft(t *testing.T) {
	if got := MaskFields("\x1b[2mentries\x1b[0m=[T1-N1.2:normal:put k]", readAlone); got != "entries=[T1-N1.2:normal:***]" {
		t.Errorf("got %q", got)
	}
}
