package redact

import (
	"encoding/json"
	"reflect"
	"regexp"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/hypotheses"
	"github.com/raftdiag/raftdiag/hypotheses/remedies"
	"github.com/raftdiag/raftdiag/model"
)

// lines marks the text to redact with brackets. Everything else must be kept.
var lines = []string{
	`Nov 25 17:07:30 ⟦db-prod-7⟧ etcd[812]: {"level":"info","msg":"starting","name":"⟦db-prod-7⟧","data-dir":"/home/⟦alice⟧/⟦acme-data⟧/member/snap","initial-cluster":"⟦db-prod-7⟧=https://⟦db-prod-7.acme.internal⟧:2380,⟦db-prod-9⟧=https://[⟦fd00:12::9⟧]:2380","initial-cluster-token":"⟦acme-west⟧"}`,
	`{"caller":"v3@v3.6.0/raft.go:897","msg":"⟦39334db5959f5752⟧ became follower at term 2"}`,
	`{"msg":"apply request took too long","took":"1.8s","request":"header:<ID:⟦4121958436275483474⟧ username:\"⟦bob⟧\" > put:<key:\"⟦/registry/secrets/bob⟧\" value_size:9>","term":2}`,
	`raft.node: lost leader at 2026-11-25T17:07:30.123456789Z, 1764090450799798000 ns, index 1841 [logterm: 2, index: 173, vote: 0]`,
	`1/2 EntryNormal "⟦SET balance:4711 = 12⟧" 1/3 EntryNormal "⟦say \"hi\"⟧" end`,
	`INFO raft_rs: entry { term: 2, data: [⟦104, 105, 32⟧], index: 7 }`,
	`[INFO]  raft: entering leader state: leader="Node at ⟦10.20.30.40⟧:8300 [Leader]" id=⟦0f3ba1c2-5d6e-4f70-8a9b-0c1d2e3f4a5b⟧`,
	`dial tcp ⟦10.20.30.41⟧:2380: connect: connection refused; lookup ⟦ip-10-0-3-17.ec2.internal⟧: no such host`,
	`mail to ⟦carol@acme.com⟧ about C:\Users\⟦dave⟧\logs, token=⟦s3cr3t⟧ key=⟦user:4711⟧ at 100 MiB/s and/or v1.2.3.4`,
	`see https://etcd.io/docs/v3.6/op-guide/failures/ and go.etcd.io/raft/v3, path /var/lib/etcd/member/wal/0000000000000001-00000000000000a1.wal`,
	`Host = "⟦ZEUS⟧", hostname=⟦hera⟧ and ⟦hera⟧ again`,
	`GET https://⟦ops:pw9⟧@⟦pay.acme.io⟧:443/v1/⟦tenants⟧?⟦token=abc⟧`,
	`clone https://⟦bot:pw9⟧@github.com/x failed, ETCD_ROOT_PASSWORD=⟦hunter2⟧ --token ⟦opensesame⟧`,
	`members={1: BasicNode { addr: "⟦quagga⟧:9000" }, 2: Node { rpc_addr: "⟦okapi⟧" }} address=⟦tapir⟧ bad address: missing port`,
	`dial tcp ⟦ibex⟧:2380: connect: connection refused, "node":"18446744073709486080"`,
	`dial tcp: lookup ⟦billing⟧ on ⟦10.0.0.53⟧:53: no such host; x509: certificate is valid for ⟦payroll⟧, *.⟦acme.zone⟧, localhost, not ⟦ledger.acme⟧`,
}

// Identifying text is replaced, equal words get equal pseudonyms, and everything else is kept.
func TestText(t *testing.T) {
	r := New("a key")
	var in []string
	for _, l := range lines {
		in = append(in, strings.NewReplacer("⟦", "", "⟧", "").Replace(l))
		r.Learn(in[len(in)-1])
	}
	mark := regexp.MustCompile(`⟦[^⟧]*⟧`)
	for i, l := range lines {
		got := r.Text(in[i])
		var want strings.Builder
		for k, part := range mark.Split(l, -1) {
			if k > 0 {
				want.WriteString(`(.+?)`)
			}
			want.WriteString(regexp.QuoteMeta(part))
		}
		if !regexp.MustCompile(`^` + want.String() + `$`).MatchString(got) {
			t.Errorf("more was changed than should be:\n%s\n%s", l, got)
		}
		for _, secret := range mark.FindAllString(l, -1) {
			secret = strings.Trim(secret, "⟦⟧")
			if strings.Contains(got, secret) {
				t.Errorf("%s is left:\n%s", secret, got)
			}
		}
	}
	if a, b := New("a key"), New(""); a.Text("10.1.2.3") != r.Text("10.1.2.3") || b.Text("39334db5959f5752") == r.Text("39334db5959f5752") {
		t.Error("pseudonyms do not depend on the key alone")
	}
}

