package status

import (
	"regexp"
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

// Kubernetes only shows whether a node's process is running. Only the stopped pods of Raft systems are evidence: a running
// pod may still be partitioned or paused.

// raftPods maps pod names to systems. The names in a StatefulSet end in a number, and that of a static etcd pod in its host
// name.
var raftPods = []struct {
	name   *regexp.Regexp
	system model.System
}{
	{regexp.MustCompile(`^etcd-[a-z0-9.-]+$|-etcd-[0-9]+$`), model.Etcd}, {podOf("consul(-server)?"), model.Consul}, {podOf("vault"), model.Vault},
	{podOf("nats"), model.NATS}, {podOf("rabbitmq(-server)?"), model.RabbitMQ}, {podOf("cockroachdb"), model.CockroachDB}, {podOf("tikv"), model.TiKV},
	{podOf("keeper"), model.Keeper}, {podOf("rqlite"), model.Rqlite}, {podOf("redpanda"), model.Redpanda},
}

func podOf(name string) *regexp.Regexp { return regexp.MustCompile(`(^|-)` + name + `-[0-9]+$`) }

// helperPods matches pods that support a system but are not its members.
var helperPods = regexp.MustCompile(`backup|snapshot|defrag|restore|operator|exporter|manager|init|job|test`)

// stoppedStates are the states of pods whose process is not running.
var stoppedStates = map[string]bool{"CrashLoopBackOff": true, "Error": true, "OOMKilled": true,
	"Evicted": true, "ContainerStatusUnknown": true,
	"ImagePullBackOff": true, "ErrImagePull": true, "CreateContainerConfigError": true, "CreateContainerError": true, "RunContainerError": true, "StartError": true}

// newPodAnswer returns the answer for a stopped pod, or nil if the pod is not a member of a Raft system.
func (p *page) newPodAnswer(name, why string, line int) *answer {
	for _, r := range raftPods {
		if !r.name.MatchString(name) || helperPods.MatchString(name) {
			continue
		}
		a := p.newAnswer(line)
		a.System, a.Self, a.Failed, a.Refused = r.system, []string{name}, why, true
		if host := strings.TrimPrefix(name, "etcd-"); host != name && strings.Trim(host, "0123456789") != "" {
			a.Self = append(a.Self, host) // a static pod and its member are both named after the host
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
			if !stoppedStates[state] {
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
}

// podPart is a line of kubectl describe pod: its indent, key and value.
var podPart = regexp.MustCompile(`^( *)([A-Z][A-Za-z ]*):(?: +(.*))?$`)

// kubectlPod is kubectl describe pod. For a waiting or terminated container, Last State shows how the previous run ended.
var kubectlPod = format{
	name:  "kubectl describe pod",
	heads: []string{"Name:   "},
	read: func(p *page) []*answer {
		name, state, under := "", "", ""
		var why []string
		at := 0
		for {
			line, ok := p.peek()
			m := podPart.FindStringSubmatch(strings.TrimRight(line, " "))
			isNextPod := p.lines > 0 && strings.HasPrefix(line, "Name:   ")
			if !ok || isNextPod || strings.HasPrefix(line, "Events:") || strings.HasPrefix(line, "```") || prompt.MatchString(line) {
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
				under = key
				if key == "State" && state == "" {
					state, at = value, p.lines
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
}
