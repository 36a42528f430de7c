package history

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/internal/logpath"
	"github.com/raftdiag/raftdiag/timeline"
)

// A Cluster is the logs of nodes that belong together.
type Cluster struct {
	// Name tells its groups from those of other clusters. It is empty if their own names do.
	Name   string
	System raftdiag.System // UnknownSystem unless other systems are among the logs
	Logs   []*timeline.Speaker

	origin origin
}

// GroupName returns what a group of the cluster is called in the report.
func (c *Cluster) GroupName(group string) string {
	if c.Name == "" || group == "" {
		return c.Name + group
	}
	return c.Name + "/" + group
}

// An origin is what the nodes of one cluster share. An empty field is not known.
type origin struct {
	database  string // OVN has a cluster for each of its databases, on the same machines
	namespace string
	product   raftdiag.System
}

func (a origin) fits(b origin) bool {
	return a.database == b.database && (a.namespace == b.namespace || a.namespace == "" || b.namespace == "") &&
		(a.product == b.product || a.product == raftdiag.UnknownSystem || b.product == raftdiag.UnknownSystem)
}

// SplitClusters separates logs that were given together and belong to different clusters: by
// their system, by their namespace in Kubernetes, and by the nodes that they speak of. The groups
// of one system share their nodes, and stay together.
func SplitClusters(speakers []*timeline.Speaker, o check.Options) []*Cluster {
	var clusters []*Cluster
	var others []*timeline.Speaker
	for _, sp := range speakers {
		from := findOrigin(sp, o)
		if from.database == "" && !slices.ContainsFunc(sp.Seen, showsRaft) {
			others = append(others, sp)
			continue
		}
		i := slices.IndexFunc(clusters, func(c *Cluster) bool { return c.origin.fits(from) })
		if i < 0 {
			i, clusters = len(clusters), append(clusters, &Cluster{origin: from})
		}
		c := clusters[i]
		c.origin.namespace, c.origin.product = cmp.Or(c.origin.namespace, from.namespace), cmp.Or(c.origin.product, from.product)
		c.Logs = append(c.Logs, sp)
	}
	var parts []*Cluster
	for _, c := range clusters {
		for _, part := range splitStrangers(c.Logs) {
			parts = append(parts, &Cluster{Logs: part, origin: c.origin})
		}
	}
	for _, sp := range others {
		parts = attachSpeaker(parts, sp, findOrigin(sp, o))
	}
	if len(parts) == 1 {
		return []*Cluster{{Logs: speakers}}
	}
	nameClusters(parts, o)
	return parts
}

func findOrigin(sp *timeline.Speaker, o check.Options) (from origin) {
	if len(sp.Seen) > 0 && strings.HasPrefix(sp.Seen[0].Group, "OVN_") {
		from.database = sp.Seen[0].Group
	}
	from.namespace, _ = logpath.Container(sp.Source, sp.Writer)
	if o.SystemOf == nil {
		return from
	}
	// A pack that does not say where its logs are is that of a library, which any product may use.
	if packs := o.Packs.Lineage(o.SystemOf(sp.Source)); len(packs) > 0 && packs[len(packs)-1].Collect != nil {
		from.product = packs[len(packs)-1].Name
	}
	return from
}

// showsRaft reports whether a line tells of a role, an election or a leader.
func showsRaft(s timeline.Sighting) bool {
	switch SignOf(&s.Event) {
	case raftdiag.RoleTaken, raftdiag.CampaignBegun, raftdiag.LeaderKnown, raftdiag.LeaderLost, raftdiag.VoteGranted, raftdiag.QuorumLost:
		return true
	}
	return false
}

// attachSpeaker adds a log that shows no Raft to the cluster that it fits best. One that fits none
// is a cluster of its own, if its namespace says so: all of its nodes may fail to start.
func attachSpeaker(clusters []*Cluster, sp *timeline.Speaker, from origin) []*Cluster {
	var best *Cluster
	most := -1
	for _, c := range clusters {
		if c.origin.database != "" || from.namespace != "" && c.origin.namespace != "" && from.namespace != c.origin.namespace {
			continue
		}
		score := 0
		if len(clusters) > 1 {
			score = scoreKinship(c, sp, from)
		}
		if score > most {
			best, most = c, score
		}
	}
	if best == nil {
		best = &Cluster{origin: from}
		clusters = append(clusters, best)
	}
	best.Logs = append(best.Logs, sp)
	return clusters
}

// scoreKinship counts what a log shares with a cluster: a process, nodes, the product, a directory.
func scoreKinship(c *Cluster, sp *timeline.Speaker, from origin) (score int) {
	aliases := listReliableAliases(sp)
	for i, holds := range []func(*timeline.Speaker) bool{
		func(o *timeline.Speaker) bool { return logpath.Dir(o.Source) == logpath.Dir(sp.Source) },
		func(*timeline.Speaker) bool { return c.origin.product == from.product },
		func(o *timeline.Speaker) bool { return speaksOfAny(o, aliases) },
		func(o *timeline.Speaker) bool { return processOf(o) == processOf(sp) && o.Writer == sp.Writer },
	} {
		if slices.ContainsFunc(c.Logs, holds) {
			score += 1 << i
		}
	}
	return score
}

func speaksOfAny(sp *timeline.Speaker, aliases map[string]bool) bool {
	return slices.ContainsFunc(sp.Seen, func(s timeline.Sighting) bool {
		y := s.Symptom
		return y != nil && (len(y.Self) > 0 && aliases[y.Self[0]] || len(y.Peer) > 0 && aliases[y.Peer[0]])
	})
}

