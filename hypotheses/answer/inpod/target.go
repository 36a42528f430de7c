// Package inpod rewrites the commands of a report for members that run in Kubernetes pods.
//
// The packs write their commands for a shell on a member's machine. "raftdiag kube" knows the pods, and saves them as a
// [Target] beside the collected files, so that a later "raftdiag analyze" of that directory offers the same commands.
package inpod

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/base/text/shell"
	"github.com/raftdiag/raftdiag/model"
)

// fileName is hidden, so that it is not read as a log.
const fileName = ".pods.json"

// KubectlFlags are the flags of kubectl that choose the cluster and the user. Each takes a value.
func KubectlFlags() []string {
	return []string{"context", "kubeconfig", "cluster", "user", "as", "as-group", "as-uid"}
}

// A Target is the pods of one cluster.
type Target struct {
	System       model.System `json:"system"`
	Flags        []string     `json:"kubectl_flags"` // pairs of one of KubectlFlags, with its dashes, and a value
	Namespace    string       `json:"namespace"`
	Container    string       `json:"container"` // that has the client; empty for the pod's default
	LogContainer string       `json:"log_container"`
	URL          string       `json:"url"` // only if the user gave one
	CACert       string       `json:"cacert"`
	Cert         string       `json:"cert"`
	Key          string       `json:"key"`
	Pods         []Pod        `json:"pods"`
}

// A Pod runs one member.
type Pod struct {
	Name      string `json:"name"`
	Node      string `json:"node"`
	IsStatic  bool   `json:"static"` // the kubelet runs it from a manifest on the node
	IsRunning bool   `json:"running"`
}

// Save writes the target into a directory of collected files.
func (t *Target) Save(dir string) error {
	text, err := json.MarshalIndent(t, "", "  ")
	if err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(dir, fileName), append(text, '\n'), 0o600)
}

// Load returns the target that was saved in dir, or nil if dir has none or is no directory.
func Load(dir string) (*Target, error) {
	if info, err := os.Stat(dir); err != nil || !info.IsDir() {
		return nil, nil
	}

	file := filepath.Join(dir, fileName)
	text, err := os.ReadFile(file)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}

	t := &Target{}
	if err == nil {
		err = json.Unmarshal(text, t)
	}
	if err == nil {
		err = t.validate()
	}
	if err != nil {
		return nil, fmt.Errorf("read %s: %w", file, err)
	}
	return t, nil
}

// validate rejects what would add other arguments to an offered command. The directory may come from someone else.
func (t *Target) validate() error {
	if len(t.Pods) == 0 || len(t.Flags)%2 != 0 {
		return errors.New("the list of pods or of flags is incomplete")
	}

	for pair := range slices.Chunk(t.Flags, 2) {
		if name, ok := strings.CutPrefix(pair[0], "--"); !ok || !slices.Contains(KubectlFlags(), name) {
			return fmt.Errorf("unexpected kubectl flag %q", pair[0])
		}
	}

	names := []string{t.Namespace}
	for _, p := range t.Pods {
		names = append(names, p.Name)
	}

	for _, name := range names {
		if !shell.IsPlain(name) || name[0] == '-' {
			return fmt.Errorf("invalid name %q", name)
		}
	}
	return nil
}

func (t *Target) isStatic() bool { return t.Pods[0].IsStatic }

// findPods returns the pods of a step's place, such as "m1 and m2" or "every member". A place that names no member gets one
// running pod, if possible none of the suspects. A member without a known pod gets the placeholder POD.
func (t *Target) findPods(g *model.Group, place string, suspects []string) (names []string) {
	if strings.HasPrefix(place, "every ") || strings.HasPrefix(place, "each ") {
		for _, p := range t.Pods {
			if p.IsRunning {
				names = append(names, p.Name)
			}
		}
	}

	for word := range strings.FieldsSeq(strings.ReplaceAll(place, ",", " ")) {
		if pod := t.findPod(g, word); pod != "" {
			names = append(names, pod)
		} else if slices.ContainsFunc(g.Nodes, func(n model.NodeState) bool { return n.Node == word }) {
			names = append(names, "POD")
		}
	}

	if len(names) > 0 {
		return slices.Compact(names)
	}

	namesRole := strings.Contains(place, "newest") || strings.Contains(place, "missing") || strings.Contains(place, "leader")
	if namesRole || place == "the node" {
		return []string{"POD"} // a particular member that the logs do not identify
	}

	rank := func(p Pod) int {
		switch {
		case !p.IsRunning:
			return 2
		case slices.ContainsFunc(suspects, func(member string) bool { return t.findPod(g, member) == p.Name }):
			return 1
		}
		return 0
	}
	return []string{slices.MinFunc(t.Pods, func(a, b Pod) int { return rank(a) - rank(b) }).Name}
}

// findPod returns the pod of a member, or "". A pod's files are in a directory of its name.
func (t *Target) findPod(g *model.Group, member string) string {
	names := []string{member}
	if i := slices.IndexFunc(g.Nodes, func(n model.NodeState) bool { return n.Node == member }); i >= 0 {
		for _, source := range g.Nodes[i].Sources {
			if strings.HasSuffix(source, ".log") { // a status output may list other members
				names = append(names, filepath.Base(filepath.Dir(source)))
			}
		}
		names = append(names, g.Nodes[i].Also...)
	}

	for _, name := range names {
		host, _, _ := strings.Cut(name, ".") // vault-0.vault-internal:8201
		for _, p := range t.Pods {
			isStaticOnNode := p.IsStatic && p.Node == name
			if p.Name == name || p.Name == host || isStaticOnNode {
				return p.Name
			}
		}
	}
	return ""
}
