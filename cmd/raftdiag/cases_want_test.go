package main_test

import (
	"cmp"
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"sort"
	"strconv"
	"strings"
	"unicode"

	"github.com/raftdiag/raftdiag/model"
)

// check returns the expectations of a case that the diagnosis does not meet.
func check(c caseFile, d diagnosis) (problems []string) {
	bad := func(line, format string, args ...any) {
		problems = append(problems, fmt.Sprintf("want %q: ", line)+fmt.Sprintf(format, args...))
	}
	if d.report != nil {
		problems = append(problems, misquoted(c, d.report)...)
	}
	inGroup, inEpisode := "", 1
	for _, line := range c.want {
		words := strings.Fields(line)
		rest := func(n int) string { return strings.Join(words[n:], " ") }
		switch {
		case words[0] == "exit":
			if !oneOf(strconv.Itoa(d.exit), rest(1)) {
				bad(line, "got %d", d.exit)
			}
			continue
		case words[0] == "stderr":
			if !contains(d.stderr, rest(1)) {
				bad(line, "got %s", clip(d.stderr))
			}
			continue
		case words[0] == "answer":
			if msg := checkAnswer(d.report, words[1:]); msg != "" && !slices.Contains(c.want, knownWrong) {
				bad(line, "%s", msg)
			} else if msg == "" && slices.Contains(c.want, knownWrong) {
				bad(knownWrong, "the answer is right now: remove this line")
			}
			continue
		case words[0] == "cut", line == knownWrong, line == "clocks untied":
			continue
		case d.report == nil:
			bad(line, "no report")
			continue
		}
		r := d.report
		switch words[0] {
		case "row":
			isWanted := func(row model.HypothesisRow) bool {
				return row.ID == words[1] && string(row.Mark) == words[2] && strings.Contains(row.Counts, rest(3))
			}
			if !slices.ContainsFunc(r.Answer.Hypotheses, isWanted) {
				bad(line, "got %+v", r.Answer.Hypotheses)
			}
			continue
		case "verdict":
			got := "null"
			if r.Verdict != nil {
				got = string(*r.Verdict)
			}
			if !oneOf(got, rest(1)) {
				bad(line, "got %s", got)
			}
			continue
		case "groups":
			got := []string{}
			for _, g := range r.Groups {
				got = append(got, g.Group)
			}
			want := strings.Split(rest(1), ", ")
			sort.Strings(got)
			sort.Strings(want)
			if !slices.Equal(got, want) {
				bad(line, "got %v", got)
			}
			continue
		case "lacks":
			if contains(d.raw, rest(1)) {
				bad(line, "it is there")
			}
			continue
		case "says":
			if !contains(d.raw, rest(1)) {
				bad(line, "it does not")
			}
			continue
		case "step":
			if r.Answer == nil || len(r.Answer.Steps) == 0 || !strings.Contains(r.Answer.Steps[0].Says, rest(1)) {
				bad(line, "the first step is another")
			}
			continue
		case "blames":
			if r.Answer == nil || cmp.Or(strings.Join(r.Answer.CauseNodes, " "), "none") != rest(1) {
				bad(line, "the cause has other nodes")
			}
			continue
		case "input":
			if msg := checkInput(r, words); msg != "" {
				bad(line, "%s", msg)
			}
			continue
		case "in":
			inGroup, inEpisode = rest(1), 1
			continue
		case "episode":
			inEpisode, _ = strconv.Atoi(words[1])
			continue
		}
		var g *model.Group
		for i := range r.Groups {
			if r.Groups[i].Group == inGroup || inGroup == "" && len(r.Groups) == 1 {
				g = &r.Groups[i]
			}
		}
		if g == nil {
			bad(line, "no group %q among %d", inGroup, len(r.Groups))
			continue
		}
		if msg, known := checkGroup(g, line, words); known {
			if msg != "" {
				bad(line, "%s", msg)
			}
			continue
		}
		list := costly(g)
		if len(list) == 0 {
			list = g.Episodes
		}
		if len(list) < inEpisode {
			bad(line, "there are %d such episodes", len(list))
			continue
		}
		if msg := checkEpisode(g, &list[inEpisode-1], line, words); msg != "" {
			bad(line, "%s", msg)
		}
	}
	return problems
}

const knownWrong = "known wrong"

// checkAnswer compares the answer of r, which may be nil, with "STATE CAUSE" or "none".
func checkAnswer(r *model.Report, want []string) string {
	states, causes := alternatives(want)
	if r == nil || r.Answer == nil {
		if states != "none" {
			return "there is no answer"
		}
		return ""
	}
	if a := r.Answer; !oneOf(string(a.State), states) || !oneOf(str(a.Cause), strings.Join(causes, " ")) {
		return fmt.Sprintf("got %s %s: %s %s", a.State, str(a.Cause), a.Headline, a.Because)
	}
	return ""
}

// oneOf reports whether got is one of the alternatives in want.
func oneOf(got, want string) bool {
	return slices.ContainsFunc(strings.Split(want, "|"), func(w string) bool { return strings.TrimSpace(w) == got })
}

