// Package collect writes the shell script that gathers logs and states of a system's
// nodes for raftdiag. It runs nothing itself.
package collect

import (
	_ "embed"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/secrets"
	"github.com/raftdiag/raftdiag/internal/shell"
	"github.com/raftdiag/raftdiag/remedies"
)

// A Way is how the script reaches the nodes.
type Way string

// The ways. SSH is this machine where the script is given no other.
const (
	SSH     Way = "ssh"
	Local   Way = "local"
	Docker  Way = "docker"
	Kubectl Way = "kubectl"
)

// Ways lists them.
func Ways() []string { return []string{string(SSH), string(Local), string(Docker), string(Kubectl)} }

// Options say how to gather. What is empty is as the system usually has it.
type Options struct {
	Way       Way
	Nodes     []string // machines, containers or pods
	Minutes   int      // of logs
	Group     string   // queue, range, region or account
	URL       string   // at which a node answers on its own machine
	TLS       TLS
	Unit      string // of systemd
	Namespace string
	Selector  string
	Container string
}

// TLS names the files on a node with which a client connects.
type TLS struct{ CACert, Cert, Key string }

var (
	//go:embed main.sh
	mainPart string
	//go:embed ssh.sh
	sshPart string
	//go:embed local.sh
	localPart string
	//go:embed docker.sh
	dockerPart string
	//go:embed kubectl.sh
	kubectlPart string
)

var ways = map[Way]string{SSH: sshPart, Local: localPart, Docker: dockerPart, Kubectl: kubectlPart}

// ErrNoScript is returned for a system that no script can ask.
var ErrNoScript = errors.New("no script gathers its state")

// Script writes the script for a system.
func Script(system raftdiag.System, o Options) (string, error) {
	h, ok := homes[system]
	if !ok {
		h, ok = homes[system.Info().Runs]
	}
	commands := remedies.Commands(system)
	if !ok || len(commands) == 0 {
		return "", ErrNoScript
	}
	set := func(s *string, to string) {
		if to != "" {
			*s = to
		}
	}
	set((*string)(&h.way), string(o.Way))
	set(&h.url, o.URL)
	set(&h.tls.CACert, o.TLS.CACert)
	set(&h.tls.Cert, o.TLS.Cert)
	set(&h.tls.Key, o.TLS.Key)
	if h.peerTLS == (TLS{}) { // then peers most likely connect as clients do
		h.peerTLS = h.tls
		if strings.HasPrefix(h.url, "https:") {
			h.peers = strings.Replace(h.peers, "http:", "https:", 1)
		}
	}
	set(&h.unit, o.Unit)
	set(&h.group, o.Group)
	set(&h.namespace, o.Namespace)
	set(&h.selector, o.Selector)
	if o.Container != "" {
		h.container, h.logged = o.Container, o.Container
	}
	if o.Unit != "" {
		h.logs = ""
	}
	part, ok := ways[h.way]
	main := mainPart
	if !ok {
		return "", fmt.Errorf("no way to the nodes is called %q; there are %s", h.way, strings.Join(Ways(), ", "))
	}
	if o.Minutes <= 0 {
		o.Minutes = 60
	}
	var b strings.Builder
	line := func(format string, args ...any) { fmt.Fprintf(&b, format+"\n", args...) }
	line("#!/bin/sh")
	line("# Gathers the state and the logs of %s from all its nodes, for raftdiag. It only reads.", system.Info().Title)
	line("#   sh %s [-n] [%s...]   # -n only says what it would do", "collect.sh", strings.ToUpper(h.way.node()))
	line("#   raftdiag analyze raftdiag-%s-*.tar.gz", system)
	line("# Not gathered: environments, settings, files of keys. What looks like a password, a token")
	line("# or a key in a log is replaced: see clean.")
	line("# shellcheck disable=SC2016,SC2034,SC2046,SC2086,SC2329 # words are split where they are several")
	line("set -fu\numask 077\n")
	line("system=%s", shell.Quote(string(system)))
	line("minutes=%d # of logs", o.Minutes)
	line("apart=5 # seconds between the two looks at the state")
	line("patience=15 # seconds that a node has for an answer")
	body := h.state(commands)
	if body == "" {
		return "", ErrNoScript
	}
	if !strings.Contains(body, "get_peer ") {
		main = without(main, "get_peer()")
	}
	if !isHTTP(body) {
		part, main = without(part, "fetch()"), without(main, "get()")
	}
	for _, v := range []struct{ name, value, about string }{
		{"url", h.url, "where a node answers on its own machine"}, {"peers", h.peers, "where it answers its peers"},
		{"cacert", h.tls.CACert, "files for curl and the system's own client"}, {"cert", h.tls.Cert, ""}, {"key", h.tls.Key, ""},
		{"peer_cacert", h.peerTLS.CACert, "the same for the port for peers"}, {"peer_cert", h.peerTLS.Cert, ""}, {"peer_key", h.peerTLS.Key, ""},
		{"group", h.group, h.about}, {"address", h.address, ""}, {"sockets", h.sockets, ""}, {"bin", h.bin, ""},
	} {
		if used(body+part+main, v.name) {
			line("%s", strings.TrimSuffix(v.name+"="+shell.Quote(v.value)+" # "+v.about, " # "))
		}
	}
	if h.way == Kubectl {
		line("namespace=%s\nselector=%s\ncontainer=%s\nlogged=%s # the container with the log", shell.Quote(h.namespace), shell.Quote(h.selector), shell.Quote(h.container), shell.Quote(h.logged))
	}
	if h.way == Docker {
		line("name=%s # part of the containers' names", shell.Quote(h.name(system)))
	}
	line("\n# What each node is asked, twice.\nstate() {")
	for l := range strings.SplitSeq(body, "\n") {
		line("\t%s", l)
	}
	line("}\n")
	if h.way == SSH || h.way == Local {
		line("# The logs of each node.\nlogs() {")
		for l := range strings.SplitSeq(h.journal(), "\n") {
			line("\t%s", l)
		}
		line("}\n")
	}
	if len(o.Nodes) > 0 {
		part = without(part, "nodes()")
	}
	b.WriteString(part)
	if len(o.Nodes) > 0 {
		names := make([]string, len(o.Nodes))
		for i, n := range o.Nodes {
			names[i] = shell.Quote(n)
		}
		line("\nnodes() { echo %s; }", strings.Join(names, " "))
	}
	b.WriteString("\n" + secrets.ShellFunction() + "\n" + main)
	return b.String(), nil
}

