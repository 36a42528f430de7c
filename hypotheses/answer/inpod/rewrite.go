package inpod

import (
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/base/text/shell"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/systems"
)

var (
	// program matches the first word of a command that does not read from a pipe.
	program = regexp.MustCompile(`(^|; do |; |&& |\$\()([a-z][\w.-]*)`)
	// asked matches the client that a probe runs in the pod.
	asked = regexp.MustCompile(`\bask ([a-z][\w-]*)`)

	journal   = regexp.MustCompile(`journalctl -u \S+(?: -n (\d+))?`)
	localCurl = regexp.MustCompile(`curl -s\w* '?http://(?:localhost|127\.0\.0\.1):(\d+)/([^ ';]*)'?( \||;|$)`)
	start     = regexp.MustCompile(`^systemctl start (--no-block )?\S+$`)
	// needsHost matches what cannot be done in a running container: it manages the service, or changes its files.
	needsHost = regexp.MustCompile(`\b(systemctl|mv|cp|rm|mkdir|chown|etcdutl) |> `)
)

// podTools show the files or the network of the container that they run in.
var podTools = []string{"df", "free", "getent", "ip", "ls", "nc", "openssl", "ping", "ss"}

const (
	hostNote = "The commands are for a systemd host. On Kubernetes, stop the member through its StatefulSet or operator, " +
		"and change its files from a pod that mounts its volume."
	startNote = "Kubernetes restarts the container by itself. Check its state and events for why it is not running."
)

// Rewrite changes the commands of a report into kubectl commands for the target's pods. It may be called again on its result.
// A nil target changes nothing.
//
// A static pod is stopped and started through its manifest, so only the calls of its client change. For other pods,
// a procedure that needs a stopped member with access to its files keeps its commands, and its title says so.
func (t *Target) Rewrite(r *model.Report) {
	if t == nil {
		return
	}

	for i := range r.Groups {
		g := &r.Groups[i]
		w := &rewriter{Target: t, group: g, clients: listClients(t.System)}
		if g.Answer != nil {
			g.Answer = w.adapt(g.Answer)
		}
		if r.Answer != nil && r.Answer.Group == g.Group {
			r.Answer = w.adapt(r.Answer)
		}

		w.rewriteQuestion(g.ToDecide)
		for k := range g.Episodes {
			e := &g.Episodes[k]
			w.rewriteQuestion(e.ToDecide)
			for m := range e.Remedies {
				w.rewriteRemedy(&e.Remedies[m])
			}
		}
	}
}

// adapt returns a copy of an answer with the commands for pods.
func (w *rewriter) adapt(a *model.Answer) *model.Answer {
	w.suspects = slices.Concat(a.Nodes, a.CauseNodes)
	return answer.WithCommands(a, w.rewriteAnswer(a.Steps))
}

// listClients returns the programs that the collection script runs in a system's pods.
func listClients(system model.System) (names []string) {
	probes, _ := systems.Set(nil).Probes(system)
	for _, p := range probes {
		for _, m := range asked.FindAllStringSubmatch(p.Script, -1) {
			names = append(names, m[1])
		}
	}
	return names
}

type rewriter struct {
	*Target
	group    *model.Group
	suspects []string // the members that the answer is about
	clients  []string
}

// isForHost reports whether a procedure with these commands has no equivalent in kubectl.
func (w *rewriter) isForHost(commands []string) bool {
	return slices.ContainsFunc(commands, func(c string) bool {
		if w.isStatic() {
			return strings.Contains(c, "kube-apiserver.yaml") // kubectl stops working
		}
		return needsHost.MatchString(c) && !start.MatchString(c)
	})
}

// addHostNote returns the title of a procedure that isForHost.
func addHostNote(title string) string {
	return answer.JoinSentences(answer.ToSentence(title), hostNote)
}

// noteHost returns the first step of a procedure that isForHost, with the note that says so.
func (w *rewriter) noteHost(head model.AnswerStep) model.AnswerStep {
	if w.isStatic() || head.IsForHost {
		return head
	}

	head.Says, head.IsForHost = addHostNote(head.Says), true
	if head.Heading != nil {
		heading := *head.Heading
		heading.Title = addHostNote(heading.Title)
		head.Heading = &heading
	}
	return head
}

// isObsolete reports whether a command prepares what kubectl exec does, or collects what has been collected.
func isObsolete(command string) bool {
	return strings.HasPrefix(command, "alias ") || strings.HasPrefix(command, "raftdiag collect ")
}

