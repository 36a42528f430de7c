package redact

import (
	"encoding/json"
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/raftdiag/raftdiag/internal/catalog/errclass"
)

// An error of a traced program may quote a command in any form: `value hunter2 is too large`. Such an error keeps only the words
// that errors are usually made of, so that its class is still recognised.

// learnError learns the text of an error. A report may quote only its last clauses, so each is learned by itself.
func (r *Redactor) learnError(text string) {
	for text != "" {
		clause, rest, _ := strings.Cut(text, ": ")
		if strings.ContainsAny(clause, `"'{[`) { // a colon in a payload ends no clause
			clause, rest = text, ""
		}
		text = rest

		clause = strings.TrimLeftFunc(clause, func(c rune) bool { return c < 0x80 && !isWordByte(byte(c)) })
		if r.seenErrors[clause] {
			continue
		}
		r.seenErrors[clause] = true
		if r.pass(clause, []step{r.unexplainedNumbers, r.unusualWords}) == clause {
			continue
		}

		first := firstRun(clause)
		for _, form := range spellings(clause) {
			if !slices.Contains(r.errors[first], form) {
				r.errors[first] = append(r.errors[first], form)
			}
		}
	}
}

// spellings returns a text as it is, and as it can appear within a JSON string.
func spellings(text string) []string {
	forms := []string{text}
	for _, escapesHTML := range []bool{false, true} {
		var b strings.Builder
		enc := json.NewEncoder(&b)
		enc.SetEscapeHTML(escapesHTML)
		_ = enc.Encode(text) // a string always encodes
		forms = append(forms, b.String()[len(`"`):b.Len()-len("\"\n")])
	}
	return forms
}

// tracedErrors finds the errors that were learned, also where a quote cuts them short.
func (r *Redactor) tracedErrors(s string) (int, int, string) {
	for i := 0; i < len(s) && len(r.errors) > 0; {
		run := firstRun(s[i:])
		if run == "" {
			i++
			continue
		}

		n := 0
		for _, clause := range r.errors[run] {
			n = max(n, matchClause(s[i:], clause))
		}
		if n == 0 {
			i += len(run)
			continue
		}

		// A payload that contains the error is replaced as a whole.
		if from, to, with := r.payloads(s); from >= 0 && from <= i {
			return from, to, with
		}
		return i, i + n, r.pass(s[i:i+n], append(r.byForm(), r.unexplainedNumbers, r.unusualWords))
	}
	return -1, 0, ""
}

// matchClause returns the length of the clause at the start of s, or of as much of it as precedes an ellipsis or the end of s.
// Otherwise it returns 0.
func matchClause(s, clause string) int {
	n := 0
	for n < len(s) && n < len(clause) && s[n] == clause[n] {
		n++
	}

	rest := strings.TrimLeft(s[n:], " ")
	isCut := rest == "" || strings.HasPrefix(rest, "…") || strings.HasPrefix(rest, "...")

	// A longer match is the same error, with its blanks or escapes written differently.
	const distinctive = 24
	if n == len(clause) || isCut || n >= distinctive {
		return n
	}
	return 0
}

var (
	// An escape comes first, so that its letter is not taken for the start of a word.
	errorToken = regexp.MustCompile(`\\(?:u[0-9A-Fa-f]{4}|x[0-9A-Fa-f]{2}|.)|\[[0-9]+(?:[, ]+[0-9]+){2,}\]|[A-Za-z0-9\x{80}-\x{10FFFF}]+`)
	quantity   = regexp.MustCompile(`^(?:[0-9]+(?:[nµum]?s|m|h|[kKMGT]?i?B)?)+$`)
	wordPart   = regexp.MustCompile(`[A-Z]+[a-z]*|[a-z]+`)
)

var (
	// numberToken also takes groups of digits as one token, as in (555) 010-0199 and 1.5s.
	numberToken = regexp.MustCompile(`[0-9]+(?:[ ()./-]{1,2}[0-9]+)+[A-Za-zµ]*|` + errorToken.String())

	// These match the text before and after a figure that a diagnosis needs. A port follows an address that is replaced already.
	figureName = regexp.MustCompile(`(?i)(?:^|localhost):$|(?:index|\b(?:term|entry|log|snapshot|(?:to)?commit|node|peer|offset|size|length|` +
		`capacity|range|max|limit|vs|os error))\W{1,3}$`)
	figureUnit = regexp.MustCompile(`^ (?:bytes|entries)\b`)
)

