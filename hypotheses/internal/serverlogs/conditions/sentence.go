package conditions

import (
	"net"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/serverlogs/history"
	"github.com/raftdiag/raftdiag/internal/phrase"
	"github.com/raftdiag/raftdiag/internal/shell"
)

// values are what the holes of a sentence or a command stand for.
type values struct {
	nodes, peers  []string
	addresses     []string // of the peers, or of the nodes if isFromPeers
	isFromPeers   bool     // commands are run on another node than the one that the sentence is about
	count, voters int
	took          time.Duration
}

// thisNode is the name of the only node with a log, where no line says which it is.
const thisNode = "this node"

// valuesOf returns the values of a condition, with the peers of which its node says the same.
func (v *view) valuesOf(c *condition) values {
	x := values{nodes: v.nameNodes([]*history.Member{c.node}), count: c.events, took: c.took, isFromPeers: c.is("leader-flaps")}
	if c.isCollective() {
		x.nodes = v.nameNodes(v.listAlike(c))
	}
	parts := c.parts
	if len(parts) == 0 {
		parts = []*condition{c}
		for _, o := range v.open {
			if o != c && o.scope == c.scope && o.name == c.name && o.reason == c.reason && o.counts() == c.counts() && slices.Contains(v.open, c) {
				parts = append(parts, o)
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

// nameNodes returns the names of members. One whose lines do not name it is this node; only
// among several logs is it called by its own.
func (v *view) nameNodes(nodes []*history.Member) []string {
	var names []string
	for _, m := range nodes {
		switch {
		case m == nil:
		case v.countLogs() == 1 && len(m.Aliases) == 0 && (len(m.Logs) == 0 || m.Logs[0].Writer == ""):
			names = append(names, thisNode)
		default:
			names = append(names, m.Name)
		}
	}
	slices.Sort(names)
	return names
}

var (
	dialedAddress = regexp.MustCompile(`(?:lookup ([A-Za-z0-9][\w.-]*)(?: on |: )|(?:dial tcp (?:\S+->)?|https?://)([A-Za-z0-9][\w.-]*(?::\d+)?))`)
	plainHost     = regexp.MustCompile(`^[A-Za-z0-9][\w.:-]*$`)
)

// findAddress returns the address that a line dials, else one of a member, or nothing. Both may be nil.
func findAddress(m *history.Member, f *history.Fact) string {
	var words []string
	if f != nil {
		if found := dialedAddress.FindStringSubmatch(f.Text); found != nil {
			return found[1] + found[2]
		}
	}
	if m != nil {
		words = m.Aliases
	} else if f != nil && f.Symptom != nil && f.Sign != 0 && history.IsLink[f.Sign] {
		words = f.Symptom.Peer
	}
	if i := slices.IndexFunc(words, func(w string) bool { return history.KindOf(w) == history.AddressAlias }); i >= 0 {
		return words[i]
	}
	return ""
}

// fill fills the placeholders of a sentence.
func (x values) fill(sentence string) string {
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
			if !plainHost.MatchString(host) || port == "" && (strings.Contains(command, "{port}") || strings.Contains(command, "{address}")) {
				continue
			}
			filled := strings.NewReplacer("{host}", shell.Quote(host), "{port}", shell.Quote(port), "{address}", shell.Quote(address)).Replace(command)
			if !slices.Contains(out, filled) {
				out = append(out, filled)
			}
		}
	}
	return out
}
