package conditions

import (
	"net"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/base/text/shell"
)

// values fill the placeholders of a sentence or a command.
type values struct {
	nodes, peers  []string
	addresses     []string // of the peers, or of the nodes if isFromPeers
	isFromPeers   bool     // commands are run on another node than the one that the sentence is about
	count, voters int
	took          time.Duration
	longest       *history.Fact // the line that has took; may be nil
}

// thisNode is the name of the only node with a log, where no line says which it is.
const thisNode = "this node"

// In a log that mixes several nodes, two lines may come from different ones. A sentence is about some node, and a step about all.
const (
	someNode  = "a server in this log"
	everyNode = "each server in this log"
)

// valuesOf returns the values for a condition, including the other peers with which its node has the same condition.
func (v *view) valuesOf(c *condition) values {
	x := values{nodes: v.nameNodes([]*history.Member{c.node}), count: c.events, took: c.took, longest: c.longest,
		isFromPeers: c.is("leader-flaps")}
	if c.isCollective() {
		x.nodes = v.nameNodes(v.listAlike(c))
	}

	parts := c.parts
	if len(parts) == 0 {
		parts = []*condition{c}
		isOpen := slices.Contains(v.open, c)
		for _, o := range v.open {
			isSibling := o != c && o.scope == c.scope && o.isSameFault(c)
			fitsSentence := o.counts() == c.counts() && (o.events == c.events || !strings.Contains(c.Says, "{count}"))
			if !isOpen || !isSibling || !fitsSentence {
				continue
			}

			parts = append(parts, o)
			if o.took > x.took {
				x.took, x.longest = o.took, o.longest
			}
		}
	}

	for _, p := range parts {
		if p.peerName != "" {
			x.peers = append(x.peers, p.peerName)
		}
		x.addresses = append(x.addresses, findAddress(p.peer, p.best))
	}

	slices.Sort(x.peers)
	return x
}

// nameNodes returns the sorted names of members. An anonymous member is "this node" if its log is the only one, and
// otherwise takes the name of its log.
func (v *view) nameNodes(nodes []*history.Member) []string {
	var names []string
	for _, m := range nodes {
		switch {
		case m == nil:
		case m == v.Interleaved:
			names = append(names, someNode)
		case v.countLogs() == 1 && isAnonymous(m):
			names = append(names, thisNode)
		default:
			names = append(names, m.Name)
		}
	}

	slices.Sort(names)
	return names
}

func isAnonymous(m *history.Member) bool {
	return len(m.Aliases) == 0 && (len(m.Logs) == 0 || m.Logs[0].Writer == "")
}

var (
	dialedAddress = regexp.MustCompile(`(?:lookup ([A-Za-z0-9][\w.-]*)(?: on |: )|` +
		`(?:dial tcp (?:\S+->)?|https?://)([A-Za-z0-9][\w.-]*(?::\d+)?))`)
	plainHost = regexp.MustCompile(`^[A-Za-z0-9][\w.:-]*$`)
)

// findAddress returns the address that f dials, or else an address of m, or "". Both arguments may be nil.
func findAddress(m *history.Member, f *history.Fact) string {
	var words []string
	if f != nil {
		if found := dialedAddress.FindStringSubmatch(f.Text); found != nil {
			return found[1] + found[2]
		}
	}

	if m != nil {
		words = m.Aliases
	} else if f != nil && f.Symptom != nil && history.IsLink[f.Sign] {
		words = f.Symptom.Peer
	}

	if i := slices.IndexFunc(words, func(w string) bool { return history.KindOf(w) == history.AddressAlias }); i >= 0 {
		return words[i]
	}
	return ""
}

// clause is fill without the last full stop. Headlines and causes are kept in that form, which episodes need.
func (x values) clause(template string) string { return x.fill(strings.TrimSuffix(template, ".")) }

// endSentence returns a clause as a sentence. An empty one stays empty.
func endSentence(clause string) string {
	if clause == "" {
		return ""
	}
	return clause + "."
}

// fill fills the placeholders of a sentence.
func (x values) fill(sentence string) string {
	if x.count == 0 { // no lines were counted
		sentence = strings.ReplaceAll(sentence, "{count}", "several")
	}
	return phrase.Values{Nodes: x.nodes, Peers: x.peers, Count: int64(x.count), Voters: x.voters, Took: x.took}.Fill(sentence)
}

// fillCommands returns the commands for each of the first two addresses. It leaves out
// a command that needs a value which the logs do not give.
func (x values) fillCommands(commands []string) []string {
	out := []string{}
	for _, command := range commands {
		if !strings.Contains(command, "{") {
			out = append(out, command)
			continue
		}

		for _, address := range x.addresses[:min(len(x.addresses), 2)] {
			host, port, err := net.SplitHostPort(address)
			if err != nil {
				host = address
			}
			needsPort := strings.Contains(command, "{port}") || strings.Contains(command, "{address}")
			if !plainHost.MatchString(host) || needsPort && port == "" {
				continue
			}
			replacer := strings.NewReplacer("{host}", shell.Quote(host), "{port}", shell.Quote(port), "{address}", shell.Quote(address))
			filled := replacer.Replace(command)
			if !slices.Contains(out, filled) {
				out = append(out, filled)
			}
		}
	}
	return out
}
