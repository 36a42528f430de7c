package fetch_test

import (
	"fmt"
	"math/rand/v2"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/fetch"
)

var begin = time.Date(2026, 12, 1, 10, 0, 0, 0, time.UTC)

// lines is a sink that keeps what it gets.
type lines struct {
	fetch.Stream
	all []fetch.Line
}

func (l *lines) Line(x fetch.Line) error {
	l.all = append(l.all, x)
	return nil
}

// of returns what one writer wrote.
func (l *lines) of(writer string) []string {
	var texts []string
	for _, x := range l.all {
		if x.Writer.Name == writer {
			texts = append(texts, x.Text)
		}
	}
	return texts
}

// sameLines fails the test if a writer's lines are not the wanted ones, in order.
func sameLines(t *testing.T, writer string, got, want []string) {
	t.Helper()
	for i := range max(len(got), len(want)) {
		if i >= len(got) || i >= len(want) || got[i] != want[i] {
			t.Fatalf("%s: %d lines, want %d; they differ from line %d on:\n got %q\nwant %q", writer, len(got), len(want), i+1, got[min(i, len(got)):min(i+3, len(got))], want[min(i, len(want)):min(i+3, len(want))])
		}
	}
}

// Every line of the range arrives once and in order, wherever a page ends, even if the server is busy or drops the
// connection.
func TestLokiPages(t *testing.T) {
	t.Parallel()
	random := rand.New(rand.NewPCG(1, 2))
	for _, page := range []int{1, 2, 3, 7, 50, 5000} {
		want := map[string][]string{}
		f := &fakeLoki{query: `{app="etcd"} |= "raft"`, most: 64, failFrom: 2}
		at := begin
		for i := range 300 {
			pod := fmt.Sprintf("etcd-%d", random.IntN(3))
			text := fmt.Sprintf("%s raft line %d", at.Format(time.RFC3339Nano), i)
			if random.IntN(10) == 0 {
				text = "the same raft line" // within one time or over several
			}
			f.entries = append(f.entries, lokiEntry{at, map[string]string{"app": "etcd", "pod": pod}, text})
			want[pod] = append(want[pod], text)
			if random.IntN(4) == 0 { // about four lines have the same time
				at = at.Add(time.Duration(random.IntN(3000)) * time.Second)
			}
		}
		end := at.Add(time.Second)
		old := lokiEntry{begin.Add(-1), map[string]string{"pod": "etcd-0"}, "before the range"}
		late := lokiEntry{end, map[string]string{"pod": "etcd-0"}, "after the range"}
		f.entries = append(f.entries, old, late)
		source := fetch.Loki{Address: f.start(t), Query: f.query, Page: page}
		var got lines
		if err := source.Fetch(t.Context(), fetch.Range{Since: begin, Until: end}, &got); err != nil {
			t.Fatalf("pages of %d: %v", page, err)
		}
		for pod := range want {
			sameLines(t, fmt.Sprintf("pages of %d: %s", page, pod), got.of(pod), want[pod])
		}
	}
}

// More lines with one timestamp than fit in a page cannot be read. That is an error, not a silent loss.
func TestLokiTooManyAtOnce(t *testing.T) {
	f := &fakeLoki{query: "{}", most: 20}
	for i := range 21 {
		f.entries = append(f.entries, lokiEntry{begin, map[string]string{"pod": "a"}, fmt.Sprint(i)})
	}
	for _, page := range []int{5, 20, 5000} {
		err := fetch.Loki{Address: f.start(t), Query: "{}", Page: page}.Fetch(t.Context(), fetch.Range{Since: begin, Until: begin.Add(time.Hour)}, &lines{})
		if err == nil || !strings.Contains(err.Error(), "at least 20 lines have the timestamp 2026-12-01T10:00:00Z") {
			t.Errorf("pages of %d: %v", page, err)
		}
	}
}