// alternatives splits "a | b 1 2" into "a|b" and the words after it.
func alternatives(words []string) (names string, rest []string) {
	names, rest = words[0], words[1:]
	for len(rest) > 1 && rest[0] == "|" {
		names, rest = names+"|"+rest[1], rest[2:]
	}
	return names, rest
}

func contains(s, sub string) bool { return strings.Contains(strings.ToLower(s), strings.ToLower(sub)) }

func checkInput(r *model.Report, words []string) string {
	for _, in := range r.Inputs {
		if in.Source != words[1] && filepath.Base(in.Source) != words[1] {
			continue
		}
		want := strings.Join(words[3:], " ")
		switch words[2] {
		case "node":
			got := "?"
			if in.Node != nil {
				got = *in.Node
			}
			if got != want {
				return "got " + got
			}
		case "garbled":
			if strconv.FormatInt(in.Garbled, 10) != want {
				return fmt.Sprintf("got %d", in.Garbled)
			}
		case "runs":
			if strconv.Itoa(in.Incarnation) != want {
				return fmt.Sprintf("got %d", in.Incarnation)
			}
		case "error":
			if in.Error == nil || !contains(*in.Error, want) {
				return "got " + str(in.Error)
			}
		default:
			return "unknown expectation"
		}
		return ""
	}
	return "no such input"
}

// costly lists the episodes that blocked or slowed a write.
func costly(g *model.Group) (list []model.Episode) {
	for _, e := range g.Episodes {
		if e.Impact != model.NoImpact {
			list = append(list, e)
		}
	}
	return list
}

func checkGroup(g *model.Group, line string, words []string) (msg string, known bool) {
	rest := func(n int) string { return strings.Join(words[n:], " ") }
	two := ""
	if len(words) > 1 {
		two = words[0] + " " + words[1]
	}
	switch {
	case two == "group verdict":
		if !oneOf(string(g.Verdict), rest(2)) {
			return "got " + string(g.Verdict), true
		}
	case words[0] == "episodes":
		if words[1] == ">=" {
			if n, _ := strconv.Atoi(words[2]); len(costly(g)) < n {
				return fmt.Sprintf("got %d", len(costly(g))), true
			}
		} else if n := strconv.Itoa(len(costly(g))); !oneOf(n, rest(1)) {
			return "got " + n, true
		}
	case words[0] == "confirmed":
		for _, h := range g.Hypotheses {
			if oneOf(h.Name, rest(1)) && h.Verdict == model.Confirmed {
				return "", true
			}
		}
		return "it is not", true
	case two == "not confirmed":
		for name := range confirmedIn(diagnosis{report: &model.Report{Groups: []model.Group{*g}}}) {
			name = strings.TrimPrefix(name, g.Group+" ")
			if strings.HasPrefix(name, "!") {
				continue
			}
			if rest(2) == "any" || oneOf(name, rest(2)) {
				return name + " is", true
			}
		}
	case words[0] == "violation":
		name, nodes := alternatives(words[1:])
		for _, v := range g.Violations {
			if oneOf(v.Name, name) {
				if len(nodes) > 0 && !sameSet(v.Nodes, nodes) {
					return fmt.Sprintf("its nodes are %v", v.Nodes), true
				}
				return "", true
			}
		}
		return "it is not there", true
	case two == "no violation":
		for _, v := range g.Violations {
			if len(words) == 2 || oneOf(v.Name, rest(2)) {
				return "there is " + v.Name + ": " + v.Summary, true
			}
		}
	case words[0] == "note":
		for _, n := range g.Notes {
			if oneOf(n.Name, rest(1)) {
				return "", true
			}
		}
		return "it is not there", true
	case words[0] == "whole":
		want, asked := strings.TrimPrefix(line, "whole "), ""
		for _, h := range g.Hypotheses {
			if want == strings.ReplaceAll(string(h.Verdict), "_", " ")+" "+h.Name {
				return "", true
			}
			asked += strings.Join(append(h.Missing, h.Ask), "\n") + "\n"
		}
		if text, ok := strings.CutPrefix(want, "asks "); !ok || !strings.Contains(strings.ToLower(asked), strings.ToLower(text)) {
			return "it does not", true
		}
	case words[0] == "evidence":
		source, text, ok := strings.Cut(strings.TrimPrefix(line, "evidence "), ": ")
		if !ok {
			return "no text", true
		}
		for _, q := range quotesOf(g) {
			if (q.Source == source || filepath.Base(q.Source) == source) && strings.Contains(q.Text, text) {
				return "", true
			}
		}
		return "no such quote", true
	default:
		return "", false
	}
	return "", true
}

func sameSet(a, b []string) bool {
	a, b = slices.Clone(a), slices.Clone(b)
	sort.Strings(a)
	sort.Strings(b)
	return slices.Equal(a, b)
}