// An ID gets the same pseudonym in hexadecimal and in decimal, and so does a host with and without its domain.
func TestConsistent(t *testing.T) {
	r := New("a key")
	r.Learn("peer https://db-7.acme.internal:2380")
	for _, c := range []struct{ text, pattern string }{
		{"8e9e05c52164694d 10276657743932975437", ""},
		{"db-7 db-7.acme.internal", `^(node-[a-z]+-7) (node-[a-z]+-7)\.[a-z]+\.example$`},
		{"db-7=10.0.0.1 ip-10-0-0-1", `= *(.*) ip-(.*)$`},
	} {
		got := r.Text(c.text)
		if c.pattern == "" {
			hex, dec, _ := strings.Cut(got, " ")
			if again := New("a key").Text("8e9e05c52164694d"); again != hex || r.Text("10276657743932975437") != dec || dec == "10276657743932975437" {
				t.Errorf("%s: %s", c.text, got)
			}
			continue
		}
		m := regexp.MustCompile(c.pattern).FindStringSubmatch(got)
		if m == nil || m[1] != strings.ReplaceAll(m[2], "-", ".") && m[1] != m[2] {
			t.Errorf("%s: %s", c.text, got)
		}
	}
}

// A pod that is named after its system does not identify the cluster.
func TestSystemNamesStay(t *testing.T) {
	for _, s := range model.Systems() {
		if !isOrdinary(string(s.System)) {
			t.Errorf("%s would be redacted", s.System)
		}
	}
}

// The remedies, which are raftdiag's own words, stay as they are.
func TestRemediesStay(t *testing.T) {
	r := New("a key")
	r.Learn("host=db7 https://db7.acme.internal:2380")
	texts := 0
	for _, d := range hypotheses.Catalogue() {
		for _, s := range model.Systems() {
			for _, x := range new(remedies.Advisor).For(d.Name, remedies.Cluster{System: s.System, Voters: 3}) {
				texts++
				if got := Copy(r, &x); !reflect.DeepEqual(*got, x) {
					t.Errorf("%+v\nbecame %+v", x, *got)
				}
			}
		}
	}
	if texts == 0 {
		t.Error("there are no remedies")
	}
}

// Text that is recognised by its shape is redacted in any context.
func FuzzText(f *testing.F) {
	for i, l := range lines {
		f.Add(l, lines[len(lines)-1-i])
	}
	f.Add(`{"msg":"cut off in a quo`, `te\"","key":"`)
	f.Add("data=[1, 2", "3]")
	secrets := []string{"10.11.12.13", "fd00:12::9", "39334db5959f5752", "10276657743932975437", "0f3ba1c2-5d6e-4f70-8a9b-0c1d2e3f4a5b", "carol@acme.com", "db-7.acme.internal", "https://pay:8443"}
	f.Fuzz(func(t *testing.T, before, after string) {
		for _, secret := range secrets {
			s := before + " " + secret + " " + after
			r := New("a key")
			r.Learn(s)
			if got := r.Text(s); strings.Count(got, secret) > strings.Count(before+after, secret) {
				t.Errorf("%q is left of %q: %q", secret, s, got)
			}
			_ = r.Path(s)
		}
	})
}

