package remedies_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/hypotheses/remedies"
	"github.com/raftdiag/raftdiag/internal/dev/facts"
	"github.com/raftdiag/raftdiag/model"
)

// adviseOutage returns the steps for a cluster of a, b and c that is down. c has the newest data.
func adviseOutage(system model.System, cause string, nodes []string, change func(*model.Group)) []model.AnswerStep {
	voters := []string{"a", "b", "c"}
	g := model.Group{Verdict: model.Undecided, Voters: voters, Answer: &model.Answer{State: model.Down, Scope: model.ClusterScope,
		Cause: &cause, CauseNodes: nodes, Certainty: model.Proven, Data: &model.Data{Risk: model.NoRisk, Keep: []string{"c"}}}}
	g.Ledgers.Membership = []model.MemberRow{{Voters: voters, From: "config"}}
	for i, name := range voters {
		n := string(rune('1' + i))
		g.Nodes = append(g.Nodes, model.NodeState{Node: name, Logged: true, DataDir: "/srv/etcd", PeerScheme: "https",
			Also: []string{"10.0.0." + n + ":2380", "10.0.1." + n + ":2380", "00000000-0000-0000-0000-00000000000" + n}, OwnWords: []string{"10.0.1." + n + ":2380"}})
		g.Answer.Data.Nodes = append(g.Answer.Data.Nodes, model.NodeData{Node: name})
	}
	if change != nil {
		change(&g)
	}
	g.Server, g.Answer = &model.ServerFindings{Findings: *facts.FindingsOf(g.Answer), Data: g.Answer.Data}, nil
	r := &model.Report{System: system, Groups: []model.Group{g}}
	new(remedies.Advisor).Advise(r, nil)
	return r.Groups[0].Server.Advice
}

// listCommands prints each command as "place$ command".
func listCommands(steps []model.AnswerStep) string {
	var b strings.Builder
	for _, s := range steps {
		for _, run := range s.Run {
			if s.On != nil {
				b.WriteString(*s.On)
			}
			b.WriteString("$ " + run + "\n")
		}
	}
	return b.String()
}

func TestStepsHaveTheValuesOfTheLogs(t *testing.T) {
	setDir := func(dir string) func(*model.Group) { return func(g *model.Group) { g.Nodes[2].DataDir = dir } }
	const asksForDir = `(?s)c\$ DATA_DIR=\$\(journalctl.*c\$ cp -a "\$\{DATA_DIR:\?\}"/member`
	for _, c := range []struct {
		name   string
		system model.System
		cause  string
		nodes  []string
		change func(*model.Group)
		want   string
	}{
		{"the survivor is forced", model.Etcd, "dead-voters", []string{"a", "b"}, nil,
			`(?s)^a and b\$ systemctl start.*\nc\$ cp -a /srv/etcd/member .*\nc\$ systemctl set-environment`},
		{"the others join in turn, at their latest addresses", model.Etcd, "wrong-peer-address", []string{"a", "b", "c"}, nil,
			`(?s)a, b and c\$ cp -a.*\na\$ [^\n]*=c=https://10.0.1.3:2380,a=https://10.0.1.1:2380 .*\nb\$ [^\n]*=c=https://10.0.1.3:2380,a=https://10.0.1.1:2380,b=https://10.0.1.2:2380 `},
		{"every absent voter is started", model.Etcd, "node-down", []string{"a"}, func(g *model.Group) {
			g.Members = model.Members{{Name: "a", Voter: true, Status: model.MemberDown},
				{Name: "b", Voter: true, Status: model.MemberUnreachable}, {Name: "c", Voter: true, Status: model.MemberRunning}}
		},
			`(?s)^a and b\$ systemctl start.*\nc\$ systemctl set-environment`},
		{"an unknown directory is looked up", model.Etcd, "dead-voters", []string{"a", "b"}, setDir(""), asksForDir},
		{"a directory with a command in it is not taken", model.Etcd, "dead-voters", []string{"a", "b"}, setDir("/srv;reboot"), asksForDir},
		{"nor is the root", model.Etcd, "dead-voters", []string{"a", "b"}, setDir("/."), asksForDir},
		{"peers.json lists all", model.Nomad, "address-changed", []string{"a"}, nil,
			`\[\{"id":"0[0-]+1","address":"10.0.1.1:2380".*"id":"0[0-]+3","address":"10.0.1.3:2380","non_voter":false\}\]`},
		{"an empty server is not listed, and the last one reads its own id", model.Consul, "dead-voters", []string{"a"},
			func(g *model.Group) { g.Answer.Data.Nodes[1].IsCurrent = true }, `\nc\$ echo '\[\{"id":"'"\$\(cat /srv/etcd/node-id\)"'","address":"10.0.1.3:2380","non_voter":false\}\]'`},
	} {
		if got := listCommands(adviseOutage(c.system, c.cause, c.nodes, c.change)); !regexp.MustCompile(c.want).MatchString(got) {
			t.Errorf("%s: want %s in\n%s", c.name, c.want, got)
		}
	}
}

