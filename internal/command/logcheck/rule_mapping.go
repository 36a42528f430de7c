package logcheck

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/parser"
)

// These rules are about the patterns of a mapping. Those about its values are in rule_mapped_values.go.

// ofMapping makes a rule's function from one that examines the outcome of a mapping.
func ofMapping(find func(*logs, *parser.MappingOutcome) []Finding) func(*logs) []Finding {
	return func(in *logs) []Finding {
		if in.mapping == nil {
			return nil
		}
		return find(in, in.mapping)
	}
}

// matchesNothing finds a mapping that gives no event. Other commands only warn of it, and read the logs without it.
var matchesNothing = &rule{name: "mapping-matches-nothing", find: ofMapping(findNoMatch)}

func findNoMatch(in *logs, o *parser.MappingOutcome) []Finding {
	if o.Files > 0 {
		return nil
	}

	f := Finding{Text: "The mapping matches no line.", Remedy: "Write each pattern for a line as raftdiag formats shows it."}
	if len(o.Unread) > 0 {
		f.Evidence = in.quoteFlat(o.Unread[0].Line)
	}
	return []Finding{f}
}

// shadowedRule finds a rule whose lines all go to an earlier one.
var shadowedRule = &rule{name: "shadowed-rule", find: ofMapping(findShadowedRules)}

func findShadowedRules(in *logs, o *parser.MappingOutcome) (found []Finding) {
	for _, r := range o.Rules {
		if r.TakenBy > 0 {
			found = append(found, Finding{
				Text:     fmt.Sprintf("%s gets no line, since rule %d fits them first.", nameRule(r), r.TakenBy),
				Remedy:   fmt.Sprintf("Move it up, or give rule %d an unless.", r.TakenBy),
				Evidence: in.quoteFlat(r.Taken),
			})
		}
	}
	return found
}

// unusedPattern points to a pattern that matches nothing, and says how far it gets. It may be for a fault that the logs lack.
var unusedPattern = &rule{name: "unused-pattern", isHint: true, find: ofMapping(findUnusedPatterns)}

func findUnusedPatterns(in *logs, o *parser.MappingOutcome) (found []Finding) {
	const remedy = "Correct it, unless it is for lines that this run lacks, such as errors."
	add := func(subject, lines string, miss parser.PatternMiss) {
		text := fmt.Sprintf("%s: '%s' is in %s", subject, miss.Pattern, lines)
		if miss.UpTo != "" {
			text += fmt.Sprintf("; it matches up to '%s'", miss.UpTo)
		}
		found = append(found, Finding{Text: text + ".", Remedy: remedy, Evidence: in.quoteFlat(miss.Line)})
	}

	for _, miss := range o.Misses {
		add("Under "+miss.Key, map[string]string{"every": "no line", "file": "no file's name"}[miss.Key], miss)
	}

	for _, r := range o.Rules {
		switch {
		case r.Lines > 0:
			for _, miss := range r.Misses {
				add(nameRule(r), "none of its lines", miss)
			}
		case len(r.Misses) > 0:
			add(nameRule(r), "no line", r.Misses[0])
		case r.TakenBy == 0:
			found = append(found, Finding{Text: nameRule(r) + ": no line fits all its patterns at once.", Remedy: remedy})
		}
	}
	return found
}

// unreadVariant points to lines that differ from those of a rule in a word or two, as a heartbeat without its entries does.
var unreadVariant = &rule{name: "unread-variant", isHint: true, find: ofMapping(findUnreadVariants)}

func findUnreadVariants(in *logs, o *parser.MappingOutcome) (found []Finding) {
	var seen []int
	for _, u := range o.Unread {
		if u.Like == 0 || slices.Contains(seen, u.Like) {
			continue
		}

		seen = append(seen, u.Like)
		found = append(found, Finding{
			Text:     fmt.Sprintf("%s misses lines that resemble its own.", nameRule(o.Rules[u.Like-1])),
			Remedy:   "If a field is optional, move it to maybe. If they are no such messages, add a rule with is: ignore.",
			Evidence: in.quoteFlat(u.Line),
		})
	}
	return found
}

// wantedMeanings are those that decide H1 to H5, with the words by which their lines may be found.
var wantedMeanings = []struct {
	name  string
	words *regexp.Regexp
}{
	{"append_sent", regexp.MustCompile(`(?i)app|entr`)},
	{"append_received", regexp.MustCompile(`(?i)app|entr`)},
	{"response_sent", regexp.MustCompile(`(?i)resp|repl|succ`)},
	{"response_received", regexp.MustCompile(`(?i)resp|repl|succ`)},
	{"proposal", regexp.MustCompile(`(?i)prop|client|command`)},
	{"commit", regexp.MustCompile(`(?i)commit|appl`)},
	{"match", regexp.MustCompile(`(?i)match|progress`)},
}

// unmappedStage points to the stages without a rule, if some unread line has their words.
var unmappedStage = &rule{name: "unmapped-stage", isHint: true, find: ofMapping(findUnmappedStages)}

func findUnmappedStages(in *logs, o *parser.MappingOutcome) []Finding {
	var names []string
	var lines []parser.MappedLine
	for _, wanted := range wantedMeanings {
		hasLines := func(r parser.RuleOutcome) bool {
			return r.Lines > 0 && slices.Contains(strings.Split(r.Is, ", "), wanted.name)
		}
		mayShowIt := func(u parser.UnreadKind) bool { return u.Lines >= fewLines && wanted.words.MatchString(u.Text) }
		if slices.ContainsFunc(o.Rules, hasLines) || !slices.ContainsFunc(o.Unread, mayShowIt) {
			continue
		}

		names = append(names, wanted.name)
		if i := slices.IndexFunc(o.Unread, func(u parser.UnreadKind) bool { return mayShowIt(u) && !slices.Contains(lines, u.Line) }); i >= 0 {
			lines = append(lines, o.Unread[i].Line)
		}
	}

	if len(names) == 0 {
		return nil
	}
	return []Finding{{
		Text:     fmt.Sprintf("No line is read as %s, and some unread ones have such words.", phrase.Or(names)),
		Remedy:   "Add a rule if a line shows that stage. Leave it out if none does.",
		Evidence: in.quoteFlat(lines...),
	}}
}
