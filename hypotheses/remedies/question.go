package remedies

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

// episodeQuestion returns the evidence that would identify an episode's failure point: the missing logs and, while the
// episode lasts, a status command. A judge that has already read status outputs sets ToDecide.On to where one is still
// missing, or ToDecide.Read if more would not help.
func (a Advisor) episodeQuestion(g *model.Group, e *model.Episode) *model.Question {
	if e.FailurePoint != nil || e.Impact == model.NoImpact {
		return nil
	}

	q := &model.Question{Decides: []string{}}
	on, asked := "", false
	if e.ToDecide != nil {
		q.Logs, on, asked = e.ToDecide.Logs, e.ToDecide.On, e.ToDecide.Read
	}
	if g.IsOfTest() && a.isGuessed(g) && len(answer.NodesWithoutLog(g)) > 0 { // a test has no other log to add
		q.Logs = askForEvents
	}

	q.Logs = cmp.Or(askAboutUnreadLog(g), q.Logs, askForLogs(g, e.System))
	if e.End != nil || e.EndAt != nil || asked {
		return q // a status command would add nothing
	}

	var causes []string
	for _, c := range e.Causes {
		causes = append(causes, c.Name)
	}

	a.addCommand(q, g, e.System, causes, unknownHypotheses(e.Hypotheses))
	if on != "" && q.Run != "" {
		q.On = on
	}
	return q
}

// groupQuestion returns the evidence that would decide a group's unknown hypotheses.
func (a Advisor) groupQuestion(g *model.Group, system model.System) *model.Question {
	open := unknownHypotheses(g.Hypotheses)
	if len(open) == 0 && g.Verdict != model.Undecided {
		return nil
	}
	q := &model.Question{Logs: askForLogs(g, system), Decides: []string{}}
	a.addCommand(q, g, system, nil, open)
	return q
}

func unknownHypotheses(findings []model.HypothesisResult) []string {
	var names []string
	for _, f := range findings {
		if f.Verdict == model.Unknown {
			names = append(names, f.Name)
		}
	}
	return names
}

// addCommand adds the command that decides the most open causes and hypotheses.
func (a Advisor) addCommand(q *model.Question, g *model.Group, system model.System, causes, open []string) {
	probe := a.chooseProbe(system, causes, open)
	if probe == nil || g.IsInstrumented {
		return
	}
	if strings.HasPrefix(probe.Run, "kubectl ") && !runsOnKubernetes(g) {
		return
	}

	c := newCommand(probe)
	q.Run, q.Shows, q.Decides, q.Takes, q.Heed, q.Read = fillGroup(c.Run, probe.Group, g.Group), c.Shows, c.Decides, c.Takes, c.Heed, !c.Unread
	q.Collect, q.On = a.CollectCommand(system), c.On
	if who := nameVoters(g); who != "" {
		q.On = everyNode.ReplaceAllString(q.On, "$0 ("+strings.ReplaceAll(who, "$", "$$")+")")
	}
}

// kubernetesWord matches a service's address, a pod's log, and the name of a StatefulSet's first pod.
var kubernetesWord = regexp.MustCompile(`\.svc\b|\.cluster\.local|\b(pods?|namespaces)/|^[a-z][a-z0-9-]*-0(\.|$)`)

// runsOnKubernetes reports whether a name, an address or the path of a log shows Kubernetes.
func runsOnKubernetes(g *model.Group) bool {
	return slices.ContainsFunc(g.Nodes, func(n model.NodeState) bool {
		return slices.ContainsFunc(slices.Concat([]string{n.Node}, n.Also, n.Sources), kubernetesWord.MatchString)
	})
}

var everyNode = regexp.MustCompile(`^every [a-z]+`)

// nameVoters names the voters, if the logs list them, they are few and their names short.
func nameVoters(g *model.Group) string {
	if n := countVoters(g); n < 2 || n > 5 || n != len(g.Voters) {
		return ""
	}
	if text := phrase.List(g.Voters); len(text) <= 60 {
		return text
	}
	return ""
}

// askForLogs requests the most useful missing logs: those of nodes without one, or else message logging, if the program can
// add it.
func askForLogs(g *model.Group, system model.System) string {
	if ask := askAboutUnreadLog(g); ask != "" {
		return ask
	}

	var unlogged []string
	for _, n := range g.Nodes {
		if !n.Logged && !strings.Contains(n.Node, " ") { // a space marks a description, such as phrase.UnnamedNode
			unlogged = append(unlogged, n.Node)
		}
	}

	switch {
	case len(unlogged) > 0 && len(g.Nodes)-len(unlogged) == 1 && len(g.Ledgers.Pairs) == 0: // one of the names may be its own
		return "Add the other nodes' logs, starting a few minutes before the incident."
	case len(unlogged) == 1:
		return "Add the log of " + phrase.Node(unlogged[0]) + ", starting a few minutes before the incident."
	case len(unlogged) > 1:
		return "Add the logs of " + phrase.SomeNodes(unlogged, "") + ", starting a few minutes before the incident."
	case len(g.Ledgers.Pairs) == 0 && system != model.UnknownSystem && !system.IsLibrary():
		return "Add longer logs, from a few minutes before the incident until now."
	case len(g.Ledgers.Pairs) == 0:
		return askForMessages(system)
	}

	for _, f := range g.Hypotheses {
		if f.Verdict == model.Unknown && f.Ask != "" {
			return answer.Capitalize(f.Ask, nil)
		}
	}
	return ""
}

// askAboutUnreadLog returns the advice for a member's log that was given but not recognised, or "" if there is none.
func askAboutUnreadLog(g *model.Group) string {
	for _, n := range g.Nodes {
		if n.UnreadLog != "" {
			return "Read " + n.UnreadLog + ", in which no Raft line was recognised. To describe its format, see raftdiag explain format-files."
		}
	}
	return ""
}
