package contract

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/internal/trace/calltrace"
	"github.com/raftdiag/raftdiag/model"
)

// serverState follows the configuration of a node of hashicorp/raft.
type serverState struct {
	servers           []calltrace.Server
	acceptedBootstrap *call
	sendFailures      map[nodeID]*streak
	hasLed            bool // with the configuration of its bootstrap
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
		n.servers = c.Servers
		n.conf = *cmp.Or(c.Conf, &n.conf)
	case calltrace.Bootstrapped:
		if b := n.lastCallOf[calltrace.Bootstrap]; b != nil && b.Conf != nil {
			n.acceptedBootstrap = b
		}
	case calltrace.SetRole:
		n.hasLed = n.hasLed || c.Role == model.Leader && n.acceptedBootstrap != nil && slices.Equal(n.servers, n.acceptedBootstrap.Servers)
	case calltrace.ChangeMember:
		n.noteChange(c)
	case calltrace.SendFailed:
		extend(n.sendFailures, c.Message.To, c)
	case calltrace.Step:
		if m := c.Message; m.Type.IsResponse() {
			delete(n.sendFailures, m.From)
		} else if c.IsAnonymous && g.find(m.From, c.Time) != nil {
			n.deviate(headerLost, hint, n.atCreation(c), values{"peer": say.ID(n, m.From)})
		}
	}
}

func (n *node) noteChange(c *call) {
	g := n.cluster
	i := slices.IndexFunc(g.changes, func(o memberChange) bool { return o.Peer == c.Peer })
	if i < 0 {
		i = len(g.changes)
		g.changes = append(g.changes, memberChange{call: c})
	}

	switch last := &g.changes[i]; {
	case c.Error != "":
		last.refusal = c.Error
	case last.call != c && last.Method == c.Method && last.Address == c.Address && last.refusal == "":
		// Programs repeat a change on all nodes, and only the leader's counts.
	case n.state.Role != model.Leader:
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
	switch tried, waiting := n.lastCallOf[calltrace.Bootstrap], n.lastCallOf[calltrace.Leaderless]; {
	case len(n.servers) > 0 || isListed || n.lastCallOf[calltrace.Step] != nil: // it has joined, or a leader is adding it
	case tried != nil:
		n.deviate(bootstrapRefused, hint, tried, nil).because(n.Creation)
	case waiting != nil:
		hasCluster := slices.ContainsFunc(n.listOthers(), func(o *calltrace.Instance) bool { return len(o.Conf.Voters) > 0 })
		isStuck := !hasCluster && n.judgedAfter(n.Creation) >= 2*lasting // a node may wait a while to be added
		n.omit(notBootstrapped, faultIf(isStuck, latent), n.Creation, nil, n.lacks(n.Creation, n.End)).because(waiting)
	}

	for _, c := range g.changes {
		// Another call has added the same member, so the refusal did no harm.
		isMoot := c.Method != "RemoveServer" && slices.Contains(n.servers, calltrace.Server{ID: c.Peer, Name: c.Name, Address: c.Address})
		if c.Instance == n.Instance && c.refusal != "" && !isMoot {
			n.deviate(changeRefused, hint, c.call,
				values{"method": sayMethod(c.call), "name": say.RecordedText(c.call, c.Name), "error": say.RecordedError(c.call, c.refusal)})
		}
	}

	for _, s := range n.servers {
		n.checkServer(s)
	}
}

// checkBootstrap compares the node's bootstrap with earlier ones. That is harmless if a leader reaches it before it leads itself.
func (n *node) checkBootstrap() {
	own := n.acceptedBootstrap
	if own == nil {
		return
	}

	for _, o := range n.cluster.nodes {
		if b := o.acceptedBootstrap; b != nil && b.Time < own.Time && !b.Conf.Equal(*own.Conf) {
			isSplit := n.hasLed && o.hasLed && n.IsProvenPeer(o.Instance)
			n.deviate(bootstrapConflict, faultIf(isSplit, hint), own,
				values{"voters": say.Recorded(own, say.NodeNames(n, own.Conf.Voters...)), "peer": say.ID(n, o.ID),
					"peerVoters": say.Recorded(b, say.NodeNames(n, b.Conf.Voters...))})
			return
		}
	}

	// Nodes that are each alone form no cluster. A test may want several of them.
	for _, o := range n.listOthers() {
		isAlone := len(o.Conf.Members()) == 1 && o.Conf.Members()[0] == o.ID
		areBothAlone := len(n.servers) == 1 && isAlone && o.ID != n.ID
		if areBothAlone && (o.Start < n.Start || n.SharesProcess(o)) {
			rule := bootstrappedAlone

			// A sharded server has one node for each of its groups, and those are not meant to join.
			// Each gets the hint, since the first screen shows only one group.
			if n.SharesProcess(o) {
				rule = rule.inPast()
			}
			n.deviate(rule, hint, own, values{"peer": say.RecordedText(o.Creation, o.Creation.Name)})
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
	g := n.cluster

	// The call that listed the member: an accepted change, or else the bootstrap.
	origin := n.acceptedBootstrap
	if i := slices.IndexFunc(g.changes, func(c memberChange) bool { return c.Peer == s.ID && c.refusal == "" }); i >= 0 {
		origin = g.changes[i].call
	}
	n.checkAddress(s, cmp.Or(origin, n.Creation))

	isListedHere := origin != nil && origin.Instance == n.Instance
	if !isListedHere || g.isTraced(s.ID) {
		return
	}
	for _, other := range n.listOthers() {
		if other.Creation.Address == s.Address && !n.lists(other.ID) {
			n.deviate(memberID, faultIf(other.Cluster == g.Cluster, hint), origin, values{"address": say.Recorded(origin, s.Address),
				"name": say.RecordedText(origin, s.Name), "localID": say.RecordedText(other.Creation, other.Creation.Name)})
		}
	}
}

// checkAddress reports a member that runs, and that n keeps failing to reach at another address than its own.
func (n *node) checkAddress(s calltrace.Server, origin *call) {
	failures := n.sendFailures[s.ID]
	if failures == nil || failures.count < repeated {
		return
	}

	c := failures.last
	peer := n.cluster.find(s.ID, c.Time)
	if peer == nil || !peer.IsHashicorp() || peer.Creation.Address == c.Address {
		return
	}

	// A transport may listen on all interfaces, or behind a proxy that the test has cut, so this stays a hint.
	n.deviate(memberAddress, hint, origin, values{"peer": say.ID(n, s.ID), "address": say.Recorded(c, c.Address),
		"peerAddress": say.Recorded(peer.Creation, peer.Creation.Address), "error": sayError(c)})
}
