package parser

import (
	"bytes"
	"cmp"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/item"
)

// A heading names the writer of the lines below it:
//
//	==> node1.log <==
//	==== START logs for container etcd of pod kube-system/etcd-cp1 ====
//	root@node1:~# journalctl -u etcd -o cat
//	$ kubectl logs -n db etcd-0

var (
	dumpHeading = regexp.MustCompile(`^==== START logs for container (\S+) of pod (\S+) ====$`)
	shellPrompt = regexp.MustCompile(`^(?:\([\w.-]+\) )?(?:\[?[\w.-]+@([\w.-]+)(?::[~/][^$#%]{0,120}| [^\s$#%]{1,80} ?|\])?[$#%]|[$#%❯➜]|PS [A-Z]:[^>]*>) *(\S.*)$`)
)

// belowPrompt is the Item.Row of a heading that is a shell prompt.
const belowPrompt = 1

// readHeading reads a line that names the writer of the next ones.
func (p *reader) readHeading(s []byte, it *item.Item) bool {
	name := ""
	switch c := s[0]; {
	case c == '=' && ascii.HasPrefix(s, "==== START"):
		if m := dumpHeading.FindSubmatch(s); m != nil {
			name = string(m[2]) + "/" + string(m[1])
		}
	case mayBePrompt(s):
		if m := shellPrompt.FindSubmatch(s); m != nil {
			name = findShownWriter(string(m[1]), strings.Fields(string(m[2])))
			if name != "" {
				it.Row = belowPrompt
			}
		}
	}

	if name == "" {
		return false
	}

	it.Role, it.Event.Writer = item.FileHead, p.Names.String([]byte(name))
	return true
}

// mayBePrompt is a cheap prefilter for shellPrompt.
func mayBePrompt(s []byte) bool {
	switch c := s[0]; {
	case len(s) > 400:
		return false
	case c == '$', c == '#', c == '%', c == 0xe2, c == '(', ascii.HasPrefix(s, "PS "): // 0xe2 starts ❯ and ➜
		return true
	case ascii.IsLower(c) || c == '[' && ascii.IsLower(s[1]):
		word, _, _ := bytes.Cut(s[:min(len(s), 34)], []byte(" "))
		return bytes.IndexByte(word, '@') > 0
	}
	return false
}

var (
	containerTools = []string{"kubectl", "oc", "k", "docker", "podman", "crictl", "nerdctl", "docker-compose"}
	filePrinters   = []string{"cat", "zcat", "tail", "head", "less", "more", "grep", "egrep", "zgrep"}
	// valueFlags are the options of these tools and of ssh that are followed by a value.
	valueFlags = []string{"-n", "--namespace", "-c", "--container", "--context", "--kubeconfig", "--since", "--since-time", "--until", "--tail", "-i", "-o", "-J"}
)

// findShownWriter returns whose lines a command on a host prints: the pod or container that it
// names, the host that it logs in to, the file if that is named after a node, or else its own host.
func findShownWriter(host string, words []string) string {
	if end := slices.IndexFunc(words, func(w string) bool { return strings.ContainsAny(w[:1], "|>;&") || strings.HasPrefix(w, "2>") }); end >= 0 {
		words = words[:end]
	}

	var args []string // without options
	for i, w := range words {
		isFlagValue := i > 0 && slices.Contains(valueFlags, words[i-1])
		if w != "sudo" && w[0] != '-' && !isFlagValue {
			args = append(args, w)
		}
	}

	if len(args) < 2 {
		return host
	}

	tool, logs := path.Base(args[0]), slices.Index(args, "logs")
	hasLogsTarget := logs > 0 && logs+1 < len(args)
	switch {
	case hasLogsTarget && (slices.Contains(containerTools, tool) || slices.Contains(containerTools, args[logs-1])):
		name := path.Base(args[logs+1])
		if slices.Contains(words, "-l") || strings.ContainsAny(name, "=$`\"'") {
			return host
		}
		if strings.Contains(tool, "docker") && !strings.ContainsAny(name, ascii.Digits) { // the same name on every host
			return cmp.Or(host, name)
		}
		return name
	case tool == "ssh":
		return args[1][strings.IndexByte(args[1], '@')+1:]
	case slices.Contains(filePrinters, tool):
		if file := args[len(args)-1]; envelope.FileEnd([]byte(file)) > 0 && fileNumber(file).ok {
			return rotationOf(file).stem
		}
	}
	return host
}