// Where the nodes' data differs, no step moves the data that is to be kept.
func TestStepsSpareTheDataToKeep(t *testing.T) {
	steps := adviseOutage(model.Etcd, "log-lost", []string{"c"}, func(g *model.Group) { g.Answer.Data.Risk = model.DataDiverged })
	if slices.ContainsFunc(steps, func(s model.AnswerStep) bool { return s.Destroys }) {
		t.Errorf("%s", listCommands(steps))
	}
}

var deadEnds = []string{"dead-voters", "ghost-voters", "address-changed", "tls-failure", "quota-exceeded", "log-corrupt", "join-incomplete"}

// Without a quorum, no command changes the members before one has been forced to lead.
func TestNoStepNeedsAMissingQuorum(t *testing.T) {
	needsQuorum := regexp.MustCompile(`member (add|remove|update|promote)|remove-peer|remove-member|kubectl delete`)
	makesQuorum := regexp.MustCompile(`FORCE_NEW_CLUSTER|snapshot restore|--cluster-reset|peers\.json`)
	for _, system := range []model.System{"etcd", "kubeadm", "k3s", "rke2", "talos", "vault", "consul", "nomad"} {
		for _, cause := range deadEnds {
			list := new(remedies.Advisor).For(cause, remedies.Cluster{System: system, Voters: 3, Stuck: true})
			if len(list) == 0 {
				t.Errorf("%s has no way out of %s", system, cause)
			}
			for _, r := range list {
				first := slices.IndexFunc(r.Steps, func(s model.RemedyStep) bool {
					return needsQuorum.MatchString(s.Run) || makesQuorum.MatchString(s.Run)
				})
				if first >= 0 && !makesQuorum.MatchString(r.Steps[first].Run) {
					t.Errorf("%s, %s: %s", system, cause, r.Steps[first].Run)
				}
			}
		}
	}
}

// A diagnostic step states what to do if it finds nothing wrong.
func TestReadingStepsSayWhatFollows(t *testing.T) {
	for _, system := range []model.System{"etcd", "kubeadm", "k3s", "rke2", "talos", "vault", "consul", "nomad", "nats"} {
		seen := map[string]bool{}
		for _, cause := range append(deadEnds, "node-down", "sealed", "disk-full", "partition", "cluster-id-mismatch", "recovery-refused") {
			for _, c := range []remedies.Cluster{{Voters: 3, Stuck: true}, {Voters: 3}, {Voters: 1}} {
				c.System = system
				for _, r := range new(remedies.Advisor).For(cause, c) {
					for _, s := range r.Steps {
						isReading := s.Run != "" && (strings.HasPrefix(s.Does, "check ") || strings.Contains(s.Does, ": check ")) && !strings.Contains(s.Does, "check that ")
						if isReading && !strings.Contains(s.Does, " If ") && !strings.Contains(s.Does, "stop here") && !seen[s.Does] {
							seen[s.Does] = true
							t.Errorf("%s, %s: %s", system, cause, s.Does)
						}
					}
				}
			}
		}
	}
}

// A name with a colon does not end the condition of a remedy.
func TestNodesNamedByAddress(t *testing.T) {
	steps := adviseOutage(model.NATS, "dead-voters", []string{"10.0.0.9:6222"}, nil)
	if last := steps[len(steps)-1]; last.When == nil || !strings.HasSuffix(*last.When, "10.0.0.9:6222 is permanently lost") {
		t.Errorf("%+v", steps)
	}
}

func TestKubectlNeedsASignOfKubernetes(t *testing.T) {
	for source, want := range map[string]bool{"n1.log": false, "pods/store/0.log": true} {
		steps := adviseOutage(model.UnknownSystem, "node-restart", []string{"a"}, func(g *model.Group) {
			g.Answer.Certainty, g.Nodes[0].Sources = model.Possible, []string{source}
			g.Answer.Steps = []model.AnswerStep{{Says: "Own."}}
		})
		if got := listCommands(steps); strings.Contains(got, "kubectl") != want {
			t.Errorf("%s: %s", source, got)
		}
	}
}
