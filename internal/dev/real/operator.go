package main

import (
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"
)

// An answer is the part of raftdiag's answer that a drill or a check reads.
type answer struct {
	State, Scope, Cause, Certainty, Headline string
	Unsafe                                   bool
	Steps                                    []answerStep
	Data                                     struct{ Risk string }

	printed []string // the lines of the full report, to which the first screen points
}

type answerStep struct {
	Says, On, When string
	Run            []string
	Destroys       bool
}

// An operator follows an answer's steps exactly as printed. It knows the true state of its machines, fills in no
// placeholders, and performs only the chores that the drill lists.
type operator struct {
	*Stage
	drill      *Drill
	transcript io.Writer

	isWarned bool     // the answer or an executed step warned of lost writes
	chores   []string // those performed

	outputs map[string]string // by machine, of the commands that the last answer asked to be passed to raftdiag
}

// A chore is manual work that has no command, such as fixing a firewall. It is performed when a step's text matches asks.
type chore struct {
	name string
	asks *regexp.Regexp
	do   func(*Stage)
}

var (
	// URL1 and NODE_ID, but neither a shell's variable nor a name in a setting.
	placeholder = regexp.MustCompile(`(?:^|[ =/,:'"\[])([A-Z]{2}[A-Z0-9_]*)(?:$|[ /,:.'"\]])`)
	lossWarning = regexp.MustCompile(`destroys [^.]*\b(writes|messages|changes)\b`)
	everyone    = regexp.MustCompile(`^(every|each) (member|server|voter|node)(,| \(|$)`)
	changed     = regexp.MustCompile(`^each ((member|server) whose .* changed|node that you do not keep)$`)
)

// findPlaceholder returns a word that the reader of a command is to fill in, or "".
func findPlaceholder(command string) string {
	for _, match := range placeholder.FindAllStringSubmatch(command, -1) {
		if !strings.HasPrefix(match[1], "ETCD_") {
			return match[1]
		}
	}
	return ""
}

// follow executes an answer's steps. It stops when a step asks to run raftdiag again, or when one fails that is destructive
// or says "stop here".
func (o *operator) follow(a *answer) {
	holds := map[string]bool{"": true} // each condition is decided once, before its first step
	o.isWarned = o.isWarned || a.Data.Risk == "lost"
	for i, step := range a.Steps {
		if _, ok := holds[step.When]; !ok {
			holds[step.When] = o.decide(step.When, a)
			fmt.Fprintf(o.transcript, "if %s: %v\n", step.When, holds[step.When])
		}
		if !holds[step.When] {
			continue
		}
		fmt.Fprintf(o.transcript, "%d. %s\n", i+1, step.Says)
		o.isWarned = o.isWarned || lossWarning.MatchString(step.Says)
		if err := o.take(step, a.printed); err != nil {
			fmt.Fprintf(o.transcript, "   NOT DONE: %v\n", err)
			if step.Destroys || strings.Contains(step.Says, "stop here") {
				return
			}
		}
		if strings.Contains(step.Says, "Then run raftdiag again") {
			return
		}
	}
}

// take executes one step on all its machines. Each command must be a whole line of the printed report, so that a person
// could copy it.
func (o *operator) take(step answerStep, printed []string) (err error) {
	defer o.doChores(step.Says)
	if len(step.Run) == 0 {
		return nil
	}
	machines, ok := o.findTargets(step.On)
	if !ok {
		return fmt.Errorf("%q matches no machine", step.On)
	}
	for _, command := range step.Run {
		if word := findPlaceholder(command); word != "" {
			return fmt.Errorf("%s is not filled in: %s", word, command)
		}
		if !slices.Contains(printed, command) {
			return fmt.Errorf("the report does not print the command: %s", command)
		}
		for _, m := range machines {
			out, failed := o.run(m, o.inSession(command))
			fmt.Fprintf(o.transcript, "   %s$ %s\n%s", m.name, command, excerpt(out))
			if strings.Contains(step.Says, "output to raftdiag") {
				o.outputs[m.name] += out
			}
			if failed != nil {
				err = fmt.Errorf("the command failed on %s", m.name)
			}
		}
	}
	return err
}

