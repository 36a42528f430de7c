// Package collect writes the shell script that gathers logs and states of a system's
// nodes for raftdiag. It runs nothing itself.
package collect

import (
	"cmp"
	_ "embed"
	"errors"
	"fmt"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/raftdiag/raftdiag/internal/base/privacy/secrets"
	"github.com/raftdiag/raftdiag/internal/base/text/shell"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/systems"
)

// A Way is how the script reaches the nodes.
type Way string

// The access methods. SSH without any hosts runs on this machine.
const (
	SSH     Way = "ssh"
	Local   Way = "local"
	Docker  Way = "docker"
	Kubectl Way = "kubectl"
)

// Ways lists the names of the access methods.
func Ways() []string { return []string{string(SSH), string(Local), string(Docker), string(Kubectl)} }

// Options configure the script. Empty fields take the system's defaults.
type Options struct {
	Packs     systems.Set // a user's packs
	Way       Way
	Nodes     []string    // machines, containers or pods
	Minutes   int         // of logs
	Group     string      // queue, range, region or account
	URL       string      // a node's endpoint, as seen from its own machine
	TLS       systems.TLS // files on the nodes
	Unit      string      // of systemd
	Namespace string
	Selector  string
	Container string

	KubectlFlags []string // for each call of kubectl, such as --context and its value
	Folder       string   // a new output folder, used instead of an archive
}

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

// mainBegins is the line of main.sh at which its functions end.
const mainBegins = "\nonly=\n"

// ErrNoScript is returned for a system that has no collection script.
var ErrNoScript = errors.New("the system has no collection script")

// withOptions overrides a system's defaults with the user's options.
func withOptions(c systems.Collect, o Options) *systems.Collect {
	c.Via, c.URL, c.Group = cmp.Or(string(o.Way), c.Via), cmp.Or(o.URL, c.URL), cmp.Or(o.Group, c.Group)
	c.Namespace, c.Selector = cmp.Or(o.Namespace, c.Namespace), cmp.Or(o.Selector, c.Selector)
	c.Container, c.LogContainer = cmp.Or(o.Container, c.Container), cmp.Or(o.Container, c.LogContainer)
	c.TLS.CACert = cmp.Or(o.TLS.CACert, c.TLS.CACert)
	c.TLS.Cert = cmp.Or(o.TLS.Cert, c.TLS.Cert)
	c.TLS.Key = cmp.Or(o.TLS.Key, c.TLS.Key)
	if o.Unit != "" {
		c.Unit, c.Files, c.Logs = o.Unit, nil, ""
	}
	return &c
}

// Origin returns a sentence that names the user's packs from which the script for a system
// has its commands, or "" if they are all built in.
func Origin(system model.System, packs systems.Set) string {
	_, withProbes := packs.Probes(system)
	_, withCollect := packs.Collect(system)
	var dirs []string
	for _, p := range slices.Compact([]*systems.Pack{withProbes, withCollect}) {
		if p != nil && !p.IsBuiltin {
			dirs = append(dirs, strconv.Quote(p.Dir))
		}
	}

	if len(dirs) == 0 {
		return ""
	}
	return "The script contains commands from the pack " + strings.Join(dirs, " and the pack ") + ". Review them before you run it."
}

// onlyReads is promised only for the commands of built-in packs.
const onlyReads = " It is read-only."

