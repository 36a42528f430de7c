package remedies_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/hypotheses"
	"github.com/raftdiag/raftdiag/hypotheses/remedies"
	"github.com/raftdiag/raftdiag/model"
)

// changes matches the commands that are not read-only.
var changes = regexp.MustCompile(`\b(rm|mv|stop|start|restart|remove|kick|reset|disarm|compact|defrag|delete|put|set|update|leave|step-down|POST|PUT|DELETE)\b`)

// Every command is read-only, states where it runs, and decides only names from the catalogue.
func TestCommands(t *testing.T) {
	for _, s := range append(model.Systems(), model.SystemInfo{}) {
		list := remedies.Commands(s.System)
		if len(list) == 0 && !s.System.IsLibrary() && s.System != model.Nacos && s.System != "sofa-jraft" { // they ship no client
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
func open(system model.System, names ...string) *model.Report {
	e := model.Episode{Impact: model.Blocked}
	for _, n := range names {
		e.Hypotheses = append(e.Hypotheses, model.HypothesisResult{Name: n, Verdict: model.Unknown})
	}
	return &model.Report{System: system, Groups: []model.Group{{Verdict: model.Undecided, Voters: []string{"red", "green", "blue"}, Episodes: []model.Episode{e},
		Ledgers: model.Ledgers{Membership: []model.MemberRow{{Voters: []string{"red", "green", "blue"}, From: "config"}}}}}}
}

// An open verdict offers the command that decides it, for the group's system and nodes. If there is none, it asks for logs.
func TestQuestion(t *testing.T) {
	for _, c := range []struct {
		system model.System
		open   []string
		run    string
	}{
		{model.Etcd, []string{"no-quorum", "no-commit-advance"}, "/debug/vars"},
		{model.Etcd, []string{"apply-stalled"}, "/metrics"},
		{model.Kubeadm, []string{"no-commit-advance"}, "--cacert /etc/kubernetes/pki/etcd/ca.crt"},
		{model.Kubespray, []string{"no-commit-advance"}, "/debug/vars"},
		{model.Consul, []string{"no-quorum"}, "consul info"},
		{model.NATS, []string{"no-commit-advance"}, "/raftz"},
		{model.OVN, []string{"no-commit-advance"}, "cluster/status"},
		{model.Etcd, []string{"no-broadcast", "no-response"}, ""},
		{model.HashicorpRaft, []string{"no-quorum"}, ""},
		{model.UnknownSystem, []string{"no-quorum"}, ""},
	} {
		r := open(c.system, c.open...)
		new(remedies.Advisor).Advise(r, nil)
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
	r := open(model.Etcd, "no-quorum")
	r.Groups[0].Episodes[0].ToDecide = &model.Question{Logs: "Give the log of green"}
	new(remedies.Advisor).Advise(r, nil)
	if q := r.Groups[0].Episodes[0].ToDecide; q.Logs != "Give the log of green" || q.Run == "" {
		t.Errorf("got %+v", q)
	}

	// A judge that has read status outputs reports where one is missing, or that more would not help.
	for _, c := range []struct {
		by model.Question
		on string
	}{{model.Question{On: "green and blue"}, "green and blue"}, {model.Question{Logs: "Log the messages", Read: true}, ""}} {
		r := open(model.Etcd, "no-quorum")
		r.Groups[0].Episodes[0].ToDecide = &c.by
		new(remedies.Advisor).Advise(r, nil)
		if q := r.Groups[0].Episodes[0].ToDecide; q.On != c.on || (q.Run == "") != (c.on == "") {
			t.Errorf("%+v became %+v", c.by, q)
		}
	}

	// A past incident cannot be queried.
	r = open(model.Etcd, "no-quorum")
	r.Groups[0].Episodes[0].EndAt = &model.Where{Source: "a.log", Line: 9}
	new(remedies.Advisor).Advise(r, nil)
	if q := r.Groups[0].Episodes[0].ToDecide; q.Run != "" {
		t.Errorf("asks today's cluster for what is over: %s", q.Run)
	}

	// A confirmed failure point needs no question.
	r = open(model.Etcd)
	point := "no-quorum"
	r.Groups[0].Verdict, r.Groups[0].Episodes[0].FailurePoint = model.Fault, &point
	new(remedies.Advisor).Advise(r, nil)
	if g := r.Groups[0]; g.ToDecide != nil || g.Episodes[0].ToDecide != nil {
		t.Errorf("asks what is confirmed: %+v, %+v", g.ToDecide, g.Episodes[0].ToDecide)
	}
}

// The command contains the name of the affected group.
func TestQuestionNamesTheGroup(t *testing.T) {
	for _, c := range []struct {
		system      model.System
		group, want string
	}{
		{model.CockroachDB, "r12955/3", "RANGE_ID"}, {model.CockroachDB, "r12955", "/range/12955'"},
		{model.RabbitMQ, "%2F_orders", "quorum_status orders --vhost / "}, {model.RabbitMQ, "%2F_a;reboot", "quorum_status QUEUE --vhost VHOST "},
	} {
		r := open(c.system, "no-quorum")
		r.Groups[0].Group = c.group
		new(remedies.Advisor).Advise(r, nil)
		if run := r.Groups[0].Episodes[0].ToDecide.Run; !strings.Contains(run, c.want) {
			t.Errorf("group %s: %s", c.group, run)
		}
	}
}
