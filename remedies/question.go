package remedies

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/phrase"
)

// episodeQuestion is what would name the failure point of an episode: the logs that its
// judge misses, and the command by which the system itself tells, while it lasts. A judge
// who has read such outputs says where the command is to be run too, or, by Read, that it
// tells no more.
func (a Advisor) episodeQuestion(g *raftdiag.Group, e *raftdiag.Episode) *raftdiag.Question {
	if e.FailurePoint != nil || e.Impact == raftdiag.NoImpact {
		return nil
	}
	q := &raftdiag.Question{Decides: []string{}}
	on, asked := "", false
	if e.ToDecide != nil {
		q.Logs, on, asked = e.ToDecide.Logs, e.ToDecide.On, e.ToDecide.Read
	}
	if g.IsOfTest() && a.isGuessed(g) && len(absentVoters(g, nil)) > 0 { // a test has no other log to add
		q.Logs = askForEvents
	}
	q.Logs = cmp.Or(askAboutUnreadLog(g), q.Logs, askForLogs(g, e.System))
	if e.End != nil || e.EndAt != nil || asked {
		return q // what is over, its nodes do not show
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

// groupQuestion is what would decide the hypotheses about a group that are unknown.
func (a Advisor) groupQuestion(g *raftdiag.Group, system raftdiag.System) *raftdiag.Question {
	open := unknownHypotheses(g.Hypotheses)
	if len(open) == 0 && g.Verdict != raftdiag.Undecided {
		return nil
	}
	q := &raftdiag.Question{Logs: askForLogs(g, system), Decides: []string{}}
	a.addCommand(q, g, system, nil, open)
	return q
}

// unknownHypotheses are the hypotheses that are unknown, by name.
func unknownHypotheses(findings []raftdiag.Finding) []string {
	var names []string
	for _, f := range findings {
		if f.Verdict == raftdiag.Unknown {
			names = append(names, f.Name)
		}
	}
	return names
}

// addCommand adds the command that decides most of what is open.
func (a Advisor) addCommand(q *raftdiag.Question, g *raftdiag.Group, system raftdiag.System, causes, open []string) {
	probe := a.chooseProbe(system, causes, open)
	if probe == nil || g.IsInstrumented || strings.HasPrefix(probe.Run, "kubectl ") && !runsOnKubernetes(g) {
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
func runsOnKubernetes(g *raftdiag.Group) bool {
	return slices.ContainsFunc(g.Nodes, func(n raftdiag.NodeState) bool {
		return slices.ContainsFunc(slices.Concat([]string{n.Node}, n.Also, n.Sources), kubernetesWord.MatchString)
	})
}

var everyNode = regexp.MustCompile(`^every [a-z]+`)

// nameVoters names the voters, if the logs list them, they are few and their names short.
func nameVoters(g *raftdiag.Group) string {
	if n := countVoters(g); n < 2 || n > 5 || n != len(g.Voters) {
		return ""
	}
	if text := phrase.List(g.Voters); len(text) <= 60 {
		return text
	}
	return ""
}

// askForLogs says which logs would tell most about what is open: those of the nodes
// that gave none, else lines with the messages where a program can log them.
func askForLogs(g *raftdiag.Group, system raftdiag.System) string {
	if ask := askAboutUnreadLog(g); ask != "" {
		return ask
	}
	var unlogged []string
	for _, n := range g.Nodes {
		if !n.Logged && !strings.Contains(n.Node, " ") { // else it has no name: the node that was asked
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
	case len(g.Ledgers.Pairs) == 0 && system != raftdiag.UnknownSystem && !system.IsLibrary():
		return "Add longer logs, from a few minutes before the incident until now."
	case len(g.Ledgers.Pairs) == 0:
		return askForMessages(system)
	}
	for _, f := range g.Hypotheses {
		if f.Verdict == raftdiag.Unknown && f.Ask != "" {
			return strings.ToUpper(f.Ask[:1]) + f.Ask[1:]
		}
	}
	return ""
}

// askAboutUnreadLog says what to do about a member's log that was passed and not recognised. It is empty if there is none.
func askAboutUnreadLog(g *raftdiag.Group) string {
	for _, n := range g.Nodes {
		if n.UnreadLog != "" {
			return "Read " + n.UnreadLog + ", in which no Raft line was recognised. To describe its format, see raftdiag explain format-files."
		}
	}
	return ""
}
