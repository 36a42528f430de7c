//go:build unix

package stress

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"regexp"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/internal/dev/sweep"
	"github.com/raftdiag/raftdiag/internal/input/journal"
	"github.com/raftdiag/raftdiag/model"
)

func TestParseRequest(t *testing.T) {
	env := []string{"I=2", "K=" + keyMark, "N=" + numberMark, "TOKEN=a$I b"}
	for command, want := range map[string]string{
		"POST http://localhost:800$I/$K":                     "{POST http://localhost:8002/key } <nil>",
		` PUT http://h:$((8000 + $I * 10))/${K}x {"n": $N} `: `{PUT http://h:8020/keyx {"n": 7}} <nil>`,
		`POST http://h/ '$TOKEN' \$set ${UNSET:-d}`:          "{POST http://h/ 'a$I b' $set d} <nil>",

		"GET http://h/$UNSET":       "$UNSET is empty or not set",
		"GET http://h/$(cat port)":  "runs no command",
		"GET http://h:$((N + 1))/":  "cannot be calculated",
		"GET http://h:port/":        "URL is not valid",
		"GET http://":               "URL is not valid",
		"POST http://h/$K -d $N":    "takes no options",
		"GET http://h/$K | grep $N": "takes no options",
	} {
		q, err := parseRequest(command, env)
		if got := fmt.Sprint(q.fill(workload{}, item{"key", 7}), err); !strings.Contains(got, want) {
			t.Errorf("%s: got %s, want %s", command, got, want)
		}
	}

	for _, command := range []string{"curl http://h/", "GET https://h/", "GET=1 ./get http://h/"} {
		if isRequest(command) {
			t.Errorf("%s is a shell command", command)
		}
	}
}

// startClients returns clients on the host's network, and their first node.
func startClients(t *testing.T, edit func(*Options)) (*clients, *node) {
	o := withNodes("true")
	o.HasKeys, o.Timeout, o.Origin.Folder = true, ample, t.TempDir()
	edit(o)

	ctx, cancel := context.WithCancelCause(t.Context())
	c, err := newClients(ctx, o, cancel)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(c.close)
	return c, &node{position: 1, variables: listNodeVariables(0, nil)}
}

func TestRequestEndings(t *testing.T) {
	var broken atomic.Int32
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		status := 0
		fmt.Sscanf(r.URL.Path, "/%d", &status)
		switch {
		case r.URL.Path == "/break":
			broken.Add(1)
			panic(http.ErrAbortHandler)
		case r.URL.Path == "/loop":
			http.Redirect(w, r, "/loop", http.StatusTemporaryRedirect)
		case status != 0:
			w.Header().Set("Location", "/echo")
			w.WriteHeader(status)
		default:
			fmt.Fprintf(w, "%s %s %s", r.Method, r.Header.Get("Content-Type"), body)
		}
	}))
	defer server.Close()

	const write, read = journal.Wrote, journal.ReadFrom
	for _, x := range []struct {
		kind          journal.Kind
		command, want string
	}{
		{write, `PUT URL/echo {"k":"$K"}`, `^0 .*HTTP 200: PUT application/json {"k":"key"}$`},
		{write, "POST URL/307 a=$K", "^0 .*POST application/x-www-form-urlencoded a=key$"},
		{write, "POST URL/204", "^0 .*HTTP 204"},
		{write, "POST URL/302 a", "^302 "},
		{write, "GET URL/303", "^303 "},
		{write, "POST URL/503", "^503 "},
		{write, "GET URL/break", "^56 .*no response"},
		{read, "GET URL/302", "^0 .*GET$"},
		{read, "GET URL/loop", "^307 "},
		{read, "GET URL/404", "^404 "},
	} {
		command := strings.Replace(x.command, "URL", server.URL, 1)
		c, n := startClients(t, func(o *Options) { o.Write, o.Read = command, command })

		// Only a connection that was used before makes net/http retry.
		c.callHTTP(request{method: http.MethodGet, url: server.URL}, false, ample)
		r := c.call(x.kind, n, item{"key", 7}, ample)
		if got := fmt.Sprint(r.code, " ", r.output); !regexp.MustCompile(x.want).MatchString(got) || r.ok != (r.code == 0) {
			t.Errorf("%s %s: got %s, want %s", x.kind, x.command, got, x.want)
		}
	}
	if broken.Load() != 1 {
		t.Errorf("a put was sent %d times", broken.Load())
	}
}

// A mockStore serves the clients of all nodes, whether those run or not.
type mockStore struct {
	mu     sync.Mutex
	values map[string]string

	isLost   func(key string) bool
	isCached bool // a key keeps its first value
	delay    time.Duration
}

func (s *mockStore) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	body, _ := io.ReadAll(r.Body)

	s.mu.Lock()
	defer s.mu.Unlock()
	switch value, isFound := s.values[r.URL.Path]; {
	case r.Method == http.MethodGet && isFound:
		fmt.Fprint(w, value)
	case r.Method == http.MethodGet:
		http.NotFound(w, r)
	case s.isCached && isFound, s.isLost != nil && s.isLost(r.URL.Path):
	default:
		time.Sleep(s.delay)
		s.values[r.URL.Path] = string(body)
	}
}

// serve returns the edit that makes a case use the store.
func (s *mockStore) serve(t *testing.T, more func(*Options)) func(*Options) {
	s.values = map[string]string{}
	var isOpen atomic.Bool
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		// The run refuses a server that responds before its first write.
		if r.Method != http.MethodGet {
			isOpen.Store(true)
		}
		if !isOpen.Load() {
			panic(http.ErrAbortHandler)
		}
		s.ServeHTTP(w, r)
	}))
	t.Cleanup(server.Close)

	var port int
	fmt.Sscanf(server.URL, "http://127.0.0.1:%d", &port)
	return func(o *Options) {
		o.Write, o.Read = "POST "+server.URL+"/$K $V", "GET "+server.URL+"/$K"
		o.HasKeys, o.UsesHostNetwork, o.SharedPorts = true, true, []int{port}
		more(o)
	}
}

func TestRequestsAreChecked(t *testing.T) {
	sweep.OnlyFull(t)
	t.Parallel()
	plain, checked := func(*Options) {}, func(o *Options) { o.IsLinearizable = true }
	isFirst := true
	losesFirst := func(string) (isLost bool) {
		isLost, isFirst = isFirst, false
		return isLost
	}

	checkOutcomes(t, map[string]mockCase{
		"healthy": {edit: new(mockStore).serve(t, checked), steps: "concurrent,all-restart", outcome: passed},
		"lost":    {edit: (&mockStore{isLost: losesFirst}).serve(t, plain), outcome: model.StressLost, timeout: ample / 2},
		"stale":   {edit: (&mockStore{isCached: true}).serve(t, checked), steps: "steady", timeout: short, outcome: model.StressNonlinearizable},

		"slow": {edit: (&mockStore{delay: 400 * time.Millisecond}).serve(t, plain), steps: "steady,all-restart", timeout: 2 * short,
			outcome: passed},
	})
}

func TestRunningServerIsRefusedForRequests(t *testing.T) {
	server := httptest.NewServer(http.NotFoundHandler())
	defer server.Close()

	o := withNodes("true")
	o.Write, o.Read, o.Timeout, o.Progress = "true", "GET "+server.URL, ample, io.Discard
	if err := o.checkNoServer(t.Context()); err == nil || !strings.Contains(err.Error(), "HTTP 404") {
		t.Errorf("got %v", err)
	}
}