// Script writes the script for a system.
func Script(system model.System, o Options) (string, error) {
	if !o.Packs.CanCollect(system) {
		return "", ErrNoScript
	}

	probes, _ := o.Packs.Probes(system)
	usual, _ := o.Packs.Collect(system)
	c := withOptions(*usual, o)
	way := Way(c.Via)
	part, ok := ways[way]
	if !ok {
		return "", fmt.Errorf("unknown access method %q (hint: %s)", way, strings.Join(Ways(), ", "))
	}

	main, promise := mainPart, onlyReads
	if origin := Origin(system, o.Packs); origin != "" {
		main, promise = strings.Replace(main, onlyReads, "", 1), "\n# "+origin
	}
	if o.Minutes <= 0 {
		o.Minutes = 60
	}

	var b strings.Builder
	line := func(format string, args ...any) { fmt.Fprintf(&b, format+"\n", args...) }
	line("#!/bin/sh")
	line("# Collects the status and logs of %s from all its nodes, for raftdiag.%s", o.Packs.Info(system).Title, promise)
	line("#   sh %s [-n] [%s...]   # -n is a dry run", "collect.sh", strings.ToUpper(way.nodeNoun()))
	line("#   raftdiag analyze raftdiag-%s-*.tar.gz", system)
	line("# Not collected: environments, settings and key files. Anything in a log that looks like")
	line("# a password, token or key is masked: see clean.")
	line("# shellcheck disable=SC2016,SC2034,SC2046,SC2086,SC2329 # words are split where they are several")
	line("set -fu\numask 077\n")
	line("system=%s", shell.Quote(string(system)))
	line("minutes=%d # of logs", o.Minutes)
	line("apart=5 # seconds between the two status queries")
	line("patience=15 # timeout of each query, in seconds")
	line("into=%s # a new directory to write instead of an archive", shell.Quote(o.Folder))
	body := stateLines(c, probes)
	if body == "" {
		return "", ErrNoScript
	}

	if !strings.Contains(body, "get_peer ") {
		main = removeFunction(removeFunction(main, "get_peer()"), "schemes()")
	}

	if strings.Contains(body, "get_peer ") && strings.HasPrefix(c.URL, "http:") {
		body = "check_client || return\n" + body
	} else {
		main = removeFunction(main, "check_client()")
	}

	if !strings.Contains(body, "optional ") && !strings.Contains(body, forwards) {
		main = removeFunction(main, "optional()")
	}
	if !strings.Contains(body, forwards) {
		part = removeFunction(part, "get_forwarded()")
	}
	if !isHTTP(body) {
		part, main = removeFunction(part, "fetch()"), removeFunction(main, "get()")
	}

	for _, v := range []struct{ name, value, about string }{
		{"url", c.URL, "a node's client URL, as seen from its own host"}, {"peers", c.PeerURL, "its peer URL"},
		{"cacert", c.TLS.CACert, "files for curl and the system's own client"}, {"cert", c.TLS.Cert, ""}, {"key", c.TLS.Key, ""},
		{"peer_cacert", c.PeerTLS.CACert, "the same for the peer port"}, {"peer_cert", c.PeerTLS.Cert, ""}, {"peer_key", c.PeerTLS.Key, ""},
		{"group", c.Group, c.GroupDoc}, {"address", c.Address, ""}, {"sockets", c.Sockets, ""}, {"bin", c.Bin, ""},
	} {
		if usesVariable(body+part+main, v.name) {
			line("%s", strings.TrimSuffix(v.name+"="+shell.Quote(v.value)+" # "+v.about, " # "))
		}
	}

	if way == Kubectl {
		line("namespace=%s\nselector=%s\ncontainer=%s\nlogged=%s # the container with the log",
			shell.Quote(c.Namespace), shell.Quote(c.Selector), shell.Quote(c.Container), shell.Quote(c.LogContainer))
		line(`kubectl() { exec %s "$@"; }`, quoteAll(append([]string{"kubectl"}, o.KubectlFlags...)))
	}

	if way == Docker {
		line("name=%s # part of the containers' names", shell.Quote(cmp.Or(c.Container, string(system))))
	}

	line(`
# The status queries, which run twice on each node.
state() {`)
	for l := range strings.SplitSeq(body, "\n") {
		line("\t%s", l)
	}

	line("}\n")
	if way == SSH || way == Local {
		line("# The logs of each node.\nlogs() {")
		for l := range strings.SplitSeq(logLines(c), "\n") {
			line("\t%s", l)
		}
		line("}\n")
	}

	if len(o.Nodes) > 0 {
		part = removeFunction(part, "nodes()")
	}

	b.WriteString(part)
	if len(o.Nodes) > 0 {
		line("\nnodes() { echo %s; }", quoteAll(o.Nodes))
	}

	b.WriteString("\n" + secrets.ShellFunction() + "\n" + main)
	return b.String(), nil
}