// listReliableAliases returns the ids and addresses of all nodes in a log, and their names only if
// it has no ids: two clusters often have the same names, and all hosts have a loopback address.
func listReliableAliases(sp *timeline.Speaker) map[string]bool {
	all := map[string]bool{}
	for i := range sp.Seen {
		if y := sp.Seen[i].Symptom; y != nil {
			for _, list := range [...][]string{y.Self, y.Peer} {
				for _, w := range list {
					all[w] = true
				}
			}
			for _, m := range y.Members {
				for _, w := range m.Words {
					all[w] = true
				}
			}
		}
	}
	reliable := map[string]bool{}
	for w := range all {
		if KindOf(w) == IDAlias {
			reliable[w] = true
		}
	}
	hasIDs := len(reliable) > 0
	for w := range all {
		if kind := KindOf(w); !hasIDs && kind != WildcardAlias || kind == AddressAlias && !strings.HasPrefix(w, "127.") && !strings.HasPrefix(w, "localhost:") {
			reliable[w] = true
		}
	}
	return reliable
}

// splitStrangers separates sets of logs that run at one time and never speak of the same node.
// Each needs two logs and a leader. A lone node that knows nobody may have founded a cluster by
// mistake, and that is a fault of the one cluster.
func splitStrangers(speakers []*timeline.Speaker) [][]*timeline.Speaker {
	if len(speakers) < 4 {
		return [][]*timeline.Speaker{speakers}
	}
	sets := NewAliasSets()
	for i, sp := range speakers {
		sets.Join(speakerAlias(i), "\x00"+processOf(sp)+"\x00"+sp.Writer)
		for w := range listReliableAliases(sp) {
			sets.Join(speakerAlias(i), w)
		}
	}
	var parts [][]*timeline.Speaker
	place := map[string]int{}
	for i, sp := range speakers {
		root := sets.Find(speakerAlias(i))
		if _, ok := place[root]; !ok {
			place[root], parts = len(parts), append(parts, nil)
		}
		parts[place[root]] = append(parts[place[root]], sp)
	}
	leads := func(sp *timeline.Speaker) bool {
		return slices.ContainsFunc(sp.Seen, func(s timeline.Sighting) bool {
			return SignOf(&s.Event) == raftdiag.LeaderKnown || s.Role == raftdiag.Leader
		})
	}
	for _, part := range parts {
		isConcurrent := slices.ContainsFunc(part, func(sp *timeline.Speaker) bool {
			return slices.ContainsFunc(speakers, func(o *timeline.Speaker) bool { return !slices.Contains(part, o) && runAtSameTime(sp, o) })
		})
		if len(part) < 2 || !slices.ContainsFunc(part, leads) || !isConcurrent {
			return [][]*timeline.Speaker{speakers}
		}
	}
	return parts
}

// nameClusters names the clusters whose groups would be mistaken for those of another.
func nameClusters(clusters []*Cluster, o check.Options) {
	groups, uses := make([]map[string]bool, len(clusters)), map[string]int{}
	for i, c := range clusters {
		if o.SystemOf != nil {
			c.System = o.SystemOf(c.Logs[0].Source)
		}
		groups[i] = c.ListGroups()
		for g := range groups[i] {
			uses[g]++
		}
	}
	taken := map[string]int{}
	for i, c := range clusters {
		for g := range groups[i] {
			if uses[g] > 1 {
				c.Name = chooseClusterName(c, clusters)
				break
			}
		}
		if taken[c.Name]++; c.Name != "" && taken[c.Name] > 1 {
			c.Name += "-" + strconv.Itoa(taken[c.Name])
		}
	}
}

// ListGroups returns the groups that the cluster's lines name, or else the one without a name.
func (c *Cluster) ListGroups() map[string]bool {
	groups := map[string]bool{}
	for _, sp := range c.Logs {
		for i := range sp.Seen {
			if g := sp.Seen[i].Group; g != "" {
				groups[g] = true
			}
		}
	}
	if len(groups) == 0 {
		groups[""] = true
	}
	return groups
}

// chooseClusterName returns the first of these that no other cluster has: the namespace, the
// product, the directory, or else the name of the first log.
func chooseClusterName(c *Cluster, all []*Cluster) string {
	for _, nameOf := range []func(*Cluster) string{
		func(c *Cluster) string { return c.origin.namespace },
		func(c *Cluster) string { return string(c.origin.product) },
		findCommonDir,
	} {
		if name := nameOf(c); name != "" && !slices.ContainsFunc(all, func(o *Cluster) bool { return o != c && nameOf(o) == name }) {
			return name
		}
	}
	return "cluster-of-" + speakerNames(c.Logs[0])[0]
}

// findCommonDir returns the name of the deepest directory that holds all logs of a cluster.
func findCommonDir(c *Cluster) string {
	common := strings.Split(logpath.Dir(c.Logs[0].Source), "/")
	for _, sp := range c.Logs {
		parts := strings.Split(logpath.Dir(sp.Source), "/")
		for len(common) > 0 && (len(common) > len(parts) || !slices.Equal(common, parts[:len(common)])) {
			common = common[:len(common)-1]
		}
	}
	if len(common) == 0 {
		return ""
	}
	return strings.Trim(common[len(common)-1], ".")
}
