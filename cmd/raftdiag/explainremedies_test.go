package main

import (
	"bytes"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/systems"
)

// A cause is explained with what to do in each system, or with the commands of one.
func TestExplainRemedies(t *testing.T) {
	run := func(args ...string) (string, error) {
		cmd := newExplain()
		var b bytes.Buffer
		cmd.SetOut(&b)
		cmd.SetErr(&b)
		cmd.SetArgs(args)
		err := cmd.Execute()
		return b.String(), err
	}
	all, err := run("dead-voters")
	if err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{"\n  etcd  ", "\n  consul  ", "--system NAME"} {
		if !strings.Contains(all, want) {
			t.Errorf("explain dead-voters does not have %q:\n%s", want, all)
		}
	}
	one, err := run("dead-voters", "--system", "Consul")
	if err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{"Recovery in Consul", "Procedure B: ", "  Loses  ", "  Not when  ", "   2. ", "  systemctl start --no-block consul\n"} {
		if !strings.Contains(one, want) {
			t.Errorf("explain dead-voters --system Consul does not have %q:\n%s", want, one)
		}
	}
	if strings.Contains(one, "etcdctl") {
		t.Errorf("Consul is repaired with etcd's commands:\n%s", one)
	}
	if _, err := run("dead-voters", "--system", "etdc"); err == nil || !strings.Contains(err.Error(), "etcd") {
		t.Errorf("a misspelt system: %v", err)
	}
}

// The built-in packs name only causes and status readers that exist.
func TestBuiltinPacksUseKnownNames(t *testing.T) {
	if err := checkPackNames(systems.Set(nil).All()); err != nil {
		t.Error(err)
	}
}
