package remedies

import (
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/systems"
)

// A role is a node's part in a repair. Its value is the placeholder.
type role string

const (
	concerned role = "NODE"      // the nodes to repair; MISSING is the same
	healthy   role = "HEALTHY"   // an unaffected node, the leader if there is one
	remaining role = "REMAINING" // the members whose machines are available
	intact    role = "INTACT"    // the remaining ones whose data is not damaged
	newest    role = "NEWEST"    // the remaining one whose data to keep
	others    role = "OTHERS"    // the remaining ones but the newest
)

// roleWords describe the nodes that the logs do not name.
var roleWords = map[string]string{"NODE": "the node", "MISSING": "the missing members", "HEALTHY": "a healthy member",
	"REMAINING": "every remaining member", "INTACT": "every member with intact data",
	"NEWEST": "the member with the newest data", "OTHERS": "each other member in turn"}

// A scene holds the values for one cause's placeholders: the nodes in each role, with their IDs, addresses and directories.
type scene struct {
	cause  string
	group  *model.Group
	nodes  map[string]*model.NodeState // those of the group; nil until one is needed
	voters []string
	roles  map[role][]string // nil if unknown; empty if no node has the role

	settings   systems.Settings
	dataFolder string
	isGuessed  bool // the names come from heuristic parsing, so no command gets them

	mayHaveQuorum bool // the logs do not show that it is lost
	mayBeRunning  bool // another cause makes the nodes look down
}

// newScene finds the roles for a cause that concerns these nodes.
func (a Advisor) newScene(g *model.Group, system model.System, cause string, nodes []string) *scene {
	s := &scene{cause: cause, group: g, voters: g.Voters, roles: map[role][]string{}, isGuessed: a.isGuessed(g)}
	for i, p := range slices.Backward(a.Packs.Lineage(system)) {
		if p.DataFolder != "" {
			s.dataFolder = p.DataFolder
		}
		if p.Settings != nil && i == 0 { // not inherited: a distribution has its own data layout
			s.settings = *p.Settings
		}
	}

	if len(nodes) == 0 || slices.Contains(nodes, model.NodeID(0).String()) { // no line identifies the node
		return s
	}

	s.roles[concerned] = slices.Sorted(slices.Values(nodes))
	isConcerned := func(node string) bool { return slices.Contains(nodes, node) }
	if node := s.findHealthy(isConcerned); node != "" {
		s.roles[healthy] = []string{node}
	}

	isDamaged := causes.Has(cause, causes.RemedyMovesData) || cause == causes.ForcedNewCluster
	members := slices.Clone(g.Voters)
	for _, n := range g.Nodes {
		// The configuration may be unknown, or that of the wrong cluster.
		countsAsMember := isDamaged || strings.HasSuffix(n.Role, "Candidate") && countVoters(g) == 0
		if n.Logged && countsAsMember && !slices.Contains(members, n.Node) {
			members = append(members, n.Node)
		}
	}

	if causes.Has(cause, causes.LacksQuorum|causes.NamesObservers) || cause == causes.GhostVoters {
		isEmpty := findEmpty(g)
		members = slices.DeleteFunc(members, func(node string) bool { return isConcerned(node) || isEmpty[node] })
	}
	if isDamaged {
		s.voters = members
	}
	if len(members) == 0 {
		return s
	}

	slices.Sort(members)
	s.roles[remaining] = members
	candidates := members
	if isDamaged {
		candidates = slices.DeleteFunc(slices.Clone(members), isConcerned)
	}

	s.roles[intact] = candidates
	if node := findNewest(g, candidates); node != "" {
		s.roles[newest] = []string{node}
		s.roles[others] = slices.DeleteFunc(slices.Clone(members), func(n string) bool { return n == node })
	}
	return s
}

// findHealthy returns an unaffected node: the most recent leader, or else a voter with a log.
func (s *scene) findHealthy(isConcerned func(string) bool) (node string) {
	var term uint64
	for _, n := range s.group.Nodes {
		isNewest := term == 0
		if n.Term != nil {
			isNewest = *n.Term > term
		}

		switch {
		case !n.Logged || isConcerned(n.Node) || answer.IsNamedByFile(s.group, n.Node):
		case n.Role == "Leader" && isNewest:
			node = n.Node
			if n.Term != nil {
				term = *n.Term
			}
		case node == "" && slices.Contains(s.voters, n.Node):
			node = n.Node
		}
	}
	return node
}

// concernsLeader reports whether the one node to repair is the only leader of a group with other nodes.
func (s *scene) concernsLeader() bool {
	var leaders []string
	for _, m := range s.group.Members {
		if m.Role != nil && *m.Role == "leader" {
			leaders = append(leaders, m.Name)
		}
	}
	return len(leaders) == 1 && slices.Equal(leaders, s.roles[concerned]) && len(s.group.Nodes) > 1
}

