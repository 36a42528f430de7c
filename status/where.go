package status

import (
	"slices"
	"strings"
)

// valued are the options of ssh, kubectl and docker that take the next word.
var valued = []string{"-n", "--namespace", "-c", "--container", "-l", "-p", "-i", "-o", "-F", "-J", "-u", "--user", "-w", "--workdir", "-e", "--env", "--context", "--kubeconfig", "-L"}

// ranOn is the node on which a command ran that was typed on a host: ssh, kubectl exec
// and docker exec run it elsewhere. What kubectl and docker say themselves is of no node.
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

// firstOperand is the first word that is no option.
func firstOperand(words []string) string {
	for i := 0; i < len(words); i++ {
		switch w := words[i]; {
		case slices.Contains(valued, w) && (w != "-i" || i+1 < len(words) && strings.ContainsAny(words[i+1], "/.")): // docker's -i takes none
			i++
		case !strings.HasPrefix(w, "-"):
			return w
		}
	}
	return ""
}
