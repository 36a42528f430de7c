package conditions

import (
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/serverlogs/history"
	"github.com/raftdiag/raftdiag/internal/causes"
)

// A contest is between the cause of a condition, which one node's lines show, and that of a pattern across logs.
type contest struct {
	*view
	root      *condition
	pattern   *Finding
	answer    *raftdiag.Answer // with the cause of root
	isOpen    bool             // root lasts to the end
	isAlone   bool             // only one node has a log
	isNetwork bool             // the pattern blames the network, which only the logs of both ends show
}

// A Preference is one reason to take the cause of the condition, or that of the pattern.
type Preference struct {
	Name         string
	takesPattern bool
	applies      func(c *contest) bool
}

// Preferences decide a contest: the first that applies counts, and the last always does.
var Preferences = []Preference{
	{"a restart does not explain what lasts after it", false, func(c *contest) bool {
		lasts := c.root.isDown() || len(c.root.parts) > 0
		return c.pattern.Cause == "node-restart" && c.isOpen && lasts && !c.root.isExit()
	}},
	{"the nodes that were down run again", false, func(c *contest) bool {
		return c.pattern.Cause == "node-down" && c.pattern.IsOngoing && c.isOpen && c.haveStartedAgain(c.pattern.Nodes)
	}},
	{"the node's own lines say more than that it is down", false, func(c *contest) bool {
		isOwn := slices.ContainsFunc(c.listAlike(c.root), func(m *history.Member) bool { return slices.Contains(c.pattern.Nodes, m) })
		return c.pattern.Cause == "node-down" && isOwn && (c.root.isExit() || c.isOpen && !c.root.is("stopped"))
	}},
	{"the nodes with logs reach each other", false, func(c *contest) bool {
		return (c.isNetwork || c.pattern.Cause == "election-storm") && c.lackMajorityTogether(c.root)
	}},
	{"the pattern blames nodes that reach each other again", false, func(c *contest) bool {
		blamesLogged := c.isNetwork && slices.ContainsFunc(c.pattern.Nodes, (*history.Member).HasLog)
		missesPeer := c.root.CostsVote && c.isOpen
		return blamesLogged && missesPeer && c.missOnlyUnlogged()
	}},
	{"the pattern restates a failed snapshot transfer", false, func(c *contest) bool {
		return c.pattern.Cause == "snapshot-loop" && c.root.is("snapshot-not-sent") && c.root.events < history.Repeated
	}},
	{"the nodes are connected and wait to join", false, func(c *contest) bool { return c.isNetwork && c.areNewAndConnected(c.pattern.Nodes) }},
	{"the pattern ended before the condition began", false, func(c *contest) bool {
		return c.pattern.To < c.root.first.At-c.Timeouts(history.Quiet)
	}},
	{"leadership changed long before the pattern began", false, func(c *contest) bool {
		return c.root.is("leader-flaps") && (c.isAlone || c.root.first.At < c.pattern.First.At-c.Timeouts(history.Quiet))
	}},
	{"several logs show two processes with one ID", true, func(c *contest) bool { return c.pattern.Cause == "duplicate-id" && !c.isAlone }},
	{"a line states the cause", false, func(c *contest) bool {
		isLocalFault := c.root.depth() < 3 && c.root.Certainty == raftdiag.Proven && c.root.name != "exited"
		return c.root.isStated() || isLocalFault || c.root.is("votes-lost") || c.root.reason == c.reasons["name_unknown"]
	}},
	{"a handshake or an address fails, and not the network", false, func(c *contest) bool {
		return c.isNetwork && (c.root.reason == c.reasons["tls_other"] || c.root.is("address-changed"))
	}},
	{"a misconfiguration isolates the node, and gets it removed", false, func(c *contest) bool {
		return (c.isNetwork || c.pattern.Cause == "member-removed") && c.isOpen && c.root.Cause == "bad-config" && c.root.counts()
	}},
	{"the pattern compares several logs", true, func(c *contest) bool { return !c.isAlone }},
	{"the pattern is a guess, or adds nothing", false, func(c *contest) bool {
		return c.answer.Cause != nil && (c.pattern.Certainty == raftdiag.Possible || *c.answer.Cause == c.pattern.Cause)
	}},
	{"the peers respond to heartbeats, and only their appends wait", true, func(c *contest) bool {
		return c.pattern.Cause == "slow-disk" && c.root.waitsFor(c.pattern.Nodes)
	}},
	{"the condition is only a symptom or a guess", true, func(c *contest) bool {
		isElection := c.root.Layer == "election" && !c.root.is("outsider-campaigns") && c.root.name != "votes-split"
		isSymptom := c.root.is("slow-requests") && c.pattern.Certainty != raftdiag.Possible
		return isElection || (c.answer.Certainty == raftdiag.Possible || isSymptom) && !c.isNetwork
	}},
	{"one log shows no more than its conditions", false, func(*contest) bool { return true }},
}

// isExit reports whether the condition ends its process.
func (c *condition) isExit() bool { return c.EndsProcess || c.Effect == stopped }

// preferFinding gives an answer the cause of the pattern in place of root's, if the preferences say so. root may be nil.
func (v *view) preferFinding(a *raftdiag.Answer, root *condition) bool {
	f := v.finding
	if f == nil {
		return false
	}
	row, needsBothEnds := meaningOf(f.Cause), causes.Has(f.Cause, causes.NeedsBothEnds)
	if row.Step.Says == "" {
		return false
	}
	isAlone := v.countLogs() == 1
	if root != nil {
		c := &contest{v, root, f, a, slices.Contains(v.open, root), isAlone, needsBothEnds}
		p := Preferences[slices.IndexFunc(Preferences, func(p Preference) bool { return p.applies(c) })]
		if v.preference = p.Name; !p.takesPattern {
			return false
		}
	}
	row.Certainty = f.Certainty
	isSilent := slices.ContainsFunc(f.Nodes, func(m *history.Member) bool { return m.LastLineAt() < f.First.At })
	if isAlone && needsBothEnds || isSilent && f.Cause == "process-paused" { // only its own later lines tell a pause from an end
		row.Certainty = raftdiag.Possible
	} else if isAlone {
		row.Certainty = lower(row.Certainty, raftdiag.Likely)
	}
	x := values{nodes: v.nameNodes(f.Nodes), isFromPeers: needsBothEnds || f.Cause == "flapping-link"}
	if needsBothEnds && len(f.Nodes) == len(v.Members) {
		x.nodes = []string{"each member"}
	}
	if len(f.Nodes) > 0 {
		x.addresses = []string{findAddress(f.Nodes[0], nil)}
	}
	v.suspects = f.Nodes
	proof := a.Proof
	a.Proof = nil
	v.setMeaning(a, row, x)
	v.addProof(a, f.Lines[:min(len(f.Lines), 2)]...)
	a.Proof = check.AddQuotes(a.Proof, proof[:min(len(proof), 1)]...)
	return true
}