// The documented login methods work, and errors do not reveal credentials.
func TestLokiLogin(t *testing.T) {
	for _, x := range []struct {
		name   string
		source fetch.Loki
		want   func(*http.Request) bool
	}{
		{"password", fetch.Loki{Username: "reader", Password: "quite-secret"}, func(r *http.Request) bool {
			user, password, _ := r.BasicAuth()
			return user == "reader" && password == "quite-secret"
		}},
		{"token", fetch.Loki{BearerToken: "quite-secret"}, func(r *http.Request) bool { return r.Header.Get("Authorization") == "Bearer quite-secret" }},
		{"another header", fetch.Loki{BearerToken: "quite-secret", AuthHeader: "X-Login"}, func(r *http.Request) bool {
			return r.Header.Get("X-Login") == "Bearer quite-secret" && r.Header.Get("Authorization") == ""
		}},
		{"tenant", fetch.Loki{Tenant: "team-a"}, func(r *http.Request) bool { return r.Header.Get("X-Scope-OrgID") == "team-a" }},
	} {
		t.Run(x.name, func(t *testing.T) {
			f := &fakeLoki{query: "{}", most: 10, entries: []lokiEntry{{begin, map[string]string{"pod": "a"}, "line"}}}
			f.check = func(r *http.Request) int {
				if !x.want(r) {
					return http.StatusUnauthorized
				}
				return 0
			}
			x.source.Address, x.source.Query = f.start(t), "{}"
			r := fetch.Range{Since: begin, Until: begin.Add(time.Minute)}
			var got lines
			if err := x.source.Fetch(t.Context(), r, &got); err != nil || len(got.all) != 1 {
				t.Errorf("%d lines, error %v", len(got.all), err)
			}
			f.check = func(*http.Request) int { return http.StatusForbidden } // its response echoes the credentials
			err := x.source.Fetch(t.Context(), r, &got)
			if err == nil || !strings.Contains(err.Error(), "403 Forbidden") {
				t.Fatalf("error %v", err)
			}
			for _, secret := range []string{"quite-secret", "cmVhZGVyOnF1aXRlLXNlY3JldA=="} {
				if strings.Contains(err.Error(), secret) {
					t.Errorf("the error shows a secret: %v", err)
				}
			}
		})
	}
}

// A server that asks for a long pause is not waited for.
func TestLokiLongWait(t *testing.T) {
	address := serve(t, func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Retry-After", "86400")
		http.Error(w, "quota of today used up", http.StatusTooManyRequests)
	})
	err := fetch.Loki{Address: address, Query: "{}"}.Fetch(t.Context(), fetch.Range{Since: begin, Until: begin.Add(time.Minute)}, &lines{})
	if err == nil || !strings.Contains(err.Error(), "quota of today used up (Retry-After: 86400)") {
		t.Errorf("error %v", err)
	}
}

func TestLokiProxy(t *testing.T) {
	f := &fakeLoki{query: "{}", most: 5000, entries: []lokiEntry{{begin, map[string]string{"pod": "a"}, "line"}}}
	var got lines
	err := fetch.Loki{Address: serve(t, http.NotFound), Proxy: f.start(t), Query: "{}"}.Fetch(t.Context(), fetch.Range{Since: begin, Until: begin.Add(time.Minute)}, &got)
	if err != nil || len(got.all) != 1 {
		t.Errorf("%d lines, error %v", len(got.all), err)
	}
}

// Credentials in a header of the user's choice do not follow a redirect to another server.
func TestLokiRedirect(t *testing.T) {
	f := &fakeLoki{query: "{}", most: 5000, check: func(r *http.Request) int {
		if r.Header.Get("X-Login") != "" {
			return http.StatusBadRequest
		}
		return 0
	}}
	other := f.start(t)
	address := serve(t, func(w http.ResponseWriter, r *http.Request) {
		http.Redirect(w, r, other+r.URL.String(), http.StatusFound)
	})
	err := fetch.Loki{Address: address, BearerToken: "quite-secret", AuthHeader: "X-Login", Query: "{}"}.Fetch(t.Context(), fetch.Range{Since: begin, Until: begin.Add(time.Minute)}, &lines{})
	if err != nil || f.asked.Load() != 1 {
		t.Errorf("the other server was asked %d times; error %v", f.asked.Load(), err)
	}
}
