package contract

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/trace/calltrace"
)

// serverState follows the configuration of a node of hashicorp/raft.
type serverState struct {
	servers   []calltrace.Server
	founding  *call // the bootstrap that took effect
	unreached map[nodeID]*streak
	hasLed    bool // with the configuration of its bootstrap
}

// A memberChange is the last request to add or remove a member.
type memberChange struct {
	*call
	refusal string // empty unless it had no effect
}

func (n *node) lists(id nodeID) bool {
	return slices.ContainsFunc(n.servers, func(s calltrace.Server) bool { return s.ID == id })
}

func (n *node) checkServers(c *call) {
	switch g := n.cluster; c.Op {
	case calltrace.Start, calltrace.Configure:
		n.servers, n.conf = c.Servers, *cmp.Or(c.Conf, &n.conf)
	case calltrace.Bootstrapped:
		if b := n.latest[calltrace.Bootstrap]; b != nil && b.Conf != nil {
			n.founding = b
		}
	case calltrace.SetRole:
		n.hasLed = n.hasLed || c.Role == raftdiag.Leader && n.founding != nil && slices.Equal(n.servers, n.founding.Servers)
	case calltrace.ChangeMember:
		n.noteChange(c)
	case calltrace.SendFailed:
		extend(n.unreached, c.Message.To, c)
	case calltrace.Step:
		if m := c.Message; m.Type.IsResponse() {
			delete(n.unreached, m.From)
		} else if c.IsAnonymous && g.find(m.From, c.Time) != nil {
			n.deviate(headerLost, hint, n.atCreation(c), values{"peer": m.From})
		}
	}
}

func (n *node) noteChange(c *call) {
	g := n.cluster
	i := slices.IndexFunc(g.changes, func(o memberChange) bool { return o.Peer == c.Peer })
	if i < 0 {
		i, g.changes = len(g.changes), append(g.changes, memberChange{call: c})
	}

	switch last := &g.changes[i]; {
	case c.Error != "":
		last.refusal = c.Error
	case last.call != c && last.Method == c.Method && last.Address == c.Address && last.refusal == "":
		// Programs repeat a change on all nodes, and only the leader's counts.
	case n.state.Role != raftdiag.Leader:
		*last = memberChange{c, "it is not the leader"}
	case c.Method == "RemoveServer" && !n.lists(c.Peer):
		*last = memberChange{c, "no member has that ID"}
	default:
		*last = memberChange{call: c}
	}
}

func (n *node) checkServersEnd() {
	g := n.cluster
	n.checkBootstrap()
	isListed := slices.ContainsFunc(g.nodes, func(o *node) bool { return o.lists(n.ID) })
	switch tried, waiting := n.latest[calltrace.Bootstrap], n.latest[calltrace.Leaderless]; {
	case len(n.servers) > 0 || isListed || n.latest[calltrace.Step] != nil: // it has joined, or a leader is adding it
	case tried != nil:
		n.deviate(bootstrapRefused, hint, tried, nil).because(n.Creation)
	case waiting != nil:
		hasCluster := slices.ContainsFunc(n.listOthers(), func(o *calltrace.Instance) bool { return len(o.Conf.Voters) > 0 })
		isStuck := !hasCluster && n.judgedAfter(n.Creation) >= 2*lasting // a node may wait a while to be added
		n.deviate(notBootstrapped, faultIf(isStuck, latent), n.Creation, nil).because(waiting)
	}

	for _, c := range g.changes {
		// Another call has added the same member, so the refusal did no harm.
		isMoot := c.Method != "RemoveServer" && slices.Contains(n.servers, calltrace.Server{ID: c.Peer, Name: c.Name, Address: c.Address})
		if c.Instance == n.Instance && c.refusal != "" && !isMoot {
			n.deviate(changeRefused, hint, c.call, values{"method": c.Method, "name": strconv.Quote(c.Name), "error": c.refusal})
		}
	}

	for _, s := range n.servers {
		n.checkServer(s)
	}
}

// checkBootstrap compares the node's bootstrap with earlier ones. That is harmless if a leader reaches it before it leads itself.
func (n *node) checkBootstrap() {
	own := n.founding
	if own == nil {
		return
	}

	for _, o := range n.cluster.nodes {
		if b := o.founding; b != nil && b.Time < own.Time && !b.Conf.Equal(*own.Conf) {
			isSplit := n.hasLed && o.hasLed && n.IsProvenPeer(o.Instance)
			n.deviate(bootstrapConflict, faultIf(isSplit, hint), own,
				values{"voters": own.Conf.Voters, "peer": o.ID, "peerVoters": b.Conf.Voters}).because(b)
			return
		}
	}

	// Nodes that are each alone form no cluster. A test may want several of them.
	for _, o := range n.listOthers() {
		isAlone := len(o.Conf.Members()) == 1 && o.Conf.Members()[0] == o.ID
		if len(n.servers) == 1 && isAlone && o.ID != n.ID && (o.Start < n.Start || n.SharesProcess(o)) {
			rule := bootstrappedAlone

			// A sharded server has one node for each of its groups, and those are not meant to join.
			// Each gets the hint, since the first screen shows only one group.
			if n.SharesProcess(o) {
				rule = rule.inPast()
			}
			n.deviate(rule, hint, own, values{"peer": strconv.Quote(o.Creation.Name)})
			return
		}
	}
}

// listOthers returns the latest instances of all clusters of the test that ran together with n, itself included.
func (n *node) listOthers() (all []*calltrace.Instance) {
	for _, c := range n.Cluster.Nearby() {
		for _, o := range c.Instances {
			if o.IsHashicorp() && o.Next == nil && o.Overlaps(n.Instance) {
				all = append(all, o)
			}
		}
	}
	return all
}

// checkServer compares a member of the node's last configuration with the node that has its ID, or else its address.
func (n *node) checkServer(s calltrace.Server) {
	g, origin := n.cluster, n.founding
	if i := slices.IndexFunc(g.changes, func(c memberChange) bool { return c.Peer == s.ID && c.refusal == "" }); i >= 0 {
		origin = g.changes[i].call
	}

	if failures := n.unreached[s.ID]; failures != nil {
		c := failures.last
		peer := g.find(s.ID, c.Time)
		// A transport may listen on all interfaces, or behind a proxy that the test has cut, so this stays a hint.
		if peer != nil && peer.IsHashicorp() && failures.count >= repeated && peer.Creation.Address != c.Address {
			o := n.deviate(memberAddress, hint, cmp.Or(origin, n.Creation),
				values{"peer": s.ID, "address": c.Address, "peerAddress": peer.Creation.Address, "error": c.Error})
			o.because(peer.Creation, c)
		}
	}

	if origin == nil || origin.Instance != n.Instance || g.byID[s.ID] != nil {
		return
	}

	for _, o := range n.listOthers() {
		if o.Creation.Address == s.Address && !n.lists(o.ID) {
			found := n.deviate(memberID, faultIf(o.Cluster == g.Cluster, hint), origin,
				values{"address": s.Address, "name": strconv.Quote(s.Name), "localID": strconv.Quote(o.Creation.Name)})
			found.because(o.Creation)
		}
	}
}