// unexplainedNumbers finds a number that may be data, such as that of a phone or an account. Numbers below 100 stay, and so do
// those with a unit or a name such as index.
func (r *Redactor) unexplainedNumbers(s string) (int, int, string) {
	for _, m := range numberToken.FindAllStringIndex(s, -1) {
		w := s[m[0]:m[1]]
		if len(w) <= 2 || !isDigit(w[0]) {
			continue
		}

		isOneNumber := quantity.MatchString(strings.Replace(w, ".", "", 1))
		hasUnit := !isDigit(w[len(w)-1]) || figureUnit.MatchString(s[m[1]:])
		isFigure := isOneNumber && (hasUnit || figureName.MatchString(s[:m[0]]))
		if !isFigure {
			return m[0], m[1], "data-" + r.letters("data", w)
		}
	}
	return -1, 0, ""
}

// unusualWords finds a word that errors are not usually made of, or a list of bytes.
func (r *Redactor) unusualWords(s string) (int, int, string) {
	for _, m := range errorToken.FindAllStringIndex(s, -1) {
		switch w := s[m[0]:m[1]]; {
		case w[0] == '[':
			return m[0], m[1], "[0]"
		case w[0] != '\\' && !isUsualInErrors(w):
			return m[0], m[1], "data-" + r.letters("data", w)
		}
	}
	return -1, 0, ""
}

// isUsualInErrors reports whether a word is a quantity or made of usual words, as in CommitTimeout.
func isUsualInErrors(w string) bool {
	if len(w) <= 2 || quantity.MatchString(w) || isErrorWord(w) {
		return true
	}
	parts := wordPart.FindAllString(w, -1)
	return strings.Join(parts, "") == w && !slices.ContainsFunc(parts, func(part string) bool { return !isErrorWord(part) })
}

func isErrorWord(w string) bool {
	w = strings.ToLower(w)
	known := errorWords()
	if known.whole[w] || slices.ContainsFunc(known.stems, func(stem string) bool { return strings.HasPrefix(w, stem) && len(w) <= len(stem)+6 }) {
		return true
	}

	return slices.ContainsFunc([]string{"s", "es", "d", "ed", "ing"}, func(ending string) bool {
		stem, ok := strings.CutSuffix(w, ending)
		return ok && (known.whole[stem] || known.whole[stem+"e"])
	})
}

// A vocabulary has lower-case words, and the beginnings of words.
type vocabulary struct {
	whole map[string]bool
	stems []string
}

// errorWords are the ordinary words, those that identify a class of errors, and those of the Raft libraries' own errors.
var errorWords = sync.OnceValue(func() vocabulary {
	v := vocabulary{whole: set(`
		about after again already any append are argument bad because been before begin between big bind body bootstrap buffer but byte
		call can cannot change channel character check code compact configuration conflict connect consistent context could create
		decode descriptor deserialize device did directory does drop due duplicate during elect empty enable encode encoder end enqueue equal err exceed exist expect fail
		field find first format found fsm full get got greater had has have header heartbeat implement initial input integer internal
		invalid its json large larger last latest least length less limit list load long look lost low malformed marshal match max method
		mismatch missing more must need new newer nil nothing now old older once one only open operation out panic parse payload permit persist
		pipeline progress proposal propose protocol range reach recover refuse remove replication request require response restore result
		rpc save send serialize set short should shutdown since size some start std step stop stream string such support take target
		than that this time timed too transfer transport try type unable unavailable unexpected unmarshal unreachable unsupported until
		use valid wait want was when which while will within work would write written wrong`)}
	for w := range ordinary {
		v.whole[w] = true
	}

	phrases := slices.Concat(errclass.Table.AboutStorage, errclass.Table.AboutNetwork)
	for _, class := range errclass.Table.Classes {
		phrases = append(phrases, class.Words...)
	}
	for _, w := range regexp.MustCompile(`[a-z0-9]+\*?`).FindAllString(strings.ToLower(strings.Join(phrases, " ")), -1) {
		if stem, isStem := strings.CutSuffix(w, "*"); isStem {
			v.stems = append(v.stems, stem)
		}
		v.whole[strings.TrimSuffix(w, "*")] = true
	}
	return v
})
