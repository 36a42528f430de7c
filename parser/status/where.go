package status

import (
	"slices"
	"strings"
)

// valueFlags are the options of ssh, kubectl and docker that take a value.
var valueFlags = []string{"-n", "--namespace", "-c", "--container", "-l", "-p", "-i", "-o", "-F", "-J",
	"-u", "--user", "-w", "--workdir", "-e", "--env", "--context", "--kubeconfig", "-L"}

// ranOn returns the node on which a command typed on host ran: ssh, kubectl exec and docker exec run it elsewhere. Other
// kubectl commands belong to no node.
func ranOn(command, host string) string {
	words := strings.Fields(command)
	for i, w := range words {
		switch w {
		case "ssh":
			if to := firstOperand(words[i+1:]); to != "" {
				return to[strings.LastIndexByte(to, '@')+1:]
			}
		case "kubectl", "oc", "docker", "podman":
			if at := slices.Index(words[i:], "exec"); at > 0 {
				pod := firstOperand(words[i+at+1:])
				return pod[strings.LastIndexByte(pod, '/')+1:]
			}
			if w == "kubectl" || w == "oc" {
				return ""
			}
		}
	}
	return host
}

// firstOperand returns the first word that is not an option or its value.
func firstOperand(words []string) string {
	for i := 0; i < len(words); i++ {
		isPathNext := i+1 < len(words) && strings.ContainsAny(words[i+1], "/.")
		switch w := words[i]; {
		case slices.Contains(valueFlags, w) && (w != "-i" || isPathNext): // ssh's -i takes a file, docker's takes nothing
			i++
		case !strings.HasPrefix(w, "-"):
			return w
		}
	}
	return ""
}
