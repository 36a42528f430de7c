package remedies_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses"
	"github.com/raftdiag/raftdiag/remedies"
)

// changes matches the commands that are not read-only.
var changes = regexp.MustCompile(`\b(rm|mv|stop|start|restart|remove|kick|reset|disarm|compact|defrag|delete|put|set|update|leave|step-down|POST|PUT|DELETE)\b`)

// Every command is read-only, states where it runs, and decides only names from the catalogue.
func TestCommands(t *testing.T) {
	for _, s := range append(raftdiag.Systems(), raftdiag.SystemInfo{}) {
		list := remedies.Commands(s.System)
		if len(list) == 0 && !s.System.IsLibrary() && s.System != raftdiag.Nacos && s.System != "sofa-jraft" { // they ship no client
			t.Errorf("%s has no command", s.System)
		}
		for _, c := range list {
			at := string(s.System) + ": " + c.Run
			if m := changes.FindString(c.Run + "\n" + c.Probe); m != "" {
				t.Errorf("%s: it may change something: %s", at, m)
			}
			if c.Shows == "" || c.On == "" || c.Takes == "" || len(c.Decides)+len(c.Hints) == 0 {
				t.Errorf("%s: not complete: %+v", at, c)
			}
			if strings.Contains(c.Run, "\n") {
				t.Errorf("%s: more than a line", at)
			}
			for _, name := range slices.Concat(c.Decides, c.Hints) {
				if _, ok := hypotheses.Lookup(name); !ok {
					t.Errorf("%s: nothing is called %q", at, name)
				}
			}
		}
	}
}

// open is a report on an episode whose failure point is not known.
func open(system raftdiag.System, names ...string) *raftdiag.Report {
	e := raftdiag.Episode{Impact: raftdiag.Blocked}
	for _, n := range names {
		e.Hypotheses = append(e.Hypotheses, raftdiag.Finding{Name: n, Verdict: raftdiag.Unknown})
	}
	return &raftdiag.Report{System: system, Groups: []raftdiag.Group{{Verdict: raftdiag.Undecided, Voters: []string{"red", "green", "blue"}, Episodes: []raftdiag.Episode{e},
		Ledgers: raftdiag.Ledgers{Membership: []raftdiag.MemberRow{{Voters: []string{"red", "green", "blue"}, From: "config"}}}}}}
}

// An open verdict offers the command that decides it, for the group's system and nodes. If there is none, it asks for logs.
func TestQuestion(t *testing.T) {
	for _, c := range []struct {
		system raftdiag.System
		open   []string
		run    string
	}{
		{raftdiag.Etcd, []string{"no-quorum", "no-commit-advance"}, "/debug/vars"},
		{raftdiag.Etcd, []string{"apply-stalled"}, "/metrics"},
		{raftdiag.Kubeadm, []string{"no-commit-advance"}, "--cacert /etc/kubernetes/pki/etcd/ca.crt"},
		{raftdiag.Kubespray, []string{"no-commit-advance"}, "/debug/vars"},
		{raftdiag.Consul, []string{"no-quorum"}, "consul info"},
		{raftdiag.NATS, []string{"no-commit-advance"}, "/raftz"},
		{raftdiag.OVN, []string{"no-commit-advance"}, "cluster/status"},
		{raftdiag.Etcd, []string{"no-broadcast", "no-response"}, ""},
		{raftdiag.HashicorpRaft, []string{"no-quorum"}, ""},
		{raftdiag.UnknownSystem, []string{"no-quorum"}, ""},
	} {
		r := open(c.system, c.open...)
		remedies.Advise(r, nil)
		q := r.Groups[0].Episodes[0].ToDecide
		switch {
		case q == nil || q.Logs == "":
			t.Errorf("%s, %v: no logs are asked for: %+v", c.system, c.open, q)
		case c.run == "" && q.Run != "" || !strings.Contains(q.Run, c.run):
			t.Errorf("%s, %v: asks for %q, want %q", c.system, c.open, q.Run, c.run)
		case strings.HasPrefix(q.On, "every") && !strings.Contains(q.On, "(red, green and blue)"):
			t.Errorf("%s, %v: on %q", c.system, c.open, q.On)
		}
	}

	// The judge knows best which log is missing.
	r := open(raftdiag.Etcd, "no-quorum")
	r.Groups[0].Episodes[0].ToDecide = &raftdiag.Question{Logs: "Give the log of green"}
	remedies.Advise(r, nil)
	if q := r.Groups[0].Episodes[0].ToDecide; q.Logs != "Give the log of green" || q.Run == "" {
		t.Errorf("got %+v", q)
	}

	// A judge that has read status outputs reports where one is missing, or that more would not help.
	for _, c := range []struct {
		by raftdiag.Question
		on string
	}{{raftdiag.Question{On: "green and blue"}, "green and blue"}, {raftdiag.Question{Logs: "Log the messages", Read: true}, ""}} {
		r := open(raftdiag.Etcd, "no-quorum")
		r.Groups[0].Episodes[0].ToDecide = &c.by
		remedies.Advise(r, nil)
		if q := r.Groups[0].Episodes[0].ToDecide; q.On != c.on || (q.Run == "") != (c.on == "") {
			t.Errorf("%+v became %+v", c.by, q)
		}
	}

	// A past incident cannot be queried.
	r = open(raftdiag.Etcd, "no-quorum")
	r.Groups[0].Episodes[0].EndAt = &raftdiag.Where{Source: "a.log", Line: 9}
	remedies.Advise(r, nil)
	if q := r.Groups[0].Episodes[0].ToDecide; q.Run != "" {
		t.Errorf("asks today's cluster for what is over: %s", q.Run)
	}

	// A confirmed failure point needs no question.
	r = open(raftdiag.Etcd)
	point := "no-quorum"
	r.Groups[0].Verdict, r.Groups[0].Episodes[0].FailurePoint = raftdiag.Fault, &point
	remedies.Advise(r, nil)
	if g := r.Groups[0]; g.ToDecide != nil || g.Episodes[0].ToDecide != nil {
		t.Errorf("asks what is confirmed: %+v, %+v", g.ToDecide, g.Episodes[0].ToDecide)
	}
}

// The command contains the name of the affected group.
func TestQuestionNamesTheGroup(t *testing.T) {
	for _, c := range []struct {
		system      raftdiag.System
		group, want string
	}{
		{raftdiag.CockroachDB, "r12955/3", "RANGE_ID"}, {raftdiag.CockroachDB, "r12955", "/range/12955'"},
		{raftdiag.RabbitMQ, "%2F_orders", "quorum_status orders --vhost / "}, {raftdiag.RabbitMQ, "%2F_a;reboot", "quorum_status QUEUE --vhost VHOST "},
	} {
		r := open(c.system, "no-quorum")
		r.Groups[0].Group = c.group
		remedies.Advise(r, nil)
		if run := r.Groups[0].Episodes[0].ToDecide.Run; !strings.Contains(run, c.want) {
			t.Errorf("group %s: %s", c.group, run)
		}
	}
}
