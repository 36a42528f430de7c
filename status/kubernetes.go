package status

import (
	"regexp"
	"strings"

	"github.com/raftdiag/raftdiag"
)

// Kubernetes says whether the process of a node runs, and no more. Of its pods only those
// count that run a Raft system, and whose container has ended: one that runs may be cut
// off or stand still.

// raftPods are the systems by a word in the names of their pods. Those of a stateful set
// end in a number, and a static pod of etcd in the name of its machine.
var raftPods = []struct {
	name   *regexp.Regexp
	system raftdiag.System
}{
	{regexp.MustCompile(`^etcd-[a-z0-9.-]+$|-etcd-[0-9]+$`), raftdiag.Etcd}, {podOf("consul(-server)?"), raftdiag.Consul}, {podOf("vault"), raftdiag.Vault},
	{podOf("nats"), raftdiag.NATS}, {podOf("rabbitmq(-server)?"), raftdiag.RabbitMQ}, {podOf("cockroachdb"), raftdiag.CockroachDB}, {podOf("tikv"), raftdiag.TiKV},
	{podOf("keeper"), raftdiag.Keeper}, {podOf("rqlite"), raftdiag.Rqlite}, {podOf("redpanda"), raftdiag.Redpanda},
}

func podOf(name string) *regexp.Regexp { return regexp.MustCompile(`(^|-)` + name + `-[0-9]+$`) }

// besides are pods that work for a system and are no node of it.
var besides = regexp.MustCompile(`backup|snapshot|defrag|restore|operator|exporter|manager|init|job|test`)

// ended are the states of pods whose process does not run.
var ended = map[string]bool{"CrashLoopBackOff": true, "Error": true, "OOMKilled": true, "Evicted": true, "ContainerStatusUnknown": true,
	"ImagePullBackOff": true, "ErrImagePull": true, "CreateContainerConfigError": true, "CreateContainerError": true, "RunContainerError": true, "StartError": true}

// newPodAnswer is the answer for a pod whose process has ended; nil if it is no node of a Raft
// system.
func (p *page) newPodAnswer(name, why string, line int) *answer {
	for _, r := range raftPods {
		if !r.name.MatchString(name) || besides.MatchString(name) {
			continue
		}
		a := p.newAnswer(line)
		a.System, a.Self, a.Failed, a.Refused = r.system, []string{name}, why, true
		if host := strings.TrimPrefix(name, "etcd-"); host != name && strings.Trim(host, "0123456789") != "" {
			a.Self = append(a.Self, host) // a static pod has the name of its machine, as the member has
		}
		return a
	}
	return nil
}

// kubectlPods is kubectl get pods.
var kubectlPods = format{
	name:  "kubectl get pods",
	heads: []string{"NAME ", "NAMESPACE "},
	opens: func(line []byte) bool {
		s := string(line)
		return strings.Contains(s, " READY ") && strings.Contains(s, " STATUS ") && strings.Contains(s, " RESTARTS ")
	},
	read: func(p *page) []*answer {
		t := p.takeColumns()
		var out []*answer
		for _, r := range t.rows {
			state := t.cell(r, "STATUS")
			if !ended[state] {
				continue
			}
			why := state
			if n := t.cell(r, "RESTARTS"); n != "0" && n != "" {
				why += ", restarts: " + n
			}
			if a := p.newPodAnswer(t.cell(r, "NAME"), why, r.line); a != nil {
				out = append(out, a)
			}
		}
		return out
	},
	samples: []sample{{`NAME                 READY   STATUS             RESTARTS         AGE
etcd-cp1             1/1     Running            0                41d
etcd-cp2             0/1     CrashLoopBackOff   17 (2m41s ago)   41d
etcd-backup-x7k2p    0/1     Error              0                41d
kube-proxy-x7k2p     0/1     CrashLoopBackOff   3                41d
`, "3 status Status:kubectl get pods etcd-cp2 cp2 Failed:CrashLoopBackOff, restarts: 17 (2m41s ago)"}},
}

// podPart is a line of kubectl describe pod: its indent, key and value.
var podPart = regexp.MustCompile(`^( *)([A-Z][A-Za-z ]*):(?: +(.*))?$`)

// kubectlPod is kubectl describe pod. A container that waits or has ended says under Last
// State how it ended before.
var kubectlPod = format{
	name:  "kubectl describe pod",
	heads: []string{"Name:   "},
	read: func(p *page) []*answer {
		name, state, last := "", "", ""
		under := ""
		var why []string
		at := 0
		for {
			line, ok := p.peek()
			m := podPart.FindStringSubmatch(strings.TrimRight(line, " "))
			if !ok || p.lines > 0 && strings.HasPrefix(line, "Name:   ") || strings.HasPrefix(line, "Events:") || strings.HasPrefix(line, "```") || prompt.MatchString(line) {
				break
			}
			p.next()
			if m == nil {
				continue
			}
			value := strings.TrimSpace(m[3])
			switch key := m[2]; {
			case m[1] == "" && key == "Name":
				name = value
			case key == "State" || key == "Last State":
				if under = key; key == "State" && state == "" {
					state, at = value, p.lines
				} else if key == "Last State" && last == "" {
					last = value
				}
			case under != "" && (key == "Reason" || key == "Exit Code"):
				word := value
				if key == "Exit Code" {
					word = "exit code " + value
				}
				if under == "Last State" {
					word = "before: " + word
				}
				why = append(why, word)
			case key == "Ready":
				under = ""
			}
		}
		if state != "Waiting" && state != "Terminated" || len(why) == 0 {
			return nil
		}
		if a := p.newPodAnswer(name, strings.Join(why, ", "), at); a != nil {
			return []*answer{a}
		}
		return nil
	},
	samples: []sample{{`Name:                 etcd-cp2
Namespace:            kube-system
Status:               Running
Containers:
  etcd:
    State:          Waiting
      Reason:       CrashLoopBackOff
    Last State:     Terminated
      Reason:       OOMKilled
      Exit Code:    137
      Started:      Mon, 02 Mar 2026 10:10:11 +0000
      Finished:     Mon, 02 Mar 2026 10:14:20 +0000
    Ready:          False
    Restart Count:  17
`, "6 status Status:kubectl describe pod etcd-cp2 cp2 Failed:CrashLoopBackOff, before: OOMKilled, before: exit code 137"}},
}