// quotesOf lists the quotes of what a group confirms: its violations, causes,
// confirmed hypotheses and blocked followers.
func quotesOf(g *model.Group) (list []model.Quote) {
	for _, v := range g.Violations {
		list = append(list, v.Evidence...)
	}
	confirmed := func(hs []model.HypothesisResult) {
		for _, h := range hs {
			if h.Verdict == model.Confirmed {
				list = append(list, h.Evidence...)
			}
		}
	}
	confirmed(g.Hypotheses)
	for _, e := range g.Episodes {
		confirmed(e.Hypotheses)
		for _, c := range e.Causes {
			list = append(list, c.Evidence...)
		}
		for _, f := range e.Followers {
			list = append(list, f.Evidence...)
		}
	}
	return list
}

func checkEpisode(g *model.Group, e *model.Episode, line string, words []string) string {
	rest := func(n int) string { return strings.Join(words[n:], " ") }
	is := func(got string) string {
		if !oneOf(got, rest(1)) {
			return "got " + got
		}
		return ""
	}
	two := ""
	if len(words) > 1 {
		two = words[0] + " " + words[1]
	}
	verdictOf := func(name string) model.Verdict {
		for _, h := range e.Hypotheses {
			if h.Name == name {
				return h.Verdict
			}
		}
		return "absent"
	}
	causes := func() (names []string) {
		for _, c := range e.Causes {
			names = append(names, c.Name+fmt.Sprint(c.Nodes))
		}
		return names
	}
	switch {
	case words[0] == "point":
		return is(str(e.FailurePoint))
	case words[0] == "gate":
		return is(str(e.Gate))
	case words[0] == "leader":
		return is(str(e.Leader))
	case words[0] == "term":
		return is(str(e.Term))
	case words[0] == "index":
		return is(str(e.Index))
	case words[0] == "impact":
		return is(string(e.Impact))
	case line == "open":
		if e.EndAt != nil {
			return "it ended"
		}
	case line == "ended":
		if e.EndAt == nil {
			return "it did not"
		}
	case words[0] == "cause":
		if len(e.Causes) == 0 || !oneOf(e.Causes[0].Name, rest(1)) {
			return fmt.Sprintf("got %v", causes())
		}
	case two == "any cause":
		want, nodes := alternatives(words[2:])
		for _, c := range e.Causes {
			if oneOf(c.Name, want) && (len(nodes) == 0 || sameSet(c.Nodes, nodes)) {
				return ""
			}
		}
		return fmt.Sprintf("got %v", causes())
	case two == "no cause":
		for _, c := range e.Causes {
			if oneOf(c.Name, rest(2)) {
				return fmt.Sprintf("got %v", causes())
			}
		}
	case two == "ruled out":
		if v := verdictOf(words[2]); v != model.RuledOut {
			return "got " + string(v)
		}
	case words[0] == "unknown":
		if v := verdictOf(words[1]); v != model.Unknown {
			return "got " + string(v)
		}
	case words[0] == "suspects":
		for _, s := range e.Suspects {
			if oneOf(s.Name, rest(1)) {
				return ""
			}
		}
		return fmt.Sprintf("got %v", e.Suspects)
	case words[0] == "follower":
		for _, f := range e.Followers {
			if f.Node != words[1] {
				continue
			}
			if words[2] == "at" {
				if !oneOf(f.Gate, rest(3)) {
					return "got " + f.Gate
				}
			} else if !oneOf(f.Status, rest(2)) {
				return "got " + f.Status
			}
			return ""
		}
		return "no such follower"
	case words[0] == "asks":
		texts := []string{e.Remedy}
		for _, h := range slices.Concat(e.Hypotheses, g.Hypotheses) {
			texts = append(append(texts, h.Ask), h.Missing...)
		}
		if !contains(strings.Join(texts, "\n"), rest(1)) {
			return "it does not"
		}
	default:
		return "unknown expectation"
	}
	return ""
}

var escapes = regexp.MustCompile("\x1b?\\[[0-9;]*m")

// misquoted lists quotes whose text is not in the line that they name.
func misquoted(c caseFile, r *model.Report) (problems []string) {
	plain := func(s string) string {
		return strings.Map(func(r rune) rune {
			if r < unicode.MaxASCII && (unicode.IsLetter(r) || unicode.IsDigit(r)) {
				return r
			}
			return -1
		}, escapes.ReplaceAllString(s, ""))
	}
	lines := map[string][]string{}
	for _, f := range c.files {
		lines[f.Name] = strings.Split(string(f.Data), "\n")
		for i, list := 1, lines[f.Name]; i < len(list); i++ { // a Rust panic is quoted with its message
			if strings.Contains(list[i-1], " panicked at ") {
				list[i-1] += list[i]
			}
		}
	}
	for i := range r.Groups {
		for _, q := range quotesOf(&r.Groups[i]) {
			list, ok := lines[filepath.ToSlash(q.Source)]
			if !ok {
				continue
			}
			text := plain(q.Text)
			if len(text) > 60 {
				text = text[:60]
			}
			if q.Line < 1 || q.Line > int64(len(list)) || !strings.Contains(plain(list[q.Line-1]), text) || text == "" {
				problems = append(problems, fmt.Sprintf("misquoted: %s:%d %q", q.Source, q.Line, q.Text))
			}
		}
	}
	return problems
}