// quoteAll quotes words for a shell.
func quoteAll(words []string) string {
	quoted := make([]string, len(words))
	for i, word := range words {
		quoted[i] = shell.Quote(word)
	}
	return strings.Join(quoted, " ")
}

// removeFunction returns a script without the paragraph of a function.
func removeFunction(script, function string) string {
	parts := strings.Split(strings.TrimSuffix(script, "\n"), "\n\n")
	return strings.Join(slices.DeleteFunc(parts, func(s string) bool { return strings.Contains("\n"+s, "\n"+function) }), "\n\n") + "\n"
}

// nodeNoun is what the script calls a node that it reaches.
func (w Way) nodeNoun() string {
	switch w {
	case Docker:
		return "container"
	case Kubectl:
		return "pod"
	}
	return "host"
}

func usesVariable(script, name string) bool {
	return strings.Contains(script, "$"+name) || strings.Contains(script, "${"+name)
}

// forwards begins a line of the script that needs kubectl port-forward.
const forwards = "get_forwarded "

// isHTTP reports whether lines of the script query a node over HTTP.
func isHTTP(lines string) bool {
	return strings.Contains(lines, "get ") || strings.Contains(lines, "get_peer ")
}

// stateLines returns the lines that query a node's state.
func stateLines(c *systems.Collect, probes []systems.Probe) string {
	var lines []string
	way := Way(c.Via)
	canReadSettings := way == SSH || way == Local // etcd's images have no shell
	lacksClient := c.ClientInContainer && way != Kubectl && way != Docker
	for _, p := range probes {
		switch {
		case p.Script == "" || slices.Contains(lines, p.Script):
		case strings.HasPrefix(p.Script, forwards) && way != Kubectl:
		case strings.HasPrefix(p.Script, "get_peer ") && !canReadSettings: // nothing shows whether that port uses TLS
		case c.URL == "" && strings.Contains(p.Script, `"$url`): // another program's address
		case isHTTP(p.Script) && way == Kubectl && c.TLS != systems.TLS{}: // the API server has no certificate for it
		case !isHTTP(p.Script) && lacksClient:
		default:
			lines = append(lines, strings.TrimSpace(p.Script))
		}
	}
	return strings.Join(lines, "\n")
}

// logLines returns the lines that copy the logs of a machine.
func logLines(c *systems.Collect) string {
	if c.Logs != "" {
		return strings.TrimSpace(c.Logs)
	}
	if len(c.Files) == 0 {
		return fmt.Sprintf(`log "$folder/current.log" run journalctl -u %s -o short-iso --no-pager --since "-${minutes}min"`, shell.Quote(c.Unit))
	}

	var lines []string
	for _, f := range c.Files {
		newestPart := "cat " + quoteGlob(f.Path) + " | tail -c 50000000"
		lines = append(lines, `log "`+path.Join(f.Under, "$folder/current.log")+`" run sh -c `+shell.Quote(newestPart))
	}
	return strings.Join(lines, "\n")
}

// quoteGlob quotes all of a path but its asterisks.
func quoteGlob(pattern string) string {
	parts := strings.Split(pattern, "*")
	for i, part := range parts {
		if part != "" {
			parts[i] = shell.Quote(part)
		}
	}
	return strings.Join(parts, "*")
}

// Systems lists the names of the built-in systems that have a script.
func Systems() []string {
	var names []string
	for _, s := range model.Systems() {
		if systems.Set(nil).CanCollect(s.System) {
			names = append(names, string(s.System))
		}
	}
	return names
}