// without is a script without the paragraph of a function.
func without(script, function string) string {
	parts := strings.Split(strings.TrimSuffix(script, "\n"), "\n\n")
	return strings.Join(slices.DeleteFunc(parts, func(s string) bool { return strings.Contains("\n"+s, "\n"+function) }), "\n\n") + "\n"
}

// node is what the script calls a node that it reaches.
func (w Way) node() string {
	switch w {
	case Docker:
		return "container"
	case Kubectl:
		return "pod"
	}
	return "host"
}

func used(script, name string) bool {
	return strings.Contains(script, "$"+name) || strings.Contains(script, "${"+name)
}

// isHTTP reports whether lines of the script ask a node over HTTP.
func isHTTP(lines string) bool {
	return strings.Contains(lines, "get ") || strings.Contains(lines, "get_peer ")
}

// state are the lines that ask a node for its state.
func (h *home) state(commands []remedies.Command) string {
	var lines []string
	for _, c := range commands {
		if c.Probe == "" || slices.Contains(lines, c.Probe) {
			continue
		}
		switch {
		case h.url == "" && strings.Contains(c.Probe, `"$url`): // another program's address
		case isHTTP(c.Probe) && h.way == Kubectl && h.tls != TLS{}: // the API server has no certificate for it
		case !isHTTP(c.Probe) && h.isClientInside && h.way != Kubectl && h.way != Docker:
		default:
			lines = append(lines, c.Probe)
		}
	}
	return strings.Join(lines, "\n")
}

// journal are the lines that copy the logs of a machine.
func (h *home) journal() string {
	if h.logs != "" {
		return h.logs
	}
	return fmt.Sprintf(`log "$folder/current.log" run journalctl -u %s -o short-iso --no-pager --since "-${minutes}min"`, shell.Quote(h.unit))
}

// Systems are those that a script can ask, by name.
func Systems() []string {
	var names []string
	for _, s := range raftdiag.Systems() {
		if _, err := Script(s.System, Options{}); err == nil {
			names = append(names, string(s.System))
		}
	}
	return names
}
