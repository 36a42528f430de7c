package watch

import (
	"context"
	"net"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

// Run follows growing logs while browsers read the page. When it is stopped, it flushes its pending changes.
func TestRun(t *testing.T) {
	dir := t.TempDir()
	logs := logsIn(t, filepath.Join("../../../fixtures", "two-of-three-dead"))
	half := func(from, to int) { // in halves
		for file, data := range logs {
			write(t, filepath.Join(dir, file), data[from*len(data)/2:to*len(data)/2])
		}
	}
	half(0, 1)
	s := newServer(&net.TCPAddr{IP: net.IPv4(127, 0, 0, 1), Port: 8080}, "127.0.0.1")
	read := make(chan int, 1)
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	looks := 0
	last := Run(ctx, Options{Inputs: []string{dir}, Picture: true}, func(u Update) bool {
		s.Show(u)
		looks++
		if looks == 1 {
			go func() {
				w := httptest.NewRecorder()
				s.ServeHTTP(w, httptest.NewRequest(http.MethodGet, "http://127.0.0.1:8080/report", nil))
				read <- w.Code
			}()
			half(1, 2)
		}
		if u.Report.Verdict != nil && *u.Report.Verdict == model.Fault {
			cancel()
		}
		return true
	})
	if code := <-read; code != http.StatusOK {
		t.Errorf("the page: %d", code)
	}
	if !last.Final || len(last.News) == 0 || last.News[0].Cause != "dead-voters" || last.Healthy() {
		t.Errorf("%+v", last.News)
	}
}
