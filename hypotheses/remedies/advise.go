package remedies

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// maxCauses is how many causes of an episode get remedies.
const maxCauses = 3

// Advise sets the system of each episode, adds the remedies for its causes, and advises on the findings of servers. system
// returns the system that wrote an input, and may be nil. An episode whose inputs identify no system gets that of the
// report.
//
// Advice that depends on the system or on the number of voters also replaces the catalogue's sentence in the Remedy fields.
func (a Advisor) Advise(r *model.Report, system func(source string) model.System) {
	if system == nil {
		system = func(string) model.System { return model.UnknownSystem }
	}
	a.guessed = map[*model.Group]bool{}

	for i := range r.Groups {
		g := &r.Groups[i]
		whole := a.systemOfGroup(g, system)
		if whole == model.Etcd && r.System.Info().Runs == whole { // only a status output shows the distribution
			whole = r.System
		}

		library := answer.LibraryOf(g, cmp.Or(whole, r.System))
		chooseWords(g, library)
		for k := range g.Episodes {
			e := &g.Episodes[k]
			e.System = cmp.Or(whole, a.systemOfEpisode(e, system), r.System)
			a.adviseEpisode(g, e)
			e.ToDecide = a.episodeQuestion(g, e)
		}

		whole = cmp.Or(whole, r.System)
		g.ToDecide = a.groupQuestion(g, whole)
		if answer.IsProduct(whole) && !g.IsInstrumented {
			a.adviseOperator(g, whole)
		}
		if g.IsInstrumented {
			adviseAuthor(g, library)
		}
		if g.Server != nil {
			g.Server.Advice = a.adviseOnServer(g, whole)
		}
	}
}

// adviseEpisode adds the remedies of an episode, for an operator or for the program's author.
func (a Advisor) adviseEpisode(g *model.Group, e *model.Episode) {
	if g.IsInstrumented {
		addCodeRemedies(e, answer.LibraryOf(g, e.System))
		return
	}

	a.addRemedies(g, e)
	if a.isForAuthor(g, e.System) {
		dropServerSteps(e.Remedies)
	}
	if e.FailurePoint == nil && len(e.Causes) == 0 && g.IsOfTest() && a.isGuessed(g) {
		e.Remedy = askForEvents
	}
}

// addCodeRemedies gives each cause of an instrumented program's episode the step that points at the code.
func addCodeRemedies(e *model.Episode, library model.System) {
	e.Remedies = []model.Remedy{}
	point := e.MemberPoint
	if e.FailurePoint != nil {
		point = *e.FailurePoint
	}

	for i := range e.Causes[:min(len(e.Causes), maxCauses)] {
		c := &e.Causes[i]
		step := cmp.Or(answer.CodeStep(c.Name, point, library), c.Remedy)
		if i == 0 && e.Mistake != "" {
			step = e.Remedy
		}
		if e.Remedy == c.Remedy {
			e.Remedy = step
		}
		c.Remedy = step
		if step != "" && !slices.ContainsFunc(e.Remedies, func(o model.Remedy) bool { return o.Title == step }) {
			e.Remedies = append(e.Remedies, model.Remedy{Cause: c.Name, Title: step, Steps: []model.RemedyStep{}})
		}
	}
}

func (a Advisor) addRemedies(g *model.Group, e *model.Episode) {
	e.Remedies = []model.Remedy{}
	c := Cluster{System: e.System, Voters: countVoters(g), Stuck: slices.ContainsFunc(e.Causes, func(c model.Cause) bool {
		return causes.Has(c.Name, causes.LacksQuorum)
	})}
	add := func(cause string, nodes []string, evidence []model.Quote) (found bool) {
		s := a.newScene(g, e.System, cause, addDamaged(g, cause, findConcerned(g, cause, nodes)))
		c.AllDamaged, c.Quoted = s.isAllDamaged(), joinQuotes(evidence)
		s.mayHaveQuorum = e.FailurePoint == nil && !showsAbsentMajority(g) && (g.Server == nil || !isStuck(g, s))
		s.mayBeRunning = cause == causes.NodeDown && slices.ContainsFunc(e.Causes, func(o model.Cause) bool {
			return causes.Has(o.Name, causes.LooksLikeDown) && containsAll(o.Nodes, nodes)
		})

		list := withoutUnmet(a.fillRemedies(s, c), s)
		if s.isGuessed || isDamageUnproven(g, e, cause) {
			list = slices.DeleteFunc(list, func(r model.Remedy) bool { return r.Destroys != "" })
		}
		if !mayChangeData(e, cause, nodes) {
			list = slices.DeleteFunc(list, changesData)
		}

		for _, r := range list {
			if !slices.ContainsFunc(e.Remedies, func(o model.Remedy) bool { return o.Title == r.Title }) {
				e.Remedies = append(e.Remedies, r)
			}
		}
		return len(list) > 0
	}

	top := e.Causes[:min(len(e.Causes), maxCauses)]
	for i := range top {
		c := &top[i]
		if causes.Has(c.Name, causes.NeedsStart) && slices.ContainsFunc(top, func(o model.Cause) bool {
			return causes.Has(o.Name, causes.PreventsStart) && containsAll(o.Nodes, c.Nodes)
		}) {
			continue
		}

		if isDamageUnproven(g, e, c.Name) { // the catalogue's sentence replaces data too
			if e.Remedy == c.Remedy {
				e.Remedy = answer.CopyFirst().Says
			}
			c.Remedy = answer.CopyFirst().Says
		}

		from := len(e.Remedies)
		if !add(c.Name, c.Nodes, c.Evidence) {
			if c.Remedy != "" {
				e.Remedies = append(e.Remedies, model.Remedy{Cause: c.Name, Title: c.Remedy, Steps: []model.RemedyStep{}})
			}
			continue
		}

		if from < len(e.Remedies) && (e.System != model.UnknownSystem || countVoters(g) == 1) {
			old := c.Remedy
			c.Remedy = summarize(e.Remedies[from])
			if e.Remedy == old {
				e.Remedy = c.Remedy
			}
		}
	}

	if len(e.Causes) == 0 && e.FailurePoint != nil {
		noneKnownAbsent := causes.Has(*e.FailurePoint, causes.NamesObservers) && len(absentVoters(g, nil)) == 0
		// If every node of an unknown system has a log, there is no node to start.
		hasNothingToStart := noneKnownAbsent && e.System == model.UnknownSystem && len(g.Nodes) > 1
		if !hasNothingToStart {
			if noneKnownAbsent {
				e.Remedies = append(e.Remedies, a.askCluster(e.System)...)
			}
			if from := len(e.Remedies); add(*e.FailurePoint, nil, nil) && from < len(e.Remedies) && answer.IsProduct(e.System) {
				e.Remedy = summarize(e.Remedies[from])
			}
		}
	}

	if len(e.Remedies) == 0 {
		e.Remedies = append(e.Remedies, a.askCluster(e.System)...)
	}
	sortSafestFirst(e.Remedies)
}

