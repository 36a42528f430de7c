package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/internal/collect"
	"github.com/raftdiag/raftdiag/internal/shell"
)

// A kubectl is the user's own program, with the flags that choose the cluster.
type kubectl struct {
	flags  []string
	in     io.Reader // a login may ask the user
	errOut io.Writer
}

// listLimit is how long the list of pods may take: an API server without etcd often hangs.
const listLimit = time.Minute

var (
	errForbidden = errors.New("not allowed to list pods (hint: choose another namespace with -n)")
	errNoConfig  = errors.New(
		"kubectl fell back to localhost:8080 because no cluster is configured (hint: set KUBECONFIG or pass --kubeconfig)")
	errAPIDown = errors.New("the API server is not responding, or cannot reach its etcd")

	apiDownPattern = regexp.MustCompile(
		`(?i)refused|timeout|timed out|deadline exceeded|no route to host|connection reset|\bEOF\b|etcdserver:|ServiceUnavailable|InternalError|unable to handle the request`)
)

// formatCommand returns a call as the user would type it.
func (k kubectl) formatCommand(args []string) string {
	words := slices.Concat([]string{"kubectl"}, k.flags, args)
	for i := range words {
		words[i] = shell.Quote(words[i])
	}
	return strings.Join(words, " ")
}

// listPods runs kubectl with args, which ask for pods in JSON. What kubectl says on its
// standard error is passed on.
func (k kubectl) listPods(ctx context.Context, args []string) ([]collect.Pod, error) {
	limited, cancel := context.WithTimeout(ctx, listLimit)
	defer cancel()
	var list, said bytes.Buffer
	cmd := exec.CommandContext(limited, "kubectl", slices.Concat(k.flags, args)...)
	cmd.Stdin, cmd.Stdout, cmd.Stderr, cmd.WaitDelay = k.in, &list, io.MultiWriter(k.errOut, &said), time.Second
	err := cmd.Run()
	switch text := said.String(); {
	case err == nil:
		return collect.ReadPods(&list)
	case ctx.Err() != nil:
		return nil, errors.New("interrupted")
	case strings.Contains(text, "(Forbidden)"):
		return nil, errForbidden
	case strings.Contains(text, "localhost:8080"):
		return nil, errNoConfig
	case strings.Contains(text, "getting credentials"): // the login failed, whatever its words
	case limited.Err() != nil:
		return nil, fmt.Errorf("listing the pods timed out after %s: %w", listLimit, errAPIDown)
	case apiDownPattern.MatchString(text):
		return nil, errAPIDown
	}
	return nil, fmt.Errorf("%s: %w", k.formatCommand(args), err)
}

// adviceWithoutAPI says how to get the logs when kubectl cannot. %[1]s is how raftdiag is called.
const adviceWithoutAPI = `
If the network and the context are correct, the control plane's etcd may be down. Its
logs are still on the control-plane nodes. Collect them over ssh (replace kubeadm with
k3s, rke2 or openshift if needed):

    %[1]s collect kubeadm --by ssh > collect.sh
    sh collect.sh root@NODE1 root@NODE2 root@NODE3
    %[1]s analyze raftdiag-*.tar.gz

Or copy raftdiag to a kubeadm or RKE2 control-plane node and run:

    sudo ./raftdiag analyze '/var/log/pods/kube-system_etcd-*/etcd/'

If a provider manages the control plane, only the provider has these logs.`
