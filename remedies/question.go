package remedies

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/raftdiag/raftdiag"
)

// openQuestion is what would name the failure point of an episode: the logs that its
// judge misses, and the command by which the system itself tells, while it lasts. A judge
// who has read such outputs says where the command is to be run too, or, by Read, that it
// tells no more.
func openQuestion(g *raftdiag.Group, e *raftdiag.Episode) *raftdiag.Question {
	if e.FailurePoint != nil || e.Impact == raftdiag.NoImpact {
		return nil
	}
	q := &raftdiag.Question{Decides: []string{}}
	on, asked := "", false
	if e.ToDecide != nil {
		q.Logs, on, asked = e.ToDecide.Logs, e.ToDecide.On, e.ToDecide.Read
	}
	if q.Logs == "" {
		q.Logs = missingLogs(g, e.System)
	}
	if e.End != nil || e.EndAt != nil || asked {
		return q // what is over, its nodes do not show
	}
	var causes []string
	for _, c := range e.Causes {
		causes = append(causes, c.Name)
	}
	addCommand(q, g, e.System, causes, undecided(e.Hypotheses))
	if on != "" && q.Run != "" {
		q.On = on
	}
	return q
}

// groupQuestion is what would decide the hypotheses about a group that are unknown.
func groupQuestion(g *raftdiag.Group, system raftdiag.System) *raftdiag.Question {
	open := undecided(g.Hypotheses)
	if len(open) == 0 && g.Verdict != raftdiag.Undecided {
		return nil
	}
	q := &raftdiag.Question{Logs: missingLogs(g, system), Decides: []string{}}
	addCommand(q, g, system, nil, open)
	return q
}

// undecided are the hypotheses that are unknown, by name.
func undecided(findings []raftdiag.Finding) []string {
	var names []string
	for _, f := range findings {
		if f.Verdict == raftdiag.Unknown {
			names = append(names, f.Name)
		}
	}
	return names
}

// addCommand adds the command that decides most of what is open.
func addCommand(q *raftdiag.Question, g *raftdiag.Group, system raftdiag.System, causes, open []string) {
	c, ok := decider(system, causes, open)
	if !ok {
		return
	}
	q.Run, q.Shows, q.Decides, q.Takes, q.Heed, q.Read = named(c.Run, g.Group), c.Shows, c.Decides, c.Takes, c.Heed, !c.Unread
	if slices.ContainsFunc(Commands(system), func(c Command) bool { return c.Probe != "" }) {
		q.Collect = "raftdiag collect " + string(system)
	}
	q.On = c.On
	if who := members(g); who != "" {
		q.On = everyNode.ReplaceAllString(q.On, "$0 ("+strings.ReplaceAll(who, "$", "$$")+")")
	}
}

var (
	everyNode = regexp.MustCompile(`^every [a-z]+`)
	number    = regexp.MustCompile(`[0-9]+`)
	queue     = regexp.MustCompile(`^%2F_([0-9A-Za-z][0-9A-Za-z._-]*)$`)
)

// named puts the group into a command: the number of a range or region, or the queue
// of the default virtual host.
func named(run, group string) string {
	if m := queue.FindStringSubmatch(group); m != nil {
		run = strings.NewReplacer("QUEUE", m[1], "VHOST", "/").Replace(run)
	}
	if n := number.FindAllString(group, -1); len(n) == 1 {
		run = strings.NewReplacer("RANGE_ID", n[0], "REGION_ID", n[0]).Replace(run)
	}
	return run
}

// members names the voters, if the logs list them, they are few and their names short.
func members(g *raftdiag.Group) string {
	if n := voters(g); n < 2 || n > 5 || n != len(g.Voters) {
		return ""
	}
	if text := list(g.Voters); len(text) <= 60 {
		return text
	}
	return ""
}

// missingLogs says which logs would tell most about what is open: those of the nodes
// that gave none, else lines with the messages where a program can log them.
func missingLogs(g *raftdiag.Group, system raftdiag.System) string {
	var unheard []string
	for _, n := range g.Nodes {
		if !n.Logged && !strings.Contains(n.Node, " ") { // else it has no name: the node that was asked
			unheard = append(unheard, n.Node)
		}
	}
	switch {
	case len(unheard) == 1:
		return "Add the log that is missing (" + unheard[0] + "), from some minutes before the trouble."
	case len(unheard) > 5:
		return "Add the logs that are missing (" + list(unheard[:5]) + " and " + strconv.Itoa(len(unheard)-5) + " more), from some minutes before the trouble."
	case len(unheard) > 1:
		return "Add the logs that are missing (" + list(unheard) + "), from some minutes before the trouble."
	case len(g.Ledgers.Pairs) == 0 && system != raftdiag.UnknownSystem && !system.IsLibrary():
		return "Add more of the logs: from some minutes before the trouble to the end."
	case len(g.Ledgers.Pairs) == 0:
		return "Record Raft messages (raftdiag explain logging says how), or add logs from some minutes before the trouble."
	}
	for _, f := range g.Hypotheses {
		if f.Verdict == raftdiag.Unknown && f.Ask != "" {
			return strings.ToUpper(f.Ask[:1]) + f.Ask[1:]
		}
	}
	return ""
}
