package remedies

import (
	"cmp"
	"regexp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// adviseOnServer returns the steps for the findings of a group's servers: their own, and then those of the system.
func (a Advisor) adviseOnServer(g *model.Group, system model.System) []model.AnswerStep {
	found, data := &g.Server.Findings, g.Server.Data
	own := found.Steps()
	if needsNoRemedy(g, system) {
		return own
	}

	name, nodes := findRemedied(g)
	s := a.newScene(g, system, name, addDamaged(g, name, findConcerned(g, name, nodes)))
	c := Cluster{System: system, Voters: countVoters(g), Stuck: isStuck(g, s), AllDamaged: s.isAllDamaged(),
		Quoted: joinQuotes(found.Lines())}
	s.mayHaveQuorum = !c.Stuck && !showsAbsentMajority(g)
	list := withoutUnmet(a.fillRemedies(s, c), s)

	for i := range list {
		list[i].Cause = cmp.Or(found.CauseName(), found.Point(), name)
		s.fillDataDir(&list[i], found.Lines())
	}

	if a.isForAuthor(g, system) {
		code := answer.CodeStep(name, "", answer.LibraryOf(g, system))
		hasOwnRemedy := system.IsLibrary() && len(remediesOf(a.Packs.Find(system), name)) > 0
		own = forAuthor(own, code)
		dropServerSteps(list)
		if code != "" && !hasOwnRemedy {
			list = nil
		}
	}

	if data != nil && data.Risk != model.NoRisk {
		// Most remedies assume that the majority's data is right. Those tested in drills name the side that they keep.
		isKept := len(s.voters) > 1 && slices.ContainsFunc(nodes, func(n string) bool { return slices.Contains(data.Keep, n) })
		list = slices.DeleteFunc(list, func(r model.Remedy) bool { return r.Tried == "" || r.Destroys == "" && len(s.voters) > 1 })
		readerChooses := data.Risk == model.DataForced || c.AllDamaged || name == causes.OneNodeGroups
		lacksSide := len(data.Keep) == 0 && !readerChooses
		if isKept || len(list) == 0 || lacksSide {
			return own
		}
	}

	if c.AllDamaged && name == causes.LogCorrupt && len(own) == 1 { // the judge's backup names one member
		own = []model.AnswerStep{answer.CopyFirst()}
	}

	q := &model.Question{Logs: askForLogs(g, system)}
	if answer.IsUnexplainedDelay(found) { // the metrics come first, where the system has them
		a.addCommand(q, g, system, []string{causes.SlowNetwork}, nil)
		if q.Run != "" {
			own = slices.Concat(answer.AskSteps(q)[:1], own)
		}
		if found.CauseName() == "" {
			return own
		}
		q = &model.Question{Logs: q.Logs}
	}

	a.addCommand(q, g, system, []string{name, causes.Get(name).RemediesOf}, []string{causes.NoLeader, causes.NoQuorum})
	steps := withFixFirst(answer.Advise(g, found, own, list, q), g, name, nodes)
	if s.isGuessed || found.Certainty() == model.Possible {
		steps = answer.WithoutLosses(steps)
	}
	if windowsText.MatchString(joinQuotes(found.Lines())) {
		steps = withoutLinuxCommands(steps)
	}
	if s.mayBeAlone() && answer.IsProduct(system) {
		return withRestore(steps, system)
	}
	return steps
}

// needsNoRemedy reports whether the findings of a group's servers have all the steps that they need.
func needsNoRemedy(g *model.Group, system model.System) bool {
	found := g.Server

	// Their step separates the possible causes, and a remedy would be for only one.
	isObservation := found.Cause != nil && len(found.Cause.Possible) > 0

	// Its step names the method or the setting.
	i := found.Episode()
	isMisuse := system == "openraft" && i != nil && *i < len(g.Episodes) && g.Episodes[*i].Mistake != ""

	return found.IsAllClear() || isObservation || isMisuse
}

// findRemedied returns the cause or the failure point whose remedies the findings of a group's servers need, and the nodes to repair.
func findRemedied(g *model.Group) (name string, nodes []string) {
	found := g.Server
	name = cmp.Or(found.CauseName(), found.Point())
	absent := g.Members.AbsentVoters()

	switch {
	case name == causes.LearnerStuck: // the nodes of the symptom only report it
		return name, found.Cause.Nodes
	case name == causes.NodeDown && found.State() == model.Down && len(absent) > 1 && g.Members.LacksQuorum():
		return causes.DeadVoters, absent // its remedies cover the permanent loss of those voters
	}
	return name, found.Suspects()
}

// isStuck reports whether no majority of the voters is known to be healthy at the end of the logs.
func isStuck(g *model.Group, s *scene) bool {
	found, voters := g.Server, cmp.Or(countVoters(g), len(g.Voters))
	switch {
	case voters > 1 && causes.Has(s.cause, causes.StopsNode) && 2*len(s.roles[concerned]) >= voters:
		return true
	case s.cause == causes.ForcedNewCluster: // the old members are no longer voters
		return len(s.roles[others]) > 0 || len(s.roles[remaining]) > 2
	case found.State() != model.Down || s.cause == causes.QuotaExceeded: // the leader itself refuses the writes
		return false
	}
	return found.Scope() == model.ClusterScope || causes.Has(s.cause, causes.LacksQuorum)
}

// claims reports whether a group has the findings of servers, and their symptom makes a claim of this kind.
func claims(g *model.Group, kind model.ClaimKind) bool {
	return g.Server != nil && g.Server.Symptom.Claim != nil && g.Server.Symptom.Claim.Kind == kind
}

// dataOf returns the comparison of the data that a group's servers have stored, or nil.
func dataOf(g *model.Group) *model.Data {
	if g.Server == nil {
		return nil
	}
	return g.Server.Data
}

// adviseOperator replaces the catalogue's advice on violations, which is for those who can change the code, with the packs'
// advice for operators.
func (a Advisor) adviseOperator(g *model.Group, system model.System) {
	for i := range g.Violations {
		v := &g.Violations[i]
		if list := a.fillRemedies(a.newScene(g, system, v.Name, v.Nodes), Cluster{System: system, Voters: countVoters(g)}); len(list) > 0 {
			v.Remedy = summarize(list[0])
		}
	}
}

var (
	// windowsText matches a path or a socket error of Windows. The last folder's name must not read as an escape such as \n.
	windowsText = regexp.MustCompile(`\b[A-Z]:\\+[A-Za-z]\w+\\|\w\\+raft\\+[a-mo-s]\w+|\b(connectex|wsarecv|wsasend): `)
	linuxTool   = regexp.MustCompile(`^(df|dmesg|mount|iostat|vmstat|free|ss|ip|nc|getent|lslocks|systemctl|journalctl)\b`)
)

// withoutLinuxCommands leaves only the description of a step whose commands do not exist on Windows.
func withoutLinuxCommands(steps []model.AnswerStep) []model.AnswerStep {
	steps = slices.Clone(steps)
	for i, step := range steps {
		if slices.ContainsFunc(step.Run, linuxTool.MatchString) {
			steps[i].Run = nil
		}
	}
	return steps
}
