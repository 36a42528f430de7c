package main

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses"
	"github.com/raftdiag/raftdiag/hypotheses/remedies"
	"github.com/raftdiag/raftdiag/internal/command/lookup"
	"github.com/raftdiag/raftdiag/model"
)

// A topic is all that the catalogue has under one name, which may be both a cause and a safety violation.
type topic struct {
	Name, Title, Path string
	Docs              []hypotheses.Doc
	Advice            []advice
	Sections          []*section // the errors that indicate it
}

// advice is the procedures for a cause in one system.
type advice struct {
	System     model.System
	Title      string
	Procedures []lookup.Procedure
}

// listAdvice returns the procedures for a cause in those of the systems that have any.
func listAdvice(cause string, systems []model.System) (list []advice) {
	for _, system := range systems {
		if procedures := lookup.ListProcedures(remedies.Advisor{}, cause, system); procedures != nil {
			list = append(list, advice{system, system.Info().Title, procedures})
		}
	}
	return list
}

// A class is a section of the list of topics.
type class struct {
	name, Title string
	Topics      []*topic
}

// makeReference returns the pages of errors, causes and states, and the script with all known lines.
func makeReference() (pages []page, known []byte, err error) {
	add := func(template, path, title, description string, body any) {
		pages = append(pages, page{path, title, description, referencePolicy, body, template})
	}
	index, err := lookup.NewIndex(nil)
	if err != nil {
		return nil, nil, err
	}

	classes, topics := listTopics()
	articles, lines := groupLines(index.Messages(), index.All())
	var sections []*section
	for _, a := range articles {
		a.Rows, a.Topic = index.Cards([]lookup.Entry{a.Entry}, model.UnknownSystem)[0].Rows, topics[a.Cause]
		sections = addArticle(sections, a)
		if a.Topic != nil {
			a.Advice = listAdvice(a.Cause, a.Systems)
			a.Topic.Sections = addArticle(a.Topic.Sections, a)
		}
		add("line.html", a.Path, fmt.Sprintf("“%s” (%s)", a.Text, a.Printer()), a.Means+" "+a.Matters, a)
	}

	for _, c := range classes {
		for _, t := range c.Topics {
			add("cause.html", t.Path, t.Name+": "+t.Title, t.Docs[0].Doc, t)
		}
	}

	slices.SortFunc(sections, func(a, b *section) int { return cmp.Compare(strings.ToLower(a.Name), strings.ToLower(b.Name)) })
	add("lines.html", "lines/index.html", "Errors and warnings of Raft systems",
		"What the errors of etcd, Consul, Vault, NATS and other Raft systems mean, and how to fix them.", sections)
	add("causes.html", "causes/index.html", "Why Raft clusters fail",
		"The causes of a stuck Raft cluster, with recovery procedures.", classes)
	add("states.html", "states/index.html", "Cluster states", "What each label at the top of a raftdiag report means.", lookup.States())
	known, err = encodeKnownLines(lines)
	return pages, known, err
}

func listTopics() ([]*class, map[string]*topic) {
	classes := []*class{
		{name: "hypothesis", Title: "Where a write can fail"}, {name: "cause", Title: "Causes"},
		{name: "violation", Title: "Safety violations"}, {name: "note", Title: "Findings that are not faults"},
	}

	topics := map[string]*topic{}
	for _, c := range classes {
		for _, d := range hypotheses.Catalogue() {
			if d.Class != c.name {
				continue
			}
			t := topics[d.Name]
			if t == nil {
				t = &topic{Name: d.Name, Title: d.Title, Path: "causes/" + d.Name + ".html"}
				t.Advice = listAdvice(d.Name, new(remedies.Advisor).Systems(d.Name))
				topics[d.Name], c.Topics = t, append(c.Topics, t)
			}
			t.Docs = append(t.Docs, d)
		}
	}
	return classes, topics
}