// isDamageUnproven reports whether a cause of an episode is a lost or corrupt log that is only one of several explanations.
func isDamageUnproven(g *model.Group, e *model.Episode, cause string) bool {
	if cause != causes.LogLost && cause != causes.LogCorrupt {
		return false
	}

	isGuessOfServer := g.Server != nil && g.Server.CauseName() == cause && g.Server.Certainty() == model.Possible
	isSuggested := slices.ContainsFunc(e.Causes, func(c model.Cause) bool { return c.Name == cause && c.Suggested })
	return isSuggested || isGuessOfServer
}

// askCluster returns the status command that shows the running members and the leader, for an episode whose cause is
// unknown.
func (a Advisor) askCluster(system model.System) []model.Remedy {
	probe := a.chooseProbe(system, []string{causes.QuorumLost, causes.NoLeader}, nil)
	if probe == nil {
		return nil
	}
	c := newCommand(probe)
	action := "check " + c.Shows
	return []model.Remedy{{Title: "Query the cluster for its running members and its leader",
		Steps: []model.RemedyStep{{Run: c.Run, Does: "on " + c.On + ": " + action,
			Place: "on " + c.On, On: c.On, Action: action, ReadOnly: true}}}}
}

// findConcerned returns the nodes to repair. Some causes may name their observers instead; for those, it returns the named
// nodes if none of them has a log, and otherwise the absent voters.
func findConcerned(g *model.Group, cause string, nodes []string) []string {
	hasLog := slices.ContainsFunc(g.Nodes, func(n model.NodeState) bool { return n.Logged && slices.Contains(nodes, n.Node) })
	if causes.Has(cause, causes.NamesObservers) && (hasLog || len(nodes) == 0) {
		return absentVoters(g, nodes)
	}
	return nodes
}

// absentVoters returns the voters that have no log, responded neither to a peer nor to a status command, and are not in
// present. It returns nil if no node has a log.
func absentVoters(g *model.Group, present []string) []string {
	var out []string
	if !slices.ContainsFunc(g.Nodes, func(n model.NodeState) bool { return n.Logged }) {
		return nil
	}

	for _, n := range g.Nodes {
		responds := n.Commit != nil || g.Members.StatusOf(n.Node) == model.MemberRunning
		if !n.Logged && !responds && slices.Contains(g.Voters, n.Node) && !slices.Contains(present, n.Node) {
			out = append(out, n.Node)
		}
	}
	return out
}

func containsAll(all, some []string) bool {
	return !slices.ContainsFunc(some, func(n string) bool { return !slices.Contains(all, n) })
}

// countVoters returns the number of voters in the group's configuration, or 0 if no log shows it: the nodes that were merely
// seen may be a subset.
func countVoters(g *model.Group) int {
	n := 0
	for _, m := range g.Ledgers.Membership {
		if m.From == "config" {
			n = max(n, len(m.Voters))
		}
	}
	return n
}

// summarize describes a remedy in one or two sentences, starting with what it destroys.
func summarize(r model.Remedy) string {
	if r.Destroys != "" {
		return answer.ToSentence("loses "+r.Destroys) + " " + answer.ToSentence(r.Title)
	}
	return answer.ToSentence(r.Title)
}

// systemOfGroup returns the system that wrote most of the group's inputs.
func (a Advisor) systemOfGroup(g *model.Group, system func(string) model.System) model.System {
	var all []model.System
	for _, n := range g.Nodes {
		for _, s := range n.Sources {
			all = append(all, system(s))
		}
	}
	s, _ := a.Packs.CommonSystem(all)
	return s
}

// systemOfEpisode returns the system that wrote the episode's evidence.
func (a Advisor) systemOfEpisode(e *model.Episode, system func(string) model.System) model.System {
	var all []model.System
	if e.StartAt != nil {
		all = append(all, system(e.StartAt.Source))
	}

	for _, c := range e.Causes {
		for _, q := range c.Evidence {
			all = append(all, system(q.Source))
		}
	}

	s, _ := a.Packs.CommonSystem(all)
	return s
}
