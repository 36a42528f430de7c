package fetch_test

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/fetch"
)

// Every line of the range arrives once and in file order, wherever a page ends, from Elasticsearch and from new and old
// OpenSearch.
func TestElasticPages(t *testing.T) {
	for _, x := range []struct {
		name      string
		open, old bool
	}{{"Elasticsearch", false, false}, {"OpenSearch 3.3", true, false}, {"OpenSearch 2", true, true}} {
		t.Run(x.name, func(t *testing.T) {
			t.Parallel()
			random := rand.New(rand.NewPCG(3, 4))
			for _, page := range []int{3, 7, 400} {
				f := &fakeElastic{query: "app:etcd", open: x.open, old: x.old, failFrom: 4}
				want := map[string][]string{}
				at := begin
				for i := range 120 {
					pod := fmt.Sprintf("etcd-%d", random.IntN(3))
					text := fmt.Sprintf("%s line %d", at.Format(time.RFC3339Nano), i)
					want[pod] = append(want[pod], text)
					f.documents = append(f.documents, fmt.Sprintf(`{"@timestamp":%q,"message":%q,"log":{"offset":%d,"file":{"path":"/x"}},"kubernetes":{"pod":{"name":%q},"namespace":"prod"}}`, at.Format(time.RFC3339Nano), text, i*100, pod))
					if random.IntN(5) == 0 {
						at = at.Add(time.Millisecond)
					}
				}
				f.documents = append(f.documents, `{"@timestamp":"2026-12-01T09:59:59.999Z","message":"before"}`, `{"@timestamp":"2026-12-01T11:00:00Z","message":"after"}`)
				random.Shuffle(len(f.documents), func(i, j int) { f.documents[i], f.documents[j] = f.documents[j], f.documents[i] })
				var got lines
				err := fetch.Elastic{Address: f.start(t), Index: "logs-*", Query: "app:etcd", Page: page}.Fetch(t.Context(), fetch.Range{Since: begin, Until: begin.Add(time.Hour)}, &got)
				if err != nil {
					t.Fatalf("pages of %d: %v", page, err)
				}
				for pod := range want {
					sameLines(t, fmt.Sprintf("pages of %d: %s", page, pod), got.of(pod), want[pod])
				}
				if len(got.all) != 120 {
					t.Errorf("pages of %d: %d lines", page, len(got.all))
				}
				if n := f.opened.Load(); n != 0 {
					t.Errorf("%d points in time were left open", n)
				}
			}
		})
	}
}

func TestElasticLogin(t *testing.T) {
	for _, source := range []fetch.Elastic{{APIKey: "an-id:quite-secret"}, {APIKey: "YW4taWQ6cXVpdGUtc2VjcmV0"}, {Username: "reader", Password: "quite-secret"}} {
		f := &fakeElastic{documents: []string{`{"@timestamp":"2026-12-01T10:00:00Z","message":"x"}`}}
		f.check = func(r *http.Request) int {
			if h := r.Header.Get("Authorization"); h != "ApiKey YW4taWQ6cXVpdGUtc2VjcmV0" && h != "Basic cmVhZGVyOnF1aXRlLXNlY3JldA==" {
				return http.StatusUnauthorized
			}
			return 0
		}
		source.Address, source.Index = f.start(t), "logs-*"
		r := fetch.Range{Since: begin, Until: begin.Add(time.Minute)}
		var got lines
		if err := source.Fetch(t.Context(), r, &got); err != nil || len(got.all) != 1 {
			t.Errorf("%d lines, error %v", len(got.all), err)
		}
		f.check = func(*http.Request) int { return http.StatusUnauthorized }
		err := source.Fetch(t.Context(), r, &got)
		if err == nil || !strings.Contains(err.Error(), "401 Unauthorized") {
			t.Fatalf("error %v", err)
		}
		for _, secret := range []string{"quite-secret", "cXVpdGUtc2VjcmV0", "cmVhZGVyOn"} {
			if strings.Contains(err.Error(), secret) {
				t.Errorf("the error shows a secret: %v", err)
			}
		}
	}
}

