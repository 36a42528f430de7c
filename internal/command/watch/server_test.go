package watch

import (
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/picture"
)

// A request is served only if it is read-only, uses one of this machine's names, and is not cross-site.
func TestRequests(t *testing.T) {
	local := newServer(&net.TCPAddr{IP: net.IPv4(127, 0, 0, 1), Port: 8080}, "127.0.0.1")
	open := newServer(&net.TCPAddr{IP: net.IPv4zero, Port: 8080}, "logs.example")
	r := &model.Report{Verdict: new(model.Healthy)}
	for _, s := range []*Server{local, open} {
		s.Show(Update{diagnosis: &diagnosis{Report: r, Picture: picture.Build(picture.Input{Report: r})}})
	}
	for _, c := range []struct {
		server            *Server
		method, url, head string
		want              int
	}{
		{local, "GET", "http://127.0.0.1:8080/", "", 200},
		{local, "HEAD", "http://localhost:8080/", "", 200},
		{local, "GET", "http://localhost:9000/report", "", 200}, // through a tunnel
		{local, "GET", "http://[::1]:8080/version", "", 200},
		{local, "GET", "http://LOCALHOST/live.js", "", 200},
		{local, "POST", "http://127.0.0.1:8080/", "", 405},
		{local, "OPTIONS", "http://127.0.0.1:8080/report", "", 405},
		{local, "GET", "http://127.0.0.1:8080/other", "", 404},
		{local, "GET", "http://rebound.example:8080/report", "", 403},
		{local, "GET", "http://localhost.example:8080/report", "", 403},
		{local, "GET", "http://192.0.2.1:8080/", "", 403},
		{local, "GET", "http://127.0.0.1:8080/report", "Origin: http://127.0.0.1:8080", 200},
		{local, "GET", "http://127.0.0.1:8080/report", "Origin: http://127.0.0.1:9999", 403},
		{local, "GET", "http://127.0.0.1:8080/report", "Origin: null", 403},
		{local, "GET", "http://127.0.0.1:8080/report", "Sec-Fetch-Site: cross-site", 403},
		{open, "GET", "http://192.0.2.1:8080/", "", 200},
		{open, "GET", "http://logs.example:8080/", "", 200},
		{open, "GET", "http://rebound.example:8080/", "", 403},
	} {
		req := httptest.NewRequest(c.method, c.url, nil)
		if name, value, ok := strings.Cut(c.head, ": "); ok {
			req.Header.Set(name, value)
		}
		w := httptest.NewRecorder()
		c.server.ServeHTTP(w, req)
		if w.Code != c.want {
			t.Errorf("%s %s %s: %d, want %d", c.method, c.url, c.head, w.Code, c.want)
		}
		h := w.Header()
		if h.Get("X-Content-Type-Options") != "nosniff" || !strings.Contains(h.Get("Content-Security-Policy"), "frame-ancestors") || h.Get("Cross-Origin-Resource-Policy") != "same-origin" {
			t.Errorf("%s %s: headers are missing: %v", c.method, c.url, h)
		}
	}
	if s := local.Exposes(); !strings.Contains(s, "http://127.0.0.1:8080/") || !strings.Contains(s, "every user of this machine") {
		t.Error(s)
	}
	if s := open.Exposes(); !strings.Contains(s, "everybody who can reach") {
		t.Error(s)
	}
}

// The report's version changes with each diagnosis, and only then.
func TestVersion(t *testing.T) {
	s := newServer(&net.TCPAddr{IP: net.IPv4(127, 0, 0, 1), Port: 8080}, "127.0.0.1")
	get := func(path string) (int, string) {
		w := httptest.NewRecorder()
		s.ServeHTTP(w, httptest.NewRequest(http.MethodGet, "http://127.0.0.1:8080"+path, nil))
		return w.Code, w.Body.String()
	}
	if code, _ := get("/report"); code != http.StatusNotFound {
		t.Errorf("a report before the first look: %d", code)
	}
	if _, v := get("/version"); !strings.HasPrefix(v, "\n") {
		t.Errorf("a version before the first look: %q", v)
	}
	verdict := model.Fault
	seen := map[string]bool{}
	for range 2 {
		r := &model.Report{Verdict: &verdict}
		l := &diagnosis{Report: r, Picture: picture.Build(picture.Input{Report: r})}
		for range 2 {
			s.Show(Update{diagnosis: l})
			_, v := get("/version")
			seen[v] = true
		}
		if code, page := get("/report"); code != http.StatusOK || !strings.Contains(page, `id="model"`) {
			t.Errorf("the report: %d, %d bytes", code, len(page))
		}
	}
	if len(seen) != 2 {
		t.Errorf("versions %v, want 2", seen)
	}
}

// An address with a missing or invalid port is rejected before anything listens.
func TestAddresses(t *testing.T) {
	for _, a := range []string{"", "127.0.0.1", "127.0.0.1:http", "127.0.0.1:70000", "nonsense"} {
		if s, err := Serve(t.Context(), a); err == nil {
			t.Errorf("%q: listens at %s", a, s.URL())
		}
	}
	for _, a := range []string{"0", ":0", "127.0.0.1:0"} {
		s, err := Serve(t.Context(), a)
		if err != nil {
			t.Fatal(err)
		}
		if !s.local || !strings.HasPrefix(s.URL(), "http://127.0.0.1:") {
			t.Errorf("%q: %s", a, s.URL())
		}
	}
}

// The page is told when its report is not the present state, as the terminal is.
func TestStatusWarnsOfOldReport(t *testing.T) {
	now, healthy := time.Now(), model.Healthy
	steady := &model.Report{Verdict: &healthy, Answer: &model.Answer{State: model.Fine},
		Inputs: []model.Input{{Events: 1, First: new("2025-01-01T00:00:00Z"), Last: new("2025-01-01T00:00:10Z")}},
		Groups: []model.Group{{Ledgers: model.Ledgers{Pairs: []model.PairRow{{Sent: 1000}}}}}}

	for want, u := range map[string]Update{
		"":        {Newest: now},
		"UNKNOWN": {Newest: now.Add(-30 * time.Second)},
		"SILENT":  {Newest: now.Add(-time.Hour), Silent: &incident{What: "All logs have stopped."}},
		"ENDED":   {Newest: now, Final: true},
	} {
		u.diagnosis = &diagnosis{Report: steady, Picture: &picture.Model{}}
		s := &Server{}
		s.Show(u)

		status := s.reportStatus(now)
		if lines := append(strings.Split(status, "\n"), ""); lines[2] != want {
			t.Errorf("want the label %q in %q", want, status)
		}
	}
}
