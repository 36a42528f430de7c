package collect

import (
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/answer/inpod"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/systems"
)

// A Pod holds the fields of the Kubernetes object that identify its cluster.
type Pod struct {
	Metadata struct {
		Name, Namespace string
		Labels          map[string]string
		OwnerReferences []struct{ Kind string }
	}
	Spec struct {
		NodeName   string
		Containers []container
	}
	Status struct {
		ContainerStatuses []struct{ State struct{ Running *struct{} } }
	}
}

type container struct {
	Name         string
	VolumeMounts []struct{ MountPath string }
}

// ReadPods reads the output of kubectl get pods -o json.
func ReadPods(r io.Reader) ([]Pod, error) {
	var list struct{ Items []Pod }
	if err := json.NewDecoder(r).Decode(&list); err != nil {
		return nil, fmt.Errorf("read kubectl's list of pods: %w", err)
	}
	return list.Items, nil
}

// A Cluster is the pods of one installation of a system, as the options of its script.
type Cluster struct {
	System model.System
	Options
	pods []inpod.Pod
}

// Target returns what the offered commands need to reach the cluster's pods.
func (c Cluster) Target() *inpod.Target {
	usual, _ := c.Packs.Collect(c.System)
	s := withOptions(*usual, c.Options)
	return &inpod.Target{System: c.System, Flags: c.KubectlFlags, Namespace: s.Namespace, Container: s.Container, LogContainer: s.LogContainer,
		URL: c.URL, CACert: s.TLS.CACert, Cert: s.TLS.Cert, Key: s.TLS.Key, Pods: c.pods}
}

// installationLabels distinguish the installations in one namespace.
var installationLabels = []string{"app.kubernetes.io/instance", "app.kubernetes.io/name", "release", "strimzi.io/cluster"}

// FindClusters groups pods into clusters of built-in systems, each with the options o. If named is set, it looks only for
// that system; if o also has a selector, it assumes that all pods belong to that system.
func FindClusters(pods []Pod, named model.System, o Options) []Cluster {
	var clusters []Cluster
	for _, pod := range pods {
		if pod.isOwnedBy("Job") {
			continue // a chart's backups and hooks have the labels of its servers
		}

		c, ok := pod.findSystem(named, o)
		if !ok {
			continue
		}

		c.Way, c.Namespace = Kubectl, pod.Metadata.Namespace
		for _, label := range installationLabels {
			if value, ok := pod.Metadata.Labels[label]; ok && !slices.Contains(strings.Split(c.Selector, ","), label+"="+value) {
				c.Selector += "," + label + "=" + value
			}
		}

		i := slices.IndexFunc(clusters, func(other Cluster) bool {
			return other.System == c.System && other.Namespace == c.Namespace && other.Selector == c.Selector
		})
		if i < 0 {
			i, clusters = len(clusters), append(clusters, c)
		}

		clusters[i].Nodes = append(clusters[i].Nodes, pod.Metadata.Name)
		clusters[i].pods = append(clusters[i].pods,
			inpod.Pod{Name: pod.Metadata.Name, Node: pod.Spec.NodeName, IsStatic: pod.isOwnedBy("Node"), IsRunning: pod.isRunning()})
	}
	return clusters
}

func (p *Pod) isOwnedBy(kind string) bool {
	return slices.ContainsFunc(p.Metadata.OwnerReferences, func(o struct{ Kind string }) bool { return o.Kind == kind })
}

// isRunning reports whether all of the pod's containers run.
func (p *Pod) isRunning() bool {
	for _, c := range p.Status.ContainerStatuses {
		if c.State.Running == nil {
			return false
		}
	}
	return len(p.Status.ContainerStatuses) > 0
}

// findSystem returns the system that the pod runs, with its selector and container.
// Distributions of etcd have the same labels; the one whose certificates are mounted wins.
func (p *Pod) findSystem(named model.System, o Options) (found Cluster, ok bool) {
	for _, name := range Systems() {
		c := Cluster{System: model.System(name), Options: o}
		usual, _ := o.Packs.Collect(c.System)
		if c.System != named && (named != "" || usual.OnlyByName) {
			continue
		}

		settings := withOptions(*usual, o)
		hasContainers := p.hasContainer(settings.Container) && p.hasContainer(settings.LogContainer)
		switch {
		case o.Selector == "" && !(p.hasLabels(usual.Selector) && hasContainers):
			continue
		case !hasContainers && o.Container == "" && len(p.Spec.Containers) > 0:
			c.Container = p.Spec.Containers[0].Name
		}

		c.Selector = settings.Selector
		if !ok || p.hasMounted(usual.TLS) {
			found, ok = c, true
		}
	}
	return found, ok
}

// hasLabels reports whether the pod has all labels of a selector such as a=b,c=d.
func (p *Pod) hasLabels(selector string) bool {
	for pair := range strings.SplitSeq(selector, ",") {
		name, want, _ := strings.Cut(pair, "=")
		if value, ok := p.Metadata.Labels[name]; !ok || value != want {
			return false
		}
	}
	return true
}

// hasContainer is true for the empty name, which means the pod's default container.
func (p *Pod) hasContainer(name string) bool {
	return name == "" || slices.ContainsFunc(p.Spec.Containers, func(c container) bool { return c.Name == name })
}

func (p *Pod) hasMounted(files systems.TLS) bool {
	for _, c := range p.Spec.Containers {
		for _, m := range c.VolumeMounts {
			if strings.HasPrefix(files.CACert+"/", strings.TrimSuffix(m.MountPath, "/")+"/") {
				return true
			}
		}
	}
	return false
}
