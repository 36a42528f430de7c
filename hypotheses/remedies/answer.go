package remedies

import (
	"cmp"
	"regexp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// addSteps adds the system's steps to the answer that a judge has set, after the judge's own.
func (a Advisor) addSteps(g *model.Group, system model.System) {
	found := g.Answer
	defer clearMarks(found)

	if found.State == model.Fine || found.State == model.Recovered {
		return
	}
	if len(found.PossibleCauses) > 0 {
		return // its step separates them, and a remedy would be for only one
	}
	if i := found.Episode; system == "openraft" && i != nil && *i < len(g.Episodes) && g.Episodes[*i].Mistake != "" {
		return // its step names the method or the setting
	}

	var name string
	if known := cmp.Or(found.Cause, found.FailurePoint); known != nil {
		name = *known
	}

	nodes := answer.CauseNodes(found)
	if name == causes.LearnerStuck {
		nodes = found.CauseNodes // the other nodes of the answer only report it
	}

	isNodeOutage := name == causes.NodeDown && found.State == model.Down
	if absent := g.Members.AbsentVoters(); isNodeOutage && len(absent) > 1 && g.Members.LacksQuorum() {
		name, nodes = causes.DeadVoters, absent // its remedies cover the permanent loss of those voters
	}

	s := a.newScene(g, system, name, addDamaged(g, name, findConcerned(g, name, nodes)))
	c := Cluster{System: system, Voters: countVoters(g), Stuck: isStuck(g, s), AllDamaged: s.isAllDamaged(), Quoted: joinQuotes(found.Proof)}
	list := withoutUnmet(a.fillRemedies(s, c), s)
	if !c.Stuck && !showsAbsentMajority(g) {
		list = withoutQuorumLoss(list, name)
	}

	for i := range list {
		list[i].Cause = *cmp.Or(found.Cause, found.FailurePoint, &name)
		s.fillDataDir(&list[i], found.Proof)
	}

	if a.isForAuthor(g, system) {
		hasOwnRemedy := system.IsLibrary() && len(remediesOf(a.Packs.Find(system), name)) > 0
		dropServerSteps(list)
		if addCodeStep(found, name, answer.LibraryOf(g, system)) && !hasOwnRemedy {
			list = nil
		}
	}

	if d := found.Data; d != nil && d.Risk != model.NoRisk {
		// Most remedies assume that the majority's data is right. Those tested in drills name the side that they keep.
		isKept := len(s.voters) > 1 && slices.ContainsFunc(nodes, func(n string) bool { return slices.Contains(d.Keep, n) })
		list = slices.DeleteFunc(list, func(r model.Remedy) bool { return r.Tried == "" || r.Destroys == "" && len(s.voters) > 1 })
		readerChooses := d.Risk == model.DataForced || c.AllDamaged || name == causes.OneNodeGroups
		lacksSide := len(d.Keep) == 0 && !readerChooses
		if isKept || len(list) == 0 || lacksSide {
			return
		}
	}

	if c.AllDamaged && name == causes.LogCorrupt && len(found.Steps) == 1 { // the judge's backup names one member
		found.Steps = []model.AnswerStep{answer.CopyFirst()}
	}

	q := &model.Question{Logs: askForLogs(g, system)}
	if answer.IsUnexplainedDelay(found) { // the metrics come first, where the system has them
		a.addCommand(q, g, system, []string{causes.SlowNetwork}, nil)
		if q.Run != "" {
			found.Steps = slices.Concat(answer.AskSteps(q)[:1], found.Steps)
		}
		if found.Cause == nil {
			return
		}
		q = &model.Question{Logs: q.Logs}
	}

	a.addCommand(q, g, system, []string{name, causes.Get(name).RemediesOf}, []string{causes.NoLeader, causes.NoQuorum})
	answer.AddAdvice(found, g, list, q)
	fixBeforeStart(g, name, nodes)
	if s.isGuessed || found.Certainty == model.Possible {
		answer.DropLosses(found)
	}

	dropLinuxCommands(found)
	if s.mayBeAlone() && answer.IsProduct(system) {
		offerRestore(found, system)
	}
}

// clearMarks removes what only orders the steps, so that an answer equals its stored form.
func clearMarks(a *model.Answer) {
	for i := range a.Steps {
		a.Steps[i].IsFromQuote = false
	}
}

// isStuck reports whether no majority of the voters is known to be healthy at the end of the logs.
func isStuck(g *model.Group, s *scene) bool {
	found, voters := g.Answer, cmp.Or(countVoters(g), len(g.Voters))
	switch {
	case voters > 1 && causes.Has(s.cause, causes.StopsNode) && 2*len(s.roles[concerned]) >= voters:
		return true
	case s.cause == causes.ForcedNewCluster: // the old members are no longer voters
		return len(s.roles[others]) > 0 || len(s.roles[remaining]) > 2
	case found.State != model.Down || s.cause == causes.QuotaExceeded: // the leader itself refuses the writes
		return false
	}
	return found.Scope == model.ClusterScope || causes.Has(s.cause, causes.LacksQuorum)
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

// dropLinuxCommands leaves only the description of a step whose commands do not exist on the server's operating system.
func dropLinuxCommands(a *model.Answer) {
	if !windowsText.MatchString(joinQuotes(a.Proof)) {
		return
	}
	for i, step := range a.Steps {
		if slices.ContainsFunc(step.Run, linuxTool.MatchString) {
			a.Steps[i].Run = []string{}
		}
	}
}
