//go:build unix

package stress

import (
	"fmt"
	"maps"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

func withNodes(command string) *Options {
	return &Options{Procfile: &Procfile{Names: []string{"a", "b", "c"}, Commands: []string{command, command, command}}}
}

func TestNamedPorts(t *testing.T) {
	t.Setenv("STRESS_BASE", "7000")
	for command, want := range map[string]string{
		"kv -id $I -listen 127.0.0.1:800$I":          "[8001 8002 8003]",
		"kv [::1]:80${I}0 -peers 9001,9002":          "[8010 8020 8030 9001 9002]",
		"kv $((STRESS_BASE + $I * (1+1)))":           "[7002 7004 7006]",
		"kv :${STRESS_UNSET:-600$I} :$STRESS_BASE":   "[6001 6002 6003 7000]",
		"kv --port=80 -p443 http://localhost:81/key": "[80 81 443]",

		"kv :$PORT $((PORT + 1)) 900$STRESS_UNSET k$N": "[]",
		"sleep 22; kv v1.2000 5000ms -count 100000":    "[]",
		"kv $(( $(touch ran) ))":                       "[]",
	} {
		if got := fmt.Sprint(slices.Sorted(maps.Keys(withNodes(command).findNamedPorts(nil)))); got != want {
			t.Errorf("%s: got %s, want %s", command, got, want)
		}
	}
}

// takePort returns the port of a listener that lasts for the test, with room for some moves above it.
func takePort(t *testing.T, host string) int {
	listener, err := net.Listen("tcp", net.JoinHostPort(host, "0"))
	if err != nil {
		t.Skip(err)
	}
	t.Cleanup(func() { listener.Close() })

	port := listener.Addr().(*net.TCPAddr).Port
	if port > HighestPort-20*portStep {
		t.Skip("the port leaves no room above it")
	}
	return port
}

func TestHostPorts(t *testing.T) {
	for _, host := range []string{"127.0.0.1", "::1"} {
		t.Run(host, func(t *testing.T) {
			taken := takePort(t, host)
			claim := func(command string, first int, shared ...int) (*Options, error) {
				o := withNodes(command)
				o.firstPort, o.SharedPorts = first, shared
				return o, o.claimHostPorts()
			}

			naming := fmt.Sprint("kv -peer localhost:", taken)
			if _, err := claim(naming, 0); err == nil || !strings.Contains(err.Error(), fmt.Sprint("--shared-port ", taken)) {
				t.Errorf("a named port: got %v", err)
			}
			if _, err := claim(naming, 0, taken); err != nil {
				t.Errorf("a shared port: got %v", err)
			}

			if o, err := claim("kv $PORT", taken-portStep); err != nil || o.ports[0] <= taken {
				t.Errorf("got %v while %d is taken: %v", o.ports, taken, err)
			}
			if o, err := claim("kv $((PORT + 1))", taken-1); err != nil || o.ports[0] <= taken {
				t.Errorf("got %v while %d is taken: %v", o.ports, taken, err)
			}
			if o, err := claim(fmt.Sprint("kv $PORT -join :", taken+portStep), taken); err == nil {
				t.Errorf("got %v, although a command names a port of the first choice", o.ports)
			}
		})
	}
}

func TestPortsInConfigurationFiles(t *testing.T) {
	taken := takePort(t, "127.0.0.1")
	for text, isRefused := range map[string]bool{
		"peers: [localhost:%d]": true, `{"raft_port": %d}`: true, `listen = ":%d"`: true,
		"# as in localhost:%d": false, "snapshot_count: %d": false, "metrics: db.example.com:%d": false,
	} {
		o := withNodes("kv -config node$I.conf")
		o.Procfile.Dir = t.TempDir()
		if err := os.WriteFile(filepath.Join(o.Procfile.Dir, "node2.conf"), fmt.Appendf(nil, text, taken), 0o666); err != nil {
			t.Fatal(err)
		}

		if err := o.claimHostPorts(); strings.Contains(fmt.Sprint(err), "node2.conf names, is in use") != isRefused {
			t.Errorf("%s: got %v", text, err)
		}
	}
}

func TestFirstPort(t *testing.T) {
	for _, c := range []struct{ command, exported, file, want string }{
		{"kv $PORT", "", "", "5000 <nil>"},
		{"kv $PORT", "7000", "", "7000 <nil>"},
		{"kv", "7000", "", "7000 <nil>"},
		{"kv $PORT", "7000", "PORT=8000", "8000 <nil>"},
		{"kv", "http", "", "0 <nil>"},
		{"kv $PORT", "http", "", `0 PORT is "http"`},
		{"kv $PORT", "65500", "", "0 PORT is 65500, which leaves no room"},
	} {
		t.Setenv("PORT", c.exported)
		o := withNodes(c.command)
		_, err := o.LoadEnvironment(writeEnv(t, c.file))
		if got := fmt.Sprint(o.firstPort, " ", err); !strings.HasPrefix(got, c.want) {
			t.Errorf("%+v: got %s", c, got)
		}
	}
}

func TestListFiles(t *testing.T) {
	o := withNodes(`./kv --config=node$I.yaml "two words" missing`)
	o.Procfile.Dir, o.Origin.Folder, o.Write = t.TempDir(), t.TempDir(), "sh ./put.sh $K"

	want := []string{filepath.Join(o.Origin.Folder, "put.sh")}
	for _, name := range []string{".env", "kv", "node3.yaml", "two words"} {
		want = append(want, filepath.Join(o.Procfile.Dir, name))
	}
	for _, path := range append(want, filepath.Join(o.Procfile.Dir, "report.json")) {
		if err := os.WriteFile(path, nil, 0o666); err != nil {
			t.Fatal(err)
		}
	}

	if got := o.ListFiles(); !slices.Equal(got, slices.Sorted(slices.Values(want))) {
		t.Errorf("got %q, want %q", got, want)
	}
}
