package redact

import (
	"reflect"
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

func TestHideCredentials(t *testing.T) {
	build := func(password string) *model.Report {
		a := &model.Answer{
			Headline:   "Writes fail with password=" + password + ".",
			Proof:      []model.Quote{{Text: "started"}, {Source: "auth=on/1.log", Text: "password=" + password}},
			Deviations: []model.Deviation{{Location: &model.Location{Source: "token := next()"}}},
		}
		return &model.Report{Answer: a, Groups: []model.Group{{Answer: a}}}
	}

	whole := build("hunter2")
	shown := ShownReport(whole)
	if !reflect.DeepEqual(shown, build("***")) || shown.Answer != shown.Groups[0].Answer {
		t.Errorf("got %+v", shown.Answer)
	}
	if !reflect.DeepEqual(whole, build("hunter2")) {
		t.Errorf("the original became %+v", whole.Answer)
	}
	if ShownReport(shown) != shown {
		t.Error("a report without credentials was copied")
	}

	names := map[int]string{1: "n1", 2: "http://bob:hunter2@n2"}
	if got := HideCredentials(names); got[1] != "n1" || got[2] != "http://***@n2" || names[2] == got[2] {
		t.Errorf("got %v from %v", got, names)
	}
}

func TestMask(t *testing.T) {
	const line = `proposal failed node=1 user=ann error="token=abc1"`
	a := &model.Answer{Proof: []model.Quote{{Text: line}, {Text: "put ann", Masked: "put ***"}, {Text: line, ShowsPayload: true}}}

	want := []string{`proposal failed node=1 user=*** error="token=***"`, "put ***", line}
	for i, q := range Mask(a).Proof {
		if q.Text != want[i] {
			t.Errorf("got  %s\nwant %s", q.Text, want[i])
		}
	}
	if a.Proof[0].Text != line {
		t.Errorf("the original became %s", a.Proof[0].Text)
	}
}

func TestRepeatHasNoMask(t *testing.T) {
	const (
		from   = "raftdiag stress --from run --steps steady"
		plain  = `raftdiag stress Procfile --write 'put "$PASSWORD"' --steps steady`
		secret = `raftdiag stress Procfile --write 'put --token='\''a b'\''' --steps steady`
	)
	for _, c := range []struct{ repeat, from, want string }{{plain, from, plain}, {secret, from, from}, {secret, "", ""}} {
		if got := HideCredentials(model.StressRun{Repeat: c.repeat, RepeatFrom: c.from}); got.Repeat != c.want {
			t.Errorf("got  %s\nwant %s", got.Repeat, c.want)
		}
	}
}

func TestRerunHasNoMask(t *testing.T) {
	for _, c := range []struct {
		runner            model.TestRunner
		name, whole, want string
	}{
		{model.Pytest, "test_put[https://bob:pw1@n1]", `pytest 'kv.py::test_put[https://bob:pw1@n1]'`, "pytest kv.py::test_put"},
		{model.Pytest, "TestToken::test_put[a]", `pytest 'kv.py::TestToken::test_put[a]'`, `pytest 'kv.py::TestToken::test_put[a]'`},
		{model.Pytest, "test_put", "with --token abc1 pytest kv.py::test_put", ""},
		{"", "TestPut/https://bob:pw1@n1", `go test -run '^TestPut$/^https:$/^$/^bob:pw1@n1$' ./...`, `go test -run '^TestPut$' ./...`},
		{model.Maven, "KvTest.put[token=abc1]", "mvn test '-Dtest=KvTest#put'", "mvn test '-Dtest=KvTest#put'"},
		{model.JUnitReport, "put (v1.2) with token=abc1", `npx jest -t '^put \(v1\.2\) with token=abc1$'`, `npx jest -t '^put \(v1\.2\) with '`},
		{model.JUnitReport, "it's token=abc1", `npx jest -t '^it'\''s token=abc1$'`, `npx jest -t '^it'\''s '`},
		{model.JUnitReport, "kv > token=abc1 works", `npx jest -t '^kv\W+token=abc1 works$'`, `npx jest -t '^kv\W+'`},
		{model.JUnitReport, "TestPut/token=abc1", `go test -run '^TestPut$/^token=abc1$' kv`, `go test -run '^TestPut$' kv`},
		{model.JUnitReport, "token=abc1", `ctest -R '^token=abc1$'`, ""},
	} {
		got := HideCredentials(model.TestRun{Runner: c.runner, Name: c.name, Rerun: c.whole})
		if again := HideCredentials(got); got.Rerun != c.want || again.Rerun != c.want {
			t.Errorf("got  %s\nthen %s\nwant %s", got.Rerun, again.Rerun, c.want)
		}
	}
}
