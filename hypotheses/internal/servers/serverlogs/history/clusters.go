package history

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/base/text/logpath"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// A Cluster holds the logs of the nodes of one cluster.
type Cluster struct {
	// Name distinguishes its groups from those of other clusters. It is empty if the group names are unique.
	Name   string
	System model.System // UnknownSystem unless other systems are among the logs
	Logs   []*timeline.Speaker

	origin origin
}

// GroupName returns the name of one of the cluster's groups in the report.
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
	product   model.System
}

func (a origin) fits(b origin) bool {
	return a.database == b.database && equalOrUnknown(a.namespace, b.namespace) && equalOrUnknown(a.product, b.product)
}

func equalOrUnknown[T ~string](a, b T) bool { return a == b || a == "" || b == "" }

// SplitClusters partitions the logs into clusters by system, by Kubernetes namespace and by the nodes that they mention. The
// groups of a multi-Raft system share their nodes, so they stay together.
func SplitClusters(logs []*timeline.Speaker, o check.Options) []*Cluster {
	var clusters []*Cluster
	var others []*timeline.Speaker
	for _, log := range logs {
		from := findOrigin(log, o)
		if from.database == "" && !slices.ContainsFunc(log.Seen, showsRaft) {
			others = append(others, log)
			continue
		}
		i := slices.IndexFunc(clusters, func(c *Cluster) bool { return c.origin.fits(from) })
		if i < 0 {
			i, clusters = len(clusters), append(clusters, &Cluster{origin: from})
		}
		c := clusters[i]
		c.origin.namespace, c.origin.product = cmp.Or(c.origin.namespace, from.namespace), cmp.Or(c.origin.product, from.product)
		c.Logs = append(c.Logs, log)
	}

	var parts []*Cluster
	for _, c := range clusters {
		for _, part := range splitDisjoint(c.Logs) {
			parts = append(parts, &Cluster{Logs: part, origin: c.origin})
		}
	}

	for _, log := range others {
		parts = attachLog(parts, log, findOrigin(log, o))
	}

	if len(parts) == 1 {
		return []*Cluster{{Logs: logs}}
	}

	nameClusters(parts, o)
	return parts
}

func findOrigin(log *timeline.Speaker, o check.Options) (from origin) {
	if len(log.Seen) > 0 && strings.HasPrefix(log.Seen[0].Group, "OVN_") {
		from.database = log.Seen[0].Group
	}

	from.namespace, _ = logpath.Container(log.Source, log.Writer)
	if o.SystemOf == nil {
		return from
	}

	// A pack without log locations describes a library, which any product may embed.
	if packs := o.Packs.Lineage(o.SystemOf(log.Source)); len(packs) > 0 && packs[len(packs)-1].Collect != nil {
		from.product = packs[len(packs)-1].Name
	}
	return from
}

// showsRaft reports whether a line is about a role, an election or a leader.
func showsRaft(s timeline.Sighting) bool {
	switch SignOf(&s.Event) {
	case model.RoleTaken, model.CampaignBegun, model.LeaderKnown, model.LeaderLost, model.VoteGranted, model.QuorumLost:
		return true
	}
	return false
}

// attachLog adds a log without Raft activity to the cluster that it fits best. A log that fits none, such as one from
// another namespace, starts a new cluster, all of whose nodes may have failed to start.
func attachLog(clusters []*Cluster, log *timeline.Speaker, from origin) []*Cluster {
	var best *Cluster
	most := -1
	for _, c := range clusters {
		if c.origin.database != "" || !equalOrUnknown(from.namespace, c.origin.namespace) {
			continue
		}
		score := 0
		if len(clusters) > 1 {
			score = scoreAffinity(c, log, from)
		}
		if score > most {
			best, most = c, score
		}
	}

	if best == nil {
		best = &Cluster{origin: from}
		clusters = append(clusters, best)
	}

	best.Logs = append(best.Logs, log)
	return clusters
}

// scoreAffinity ranks what a log shares with a cluster. In descending weight: a process, nodes, the product, a directory.
func scoreAffinity(c *Cluster, log *timeline.Speaker, from origin) (score int) {
	aliases := listReliableAliases(log)
	for i, holds := range []func(*timeline.Speaker) bool{
		func(o *timeline.Speaker) bool { return logpath.Dir(o.Source) == logpath.Dir(log.Source) },
		func(*timeline.Speaker) bool { return c.origin.product == from.product },
		func(o *timeline.Speaker) bool { return mentionsAny(o, aliases) },
		func(o *timeline.Speaker) bool { return processOf(o) == processOf(log) && o.Writer == log.Writer },
	} {
		if slices.ContainsFunc(c.Logs, holds) {
			score += 1 << i
		}
	}
	return score
}