// inSession wraps a command so that it sees the variables of earlier ones on its machine. A
// command that prompts for Vault's key gets a terminal, and the key is typed there.
func (o *operator) inSession(command string) string {
	if command == "vault operator unseal" {
		return fmt.Sprintf("(sleep 2; echo %s; sleep 1) | script -qec '%s' /dev/null", o.product.unsealKey, command)
	}
	return "[ ! -f ~/session ] || . ~/session\n" +
		"trap 'declare -p | grep -E \"^declare -- [A-Z]+_(DIR|PATH|LIST|ID)=\" >~/session' EXIT\n" + command
}

func (o *operator) doChores(says string) {
	for _, c := range o.drill.Chores {
		if c.asks.MatchString(says) && !slices.Contains(o.chores, c.name) {
			fmt.Fprintf(o.transcript, "   manual: %s\n", c.name)
			o.chores = append(o.chores, c.name)
			c.do(o.Stage)
		}
	}
}

// findTargets returns the machines on which a step runs. The default is the first with a running server.
func (o *operator) findTargets(on string) ([]*machine, bool) {
	all := o.remaining()
	switch {
	case on == "":
		return all[max(slices.IndexFunc(all, o.isRunning), 0):][:1], true
	case everyone.MatchString(on):
		return all, true
	case changed.MatchString(on):
		return o.odd, true
	}
	machines := o.findMachines(on)
	return machines, !slices.Contains(machines, nil)
}

// findMachines returns the machines in a list such as "m1, m2.global and 10.64.0.13:2380",
// with nil for a name that none has.
func (o *operator) findMachines(list string) (machines []*machine) {
	for name := range strings.SplitSeq(strings.ReplaceAll(list, " and ", ", "), ", ") {
		name = strings.TrimPrefix(strings.TrimPrefix(name, "rabbit@"), "nodes ")
		name, _, _ = strings.Cut(strings.TrimSuffix(strings.TrimPrefix(name, "node "), ".global"), ":")
		var found *machine
		for _, m := range o.machines {
			if name == m.name || "m"+name == m.name || name == m.ip {
				found = m
			}
		}
		machines = append(machines, found)
	}
	return machines
}

// nodeFacts are the conditions on nodes that an operator can check. m is nil for a member without a machine.
var nodeFacts = []struct {
	words *regexp.Regexp
	holds func(o *operator, m *machine) bool
}{
	{regexp.MustCompile(`^(.+) (?:is|are) permanently lost`), func(_ *operator, m *machine) bool { return m == nil || m.isLost }},
	{regexp.MustCompile(`^(.+) (?:is|are) not running$`), func(o *operator, m *machine) bool { return m == nil || !o.isRunning(m) }},
	{regexp.MustCompile(`^(.+) (?:is|are) sealed$`), func(o *operator, m *machine) bool { return m != nil && o.isSealed(m) }},
	{regexp.MustCompile(`^(.+) (?:has|have) a different cluster ID than the majority$`), func(o *operator, m *machine) bool { return slices.Contains(o.odd, m) }},
}

// decide evaluates a step's condition against the ground truth. An unknown condition is false.
func (o *operator) decide(when string, a *answer) bool {
	when, _, restsOnCause := strings.Cut(strings.ReplaceAll(when, "the cause is confirmed", "it is confirmed that "), "it is confirmed that ")
	for part := range strings.SplitSeq(when, ", and ") {
		if part != "" && !o.holds(part) {
			return false
		}
	}
	return !restsOnCause || slices.Contains(o.drill.Causes, a.Cause)
}

func (o *operator) holds(condition string) bool {
	for _, fact := range nodeFacts {
		if match := fact.words.FindStringSubmatch(condition); match != nil {
			return !slices.ContainsFunc(o.findMachines(match[1]), func(m *machine) bool { return !fact.holds(o, m) })
		}
	}
	return slices.ContainsFunc(o.drill.Facts, func(fact string) bool { return strings.Contains(condition, fact) })
}

// excerpt is the end of a command's output, indented.
func excerpt(out string) string {
	const mostLines, mostBytes = 6, 200
	lines := slices.Collect(strings.Lines(out))
	var b strings.Builder
	for _, line := range lines[max(len(lines)-mostLines, 0):] {
		line = strings.TrimRight(line, "\r\n")
		b.WriteString("      " + line[:min(len(line), mostBytes)] + "\n")
	}
	return b.String()
}
