package systems

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

func TestBuiltinPacks(t *testing.T) {
	for _, name := range Names() {
		p := Builtin(name)
		if p.Name != name {
			t.Errorf("the pack in the folder %s is called %s", name, p.Name)
		}
		if err := p.Check(); err != nil {
			t.Error(err)
		}
	}
	for _, info := range model.Systems() {
		if p := Builtin(info.System); p == nil || p.Info() != info {
			t.Errorf("%+v has the pack %+v", info, p)
		}
	}
}

func TestLoadNamesMistakes(t *testing.T) {
	const head = "name: ferry\ntitle: Ferry\n"
	for _, c := range []struct{ file, content, want string }{
		{LinesFile, "", "the folder has no system.yaml"},
		{SystemFile, "# nothing\n", "system.yaml:1: the file is empty"},
		{SystemFile, "name: ferry\n", "system.yaml:1: the system has no title"},
		{SystemFile, "name: Ferry 2\ntitle: x\n", "only lower-case letters"},
		{SystemFile, head + "colour: red\n", `system.yaml:3:1: the system has no key "colour" (valid keys: `},
		{SystemFile, head + "name: boat\n", `system.yaml:3:1: mapping key "name" already defined at line 1`},
		{SystemFile, head + "runs: [etcd]\n", "system.yaml:3:7: expected a string"},
		{SystemFile, head + "election_timeout: 5\n", "system.yaml:3:19: expected a duration"},
		{SystemFile, head + "election_timeout: 0s\n", "must be between 1ms and 1h"},
		{SystemFile, head + "runs: etc\n", `no other built-in system is called "etc"`},
	} {
		dir := t.TempDir()
		if err := os.WriteFile(filepath.Join(dir, c.file), []byte(c.content), 0o600); err != nil {
			t.Fatal(err)
		}
		p, err := Load(dir)
		if err == nil {
			err = p.Check()
		}
		if err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%q: got %v, want %q", c.content, err, c.want)
		}
	}
}

func TestElectionTimeout(t *testing.T) {
	own := Set{{System: System{Name: model.Etcd, ElectionTimeout: 7 * time.Second}}, {System: System{Name: "ferry", Runs: model.Consul}}}
	for _, c := range []struct {
		packs  Set
		system model.System
		want   time.Duration
	}{
		{nil, model.UnknownSystem, time.Second},
		{nil, model.Redpanda, 1500 * time.Millisecond},
		{nil, model.Kubeadm, time.Second},
		{own, model.Kubeadm, 7 * time.Second},
		{own, model.K3s, 5 * time.Second},
		{own, "ferry", 5 * time.Second},
	} {
		if got := c.packs.ElectionTimeout(c.system); got != c.want {
			t.Errorf("%q with %d packs: got %s, want %s", c.system, len(c.packs), got, c.want)
		}
	}
}
