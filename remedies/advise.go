package remedies

import (
	"cmp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag"
)

// mostCauses is how many causes of an episode get remedies.
const mostCauses = 3

// Advise names the system of each episode and adds the remedies of its causes.
// system tells which system wrote an input; nil means that nobody knows. An
// episode whose inputs do not tell is of the report's system.
//
// Where the advice depends on the system or on the number of voters, it also
// takes the place of the catalogue's sentence in the older fields.
func Advise(r *raftdiag.Report, system func(source string) raftdiag.System) {
	if system == nil {
		system = func(string) raftdiag.System { return raftdiag.UnknownSystem }
	}
	for i := range r.Groups {
		g := &r.Groups[i]
		whole := systemOfGroup(g, system)
		for k := range g.Episodes {
			e := &g.Episodes[k]
			e.System = cmp.Or(whole, systemOfEpisode(e, system), r.System)
			advise(g, e)
			e.ToDecide = openQuestion(g, e)
		}
		g.ToDecide = groupQuestion(g, cmp.Or(whole, r.System))
	}
}

func advise(g *raftdiag.Group, e *raftdiag.Episode) {
	e.Remedies = []raftdiag.Remedy{}
	c := Cluster{System: e.System, Voters: voters(g), Stuck: slices.ContainsFunc(e.Causes, func(c raftdiag.Cause) bool {
		return c.Name == "dead-voters" || c.Name == "quorum-lost"
	})}
	add := func(cause string, nodes []string) (own bool) {
		list := find(cause, c)
		names := known(g, nodes)
		if noticed[cause] {
			names = known(g, absent(g, nodes))
		}
		for _, r := range list {
			r = names.fill(r)
			if cause == "node-down" && slices.ContainsFunc(e.Causes, func(o raftdiag.Cause) bool { return looksDown[o.Name] && covers(o.Nodes, nodes) }) {
				r.Title = "If it does not run: " + strings.ToLower(r.Title[:1]) + r.Title[1:]
			}
			if !slices.ContainsFunc(e.Remedies, func(o raftdiag.Remedy) bool { return o.Title == r.Title }) {
				e.Remedies = append(e.Remedies, r)
			}
		}
		return len(list) > 0
	}
	top := e.Causes[:min(len(e.Causes), mostCauses)]
	for i := range top {
		c := &top[i]
		if starts[c.Name] && slices.ContainsFunc(top, func(o raftdiag.Cause) bool { return ends[o.Name] && covers(o.Nodes, c.Nodes) }) {
			continue
		}
		from := len(e.Remedies)
		if !add(c.Name, c.Nodes) {
			if c.Remedy != "" {
				e.Remedies = append(e.Remedies, raftdiag.Remedy{Cause: c.Name, Title: c.Remedy, Steps: []raftdiag.RemedyStep{}})
			}
			continue
		}
		if from < len(e.Remedies) && (e.System != raftdiag.UnknownSystem || voters(g) == 1) {
			old := c.Remedy
			c.Remedy = sentence(e.Remedies[from])
			if e.Remedy == old {
				e.Remedy = c.Remedy
			}
		}
	}
	// Where every node has a log and the system is not known, nobody is to be started.
	if len(e.Causes) == 0 && e.FailurePoint != nil && !(noticed[*e.FailurePoint] && e.System == raftdiag.UnknownSystem && len(g.Nodes) > 1 && len(absent(g, nil)) == 0) {
		if noticed[*e.FailurePoint] && len(absent(g, nil)) == 0 {
			e.Remedies = append(e.Remedies, ask(e.System)...) // no line tells who is missing, if anybody is
		}
		add(*e.FailurePoint, nil)
	}
	if len(e.Remedies) == 0 {
		e.Remedies = append(e.Remedies, ask(e.System)...)
	}
	slices.SortStableFunc(e.Remedies, func(a, b raftdiag.Remedy) int { return danger(a) - danger(b) })
}

