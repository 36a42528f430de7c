package status

import (
	"net"
	"regexp"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// A heading is the context above an output: the command, its target and the time.
type heading struct {
	command string
	target  string // the node that the command queried, if known
	time    model.Stamp
	typed   bool // the command is directly above, not inherited from an earlier output
	lines   int  // lines above the output that belong to the heading
}

var (
	// prompt is a shell's: root@host:~#, [root@host ~]#, host$, $.
	prompt = regexp.MustCompile(`^\[?(?:[\w.-]+@)?([\w.-]*)(?:[: ][^$#%>]*)?\]?\s?[$#%>] +(\S.*)$`)
	// watched is the head of watch: Every 2.0s: COMMAND  HOST: DATE.
	watched = regexp.MustCompile(`^Every [0-9.]+s: (.+?)\s{2,}([\w.-]+): (.+)$`)
	address = regexp.MustCompile(`(?:https?://|-address[= ]|-http-addr[= ]|--endpoints?[= ]|\bnc (?:-\S+ )*|--bootstrap-\w+ |--host )(?:https?://)?(?:[^\s/@]*@)?([\w.-]+|\[[^\]]+\])((?::| )[0-9]+)?`)
	// commands are the programs that ask for a status.
	commands = regexp.MustCompile(`\b(etcdctl|etcdutl|curl|wget|consul|nomad|vault|nats|ovs-appctl|ovn-appctl|ovsdb-tool|rabbitmq[\w-]*|kafka-metadata-quorum(\.sh)?|nc|ncat|docker|kubectl|cockroach|tikv-ctl|pd-ctl|redis-cli|jq|date|ssh)\b`)
)

// maxHeadingLines is how many lines above an output are searched for its heading.
const maxHeadingLines = 6

// findNext returns the heading at the end of above. A command may print several outputs, so the command of h, the previous
// heading, is inherited if no other text intervenes.
func (h heading) findNext(above []byte) heading {
	lines := strings.Split(strings.TrimSuffix(string(above[max(0, len(above)-4096):]), "\n"), "\n")
	found, other := heading{}, 0
	for i := len(lines) - 1; i >= 0 && i >= len(lines)-maxHeadingLines; i-- {
		line := strings.TrimSpace(strings.TrimPrefix(strings.TrimSpace(lines[i]), "> "))
		if line == "" || strings.HasPrefix(line, "```") {
			continue
		}
		if t, ok := parseDateLine(line); ok && found.time == model.NoStamp {
			found.time, found.lines = t, len(lines)-i
			continue
		}

		if m := watched.FindStringSubmatch(line); m != nil {
			found.lines = len(lines) - i
			found.setCommand(m[1], m[2])
			if t, ok := parseDateLine(m[3]); ok {
				found.time = t
			}
			return found
		}

		if m := prompt.FindStringSubmatch(line); m != nil && commands.MatchString(m[2]) {
			found.lines = len(lines) - i
			found.setCommand(m[2], m[1])
			return found
		}
		other++
	}

	if other == 0 {
		found.command, found.target = h.command, h.target
	}
	return found
}

// setCommand records the command and its target: the address in it, or else the host on which it ran.
func (h *heading) setCommand(command, host string) {
	h.typed = true
	h.command, h.target = withoutSecrets(command), ranOn(command, host)
	if all := address.FindAllStringSubmatch(command, -1); len(all) == 1 {
		if name := strings.Trim(all[0][1], "[]"); name != "localhost" && !isLoopback(name) {
			h.target = name + strings.Replace(all[0][2], " ", ":", 1)
		}
	} else if len(all) > 1 {
		h.target = "" // the output identifies each node
	}
}

func isLoopback(host string) bool {
	ip := net.ParseIP(host)
	return ip != nil && (ip.IsLoopback() || ip.IsUnspecified())
}

var secrets = regexp.MustCompile(`(?i)(--?(?:user|password|passwd|token|http-auth|pass|creds|secret)[= ]\s*|(?:TOKEN|PASSWORD|SECRET)\w*=)\S+|(-\w*u\s+)\S+:\S+|(redis-cli\s.*-a\s+)\S+|(://)[^\s/@'"]+@`)

// withoutSecrets redacts the passwords and tokens in a command.
func withoutSecrets(command string) string {
	return secrets.ReplaceAllStringFunc(command, func(s string) string {
		m := secrets.FindStringSubmatch(s)
		if m[4] != "" {
			return "://***@"
		}
		return m[1] + m[2] + m[3] + "***"
	})
}

// programs maps command-line clients to their systems.
var programs = []struct {
	command string
	system  model.System
}{{"nomad", model.Nomad}, {"vault", model.Vault}, {"consul", model.Consul}}

// askedSystem returns the system whose client the command runs, or UnknownSystem.
func (h *heading) askedSystem() model.System {
	for _, p := range programs {
		if strings.Contains(h.command, p.command) {
			return p.system
		}
	}
	return model.UnknownSystem
}

var layouts = []string{
	time.RFC3339Nano, "2006-01-02 15:04:05.999999999", "2006-01-02 15:04:05 MST", "2006-01-02 15:04:05 -0700",
	"Mon Jan _2 15:04:05 MST 2006", "Mon Jan _2 15:04:05 2006", "Mon Jan _2 03:04:05 PM MST 2006", "Mon 02 Jan 2006 03:04:05 PM MST", "Mon _2 Jan 15:04:05 MST 2006",
	"2006-01-02T15:04:05",
}

// parseDateLine reads a line that is a time and nothing else, as date prints it.
func parseDateLine(line string) (model.Stamp, bool) {
	line = strings.Trim(line, "#=-* ")
	if len(line) < 15 || len(line) > 40 {
		return model.NoStamp, false
	}
	for _, l := range layouts {
		if t, err := time.Parse(l, line); err == nil {
			return model.Stamp(t.UnixNano()), true
		}
	}
	return model.NoStamp, false
}
