//go:build unix

package stress

import (
	"io"
	"net/http"
	"net/http/httptest"
	"os/exec"
	"strings"
	"sync/atomic"
	"testing"
)

func TestHasReachedServer(t *testing.T) {
	ends := func(code int, text string) *result { return &result{ok: code == 0, code: code, text: text} }
	const pipeline = "curl -s kv/$K | jq -r .value"

	for _, c := range []struct {
		command       string
		read, control *result
		want          bool
	}{
		{"curl -fs kv/$K", ends(22, ""), nil, true},
		{"etcdctl get $K", ends(0, ""), nil, true},
		{"./get $((8000 + I))", ends(0, ""), nil, true},
		{"./get", ends(1, "error: key k1 not found"), nil, true},
		{pipeline, ends(0, "null"), nil, true},
		{pipeline, ends(0, "{}"), ends(0, ""), true},
		{"./get", ends(1, ""), ends(2, "connection refused"), true},

		{"curl -fs kv/$K", ends(7, ""), nil, false},
		{"etcdctl get $K", ends(1, "Error: context deadline exceeded"), nil, false},
		{"./get", ends(noExit, ""), nil, false},
		{"./get", ends(127, "/bin/sh: 1: ./get: not found"), nil, false},
		{"./get", ends(0, "error: no node has responded"), nil, false},
		{"./get", ends(1, "leader not found"), nil, false},
		{"./get", ends(0, ""), ends(0, ""), false},
		{"cat $K", ends(1, "cat: k1: No such file or directory"), nil, false},
		{pipeline, ends(0, ""), nil, false},
	} {
		if got := (&Options{Read: c.command}).hasReachedServer(*c.read, c.control); got != c.want {
			t.Errorf("got %v for %s, which ends as %+v, and without a network as %+v", got, c.command, c.read, c.control)
		}
	}
}

// startForeignServer returns the URL of a server without keys, and counts the writes that reach it. The clients need curl.
func startForeignServer(t *testing.T) (url string, writes *atomic.Int32) {
	if _, err := exec.LookPath("curl"); err != nil {
		t.Skip(err)
	}

	writes = new(atomic.Int32)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodGet {
			http.NotFound(w, r)
		} else {
			writes.Add(1)
		}
	}))
	t.Cleanup(server.Close)
	return server.URL, writes
}

// No command names the port, as if it were in a configuration file.
func TestRunningServerIsRefused(t *testing.T) {
	url, writes := startForeignServer(t)

	o := withNodes("exec sleep 600")
	o.Env, o.UsesHostNetwork, o.HasKeys = []string{"URL=" + url, "no_proxy=*"}, true, true
	o.Write, o.Read = "curl -fs $(printenv URL)/$K -d $V", "curl -fs $(printenv URL)/$K"
	o.Steps, o.Timeout, o.Dir, o.Progress = []Step{plainStart}, ample, t.TempDir(), io.Discard

	if err := Run(t.Context(), *o); err == nil || !strings.Contains(err.Error(), "as on a running server") || writes.Load() > 0 {
		t.Errorf("got %d writes, and the error %v", writes.Load(), err)
	}
}