func (w *rewriter) rewriteAnswer(steps []model.AnswerStep) []model.AnswerStep {
	out := []model.AnswerStep{}
	for len(steps) > 0 {
		commands, n := slices.Clone(steps[0].Run), 1
		for ; n < len(steps) && steps[n].IsPart; n++ {
			commands = append(commands, steps[n].Run...)
		}

		procedure := slices.Clone(steps[:n])
		steps = steps[n:]
		if w.isForHost(commands) {
			procedure[0] = w.noteHost(procedure[0])
			out = append(out, procedure...)
			continue
		}

		for _, s := range procedure {
			if isOnly := len(out)+len(steps) == 0; len(s.Run) == 1 && isObsolete(s.Run[0]) && !isOnly {
				continue
			}

			place, run := "", []string{}
			if s.On != nil {
				place = *s.On
			}

			for _, command := range s.Run {
				if isObsolete(command) && len(s.Run) > 1 {
					continue
				}
				if w.isStart(command) {
					s.Says, s.ReadOnly = startNote, true
				}
				run = append(run, w.rewriteCommand(command, place, s.ReadOnly)...)
			}

			if len(run) > 0 && !slices.ContainsFunc(run, func(c string) bool { return slices.Contains(s.Run, c) }) {
				s.On = nil // they run wherever kubectl does
			}

			s.Run = run
			out = append(out, s)
		}
	}
	return out
}

func (w *rewriter) rewriteRemedy(m *model.Remedy) {
	var commands []string
	for _, s := range m.Steps {
		commands = append(commands, s.Run)
	}

	if w.isForHost(commands) {
		if w.isStatic() || m.IsForHost {
			return
		}

		m.Title, m.IsForHost = addHostNote(m.Title), true
		if m.Action != "" {
			m.Action = addHostNote(m.Action)
		}
		return
	}

	m.Steps = slices.DeleteFunc(slices.Clone(m.Steps), func(s model.RemedyStep) bool { return isObsolete(s.Run) })
	for i := range m.Steps {
		s := &m.Steps[i]
		run := strings.Join(w.rewriteCommand(s.Run, s.On, s.ReadOnly), "\n")
		if w.isStart(s.Run) {
			*s = model.RemedyStep{Does: startNote, ReadOnly: true}
		}
		s.Run = run
	}
}

func (w *rewriter) rewriteQuestion(q *model.Question) {
	if q != nil {
		q.Run, q.Collect = strings.Join(w.rewriteCommand(q.Run, q.On, true), "; "), ""
	}
}

func (w *rewriter) isStart(command string) bool { return !w.isStatic() && start.MatchString(command) }

// rewriteCommand returns a command for each pod of a place, or the command itself if it is not for a pod.
func (w *rewriter) rewriteCommand(command, place string, isReadOnly bool) (commands []string) {
	for _, pod := range w.findPods(w.group, place, w.suspects) {
		commands = append(commands, w.rewriteForPod(command, pod, isReadOnly))
	}
	return slices.Compact(commands)
}

func (w *rewriter) rewriteForPod(command, pod string, isReadOnly bool) string {
	if w.isStart(command) {
		return w.formatKubectl("-n", w.Namespace, "describe", "pod", pod)
	}

	command = replace(journal, command, func(m []string) string {
		if w.isStatic() { // the unit is another program's
			return m[0]
		}
		return w.formatKubectl(withValue(withValue([]string{"-n", w.Namespace, "logs", pod}, "-c", w.LogContainer), "--tail", m[1])...)
	})

	command = replace(localCurl, command, func(m []string) string {
		if w.isStatic() { // it listens on the node's loopback interface
			return m[0]
		}
		return w.formatKubectl("get", "--raw", "/api/v1/namespaces/"+w.Namespace+"/pods/"+pod+":"+m[1]+"/proxy/"+m[2]) + m[3]
	})

	return replace(program, command, func(m []string) string {
		name := m[2]
		isClient := slices.Contains(w.clients, name) || strings.HasPrefix(name, string(w.System)) && name != string(w.System)
		if !isClient && (w.isStatic() || !slices.Contains(podTools, name)) {
			return m[0]
		}

		args := []string{"-n", w.Namespace, "exec"}
		mayPrompt := isClient && !isReadOnly && !w.isStatic() // as for an unseal key
		if mayPrompt && !strings.ContainsAny(command, "|$;") {
			args = append(args, "-it")
		}

		args = append(withValue(append(args, pod), "-c", w.Container), "--", name)
		if name == "etcdctl" && !strings.Contains(command, "--endpoints") {
			args = withValue(args, "--endpoints", w.URL)
			args = withValue(withValue(withValue(args, "--cacert", w.CACert), "--cert", w.Cert), "--key", w.Key)
		}
		return m[1] + w.formatKubectl(args...)
	})
}

func (t *Target) formatKubectl(args ...string) string {
	words := slices.Concat([]string{"kubectl"}, t.Flags, args)
	for i, word := range words {
		words[i] = shell.Quote(word)
	}
	return strings.Join(words, " ")
}

// withValue appends a flag unless its value is empty.
func withValue(args []string, flag, value string) []string {
	if value == "" {
		return args
	}
	return append(args, flag, value)
}

// replace replaces each match with the result of calling with on its groups.
func replace(pattern *regexp.Regexp, text string, with func(groups []string) string) string {
	return pattern.ReplaceAllStringFunc(text, func(match string) string { return with(pattern.FindStringSubmatch(match)) })
}