func mentionsAny(log *timeline.Speaker, aliases map[string]bool) bool {
	isListed := func(words []string) bool { return len(words) > 0 && aliases[words[0]] }
	return slices.ContainsFunc(log.Seen, func(s timeline.Sighting) bool {
		return s.Symptom != nil && (isListed(s.Symptom.Self) || isListed(s.Symptom.Peer))
	})
}

// listReliableAliases returns the ids and addresses of all nodes in a log, and their names only if
// it has no ids: two clusters often have the same names, and all hosts have a loopback address.
func listReliableAliases(log *timeline.Speaker) map[string]bool {
	all := map[string]bool{}
	for i := range log.Seen {
		if y := log.Seen[i].Symptom; y != nil {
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
		kind := KindOf(w)
		isRoutable := kind == AddressAlias && !strings.HasPrefix(w, "127.") && !strings.HasPrefix(w, "localhost:")
		if isRoutable || !hasIDs && kind != WildcardAlias {
			reliable[w] = true
		}
	}
	return reliable
}

// splitDisjoint separates sets of concurrent logs that have no node in common. Each set needs two logs and a leader: a lone
// node without peers may have bootstrapped a cluster by mistake, which is a fault of the original cluster.
func splitDisjoint(logs []*timeline.Speaker) [][]*timeline.Speaker {
	if len(logs) < 4 {
		return [][]*timeline.Speaker{logs}
	}

	sets := NewAliasSets()
	for i, log := range logs {
		sets.Join(logAlias(i), "\x00"+processOf(log)+"\x00"+log.Writer)
		for w := range listReliableAliases(log) {
			sets.Join(logAlias(i), w)
		}
	}

	var parts [][]*timeline.Speaker
	indexOf := map[string]int{}
	for i, log := range logs {
		root := sets.Find(logAlias(i))
		if _, ok := indexOf[root]; !ok {
			indexOf[root], parts = len(parts), append(parts, nil)
		}
		parts[indexOf[root]] = append(parts[indexOf[root]], log)
	}

	if len(parts) == 1 {
		return parts
	}

	leads := func(log *timeline.Speaker) bool {
		return slices.ContainsFunc(log.Seen, func(s timeline.Sighting) bool {
			return SignOf(&s.Event) == model.LeaderKnown || s.Role == model.Leader
		})
	}

	for _, part := range parts {
		isOwn := generic.SetOf(part)
		isConcurrent := slices.ContainsFunc(part, func(log *timeline.Speaker) bool {
			return slices.ContainsFunc(logs, func(o *timeline.Speaker) bool { return !isOwn[o] && runAtSameTime(log, o) })
		})
		if len(part) < 2 || !slices.ContainsFunc(part, leads) || !isConcurrent || isOneNode(part) {
			return [][]*timeline.Speaker{logs}
		}
	}
	return parts
}

// isOneNode reports whether the logs are those of one node that mentions no other, such as Kafka's server and controller logs.
func isOneNode(logs []*timeline.Speaker) bool {
	members, _ := IdentifyMembers(logs)
	return len(members) == 1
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
		taken[c.Name]++
		if c.Name != "" && taken[c.Name] > 1 {
			c.Name += "-" + strconv.Itoa(taken[c.Name])
		}
	}
}

// ListGroups returns the groups that the cluster's lines name, or else the one without a name.
func (c *Cluster) ListGroups() map[string]bool {
	groups := map[string]bool{}
	for _, log := range c.Logs {
		for i := range log.Seen {
			if g := log.Seen[i].Group; g != "" {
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
	return "cluster-of-" + logNames(c.Logs[0])[0]
}

// findCommonDir returns the name of the deepest directory that holds all logs of a cluster.
func findCommonDir(c *Cluster) string {
	common := strings.Split(logpath.Dir(c.Logs[0].Source), "/")
	for _, log := range c.Logs {
		parts := strings.Split(logpath.Dir(log.Source), "/")
		for len(common) > 0 && (len(common) > len(parts) || !slices.Equal(common, parts[:len(common)])) {
			common = common[:len(common)-1]
		}
	}

	if len(common) == 0 {
		return ""
	}
	return strings.Trim(common[len(common)-1], ".")
}