// findSuccessor returns a running, unaffected voter, or nil.
func (s *scene) findSuccessor() []string {
	for _, m := range s.group.Members {
		mayVote := m.Voter || s.group.Members.CountVoters() == 0
		if mayVote && m.Status == model.MemberRunning && !slices.Contains(s.roles[concerned], m.Name) {
			return []string{m.Name}
		}
	}
	return nil
}

// findEmpty returns the nodes that are known to have no entry.
func findEmpty(g *model.Group) map[string]bool {
	isEmpty := map[string]bool{}
	if dataOf(g) != nil {
		for _, n := range dataOf(g).Nodes {
			isEmpty[n.Node] = isEmpty[n.Node] || n.IsEmpty()
		}
	}
	return isEmpty
}

// findNewest returns the candidate whose data to keep, or "". Where the nodes differ, the
// reader chooses a side, and the candidates are that side.
func findNewest(g *model.Group, candidates []string) string {
	switch {
	case len(candidates) == 1:
		return candidates[0]
	case dataOf(g) == nil:
		return ""
	}
	if node := dataOf(g).FindNewest(candidates); node != "" {
		return node
	}
	return (&model.Data{Risk: model.NoRisk, Nodes: dataOf(g).Nodes}).FindNewest(candidates)
}

var (
	roleWord = regexp.MustCompile(`\b(NODE|MISSING|HEALTHY|REMAINING|INTACT|NEWEST|OTHERS)\b`)
	// numberHole matches {is|are}, which agrees with the number of affected nodes.
	numberHole = regexp.MustCompile(`\{([a-z ]+)\|([a-z ]+)\}`)
)

// fillProse replaces the role placeholders in text by node names, with subject as NODE.
func (s *scene) fillProse(text string, subject []string) string {
	number := "$1"
	if len(subject) > 1 || len(subject) == 0 && strings.Contains(text, "MISSING") {
		number = "$2"
	}

	return roleWord.ReplaceAllStringFunc(numberHole.ReplaceAllString(text, number), func(word string) string {
		nodes := s.roles[role(word)]
		if word == "NODE" || word == "MISSING" {
			nodes = subject
		}
		switch {
		case len(nodes) == 0:
			return roleWords[word]
		case len(nodes) == 1 && answer.IsNamedByFile(s.group, nodes[0]):
			return "this node"
		case len(nodes) > 5:
			return phrase.Nodes(append(nodes[:4:4], "others"))
		}
		return phrase.Nodes(nodes)
	})
}

func (s *scene) findNode(name string) *model.NodeState {
	if s.nodes == nil {
		s.nodes = map[string]*model.NodeState{}
		for i := range slices.Backward(s.group.Nodes) {
			s.nodes[s.group.Nodes[i].Node] = &s.group.Nodes[i]
		}
	}

	if n := s.nodes[name]; n != nil {
		return n
	}
	return &model.NodeState{Node: name}
}

// findName returns a node's name if it may be used in a command.
func (s *scene) findName(node string) string {
	if !isSafeArgument(node) || strings.Contains(node, "/") || answer.IsNamedByFile(s.group, node) {
		return ""
	}
	return node
}

// findAlias returns the newest self-reported identifier of a node that matches one of forms, or else its only matching
// alias. A node that was replaced or moved has several.
func (s *scene) findAlias(node string, forms ...*regexp.Regexp) string {
	isOther := func(word string) bool {
		return !slices.ContainsFunc(forms, func(form *regexp.Regexp) bool { return form.MatchString(word) }) || !isSafeArgument(word)
	}
	n := s.findNode(node)
	if own := slices.DeleteFunc(slices.Clone(n.OwnWords), isOther); len(own) > 0 {
		return own[len(own)-1]
	}
	if all := slices.DeleteFunc(append([]string{node}, n.Also...), isOther); len(all) == 1 {
		return all[0]
	}
	return ""
}

// findPeerURL returns a node's address with the scheme that it, or else another member, started with.
func (s *scene) findPeerURL(node string) string {
	at := s.findAlias(node, address)
	for _, n := range append([]model.NodeState{*s.findNode(node)}, s.group.Nodes...) {
		if scheme := n.PeerScheme; at != "" && (scheme == "http" || scheme == "https") {
			return scheme + "://" + at
		}
	}
	return ""
}

// findDataDir returns the data directory if all available members started with the same one.
func (s *scene) findDataDir() (dir string) {
	for i, node := range s.roles[remaining] {
		own := strings.TrimSuffix(s.findNode(node).DataDir, "/")
		if !isSafeDir(own) || i > 0 && own != dir {
			return ""
		}
		dir = own
	}
	return dir
}