// starts are causes whose remedy is to start the node. Where the node ended for a
// reason that is known, that reason is mended instead: it would only end again.
var (
	starts = map[string]bool{"node-down": true, "node-restart": true}
	ends   = map[string]bool{"log-lost": true, "log-corrupt": true, "disk-full": true, "disk-failed": true, "member-removed": true,
		"cluster-id-mismatch": true, "duplicate-id": true, "dead-voters": true, "quorum-lost": true}
)

// looksDown are causes that one observer cannot tell from a node that is down.
var looksDown = map[string]bool{"partition": true, "one-way-partition": true, "packet-loss": true, "connection-refused": true, "wrong-peer-address": true, "no-address": true}

// ask is the command by which a system itself says who runs and who leads, for an
// episode whose cause is not known.
func ask(system raftdiag.System) []raftdiag.Remedy {
	c, ok := decider(system, []string{"quorum-lost", "no-leader"}, nil)
	if !ok {
		return nil
	}
	return []raftdiag.Remedy{{Title: "Ask the cluster itself which members run and who leads",
		Steps: []step{{Run: c.Run, Does: "on " + c.On + ", " + c.Takes + ": shows " + c.Shows}}}}
}

// noticed are causes that name the nodes that noticed them, not those to be mended.
var noticed = map[string]bool{"quorum-lost": true, "no-quorum": true, "no-leader": true}

// absent are the voters that have no log of their own, gave no answer to a status
// command, and are not among those present. Where there are no logs at all, nobody is
// missed.
func absent(g *raftdiag.Group, present []string) []string {
	var out []string
	if !slices.ContainsFunc(g.Nodes, func(n raftdiag.NodeState) bool { return n.Logged }) {
		return nil
	}
	for _, n := range g.Nodes {
		if !n.Logged && n.Commit == nil && slices.Contains(g.Voters, n.Node) && !slices.Contains(present, n.Node) {
			out = append(out, n.Node)
		}
	}
	return out
}

// covers reports whether all of some nodes are among others.
func covers(all, some []string) bool {
	return !slices.ContainsFunc(some, func(n string) bool { return !slices.Contains(all, n) })
}

// voters is the number of voters in the group's configuration, or 0 if no log
// shows it: nodes that were only seen are not all.
func voters(g *raftdiag.Group) int {
	n := 0
	for _, m := range g.Ledgers.Membership {
		if m.From == "config" {
			n = max(n, len(m.Voters))
		}
	}
	return n
}

// danger is 1 for a remedy that loses something, else 0.
func danger(r raftdiag.Remedy) int {
	if r.Destroys != "" {
		return 1
	}
	return 0
}

// sentence says a remedy in one or two sentences, what it loses first.
func sentence(r raftdiag.Remedy) string {
	s := strings.TrimSuffix(r.Title, ".") + "."
	if r.Destroys != "" {
		s = "Loses " + strings.TrimSuffix(r.Destroys, ".") + ". " + s
	}
	return s
}

// systemOfGroup is the system that most of the group's inputs are of.
func systemOfGroup(g *raftdiag.Group, system func(string) raftdiag.System) raftdiag.System {
	var all []raftdiag.System
	for _, n := range g.Nodes {
		for _, s := range n.Sources {
			all = append(all, system(s))
		}
	}
	s, _ := raftdiag.CommonSystem(all)
	return s
}

// systemOfEpisode is the system that the lines of its evidence are of.
func systemOfEpisode(e *raftdiag.Episode, system func(string) raftdiag.System) raftdiag.System {
	var all []raftdiag.System
	if e.StartAt != nil {
		all = append(all, system(e.StartAt.Source))
	}
	for _, c := range e.Causes {
		for _, q := range c.Evidence {
			all = append(all, system(q.Source))
		}
	}
	s, _ := raftdiag.CommonSystem(all)
	return s
}
