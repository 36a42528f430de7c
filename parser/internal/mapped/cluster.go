package mapped

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/model"
)

// An Origin is where a line was written.
type Origin struct {
	Log    int    // identifies a log, with all its files
	Writer string // the process, if a collector's prefix names it
	Node   string // as the user's label or the patterns under file give it; may be empty
}

// A Survey collects what the first lines of one log show about its nodes. Its zero value is ready for use.
type Survey struct {
	writers      map[Origin]string // the one node that an origin names; severalNodes if there are more
	named        map[naming]bool
	lacksSenders bool
}

// severalNodes is no name, since a name has no space.
const severalNodes = " "

// A naming is a name in a line, with what it takes to tell whose it is.
type naming struct {
	Origin
	group, node string // node is empty if the line does not name its writer
	hole        stage.Hole
	name        string
}

// maxNamings bounds the memory if a pattern captures something other than a node.
const maxNamings = 1 << 14

// Add notes a fact.
func (s *Survey) Add(o Origin, f *Fact) {
	if s.writers == nil {
		s.writers, s.named = map[Origin]string{}, map[naming]bool{}
	}

	node := f.Values[stage.NodeHole]
	if known, ok := s.writers[o]; node != "" && !ok {
		s.writers[o] = strings.Clone(node)
	} else if node != "" && node != known {
		s.writers[o] = severalNodes
	}

	s.note(o, f, stage.AliasHole, f.Values[stage.AliasHole] != "")
	s.note(o, f, stage.NodeHole, f.IsStatement())
	s.note(o, f, stage.PeerHole, f.isMessage() && f.Values[stage.PeerHole] != "" && f.Values[stage.PeerHole] != broadcast)
	s.lacksSenders = s.lacksSenders || f.lacksSender()
}

func (s *Survey) note(o Origin, f *Fact, h stage.Hole, isNamed bool) {
	n := naming{o, f.Values[stage.GroupHole], f.Values[stage.NodeHole], h, f.Values[h]}
	if isNamed && !s.named[n] && len(s.named) < maxNamings {
		s.named[naming{o, strings.Clone(n.group), strings.Clone(n.node), h, strings.Clone(n.name)}] = true
	}
}

// A Cluster is what the surveys of all logs show together. Once its leaders are added, it is safe for concurrent use.
type Cluster struct {
	*Rules
	ID func(name string) model.NodeID // the same for each spelling of a node

	// LacksSenders is set if some appends do not name their sender. Leaders must then get the facts of all logs.
	LacksSenders bool
	Leaders      Leaders

	// NeedsHistory is set if facts must pass through a [History].
	NeedsHistory bool

	aliases map[string]string
	owners  map[Origin]string
	members map[string]map[model.NodeID]string // by group
	writers map[model.NodeID]bool
	peers   map[model.NodeID]string
}

// NewCluster joins surveys. previous has the second names of the logs that were read before, and may be nil.
func NewCluster(rules *Rules, id func(string) model.NodeID, previous *Cluster, surveys ...*Survey) *Cluster {
	c := &Cluster{Rules: rules, ID: id, aliases: map[string]string{}, owners: map[Origin]string{},
		members: map[string]map[model.NodeID]string{}, writers: map[model.NodeID]bool{}, peers: map[model.NodeID]string{}}
	if previous != nil {
		maps.Copy(c.aliases, previous.aliases)
	}

	var named []naming
	for _, s := range surveys {
		maps.Copy(c.owners, s.writers)
		named, c.LacksSenders = slices.AppendSeq(named, maps.Keys(s.named)), c.LacksSenders || s.lacksSenders
	}
	maps.DeleteFunc(c.owners, func(_ Origin, node string) bool { return node == severalNodes })

	// The order decides between two nodes that claim one alias, so it must not be that of a map.
	slices.SortFunc(named, func(a, b naming) int {
		return cmp.Or(cmp.Compare(a.node, b.node), cmp.Compare(a.name, b.name), a.Log-b.Log)
	})
	for _, n := range named {
		if node := c.writerOf(n.Origin, n.node); n.hole == stage.AliasHole && node != "" {
			c.aliases[n.name] = cmp.Or(rules.names[node], node)
		}
	}
	maps.Copy(c.aliases, rules.names)

	for _, n := range named {
		c.addMember(n)
	}
	c.NeedsHistory = c.LacksSenders || slices.ContainsFunc(rules.List, (*Rule).needsHistory)
	return c
}

func (r *Rule) needsHistory() bool {
	isBroadcast := func(c capture) bool { return c.hole == stage.PeerHole && string(c.value) == broadcast }
	return len(r.carry) > 0 || slices.ContainsFunc(r.set, isBroadcast)
}

func (c *Cluster) addMember(n naming) {
	name := c.usualName(n.name)
	if n.hole == stage.NodeHole {
		name = c.usualName(c.writerOf(n.Origin, n.node))
	}
	if n.hole == stage.AliasHole || name == "" {
		return
	}

	id := c.ID(name)
	if n.hole == stage.NodeHole {
		c.writers[id] = true
	} else {
		c.peers[id] = name
	}

	if c.members[n.group] == nil {
		c.members[n.group] = map[model.NodeID]string{}
	}
	c.members[n.group][id] = name
}

// writerOf returns the node that a line names as its writer, or else that of its origin.
func (c *Cluster) writerOf(o Origin, named string) string {
	switch {
	case named != "":
		return named
	case o.Node != "":
		return o.Node
	}
	return c.owners[o]
}

func (c *Cluster) usualName(name string) string {
	if usual, ok := c.aliases[name]; ok {
		return usual
	}
	return name
}

// Resolve gives a fact its writer, and its nodes their usual names.
func (c *Cluster) Resolve(o Origin, f *Fact) {
	v := &f.Values
	v[stage.NodeHole] = c.writerOf(o, v[stage.NodeHole])
	if len(c.aliases) == 0 {
		return
	}

	v[stage.NodeHole], v[stage.PeerHole] = c.usualName(v[stage.NodeHole]), c.usualName(v[stage.PeerHole])
	for _, h := range [...]stage.Hole{stage.VotersHole, stage.LearnersHole, stage.OutgoingVotersHole} {
		names := strings.FieldsFunc(v[h], func(r rune) bool { return strings.ContainsRune(`[](){}, "'`, r) })
		for i, name := range names {
			names[i] = c.usualName(name)
		}
		if len(names) > 0 {
			v[h] = "[" + strings.Join(names, ",") + "]"
		}
	}
}

// Members returns the names of the nodes that write or exchange messages, in any order.
func (c *Cluster) Members() (names []string) {
	for _, members := range c.members {
		names = slices.AppendSeq(names, maps.Values(members))
	}
	return names
}

// FindStranger returns a peer if the nodes call each other by names that none of them logs as its own. Each would count twice.
// One such name may be that of a leader whose log is missing.
func (c *Cluster) FindStranger() (name string, ok bool) {
	isWriter := func(id model.NodeID) bool { return c.writers[id] }
	if len(c.writers) < 2 || len(c.peers) < 2 || slices.ContainsFunc(slices.Collect(maps.Keys(c.peers)), isWriter) {
		return "", false
	}
	return slices.Min(slices.Collect(maps.Values(c.peers))), true
}