// An answer loses its names, also those in its commands. The command of a remedy keeps its paths.
func TestAnswerIsRedacted(t *testing.T) {
	const probe = "etcdctl --cert /etc/kubernetes/pki/etcd/healthcheck-client.crt endpoint status"
	cause, on := "disk-full", "billing-7"
	a := &model.Answer{State: model.Down, Nodes: []string{on}, Cause: &cause, Headline: "billing-7 at 10.4.2.9 is not running.",
		Steps: []model.AnswerStep{{Says: "Free space on billing-7.", On: &on, Run: []string{"df -h /srv/acme/etcd", "dig db.acme.com", probe}}}}
	rep := &model.Report{Answer: a, Groups: []model.Group{{Answer: a, ToDecide: &model.Question{Run: probe}}}}
	r := New("key")
	r.LearnReport(rep)
	got := Copy(r, rep)
	text, err := json.Marshal(got)
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{"billing", "10.4.2.9", "acme"} {
		if strings.Contains(string(text), name) {
			t.Errorf("%s stays in %s", name, text)
		}
	}
	if *got.Answer.Cause != cause || got.Answer.Steps[0].Run[2] != probe {
		t.Errorf("raftdiag's own words changed in %s", text)
	}
}

// A trace identifies a node by its name and by the hash of that name, and both change together.
func TestHashFollowsName(t *testing.T) {
	for _, name := range []string{"quagga", "db-7.acme.internal:8300", "10.1.2.3:8300", "a"} {
		r := New("a key")
		r.Tap(func(*model.Event) {})(&model.Event{Node: model.HashName(name), Writer: name})
		r.LearnNode("4000000001")

		if got, want := r.Text(model.HashName(name).String()), model.HashName(r.Text(name)).String(); got != want {
			t.Errorf("the hash of %s becomes %s, but that of its pseudonym is %s", name, got, want)
		}
		if got := r.Text("[4000000001]"); got == "[4000000001]" || !json.Valid([]byte(got)) {
			t.Errorf("an ID without a name becomes %s", got)
		}
	}
}

// A traced error loses what it quotes, however a report shows it, and keeps the words of its class.
func TestTracedErrors(t *testing.T) {
	for _, c := range []struct{ text, kept string }{
		{"value hunter2 is too large", "is too large"},
		{`cannot decode "SET hunter2 <12>": unexpected end of JSON input`, "unexpected end of JSON input"},
		{`apply {"user": "hunter2"}: no space left on device`, "no space left on device"},
		{"restore: bad bytes [104 117 110] after 1.5s, hunter2", "bad bytes [0] after 1.5s"},
	} {
		call, _ := json.Marshal(map[string]string{"op": "return", "error": c.text})
		r := New("a key")
		r.TapCall(&model.Event{Kind: model.Called, Trace: model.EventTrace{Call: new(string(call))}})

		cut := c.text[:strings.Index(c.text, "hunter2")+len("hunter")] + "…"
		for _, text := range []string{"Node 1 got an error: " + c.text + ".", string(call), cut} {
			got := r.Text(text)
			if strings.Contains(got, "hunter") || text != cut && !strings.Contains(got, c.kept) || json.Valid([]byte(text)) != json.Valid([]byte(got)) {
				t.Errorf("%s becomes %s", text, got)
			}
		}
	}
}

func TestNumbersInTracedErrors(t *testing.T) {
	for _, c := range []struct{ text, hidden, kept string }{
		{"call (555) 010-0199 is too long", "0199", "is too long"},
		{"value 55 50 10 01 99 is invalid", "01 99", "is invalid"},
		{"cannot write 73914 at index 1200", "73914", "at index 1200"},
		{"pin:7391 failed after 250.5ms and 4096 bytes", "7391", "after 250.5ms and 4096 bytes"},
		{"write 7391: dial tcp 10.1.2.3:8300: connection refused", "7391", ":8300: connection refused"},
	} {
		call, _ := json.Marshal(map[string]string{"op": "return", "error": c.text})
		r := New("a key")
		r.TapCall(&model.Event{Kind: model.Called, Trace: model.EventTrace{Call: new(string(call))}})

		if got := r.Text(string(call)); strings.Contains(got, c.hidden) || !strings.Contains(got, c.kept) {
			t.Errorf("%s becomes %s", call, got)
		}
	}
}

func TestAddressInPath(t *testing.T) {
	r := New("a key")
	for _, text := range []string{"no handshake with /10.4.5.1 (closed)", "open /var/log/etcd-10.4.5.1.log"} {
		if got := r.Text(text); !strings.Contains(got, r.Text("10.4.5.1")) || strings.Contains(got, "4.5.1") {
			t.Errorf("%s becomes %s", text, got)
		}
	}
}