// The original line is extracted from each collector's document.
func TestDocuments(t *testing.T) {
	for _, x := range []struct{ name, document, writer, text string }{
		{"Filebeat", `{"@timestamp":"2026-12-01T10:00:00Z","message":"raft: L","kubernetes":{"pod":{"name":"etcd-0"},"container":{"name":"etcd"}},"host":{"name":"worker-1"}}`, "etcd-0", "raft: L"},
		{"Fluent Bit", `{"@timestamp":"2026-12-01T10:00:00Z","log":"raft: L\n","stream":"stderr","kubernetes":{"pod_name":"etcd-0"}}`, "etcd-0", "raft: L"},
		{"dots in names", `{"@timestamp":"2026-12-01T10:00:00Z","message":"raft: L","host.name":"m1"}`, "m1", "raft: L"},
		{"the line was split and is kept", `{"@timestamp":"2026-12-01T10:00:00Z","log":"{\"msg\":\"L\",\"peer\":2}","msg":"L","peer":2,"kubernetes":{"pod_name":"etcd-0"}}`, "etcd-0", `{"msg":"L","peer":2}`},
		{"the line was split and is not kept", `{"@timestamp":"2026-12-01T10:00:00Z","message":"L","peer":2,"host":"m1"}`, "m1", `{"@timestamp":"2026-12-01T10:00:00Z","message":"L","peer":2,"host":"m1"}`},
		{"no origin", `{"@timestamp":"2026-12-01T10:00:00Z","message":"raft: L"}`, "logs-1", "raft: L"},
	} {
		f := &fakeElastic{documents: []string{x.document}}
		var got lines
		if err := (fetch.Elastic{Address: f.start(t), Index: "logs-*"}).Fetch(t.Context(), fetch.Range{Since: begin, Until: begin.Add(time.Minute)}, &got); err != nil {
			t.Fatal(err)
		}
		if texts := got.of(x.writer); !slices.Equal(texts, []string{x.text}) {
			t.Errorf("%s: got %+v, want %s of %s", x.name, got.all, x.text, x.writer)
		}
	}
}

// A shard that is down is an error, whether the server refuses or only counts it.
func TestOpenSearchShardDown(t *testing.T) {
	for lenient, want := range map[bool]string{false: "missing shards", true: "1 shards did not respond"} {
		f := &fakeElastic{open: true, down: 1, lenient: lenient, documents: []string{`{"@timestamp":"2026-12-01T10:00:00Z","message":"x"}`}}
		err := fetch.Elastic{Address: f.start(t), Index: "logs-*"}.Fetch(t.Context(), fetch.Range{Since: begin, Until: begin.Add(time.Minute)}, &lines{})
		if err == nil || !strings.Contains(err.Error(), want) || f.opened.Load() != 0 {
			t.Errorf("error %v, want %q; %d points in time are open", err, want, f.opened.Load())
		}
	}
}

// Lines of one millisecond without log.offset keep the order of their shard, and none is
// lost where a page ends.
func TestOpenSearchOrderWithinShard(t *testing.T) {
	f := &fakeElastic{open: true, old: true}
	want := map[string][]string{}
	for i := range 20 {
		host := fmt.Sprintf("m%d", i%2) // one for each shard
		f.documents = append(f.documents, fmt.Sprintf(`{"@timestamp":"2026-12-01T10:00:00Z","host":%q,"message":"%d"}`, host, i))
		want[host] = append(want[host], fmt.Sprint(i))
	}
	var got lines
	if err := (fetch.Elastic{Address: f.start(t), Index: "logs-*", Page: 3}).Fetch(t.Context(), fetch.Range{Since: begin, Until: begin.Add(time.Minute)}, &got); err != nil {
		t.Fatal(err)
	}
	for host := range want {
		sameLines(t, host, got.of(host), want[host])
	}
}

// A document without the chosen field keeps its default node. If no document has the field, that is an error.
func TestElasticNodeField(t *testing.T) {
	f := &fakeElastic{documents: []string{
		`{"@timestamp":"2026-12-01T10:00:00Z","message":"a","host":"h1","fields":{"member":"m1"}}`,
		`{"@timestamp":"2026-12-01T10:00:01Z","message":"b","host":"h2"}`,
	}}
	source, r := fetch.Elastic{Address: f.start(t), Index: "logs-*", By: "fields.member"}, fetch.Range{Since: begin, Until: begin.Add(time.Minute)}
	var got lines
	if err := source.Fetch(t.Context(), r, &got); err != nil {
		t.Fatal(err)
	}
	sameLines(t, "m1", got.of("m1"), []string{"a"})
	sameLines(t, "h2", got.of("h2"), []string{"b"})
	source.By = "member"
	if err := source.Fetch(t.Context(), r, &lines{}); !errors.Is(err, fetch.ErrNoNodeField) || !strings.Contains(err.Error(), "fields.member") {
		t.Errorf("error %v", err)
	}
}
