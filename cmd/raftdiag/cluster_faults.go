package main

import (
	"cmp"
	"io"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/cluster"
	"github.com/raftdiag/raftdiag/hypotheses"
	"github.com/raftdiag/raftdiag/internal/base/process/exit"
	"github.com/raftdiag/raftdiag/model"
)

// listFaults describes the faults that the arguments select. Without arguments, it lists all names.
func listFaults(w io.Writer, args []string) error {
	p := page{width: pageWidth(w)}
	if len(args) == 0 {
		p.faultIndex()
	}

	for _, arg := range args {
		faults, err := selectFaults(arg)
		if err != nil {
			return err
		}
		for _, f := range faults {
			p.fault(f)
		}
	}
	return p.print(w)
}

// selectFaults returns the fault with a name, the faults that cause a hypothesis, or all of them.
func selectFaults(arg string) ([]cluster.FaultInfo, error) {
	all := cluster.Faults()
	if arg == "all" {
		return all, nil
	}
	if i := slices.IndexFunc(all, func(f cluster.FaultInfo) bool { return f.Name == arg }); i >= 0 {
		return all[i : i+1], nil
	}

	if d, ok := hypotheses.Lookup(arg); ok && d.Class == "hypothesis" {
		return slices.DeleteFunc(all, func(f cluster.FaultInfo) bool { return f.Hypothesis != d.Name }), nil
	}

	hint := cmp.Or(didYouMean(arg, demoNames()), " (hint: raftdiag cluster --list-faults)")
	return nil, exit.Usagef("unknown fault or hypothesis %q%s", arg, hint)
}

// faultIndex lists the names of the faults under their failure point, or else their verdict.
func (p *page) faultIndex() {
	names := map[string][]string{}
	for _, f := range cluster.Faults() {
		key := cmp.Or(f.Hypothesis, string(f.Verdict))
		names[key] = append(names[key], f.Name)
	}

	section := func(key, title string) {
		if len(names[key]) > 0 {
			p.line(title)
			p.text("  ", strings.Join(names[key], ", "))
		}
	}

	for _, d := range hypotheses.Catalogue() {
		if d.Class == "hypothesis" {
			section(d.Name, strings.TrimSpace(d.ID+" "+d.Name)+":")
		}
	}
	for _, v := range []model.RunVerdict{model.Unsafe, model.Fault, model.Undecided, model.Degraded, model.Healthy} {
		section(string(v), "No failure point, verdict "+string(v)+":")
	}

	p.line("")
	p.line("Details: raftdiag cluster --list-faults NAME, or H1 to H5, or all")
}

// fault describes a fault with its parameters.
func (p *page) fault(f cluster.FaultInfo) {
	if p.Len() > 0 {
		p.line("")
	}

	p.line(f.Name)
	p.text("  ", f.Doc)
	p.text("  ", "expected diagnosis: "+expectation(f))
	for _, param := range f.Params {
		def := ""
		if param.Default != "" {
			def = " (default " + param.Default + ")"
		}
		p.hanging("  "+param.Name+": ", "    ", param.Doc+def)
	}

	p.hanging("  when: ", "    ", f.DefaultSchedule()+" (at=, for=)")
	p.text("  ", "--fault "+f.Example)
}

// expectation describes the correct diagnosis of a fault.
func expectation(f cluster.FaultInfo) string {
	verdicts := []string{string(f.Verdict)}
	for _, v := range f.OrVerdict {
		verdicts = append(verdicts, string(v))
	}

	s := strings.Join(verdicts, " or ")
	var names []string
	for _, p := range points(f) {
		p = cmp.Or(p, "no failure point")
		names = append(names, p)
	}

	if len(names) > 0 {
		s += ", " + strings.Join(names, " or ")
	}
	if len(f.Causes) > 0 {
		s += " (" + strings.Join(f.Causes, " or ") + ")"
	}
	return s
}

// points returns the acceptable failure points of a fault. It includes "" if reporting none is acceptable too, and is empty
// if none may be reported.
func points(f cluster.FaultInfo) []string {
	if f.Hypothesis == "" && len(f.OrHypothesis) == 0 {
		return nil
	}
	return append([]string{f.Hypothesis}, f.OrHypothesis...)
}
