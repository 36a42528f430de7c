package main

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses"
	"github.com/raftdiag/raftdiag/internal/lookup"
	"github.com/raftdiag/raftdiag/remedies"
)

// A line is a known log line and the path of its page.
type line struct {
	lookup.Entry
	Path  string
	Topic *topic // of its cause; may be nil
}

// A dialect is the lines of one program or library.
type dialect struct {
	Name  string
	Lines []*line
}

// A topic is all that the catalogue has under one name, which may be both a cause and an impossible state.
type topic struct {
	Name, Title, Path string
	Docs              []hypotheses.Doc
	Advice            []advice
	Dialects          []*dialect // the lines that point to it
}

// advice is the remedies of a cause in one system.
type advice struct {
	System   raftdiag.System
	Title    string
	Remedies []raftdiag.Remedy
}

// HasAdvice reports whether the topic's page has a section for a system.
func (t *topic) HasAdvice(system raftdiag.System) bool {
	return slices.ContainsFunc(t.Advice, func(a advice) bool { return a.System == system })
}

// A class is a section of the list of topics.
type class struct {
	name, Title string
	Topics      []*topic
}

// makeReference returns the pages of all lines and topics, and their two lists.
func makeReference() (pages []page, err error) {
	add := func(template, path, title, description string, body any) {
		pages = append(pages, page{path, title, description, referencePolicy, body, template})
	}
	classes, topics := listTopics()
	for _, c := range classes {
		for _, t := range c.Topics {
			add("cause.html", t.Path, t.Name+": "+t.Title, t.Docs[0].Doc, t)
		}
	}
	index, err := lookup.NewIndex(nil)
	if err != nil {
		return nil, err
	}
	var dialects []*dialect
	taken := map[string]*line{}
	for _, e := range index.All() {
		l := &line{Entry: e, Topic: topics[e.Cause]}
		if !placeLine(l, taken) {
			continue
		}
		if dialects = addLine(dialects, l); l.Topic != nil {
			l.Topic.Dialects = addLine(l.Topic.Dialects, l)
		}
		add("line.html", l.Path, fmt.Sprintf("“%s” (%s)", l.Text, l.Dialect), strings.TrimSpace(l.Means+" "+l.Matters), l)
	}
	slices.SortFunc(dialects, func(a, b *dialect) int { return cmp.Compare(strings.ToLower(a.Name), strings.ToLower(b.Name)) })
	add("lines.html", "lines/index.html", "Log lines of Raft systems", "What each known log line of etcd, Consul, Vault, NATS and others means, and whether it matters.", dialects)
	add("causes.html", "causes/index.html", "Why Raft clusters fail", "The causes of a stuck Raft cluster, with the commands that repair them.", classes)
	return pages, nil
}

func listTopics() ([]*class, map[string]*topic) {
	classes := []*class{{name: "cause", Title: "Causes"}, {name: "hypothesis", Title: "Where a write stops"}, {name: "violation", Title: "Impossible states"}, {name: "note", Title: "Findings that are no fault"}}
	topics := map[string]*topic{}
	var advisor remedies.Advisor
	for _, c := range classes {
		for _, d := range hypotheses.Catalogue() {
			if d.Class != c.name {
				continue
			}
			t := topics[d.Name]
			if t == nil {
				t = &topic{Name: d.Name, Title: d.Title, Path: "causes/" + d.Name + ".html"}
				for _, system := range advisor.Systems(d.Name) {
					t.Advice = append(t.Advice, advice{system, system.Info().Title, advisor.All(d.Name, system)})
				}
				topics[d.Name], c.Topics = t, append(c.Topics, t)
			}
			t.Docs = append(t.Docs, d)
		}
	}
	return classes, topics
}

// placeLine sets a path that is made of the line's words, so that it stays when rules are added.
// It reports false if a page with the same text and explanation is there already.
func placeLine(l *line, taken map[string]*line) bool {
	base := "lines/" + makeSlug(l.Dialect) + "/" + makeSlug(l.Text)
	l.Path = base + ".html"
	for n := 2; taken[l.Path] != nil; n++ {
		if other := taken[l.Path]; other.Text == l.Text && other.Means == l.Means && other.Matters == l.Matters {
			return false
		}
		l.Path = fmt.Sprintf("%s-%d.html", base, n)
	}
	taken[l.Path] = l
	return true
}

var separators = regexp.MustCompile(`[^a-z0-9]+`)

func makeSlug(text string) string {
	slug := strings.Trim(separators.ReplaceAllString(strings.ToLower(text), "-"), "-")
	return cmp.Or(strings.TrimRight(slug[:min(len(slug), 80)], "-"), "line")
}

func addLine(dialects []*dialect, l *line) []*dialect {
	i := slices.IndexFunc(dialects, func(d *dialect) bool { return d.Name == l.Dialect })
	if i < 0 {
		return append(dialects, &dialect{l.Dialect, []*line{l}})
	}
	dialects[i].Lines = append(dialects[i].Lines, l)
	return dialects
}
