package report

import (
	"cmp"
	"slices"
	"strings"

	"github.com/charmbracelet/lipgloss"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/phrase"
)

// listLogs returns the inputs without the files of other programs, which a note counts.
func listLogs(r *raftdiag.Report) []raftdiag.Input {
	return slices.DeleteFunc(slices.Clone(r.Inputs), func(in raftdiag.Input) bool { return in.IsPassedOver })
}

// inputs writes what was read, those with errors first.
func (p *page) inputs(r *raftdiag.Report) {
	list := listLogs(r)
	if len(list) == 0 {
		return
	}
	title := phrase.Count(len(list)) + plural(len(list), " input", " inputs")
	if p.dir == "" {
		p.title(title)
	} else {
		p.blank()
		p.emit([]span{say(strong, title), say(normal, " in "), say(place, p.show(p.dir))}) // whole, to be copied
	}
	if len(list) > maxInputs {
		slices.SortStableFunc(list, func(a, b raftdiag.Input) int { return cmp.Compare(trouble(b), trouble(a)) })
	}
	names := 0
	for _, in := range list[:min(len(list), maxInputs)] {
		if n := lipgloss.Width(p.source(in.Source)); n <= p.width/3 {
			names = max(names, n)
		}
	}
	for i, in := range list {
		if i == maxInputs {
			p.line(sayf(faint, "  and %s more", phrase.Count(len(list)-i)))
			break
		}
		label := []span{say(normal, "  "), say(place, pad(p.source(in.Source), names+2))}
		if lipgloss.Width(p.source(in.Source)) > names {
			p.wrap(label[:1], at(in.Source, 0))
			label[1].text = strings.Repeat(" ", names+2)
		}
		p.flow(label, p.width, 0, facts(in)...)
	}
}

// source is the name of an input without the directory that all share.
func (p *page) source(name string) string {
	return strings.TrimPrefix(p.show(at(name, 0).text), p.show(p.dir))
}

// facts are what was read from an input.
func facts(in raftdiag.Input) []span {
	var line []span
	add := func(t tone, text string) { line = append(line, after(2, say(t, text))) }
	if in.Node != nil {
		add(normal, phrase.Node(*in.Node))
	}
	if in.Format != "" {
		add(normal, in.Format)
	} else {
		add(warn, "format not recognised")
	}
	add(normal, phrase.Count(in.Lines)+plural(int(in.Lines), " line", " lines"))
	add(normal, phrase.Count(in.Events)+plural(int(in.Events), " event", " events"))
	if in.Incarnation > 1 {
		add(normal, phrase.Count(in.Incarnation)+" runs")
	}
	switch {
	case in.First != nil && in.Last != nil:
		line = append(line, after(2, together(faint, clock(*in.First))), together(faint, "to "+until(*in.First, *in.Last)))
	case in.Events > 0:
		add(faint, "no times")
	}
	if in.Garbled > 0 {
		add(warn, phrase.Count(in.Garbled)+" garbled")
	}
	if in.Unknown > 0 {
		add(warn, phrase.Count(in.Unknown)+" of no known node")
	}
	if in.Error != nil {
		add(bad, "error: "+*in.Error)
	}
	return line
}

// nothingRead is the report when no input yielded a Raft event.
func (p *page) nothingRead(r *raftdiag.Report) {
	p.line(say(badStrong, "NOTHING READ"), say(strong, "  no input yielded a Raft event"))
	where := "no input was given"
	if n := len(r.Inputs); n > 0 {
		names := make([]string, 0, 4)
		for i, in := range r.Inputs {
			if i == 4 {
				names = append(names, "...")
				break
			}
			names = append(names, in.Source)
		}
		where = phrase.Count(n) + plural(n, " input: ", " inputs: ") + strings.Join(names, ", ")
	}
	p.flow([]span{say(faint, "where  ")}, p.measure, 1, say(normal, where))
	p.flow([]span{say(faint, "do     ")}, p.measure, 3, say(normal, "Give the logs of the cluster's nodes. raftdiag explain lists the formats that are read; raftdiag explain logging shows what to add to an application."))
	if len(r.Notes) > 0 {
		p.title("Why")
		p.notes(r.Notes)
	}
}
