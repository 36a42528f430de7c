package main

import (
	"cmp"
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/remedies"
	"github.com/raftdiag/raftdiag/internal/command/lookup"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/systems"
)

// An article is the page of one error or warning, and of the other lines with the same explanation.
type article struct {
	lookup.Entry
	Path    string
	Related []lookup.Entry
	Rows    []lookup.Row
	Topic   *topic // of its cause; may be nil
	Advice  []advice
}

// Printer is the program that prints the line.
func (a *article) Printer() string { return cmp.Or(a.Dialect, "any system") }

// A section is the articles of one pack.
type section struct {
	Name     string
	Articles []*article
}

// A knownLine is a line that the search finds.
type knownLine struct {
	lookup.Entry
	path string // of its article; empty if it has none
}

// groupLines returns an article for each well-known message, and for each group of lines that
// share an explanation and include one that deserves a page. The first such line gives the title.
func groupLines(messages, lines []lookup.Entry) (articles []*article, known []knownLine) {
	isTaken := map[string]bool{}
	add := func(e lookup.Entry) *article {
		// The path is made of the line's words, so it does not change when rules are added.
		base := "lines/" + makeSlug(cmp.Or(e.Dialect, string(e.Pack))) + "/" + makeSlug(e.Text)
		if len(articles) < len(messages) {
			base = "lines/" + string(e.Pack) + "/" + makeSlug(e.Text)
		}
		a := &article{Entry: e, Path: base + ".html"}
		for n := 2; isTaken[a.Path]; n++ {
			a.Path = fmt.Sprintf("%s-%d.html", base, n)
		}
		isTaken[a.Path], articles = true, append(articles, a)
		return a
	}

	for _, m := range messages {
		known = append(known, knownLine{m, add(m).Path})
	}

	byKey := map[groupKey]*article{}
	for _, e := range lines {
		if key := makeKey(e); byKey[key] == nil && deservesPage(e) && !slices.ContainsFunc(messages, e.IsInstanceOf) {
			byKey[key] = add(e)
		}
	}

	for _, e := range lines {
		a := byKey[makeKey(e)]
		if i := slices.IndexFunc(messages, e.IsInstanceOf); i >= 0 {
			a = articles[i]
		}
		line := knownLine{Entry: e}
		if a != nil {
			line.path = a.Path
			isRepeat := e.Text == a.Text || e.Note == "" && strings.Contains(e.Text, a.Text)
			if !isRepeat && !slices.ContainsFunc(a.Related, func(o lookup.Entry) bool { return o.Text == e.Text }) {
				a.Related = append(a.Related, e)
			}
		}
		known = append(known, line)
	}
	return articles, known
}

// A groupKey is equal for the lines that share an article.
type groupKey struct {
	pack                     model.System
	condition, cause, impact string
	excuse, bug              string
}

func makeKey(e lookup.Entry) groupKey {
	key := groupKey{pack: e.Pack, condition: e.Condition, cause: e.Cause, impact: e.Matters, excuse: e.Excuse}
	if len(e.Bugs) > 0 {
		key.bug = e.Bugs[0].Source
	}
	return key
}

// deservesPage reports whether a line is a warning or an error about which there is something
// specific to say: a known bug, why it is harmless, or its system's own diagnosis or procedure.
func deservesPage(e lookup.Entry) bool {
	isBelowWarning := e.Level != model.UnknownLevel && e.Level < model.Warn
	switch {
	case len(e.Bugs) > 0 || e.Excuse != "":
		return true
	case isBelowWarning || e.Condition == "" || e.Step == "":
		return false
	}
	hasProcedure := slices.Contains(new(remedies.Advisor).Systems(e.Cause), e.Pack)
	isLibraryCause := e.Cause != "" && e.Pack.IsLibrary()
	return strings.Contains(e.Condition, "/") || hasProcedure || isLibraryCause
}

var separators = regexp.MustCompile(`[^a-z0-9]+`)

func makeSlug(text string) string {
	slug := strings.Trim(separators.ReplaceAllString(strings.ToLower(text), "-"), "-")
	return cmp.Or(strings.TrimRight(slug[:min(len(slug), 80)], "-"), "line")
}

func addArticle(sections []*section, a *article) []*section {
	name := strings.TrimPrefix(a.Pack.Info().Title, "a program on ")
	if a.Pack == systems.CommonPack {
		name = "Any system"
	}
	i := slices.IndexFunc(sections, func(s *section) bool { return s.Name == name })
	if i < 0 {
		return append(sections, &section{name, []*article{a}})
	}
	sections[i].Articles = append(sections[i].Articles, a)
	return sections
}

// encodeKnownLines returns the script with the data of picture/web/site/search.ts. Strings that repeat are stored once.
func encodeKnownLines(lines []knownLine) ([]byte, error) {
	var data struct {
		Strings []string `json:"strings"`
		Lines   [][6]int `json:"lines"`
	}

	indexes := map[string]int{}
	for _, l := range lines {
		var row [6]int
		for i, s := range [...]string{l.Text, cmp.Or(l.Dialect, "any system"), l.Means, l.Matters, l.Step, l.path} {
			if _, ok := indexes[s]; !ok {
				indexes[s], data.Strings = len(data.Strings), append(data.Strings, s)
			}
			row[i] = indexes[s]
		}
		data.Lines = append(data.Lines, row)
	}

	content, err := json.Marshal(data)
	return fmt.Appendf(nil, "var KNOWN_LINES = %s;\n", content), err
}
